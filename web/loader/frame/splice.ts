// Talks to the site around a frame with SPLICE messages (https://cssplice.org): events, the score and the state.

import type { Island } from "../islands/island";
import { type FrameAttempt, SCORED } from "./frame-attempt";
import type { HostState } from "./host-state";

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
export function tellScore({ score: summary }: FrameAttempt): void {
  if (self !== top && summary.questions > 0) parent.postMessage({ subject: "fencelab.score", summary }, "*");
}

// Maybe nobody answers. So the page goes on without the kept state, and calls `onChange` when it has taken that over.
// Returns what to call after each answer.
export function connectSplice(state: HostState, onChange: () => void): (question: string) => void {
  const { attempt } = state;
  const message_id = `fencelab-${Math.random()}`;
  const report = (): void => {
    const { score, answered, trusted } = attempt.score;
    if (answered === 0) return;
    const message = { subject: "SPLICE.reportScoreAndState", score, state: { fencelab: state.text() } };
    parent.postMessage(trusted === false ? { ...message, trusted } : message, "*");
  };
  const ask = (): void => parent.postMessage({ subject: "SPLICE.getState", message_id }, "*");
  const take = ({ source, data }: MessageEvent<Message | null>): void => {
    if (source !== parent || data?.subject !== "SPLICE.getState.response" || data.message_id !== message_id) return;
    if (data.error !== undefined) return;
    const isFirst = !attempt.isWithHost;
    const { hasGained, isBehind } = state.restore(kept(data.state));
    onChange();
    const isNews = isFirst || hasGained;
    const hasNewTries = attempt.newTries.length > 0;
    // The host has lost a report, or the reports so far have lacked its answers.
    if (isBehind || (isNews && hasNewTries)) report();
    if (isNews && !hasNewTries) {
      for (const quiz of document.querySelectorAll<Island>(`:is(${SCORED})[data-awake]`)) void quiz.show(undefined);
    }
  };
  addEventListener("message", take);
  ask();
  // The student may have answered in another tab meanwhile, and the next report would replace that.
  const askAgain = (): void => {
    if (!document.hidden) ask();
  };
  for (const type of ["focus", "visibilitychange", "online"]) addEventListener(type, askAgain);
  return (question) => {
    if (!attempt.asked.includes(question)) return;
    // The first request may have been lost, and this report is about to replace what the host has kept.
    if (!attempt.isWithHost) ask();
    report();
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
