// Tells the reader of a frame its score, and which answers don't count for that.

import type { FencelabScore } from "fencelab/quiz";
import type { Lang, Tools } from "../page/notes";
import { type FrameAttempt, SCORED } from "./frame-attempt";
import { unknownValue } from "./options";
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

const NOT_KEPT: Record<Lang, string> = {
  zh: "浏览器不让这里保存答案，刷新后会从头开始。所以“第一次作答”的成绩不可信。请换一个普通窗口，或者允许这个网站保存数据。",
  en: "This browser can't keep your answers here, and a reload starts again. So a score of first answers can't be trusted. Use an ordinary window, or let this site store data.",
};

function scoreLine({ score, questions, answered }: FencelabScore, lang: Lang): string {
  const right = Math.round(score * questions);
  const open = questions - answered;
  if (lang === "zh") return `本课成绩：${questions}题得${right}分。${open > 0 ? `还有${open}题没做。` : ""}`;
  return `Your score for this lesson: ${right} of ${questions}.${open > 0 ? ` ${open} still to answer.` : ""}`;
}

export function sayUnscored({ wayBack }: Visit, tools: Tools): void {
  document.querySelector("main")?.prepend(note("unscored", wayBack, tools));
}

export function offerEarlierAnswers(tools: Tools): void {
  document.querySelector("main")?.prepend(note("earlier", unscoredAddress(), tools));
}

// Returns a function that brings the notes up to date with the attempt.
export function scoreNotes(attempt: FrameAttempt, tools: Tools): () => void {
  const lang = tools.langOf(document.body);
  const main = document.querySelector("main");
  const typed = new URLSearchParams(location.search).get("attempts");
  const misspelt = attempt.questions.once.length === 0 && unknownValue("attempts", typed, lang === "zh");
  const mistake = misspelt && tools.notice(lang, "mistakes", misspelt);
  const notKept = tools.notice(lang, "not-kept", NOT_KEPT[lang]);
  const total = Object.assign(document.createElement("p"), { className: "fl-total", role: "status" });
  const showAtTop = (notice: HTMLElement, isShown: boolean): void => {
    if (!isShown) notice.remove();
    else if (!notice.isConnected) main?.prepend(notice);
  };

  return () => {
    const { score } = attempt;
    // A host that keeps states knows its student, and the browser's answers may be somebody else's.
    if (attempt.isWithHost) document.querySelector(".fl-note-earlier")?.remove();
    showAtTop(notKept, score.trusted === false);
    // An attempt that has begun under a misspelt option keeps its best answers.
    if (mistake) showAtTop(mistake, attempt.tries.length === 0);
    if (mistake) document.body.toggleAttribute("data-refused", mistake.isConnected);

    const islands = [...document.querySelectorAll(SCORED)].filter((island) => !island.querySelector("[data-unscored]"));
    // One quiz of several questions has its own total, and in the frame of one question, its mark says it all.
    const hasTotal = islands.length < 2 && (score.questions > 1 || document.body.matches(".embed"));
    if (hasTotal || score.answered === 0) return total.remove();
    total.textContent = scoreLine(score, lang);
    if (islands.at(-1)?.nextSibling !== total) islands.at(-1)?.after(total);
  };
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
