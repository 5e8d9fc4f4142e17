// What scripts read of a question's JSON.

import type { Choice, Question } from "../generated";

// An option of any kind of question. In a claim, it says yes or no.
export interface QuestionOption {
  choice: Choice;
  agrees?: boolean;
}

export function optionsOf({ kind }: Question): QuestionOption[] {
  if ("claim" in kind) return kind.claim.options;
  return "choose" in kind ? kind.choose.options : [];
}
