// The entry that brings its WebAssembly modules along. Nothing has to be copied, served or awaited, so it works with
// every bundler, and without one. A bundler leaves out each of these files unless one of its names is imported.
export { FencedStore, LeaseManager, TokenGenerator } from "./inline-classes.js";
export { edit, explore, flips, format, handles, parse, run, setPolicy, setTime } from "./inline-functions.js";
export { toJSON } from "./json.js";
