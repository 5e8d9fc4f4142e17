// What scripts read of a question's JSON, which follows the types in crates/lesson/src/question/. The other fields go
// back to a module as they are.

export interface Question {
  id: string;
  stem: string;
  kind:
    | { choose: { timeline?: string | null; options: { choice: Choice; key: Key }[] } }
    | { claim: { code: string; says: string; options: { choice: Choice; agrees: boolean; is_right: boolean }[] } }
    | { change: { timeline: string; goal: string; solution: string; controls: { versions: { text: string }[] } } }
    | { order: object };
}

type Key = { expects: string } | { marked: boolean } | { confirmed: { is_right: boolean } };

export interface Choice {
  id: string;
  text: string;
  belief: string | null;
}

// An option of any kind of question.
export interface QuestionOption extends Choice {
  // Whether its author has marked it as right. Where only a run decides, no option is marked.
  isMarked: boolean;
  // In a claim, whether the option says yes.
  agrees?: boolean;
}

export function optionsOf({ kind }: Question): QuestionOption[] {
  if ("claim" in kind) {
    return kind.claim.options.map(({ choice, agrees, is_right }) => ({ ...choice, agrees, isMarked: is_right }));
  }
  if ("choose" in kind) {
    return kind.choose.options.map(({ choice, key }) => ({ ...choice, isMarked: isMarked(key) }));
  }
  return [];
}

function isMarked(key: Key): boolean {
  return "confirmed" in key ? key.confirmed.is_right : "marked" in key && key.marked;
}
