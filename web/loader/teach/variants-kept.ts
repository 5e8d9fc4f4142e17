// Remembers what an instructor needs to print a test again.

export interface Test {
  word: string;
  students: number;
  // The ids of the chosen ideas.
  ideas: string[];
}

interface Kept {
  // What the form shows.
  current: Test | undefined;
  // The tests that were printed or saved, the latest first.
  used: Test[];
}

// Not below `fencelab:1:`, which goes into progress files that an instructor may pass on.
const KEY = "fencelab:teach";
const USED_MAX = 8;

// Empty if storage is blocked, or holds something else.
export function load(): Kept {
  try {
    const { current, used } = JSON.parse(localStorage.getItem(KEY) ?? "{}") as Record<string, unknown>;
    return { current: isTest(current) ? current : undefined, used: Array.isArray(used) ? used.filter(isTest) : [] };
  } catch {
    return { current: undefined, used: [] };
  }
}

// Returns whether it was stored.
export function keep(current: Test, isUsed: boolean): boolean {
  // Read again, because another tab may have added a test.
  const before = load().used;
  const used = isUsed ? [current, ...before.filter(({ word }) => word !== current.word)].slice(0, USED_MAX) : before;
  try {
    localStorage.setItem(KEY, JSON.stringify({ current, used }));
    return true;
  } catch {
    return false;
  }
}

function isTest(it: unknown): it is Test {
  const { word, students, ideas } = (it ?? {}) as Record<string, unknown>;
  return typeof word === "string" && word !== "" && Number.isInteger(students) && Array.isArray(ideas);
}
