// The entry that brings its WebAssembly module along. Nothing has to be copied, served or awaited, so it
// works with every bundler, and without one.
import { loadWhenUsed } from "./guard.js";
import { inflateSync } from "./inflate.js";
import module from "./module.js";

loadWhenUsed(() => inflateSync(Uint8Array.from(atob(module), (unit) => unit.charCodeAt(0))));

export * from "./api.js";
