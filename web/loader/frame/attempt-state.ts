// The text that an LMS or a SPLICE host keeps of an attempt, and what it means for today's version of the lesson.

import { pack, unpack } from "../link/codec";
import { checksum } from "../page/checksum";
import type { Fingerprint } from "../page/fingerprints";
import { LEVEL, PREFIX } from "../page/kept";
import { Renaming, type StoredEntry } from "../page/renaming";

// SCORM 1.2 keeps 4,096 characters, and `standIn` in scorm-api.ts adds one.
export const STATE_MAX = 4_095;

interface FirstAnswer {
  isRight: boolean;
  // See `responseCode` in interactions.ts.
  code: string;
  // See `Try` in attempt/attempt.ts. A state up to 887b4642 has none.
  at?: number;
}

// One for each question, by its id.
type Checksums = Record<string, string>;

export interface State {
  answered: string[];
  right: string[];
  // With their whole keys.
  kept: StoredEntry[];
  // A state of version 1 doesn't list its questions.
  began: string[] | undefined;
  first: [string, FirstAnswer][];
  // Of the version of the lesson that these ids belong to. A list that's too long is replaced by checksums. There are
  // none for a lesson without quiz blocks, or in a state up to 887b4642.
  fingerprints: Fingerprint[] | Checksums | undefined;
}

type Parts = [
  answered: string[],
  right: string[],
  kept: StoredEntry[],
  began?: State["began"],
  first?: State["first"],
  fingerprints?: State["fingerprints"],
];

// A level's key has no lesson, because several pages show it.
export const isOfLevel = (key: string): boolean => key.startsWith(PREFIX + LEVEL);

const packedJson = (value: unknown): string => pack(new TextEncoder().encode(JSON.stringify(value)));

export function packed(lesson: string, { answered, right, kept, began, first, fingerprints }: State): string {
  const shortKey = (key: string): string => key.slice((isOfLevel(key) ? PREFIX : `${PREFIX}${lesson}:`).length);
  const parts: Parts = [answered, right, kept.map(([key, value]) => [shortKey(key), value]), began];
  if (first.length > 0 || fingerprints) parts.push(first);
  if (fingerprints) parts.push(fingerprints);
  return packedJson(parts);
}

// Throws unless it's a state.
export function unpacked(lesson: string, text: string): State {
  const [codec, data = ""] = text.split(".");
  const bytes = unpack(codec, data);
  if (typeof bytes === "string") throw new Error(`unreadable state: ${bytes}`);

  const [answered, right, kept, began, first = [], fingerprints] = JSON.parse(new TextDecoder().decode(bytes)) as Parts;
  const wholeKey = (key: string): string => (key.startsWith(LEVEL) ? PREFIX : `${PREFIX}${lesson}:`) + key;
  return { answered, right, kept: kept.map(([key, value]) => [wholeKey(key), value]), began, first, fingerprints };
}

// Covers a question's words, and the ids and words of its options.
function checksumOf({ name, words, options = [] }: Fingerprint): string {
  return checksum(JSON.stringify([name, words, options.map((option) => [option.id, option.words].join()).sort()]));
}

// The fingerprints for a state. They take at most half of its room, so that the answers still fit.
export function fitted(fingerprints: Fingerprint[], current: Fingerprint[]): State["fingerprints"] {
  if (current.length === 0) return undefined;
  if (packedJson(fingerprints).length <= STATE_MAX / 2) return fingerprints;
  return Object.fromEntries(current.map((question) => [question.id, checksumOf(question)]));
}

// A checksum finds its question only if nothing in that has changed. Otherwise, only names are left to go by.
export function fromChecksums(checksums: Checksums, current: Fingerprint[]): Fingerprint[] {
  const unchanged = new Map(current.map((question) => [checksumOf(question), question]));
  const withoutWords = (one: Fingerprint): Fingerprint => ({
    ...one,
    words: [],
    options: (one.options ?? []).map(withoutWords),
  });
  return Object.entries(checksums).map(([id, sum]) => {
    const same = unchanged.get(sum);
    if (same) return { ...same, id };
    const named = current.find((question) => question.name !== undefined && question.id === id);
    return withoutWords(named ?? { id, words: [] });
  });
}

// The state with the ids of `current`. `firstCounts` if every answer is final, and not only a right one.
export function renamed(
  lesson: string,
  state: State,
  earlier: Fingerprint[],
  current: Fingerprint[],
  firstCounts: boolean,
): State & { fingerprints: Fingerprint[] } {
  const renaming = new Renaming(lesson, earlier, current);
  const isAnswered = (id: string): boolean => state.answered.includes(id);
  const isFinal = (id: string): boolean => (firstCounts ? state.answered : state.right).includes(id);
  const renamedCode = (question: string, code: string): string =>
    code.replace(/^wrong\/(.+)/, (_, options: string) => `wrong/${renaming.given(question, options, "+")}`);
  const parts = {
    answered: state.answered.map((id) => renaming.question(id)),
    right: state.right.map((id) => renaming.question(id)),
    kept: state.kept.map((entry) => renaming.entry(entry, isAnswered)),
    began: state.began && renaming.attempt(state.began, isFinal),
    first: state.first.map(([id, answer]): [string, FirstAnswer] => [
      renaming.question(id),
      { ...answer, code: renamedCode(id, answer.code) },
    ]),
  };
  return { ...parts, fingerprints: renaming.fingerprints(parts) };
}
