// The oldest browsers of docs/browsers.md, and older ones. Chromium plays them, with features taken away.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, type Locator, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { LANGS, question, Timeline, WORDS } from "./lesson";

const MINIMUMS = "safari16,ios16,chrome105,firefox121";
const ESBUILD = fileURLToPath(new URL("../node_modules/.bin/esbuild", import.meta.url));
const TOO_OLD = { zh: "浏览器版本太旧", en: "This browser is too old" };

// esbuild would rewrite `\p{sc=Han}`, which all of them have had for years.
const OPTIONS = ["--supported:regexp-unicode-property-escapes=true", "--log-level=error"];

const rewritten = (input: string, loader: "js" | "css", target: string): string =>
  execFileSync(ESBUILD, [`--loader=${loader}`, `--target=${target}`, ...OPTIONS], { input, encoding: "utf8" });

const seedOf = (page: Page): Locator => page.locator("fencelab-timeline[name=seed]");
const notice = (page: Page): Promise<string> =>
  page.locator("main").evaluate((it) => getComputedStyle(it, "::before").content);

// A browser skips what it doesn't know, so these features get unknown names.
async function withoutStyles(page: Page, features: RegExp): Promise<void> {
  await page.route(/\.css$|\/02-timeline\/$/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replace(features, "$&-unknown") });
  });
}

// As Safari 15 does under our own policy: it doesn't know 'wasm-unsafe-eval'.
async function withoutPermission(page: Page): Promise<void> {
  await page.route("**/02-timeline/", async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replace("'wasm-unsafe-eval'", "") });
  });
}

test("no script or style needs a newer syntax than the oldest browsers have", async ({ request }) => {
  test.slow();
  const text = async (path: string): Promise<string> => (await request.get(`/${path}`)).text();
  const named = (text: string): string[] =>
    [...text.matchAll(/(?:assets|\.)\/([\w-]+-[A-Z\d]{8}\.(?:js|css))"/g)].map((it) => `assets/${it[1]}`);
  const files = new Set(["sw.js", "embed.js", ...named(await text("en/"))]);
  for (const path of files) {
    const source = await text(path);
    for (const more of named(source)) files.add(more);
    if (path.endsWith(".js")) {
      expect(
        rewritten(source, "js", MINIMUMS) === rewritten(source, "js", "esnext"),
        `${path} needs no rewriting`,
      ).toBe(true);
      continue;
    }
    const lines = new Set(rewritten(source, "css", "esnext").split("\n"));
    expect(
      rewritten(source, "css", MINIMUMS)
        .split("\n")
        .filter((line) => !lines.has(line)),
      "what esbuild would add",
    ).toEqual([]);
    expect(source.match(/[\d.]+r?lh\b|color-mix\(|light-dark\(/g), "values that esbuild leaves as they are").toBeNull();
  }
  expect([...files].join(), "parts that are loaded later are checked, too").toMatch(/\.css.*search-/);
});

test("without checkVisibility, the focus stays in a question", async ({ page }) => {
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(error.message));
  await page.addInitScript(() => Reflect.deleteProperty(Element.prototype, "checkVisibility"));
  const asked = await question(page, "/en/embed/02-timeline/asked-first/", "asked-first");
  await asked.locator("input[value=b-is-safe]").check();
  await asked.getByRole("button", { name: "Check", exact: true }).press("Enter");
  await expect(asked.locator(".fl-feedback-part")).toBeFocused();
  expect(errors).toEqual([]);
});

test("without ClipboardItem, a link is copied", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-write"]);
  await page.addInitScript(() => Reflect.deleteProperty(window, "ClipboardItem"));
  const lab = await Timeline.open(page, "en");
  await lab.copyLink();
  await expect(lab.root.locator(".fl-lab-menu .fl-share-said")).toHaveText("The link is copied.");
});

test("a current browser isn't told to update", async ({ page }) => {
  await page.goto("/en/glossary/");
  expect(await notice(page)).toBe("none");
});

for (const lang of LANGS) {
  test(`${lang}: Safari 15 is told to update, and not to change a policy`, async ({ page }) => {
    await withoutStyles(page, /container-type/g);
    await withoutPermission(page);
    await page.goto(`/${lang}/02-timeline/`);
    const seed = seedOf(page);
    await seed.scrollIntoViewIfNeeded();
    await expect(seed.locator("> .fl-note")).toContainText(TOO_OLD[lang]);
    await expect(page.getByText("wasm-unsafe-eval")).toHaveCount(0);
    await expect(seed.locator(".fl-svg")).toBeVisible();
    await expect(seed.locator("[data-outcome]")).toHaveText(WORDS[lang].inLesson.refused);
    expect(await notice(page)).toContain(TOO_OLD[lang]);
  });
}

test("a browser that knows neither layers nor our scripts shows the same picture", async ({ page }) => {
  const colours = (): Promise<string[]> =>
    seedOf(page)
      .locator(".fl-svg *")
      .evaluateAll((all) => all.map((it) => getComputedStyle(it)).map(({ fill, stroke }) => fill + stroke));
  await page.route("**/assets/*.js", (route) => route.abort());
  await page.goto("/zh/02-timeline/");
  const current = await colours();
  expect(new Set(current).size).toBeGreaterThan(5);
  await withoutStyles(page, /@layer|revert-layer|container-type|:has(?=\()/g);
  await page.reload();
  expect(await colours()).toEqual(current);
  await expect(seedOf(page).locator(".fl-svg")).toBeVisible();
  await expect(page.locator(".unstyled")).toBeHidden();
  await expect(page.locator("main > .fl-note-scripts")).toHaveCSS("display", "none");
  expect(await notice(page)).toContain(TOO_OLD.zh);
});

test("where WebAssembly is turned off, that is said, and no policy is blamed", async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, "WebAssembly"));
  await page.goto("/en/02-timeline/");
  await seedOf(page).scrollIntoViewIfNeeded();
  await expect(seedOf(page).locator("> .fl-note")).toContainText("WebAssembly is turned off in this browser");
  await expect(seedOf(page).locator(".fl-svg")).toBeVisible();
});
