// The entry that draws, too. It has a larger module of its own.
import { draw as unguarded } from "./fencelab.js";
import { guarded } from "./inline-functions.js";

export * from "./index.js";

export const draw = guarded(unguarded);
