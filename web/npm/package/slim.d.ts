// The types of the entry that loads nothing by itself. They don't need those of a browser.
export * from "./index.js";

/**
 * Loads the WebAssembly module. `source` is its address, a `Response`, its bytes, a compiled
 * `WebAssembly.Module`, or a promise of one of these. Nothing else in this package works before.
 */
export function init(source: string | object): Promise<void>;

/** The same at once, from the bytes or a compiled module. */
export function initSync(module: object): void;
