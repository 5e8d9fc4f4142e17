// Becomes the package's `library.js`: all JavaScript that stands between a user and a WebAssembly module.
import type { Guard } from "./guard";
import { leaseManagerClass } from "./leases";
import { fencedStoreClass } from "./store";
import { tokenGeneratorClass } from "./tokens";

export { Guard } from "./guard";
export { lazyRun } from "./run";

/** The three classes, for the module of this guard. */
export function classes(guard: Guard) {
  return {
    FencedStore: fencedStoreClass(guard),
    LeaseManager: leaseManagerClass(guard),
    TokenGenerator: tokenGeneratorClass(guard),
  };
}
