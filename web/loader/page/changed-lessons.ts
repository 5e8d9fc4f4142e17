// Keeps the browser's answers with their questions when an author changes a lesson. Beside the answers, the browser has
// the fingerprints of the version that they're stored for. A page of another version renames them before it reads any.

import { checksum } from "./checksum";
import type { Fingerprint } from "./fingerprints";
import { answerKey, type Entry, keepAll, PREFIX, storedIn } from "./kept";
import { after, Renaming, type StoredEntry } from "./renaming";

// By the id of a lesson.
export type LessonFingerprints = Record<string, Fingerprint[]>;

interface LessonVersion {
  // A checksum of the fingerprints in that version's pages.
  version: string;
  // The same, and those of earlier questions whose answers are still stored.
  fingerprints: Fingerprint[];
}

// Not below the prefix of progress, since they say nothing about what the reader has done.
const fingerprintsKey = (lesson: string): string => `fencelab:fingerprints:${lesson}`;
// Scripts are in a folder right below the site's root. Other sites on this host may have a lesson of the same name.
const firstSeenKey = (lesson: string): string =>
  `fencelab:first-fingerprints:${new URL("../", import.meta.url).pathname}${lesson}`;

// Each embed has entries of its own (frame/embed-answers.ts).
const EMBED_KEY = /^(fencelab:embed:(\[.*\]):)(.*)$/s;
const EMBED_MARKS = ["right:", "wrong:", "first:"];

// web/site/src/render/fingerprints.rs writes those of the lessons whose answers the page reads.
export function pageFingerprints(): LessonFingerprints {
  return JSON.parse(document.querySelector<HTMLElement>("[data-fingerprints]")?.dataset["fingerprints"] ?? "{}");
}

// Up to 887b4642, nothing was stored with fingerprints. A host's state or a progress file of that age is taken to be
// for the first version that this browser has seen since.
export const firstSeen = (lesson: string): Fingerprint[] | undefined => load(firstSeenKey(lesson))?.fingerprints;

// Has to run before anything reads an answer, and before a frame replaces the storage with an embed's part of it.
export function followChangedLessons(lessons: LessonFingerprints): void {
  let storage: Storage;
  try {
    storage = localStorage;
  } catch {
    // Storage is blocked, so it has no answers.
    return;
  }

  for (const [lesson, current] of Object.entries(lessons)) {
    const version = checksum(JSON.stringify(current));
    const isOurs = (): boolean => load(fingerprintsKey(lesson), storage)?.version === version;
    const makeOurs = (): void => {
      if (!isOurs()) rename(storage, lesson, { version, fingerprints: current });
    };
    if (!firstSeen(lesson)) keepAll([[firstSeenKey(lesson), JSON.stringify({ version, fingerprints: current })]]);
    makeOurs();

    // Another tab may show another version, so each renames the entries again before its reader acts.
    for (const type of ["focus", "pageshow", "pointerdown", "keydown", "click"]) {
      addEventListener(type, makeOurs, { capture: true });
    }
    // Until then, what that tab stores has ids that mean other questions here.
    const hideOtherVersion = (event: StorageEvent): void => {
      const isOfLesson = [`${PREFIX}${lesson}:`, JSON.stringify(lesson)].some((part) => event.key?.includes(part));
      if (isOfLesson && !isOurs()) event.stopImmediatePropagation();
    };
    addEventListener("storage", hideOtherVersion, { capture: true });
  }
}

function rename(storage: Storage, lesson: string, { version, fingerprints: current }: LessonVersion): void {
  const key = fingerprintsKey(lesson);
  // Answers without fingerprints are taken for answers to the questions that have their ids now.
  const renaming = new Renaming(lesson, load(key, storage)?.fingerprints ?? current, current);
  const before = new Map<string, string>(Object.entries({ ...storage }));
  before.delete(key);
  const renamed = renamedEntries(before, renaming);

  const fingerprints = renaming.fingerprints([...renamed]);
  const deleted = [...before.keys()].filter((name) => !renamed.has(name)).map((name): Entry => [name, undefined]);
  const changed = [...renamed].filter(([name, value]) => before.get(name) !== value);
  // The fingerprints go first, so that a tab that loads at this moment doesn't rename the entries a second time.
  keepAll([[key, JSON.stringify({ version, fingerprints })], ...deleted, ...changed], storage);
}

// Where two entries get one key, the one that had it before stays.
function renamedEntries(entries: Map<string, string>, renaming: Renaming): Map<string, string> {
  const renamed = new Map<string, string>();
  for (const entry of entries) {
    const [key, value] = renamedEntry(entry, renaming, entries);
    if (key === entry[0] || !renamed.has(key)) renamed.set(key, value);
  }
  return renamed;
}

function renamedEntry([key, value]: StoredEntry, renaming: Renaming, all: Map<string, string>): StoredEntry {
  const { lesson } = renaming;
  const [, scope = "", embed = "", name = key] = EMBED_KEY.exec(key) ?? [];
  if (scope !== "" && JSON.parse(embed)[2] !== lesson) return [key, value];

  const isAnswered = (id: string): boolean => all.has(scope + answerKey(lesson, id));
  const isFinal = (id: string): boolean => all.has(`${scope}right:${id}`) || all.has(`${scope}first:${id}`);
  if (scope !== "" && name === "questions") return [key, renaming.attempt(value.split("\t"), isFinal).join("\t")];

  // Up to 841fec2e, all embeds shared their first answers.
  for (const prefix of scope === "" ? [`fencelab:first:${lesson}:`] : EMBED_MARKS) {
    const question = after(prefix, name);
    if (question !== undefined) return [scope + prefix + renaming.question(question), value];
  }

  const mark = name.startsWith("apart:") ? "apart:" : "";
  const [newName, newValue] = renaming.entry([name.slice(mark.length), value], isAnswered);
  return [scope + mark + newName, newValue];
}

// What a progress file needs beside the browser's entries.
export function storedFingerprints(): LessonFingerprints {
  const all = pageFingerprints();
  for (const [lesson, current] of Object.entries(all)) {
    all[lesson] = load(fingerprintsKey(lesson))?.fingerprints ?? current;
  }
  return all;
}

// The entries of a progress file, under the ids that this browser uses.
export function renamedForImport(entries: StoredEntry[], inFile: LessonFingerprints): StoredEntry[] {
  let renamed = new Map(entries);
  for (const [lesson, current] of Object.entries(storedFingerprints())) {
    renamed = renamedEntries(renamed, new Renaming(lesson, inFile[lesson] ?? firstSeen(lesson) ?? current, current));
  }
  return [...renamed];
}

function load(key: string, storage?: Storage): LessonVersion | undefined {
  try {
    const saved = JSON.parse(storedIn(storage, key) ?? "") as LessonVersion;
    return Array.isArray(saved.fingerprints) ? saved : undefined;
  } catch {
    return undefined;
  }
}
