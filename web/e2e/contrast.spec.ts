// Checks contrast with the colours that the browser paints. A list of colours in the style sheet wouldn't show
// which ones meet, or include a new mark. Shapes and words carry the meaning;
// that everybody can tell their colours apart is a bonus.
import { expect, type Page } from "@playwright/test";
import * as culori from "culori";
import { below, parsed, SHAPE, TEXT } from "./colour";
import { paste } from "./editor";
import { test } from "./fixtures";
import { Timeline, type Lang, question } from "./lesson";
import { shapes, texts, type Painted } from "./paint";
import { openScene, SLIPS } from "./scene";

// The minimum CIEDE2000 difference: 2 is barely visible side by side, 10 is obvious at a glance.
const APART = 12;

// Exempt from contrast: these only help. Each number on the axis has its own position, each lane its name, the water
// its surface, and the track its bands.
const HELP = /fl-grid|fl-line |fl-tank|fl-water rect|fl-track rect/;

const EYES = {
  all: (colour: culori.Color) => colour,
  "no red": culori.filterDeficiencyProt(1),
  "no green": culori.filterDeficiencyDeuter(1),
  "no blue": culori.filterDeficiencyTrit(1),
};

const written = (page: Page): Promise<Painted[]> => page.locator("body").evaluate(texts);

