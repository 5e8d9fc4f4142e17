// Asks the WebAssembly module what a figure shows. The types follow web/npm/src/poster.rs.

import "fencelab-draw/index.js";
import { poster } from "fencelab-draw/fencelab.js";
import { guarded } from "fencelab-draw/guard.js";
import type { Element } from "hast";
import type { Mistake } from "../element/mistakes";

export interface Poster {
  kind: "poster";
  title: string | null;
  task: string;
  authorsTask: string | null;
  outcome: string[];
  otherOutcomes: string[][];
  svg: Element;
  rules: string[];
  warnings: Mistake[];
}

export type Answer = Poster | { kind: "mistakes"; mistakes: Mistake[] };

export const posterOf = guarded(poster);
