// Marks in lists: what was answered in each lesson, what's left to practice, and how many cards are due.

import { all, cards, due, levelProgress, PREFIX } from "./kept";
import type { Lang, Tools } from "./notes";

const WORDS: Record<Lang, { answered: (done: number, all: number) => string; held: (count: number) => string; due: (count: number) => string }> = {
  zh: {
    answered: (done, all) => (done === all ? `${all}道题都答过了` : `答过${done}道题，共${all}道`),
    held: (count) => `${count}个要点要再练`,
    due: (count) => (count === 0 ? "现在没有到期的题。" : `${count}张卡片到期了。`),
  },
  en: {
    answered: (done, all) => (done === all ? `all ${all} questions answered` : `${done} of ${all} questions answered`),
    held: (count) => `${count} to practice`,
    due: (count) => (count === 0 ? "Nothing is due now." : count === 1 ? "One card is due." : `${count} cards are due.`),
  },
};

export function mark(at: HTMLElement, tools: Tools): void {
  const words = WORDS[tools.langOf(at)];
  const kept = new Map(all());
  const held = [...cards()].filter(([, card]) => !card.isKnown).map(([belief]) => belief);
  for (const lesson of document.querySelectorAll<HTMLElement>("[data-lesson]")) {
    const items = (lesson.dataset["items"] ?? "").split(" ").filter(Boolean);
    const levels = (lesson.dataset["levels"] ?? "").split(" ").filter(Boolean);
    const answered = items.filter((item) => kept.has(`${PREFIX}${lesson.dataset["lesson"]}:quiz:${item}`));
    const done = answered.length + levels.filter((id) => levelProgress(id) === "solved").length;
    const max = items.length + levels.length;
    if (done === 0) continue;
    const beliefs = (lesson.dataset["beliefs"] ?? "").split(" ");
    const left = held.filter((belief) => beliefs.includes(belief)).length;
    const mark = said("answered", words.answered(done, max) + (left > 0 ? ` · ${words.held(left)}` : ""));
    mark.prepend(Object.assign(document.createElement("progress"), { max, value: done, ariaHidden: "true" }));
    lesson.append(mark);
  }
  const times = due(Number(at.dataset["due"]));
  const count = times.filter((time) => time <= new Date()).length;
  if (times.length > 0) at.append(" ", said("count", count === 0 && held.length > 0 ? words.held(held.length) : words.due(count)));
}

function said(name: string, text: string): HTMLElement {
  const mark = document.createElement("span");
  mark.className = `mark mark-${name}`;
  mark.textContent = text;
  return mark;
}
