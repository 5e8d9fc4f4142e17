// Opens every kind of page once and checks it in every way: axe, light and dark theme, landmarks, narrow windows,
// wide text spacing, and touch targets.
import { expect, type Page } from "@playwright/test";
import { allFaults, colourFaults, scrollFaults } from "./axe";
import { test } from "./fixtures";
import { hasNoTwin, kinds } from "./kinds";
import { LANGS, resize } from "./lesson";
import { crowded, small } from "./room";
import { sampleIn } from "./sample";

// WCAG 2.2, 1.4.12: text spacing set by the reader.
const SPACING = `* { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important }
p { margin-bottom: 2em !important }`;

async function space(page: Page): Promise<void> {
  await page.evaluate((style) => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(style);
    document.adoptedStyleSheets.push(sheet);
  }, SPACING);
}

// Errors in the landmarks and headings that screen readers navigate by.
function unmarked(): string[] {
  const faults: string[] = [];
  // The lab fills its window, and has the small print in its menu.
  for (const part of ["header.site", "main", "footer.site, .lab .small-print"]) {
    if (document.querySelectorAll(part).length !== 1) faults.push(`there is not one ${part}`);
  }
  for (const nav of document.querySelectorAll("nav:not([aria-label])")) faults.push(`a nav without a name: ${nav.textContent}`);
  let last = 0;
  for (const heading of document.querySelectorAll("h1, h2, h3, h4, h5, h6")) {
    if (!heading.checkVisibility()) continue;
    const level = Number(heading.tagName.slice(1));
    if (level > last + 1) faults.push(`“${heading.textContent}” leaves out a level`);
    last = level;
  }
  return faults;
}

// What a theme sets besides variables that hold a colour. While that's nothing, only axe's rules about colours can
// find something else in the dark.
function moreThanColours(): string[] {
  const settings = (rule: CSSRule | CSSStyleSheet, isInTheme: boolean): string[] => {
    const isThemed = isInTheme || ("media" in rule && String(rule.media).includes("prefers-color-scheme"));
    const style = isThemed && "style" in rule ? (rule.style as CSSStyleDeclaration) : undefined;
    const own = [...(style ?? [])].filter((name) => !name.startsWith("--") || !CSS.supports("color", style?.getPropertyValue(name) ?? ""));
    const inner = "cssRules" in rule ? [...rule.cssRules] : [];
    return [...own, ...inner.flatMap((it) => settings(it, isThemed))];
  };
  return [...document.styleSheets].flatMap((sheet) => settings(sheet, false));
}

// Axe takes most of the time, so a page gets all its rules once: in this language in a wide window, and in the other on a
// phone. At the other width, only the length of its texts can make a difference.
const WIDE_LANG = "zh";

for (const lang of LANGS) {
  for (const [kind, open] of sampleIn(lang, Object.entries(kinds(lang)))) {
    test(`${lang}, ${kind}: axe finds nothing, everything has room at any width, and is large enough to be hit`, async ({ page, tab }) => {
      test.slow();
      await open(page);
      await expect(page.locator("html")).toHaveAttribute("lang", hasNoTwin(kind) ? /./ : new RegExp(`^${lang}`));
      expect.soft(await page.evaluate(unmarked), "landmarks").toEqual([]);
      expect.soft(await page.evaluate(moreThanColours), "the dark theme only changes colours").toEqual([]);
      expect.soft(await (lang === WIDE_LANG ? allFaults(page) : scrollFaults(page)), "wide").toEqual([]);
      await page.emulateMedia({ colorScheme: "dark" });
      expect.soft(await colourFaults(page), "dark").toEqual([]);
      await page.emulateMedia({ colorScheme: "light" });

      // A window of 1,280 pixels at 200% zoom.
      await resize(page, 640, 400);
      expect.soft(await page.evaluate(crowded, false), "640 pixels wide").toEqual([]);
      await resize(page, 320, 640);
      expect.soft(await page.evaluate(crowded, false), "320 pixels wide").toEqual([]);

      await tab.setTouch(true);
      await page.waitForFunction(() => matchMedia("(pointer: coarse)").matches);
      expect.soft(await (lang === WIDE_LANG ? scrollFaults(page) : allFaults(page)), "on a phone").toEqual([]);
      await resize(page, 390, 780);
      expect.soft(await page.evaluate(small), "too small for a finger").toEqual([]);

      await tab.setTouch(false);
      await space(page);
      await resize(page, 390, 900);
      expect.soft(await page.evaluate(crowded, true), "with wide text spacing").toEqual([]);
    });
  }
}

test("axe is asked in earnest: a button without a name, a pale text and a scroller that takes no focus are found", async ({ page }) => {
  await page.goto("/en/glossary/");
  await page.evaluate(() => {
    const text = document.createElement("p");
    text.textContent = "pale";
    text.style.color = "#bbb";
    document.querySelector("main")?.append(document.createElement("button"), text);
  });
  expect((await allFaults(page)).map((it) => it.split(" ")[0]).sort()).toEqual(["button-name", "color-contrast"]);
  await page.locator("h1").evaluate((heading) => Object.assign(heading.style, { width: "20px", overflow: "auto", whiteSpace: "nowrap" }));
  expect(await scrollFaults(page)).toEqual(["scrollable-region-focusable at h1"]);
});

test("a text that is too dark for the dark theme, and a theme that changes more than colours, are found", async ({ page }) => {
  await page.goto("/en/glossary/");
  await page.evaluate(() => {
    document.querySelector("h1")?.style.setProperty("color", "#333");
    document.styleSheets[0]?.insertRule("@media (prefers-color-scheme: dark) { nav { --gap: 0px; --edge: #fff; display: none } }");
  });
  expect(await allFaults(page)).toEqual([]);
  await page.emulateMedia({ colorScheme: "dark" });
  expect(await colourFaults(page)).toEqual(["color-contrast at h1"]);
  expect((await page.evaluate(moreThanColours)).sort()).toEqual(["--gap", "display"]);
});

test("axe looks into frames", async ({ page }) => {
  await page.goto("/en/teach/#embed");
  const island = page.frameLocator(".preview iframe").locator("[data-awake]");
  await island.evaluate((it) => it.after(document.createElement("button")));
  expect(await allFaults(page)).toEqual([expect.stringMatching(/^button-name at .*iframe/)]);
});

test("a missing landmark and a heading that leaves out a level are found", async ({ page }) => {
  await page.goto("/en/glossary/");
  expect(await page.evaluate(unmarked)).toEqual([]);
  await page.evaluate(() => {
    document.querySelector("footer.site")?.remove();
    document.querySelector("main")?.append(document.createElement("h6"), document.createElement("nav"));
    for (const it of document.querySelectorAll("h6")) it.textContent = "deep";
  });
  expect((await page.evaluate(unmarked)).length).toBe(3);
});
