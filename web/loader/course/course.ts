// How far the reader has come in the course, from what is stored. web/site/src/render/course.rs writes what a lesson asks for.

import { all, answerKey, GONE, levelProgress } from "../page/kept";
import { hasDoneOneQuestionQuiz } from "./one-question-quiz";

export interface Standing {
  element: HTMLElement;
  id: string;
  // From 1.
  number: number;
  // Of its questions and levels.
  done: number;
  tasks: number;
  // The anchors of those that aren't done, in the lesson's page.
  left: string[];
  // How many of those are levels.
  levelsLeft: number;
  hasAnswers: boolean;
}

export const wordsIn = (list: string | undefined): string[] => (list ?? "").split(" ").filter(Boolean);

export const isFinished = ({ done, tasks }: Standing): boolean => tasks > 0 && done === tasks;

// `course` is the list of lessons, or the bar.
export function standings(course: Element): Standing[] {
  const kept = new Map(all());
  // A question is asked again once the option that the reader chose is gone.
  const hasAnswer = (lesson: string, question: string): boolean =>
    kept.get(answerKey(lesson, question))?.includes(GONE) === false;
  return [...course.querySelectorAll<HTMLElement>("[data-lesson]")].map((element, place) => {
    const id = element.dataset["lesson"] ?? "";
    // Each question's id, and then those of the questions that it has replaced.
    const items = wordsIn(element.dataset["items"]).map((ids) => ids.split("/"));
    const levels = wordsIn(element.dataset["levels"]);
    // A reader who answered the lesson's only question has done all of today's.
    const isOneQuestion = hasDoneOneQuestionQuiz(id);
    const questions = isOneQuestion ? 1 : items.length;
    const unanswered = isOneQuestion ? [] : items.filter((ids) => !ids.some((item) => hasAnswer(id, item)));
    const unsolved = levels.filter((level) => levelProgress(level) !== "solved");
    const left = [...unanswered.map(([item]) => `fl-${id}-${item}-stem`), ...unsolved.map((level) => `Level-${level}`)];
    const tasks = questions + levels.length;
    return {
      element,
      id,
      number: place + 1,
      done: tasks - left.length,
      tasks,
      left,
      levelsLeft: unsolved.length,
      hasAnswers: unanswered.length < questions,
    };
  });
}

// Below the root of a language. A level can be solved on its own page, so only an answer shows that the lesson was read.
export function continuePath({ id, left: [first], hasAnswers }: Standing): string {
  return hasAnswers && first ? `${id}/#${first}` : `${id}/`;
}

// The lesson to go on with: the farthest that was begun or, if that's finished, the one after it. What was skipped comes last.
export function nextLesson(lessons: Standing[]): Standing | undefined {
  const farthest = lessons.filter(({ done }) => done > 0).at(-1);
  if (!farthest) return lessons[0];
  if (!isFinished(farthest)) return farthest;
  return lessons[farthest.number] ?? lessons.find(({ done, tasks }) => done < tasks);
}
