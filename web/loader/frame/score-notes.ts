// Tells the reader of a frame which answers don't count for its score.

import type { Lang, Tools } from "../page/notes";
import { unscoredAddress, type Visit } from "./visit";

type Kind = "unscored" | "earlier";

const WORDS: Record<Lang, Record<Kind, { text: string; link: string }>> = {
  zh: {
    unscored: { text: "这一页的作答不计分。", link: "回到原来的页面" },
    earlier: { text: "只有在这里的作答才计分。", link: "查看以前的作答" },
  },
  en: {
    unscored: { text: "Answers on this page aren't scored. ", link: "Back to where you started" },
    earlier: { text: "Only the answers that you give here are scored. ", link: "See earlier answers" },
  },
};

export function sayUnscored({ wayBack }: Visit, tools: Tools): void {
  document.querySelector("main")?.prepend(note("unscored", wayBack, tools));
}

export function offerEarlierAnswers(tools: Tools): void {
  document.querySelector("main")?.prepend(note("earlier", unscoredAddress(), tools));
}

// A host that keeps states knows its student, and the browser's answers may be somebody else's.
export function withdrawEarlierAnswers(): void {
  document.querySelector(".fl-note-earlier")?.remove();
}

function note(kind: Kind, address: string, tools: Tools): HTMLElement {
  const lang = tools.langOf(document.body);
  const words = WORDS[lang][kind];
  const link = document.createElement("a");
  link.href = address;
  link.textContent = words.link;

  const notice = tools.notice(lang, kind, words.text);
  notice.querySelector("p")?.append(link);
  return notice;
}
