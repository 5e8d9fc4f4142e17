// Labels never overlap: draws every timeline of the lessons and the lab, narrow and wide, in both languages (Chinese
// in two sets of fonts), and compares the boxes of all text.
import { expect, type Page } from "@playwright/test";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "./fixtures";
import { setInOwnFonts } from "./fonts";
import { resize, Timeline, type Lang } from "./lesson";
import { inBothLangs, sampleFor } from "./sample";

// Page widths: the narrowest phones, common phones, a desktop.
const VARIANTS = inBothLangs([{ width: 320 }, { width: 360 }, { width: 1100 }]);

// Describes the overlaps in the current diagram.
function faults(root: Element, isInOwnFonts: boolean): string[] {
  // A letter may touch the empty edge of its neighbour's box.
  const SLACK = 2;
  type Box = { name: string; left: number; right: number; top: number; bottom: number };
  const svg = root.querySelector(".fl-live-part .fl-svg");
  if (!svg) return ["no picture"];
  root.toggleAttribute("data-own-fonts", isInOwnFonts);
  if (isInOwnFonts && getComputedStyle(svg).fontFamily !== '"Noto Sans CJK SC"') return ["the fonts don't change"];
  const boxes = (selector: string, name: (it: Element) => string): Box[] =>
    [...svg.querySelectorAll(selector)].flatMap((it) => {
      const { left, right, top, bottom } = it.getBoundingClientRect();
      return right > left ? [{ name: name(it), left, right, top, bottom }] : [];
    });
  const meet = (one: Box, other: Box): boolean =>
    Math.min(one.right, other.right) - Math.max(one.left, other.left) > SLACK &&
    Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > SLACK;
  const texts = boxes("text", (it) => `${it.getAttribute("class") ?? ""}:${it.textContent ?? ""}`);
  const grips = boxes(".fl-grip circle", (it) => it.closest("[data-stop]")?.getAttribute("aria-label") ?? "");
  const found: string[] = [];
  texts.forEach((one, n) => {
    for (const other of texts.slice(n + 1)) if (meet(one, other)) found.push(`“${one.name}” meets “${other.name}”`);
    for (const grip of grips) if (meet(one, grip)) found.push(`“${one.name}” lies under “${grip.name}”`);
  });
  const edge = svg.getBoundingClientRect();
  for (const { name, left, right, top, bottom } of texts) {
    const inside = left >= edge.left - 1 && right <= edge.right + 1 && top >= edge.top - 1 && bottom <= edge.bottom + 1;
    if (!inside) found.push(`“${name}” is cut off`);
  }
  grips.forEach((one, n) => {
    for (const other of grips.slice(n + 1)) if (meet(one, other)) found.push(`grip “${one.name}” meets “${other.name}”`);
  });
  root.removeAttribute("data-own-fonts");
  return found;
}

// All timelines, by file name.
function texts(): [string, string][] {
  return ["lessons", "tests/timelines/truths", "tests/timelines/misconceptions", "tests/timelines/incidents"].flatMap((name) => {
    const folder = new URL(`../../${name}/`, import.meta.url);
    const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".tl"));
    return files.map((file): [string, string] => [`${name}/${file}`, readFileSync(new URL(file, folder), "utf8")]);
  });
}

type Batch = { timelines: [string, string][]; fontSets: boolean[]; findFaults: typeof faults };

// Runs in the page. Draws each timeline, and describes its overlaps. It waits for no frame, since nothing has to be painted.
async function drawAll(root: Element, { timelines, fontSets, findFaults }: Batch): Promise<string[]> {
  const field = root.querySelector("textarea");
  if (!field) throw new Error("there is no editor");
  const found: string[] = [];
  for (const [name, text] of timelines) {
    // The lab tells of a change once it has drawn it.
    const isDrawn = field.value === text || new Promise((resolve) => root.addEventListener("fencelab-change", resolve, { once: true }));
    field.value = text;
    field.dispatchEvent(new InputEvent("input", { bubbles: true }));
    await isDrawn;
    for (const isInOwnFonts of fontSets) {
      const prefix = isInOwnFonts ? `${name}, in the project's fonts` : name;
      found.push(...findFaults(root, isInOwnFonts).map((fault) => `${prefix}: ${fault}`));
    }
  }
  return found;
}

// Returns a function that draws timelines, and describes their overlaps.
async function openLab(page: Page, lang: Lang, width: number): Promise<(timelines: [string, string][]) => Promise<string[]>> {
  await page.setViewportSize({ width, height: 800 });
  const lab = await Timeline.open(page, lang);
  await expect(lab.root).toHaveAttribute("data-awake");
  await setInOwnFonts(page, "[data-own-fonts] .fl-svg");
  // Laying out the rest of the page for each timeline would take longer than the diagram does.
  await page.evaluate(() => document.styleSheets[0]?.insertRule(".fl-lab-left, .fl-lab-right { content-visibility: hidden }"));
  // The diagram learns its exact width from its first layout.
  await resize(page, width, 800);
  const findFaults = await page.evaluateHandle<typeof faults>(`(${faults})`);
  // Chinese fonts draw punctuation like “ and · wide.
  const fontSets = lang === "zh" ? [false, true] : [false];
  return (timelines) => lab.root.evaluate(drawAll, { timelines, fontSets, findFaults });
}

for (const variant of VARIANTS) {
  const { lang, width } = variant;
  test(`${lang}: labels never collide, ${width} pixels wide`, async ({ page }) => {
    // More than a hundred timelines.
    test.setTimeout(400_000);
    const faultsOf = await openLab(page, lang, width);
    const all = texts();
    expect(all.length).toBeGreaterThan(100);
    expect(await faultsOf(sampleFor(all, variant, VARIANTS))).toEqual([]);
  });
}

test("labels that are too large are found, in the timeline that was put in last and in each set of fonts", async ({ page }) => {
  const faultsOf = await openLab(page, "zh", 320);
  const text = (worker: string): string => `lock L\nstore S\n0s ${worker} acquire\n1s ${worker} write "a"\n`;
  expect(await faultsOf([["a", text("A")]])).toEqual([]);
  await page.evaluate(() => document.styleSheets[0]?.insertRule(".fl-svg text { font-size: 200px !important }"));
  const found = await faultsOf([["q", text("Q")]]);
  expect(found).toContainEqual(expect.stringMatching(/^q: “[^”]*Q[^”]*” is cut off/));
  expect(found).toContainEqual(expect.stringMatching(/^q, in the project's fonts: .* meets /));
});
