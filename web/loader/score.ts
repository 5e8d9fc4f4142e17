// Reports the score of a page's questions to the system around it, and restores what the system has kept: with
// SCORM 1.2, or else with SPLICE messages (https://cssplice.org).

import { Attempt, SCORED } from "./attempt";
import type { Island } from "./island";
import type { Tools } from "./notes";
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
  // A prediction is right or wrong by luck.
  const questions = asked((it) => it.dataset["kind"] !== "predict");
  // Only where the question says so: what has to be dragged or ordered is solved by trying.
  const once = document.querySelector("[data-attempts=first]") ? asked((it) => it.querySelector(".fl-first-counts") !== null) : [];
  const lesson = document.querySelector<HTMLElement>(SCORED)?.dataset["lesson"];
  if (lesson === undefined) return undefined;
  const attempt = new Attempt(lesson, questions, once);
  const lms = questions.length > 0 ? findLms() : undefined;
  const report = questions.length > 0 ? connect(lms, attempt, tools) : undefined;
  addEventListener("fencelab-answer", (event) => {
    const answer = (event as CustomEvent<Answer>).detail;
    tell("answer", answer);
    attempt.record(answer.question, answer.correct);
    report?.(answer.question);
  });
  return lms?.get("cmi.core.student_id");
}

// Not by `:has()`: a browser without it may still show questions, and their grade would get lost.
function asked(counts: (question: HTMLElement) => boolean): string[] {
  return [...document.querySelectorAll<HTMLElement>(`:is(${SCORED}) [data-item]`)].filter(counts).map((it) => it.dataset["item"] ?? "");
}

function connect(lms: Lms | undefined, attempt: Attempt, tools: Tools): (question: string) => void {
  if (!lms) return connectSplice(attempt);
  const report = connectScorm(lms, attempt, tools);
  // A package has no offline copy, and the network may be gone by the time the student scrolls to the questions.
  for (const quiz of document.querySelectorAll<Island>(SCORED)) void quiz.wake();
  return report;
}
