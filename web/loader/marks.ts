// Marks in the list of levels: which are solved.

import { levelProgress, levelStar } from "./kept";
import type { Tools } from "./notes";

const LEVEL_WORDS = {
  zh: { first: "★ 一次通关", again: "☆ 重玩全对", solved: "✓ 已通关", started: "进行中" },
  en: { first: "★ first try, no hints", again: "☆ clean replay", solved: "✓ solved", started: "started" },
} as const;

export function markLevels(list: HTMLElement, tools: Tools): void {
  const words = LEVEL_WORDS[tools.langOf(list)];
  const show = (): void => {
    for (const level of list.querySelectorAll<HTMLElement>("[data-level]")) {
      const id = level.dataset["level"] ?? "";
      const progress = levelProgress(id);
      const star = progress === "solved" ? levelStar(id) : undefined;
      level.querySelector(".mark")?.remove();
      if (progress) level.querySelector("a")?.after(said(progress, words[star ?? progress]));
    }
  };
  show();
  // "Back" may bring the page as it was before the level.
  addEventListener("pageshow", show);
}

function said(name: string, text: string): HTMLElement {
  const mark = document.createElement("span");
  mark.className = `mark mark-${name}`;
  mark.textContent = text;
  return mark;
}
