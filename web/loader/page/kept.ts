// Stores the reader's versions, answers and cards in the browser, all under one prefix.
// crates/lesson/src/record/ writes most of them. Both are tested against tests/cases/stored.json.

export const PREFIX = "fencelab:1:";
// Below that, what comes before a level's id.
export const LEVEL = "level:";

// What the id of a question or an option begins with, once its lesson no longer has it (renaming.ts).
export const GONE = ".gone-";

export const answerKey = (lesson: string, question: string): string => `${PREFIX}${lesson}:quiz:${question}`;

// How far the reader is in a level.
export function levelProgress(id: string): "solved" | "started" | undefined {
  const kept = stored(PREFIX + LEVEL + id);
  return kept === undefined ? undefined : saysSolved(kept) ? "solved" : "started";
}

// The best star, a tab, and a letter for each thing that has happened in the current play.
const starsKey = (id: string): string => `${PREFIX}${LEVEL}${id}:stars`;
const HINTED = "h";

// What the reader has earned in a level.
export function levelStar(id: string): "first" | "again" | undefined {
  const [star] = stored(starsKey(id))?.split("\t") ?? [];
  return star === "first" || star === "again" ? star : undefined;
}

export function hasSeenHint(id: string): boolean {
  const [, history = ""] = stored(starsKey(id))?.split("\t") ?? [];
  return history.includes(HINTED);
}

export function noteHint(id: string): void {
  if (!hasSeenHint(id)) keep([starsKey(id), (stored(starsKey(id)) ?? "none\t") + HINTED]);
}

export const saysSolved = (progress: string): boolean => progress.startsWith("solved\t");

// One entry, without copying all the others. Nothing if storage is blocked.
export const stored = (key: string): string | undefined => storedIn(undefined, key);

// The same for a storage that a frame may have replaced as its `localStorage` since.
export function storedIn(storage: Storage | undefined, key: string): string | undefined {
  try {
    return (storage ?? localStorage).getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

// All stored entries. Empty if storage is blocked.
export function all(): [string, string][] {
  try {
    return Object.entries({ ...localStorage }).filter(([key]) => key.startsWith(PREFIX)) as [string, string][];
  } catch {
    return [];
  }
}

// What is known about one misconception.
interface Card {
  // In milliseconds since 1970.
  due: number;
  // The id of the wrong option that the reader chose last. Up to 841fec2e, it could also be `LESSON:POINT`, after an
  // interview answer that left that point out. Empty if there was neither.
  option: string;
  // Whether the reader has been right, and not by a guess, since the last wrong answer.
  isKnown: boolean;
  // The wrong options since it was last known, each as `QUESTION/OPTION`.
  picks: string[];
}

const CARD = /^\d{1,9}\t\d{1,2}\t\d\t/;
const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

// All cards, by misconception.
export function cards(): Map<string, Card> {
  const prefix = `${PREFIX}card:`;
  const read = ([key, card]: [string, string]): [string, Card] => {
    const [due, step, , last, known, option = "", ...listed] = card.split("\t");
    // Cards of earlier releases end after `last`, `known` or `option`. Only knowing takes a card up a step.
    const isKnown = Number(step) > 0 || known === "1";
    const picks = listed.length === 0 && option !== "" ? [`${last}/${option}`] : listed;
    return [key.slice(prefix.length), { due: Number(due) * MINUTE_MS, option, isKnown, picks }];
  };
  const isAsked = (key: string): boolean => key.startsWith(prefix) && !key.startsWith(prefix + GONE);
  return new Map(all().filter(([key, card]) => isAsked(key) && CARD.test(card)).map(read));
}

// When each card is due. No card waits longer than `daysMax`: one that does was answered while the
// clock was wrong, and is due now (the same rule as `Ladder::is_due` in crates/lesson/src/review/ladder.rs).
export function due(daysMax: number): Date[] {
  const latest = Date.now() + daysMax * DAY_MS;
  return [...cards().values()].map(({ due }) => new Date(due > latest ? 0 : due));
}

// A key and its new value. Without a value, the key is deleted.
export type Entry = readonly [key: string, value: string | undefined];

// Stores all entries, or leaves everything as it was. Returns whether they were stored.
export function keepAll(entries: readonly Entry[], storage?: Storage): boolean {
  const before = entries.map(([key]): Entry => [key, storedIn(storage, key)]);
  if (entries.every((entry) => keep(entry, storage))) return true;
  // Delete everything new first, so that the old values have room again.
  for (const [key] of entries) keep([key, undefined], storage);
  for (const entry of before) keep(entry, storage);
  return false;
}

function keep([key, value]: Entry, storage?: Storage): boolean {
  try {
    if (value === undefined) (storage ?? localStorage).removeItem(key);
    else (storage ?? localStorage).setItem(key, value);
    return true;
  } catch {
    return false;
  }
}
