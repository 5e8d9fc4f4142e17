// The names of release 8885458. These interfaces merge with those of the same name.

export interface Run {
  /** @deprecated Use `passed`. */
  met: boolean;
}

export interface Expectation {
  /** @deprecated Use `passed`. */
  met: boolean;
  /** @deprecated Use `actual`. */
  instead: Actual;
}

export interface StoreCheck {
  /** @deprecated It's ignored: the policy `operation` compares the token and the operation's number. */
  owner?: string | undefined;
}

/** @deprecated Use `EventKind`. */
export type What = EventKind;

/** @deprecated Use `Actual`. */
export type Instead = Actual;
