// Talks to the site around a frame with SPLICE messages (https://cssplice.org): events, the score and the state.

import type { Island } from "../islands/island";
import type { Tools } from "../page/notes";
import { type Attempt, SCORED } from "./attempt";
import { showQuestions } from "./attempt-page";
import { withdrawEarlierAnswers } from "./score-notes";

// What a site may send. Some of them give the state back as JSON.
interface Message {
  subject?: string;
  message_id?: string;
  error?: unknown;
  state?: string | { fencelab?: string } | null;
}

// Tells the site around the frame what happened here.
export function tell(name: string, data: object): void {
  if (self !== top) parent.postMessage({ subject: "SPLICE.sendEvent", name, data }, "*");
}

// For the `score` of <fencelab-figure>. A SPLICE host takes each report as a grade, so this is a message of our own.
export function tellSummary({ summary }: Attempt): void {
  if (self !== top && summary.questions > 0) parent.postMessage({ subject: "fencelab.score", summary }, "*");
}

// Maybe nobody answers. So the page goes on without the kept state, and takes it over when it comes. Returns what to
// call after each answer.
export function connectSplice(attempt: Attempt, tools: Tools): (question: string) => void {
  const message_id = `fencelab-${Math.random()}`;
  const report = (): void => {
    const { score } = attempt;
    if (score === undefined) return;
    parent.postMessage({ subject: "SPLICE.reportScoreAndState", score, state: { fencelab: attempt.state() } }, "*");
  };
  const ask = (): void => parent.postMessage({ subject: "SPLICE.getState", message_id }, "*");
  let hasState = false;
  const take = ({ source, data }: MessageEvent<Message | null>): void => {
    if (source !== parent || data?.subject !== "SPLICE.getState.response" || data.message_id !== message_id) return;
    const state = kept(data.state);
    if (data.error !== undefined || (hasState && !attempt.isBehind(state))) return;
    hasState = true;
    attempt.restore(state);
    tellSummary(attempt);
    withdrawEarlierAnswers();
    showQuestions(attempt.asked, tools);
    // The reports so far lacked the earlier answers, and have lowered the score.
    if (attempt.hasNewAnswers) report();
    else for (const quiz of document.querySelectorAll<Island>(`:is(${SCORED})[data-awake]`)) void quiz.show(undefined);
  };
  addEventListener("message", take);
  ask();
  // The student may have answered in another tab meanwhile, and the next report would replace that.
  const askAgain = (): void => {
    if (hasState && !document.hidden) ask();
  };
  for (const type of ["focus", "visibilitychange"]) addEventListener(type, askAgain);
  return (question) => {
    if (attempt.asked.includes(question)) report();
  };
}

function kept(state: Message["state"]): string {
  try {
    const whole = typeof state === "string" ? (JSON.parse(state) as { fencelab?: unknown } | null) : state;
    return typeof whole?.fencelab === "string" ? whole.fencelab : "";
  } catch {
    return "";
  }
}
