// Finds the controls that users' own timelines get: in the element, in an iframe, in an author's lesson and from `draw`.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { figures, slider } from "./figures.mjs";

/** Each figure has a `text`, the `link` to that text, and perhaps its author's `handle` and `accepts`. */
export const OWN_FIGURES = Object.entries(JSON.parse(readFileSync(new URL("own-figures.json", import.meta.url), "utf8")));

// Where one rule begins with another, the longer one comes first.
const RULE = /accepts +(token >= seen \+ key|token \+ operation > seen|\w+ [>=]+ \w+|key once|\w+)/;

/** Builds a lesson with all the figures, into `place`/site. */
export function inLesson(command, place) {
  const lesson = join(place, "lessons/01-own");
  mkdirSync(lesson, { recursive: true });
  const settings = ['title = "Own figures"', 'description = "Figures that no course has."'];
  for (const [name, { text, handle, accepts }] of OWN_FIGURES) {
    writeFileSync(join(lesson, `${name}.tl`), text);
    settings.push(`timelines.${name} = "${name}.tl"`);
    if (handle !== undefined) settings.push(`figures.${name}.handle = ${JSON.stringify(handle)}`);
    if (accepts !== undefined) settings.push(`figures.${name}.accepts = ${JSON.stringify(accepts)}`);
  }
  writeFileSync(join(lesson, "lesson.toml"), settings.join("\n"));
  writeFileSync(join(lesson, "en.md"), OWN_FIGURES.map(([name]) => `{{timeline ${name}}}\n`).join("\n"));
  execFileSync(command, ["build", "lessons", "--output", "site"], { cwd: place, stdio: "pipe" });

  const built = figures(join(place, "site"), "en");
  const found = {};
  for (const [name] of OWN_FIGURES) {
    const { slider, store, rules } = built[`01-own/${name}`];
    found[name] = { slider, store, rules };
  }
  return found;
}

export async function inElement(tab, script) {
  await tab.addScriptTag({ path: script });
  const found = {};
  for (const [name, { link: _link, ...attributes }] of OWN_FIGURES) {
    await tab.evaluate((attributes) => {
      const element = document.createElement("fencelab-timeline");
      for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
      document.body.replaceChildren(element);
    }, attributes);
    found[name] = await controls(tab, attributes.text);
  }
  return found;
}

/** An iframe has only the text, without its author's options. */
export async function inFrame(tab, site) {
  await tab.route("**/*", (route) => {
    const { pathname } = new URL(route.request().url());
    if (pathname === "/post") return route.fulfill({ contentType: "text/html", body: "<!doctype html><body>" });
    const path = join(site, pathname.replace(/\/$/, "/index.html"));
    return route.fulfill(existsSync(path) ? { path } : { status: 404 });
  });
  await tab.goto("http://localhost/post");

  const found = {};
  for (const [name, { text, link }] of OWN_FIGURES) {
    await tab.setContent(`<iframe src="/en/embed/${link}" width="800" height="640"></iframe>`);
    found[name] = await controls(tab.frameLocator("iframe"), text);
  }
  return found;
}

/** A drawing doesn't say which line its slider belongs to, so this only tells whether it has one. */
export function inDrawing(draw) {
  const found = {};
  for (const [name, { text }] of OWN_FIGURES) {
    found[name] = { slider: draw(text, { slider: true }) === draw(text) ? null : "drawn" };
  }
  return found;
}

/** Tells what each control is by what it does to the text, since its words may change. */
async function controls(page, text) {
  const { kind, dragged, switched } = await page.locator(".fl-fig:not(.fl-still)").evaluate(useControls);
  const draggedLine = dragged && firstDifference(...dragged);
  const found = { slider: slider(text, [kind, draggedLine]), store: null, rules: [] };
  if (switched.length === 0) return found;

  const storeLine = firstDifference(switched[0], switched[1]);
  found.store = text.split("\n").slice(0, storeLine).filter((line) => line.startsWith("store ")).length;
  found.rules = switched.map((changed) => RULE.exec(changed.split("\n")[storeLine])[1]);
  return found;
}

/** Runs in the page. Returns the text at both ends of the slider, and under each rule. */
async function useControls(figure) {
  const textAfter = (act) =>
    new Promise((resolve, reject) => {
      figure.addEventListener("fencelab-change", ({ detail }) => resolve(detail.text), { once: true });
      setTimeout(() => reject(new Error(`a control does nothing in: ${figure.textContent}`)), 20_000);
      // The figure has to finish drawing the last change first.
      setTimeout(act);
    });
  const thumb = () => figure.querySelector("[role=slider]");
  const press = (key) => textAfter(() => thumb().dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true })));

  const used = { kind: thumb()?.dataset.handle, switched: [] };
  if (used.kind) {
    const isAtStart = thumb().ariaValueNow === thumb().ariaValueMin;
    used.dragged = [await press(isAtStart ? "End" : "Home"), await press(isAtStart ? "Home" : "End")];
  }

  const buttons = [...figure.querySelectorAll("input[type=radio]")];
  if (buttons[0]?.checked) await textAfter(() => buttons[1].click());
  for (const button of buttons) used.switched.push(await textAfter(() => button.click()));
  return used;
}

function firstDifference(one, other) {
  const otherLines = other.split("\n");
  return one.split("\n").findIndex((line, index) => line !== otherLines[index]);
}
