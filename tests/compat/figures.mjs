// Reads the story and the controls of each embedded figure from a built site.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** The figures below `embed/`, also those that follow a prediction, by the end of their address: `02-timeline/seed`. */
export function figures(site, lang) {
  const folder = join(site, lang, "embed");
  const pages = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith("/index.html"));
  const found = {};
  for (const page of pages.sort()) {
    const html = readFileSync(join(folder, page), "utf8");
    const data = JSON.parse(/<script type="application\/json">(.*?)<\/script>/s.exec(html)[1]);
    const figure = data.figure ?? data;
    if ("handle" in figure) found[page.replace("/index.html", "")] = describe(figure);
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
function story(text) {
  return text.split("\n").map(statement).filter((line) => line !== "" && !line.startsWith("expect "));
}

function statement(line) {
  return line.replace(/(^|\s)#.*/, "").trim().replaceAll(/\s+/g, " ");
}

/** The kind of number that is dragged, and its statement: `pause-end: 1s A pause 18s`. */
export function slider(text, handle) {
  const [kind, number] = handle ?? [];
  const line = text.split("\n")[number];
  return line === undefined ? null : `${kind}: ${statement(line)}`;
}
