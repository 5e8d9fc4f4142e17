// Scores a page's questions for the system around it. That keeps the attempt with SCORM 1.2 or with SPLICE messages
// (https://cssplice.org), or else the browser does.

import { showCredits } from "../attempt/screen";
import type { Island } from "../islands/island";
import { firstSeen, pageFingerprints } from "../page/changed-lessons";
import type { Tools } from "../page/notes";
import { pageLesson, pageQuestions, showQuestions } from "./attempt-page";
import { EmbedAnswers } from "./embed-answers";
import { FrameAttempt, SCORED } from "./frame-attempt";
import { HostState } from "./host-state";
import { responseCode } from "./interactions";
import { offerEarlierAnswers, sayUnscored, scoreNotes } from "./score-notes";
import { connectScorm } from "./scorm";
import { findLms } from "./scorm-api";
import { connectSplice, tell, tellScore } from "./splice";
import type { Visit } from "./visit";

// Returns the student's id, if there's an LMS.
export function reportScore(visit: Visit, tools: Tools): string | undefined {
  const lesson = pageLesson();
  if (lesson === undefined) return undefined;
  addEventListener("fencelab-answer", ({ detail }) => tell("answer", detail));

  const questions = pageQuestions();
  if (questions.current.length + questions.spare.length === 0) return undefined;
  if (!visit.isScored) {
    sayUnscored(visit, tools);
    return undefined;
  }
  const lms = findLms();
  if (!lms && self === top) return undefined;

  const attempt = new FrameAttempt(lesson, questions);
  const inBrowser = lms ? undefined : EmbedAnswers.install(visit.embedded, attempt);
  // The earlier answers are on an unscored copy of the page, which would give the key away before a first answer.
  if (inBrowser?.hidesAnswers && questions.once.length === 0) offerEarlierAnswers(tools);

  const showNotes = scoreNotes(attempt, tools);
  const update = (): void => {
    inBrowser?.exchangeTries();
    showQuestions(attempt.asked, tools);
    showCredits(document.body, attempt.credits);
    showNotes();
    tellScore(attempt);
  };
  const current = pageFingerprints()[lesson] ?? [];
  const state = new HostState(attempt, { current, firstSeen: firstSeen(lesson) ?? current });
  const report = lms ? connectScorm(lms, state, update, visit, tools) : connectSplice(state, update);
  inBrowser?.followOtherTabs(update);
  update();
  addEventListener("fencelab-answer", ({ detail }) => {
    attempt.record(detail.question, detail.correct, responseCode(detail));
    update();
    report(detail.question);
  });

  // A package has no offline copy, and the network may be gone by the time the student scrolls to the questions.
  if (lms) for (const quiz of document.querySelectorAll<Island>(SCORED)) void quiz.wake();
  return lms?.get("cmi.core.student_id");
}
