// Remembers first answers in the browser, for frames whose site keeps no state. Otherwise a reload would bring a new try.

// Not below the prefix of progress, so that a progress file doesn't replace them.
const key = (lesson: string, question: string): string => `fencelab:first:${lesson}:${question}`;

// Whether the first answer was right, if there was one.
export function firstAnswer(lesson: string, question: string): boolean | undefined {
  try {
    const kept = localStorage.getItem(key(lesson, question));
    return kept === null ? undefined : kept === "true";
  } catch {
    return undefined;
  }
}

export function keepFirstAnswer(lesson: string, question: string, isRight: boolean): void {
  try {
    localStorage.setItem(key(lesson, question), String(firstAnswer(lesson, question) ?? isRight));
  } catch {
    // Storage is blocked: the page remembers it while it's open.
  }
}
