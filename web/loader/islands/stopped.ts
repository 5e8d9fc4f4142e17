// Detects that the module has stopped, and tells the reader what happened to their text. After a
// panic, nothing in the module works any more, and all islands of a page share it.

import { button, copyButton, notice, reloadButton, type Lang } from "../page/notes";

interface Words {
  stopped: string;
  again: string;
  kept: string;
  lost: string;
  start: string;
  copyText: string;
  original: string;
  copyReport: string;
  copied: string;
}

const WORDS: Record<Lang, Words> = {
  zh: {
    stopped: "这部分出错停下了，现在显示的是最初的版本。",
    again: "重新加载就能接着用。",
    kept: "你改过的版本已经保存，重新加载就能接着改。",
    lost: "你改过的版本可能没有保存，重新加载之前请先复制：",
    start: "出错时正在打开你保存的版本。重新加载再试一次；还不行的话，先把它复制下来，再恢复最初的版本：",
    copyText: "复制我的文本",
    original: "恢复最初的版本",
    copyReport: "复制错误报告",
    copied: "已复制",
  },
  en: {
    stopped: "This part has stopped because of an error, and shows its original version.",
    again: "Reload to go on.",
    kept: "Your own version is saved: reload to go on.",
    lost: "Your own version may not be saved. Copy it before you reload:",
    start:
      "It was opening the version that you saved. Reload to try again. If that doesn't help, copy your version and go back to the original one:",
    copyText: "Copy my text",
    original: "Back to the original version",
    copyReport: "Copy the error report",
    copied: "Copied",
  },
};

// What went wrong, if anything did.
let report: string | undefined;

export const hasStopped = (): boolean => report !== undefined;

// Calls `stop` when the module has stopped. A panic reports itself, if there's enough memory left;
// any other failure in the module is an uncaught error.
export function watch(stop: () => void): void {
  const see = (why: string): void => {
    if (hasStopped()) return;
    report = why;
    stop();
  };
  addEventListener("fencelab-panic", (event) => see(String((event as CustomEvent).detail)));
  const look = (error: unknown): void => {
    if (error instanceof Error && /\bwasm\b/.test(error.stack ?? "")) see(`${error}\n${error.stack}`);
  };
  addEventListener("error", (event) => look(event.error));
  addEventListener("unhandledrejection", (event) => look(event.reason));
}

// The text stored under this key, if storage works. The lab's page has one for each tab.
export function kept(key: string | undefined): string | undefined {
  try {
    return (key && (sessionStorage.getItem(key) ?? localStorage.getItem(key))) || undefined;
  } catch {
    return undefined;
  }
}

// The note for an island that was awake, with the texts of these fields: its own, and those of its
// questions. A text that came from a link can't be lost, so it doesn't count.
export function stoppedNote(lang: Lang, fields: Iterable<HTMLTextAreaElement>, opened?: string): HTMLElement {
  const words = WORDS[lang];
  const own = [...fields].filter((field) => field.value !== (opened ?? field.defaultValue));
  const lost = own.filter((field) => field.value !== kept(field.closest<HTMLElement>("[data-key]")?.dataset["key"]));
  const what = lost.length > 0 ? words.lost : own.length > 0 ? words.kept : words.again;
  return note(words, lang, what, lost.map((field) => field.value));
}

// The note for an island that was about to wake up, with the text that it would have opened.
export function failedStartNote(lang: Lang, key: string): HTMLElement {
  const [words, text] = [WORDS[lang], kept(key)];
  if (text === undefined) return note(words, lang, words.again, []);
  const card = note(words, lang, words.start, [text]);
  const back = (): void => {
    sessionStorage.removeItem(key);
    if (localStorage.getItem(key) === text) localStorage.removeItem(key);
    location.reload();
  };
  card.append(button(words.original, back));
  return card;
}

function note(words: Words, lang: Lang, what: string, texts: string[]): HTMLElement {
  const space = lang === "zh" ? "" : " ";
  const card = notice(lang, "panic", words.stopped + space + what);
  for (const text of texts) {
    const field = document.createElement("textarea");
    field.readOnly = true;
    field.value = text;
    field.setAttribute("aria-label", words.copyText);
    card.append(field, copyButton(words.copyText, words.copied, () => text));
  }
  card.append(reloadButton(lang), copyButton(words.copyReport, words.copied, () => report ?? ""));
  return card;
}
