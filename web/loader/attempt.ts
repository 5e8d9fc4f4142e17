// A student's work on the questions of a page: its score, and the state that an LMS or a SPLICE host keeps of it.

import { pack, unpack } from "./codec";
import { all, type Entry, keepAll, PREFIX } from "./kept";

// SCORM 1.2 keeps 4,096 characters, and `standIn` in scorm-api.ts adds one.
const STATE_MAX = 4_095;

export class Attempt {
  readonly #answered = new Set<string>();
  // A question that was answered correctly once counts, whatever comes after.
  readonly #right = new Set<string>();
  // The storage keys of what was answered since the page was opened.
  readonly #newKeys = new Set<string>();
  readonly #prefix: string;
  #isApart = false;

  // `questions` are those that count for the score.
  constructor(
    readonly lesson: string,
    readonly questions: string[],
  ) {
    this.#prefix = `${PREFIX}${lesson}:`;
  }

  record(question: string, isRight: boolean): void {
    this.#answered.add(question);
    if (isRight) this.#right.add(question);
    this.#newKeys.add(`${this.#prefix}quiz:${question}`).add(this.#prefix + question);
  }

  // From 0 to 1. There's none before the first answer that counts.
  get score(): number | undefined {
    if (!this.questions.some((id) => this.#answered.has(id))) return undefined;
    return this.questions.filter((id) => this.#right.has(id)).length / this.questions.length;
  }

  get isComplete(): boolean {
    return this.questions.every((id) => this.#answered.has(id));
  }

  get hasNewAnswers(): boolean {
    return this.#newKeys.size > 0;
  }

  // Answers come first. Of the changed timelines, the longest are left out if there's no room.
  state(): string {
    const isMine = (key: string): boolean => (this.#isApart ? key.startsWith(this.#prefix) : this.#newKeys.has(key));
    const entries = all().filter(([key]) => isMine(key) && !key.endsWith(":before"));
    const kept = entries.map(([key, value]): Entry => [key.slice(this.#prefix.length), value]);
    const rank = ([key, value = ""]: Entry): number => (key.startsWith("quiz:") ? 0 : value.length);
    kept.sort((one, other) => rank(one) - rank(other));
    for (;;) {
      const state = pack(new TextEncoder().encode(JSON.stringify([[...this.#answered], [...this.#right], kept])));
      if (state.length <= STATE_MAX || kept.length === 0) return state;
      kept.pop();
    }
  }

  // Adds the answers of a state. What was answered since the page was opened stays.
  restore(state: string): void {
    if (!this.#isApart) this.#storeApart();
    try {
      const [codec, data = ""] = state.split(".");
      const bytes = unpack(codec, data);
      if (typeof bytes === "string") return;
      const [answered, right, kept] = JSON.parse(new TextDecoder().decode(bytes)) as [string[], string[], Entry[]];
      for (const id of answered) this.#answered.add(id);
      for (const id of right) this.#right.add(id);
      const entries = kept.map(([key, value]): Entry => [this.#prefix + key, value]);
      keepAll(entries.filter(([key]) => !this.#newKeys.has(key)));
    } catch {
      // Another version has written it, or something else did.
    }
  }

  // What a system keeps stays out of what readers have stored in this browser: that may be somebody else's, and is none of
  // the system's business. Only what was answered since the page was opened comes along.
  #storeApart(): void {
    const kept = new Map(all().filter(([key]) => this.#newKeys.has(key)));
    this.#isApart = true;
    Object.defineProperty(window, "localStorage", { configurable: true, value: memory(kept) });
  }
}

// Like the browser's storage, for this page only.
function memory(kept: Map<string, string>): Storage {
  const methods = {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => void kept.set(key, value),
    removeItem: (key: string) => void kept.delete(key),
    key: (place: number) => [...kept.keys()][place] ?? null,
    clear: () => kept.clear(),
  };
  return new Proxy(methods as unknown as Storage, {
    get: (_, name) => (name === "length" ? kept.size : (methods[name as keyof typeof methods] ?? kept.get(String(name)))),
    ownKeys: () => [...kept.keys()],
    getOwnPropertyDescriptor: (_, name) => ({ configurable: true, enumerable: true, value: kept.get(String(name)) }),
  });
}
