// Fills the map of levels with what the reader has solved, and points to the next one.

import { levelProgress, levelStar } from "../page/kept";
import type { Lang, Tools } from "../page/notes";

const SIGNS = { first: "★", again: "☆", solved: "✓" };

const WORDS = {
  zh: {
    first: "一次通关",
    again: "重玩全对",
    solved: "已通关",
    started: "进行中",
    next: "下一关",
    total: (solved: number, all: number) => `已通关 ${solved} / ${all}`,
    start: "从第1关开始 →",
    goOn: (number: number) => `继续第${number}关 →`,
    replay: (number: number) => `重玩第${number}关，拿一颗☆ →`,
    complete: "全部通关",
  },
  en: {
    first: "first try, no hints",
    again: "clean replay",
    solved: "solved",
    started: "started",
    next: "up next",
    total: (solved: number, all: number) => `${solved} / ${all} solved`,
    start: "Start with level 1 →",
    goOn: (number: number) => `Continue with level ${number} →`,
    replay: (number: number) => `Replay level ${number} for a ☆ →`,
    complete: "All solved",
  },
} satisfies Record<Lang, object>;

type Words = (typeof WORDS)[Lang];

interface Tile {
  element: HTMLElement;
  number: number;
  progress: ReturnType<typeof levelProgress>;
  star: ReturnType<typeof levelStar>;
}

export function open(map: HTMLElement, tools: Tools): void {
  const words = WORDS[tools.langOf(map)];
  fill(map, words);
  // "Back" may bring the page as it was before the level, and another tab may solve one.
  for (const event of ["pageshow", "storage"]) addEventListener(event, () => fill(map, words));
}

function fill(map: HTMLElement, words: Words): void {
  const tiles = [...map.querySelectorAll<HTMLElement>("[data-level]")].map(readTile);
  const next = tiles.find((tile) => tile.progress === "started") ?? tiles.find((tile) => !isSolved(tile));
  for (const tile of tiles) markTile(tile, tile === next, words);
  for (const chapter of map.querySelectorAll("section")) {
    const own = tiles.filter((tile) => chapter.contains(tile.element));
    const solved = own.filter(isSolved).length;
    chapter.toggleAttribute("data-full", solved === own.length);
    chapter.querySelector(".levels-count")?.replaceChildren(`${solved} / ${own.length}`);
  }
  showTotal(map, tiles, words);
  showWayOn(map, tiles, next, words);
}

function readTile(element: HTMLElement, place: number): Tile {
  const id = element.dataset["level"] ?? "";
  const progress = levelProgress(id);
  return { element, number: place + 1, progress, star: progress === "solved" ? levelStar(id) : undefined };
}

const isSolved = (tile: Tile): boolean => tile.progress === "solved";

function markTile({ element, progress, star }: Tile, isNext: boolean, words: Words): void {
  element.dataset["state"] = progress ?? "new";
  element.toggleAttribute("data-next", isNext);
  element.querySelector(".mark")?.remove();
  if (!progress && !isNext) return;
  const state = progress ?? "next";
  const mark = document.createElement("span");
  mark.className = `mark mark-${state}`;
  if (state === "solved") {
    const sign = document.createElement("b");
    sign.textContent = SIGNS[star ?? state];
    mark.append(sign, " ");
  }
  mark.append(words[star ?? state]);
  element.append(mark);
}

function showTotal(map: HTMLElement, tiles: Tile[], words: Words): void {
  const solved = tiles.filter(isSolved).length;
  const parts = [solved === tiles.length ? words.complete : words.total(solved, tiles.length)];
  for (const star of ["first", "again"] as const) {
    const count = tiles.filter((tile) => tile.star === star).length;
    if (count > 0) parts.push(`${SIGNS[star]} ${count}`);
  }
  map.querySelector(".levels-top .levels-count")?.replaceChildren(parts.join(" · "));
}

// Once all are solved, it leads to a level that has no star yet.
function showWayOn(map: HTMLElement, tiles: Tile[], next: Tile | undefined, words: Words): void {
  const button = map.querySelector<HTMLAnchorElement>(".go");
  if (!button) return;
  const target = next ?? tiles.find((tile) => !tile.star);
  button.hidden = !target;
  if (!target) return;
  button.href = `${target.element.dataset["level"]}/`;
  if (!next) button.textContent = words.replay(target.number);
  else if (tiles.some((tile) => tile.progress)) button.textContent = words.goOn(target.number);
  else button.textContent = words.start;
}
