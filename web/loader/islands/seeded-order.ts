// Shuffles, so that the same seed always gives the same order.

import type { Choice, Question } from "../generated";

export function inSeededOrder<Item>(items: Item[], name: (item: Item) => string, seed: string): Item[] {
  const rank = (item: Item): number => {
    let hash = 0;
    for (const sign of `${name(item)}/${seed}`) {
      hash = Math.imul(hash ^ sign.charCodeAt(0), 0x85ebca6b);
      hash ^= hash >>> 15;
    }
    return hash;
  };
  return [...items].sort((one, other) => rank(one) - rank(other));
}

export function withSeededOptions(question: Question, name: (choice: Choice) => string, seed: string): Question {
  const seeded = <Part extends { options: { choice: Choice }[] }>(part: Part): Part => {
    const free = part.options.filter(({ choice }) => !choice.keeps_place);
    const kept = part.options.filter(({ choice }) => choice.keeps_place);
    return { ...part, options: [...inSeededOrder(free, ({ choice }) => name(choice), seed), ...kept] };
  };
  const { kind } = question;
  if ("claim" in kind) return { ...question, kind: { claim: seeded(kind.claim) } };
  if ("choose" in kind) return { ...question, kind: { choose: seeded(kind.choose) } };
  return question;
}
