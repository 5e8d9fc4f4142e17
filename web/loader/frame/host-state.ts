// Carries an attempt in the text that an LMS or a SPLICE host keeps. attempt-state.ts has its format.

import { type Attempt, countedTry, merged, triesAt, undatedTry } from "../attempt/attempt";
import type { Fingerprint } from "../page/fingerprints";
import { all, GONE, keepAll, PREFIX, saysSolved } from "../page/kept";
import { Renaming, type StoredEntry } from "../page/renaming";
import { fitted, fromChecksums, isOfLevel, packed, renamed, STATE_MAX, type State, unpacked } from "./attempt-state";
import { unlistedQuestions } from "./attempt-v1";
import type { FrameAttempt } from "./frame-attempt";
import { keysOf, replaceStorage } from "./page-storage";

// What a lesson with quiz blocks knows its questions by.
export interface Versions {
  current: Fingerprint[];
  // The version that a state without fingerprints is taken to be for.
  firstSeen: Fingerprint[];
}

export class HostState {
  // Today's questions, and those of a restored state that the lesson no longer has.
  #fingerprints: Fingerprint[];
  // The states that this page has written or restored. Their drafts are older than those on the page.
  readonly #known = new Set<string>();

  constructor(
    readonly attempt: FrameAttempt,
    private readonly versions: Versions = { current: [], firstSeen: [] },
  ) {
    this.#fingerprints = new Renaming(attempt.lesson, [], versions.current).fingerprints([]);
  }

  // Answers come first. Of the changed timelines and scripts, the longest are left out if there's no room.
  // Next go the oldest first answers, which the LMS has in its report by then.
  text(): string {
    const { lesson, began, isWithHost, tries, newTries } = this.attempt;
    const prefix = `${PREFIX}${lesson}:`;
    const newKeys = this.#newKeys();
    const isMine = (key: string): boolean => (isWithHost ? key.startsWith(prefix) || isOfLevel(key) : newKeys.has(key));
    const kept = all().filter(([key]) => isMine(key) && !key.endsWith(":before"));
    const rank = ([key, value]: StoredEntry): number => (key.startsWith(`${prefix}quiz:`) ? 0 : value.length);
    kept.sort((one, other) => rank(one) - rank(other));

    const answers = this.#answersIn(isWithHost ? tries : newTries);
    const { first } = answers;
    const parts = { ...answers, kept, began, fingerprints: fitted(this.#fingerprints, this.versions.current) };
    for (;;) {
      const state = packed(lesson, parts);
      if (state.length <= STATE_MAX || kept.length + first.length === 0) {
        this.#known.add(state);
        return state;
      }
      if (first.length > 0 && kept.every((entry) => rank(entry) === 0)) first.shift();
      else kept.pop();
    }
  }

  // Adds the tries of a state. Says whether that has changed a credit, and whether the state lacks one.
  restore(text: string): { hasGained: boolean; isBehind: boolean } {
    const { attempt } = this;
    const before = JSON.stringify(attempt.credits);
    const newKeys = this.#newKeys();
    if (!attempt.isWithHost) {
      attempt.handToHost();
      // What a host keeps stays out of the browser's storage, and what readers have stored is none of its business.
      replaceStorage(new Map(all().filter(([key]) => newKeys.has(key))));
    }

    let theirs: Attempt = [];
    try {
      const state = this.#read(text);
      const { answered, began, kept } = state;
      theirs = merged(this.#triesIn(state));
      attempt.merge(theirs);
      if (answered.length > 0)
        attempt.beginWith(began ?? unlistedQuestions(attempt.lesson, answered, attempt.questions));
      this.#fingerprints = state.fingerprints;
      const work = kept.filter(([key, value]) => !newKeys.has(key) || (isOfLevel(key) && saysSolved(value)));
      if (!this.#known.has(text)) keepAll(work);
      this.#known.add(text);
    } catch {
      // Another version has written it, or something else did.
    }
    const after = JSON.stringify(attempt.credits);
    return { hasGained: after !== before, isBehind: after !== JSON.stringify(attempt.creditsOf(theirs)) };
  }

  // Whether a state was saved for another version of the lesson, or without fingerprints.
  isForOtherVersion(text: string): boolean {
    try {
      const saved = unpacked(this.attempt.lesson, text).fingerprints;
      return JSON.stringify(saved) !== JSON.stringify(fitted(this.#fingerprints, this.versions.current));
    } catch {
      return false;
    }
  }

  // The storage keys of what was answered since the page was opened.
  #newKeys(): Set<string> {
    const { lesson, newTries } = this.attempt;
    return new Set(newTries.flatMap(({ question }) => Object.values(keysOf(lesson, question))));
  }

  #answersIn(tries: Attempt): Pick<State, "answered" | "right" | "first"> {
    const answered = [...new Set(tries.map(({ question }) => question))];
    const right = answered.filter((id) => countedTry(tries, id, this.attempt.isOnce(id))?.isRight);
    const first = answered.flatMap((id): State["first"] => {
      const [tried] = triesAt(tries, id);
      if (!tried?.given || !this.attempt.began.includes(id)) return [];
      return [[id, { isRight: tried.isRight, code: tried.given, at: tried.at }]];
    });
    return { answered, right, first };
  }

  // `right` has what counted when the state was saved. It wins over `first`, so that an attempt keeps its score.
  #triesIn({ answered, right, first }: State): Attempt {
    const firstAnswers = new Map(first);
    return answered.flatMap((question) => {
      const counts = right.includes(question);
      const answer = firstAnswers.get(question);
      const isPutRight = counts && !this.attempt.isOnce(question);
      if (!answer || (answer.isRight !== counts && !isPutRight)) return [undatedTry(question, counts)];
      const { isRight, code, at = Number(isRight) } = answer;

      const firstTry = { question, at, isRight, given: code };
      const rightRetry = { question, at: at + 1, isRight: true, given: null };
      return counts && !isRight ? [firstTry, rightRetry] : [firstTry];
    });
  }

  // A state with the ids of today's questions. Throws unless it's a state.
  #read(text: string): State & { fingerprints: Fingerprint[] } {
    const { lesson, questions } = this.attempt;
    const state = unpacked(lesson, text);
    const { current, firstSeen } = this.versions;
    const stored = state.fingerprints ?? firstSeen;
    const earlier = Array.isArray(stored) ? stored : fromChecksums(stored, current);
    // A lesson that has moved all its questions to TOML has no fingerprints, and keeps its ids.
    if (current.length === 0) return { ...state, fingerprints: [] };
    const gone = this.#fingerprints.filter(({ id }) => id.startsWith(GONE));
    return renamed(lesson, state, earlier, [...current, ...gone], questions.once.length > 0);
  }
}