for (const [theme, lang] of [
  ["light", "zh"],
  ["dark", "en"],
] as [("light" | "dark"), Lang][]) {
  test.describe(theme, () => {
    test.use({ colorScheme: theme });

    test("every text and every shape of the picture stands out", async ({ page }) => {
      const lab = await openScene(page, lang);
      const painted = (await lab.root.evaluate(shapes)).filter((it) => !HELP.test(it.what));
      expect(below(painted, SHAPE)).toEqual([]);
      expect(below(await written(page), TEXT)).toEqual([]);
      // A box's settings and faults, and the comparison.
      await lab.root.locator("[name=compare]").first().click();
      await lab.showPanel("machines");
      await lab.root.locator(".fl-machine-lock [name=more]").first().click();
      await expect(lab.root.locator(".fl-machine-sheet")).toBeVisible();
      expect(below(await written(page), TEXT)).toEqual([]);
      await page.keyboard.press("Escape");
      await lab.showPanel("change");
      await lab.root.getByRole("radio", { name: lab.words.noCheck }).first().check();
      await expect(lab.root.locator(".fl-differs").first()).toBeAttached();
      await lab.root.locator(".fl-view").hover({ position: { x: 2, y: 2 } });
      const more = (await lab.root.evaluate(shapes)).filter((it) => !HELP.test(it.what));
      expect(below(more, SHAPE)).toEqual([]);
      expect(below(await written(page), TEXT)).toEqual([]);
    });

    test("so does what is said about lines and answers", async ({ page }) => {
      await page.goto(`/${lang}/lab/`);
      const lab = new Timeline(page, lang);
      await paste(lab.text, SLIPS);
      await expect(lab.root.locator(".fl-lines li")).toHaveCount(2);
      expect(below(await written(page), TEXT)).toEqual([]);
      await paste(lab.text, `${SLIPS}0s A pause 1s\nA pasue\n`);
      await expect(lab.root.locator(".fl-problem").first()).toBeVisible();
      // The diagram is outdated then, and drawn faintly.
      const beside = (await written(page)).filter((it) => !it.what.startsWith("text"));
      expect(below(beside, TEXT)).toEqual([]);
      for (const [lesson, item, answer] of [["02-timeline", "renewed-and-checked", "fresh"], ["01-two-executors", "slow-supplier", "runs-on"]] as const) {
        const asked = await question(page, `/${lang}/${lesson}/`, item);
        await asked.locator(`input[value=${answer}]`).check();
        await asked.locator("button[type=submit]").click();
        await expect(asked.locator("[data-right]")).toBeVisible();
        expect(below(await written(page), TEXT)).toEqual([]);
      }
      for (const path of ["/", `/${lang}/`]) {
        await page.goto(path);
        expect(below(await written(page), TEXT)).toEqual([]);
      }
    });

    test("fields have an edge, and the focus is seen on everything that can have it", async ({ page }) => {
      const lab = await openScene(page, lang);
      await lab.show("more");
      const edges = await lab.root.locator("input[type=number], select").evaluateAll((all) =>
        all.filter((it) => it.getClientRects().length > 0).map((it) => {
          const box = (it.parentElement as Element).closest(".fl-chosen-part, .fl") as Element;
          return { what: it.className || it.tagName, colour: getComputedStyle(it).borderTopColor, ground: getComputedStyle(box).backgroundColor };
        }),
      );
      expect(edges.length).toBeGreaterThanOrEqual(4);
      for (const { what, colour, ground } of edges) {
        expect(culori.wcagContrast(parsed(colour), parsed(ground)), what).toBeGreaterThanOrEqual(SHAPE);
      }
      // After a key press, the browser shows focus rings.
      await page.keyboard.press("Shift");
      const places = ["a", "button:enabled", ".fl-switch input", "input[type=number]", "select", ".cm-content", "summary", ".fl-grip", ".fl-start", ".fl-playhead", ".fl-scroll"];
      for (const place of places) {
        const it = page.locator(place === "a" ? "main a" : `fencelab-timeline ${place}`).locator("visible=true").first();
        await it.focus();
        const ring = await it.evaluate((at) => {
          const shown = at.matches(".fl-switch input") ? at.nextElementSibling : ((at.getRootNode() as Partial<ShadowRoot>).host ?? at);
          const reach = at.querySelector(".fl-reach");
          const style = getComputedStyle(reach ?? (shown as Element));
          let ground = "";
          for (let up: Element | null = (shown as Element).parentElement; up && !ground; up = up.parentElement) {
            const { backgroundColor } = getComputedStyle(up);
            if (up !== shown && !/^(transparent|rgba\(.*, 0\))$/.test(backgroundColor)) ground = backgroundColor;
          }
          return reach
            ? { colour: style.stroke, width: Number.parseFloat(style.strokeWidth), ground }
            : { colour: style.outlineColor, width: style.outlineStyle === "none" ? 0 : Number.parseFloat(style.outlineWidth), ground };
        });
        expect(ring.width, place).toBeGreaterThanOrEqual(2);
        expect(culori.wcagContrast(parsed(ring.colour), parsed(ring.ground)), place).toBeGreaterThanOrEqual(SHAPE);
      }
    });

    test("the colours that mean most are far apart for everybody, and a verdict's sign has its own shape", async ({ page }) => {
      const lab = await openScene(page, lang);
      await lab.show("more");
      const difference = culori.differenceCiede2000();
      // Readers must never confuse a good outcome with harm, or the first two workers.
      for (const pair of [["--good", "--warm"], ["--worker-0", "--worker-1"]]) {
        const colours = await lab.root.evaluate((root, names) => names.map((name) => getComputedStyle(root).getPropertyValue(name)), pair);
        for (const [eyes, filter] of Object.entries(EYES)) {
          const [one, other] = colours.map((colour) => filter(parsed(colour))) as [culori.Color, culori.Color];
          expect(difference(one, other), `${pair.join(" and ")}, ${eyes}`).toBeGreaterThanOrEqual(APART);
        }
      }
      const signs = await lab.root.locator(".fl-kept .fl-sign, .fl-broken .fl-sign, .fl-seen .fl-sign").evaluateAll((all) =>
        all.map((it) => {
          const style = getComputedStyle(it);
          return [style.borderTopLeftRadius, style.transform === "none", style.backgroundColor === "rgba(0, 0, 0, 0)"].join();
        }),
      );
      expect(new Set(signs).size).toBe(3);
    });
  });
}
