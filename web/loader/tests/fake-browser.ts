// The parts of a browser that a frame's scripts use: `localStorage`, `document`, `location` and the frame's name.

// As in a browser, the entries are its own properties.
class FakeStorage {
  #isFull = false;
  #onChange: ((key: string, newValue: string | null) => void) | undefined;

  getItem(key: string): string | null {
    return Object.hasOwn(this, key) ? String(Reflect.get(this, key)) : null;
  }

  setItem(key: string, value: string): void {
    if (this.#isFull) throw new DOMException("Storage is full.", "QuotaExceededError");
    if (this.getItem(key) !== value) this.#onChange?.(key, value);
    Reflect.set(this, key, value);
  }

  removeItem(key: string): void {
    if (this.getItem(key) !== null) this.#onChange?.(key, null);
    Reflect.deleteProperty(this, key);
  }

  watch(onChange: (key: string, newValue: string | null) => void): void {
    this.#onChange = onChange;
  }

  fillUp(): void {
    this.#isFull = true;
  }
}

export interface PageOptions {
  // The origin of the site around the frame.
  host?: string;
  // What <fencelab-figure> has named the frame. A plain frame has no name.
  name?: string;
  // The options in the frame's address.
  search?: string;
  isSelfTest?: boolean;
  // Whether the host has asked for `attempts="first"`.
  firstCounts?: boolean;
  // Whether the page is a whole lesson of this project's course.
  isOurLesson?: boolean;
}

export class FakeBrowser {
  // What's really stored. A page may put something else in place of its `localStorage`.
  readonly storage = new FakeStorage();

  constructor(entries: Record<string, string> = {}) {
    Object.assign(this.storage, entries);
  }

  // Starts a new page. Only the storage remains of the last one. Returns the list that gets its window's listeners.
  loadPage(options: PageOptions = {}): (() => void)[] {
    const listeners: (() => void)[] = [];
    const { host = "https://school.example", name = "", search = "" } = options;
    const matches: Record<string, boolean | undefined> = {
      "[data-attempts=first]": options.firstCounts,
      "[data-course][data-ours]": options.isOurLesson,
      ".fl-self-test": options.isSelfTest,
    };
    Object.assign(globalThis, {
      window: globalThis,
      self: globalThis,
      top: {},
      name,
      addEventListener: (_: string, listener: () => void) => listeners.push(listener),
      document: { querySelector: (selector: string) => (matches[selector] ? {} : null) },
      location: { ancestorOrigins: [host], search },
    });
    setLocalStorage(() => this.storage);
    return listeners;
  }
}

export function setLocalStorage(get: () => unknown): void {
  Object.defineProperty(globalThis, "localStorage", { configurable: true, get });
}

// Lasts until the next page is loaded.
export function blockStorage(): void {
  setLocalStorage(() => {
    throw new DOMException("Storage is blocked.", "SecurityError");
  });
}
