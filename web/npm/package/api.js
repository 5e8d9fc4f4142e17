// The functions of the large module, whichever way that module is loaded.
import { Guard, lazyRun } from "./library.js";
import * as glue from "./fencelab.js";

export const guard = new Guard(glue);

export const functions = {
  edit: guard.wrap(glue.edit),
  explore: guard.wrap(glue.explore),
  flips: guard.wrap(glue.flips),
  format: guard.wrap(glue.format),
  handles: guard.wrap(glue.handles),
  parse: guard.wrap(glue.parse),
  run: lazyRun(guard.wrap(glue.runWithoutLongLists), guard.wrap(glue.run)),
  setPolicy: guard.wrap(glue.setPolicy),
  setTime: guard.wrap(glue.setTime),
};
