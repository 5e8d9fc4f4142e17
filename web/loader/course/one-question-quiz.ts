// Up to 6db2e749, each of our lessons asked one question. A reader who answered it then has done that lesson's quiz.
// A stored answer doesn't say when it was given, so a mark beside it does.

import { answerKey, type Entry, keepAll, PREFIX, stored } from "../page/kept";

// The questions and levels of this project's lessons in that release. This never changes.
const TASKS = new Map([
  ["01-two-executors", ["leader-steps-down", "level-invoices"]],
  ["02-timeline", ["asked-first"]],
  ["03-token", ["upside-down", "level-price"]],
  ["04-checking", ["level-sql-price", "which-zero"]],
  ["05-scope", ["after-the-backup"]],
  ["06-limits", ["idempotent-heater", "level-charge"]],
  ["07-misconceptions", ["slow-clock-fenced", "level-tickets"]],
  ["08-remember", ["remember-around"]],
]);

type Lookup = (key: string) => string | undefined;

// Two keys, so that importing a progress file never replaces one mark with the other.
const markKey = (lesson: string, when: "earlier" | "later"): string => `${PREFIX}answered:${when}:${lesson}`;

const questionOf = (lesson: string): string | undefined => TASKS.get(lesson)?.find((id) => !id.startsWith("level-"));

function wasAnsweredEarlier(lesson: string, lookUp: Lookup): boolean {
  const has = (key: string): boolean => lookUp(key) !== undefined;
  if (has(markKey(lesson, "earlier"))) return true;
  return has(answerKey(lesson, questionOf(lesson) ?? "")) && !has(markKey(lesson, "later"));
}

// Nothing in the frame of a single question, or on the site of an author, whose lesson may have the name of one of ours.
export function oneQuestionTasks(lesson: string): string[] | undefined {
  return document.querySelector("[data-course][data-ours]") ? TASKS.get(lesson) : undefined;
}

export const hasDoneOneQuestionQuiz = (lesson: string): boolean =>
  oneQuestionTasks(lesson) !== undefined && wasAnsweredEarlier(lesson, stored);

// The marks that this browser's storage, or a progress file, has earned and still lacks.
export function missingMarks(lookUp: Lookup): Entry[] {
  const done = [...TASKS.keys()].filter((lesson) => wasAnsweredEarlier(lesson, lookUp));
  const keys = done.map((lesson) => markKey(lesson, "earlier"));
  return keys.filter((key) => lookUp(key) === undefined).map((key) => [key, ""]);
}

// Has to run before the page's questions can be answered.
export function markAnswers(): void {
  keepAll(missingMarks(stored));
  addEventListener("fencelab-answer", ({ detail: { lesson, question } }) => {
    if (question === questionOf(lesson)) keepAll([[markKey(lesson, "later"), ""]]);
  });
}
