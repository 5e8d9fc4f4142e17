// Decides what a progress file changes in this browser, and what undoing that takes back.
//
// Entries are merged in *units*. All entries of a self-test are one unit, since they only make sense as one attempt. Any
// other entry is a unit of its own.

import { answerKey, type Entry } from "../page/kept";

type Entries = ReadonlyMap<string, string | undefined>;

export interface Merge {
  // The file's units that only add to what the browser has.
  missing: Entry[];
  // What puts the file's other units in place of the browser's. An entry without a value is deleted.
  replacing: Entry[];
}

// What an import has stored under a key, and what was there before.
export type Change = readonly [key: string, before: string | undefined, after: string | undefined];

function unitOf(key: string, selfTests: readonly string[]): string {
  return selfTests.map((test) => answerKey(test, "")).find((prefix) => key.startsWith(prefix)) ?? key;
}

function inUnits(entries: Entries, selfTests: readonly string[]): Map<string, Entries> {
  const units = new Map<string, Map<string, string | undefined>>();
  for (const [key, value] of entries) {
    const name = unitOf(key, selfTests);
    units.set(name, (units.get(name) ?? new Map()).set(key, value));
  }
  return units;
}

const isPartOf = (part: Entries, whole: Entries): boolean =>
  [...part].every(([key, value]) => whole.get(key) === value);

// `selfTests` has the ids of the site's self-tests.
export function merge(inBrowser: Entries, inFile: Entries, selfTests: readonly string[]): Merge {
  const ownUnits = inUnits(inBrowser, selfTests);
  const missing: Entry[] = [];
  const replacing: Entry[] = [];
  for (const [name, theirs] of inUnits(inFile, selfTests)) {
    const own: Entries = ownUnits.get(name) ?? new Map();
    if (isPartOf(theirs, own)) continue;

    if (isPartOf(own, theirs)) {
      missing.push(...theirs);
    } else {
      const onlyOwn = [...own.keys()].filter((key) => !theirs.has(key));
      replacing.push(...onlyOwn.map((key): Entry => [key, undefined]), ...theirs);
    }
  }
  return { missing, replacing };
}

// The entries that take an import back. A unit that the reader has changed since stays as it is.
export function undoing(changes: readonly Change[], inBrowser: Entries, selfTests: readonly string[]): Entry[] {
  const imported: Entries = new Map(changes.map(([key, , after]) => [key, after]));
  const keys = [...imported.keys(), ...inBrowser.keys()];
  const changedKeys = keys.filter((key) => inBrowser.get(key) !== imported.get(key));
  const changedUnits = new Set(changedKeys.map((key) => unitOf(key, selfTests)));

  const untouched = changes.filter(([key]) => !changedUnits.has(unitOf(key, selfTests)));
  return untouched.map(([key, before]) => [key, before]);
}
