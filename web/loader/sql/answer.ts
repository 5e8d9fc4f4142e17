// Shows an order in which an SQL script goes wrong, and its result beside the right one.

import { make, marked } from "../page/dom";
import type { Lang } from "../page/notes";
import type { Example, Table } from "./sql-worker";

const WORDS = {
  zh: { order: "出错的顺序", headers: ["谁", "行", "发生了什么"] },
  en: { order: "The order that goes wrong", headers: ["Who", "Line", "What happens"] },
};

export function showExample({ events, result, right, titles, note }: Example, lang: Lang): HTMLElement[] {
  const words = WORDS[lang];
  const rows = events.map(({ worker, kind, says, line }) => {
    const row = make("tr", "", make("td", "", worker), make("td", "", line === undefined ? "" : String(line + 1)), make("td", "", says));
    row.dataset["kind"] = kind;
    return row;
  });
  const parts: HTMLElement[] = [];
  if (rows.length > 0) parts.push(make("table", "sql-order", make("caption", "", words.order), header(words.headers), make("tbody", "", ...rows)));
  if (titles) parts.push(make("div", "sql-results", side(titles[0], result), side(titles[1], right)));
  if (note !== null) parts.push(make("p", "sql-rules", ...marked(note)));
  return parts;
}

function header(names: string[]): HTMLElement {
  return make("thead", "", make("tr", "", ...names.map((name) => make("th", "", name))));
}

// A wide table scrolls, also by keyboard.
function side(title: string, tables: Table[]): HTMLElement {
  const figure = make("figure", "", make("figcaption", "", title), ...tables.map(table));
  figure.tabIndex = 0;
  requestAnimationFrame(() => {
    const cell = figure.querySelector("mark")?.getBoundingClientRect();
    if (cell) figure.scrollLeft = cell.right - figure.getBoundingClientRect().right;
  });
  return figure;
}

function table({ columns, rows, differs }: Table): HTMLElement {
  const row = (cells: string[], place: number): HTMLElement => {
    const shown = (cell: string, column: number): string | Node => (differs[place]?.[column] ? make("mark", "", cell) : cell);
    return make("tr", "", ...cells.map((cell, column) => make("td", "", shown(cell, column))));
  };
  return make("table", "", header(columns), make("tbody", "", ...rows.map(row)));
}
