// Shows the reader's progress: above and below a lesson, and on the front page, which then continues the course.

import { cards, due, levelStar } from "../page/kept";
import type { Lang, Tools } from "../page/notes";
import { continuePath, isFinished, nextLesson, type Standing, standings, wordsIn } from "./course";

const WORDS = {
  zh: {
    finished: "已学完",
    open: (parts: string[]) => `还差${parts.join("和")}`,
    questions: (count: number) => `${count}道题`,
    levels: (count: number) => `${count}个关卡`,
    held: (count: number) => `${count}个要点要再练`,
    due: (count: number) => (count === 0 ? "现在没有到期的题。" : `${count}张卡片到期了。`),
    reviewNow: "现在复习 →",
    soFar: (done: number, all: number) =>
      done === all ? `${all}课都学完了` : done === 0 ? "接着上次学" : `共${all}课，学完了${done}课`,
    goOn: (number: number) => `继续第${number}课 →`,
    left: "这一课还差：",
    comma: "、",
    question: (start: string) => `题目“${start}”`,
    quotedSigns: 20,
    review: (title: string) => `评审“${title}”`,
    write: (title: string) => `给“${title}”写SQL`,
  },
  en: {
    finished: "finished",
    open: (parts: string[]) => `${parts.join(" and ")} left`,
    questions: (count: number) => (count === 1 ? "1 question" : `${count} questions`),
    levels: (count: number) => (count === 1 ? "1 level" : `${count} levels`),
    held: (count: number) => `${count} to practice`,
    due: (count: number) =>
      count === 0 ? "Nothing is due now." : count === 1 ? "One card is due." : `${count} cards are due.`,
    reviewNow: "Review now →",
    soFar: (done: number, all: number) =>
      done === all
        ? "You've finished the course"
        : done === 0
          ? "Pick up where you left off"
          : `${done} of ${all} lessons finished`,
    goOn: (number: number) => `Continue with lesson ${number} →`,
    left: "Left in this lesson: ",
    comma: ", ",
    question: (start: string) => `Question “${start}”`,
    quotedSigns: 44,
    review: (title: string) => `Review “${title}”`,
    write: (title: string) => `Write the SQL for “${title}”`,
  },
} satisfies Record<Lang, object>;

type Words = (typeof WORDS)[Lang];

export function open(course: HTMLElement, tools: Tools): void {
  const words = WORDS[tools.langOf(course)];
  const show = (): void => {
    const lessons = standings(course);
    if (course.matches(".lessons")) markFrontPage(course, lessons, words);
    else markBar(lessons, words);
  };
  show();
  // An island stores its answer after it has told of it. "Back" may bring the page as it was before a lesson.
  for (const event of ["fencelab-answer", "storage", "pageshow"]) addEventListener(event, () => setTimeout(show));
}

function fill(piece: HTMLElement, { done, tasks }: Standing): void {
  piece.style.setProperty("--done", String(tasks === 0 ? 0 : done / tasks));
}

function markBar(lessons: Standing[], words: Words): void {
  for (const lesson of lessons) fill(lesson.element, lesson);
  const current = lessons.find(({ element }) => "current" in element.dataset);
  if (current) listWhatIsLeft(current, words);
}

// At the end of a lesson that was begun.
function listWhatIsLeft({ done, left }: Standing, words: Words): void {
  document.querySelector(".still-to-do")?.remove();
  // An attempt in a frame may have other questions than the lesson has today.
  const targets = left.flatMap((anchor) => document.getElementById(anchor) ?? []);
  if (done === 0 || targets.length === 0) return;
  const list = make("div", "still-to-do", words.left);
  for (const [place, target] of targets.entries()) {
    const link = make("a", "", nameOfTask(target, words));
    link.setAttribute("href", `#${target.id}`);
    list.append(place === 0 ? "" : words.comma, link);
  }
  document.querySelector("nav.steps")?.before(list);
}

function nameOfTask(target: HTMLElement, words: Words): string {
  const level = target.querySelector(".fl-level");
  if (!level) {
    // Titles repeat, and stems often begin alike. What a colleague says tells claims apart.
    const quoted = target.closest(".fl-question")?.querySelector(".fl-says") ?? target;
    return words.question(startOf(quoted.textContent, words.quotedSigns));
  }
  const title = level.getAttribute("aria-label") ?? "";
  return level.matches(".fl-challenge") ? words.write(title) : words.review(title);
}

