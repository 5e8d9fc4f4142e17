// Runs the workers once, in the order that the core says.
import { inspect } from "node:util";
import type { Ending } from "fencelab/test";
import { type Connection, lockClient, storeClient } from "./clients";
import type { Describer, Reply, Trial } from "./module";
import type { Options } from "./options";
import { linesOf } from "./place";
import type { VirtualTime } from "./time";
import { Values } from "./values";

/** What JavaScript itself throws at a mistake in the code. */
const SLIPS = ["ReferenceError", "TypeError"];

export function messageOf(error: unknown): string {
  const { name, message } = Object(error) as Partial<Error>;
  if (typeof message !== "string") return inspect(error);
  return name === "Error" || name === "AssertionError" ? message.trimEnd() : `${name}: ${message}`;
}

export class Run implements Describer {
  readonly #options: Options;
  readonly #trial: Trial;
  readonly #time: VirtualTime;
  readonly #values: Values;
  /** The function that resolves each request's promise, by the request's id. */
  readonly #waiting: ((reply: Reply) => void)[] = [];
  readonly #stacks = new Map<number, Error>();
  readonly #results = new Map<string, unknown>();
  readonly #errors = new Map<string, unknown>();
  #badArgument: unknown;
  #isOver = false;

  constructor(options: Options, trial: Trial, time: VirtualTime) {
    this.#options = options;
    this.#trial = trial;
    this.#time = time;
    this.#values = new Values(options.store.rows);
  }

  async drive(): Promise<void> {
    this.#time.onUncaught = (error) => {
      if (!this.#isOver) this.#trial.noteUncaught(messageOf(error));
    };
    try {
      while (!this.#isOver) {
        await this.#time.settle();
        if (this.#badArgument) throw this.#badArgument;
        this.#step();
      }
    } finally {
      this.#isOver = true;
    }
  }

  ending(): Ending {
    const rows = this.#trial.rows().map(([row, value]) => [row, this.#values.get(value)]);
    const crashed = this.#trial.crashed();
    return {
      rows: Object.fromEntries(rows),
      results: Object.fromEntries(this.#results),
      errors: Object.fromEntries(this.#errors),
      crashed: crashed === undefined ? undefined : this.#options.workers[crashed],
    };
  }

  describe(value: number): string {
    return this.#values.describe(value);
  }

  places(request: number): string[] {
    const stack = this.#stacks.get(request);
    return stack ? linesOf(stack) : [];
  }

  #step(): void {
    const next = this.#trial.next(this.#time.now);
    switch (next.kind) {
      case "start":
        void this.#work(next.worker);
        break;
      case "wait":
        this.#time.advance(next.until);
        break;
      case "end":
        this.#isOver = true;
        break;
      default:
        this.#waiting[next.id]?.(next);
    }
  }

  async #work(worker: number): Promise<void> {
    const connection = this.#connect(worker);
    const { name } = connection;
    try {
      const result = await this.#options.run({ name, locks: lockClient(connection), store: storeClient(connection) });
      if (!this.#isOver && this.#trial.endWorker(worker, undefined, false)) this.#results.set(name, result);
    } catch (error) {
      const isSlip = SLIPS.includes(Object(error).name);
      if (!this.#isOver && this.#trial.endWorker(worker, messageOf(error), isSlip)) this.#errors.set(name, error);
    }
  }

  #connect(worker: number): Connection {
    const trial = this.#trial;
    const time = this.#time;
    const values = this.#values;
    return {
      name: this.#options.workers[worker] as string,
      values,
      checked: (read) => {
        try {
          return read();
        } catch (error) {
          this.#badArgument ??= error;
          throw error;
        }
      },
      send: (method, target, { grant = 0, lease, token } = {}) =>
        this.#request(() => trial.send(time.now, worker, method, target, grant, lease, token)),
      write: ({ row, value, token, operation, key, read, isBlind }) => {
        const readValue = read?.value === undefined ? undefined : values.id(read.value);
        return this.#request(() =>
          trial.write(
            time.now,
            worker,
            row,
            values.id(value),
            token,
            operation,
            key,
            read?.version,
            readValue,
            isBlind,
          ),
        );
      },
    };
  }

  /** A request that comes after the end of its run gets no reply, so its worker stays where it is. */
  #request(send: () => boolean): Promise<Reply> {
    if (this.#isOver) return new Promise(() => {});
    if (send()) this.#stacks.set(this.#waiting.length, new Error());
    return new Promise((resolve) => this.#waiting.push(resolve));
  }
}
