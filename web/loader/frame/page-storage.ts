// Lets a frame decide what its islands find in `localStorage`.

import { answerKey, LEVEL, PREFIX } from "../page/kept";

// The part of a `Map` that storage needs.
export interface Entries {
  get(key: string): string | undefined;
  set(key: string, value: string): void;
  delete(key: string): void;
  keys(): Iterable<string>;
}

export interface QuestionKeys {
  // The key of a question's answer, or of the progress in a level.
  answer: string;
  // The key of an exercise's text, or of a level's stars.
  beside: string;
}

export function keysOf(lesson: string, question: string): QuestionKeys {
  if (question.startsWith("level-")) {
    const progress = PREFIX + question.replace("level-", LEVEL);
    return { answer: progress, beside: `${progress}:stars` };
  }
  return { answer: answerKey(lesson, question), beside: `${PREFIX}${lesson}:${question}` };
}

// From now on, this page's `localStorage` reads and writes these entries.
export function replaceStorage(entries: Entries): void {
  const keys = (): string[] => [...entries.keys()];
  const methods = {
    getItem: (key: string) => entries.get(key) ?? null,
    setItem: (key: string, value: string) => void entries.set(key, value),
    removeItem: (key: string) => void entries.delete(key),
    key: (place: number) => keys()[place] ?? null,
    clear: () => {
      for (const key of keys()) entries.delete(key);
    },
  };
  const storage = new Proxy(methods, {
    get: (_, name) =>
      name === "length" ? keys().length : (methods[name as keyof typeof methods] ?? entries.get(String(name))),
    ownKeys: keys,
    getOwnPropertyDescriptor: (_, name) => ({ configurable: true, enumerable: true, value: entries.get(String(name)) }),
  });
  Object.defineProperty(window, "localStorage", { configurable: true, value: storage });
}
