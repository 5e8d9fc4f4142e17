// Calls the WebAssembly modules: the quiz's reads a page, and the one that draws says what a figure shows.

import { poster } from "fencelab-draw/fencelab.js";
import { guarded } from "fencelab-draw/inline-functions.js";
import ascii from "fencelab-quiz/module.txt";
import { initSync, read_block, read_quiz, stray_fences, too_many_blocks } from "fencelab-quiz/quiz.js";
import type { Element } from "hast";
import { moduleBytes } from "../element/ascii";
import type { Block, BlockRemark } from "../element/block";
import type { Mistake } from "../element/mistakes";
import type { Reading } from "../element/quiz/reading";

// As in web/npm/src/poster.rs.
export interface Poster {
  kind: "poster";
  title: string | null;
  task: string;
  authorsTask: string | null;
  captions: string[];
  outcome: string[];
  otherOutcomes: string[][];
  svg: Element;
  rules: string[];
}

export type Answer = Poster | { kind: "mistakes"; mistakes: Mistake[] };

export const posterOf = guarded(poster);

let isCompiled = false;

// Compiles the quiz's module at the first call, so that importing a plugin costs little.
function compiled<Inputs extends unknown[], Output>(work: (...inputs: Inputs) => Output): typeof work {
  return (...inputs) => {
    if (!isCompiled) initSync({ module: moduleBytes(ascii) });
    isCompiled = true;
    return work(...inputs);
  };
}

export const readBlock: (...inputs: Parameters<typeof read_block>) => Block | null = compiled(read_block);
export const strayFences: (page: string) => BlockRemark[] = compiled(stray_fences);
export const tooManyBlocks: (page: string) => BlockRemark[] = compiled(too_many_blocks);
export const readQuiz: (text: string, isChinese: boolean) => Reading = compiled(read_quiz);
