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
  // The answer, in its carrier's words. `null` if that has none for it.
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

// The union of two copies. It's the same in either order, so tabs agree whichever hears of the other first.
export function merged(one: Attempt, other: Attempt): Attempt {
  const all = [...one, ...other].sort(compare);
  return all.filter((tried, index) => index === 0 || compare(tried, all[index - 1] as Try) !== 0);
}

// Of two tries at the same moment, the wrong one is taken for the first.
function compare(one: Try, other: Try): number {
  const rest = ({ question, given }: Try): string => JSON.stringify([question, given]);
  const byVerdict = Number(one.isRight) - Number(other.isRight);
  return one.at - other.at || byVerdict || Number(rest(one) > rest(other)) - Number(rest(one) < rest(other));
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

// The tries that a carrier stands for if it only knows a question's first try, and whether any was right.
export function triesFrom(first: Try | undefined, question: string, hasRightTry: boolean): Try[] {
  if (!first) return [{ question, at: Number(hasRightTry), isRight: hasRightTry, given: null }];
  if (first.isRight || !hasRightTry) return [first];
  return [first, { question, at: first.at + 1, isRight: true, given: null }];
}
