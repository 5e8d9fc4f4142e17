// Declares what `fencelab/test` calls in the module that draws. `web/npm/src/pauses.rs` has its Rust side.

declare module "fencelab-draw/fencelab.js" {
  export function startSearch(
    workers: string[],
    policy: string,
    rows: string[],
    values: Uint32Array,
    faults: string[],
    allowed: string[],
    hasCheck: boolean,
    replay: string | undefined,
    lang: string,
  ): import("./module").Search | import("./module").Failure;
}
