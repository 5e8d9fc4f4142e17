// The functions, with the large module.
import { functions, guard } from "./api.js";
import module from "./fencelab-module.js";
import { unpack } from "./inflate.js";

guard.loadWhenUsed(() => unpack(module));

export const { edit, explore, flips, format, handles, parse, run, setPolicy, setTime } = functions;

/**
 * Guards one more function of the module.
 * @param {(...inputs: unknown[]) => unknown} work
 */
export const guarded = (work) => guard.wrap(work);
