// Keeps a student's answers in the browser until the LMS has them, and passes them to that student's other tabs.

export interface Unsent {
  state: string;
  // Whether the LMS had a record of the attempt.
  isStarted: boolean;
  // The load of the LMS's page in which it was written.
  playerId: number;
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

  onOtherTab(take: (state: string) => void): void {
    addEventListener("storage", ({ key, newValue }) => {
      const unsent = key === this.#key ? parse(newValue) : undefined;
      if (unsent) take(unsent.state);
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
