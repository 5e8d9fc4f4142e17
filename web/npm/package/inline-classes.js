// The three classes, with the small module that has nothing else.
import { classes, Guard } from "./library.js";
import { unpack } from "./inflate.js";
import * as glue from "./machines.js";
import module from "./machines-module.js";

const guard = new Guard(glue);
guard.loadWhenUsed(() => unpack(module));

export const { FencedStore, LeaseManager, TokenGenerator } = classes(guard);
