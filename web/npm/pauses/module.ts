// The core's search, as the WebAssembly module exports it. Times are milliseconds since the start of the run, and a
// value is its id in `Values`.
import type { StoreRefusal } from "fencelab/index";
import type { TestFailure, Pass } from "fencelab/test";

export { startSearch } from "fencelab-draw/fencelab.js";
export { guarded } from "fencelab-draw/inline-functions.js";

export type Failure = Pick<TestFailure, "kind" | "message" | "timeline" | "replay" | "runs">;

export type Reply = { id: number } & (
  | { kind: "lease"; token: bigint; number: number; grantedAt: number; expiresAt: number }
  | { kind: "held"; by: string }
  | { kind: "not-holder" }
  | { kind: "token"; token: bigint }
  | { kind: "row"; value: number | undefined; version: number }
  | { kind: "accepted" }
  | { kind: "recorded"; value: number | undefined }
  | { kind: "rejected"; refusal: StoreRefusal }
  | { kind: "lost" }
);

export type Next = Reply | { kind: "start"; worker: number } | { kind: "wait"; until: number } | { kind: "end" };

export type Method =
  "acquire" | "renew" | "check" | "release" | "releaseUnchecked" | "mint" | "row" | "recorded" | "raise";

/** One run. Its requests are numbered from 0, and sending one returns whether the run's pause or fault hits it. */
export interface Trial {
  send(
    now: number,
    worker: number,
    method: Method,
    target: string,
    grant: number,
    lease?: number,
    token?: bigint,
  ): boolean;
  write(
    now: number,
    worker: number,
    row: string,
    value: number,
    token: bigint | undefined,
    operation: number | undefined,
    key: string | undefined,
    readVersion: number | undefined,
    readValue: number | undefined,
    isBlind: boolean,
  ): boolean;
  /** Returns false if the worker had crashed. */
  endWorker(worker: number, error: string | undefined, isSlip: boolean): boolean;
  noteUncaught(error: string): void;
  next(now: number): Next;
  isComplete(): boolean;
  rows(): [row: string, value: number][];
  crashed(): number | undefined;
  free(): void;
}

/** What a failure's message needs of a run. */
export interface Describer {
  describe(value: number): string;
  places(request: number): string[];
}

export interface Search {
  nextTrial(): Trial | undefined;
  judge(trial: Trial, checkError: string | undefined, describer: Describer): Failure | undefined;
  finish(): Pass | Failure;
  free(): void;
}