// Without quotation marks, and without half a word at its end.
function startOf(text: string, signs: number): string {
  const plain = text.replaceAll(/[“”]/g, "").trim();
  if (plain.length <= signs) return plain;
  return `${plain.slice(0, signs).replace(/[\s\p{P}]*[\w']*$/u, "")}…`;
}

function markFrontPage(list: HTMLElement, lessons: Standing[], words: Words): void {
  for (const old of document.querySelectorAll(".due-now, .resume, .mark-answered, .mark-held, .mark-count"))
    old.remove();
  const held = [...cards()].filter(([, card]) => !card.isKnown).map(([belief]) => belief);
  const next = nextLesson(lessons);
  for (const lesson of lessons) {
    lesson.element.toggleAttribute("data-finished", isFinished(lesson));
    lesson.element.toggleAttribute("data-next", lesson === next);
    const left = wordsIn(lesson.element.dataset["beliefs"]).filter((belief) => held.includes(belief)).length;
    if (lesson.done > 0 || hasStar(lesson.element)) lesson.element.append(markOf(lesson, left, words));
    // A question of a later lesson can lead to one that the reader has skipped.
    else if (left > 0) lesson.element.append(make("span", "mark mark-held", words.held(left)));
  }
  markDue(held.length, words);
  if (lessons.some(({ done }) => done > 0)) offerToContinue(list, lessons, words);
}

function hasStar({ dataset }: HTMLElement): boolean {
  const levels = [...wordsIn(dataset["levels"]), ...wordsIn(dataset["formerStars"])];
  return levels.some((level) => levelStar(level) === "first");
}

function whatIsOpen({ left, levelsLeft }: Standing, words: Words): string {
  const parts = [];
  if (left.length > levelsLeft) parts.push(words.questions(left.length - levelsLeft));
  if (levelsLeft > 0) parts.push(words.levels(levelsLeft));
  return parts.length === 0 ? words.finished : words.open(parts);
}

function markOf(lesson: Standing, left: number, words: Words): HTMLElement {
  const { element, done, tasks } = lesson;
  const parts = [whatIsOpen(lesson, words) + (hasStar(element) ? " ★" : ""), ...(left > 0 ? [words.held(left)] : [])];
  const mark = make("span", "mark mark-answered", parts.join(" · "));
  mark.prepend(Object.assign(document.createElement("progress"), { max: tasks, value: done, ariaHidden: "true" }));
  return mark;
}

function markDue(held: number, words: Words): void {
  const place = document.querySelector<HTMLElement>("[data-due]");
  const times = due(Number(place?.dataset["due"]));
  const count = times.filter((time) => time <= new Date()).length;
  const said = count === 0 && held > 0 ? words.held(held) : words.due(count);
  if (times.length > 0) place?.append(make("span", "mark mark-count", said));
  if (count === 0) return;

  const button = make("a", "go", words.reviewNow);
  button.setAttribute("href", "review/#due");
  const box = make("div", "due-now", "");
  box.append(make("p", "", said), button);
  document.querySelector("main > h1")?.before(box);
}

// A reader who comes back shouldn't have to scroll past the figure to find the way on.
function offerToContinue(list: HTMLElement, lessons: Standing[], words: Words): void {
  const next = nextLesson(lessons);
  const button = make("a", "go", "");
  for (const link of [button, ...document.querySelectorAll("[data-continue]")]) {
    link.setAttribute("href", next ? continuePath(next) : (list.dataset["end"] ?? ""));
    link.textContent = next ? words.goOn(next.number) : (list.dataset["endLabel"] ?? "");
  }
  const bar = make("div", "course-bar", "");
  for (const lesson of lessons) fill(bar.appendChild(document.createElement("span")), lesson);
  const box = make("div", "resume", "");
  const count = lessons.filter(({ tasks }) => tasks > 0).length;
  box.append(make("p", "", words.soFar(lessons.filter(isFinished).length, count)), bar, button);
  document.querySelector("main > h1")?.before(box);
}

function make(tag: string, className: string, textContent: string): HTMLElement {
  return Object.assign(document.createElement(tag), { className, textContent });
}
