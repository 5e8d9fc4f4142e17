// Turns a page's plain code blocks into elements, for generators that have no plugin.

// The language of a block, and its element.
const TAGS = { "fencelab-quiz": "fencelab-quiz", timeline: "fencelab-timeline" };

export async function startCodeBlocks(root?: ParentNode): Promise<HTMLElement[]> {
  // A server has no page.
  if (typeof document !== "object") return [];
  if (document.readyState === "loading") {
    await new Promise((resolve) => document.addEventListener("DOMContentLoaded", resolve));
  }

  const elements = [];
  for (const [language, tag] of Object.entries(TAGS)) {
    for (const block of blocksIn(root ?? document, language)) {
      const element = document.createElement(tag);
      element.setAttribute("text", (block.querySelector("code") ?? block).textContent);
      block.replaceWith(element);
      elements.push(element);
    }
  }
  return elements;
}

// Most generators name the language on the `<code>`. Material's custom fences name it on the `<pre>`, and Jekyll on a
// `<div>` around that.
function blocksIn(root: ParentNode, language: string): Element[] {
  const named = `.language-${language}`;
  const marked = root.querySelectorAll(`pre > code${named}, pre${named}, pre.${language}, div${named}`);
  const blocks = [...marked].map((element) => element.closest(`div${named}`) ?? element.closest("pre") ?? element);
  return [...new Set(blocks)];
}
