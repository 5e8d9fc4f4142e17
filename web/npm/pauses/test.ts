// Becomes `fencelab/test`. `package/test.d.ts` describes it.
import { inspect } from "node:util";
import type { Ending, Pass } from "fencelab/test";
import * as check from "../library/arguments";
import { type Failure, guarded, type Search, startSearch, type Trial } from "./module";
import { type Options, readOptions } from "./options";
import { messageOf, Run } from "./run";
import { VirtualTime } from "./time";
import { Values } from "./values";

const BRIEF = { breakLength: Infinity, compact: true, depth: 3, maxArrayLength: 10, maxStringLength: 80 };

/** Test runners print an error's enumerable properties, and the message already has the timeline. */
function errorOf({ message, ...details }: Failure, cause?: unknown): Error {
  const error = new Error(message, cause === undefined ? {} : { cause });
  for (const [key, value] of Object.entries({ name: "TestFailure", code: "test-failed", ...details })) {
    Object.defineProperty(error, key, { value, writable: true, configurable: true });
  }
  return error;
}

function start({ workers, store, faults, allow, check, replay, lang }: Options): Search {
  const values = new Values(store.rows);
  const rows = store.rows.map(([row]) => row);
  const ids = Uint32Array.from(store.rows, ([, value]) => values.id(value));
  const search = guarded(startSearch)(
    workers,
    store.policy,
    rows,
    ids,
    faults,
    allow,
    check !== undefined,
    replay,
    lang,
  );
  if ("kind" in search) throw errorOf(search);
  return search;
}

/** Runs the user's check. If that fails, returns its error, and what a failure's message says of it. */
async function checkEnding({ check, lang }: Options, ending: Ending) {
  let error: unknown;
  try {
    if ((await check?.(ending)) !== false) return undefined;
  } catch (thrown) {
    error = thrown;
  }
  const returnedFalse = lang === "zh" ? "它返回了false。" : "it returned false.";
  const { rows, results } = ending;
  const why = error === undefined ? returnedFalse : messageOf(error);
  return { error, message: `${why}\nrows: ${inspect(rows, BRIEF)}, results: ${inspect(results, BRIEF)}` };
}

async function runTrial(options: Options, search: Search, trial: Trial, time: VirtualTime): Promise<void> {
  const run = new Run(options, trial, time);
  await options.beforeRun?.();
  await time.begin();
  await run.drive();

  const ending = run.ending();
  const failed = trial.isComplete() ? await checkEnding(options, ending) : undefined;
  const failure = search.judge(trial, failed?.message, run);
  if (failure) throw errorOf(failure, failure.kind === "threw" ? Object.values(ending.errors)[0] : failed?.error);
}

export async function everyPause(given: unknown): Promise<Pass> {
  const options = check.object(given, "options", '{ workers: ["A", "B"], run }', readOptions);
  const time = new VirtualTime();
  options.beforeRun &&= time.between(options.beforeRun);
  options.check &&= time.between(options.check);

  const search = start(options);
  try {
    for (let trial = search.nextTrial(); trial; trial = search.nextTrial()) {
      await runTrial(options, search, trial, time).finally(() => trial.free());
    }
    const result = search.finish();
    if ("kind" in result) throw errorOf(result);
    return result;
  } finally {
    time.leave();
    search.free();
  }
}
