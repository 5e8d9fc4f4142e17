// Checks the options of `everyPause`.
import type { Ending, Fault, Harm, Worker } from "fencelab/test";
import * as check from "../library/arguments";
import { checkRows, POLICIES } from "../library/store";

const KEYS = ["workers", "run", "store", "check", "beforeRun", "faults", "allow", "replay", "lang"];
const FAULTS: Record<Fault, true> = { crash: true, "lost-reply": true };
const HARMS: Record<Harm, true> = {
  "acknowledged-write-lost": true,
  "effect-doubled": true,
  "rightful-holder-refused": true,
};

export type Options = ReturnType<typeof readOptions>;

function readStore(given: check.Given) {
  check.only(given, "options.store", ["policy", "rows"]);
  return {
    policy: check.oneOf(given["policy"], "options.store.policy", POLICIES),
    rows: check.optional(given["rows"], "options.store.rows", checkRows) ?? [],
  };
}

export function readOptions(given: check.Given) {
  check.only(given, "options", KEYS);
  const words = <Word extends string>(key: string, known: Record<Word, true>): Word[] =>
    check.list(given[key] ?? [], `options.${key}`, (word, argument) => check.oneOf(word, argument, known));
  const hook = <Hook>(key: string, example: string): Hook | undefined =>
    given[key] === undefined ? undefined : (check.callable(given[key], `options.${key}`, example) as Hook);

  return {
    workers: check.list(given["workers"], "options.workers", check.name),
    run: check.callable(given["run"], "options.run", "({ locks, store }) => work(locks, store)") as (
      worker: Worker,
    ) => unknown,
    store: check.object(
      given["store"] ?? { policy: "any" },
      "options.store",
      '{ policy: "greater-or-equal" }',
      readStore,
    ),
    check: hook<(ending: Ending) => unknown>("check", "({ rows }) => assert(rows.stock >= 0)"),
    beforeRun: hook<() => unknown>("beforeRun", "() => mailbox.clear()"),
    faults: words("faults", FAULTS),
    allow: words("allow", HARMS),
    replay: check.optional(given["replay"], "options.replay", check.name),
    lang: check.oneOf(given["lang"] ?? "en", "options.lang", { en: true, zh: true }),
  };
}
