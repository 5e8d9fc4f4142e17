// Checks that the preview images of shared links match their sources: one for the site, drawn from `web/site/link-preview/card.svg`,
// and one for each question, with its title, its verdict and its picture. docs/contributing/testing.md says how to update them.
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { setInOwnFonts } from "./fonts";
import { LANGS } from "./lesson";
import { address, differs } from "./same";
import { sampleIn } from "./sample";

const QUESTIONS = new URL("../../lessons/questions/", import.meta.url);

// What a preview shows of a page.
const CARD = `
  body > :not(main), main > :not(h1, fencelab-timeline), fencelab-timeline ~ fencelab-timeline,
  .fl-result > div, .fl-do, .fl-said, .fl-switch, .fl-foot, .fl-case-steps, .fl-case-caption, .fl-case-numbers { display: none !important }
  html, body { overflow: hidden }
  main.prose { max-width: none; padding: 22px 30px }
  main.prose h1 { max-width: none; margin: 0 0 10px; font: 700 25px/1.25 var(--sans); text-wrap: balance }
  fencelab-timeline { margin: 0 !important; padding: 0 !important; border: 0 !important }
  .fl-fig { display: block !important }
  .fl-result { font-size: 17.6px !important; min-height: 0 }
  .fl-figure { display: flex }
  .fl-figure svg { width: auto; max-width: 100%; max-height: 190px }
`;

test("the site's card shows what its source says", async ({ page }) => {
  const file = (name: string): Buffer => readFileSync(new URL(`../site/link-preview/${name}`, import.meta.url));
  const pictures = [address("image/png", file("card.png")), address("image/svg+xml", file("card.svg"))];
  expect(await differs(page, pictures)).toBeLessThan(0.0001);
});

test.describe("questions", () => {
  test.use({ viewport: { width: 600, height: 315 }, deviceScaleFactor: 2 });
  for (const lang of LANGS) {
    test(`${lang}: each card shows the question, its verdict and its picture`, async ({ page }) => {
      test.slow();
      // The first picture is in the page.
      await page.route(/\.js$/, (route) => route.abort());
      const old: string[] = [];
      for (const name of sampleIn(lang, readdirSync(QUESTIONS))) {
        await page.goto(`/${lang}/questions/${name.replace(/^\d+-/, "")}/`);
        await setInOwnFonts(page);
        await page.evaluate((text) => {
          const sheet = new CSSStyleSheet();
          sheet.replaceSync(text);
          document.adoptedStyleSheets.push(sheet);
        }, CARD);
        const drawn = await page.screenshot();
        const file = new URL(`${name}/${lang}.png`, QUESTIONS);
        if (process.env["UPDATE"]) writeFileSync(file, drawn);
        const kept = existsSync(file) ? readFileSync(file) : undefined;
        const isSame = kept && (await differs(page, [address("image/png", kept), address("image/png", drawn)])) < 0.005;
        if (!isSame) old.push(name);
      }
      expect(old, "to update them: UPDATE=1, see docs/contributing/testing.md").toEqual([]);
    });
  }
});
