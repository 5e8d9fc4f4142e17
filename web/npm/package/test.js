// The entry for tests. The fake timers need `require` to reach Node's own timers, so there's only a CommonJS bundle.
export { everyPause } from "./script/test.js";
