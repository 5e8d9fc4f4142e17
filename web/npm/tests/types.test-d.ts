// Uses all of the package as a TypeScript program would. It is checked, never run.
import {
  FencedStore,
  LeaseManager,
  TokenGenerator,
  edit,
  explore,
  flips,
  format,
  handles,
  parse,
  run,
  setPolicy,
  setTime,
  toJSON,
} from "fencelab";
import type {
  Diagnostic,
  Edit,
  Explored,
  FencelabError,
  Grant,
  Handle,
  Outcome,
  Parsed,
  Policy,
  Raised,
  Run,
  RunEvent,
  TokenSource,
  Words,
  Written,
} from "fencelab";
import { init, initSync, run as slimRun } from "fencelab/slim";

/** Compiles only if both types are the same. */
type Same<A, B> = (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false;
const is = <A, B>(_same: Same<A, B>): void => {};

// Texts.
const parsed: Parsed = parse("lock L");
const mended = (text: string, { fix }: Diagnostic): string => (fix ? edit(text, fix) : text);
const mend = parsed.diagnostics.reduce(mended, "lock L");
const label: Words | undefined = parsed.diagnostics[0]?.fix?.label;
const policies: Policy[] = parsed.stores.map(({ policy }) => policy);
const change: Edit = setPolicy(mend, "S", "greater-or-equal");
const text: string = format(edit(mend, change));
// @ts-expect-error a policy is one of four words
setPolicy(text, "S", "less");
// @ts-expect-error a text is a string
parse(1);

// Runs.
const it: Run = run(text);
const describe = (event: RunEvent): string => {
  switch (event.kind) {
    case "granted":
    case "told-wrongly":
    case "renewed":
      is<typeof event.grant, Grant>(true);
      return `${event.client} ${(event.grant.token ?? 0n) + 1n}`;
    case "denied":
    case "mint-denied":
    case "renew-denied":
    case "release-denied":
      return event.reason.kind === "held" ? event.reason.by : event.reason.kind;
    case "write-rejected":
    case "raise-rejected":
    case "read-rejected":
      is<Extract<typeof event.reason, { kind: "stale" }>["seen"], bigint>(true);
      return event.reason.kind;
    case "write-sent":
    case "write-forwarded":
      return `${event.request.value} ${event.arrivesAt + event.at}`;
    case "ask-sent":
      return `${event.ask} ${event.arrivesAt + event.at}`;
    case "held-back":
      return event.request?.value ?? event.client;
    case "write-accepted":
    case "write-lost":
    case "write-checked":
    case "write-replayed":
    case "reply-lost":
      is<typeof event.request.token, bigint | undefined>(true);
      return event.request.row;
    case "minted":
    case "raised":
      return event.token.toString();
    case "lease-expired":
    case "queued":
      return `${event.token}`;
    case "paused":
    case "crashed":
      return `${event.until}`;
    case "checked":
      return `${event.holds}`;
    case "released":
    case "place-lapsed":
    case "check-unanswered":
    case "grant-heard":
    case "answer-lost":
    case "belief-ended":
    case "resumed":
    case "restarted":
    case "cut-off":
    case "nothing-to-retry":
    case "reconnected":
    case "clock-set":
    case "write-skipped":
    case "step-lost":
    case "job-started":
    case "job-ended":
    case "job-skipped":
    case "store-unreachable":
      return event.client;
    case "read-served":
      return event.value ?? "";
    case "initial-row":
      return event.value;
    case "lock-fault":
      is<Extract<typeof event.fault, { kind: "failover" }>["losing"], number>(true);
      is<Extract<typeof event.fault, { kind: "failover" }>["renewing"], boolean>(true);
      is<Extract<typeof event.fault, { kind: "node-crash" }>["keepsLock"], boolean>(true);
      return `${event.lock} ${event.fault.kind}`;
    case "store-fault":
      return event.fault.kind === "delete" ? event.fault.row : event.store;
    default:
      is<typeof event, never>(true);
      return event;
  }
};
const lines = it.events.map((event) => `${describe(event)} ${event.place.id} ${event.sentence.en}`);
const changed = it.events.flatMap(({ changes }) =>
  changes.map((one) => (one.kind === "row" ? one.state.watermark : undefined)));
is<typeof changed, (bigint | undefined)[]>(true);
const broken = it.verdicts.filter(({ holds, harm }) => !holds && harm).map(({ property }) => property);
const unmet = it.expectations.filter(({ passed }) => !passed).map(({ actual }) =>
  actual.kind === "rejected" ? actual.value : actual.kind === "token" ? actual.value : undefined);
const spans = [...it.leases, ...it.pauses, ...it.jobs, ...it.messages].map(({ from, until }) => until - from);
const loser = (outcome: Outcome): string | undefined =>
  outcome.kind === "overwritten" ? outcome.lost : undefined;
// @ts-expect-error only an overwritten outcome has a loser
const wrong = it.outcome.lost;

// Handles and flip points.
const grips: Handle[] = handles(text);
const dragged = grips.map(({ span, value }) => edit(text, setTime(text, span, value + 1)));
const turns = flips(text, 0).map(({ value, at, before, after }) =>
  `${value} ${at} ${loser(before)} ${after.sentence.zh}`);
// @ts-expect-error a handle is named by its place
flips(text, grips[0]);

// Every order.
const tried: Explored = explore(text, { faults: 1, inOrder: false, fix: true, onProgress: (states) => states < 1_000 });
const examples = tried.answer === "broken" ? tried.broken.map(({ problem, name }) => `${problem} ${name.zh}`) : [];
const better = tried.fix && run(tried.fix.text);
// @ts-expect-error a number of faults isn't a switch
explore(text, { faults: true });

// Machines.
const source: TokenSource = { kind: "per-key", from: 41n };
// @ts-expect-error a token is a bigint
const number: TokenSource = { kind: "global", from: 41 };
const tokens = new TokenGenerator();
tokens.setSource("L", source);
const minted: bigint | undefined = tokens.mint("L") ?? tokens.mint("L", 5);

const locks = new LeaseManager();
locks.define("L", { lease: 10_000, tokens: source });
const acquired = locks.acquire({ lock: "L", client: "A", now: 0, clientClock: 1 });
const token = acquired.granted ? acquired.token : undefined;
is<typeof token, bigint | undefined>(true);
if (acquired.granted) new FencedStore("keyed").raise({ token: acquired.token });
const holder = acquired.granted || acquired.reason !== "held" ? undefined : acquired.by;
const renewed = locks.renew({ lock: "L", client: "A", now: 1 });
const checked = locks.check({ lock: "L", client: "A", now: 1 });
const released = locks.release({ lock: "L", client: "A", now: 1 });
const until = renewed.renewed && checked.holds && released.released && checked.expiresAt;
const grants: (Grant | undefined)[] = [
  locks.holder({ lock: "L", now: 0 }),
];
locks.define("M", { lease: 10_000 });
locks.advance(locks.now + 1);
if (acquired.granted) locks.release(acquired);
if (acquired.granted) locks.renew({ ...acquired, now: 2 });
// @ts-expect-error a refusal is no lease
locks.release(acquired);
const counters = [locks.nextToken("L"), locks.state.locks[0]?.nextToken, tokens.state.locks[0]?.nextToken];
is<typeof counters, (bigint | undefined)[]>(true);
is<Extract<Outcome, { kind: "goal-missed" }>["value"], string | undefined>(true);
// @ts-expect-error there is no lock without a name
locks.holder({ now: 0 });

{
  using store = new FencedStore("greater", { rows: { r: "x" } });
  is<typeof store.policy, Policy>(true);
  const seen = (answer: Written | Raised): bigint | undefined =>
    !answer.accepted && answer.reason === "stale" ? answer.seen : undefined;
  const writes = [
    store.write({ token, value: "x" }),
    store.write({ value: "x", row: "r" }),
    store.raise({ token: 42n }),
  ].map(seen);
  const check = store.check({ token: 41n });
  const reason = check.accepted ? undefined : check.reason;
  const { value, watermark, version } = store.row("r");
  // @ts-expect-error a token is a bigint
  store.write({ token: 41, value: "x" });
  // @ts-expect-error a store checks something
  new FencedStore();
  console.log(writes, reason, value, watermark, version);
}

{
  const accounts = new FencedStore("any", { rows: { a: { total: 1 } } });
  is<ReturnType<typeof accounts.row>["value"], { total: number } | undefined>(true);
  // @ts-expect-error a row has the store's type
  accounts.write({ row: "a", value: "1" });
  const following = new LeaseManager({ clock: () => Date.now() });
  const lease = following.acquire({ lock: "L", client: "A", lease: Infinity });
  if (lease.granted) following.renew({ ...lease, lease: 5_000 });
}

// Errors.
try {
  run("A aquire");
} catch (caught) {
  const error = caught as FencelabError;
  if (error.code === "unreadable-timeline") is<typeof error.diagnostics, Diagnostic[]>(true);
  if (error.code === "bad-argument") is<typeof error.argument, string>(true);
  is<typeof error.code, "bad-argument" | "unreadable-timeline" | "panic" | "gone" | "not-loaded">(true);
}

// Loading by hand.
await init(new URL("https://example.org/fencelab_bg.wasm"));
await init(fetch("fencelab_bg.wasm"));
initSync(new Uint8Array());
is<typeof slimRun, typeof run>(true);

const json: string = toJSON(it, 2);
console.log(label, policies, lines, broken, unmet, spans, wrong, dragged, turns, number, minted);
console.log(holder, until, grants, json, examples, better);
