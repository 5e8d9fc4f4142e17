// What `explore` is asked.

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
  onProgress?: (states: number) => unknown;
}
