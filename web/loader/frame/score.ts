// Reports the score of a page's questions to the system around it, and restores what the system has kept: with
// SCORM 1.2, or else with SPLICE messages (https://cssplice.org).

import type { Island } from "../islands/island";
import type { Tools } from "../page/notes";
import { Attempt, SCORED } from "./attempt";
import { pageLesson, pageQuestions, showQuestions } from "./attempt-page";
import { connectScorm } from "./scorm";
import { findLms, type Lms } from "./scorm-api";
import { connectSplice, tell } from "./splice";

// What the page dispatches when an answer is checked.
interface Answer {
  lesson: string;
  question: string;
  kind: string;
  correct: boolean;
  confidence: string;
}

// Returns the student's id, if there's an LMS.
export function reportScore(tools: Tools): string | undefined {
  const questions = pageQuestions();
  const lesson = pageLesson();
  if (lesson === undefined) return undefined;
  const attempt = new Attempt(lesson, questions);
  const isScored = questions.current.length + questions.spare.length > 0;
  const lms = isScored ? findLms() : undefined;
  const report = isScored ? connect(lms, attempt, tools) : undefined;
  addEventListener("fencelab-answer", (event) => {
    const answer = (event as CustomEvent<Answer>).detail;
    tell("answer", answer);
    attempt.record(answer.question, answer.correct);
    report?.(answer.question);
  });
  return lms?.get("cmi.core.student_id");
}

function connect(lms: Lms | undefined, attempt: Attempt, tools: Tools): (question: string) => void {
  if (!lms) return connectSplice(attempt, tools);
  const report = connectScorm(lms, attempt, tools);
  showQuestions(attempt.asked, tools);
  // A package has no offline copy, and the network may be gone by the time the student scrolls to the questions.
  for (const quiz of document.querySelectorAll<Island>(SCORED)) void quiz.wake();
  return report;
}
