// An attempt is the list of tries that a student has made in one place. Frames, packages and <fencelab-quiz> all merge
// and score it here. Storage, SCORM, SPLICE and the element's `state` only carry it.
//
// A package has to report its grade before any module has loaded, so this isn't Rust. But each verdict comes from there.

import type { FencelabScore } from "fencelab/quiz";
import type { Credit } from "../generated";

export interface Try {
  question: string;
  // In milliseconds since 1970. Up to 887b4642, no time was stored: those tries count up from 0, and so come first.
  at: number;
  isRight: boolean;
  // What was answered: a response code in a frame, and marks of options in the element. `null` if nothing is kept.
  given: string | null;
}

// The oldest try first.
export type Attempt = readonly Try[];

// For each question that is scored, by its id.
export type Credits = Record<string, Credit>;

// The new try comes last, even if the clock was set back.
export function withTry(attempt: Attempt, question: string, isRight: boolean, given: string | null): Attempt {
  const at = Math.max(Date.now(), (attempt.at(-1)?.at ?? 0) + 1);
  return [...attempt, { question, at, isRight, given }];
}

// The union of these copies, in the order of time. Their own order doesn't matter, so all tabs get the same result.
export function merged(...copies: Attempt[]): Attempt {
  const all = copies.flat().sort(compare);
  return all.filter((tried, index) => index === 0 || compare(tried, all[index - 1] as Try) !== 0);
}

// Of two tries at the same moment, the wrong one is taken for the first.
function compare(one: Try, other: Try): number {
  if (one.at !== other.at) return one.at - other.at;
  if (one.isRight !== other.isRight) return one.isRight ? 1 : -1;

  const oneAnswer = JSON.stringify([one.question, one.given]);
  const otherAnswer = JSON.stringify([other.question, other.given]);
  if (oneAnswer === otherAnswer) return 0;
  return oneAnswer < otherAnswer ? -1 : 1;
}

export const triesAt = (attempt: Attempt, question: string): Try[] =>
  attempt.filter((tried) => tried.question === question);

// The try that a question's credit comes from. `isOnce` if only its first answer counts.
export function countedTry(attempt: Attempt, question: string, isOnce: boolean): Try | undefined {
  const tries = triesAt(attempt, question);
  return isOnce ? tries[0] : (tries.find(({ isRight }) => isRight) ?? tries.at(-1));
}

export function creditOf(attempt: Attempt, question: string, isOnce: boolean): Credit {
  const counted = countedTry(attempt, question, isOnce);
  if (!counted) return "unanswered";
  if (counted.isRight) return "earned";
  return isOnce ? "lost" : "missed";
}

export function scoreOf(credits: Credits): FencelabScore {
  const all = Object.values(credits);
  const earned = all.filter((credit) => credit === "earned").length;
  const answered = all.filter((credit) => credit !== "unanswered").length;
  return {
    score: earned / Math.max(all.length, 1),
    questions: all.length,
    answered,
    complete: answered === all.length,
  };
}

// For a format that has only kept whether a question counts as right. A wrong try sorts before a right one.
export function undatedTry(question: string, isRight: boolean): Try {
  return { question, at: Number(isRight), isRight, given: null };
}
