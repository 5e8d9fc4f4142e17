// Shows why there is no figure.

import { make, marked } from "./dom";

// As `Mistake` in crates/diagram/src/controls/element.rs.
export type Mistake = [message: string, line: string, help: string];

const FAILED = {
  zh: "这张图无法运行。它需要WebAssembly；如果页面有内容安全策略，要允许`'wasm-unsafe-eval'`。",
  en: "This figure can't run. It needs WebAssembly; a page's content security policy has to allow `'wasm-unsafe-eval'`.",
};
const STOPPED = {
  zh: "这张图出错停止了。刷新页面可以重新开始。",
  en: "This figure has stopped after an error. Reload the page to start again.",
};
const SWALLOWED = {
  zh: "`<fencelab-timeline>`里有段落。如果这是Markdown，请删掉标签之间的空行：有空行，后面的正文也会被算进来。",
  en: "There are paragraphs inside `<fencelab-timeline>`. If this is Markdown, delete the empty lines between its tags: they make it take in the text below.",
};

export function swallowedText(isChinese: boolean): Mistake {
  return [isChinese ? SWALLOWED.zh : SWALLOWED.en, "", ""];
}

// The module couldn't be compiled. The reader gets the timeline as text.
export function failedToLoad(text: string, isChinese: boolean): Mistake {
  return [isChinese ? FAILED.zh : FAILED.en, text, ""];
}

// The module has panicked.
export function stopped(text: string, isChinese: boolean): Mistake {
  return [isChinese ? STOPPED.zh : STOPPED.en, text, ""];
}

// Each line of a message is a paragraph. Indented lines, such as a failing order, stay together as a listing.
export function paragraphsOf(message: string): { text: string; isListing: boolean }[] {
  const parts = message.match(/^ .*(\n+ .*)*|^.+/gm) ?? [];
  return parts.map((text) => ({ text, isListing: text.startsWith(" ") }));
}

export function mistakeNote([message, line, help]: Mistake): HTMLElement {
  const quoted = line ? [make("pre", "", line)] : [];
  const note = make("div", "fl-mistake", ...paragraphs(message), ...quoted, ...paragraphs(help));
  note.setAttribute("role", "alert");
  return note;
}

function paragraphs(message: string): HTMLElement[] {
  return paragraphsOf(message).map(({ text, isListing }) =>
    isListing ? make("pre", "", text) : make("p", "", ...marked(text)),
  );
}
