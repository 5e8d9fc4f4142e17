// Reports the score of a page's questions to the system around it, and restores what the system has kept: with
// SCORM 1.2, or else with SPLICE messages (https://cssplice.org).

import type { Island } from "../islands/island";
import { firstSeen, pageFingerprints } from "../page/changed-lessons";
import type { Tools } from "../page/notes";
import { Attempt, type Questions, SCORED } from "./attempt";
import { pageLesson, pageQuestions, showQuestions } from "./attempt-page";
import { EmbedAnswers } from "./embed-answers";
import { type Answer, responseCode } from "./interactions";
import { offerEarlierAnswers, sayUnscored } from "./score-notes";
import { connectScorm } from "./scorm";
import { findLms, type Lms } from "./scorm-api";
import { connectSplice, tell, tellSummary } from "./splice";
import type { Visit } from "./visit";

// Returns the student's id, if there's an LMS.
export function reportScore(visit: Visit, tools: Tools): string | undefined {
  const lesson = pageLesson();
  if (lesson === undefined) return undefined;
  onAnswer((answer) => tell("answer", answer));

  const questions = pageQuestions();
  if (questions.current.length + questions.spare.length === 0) return undefined;
  if (!visit.isScored) {
    sayUnscored(visit, tools);
    return undefined;
  }

  const lms = findLms();
  const inBrowser = lms || self === top ? undefined : keepAnswersApart(visit, lesson, questions, tools);
  const current = pageFingerprints()[lesson] ?? [];
  const attempt = new Attempt(lesson, questions, inBrowser, { current, firstSeen: firstSeen(lesson) ?? current });
  const report = connect(lms, attempt, visit, tools);
  tellSummary(attempt);
  onAnswer((answer) => {
    attempt.record(answer.question, answer.correct, responseCode(answer));
    tellSummary(attempt);
    report(answer.question);
  });
  return lms?.get("cmi.core.student_id");
}

function onAnswer(listener: (answer: Answer) => void): void {
  addEventListener("fencelab-answer", (event) => listener((event as CustomEvent<Answer>).detail));
}

function keepAnswersApart(visit: Visit, lesson: string, questions: Questions, tools: Tools): EmbedAnswers | undefined {
  const answers = EmbedAnswers.install(visit.embedded, lesson, questions);
  answers?.followOtherTabs();
  // The earlier answers are on an unscored copy of the page, which would give the key away before a first answer.
  if (answers?.hidesAnswers && questions.once.length === 0) offerEarlierAnswers(tools);
  return answers;
}

function connect(lms: Lms | undefined, attempt: Attempt, visit: Visit, tools: Tools): (question: string) => void {
  const report = lms ? connectScorm(lms, attempt, visit, tools) : connectSplice(attempt, tools);
  showQuestions(attempt.asked, tools);
  if (!lms) return report;
  // A package has no offline copy, and the network may be gone by the time the student scrolls to the questions.
  for (const quiz of document.querySelectorAll<Island>(SCORED)) void quiz.wake();
  return report;
}
