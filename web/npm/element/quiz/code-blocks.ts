// Turns a page's plain code blocks into elements, for generators that have no plugin.

import { type Block, nextSolution, TAGS } from "../block";
import { loadModule, type Module } from "../module";
import { takenIds } from "../pasted";

// Most generators name the language on the `<code>`. Material's custom fences name it on the `<pre>`, and Jekyll and
// Sphinx on a `<div>` around that.
const MARKED = "pre, pre > code, div[class*=language-], div[class*=highlight-]";

export async function startCodeBlocks(root?: ParentNode): Promise<HTMLElement[]> {
  // A server has no page.
  if (typeof document !== "object") return [];
  if (document.readyState === "loading") {
    await new Promise((resolve) => document.addEventListener("DOMContentLoaded", resolve));
  }
  const module = await loadModule().catch(() => undefined);

  const place = root ?? document;
  const elements: HTMLElement[] = [];
  for (const marked of place.querySelectorAll<HTMLElement>(MARKED)) {
    // An outer element may have been replaced already.
    const element = place.contains(marked) ? elementFor(marked, module) : undefined;
    if (!element) continue;
    const owner = elements.at(-1);
    if (element.hasAttribute("solution") && owner?.hasAttribute("machines")) {
      // The owner starts only after this loop, since it waits for its module.
      owner.setAttribute(nextSolution(owner.getAttributeNames()), element.getAttribute("text") ?? "");
      (marked.closest("pre") ?? marked).remove();
      continue;
    }
    (marked.closest("pre") ?? marked).replaceWith(element);
    elements.push(element);
  }
  return elements;
}

function elementFor(marked: HTMLElement, module: Module | undefined): HTMLElement | undefined {
  const info = infoOf(marked);
  if (info === undefined) return undefined;
  const text = marked.dataset["fencelabText"] ?? (marked.querySelector("code") ?? marked).textContent;
  // Without WebAssembly, the element says why it can't run. As code, a quiz would show its answers.
  if (!module) return info.startsWith("fencelab-quiz") ? elementWith("fencelab-quiz", [["text", text]]) : undefined;

  const block: Block | null = module.read_block(info, text, "", 0, takenIds(marked));
  if (!block) return undefined;
  // An element shows the mistakes of a block that it gets with its fences.
  if (block.mistakes.length > 0) return elementWith(block.language, [["text", `~~~${info}\n${text.trimEnd()}\n~~~`]]);
  const element = elementWith(block.language, [...block.attributes, ["text", text]]);
  const folder = marked.dataset["fencelabFolder"];
  if (folder) element.dataset["folder"] = folder;
  return element;
}

function elementWith(language: Block["language"], attributes: Block["attributes"]): HTMLElement {
  const element = document.createElement(TAGS[language]);
  for (const [name, value] of attributes) element.setAttribute(name, value);
  return element;
}

// As much of the block's first line as the generator has kept. `fencelab_blocks.py` keeps all of it.
function infoOf(marked: HTMLElement): string | undefined {
  const kept = marked.dataset["fencelabFence"];
  if (kept !== undefined) return kept;
  const [, language, rest = ""] = /(?:^|\s)(?:language|highlight)-(\S+)(.*)/.exec(marked.className) ?? [];
  if (language === undefined)
    return Object.keys(TAGS).some((name) => marked.matches(`.${name}`)) ? bareInfo(marked) : undefined;
  // mdBook makes a class of each word. Other generators' further classes are their own.
  if (rest.includes("=")) return language + rest.replace(/ hljs\b/, "");
  const flags = language === "timeline" ? ["editable", "machines", "solution", "slide"] : [];
  return [language, ...flags.filter((flag) => marked.classList.contains(flag))].join(" ");
}

// Material names the language on the `<pre>`, among classes of its own. reveal.js copies the first line to the `<code>`.
function bareInfo(marked: HTMLElement): string | undefined {
  if (marked.localName === "code") return marked.className.replace(/ hljs\b.*/, "");
  return Object.keys(TAGS).find((name) => marked.matches(`pre.${name}`));
}
