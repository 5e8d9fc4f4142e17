// What comes of trying every order of events.

/** A kind of fault that isn't in the text. Only a program's writes get lost (`"request-lost"`). */
export type FaultKind = "crash" | "reply-lost" | "request-lost" | "duplicate" | "failover" | "restart";

/** What to assume, and how far to go. */
export interface ExploreOptions {
  /** No pause and no message outlasts a lease. Default: `false`. */
  shortPauses?: boolean;
  /** Clocks agree. Without that, a lease can end while its holder counts on it. Default: `true`. */
  clocksAgree?: boolean;
  /** What a client sends to a store arrives in order. Default: `true`. */
  inOrder?: boolean;
  /** Also try up to this many faults that the text doesn't have, in each order, at most 8. Default: 0, or 1 with `faultKinds`. */
  faults?: number;
  /** Only try faults of these kinds. Default: all. */
  faultKinds?: readonly FaultKind[];
  /** Of these, only try faults of clients and messages, not of the lock service and the stores. Default: `false`. */
  onlyClientsFail?: boolean;
  /** Stop after this many states, at most 20,000,000. Default: 1,000,000. */
  statesMax?: number;
  /**
   * Also look for a small change: one that prevents what can go wrong, or, if nothing can, `from read` in writes after
   * reads. Default: `false`.
   */
  fix?: boolean;
  /** Also try every policy of the first store. Default: `false`. */
  policies?: boolean;
  /** Is told the number of states now and then. If it returns `false`, the search ends. */
  onProgress?: (states: number) => boolean | void;
}

/** The answer to "Can it still go wrong?" Only `"safe"` is a proof. */
export type ExploreAnswer = "broken" | "safe" | "stopped" | "nothing-to-break";

/**
 * Why a text in which nothing goes wrong isn't called safe: its clients never get in each other's way, it doesn't
 * say what one does after another answer, they can wait for each other, one never gets the lock, a store loses its
 * fence, a goal is about a row that nobody writes, or a name looks misspelt.
 */
export type ExploreReason =
  | "no-late-write"
  | "open"
  | "deadlock"
  | "starved"
  | "fence-lost"
  | "unwritten-goal"
  | "misspelt-name";

/** An order in which something goes wrong. */
export interface Example {
  problem: Property | "goal" | "deadlock" | "starved";
  /** The name of the problem. */
  name: Words;
  /** What goes wrong in this order. */
  sentence: Words;
  /** The order, as a timeline: `run` comes to the same verdict. */
  text: string;
}

export interface Explored {
  version: 2;
  answer: ExploreAnswer;
  /** Why the answer is `"nothing-to-break"`. */
  reason: ExploreReason | undefined;
  sentence: Words;
  /** The sentence for a learner: a safe one without faults has no count of states. */
  shortSentence: Words;
  /** The number of orders that were tried. `Number.MAX_SAFE_INTEGER` stands for itself and all above. */
  orders: number;
  /** The number of different states. */
  states: number;
  /** Every order was tried. If not, more may go wrong than was found. */
  complete: boolean;
  /**
   * What makes it broken: a violated goal or, without goals, each kind of harm. Workers that wait in vain are harm. The first
   * example needs the least bad luck: if possible, no pause and no fault. Of the others, the worst comes first.
   */
  broken: Example[];
  /** The worst of `broken`, however much bad luck it needs. */
  worst: Example | undefined;
  /** It's broken, but only if a pause or a message outlasts a lease. */
  needsLongPause: boolean;
  /** What doesn't decide the answer, but needs attention: harm where goals decide, and clients that wait in vain. */
  harm: Example[];
  /** For a broken timeline, the order that works and differs least: one step happens earlier or later. */
  near: { text: string; step: string; isEarlier: boolean; sentence: Words } | undefined;
  /**
   * If asked for, a change of the text after which it's safe in every order, such as a token check, `min 0` or an
   * idempotency key. A timeline becomes a program if the change needs a condition. `undefined` if none was found.
   */
  fix: { text: string; sentence: Words } | undefined;
  /** If asked for, and if nothing can go wrong as long as no write depends on what was read: the text in which they do. */
  fromRead: { text: string; sentence: Words } | undefined;
  /** If the timeline leaves something open: the same as a program, with a comment where something is missing. */
  program: { text: string; sentence: Words } | undefined;
  /** Causes, such as tokens that go backward. They do no harm by themselves. */
  possible: Example[];
  /** What the answer relies on. */
  assumed: Words[];
  /** Those of `assumed` that say where less than everything was tried. */
  bounds: Words[];
  /** Which faults were tried, and which weren't. */
  faults: Words;
  /** The kinds of fault that were tried. */
  faultKinds: FaultKind[];
  /** What can happen under each policy of `store`, if asked for. Without `fits`, the writes don't carry what it compares. */
  policies: { store: string; policy: Policy; name: Words; text: string; fits: boolean; answer: ExploreAnswer; broken: Example[]; worst: Example | undefined }[];
}
