// Makes HTML as a syntax tree, in which an author's words can only be text.

import type { Element, ElementContent } from "hast";

export function element(
  tagName: string,
  properties: Element["properties"],
  ...content: (ElementContent | string)[]
): Element {
  const children = content.map(
    (child): ElementContent => (typeof child === "string" ? { type: "text", value: child } : child),
  );
  return { type: "element", tagName, properties, children };
}

// Writes one line, so that a tool that reads it as Markdown again finds no paragraphs.
export function toHtml(node: ElementContent): string {
  if (node.type !== "element") return escaped(node.value);
  let html = `<${node.tagName}`;
  for (const [name, value] of Object.entries(node.properties)) {
    html += value === true ? ` ${name}` : ` ${name}="${escaped(String(value))}"`;
  }
  if (node.tagName === "input" || node.tagName === "img") return `${html}>`;
  return `${html}>${node.children.map(toHtml).join("")}</${node.tagName}>`;
}

// Braces too: a site may run the page through a template engine afterwards.
function escaped(text: string): string {
  return text.replace(/[&<>"{}\n]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}
