// Reads the story and the controls of each embedded figure from a built site.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** The data of each page below `embed/`, between the end of its address (`02-timeline/seed`) and its HTML. */
export function embeds(site, lang) {
  const folder = join(site, lang, "embed");
  const pages = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith("/index.html"));
  return pages.sort().map((page) => {
    const html = readFileSync(join(folder, page), "utf8");
    const data = JSON.parse(/<script type="application\/json">(.*?)<\/script>/s.exec(html)[1]);
    return [page.replace("/index.html", ""), data, html];
  });
}

/** The embedded figures, also those that follow a prediction. */
export function figures(site, lang) {
  const found = {};
  for (const [name, data] of embeds(site, lang)) {
    const figure = data.figure ?? data;
    if ("handle" in figure) found[name] = describe(figure);
  }
  return found;
}

/** The embedded figures of connections: their scripts, and the order that they start with. */
export function connections(site, lang) {
  const found = {};
  for (const [name, { scripts, story }] of embeds(site, lang)) {
    if (scripts) found[name] = { scripts: scripts.map((script) => script.text), story };
  }
  return found;
}

function describe({ text, handle, store, accepts, fix }) {
  return {
    story: story(text),
    slider: slider(text, handle),
    rules: accepts,
    store: accepts.length > 0 ? store : null,
    fixed: fix ? story(fix.text) : null,
  };
}

/** A timeline's statements. Comments, spacing and expectations aren't part of its story. */
export function story(text) {
  return text
    .split("\n")
    .map(statement)
    .filter((line) => line !== "" && !line.startsWith("expect "));
}

function statement(line) {
  return line
    .replace(/(^|\s)#.*/, "")
    .trim()
    .replaceAll(/\s+/g, " ");
}

/** The kind of number that is dragged, and its statement: `pause-end: 1s A pause 18s`. */
function slider(text, handle) {
  const [kind, number] = handle ?? [];
  const line = text.split("\n")[number];
  return line === undefined ? null : `${kind}: ${statement(line)}`;
}
