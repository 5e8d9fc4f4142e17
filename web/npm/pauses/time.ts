// Virtual time for the runs of one test: fake timers, and a seeded `Math.random`.
//
// Nothing returns to the event loop while they're installed. So no other test and no test runner ever sees the fake
// timers, and real I/O can't finish in some runs and not in others.
import timers from "node:timers";
import { type Clock, withGlobal } from "@sinonjs/fake-timers";
import { uniformFloat64 } from "pure-rand/distribution/uniformFloat64";
import { xoroshiro128plus } from "pure-rand/generator/xoroshiro128plus";
import { badArgument } from "../library/errors";

/** Each run starts at the same date, so that a replay sees the same clock. */
export const START = Date.UTC(2030, 0, 1);
const SEED = 41;
/** Installing the timers takes as long as a run, so they stay for this many runs. Then the event loop gets a turn. */
const RUNS_PER_TURN = 50;
/** More calls of `process.nextTick` in a row are taken for an endless loop. */
const TICKS_MAX = 100_000;

/** Saved now, because Node's own mock timers replace `timers.setImmediate`. */
const { setImmediate } = timers;

function realTimerError(): Error {
  return badArgument("timers", {
    zh: "有个worker用了真实的定时器，测试控制不了：它的函数多半在测试开始前就存进了变量，比如promisify(setTimeout)。请改成用时再取：const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms))",
    en: "a worker has set a real timer, which the test can't control. Its function was probably saved before the test began, as with promisify(setTimeout). Look it up at each call: const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms))",
  });
}

function countRealTimers(): number {
  return process.getActiveResourcesInfo().filter((kind) => kind === "Timeout").length;
}

export class VirtualTime {
  /** Takes what a timer's callback throws, or rejects with. */
  onUncaught: (error: unknown) => void = () => {};

  readonly #fakeTimers: ReturnType<typeof withGlobal>;
  readonly #realNextTick = process.nextTick;
  readonly #realRandom = Math.random;
  #clock!: Clock;
  /** How many runs have begun since the timers were installed. It's 0 while they aren't. */
  #runs = 0;
  /** How many real timers were waiting when the run began. */
  #realTimers = 0;
  /** The timer that wakes the core, and its time. */
  #alarm: { timer: ReturnType<Clock["setTimeout"]>; at: number } | undefined;

  constructor() {
    if ("isFake" in Date) {
      throw badArgument("timers", {
        zh: "everyPause自己会装假定时器，可现在已经装着一套：请先调用vi.useRealTimers()或jest.useRealTimers()",
        en: "everyPause installs fake timers of its own, but some are already installed: call vi.useRealTimers() or jest.useRealTimers() first",
      });
    }
    this.#fakeTimers = withGlobal(globalThis);
  }

  /** Milliseconds since the start of the run. */
  get now(): number {
    return this.#clock.now - START;
  }

  /** Goes to the start of a run. */
  async begin(): Promise<void> {
    if (this.#runs === RUNS_PER_TURN) this.leave();
    if (this.#runs === 0) {
      // In a task of its own, no other code has a promise or a tick waiting.
      await new Promise((resolve) => setImmediate(resolve));
      this.#clock = this.#fakeTimers.install({
        now: START,
        loopLimit: TICKS_MAX,
        shouldClearNativeTimers: true,
        toNotFake: ["queueMicrotask", "Intl"],
      });
      this.#catchInCallbacks("setTimeout");
      this.#catchInCallbacks("setInterval");
    }
    this.#runs += 1;
    // Output of the user's check may have left a tick for Node's streams.
    this.#clock.runMicrotasks();
    this.#clock.reset();
    this.#alarm = undefined;
    this.#realTimers = countRealTimers();

    const generator = xoroshiro128plus(SEED);
    // Without a jump, the first numbers of a small seed are all close to 1.
    generator.jump();
    Math.random = () => uniformFloat64(generator);
  }

  /** Passes callbacks' errors to `onUncaught`. Node would report them only after many runs, without saying which. */
  #catchInCallbacks(name: "setTimeout" | "setInterval"): void {
    const setTimer = this.#clock[name];
    this.#clock[name] = (callback, ...rest) => {
      const call = async (...inputs: unknown[]) => callback(...inputs);
      return setTimer((...inputs: unknown[]) => void call(...inputs).catch(this.onUncaught), ...rest);
    };
  }

  /** Puts the real timers back. */
  leave(): void {
    if (this.#runs === 0) return;
    this.#runs = 0;
    Math.random = this.#realRandom;
    this.#clock.uninstall();
    for (const { func, args = [] } of this.#clock.jobs ?? []) this.#realNextTick(func, ...args);
  }

  /** Waits until every worker is blocked. Node runs a real tick only once all promises have settled. */
  async settle(): Promise<void> {
    do {
      this.#clock.runMicrotasks();
      await new Promise((resolve) => this.#realNextTick(resolve));
    } while (this.#clock.jobs?.length);
  }

  /** Fires the next timer, or goes to this time if that comes first. */
  advance(until: number): void {
    if (this.#alarm?.at !== until) {
      // A real timer never fires in a run, so a worker's timeout would go untested.
      if (countRealTimers() > this.#realTimers) throw realTimerError();
      if (this.#alarm) this.#clock.clearTimeout(this.#alarm.timer);
      this.#alarm = { timer: this.#clock.setTimeout(() => {}, until - this.now), at: until };
    }
    this.#clock.next();
  }

  /**
   * Wraps a function of the user's that runs between two runs. It may be asynchronous and wait for anything, so it gets
   * the real timers, unless it has shown that it's synchronous.
   */
  between<Inputs extends unknown[]>(hook: (...inputs: Inputs) => unknown): typeof hook {
    let mayWait: boolean | undefined;
    return (...inputs) => {
      if (mayWait !== false) this.leave();
      const result = hook(...inputs);
      mayWait ||= typeof Object(result).then === "function";
      if (mayWait) this.leave();
      return result;
    };
  }
}
