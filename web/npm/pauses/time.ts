// Virtual time for one run: fake timers, and a seeded `Math.random`.
//
// A run never returns to the event loop. So no other test and no test runner ever sees the fake timers, and real I/O
// can't finish in some runs and not in others.
import timers from "node:timers";
import { type Clock, withGlobal } from "@sinonjs/fake-timers";
import { uniformFloat64 } from "pure-rand/distribution/uniformFloat64";
import { xoroshiro128plus } from "pure-rand/generator/xoroshiro128plus";
import { badArgument } from "../library/errors";

/** Each run starts at the same date, so that a replay sees the same clock. */
export const START = Date.UTC(2030, 0, 1);
const SEED = 41;

/** Node's own mock timers replace this property. */
const { setImmediate } = timers;

export class VirtualTime {
  readonly #fakeTimers: ReturnType<typeof withGlobal>;
  #clock!: Clock;
  #nextTick = process.nextTick;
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

  /** Does the work of one run in virtual time. */
  async during(work: () => Promise<void>): Promise<void> {
    // In a task of its own, no other code has a promise or a tick waiting.
    await new Promise((resolve) => setImmediate(resolve));

    const realRandom = Math.random;
    const generator = xoroshiro128plus(SEED);
    // Without a jump, the first numbers of a small seed are all close to 1.
    generator.jump();
    this.#alarm = undefined;
    this.#clock = this.#fakeTimers.install({ now: START, toNotFake: ["queueMicrotask", "Intl"], shouldClearNativeTimers: true });
    Math.random = () => uniformFloat64(generator);
    try {
      await work();
    } finally {
      Math.random = realRandom;
      this.#clock.uninstall();
    }
  }

  /** Waits until every worker is blocked. Node runs a real tick only once all promises have settled. */
  async settle(): Promise<void> {
    do {
      this.#clock.runMicrotasks();
      await new Promise((resolve) => this.#nextTick(resolve));
    } while (this.#clock.jobs?.length);
  }

  /** Fires the next timer, or goes to this time if that comes first. */
  advance(until: number): void {
    if (this.#alarm?.at !== until) {
      if (this.#alarm) this.#clock.clearTimeout(this.#alarm.timer);
      this.#alarm = { timer: this.#clock.setTimeout(() => {}, until - this.now), at: until };
    }
    this.#clock.next();
  }
}
