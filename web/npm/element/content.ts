// Reads a timeline from an element's content, as HTML files, Markdown and rich-text editors leave it.

const BLOCKS = "p, div, pre, li, h1, h2, h3, h4, h5, h6";

// Stands where a tag ends a line.
const BREAK = "\u2029";

// Like `textContent`, but `<br>` and blocks end a line. The spaces around those tags add no more lines.
export function textOf(element: Element): string {
  return markedText(element).replace(/\s*\u2029(\s*[\n\u2029])?/g, "\n");
}

function markedText(parent: Node): string {
  let text = "";
  for (const node of parent.childNodes) {
    if (node.nodeType === Node.TEXT_NODE) text += node.nodeValue;
    if (!isElement(node)) continue;
    if (node.matches("br")) text += BREAK;
    else if (node.matches(BLOCKS)) text += BREAK + markedText(node) + BREAK;
    else text += markedText(node);
  }
  return text;
}

// In a frame, nodes are instances of the frame's classes.
export function isElement(target: EventTarget | null): target is Element {
  return (target as Node | null)?.nodeType === Node.ELEMENT_NODE;
}

// Whether it has the picture that the Markdown plugins put there.
export function hasPoster(element: Element): boolean {
  return element.hasAttribute("text") && element.querySelector("svg") !== null;
}

// Whether a Markdown renderer may have taken a part of it for prose.
export function hasParagraphs(element: Element): boolean {
  return element.querySelector("p") !== null;
}

// Removes the indentation of the page's HTML and the empty lines around the text, so that line 1 is its first line.
export function unindented(text: string): string {
  const lines = text
    .replace(/^\s*\n/, "")
    .trimEnd()
    .split("\n");
  const indents = lines.filter((line) => line.trim() !== "").map((line) => line.search(/\S/));
  const shared = indents.reduce((least, indent) => Math.min(least, indent), Number.POSITIVE_INFINITY);
  return lines.map((line) => line.slice(shared)).join("\n");
}
