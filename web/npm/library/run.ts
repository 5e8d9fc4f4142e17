// `run`, which makes a long run's events and messages only for a caller who reads them.
import type { Run } from "fencelab/index";

type Lists = Pick<Run, "events" | "messages">;

/**
 * A run depends on nothing but its text, so the lists come from running that again. Keeping the first run in the module
 * would take memory that JavaScript's garbage collector can't see.
 */
export function lazyRun(
  runWithoutLongLists: (text: string) => Omit<Run, keyof Lists> & Partial<Lists>,
  runWhole: (text: string) => Run,
): (text: string) => Run {
  return (text) => {
    const run = runWithoutLongLists(text);
    if (run.events) return run as Run;

    let whole: Run | undefined;
    const lists = (): Lists => {
      whole ??= runWhole(text);
      return whole;
    };
    for (const name of ["events", "messages"] as const) {
      Object.defineProperty(run, name, {
        get: () => lists()[name],
        set: (value: unknown) => Object.defineProperty(run, name, { value, writable: true }),
      });
    }
    return run as Run;
  };
}
