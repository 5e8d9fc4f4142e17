// Keeps a student's answers in the browser until the LMS has them, and passes them to that student's other tabs.

export interface Unsent {
  state: string;
  // Whether the LMS had a record of the attempt.
  isStarted: boolean;
  // When the LMS's page in which it was written began to load.
  playerId: number;
  // The time of its earliest first answer, if it has one.
  beganAt?: number | undefined;
}

// An LMS doesn't name its attempts. But it hands a page every answer that was saved before, so a page that lacks the
// other's earliest answer, although it was loaded later, has a new attempt.
export function isSameAttempt(one: Unsent, other: Unsent): boolean {
  const lacks = ({ playerId, beganAt = Infinity }: Unsent, earliest = Infinity): boolean =>
    earliest < playerId && earliest < beganAt;
  return !lacks(one, other.beganAt) && !lacks(other, one.beganAt);
}

export class Backup {
  readonly #key: string;
  readonly #storage: Storage | undefined;

  // Make it before `HostState.restore` replaces the page's storage. Without a student's id it keeps nothing, because the
  // next student at this browser would get the answers.
  constructor(student: string, lesson: string) {
    // The path tells one course's copy of a lesson from another's. The prefix keeps it out of progress files.
    this.#key = `fencelab:unsent:${JSON.stringify([student, location.pathname, lesson])}`;
    try {
      this.#storage = student === "" ? undefined : localStorage;
    } catch {
      // Storage is blocked.
    }
  }

  read(): Unsent | undefined {
    return parse(this.#storage?.getItem(this.#key));
  }

  // Returns whether it's kept.
  write(unsent: Unsent): boolean {
    try {
      this.#storage?.setItem(this.#key, JSON.stringify(unsent));
      return this.#storage !== undefined;
    } catch {
      return false;
    }
  }

  clear(): void {
    this.#storage?.removeItem(this.#key);
  }

  onOtherTab(take: (unsent: Unsent) => void): void {
    addEventListener("storage", ({ key, newValue }) => {
      const unsent = key === this.#key ? parse(newValue) : undefined;
      if (unsent) take(unsent);
    });
  }
}

function parse(text: string | null | undefined): Unsent | undefined {
  try {
    return text ? (JSON.parse(text) as Unsent) : undefined;
  } catch {
    return undefined;
  }
}
