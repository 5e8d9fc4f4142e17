// Notes at an island: it's slow, it didn't load, or it broke. Text only, never markup.

import { focusOn, scrollTo, showAll, uncover } from "./view";

export type Lang = "zh" | "en";
export type Kind = "slow" | "failed" | "outdated" | "wasm-off" | "no-wasm" | "no-origin" | "missing";

const WORDS: Record<Lang, Record<Kind | "retry" | "reload", string>> = {
  zh: {
    slow: "可编辑的部分还在加载，可以先看图和文字。",
    failed: "可编辑的部分没能加载，图和文字不受影响。",
    outdated: "浏览器版本太旧，这部分只能看，不能改。请升级浏览器，iPhone请升级iOS。",
    "wasm-off": "浏览器关闭了WebAssembly（比如开了锁定模式），所以这部分只能看，不能改。",
    "no-wasm":
      "这里禁用了WebAssembly，所以这部分只能看，不能改。如果网站归你管，请在内容安全策略（CSP）的script-src里加上'wasm-unsafe-eval'。",
    "no-origin":
      "这一页嵌在别的网站里，框架没有allow-same-origin，所以数据读不到，这部分只能看，不能改。请那个网站在iframe的sandbox里加上allow-same-origin。",
    missing: "这一步需要的文件没能加载。",
    retry: "再试一次",
    reload: "重新加载",
  },
  en: {
    slow: "The part you can change is still loading. You can already read the picture and text.",
    failed: "The part you can change couldn't be loaded. You can still read the picture and text.",
    outdated: "This browser is too old, so you can read this part but not change it. Update it, or iOS on an iPhone.",
    "wasm-off": "WebAssembly is turned off in this browser, as in Lockdown Mode, so you can read this part but not change it.",
    "no-wasm":
      "WebAssembly is blocked here, so you can read this part but not change it. If you run this site, add 'wasm-unsafe-eval' to script-src in its Content-Security-Policy.",
    "no-origin":
      "This page is in a frame without allow-same-origin and can't load its data, so you can read this part but not change it. The site that shows the frame has to add allow-same-origin to its sandbox attribute.",
    missing: "A file that this step needs couldn't be loaded.",
    retry: "Try again",
    reload: "Reload",
  },
};

// Why an island can't wake up: the browser can't run it, the host's settings forbid WebAssembly, or a file didn't load.
export function failure(): Kind {
  // Set by outdated.css. Such a browser may not know 'wasm-unsafe-eval', and then our own policy looks like the cause.
  if (getComputedStyle(document.body).getPropertyValue("--outdated")) return "outdated";
  if (typeof WebAssembly !== "object") return "wasm-off";
  try {
    // The shortest valid module.
    new WebAssembly.Module(Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0));
  } catch {
    return "no-wasm";
  }
  return self.origin === "null" ? "no-origin" : "failed";
}

// Elements where loading was retried. If that fails too, the host may have a newer version with
// other files, or the browser doesn't request a failed script again: then a reload helps.
const tried = new WeakSet<Element>();

// Puts the note at the end of the element, in place of an earlier one. If the missing part is the
// answer to a click, the note goes to the start.
export function note(element: Element, lang: Lang, kind: Kind, retry?: () => void): void {
  const words = WORDS[lang];
  element.querySelector(":scope > .fl-note")?.remove();
  const card = notice(lang, kind, words[kind]);
  if (retry) {
    const again = (): void => {
      tried.add(element);
      retry();
    };
    card.append(button(words.retry, again));
  }
  if (tried.has(element)) card.append(reloadButton(lang));
  if (kind === "missing") element.prepend(card);
  else element.append(card);
}

// Creates a note that isn't on the page yet.
export function notice(lang: Lang, kind: string, words: string): HTMLElement {
  const note = document.createElement("div");
  note.className = `fl-note fl-note-${kind}`;
  note.lang = lang === "zh" ? "zh-CN" : "en";
  note.setAttribute("role", kind === "panic" ? "alert" : "status");
  const text = document.createElement("p");
  text.textContent = words;
  note.append(text);
  return note;
}

export function button(label: string, act: () => void): HTMLButtonElement {
  const button = document.createElement("button");
  button.type = "button";
  button.textContent = label;
  button.addEventListener("click", act);
  return button;
}

export const reloadButton = (lang: Lang): HTMLButtonElement => button(WORDS[lang].reload, () => location.reload());

// A button that copies a text, as it is then. Without a clipboard (an insecure page, a sandboxed frame), it shows
// the text instead.
export function copyButton(label: string, done: string, copied: () => string): HTMLButtonElement {
  const it = button(label, () => {
    const show = (): void => {
      const text = document.createElement("pre");
      text.textContent = copied();
      it.replaceWith(text);
    };
    if (!navigator.clipboard) {
      show();
      return;
    }
    navigator.clipboard.writeText(copied()).then(() => (it.textContent = done), show);
  });
  return it;
}

// The language at this element.
export function langOf(element: Element): Lang {
  return element.closest("[lang]")?.getAttribute("lang")?.startsWith("zh") ? "zh" : "en";
}

// For the parts that are loaded later. If they imported these functions, the bundler would put them
// in a separate file, and every page would have to request one more.
export const tools = { notice, button, copyButton, langOf, showAll, scrollTo, focusOn, uncover };
export type Tools = typeof tools;
