// Keeps the values of one run. The core knows each by its id, and equal values have the same id.
import { inspect } from "node:util";
import { copyStored } from "../library/values";

const WHOLE = {
  breakLength: Infinity,
  compact: true,
  customInspect: false,
  depth: null,
  maxArrayLength: null,
  maxStringLength: null,
  sorted: true,
} as const;

export class Values {
  readonly #values: unknown[] = [];
  readonly #ids = new Map<string, number>();

  /** Every run begins with the same first values, so that their ids are those which the search was started with. */
  constructor(firstRows: readonly (readonly [row: string, value: unknown])[]) {
    for (const [, value] of firstRows) this.id(value);
  }

  /** `value` has to be a copy that nobody changes. */
  id(value: unknown): number {
    const text = typeof value === "object" ? inspect(value, WHOLE) : `${typeof value} ${String(value)}`;
    let id = this.#ids.get(text);
    if (id === undefined) {
      id = this.#values.push(value) - 1;
      this.#ids.set(text, id);
    }
    return id;
  }

  get(id: number | undefined): unknown {
    return id === undefined ? undefined : copyStored(this.#values[id]);
  }

  describe(id: number): string {
    const value = this.#values[id];
    return typeof value === "object" ? inspect(value, WHOLE) : String(value);
  }
}
