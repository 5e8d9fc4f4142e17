// Stands in for the module of <fencelab-quiz>.
import type { AnswerDetail, Question } from "../generated";

// Each text is a stem and its options, as in "Who?: lock *nobody". Ids go by the order.
export function quiz(...texts: string[]): Question[] {
  return texts.map((text, number) => {
    const [stem = "", options = ""] = text.split(": ");
    const marked = options.split(" ").map((option, place) => ({
      choice: { id: "abcd".charAt(place), text: option.replace("*", "") },
      key: { marked: option.startsWith("*") },
    }));
    return { id: `q${number + 1}`, stem, kind: { choose: { options: marked } } } as Question;
  });
}

export function isRight({ kind }: Question, picked: string[]): boolean {
  const ofClaim = "claim" in kind ? kind.claim.options.filter(({ is_right }) => is_right) : [];
  const ofChoice = "choose" in kind ? kind.choose.options.filter(({ key }) => "marked" in key && key.marked) : [];
  return [...ofClaim, ...ofChoice].map(({ choice }) => choice.id).join() === [...picked].sort().join();
}

export function answerEvent(question: string, fields: Partial<AnswerDetail>): AnswerDetail {
  return { lesson: "", question, kind: "choice", correct: false, confidence: "", ...fields };
}
