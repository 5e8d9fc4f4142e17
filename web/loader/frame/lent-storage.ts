// Runs in the host's page, and keeps there what the frames of <fencelab-figure> can't store themselves.
// borrowed-storage.ts is the frame's side.

import type { Entry } from "../page/kept";

// What the element sends to a frame: first all entries, and then each change.
export interface StorageMessage {
  subject: "fencelab.storage";
  // `undefined` if the element has no storage to lend.
  entries: Entry[] | undefined;
}

// A browser may refuse to give storage, give `null`, or give one that never has room.
export function hasStorage(): boolean {
  const probe = "fencelab:probe";
  try {
    if (localStorage.length > 0) return true;
    localStorage.setItem(probe, "");
    localStorage.removeItem(probe);
    return true;
  } catch {
    return false;
  }
}

export class LentStorage {
  readonly #borrowers = new Set<Window>();
  // A frame reads and writes only the host's keys that begin with this.
  readonly #prefix: string;

  // `site` is the root of the site that the frames show.
  constructor(private readonly site: URL) {
    this.#prefix = `fencelab:frames:${site.href}:`;
    addEventListener("storage", ({ key, newValue }) => {
      if (key?.startsWith(this.#prefix)) this.#tellAll([[key.slice(this.#prefix.length), newValue ?? undefined]]);
    });
    // A page that "Back" brings has missed those events.
    addEventListener("pageshow", ({ persisted }) => {
      if (persisted && this.#borrowers.size > 0) this.#tellAll(this.#entries());
    });
  }

  lendTo(frame: Window, origin: string): void {
    if (origin !== this.site.origin || !hasStorage()) {
      frame.postMessage({ subject: "fencelab.storage", entries: undefined } satisfies StorageMessage, "*");
      return;
    }
    this.#borrowers.add(frame);
    this.#tell(frame, this.#entries());
  }

  save([key, value]: Entry, from: Window): void {
    try {
      if (value === undefined) localStorage.removeItem(this.#prefix + key);
      else localStorage.setItem(this.#prefix + key, value);
    } catch {
      // Storage is full: the frames remember the entry while they're open.
    }
    this.#tellAll([[key, value]], from);
  }

  #entries(): Entry[] {
    const lent = Object.entries<string>(localStorage).filter(([key]) => key.startsWith(this.#prefix));
    return lent.map(([key, value]) => [key.slice(this.#prefix.length), value]);
  }

  #tellAll(entries: Entry[], except?: Window): void {
    for (const frame of this.#borrowers) {
      if (frame.closed) this.#borrowers.delete(frame);
      else if (frame !== except) this.#tell(frame, entries);
    }
  }

  #tell(frame: Window, entries: Entry[]): void {
    frame.postMessage({ subject: "fencelab.storage", entries } satisfies StorageMessage, this.site.origin);
  }
}
