// The entry for those who load the WebAssembly module themselves. The large module has the machines too, so one is enough.
import { functions, guard } from "./api.js";
import { classes } from "./library.js";
import load, { initSync as loadSync } from "./fencelab.js";

export const init = async (source) => {
  await load({ module_or_path: source });
  guard.markLoaded();
};

export const initSync = (module) => {
  loadSync({ module });
  guard.markLoaded();
};

export const { edit, explore, flips, format, handles, parse, run, setPolicy, setTime } = functions;
export const { FencedStore, LeaseManager, TokenGenerator } = classes(guard);
export { toJSON } from "./json.js";
