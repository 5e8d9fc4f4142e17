// The end of the course: sorts the topics into those that the reader knows and those to practice.

import { cards } from "../page/kept";
import type { Lang, Tools } from "../page/notes";
import { practice } from "./practice";

const WORDS = {
  zh: {
    sum: (known: number, held: number, all: number) =>
      `做过的${all}个要点中，你答对了${known}个，${held === 0 ? "没有要再练的" : `还有${held}个要再练`}。`,
    left: (count: number) => `想多练，还有${count}个新的。`,
    now: "现在就练",
    again: "再练一组",
    failed: "题目没能加载。请检查网络，再试一次。",
  },
  en: {
    sum: (known: number, held: number, all: number) =>
      `You got ${known} of ${all} ideas right, and have ${held || "none"} to practice.`,
    left: (count: number) => ` There are ${count} more to try, if you like.`,
    now: "Practice now",
    again: "Practice again",
    failed: "The questions didn't load. Check your connection, and try again.",
  },
} satisfies Record<Lang, object>;

export function open(at: HTMLElement, tools: Tools): void {
  const words = WORDS[tools.langOf(at)];
  const ideas = [...at.querySelectorAll<HTMLElement>("[data-belief]")];
  if (ideas.length === 0) return;
  const show = (): void => {
    const kept = cards();
    for (const idea of ideas) {
      if ("retired" in idea.dataset) idea.hidden = !kept.has(idea.dataset["belief"] ?? "");
      nameBelief(idea, kept);
      quoteMissedPoint(idea, kept);
    }
    const fill = (list: string, isKnown: boolean | undefined): number => {
      const its = ideas.filter((it) => kept.get(it.dataset["belief"] ?? "")?.isKnown === isKnown);
      at.querySelector(`[data-ideas=${list}] ul`)?.append(...its);
      return its.filter((idea) => !idea.hidden).length;
    };
    const [known, held, left] = [fill("known", true), fill("held", false), fill("new", undefined)];
    if (known + held > 0)
      document
        .querySelector(".standing")
        ?.replaceChildren(words.sum(known, held, known + held), left > 0 ? words.left(left) : "");
  };
  const said = document.createElement("span");
  said.setAttribute("role", "status");
  const button = tools.button(words.now, async () => {
    try {
      await practice();
      [button.textContent, said.textContent] = [words.again, ""];
    } catch (error) {
      console.error(error);
      said.textContent = words.failed;
    }
  });
  button.className = "fl-main";
  at.querySelector(".practice")?.replaceChildren(button, " ", said);
  for (const event of ["fencelab-answer", "storage", "pageshow"]) addEventListener(event, show);
  show();
}

// A wrong answer can have many reasons, so a belief is named only if a chosen option states it.
function nameBelief(idea: HTMLElement, kept: ReturnType<typeof cards>): void {
  const belief = idea.querySelector<HTMLElement>("[data-stated-by]");
  if (!belief) return;
  const card = kept.get(idea.dataset["belief"] ?? "");
  const options = belief.dataset["statedBy"]?.split(" ") ?? [];
  const isNamed = card?.picks.some((pick) => options.includes(pick)) ?? false;
  belief.hidden = !isNamed;
  // The link to the section that explains it takes the place of the link to the lesson.
  for (const link of idea.querySelectorAll("a")) link.hidden = link.matches("[data-explains]") !== isNamed;
}

function quoteMissedPoint(idea: HTMLElement, kept: ReturnType<typeof cards>): void {
  const card = kept.get(idea.dataset["belief"] ?? "");
  for (const point of idea.querySelectorAll<HTMLElement>("[data-missed]")) {
    point.hidden = point.dataset["missed"] !== card?.option;
  }
}
