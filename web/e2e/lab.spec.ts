// "Open" in the lab: one list of drafts and examples, which never loses a text.
import { readdirSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { paste } from "./editor";
import { test } from "./fixtures";
import { LANGS, Timeline, type Lang, openEntry, openList } from "./lesson";

const WORDS = {
  zh: { lab: "演练场", gap: "首次写入前的空档", unknown: "这里没有" },
  en: { lab: "Lab", gap: "The gap before the first write", unknown: "is not here" },
} as const;

const FOLDERS = ["truths", "misconceptions", "incidents"].map((name) => ({
  name,
  files: readdirSync(new URL(`../../tests/timelines/${name}`, import.meta.url)).filter((file) => file.endsWith(".tl")),
}));

async function open(page: Page, lang: Lang, hash = ""): Promise<Timeline> {
  await page.goto(`/${lang}/lab/${hash}`);
  await expect(page.locator("fencelab-timeline[data-awake]")).toBeVisible();
  return new Timeline(page, lang);
}

for (const lang of LANGS) {
  const words = WORDS[lang];

  test(`${lang}: the header leads to the lab, in a lesson through its menu`, async ({ page }) => {
    for (const path of [`/${lang}/`, `/${lang}/02-timeline/`]) {
      await page.goto(path);
      if (path.includes("02-")) await page.locator(".menu summary").click();
      await page.locator("header").getByRole("link", { name: words.lab, exact: true }).click();
      await expect(page).toHaveURL(new RegExp(`/${lang}/lab/$`));
      await expect(page.getByRole("heading", { level: 1 })).toHaveText(words.lab);
    }
    await page.goto(`/${lang}/`);
    await page.locator("main").getByRole("link", { name: words.lab, exact: true }).click();
    await expect(page).toHaveURL(new RegExp(`/${lang}/lab/$`));
  });

  test.describe(`${lang}, without JavaScript`, () => {
    test.use({ javaScriptEnabled: false });
    test("the shelf can be read, and a link leads to its entry", async ({ page }) => {
      await page.goto(`/${lang}/lab/#start=truths/01-gap.bites`);
      const entry = page.locator("li[id='start=truths/01-gap.bites']");
      await expect(entry).toContainText(words.gap);
      await expect(entry).toBeInViewport();
      await expect(page.locator("fencelab-timeline pre")).toContainText("A pause 18s");
      await page.goto(`/${lang}/lab/`);
      await expect(page.locator(".fl-figure .fl-svg")).toBeInViewport({ ratio: 1 });
    });
  });

  test.describe(`${lang}, 320 pixels wide`, () => {
    test.use({ viewport: { width: 320, height: 780 }, hasTouch: true, isMobile: true });
    test("the page is not wider than the screen, and a tap opens", async ({ page }) => {
      const lab = await open(page, lang);
      await page.locator("[name=open]").tap();
      await page.locator("#truths summary").tap();
      await page.getByRole("link", { name: words.gap }).tap();
      await expect(lab.text).toHaveValue(new RegExp(words.gap));
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
    });
  });
}

test("everything is in the list, and opens as one change", async ({ page }) => {
  const lab = await open(page, "zh");
  const list = await openList(page);
  for (const { name, files } of FOLDERS) {
    const found = await list.locator(`details#${name} li > a`).evaluateAll((all) => all.map((it) => it.getAttribute("href")));
    expect(found.sort()).toEqual(files.map((file) => `#start=${name}/${file.replace(/\.tl$/, "")}`).sort());
  }
  const before = await lab.text.inputValue();
  await list.locator("#truths summary").click();
  await list.getByRole("link", { name: WORDS.zh.gap }).click();
  await expect(lab.text).toHaveValue(new RegExp(`^# ${WORDS.zh.gap}\nlock`));
  await expect(lab.headline).toHaveAttribute("data-outcome", "let-in");
  await lab.button(lab.words.undo).click();
  await expect(lab.text).toHaveValue(before);
  await lab.button(lab.words.redo).click();
  await expect(lab.text).toHaveValue(/A write "late"/);
});

test("a search narrows the list, and says how much is left", async ({ page }) => {
  await open(page, "zh");
  const list = await openList(page);
  const [field, items] = [list.getByRole("searchbox"), list.locator("li:visible")];
  await field.fill("kafka");
  await expect(items).toHaveCount(3);
  await expect(list.getByRole("status")).toContainText("3");
  await field.fill("kafka nothing");
  await expect(items).toHaveCount(0);
  await expect(list.getByRole("status")).toContainText("0");
  // Searching for a name in the other language works, too.
  await field.fill(WORDS.en.gap);
  await expect(items).toHaveCount(1);
  await field.fill("FOR UPDATE SKIP LOCKED");
  await list.locator("#sql a").click();
  await expect(page.locator("#sql-text")).toHaveValue(/SKIP LOCKED/);
  await openEntry(page, "start=blank");
  await expect(new Timeline(page, "zh").headline).toHaveAttribute("data-outcome", "no-writes");
});

test("an incident keeps its source, and one can start from blank", async ({ page }) => {
  const lab = await open(page, "zh");
  await openEntry(page, "start=incidents/b14-refused-retry.without");
  await expect(lab.text).toHaveValue(/https:\/\/github\.com\/apache\/kafka\/pull\/21176/);
  await openEntry(page, "start=blank");
  await expect(lab.text).toHaveValue(/^lock .*\nstore .*\nclient A\nclient B\n\n$/);
  await expect(lab.headline).toHaveAttribute("data-outcome", "no-writes");
  await expect(lab.root.locator(".fl-svg")).toBeVisible();
});

test("a link to a starting point opens it once; a reload keeps what became of it", async ({ page }) => {
  const lab = await open(page, "en", "#start=misconceptions/08-equality");
  await expect(lab.text).toHaveValue(/tokens uuid/);
  await expect(page).toHaveURL(/\/en\/lab\/$/);
  await paste(lab.text, `${await lab.text.inputValue()}# mine\n`);
  await page.reload();
  await expect(lab.text).toHaveValue(/tokens uuid[^]*# mine/);
  await page.evaluate(() => (location.hash = "#start=truths/01-gap.bites"));
  await expect(lab.text).toHaveValue(/A write "late"/);
  await lab.button("Undo").click();
  await expect(lab.text).toHaveValue(/# mine/);
});

test("the reader's own text becomes a draft when a link opens another, and can be opened and deleted", async ({ page }) => {
  const lab = await open(page, "en");
  const own = 'title "My outage"\nlock Mine\n';
  await paste(lab.text, own);
  for (const anchor of ["start=truths/01-gap.bites", "case=cron", "start=blank"]) {
    await page.goto(`/en/lab/?${anchor}#${anchor}`);
    await expect(page).not.toHaveURL(/#/);
    await expect(lab.text).not.toHaveValue(own);
  }
  await expect(lab.text).toHaveValue(/client B/);
  const list = await openList(page);
  await expect(list.locator("#edited a")).toHaveText([/^My outage/]);
  await list.locator("#edited a").click();
  await expect(lab.text).toHaveValue(own);
  await openList(page);
  page.once("dialog", (question) => void question.accept());
  await list.getByRole("button", { name: "Delete “My outage”" }).click();
  await expect(list.locator("#edited")).toHaveCount(0);
});

test("by keyboard: search, open, and be back at the button", { tag: "@journey" }, async ({ page }) => {
  const lab = await open(page, "en");
  await page.locator("[name=open]").press("Enter");
  await expect(page.getByRole("searchbox")).toBeFocused();
  await page.keyboard.type(WORDS.en.gap);
  await page.getByRole("link", { name: WORDS.en.gap }).press("Enter");
  await expect(lab.text).toHaveValue(/A write "late"/);
  await expect(page.locator("[name=open]")).toBeFocused();
});

test("the anchors of the list and of its sections open it there", async ({ page }) => {
  await open(page, "en", "#incidents");
  await expect(page.locator("dialog #incidents a").first()).toBeInViewport();
  await page.locator('dialog .ways a[href="#syntax"]').click();
  await expect(page.locator("dialog #syntax a").first()).toBeInViewport();
});

test("an unknown starting point is said in words", async ({ page }) => {
  const lab = await open(page, "en", "#start=%E0<b>");
  await expect(page.locator(".fl-note-start")).toContainText(WORDS.en.unknown);
  await expect(lab.text).toHaveValue(/pause 18s/);
});

test("when the texts do not come, there is a note and another try", async ({ page }) => {
  let broken = true;
  await page.route("**/examples.json", (route) => (broken ? route.fulfill({ status: 503 }) : route.continue()));
  const lab = await open(page, "en", "#start=truths/01-gap.bites");
  await expect(page.locator(".fl-note-start")).toContainText("could not be loaded");
  broken = false;
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(lab.text).toHaveValue(/A write "late"/);
});
