// Gives each reader their own order of choices. The first picture gets it as soon as the page's script runs, and the
// quiz when it wakes up, so nothing moves then.

import type { Question } from "../generated";
import { inSeededOrder, withSeededOptions } from "./seeded-order";

// Of an exercise: its start, and then its options.
interface Controls {
  versions: { text?: string; id?: string }[];
}

interface Shuffled {
  lesson: string;
  // A round of practice has an order of its own.
  round?: number;
  quiz?: { items: Question[] };
  // Its code, and then its patches.
  level?: Controls;
}

// Not below the prefix of progress: it says nothing about what the reader has done.
const KEY = "fencelab:order";

// Without one, the order stays as written.
let seed: string | undefined;

// Without storage, a new seed would bring a new order with each reload. So the written order stays, which is balanced.
function keptSeed(): string | undefined {
  try {
    const kept = localStorage.getItem(KEY) ?? String(Math.random());
    localStorage.setItem(KEY, kept);
    return kept;
  } catch {
    return undefined;
  }
}

function inOrder<T>(choices: T[], name: (choice: T) => string): T[] {
  return seed === undefined ? choices : inSeededOrder(choices, name, seed);
}

// The data of a quiz or a level, in the reader's order.
export function shuffled(props: object): object {
  const { lesson, round, quiz, level } = props as Shuffled;
  const withOptionsInOrder = <Own extends Controls>(controls: Own): Own => ({
    ...controls,
    versions: [
      ...controls.versions.slice(0, 1),
      ...inOrder(controls.versions.slice(1), ({ text, id }) => `${text ?? id}${round ?? ""}`),
    ],
  });
  const items = quiz?.items.map((item): Question => {
    if (seed === undefined) return item;
    if (!("change" in item.kind))
      return withSeededOptions(item, ({ id }) => `${lesson}-${item.id}/${id}${round ?? ""}`, seed);
    const { change } = item.kind;
    return { ...item, kind: { change: { ...change, controls: withOptionsInOrder(change.controls) } } };
  });
  return { ...props, quiz: { ...quiz, items }, level: level && withOptionsInOrder(level) };
}

const CHOICES = ".fl-answer-part .fl-choice, .fl-offers button";

function nameOf(choice: Element): string {
  const input = choice.querySelector("input");
  return input ? `${input.name}/${input.value}` : (choice.textContent ?? "");
}

// Puts the first pictures in the same order. On paper, the written one is back.
// In an LMS, the order goes by the student's id: it's the same on every device, and nothing stays in the browser.
// With `?seed=`, everybody gets the same order.
export function shuffleStatic(student?: string): void {
  // A class looks at the slides together. A self-test is in view before this script runs, and has its printed key's order.
  if (
    !document.querySelector("fencelab-quiz, fencelab-level") ||
    document.querySelector("[data-slides], .fl-self-test")
  )
    return;
  const fixed = new URLSearchParams(location.search).get("seed");
  seed = fixed || (student ?? keptSeed()) || undefined;
  const choices = [...document.querySelectorAll(CHOICES)];
  const written = choices.map(nameOf);
  const free = choices.filter((choice) => !choice.hasAttribute("data-keeps-place"));
  const kept = choices.filter((choice) => choice.hasAttribute("data-keeps-place"));
  for (const choice of [...inOrder(free, nameOf), ...kept]) choice.parentElement?.append(choice);
  addEventListener("beforeprint", () => {
    for (const choice of document.querySelectorAll<HTMLElement>(CHOICES))
      choice.style.setProperty("--written", String(written.indexOf(nameOf(choice))));
  });
}
