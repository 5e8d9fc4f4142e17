// Becomes `fencelab/test`. `package/test.d.ts` describes it.
import type { Ending, Pass } from "fencelab/test";
import * as check from "../library/arguments";
import { type Failure, guarded, type Search, startSearch, type Trial } from "./module";
import { type Options, readOptions } from "./options";
import { messageOf, Run } from "./run";
import { VirtualTime } from "./time";
import { Values } from "./values";

/** Test runners print an error's enumerable properties, and the message already has the timeline. */
function errorOf({ message, ...details }: Failure, cause?: unknown): Error {
  const error = new Error(message, cause === undefined ? {} : { cause });
  for (const [key, value] of Object.entries({ name: "TestFailure", code: "test-failed", ...details })) {
    Object.defineProperty(error, key, { value, writable: true, configurable: true });
  }
  return error;
}

function start({ workers, store, faults, allow, check, replay, lang }: Options): Search {
  const values = new Values();
  const rows = store.rows.map(([row]) => row);
  const ids = Uint32Array.from(store.rows, ([, value]) => values.id(value));
  const search = guarded(startSearch)(workers, store.policy, rows, ids, faults, allow, check !== undefined, replay, lang);
  if ("kind" in search) throw errorOf(search);
  return search;
}

/** Runs the user's check. Returns what it has failed with, if it has. */
async function checkEnding({ check }: Options, ending: Ending): Promise<{ error: unknown } | undefined> {
  try {
    return (await check?.(ending)) === false ? { error: new Error("check() === false") } : undefined;
  } catch (error) {
    return { error };
  }
}

async function runTrial(options: Options, search: Search, trial: Trial, time: VirtualTime): Promise<void> {
  const run = new Run(options, trial, time);
  await options.beforeRun?.();
  await time.during(() => run.drive());

  const ending = run.ending();
  const failed = trial.isComplete() ? await checkEnding(options, ending) : undefined;
  const failure = search.judge(trial, failed && messageOf(failed.error), run);
  if (failure) throw errorOf(failure, failure.kind === "threw" ? Object.values(ending.errors)[0] : failed?.error);
}

export async function everyPause(given: unknown): Promise<Pass> {
  const options = check.object(given, "options", '{ workers: ["A", "B"], run }', readOptions);
  const time = new VirtualTime();
  const search = start(options);
  try {
    for (let trial = search.nextTrial(); trial; trial = search.nextTrial()) {
      await runTrial(options, search, trial, time).finally(() => trial.free());
    }
    const result = search.finish();
    if ("kind" in result) throw errorOf(result);
    return result;
  } finally {
    search.free();
  }
}
