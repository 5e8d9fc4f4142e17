// No editor deletes the only copy of a text, and each keeps its warning in sight while it can't save.
import { expect, type Locator, type Page } from "@playwright/test";
import { openChallenge } from "./challenge";
import { editorOf, paste } from "./editor";
import { test } from "./fixtures";
import { openEntry, question, Timeline } from "./lesson";

const FIGURE_KEY = "fencelab:1:02-timeline:seed";

test.use({ viewport: { width: 390, height: 664 } });

const story = (title: string): string => `# ${title}\nlock L\nstore S\n0s A acquire\n1s A write "a"\n`;
const warning = (page: Page): Locator => page.getByRole("alert").filter({ hasText: "its storage is full" });
const expectWarning = (page: Page): Promise<void> => expect(warning(page)).toBeInViewport({ ratio: 0.95 });

async function store(page: Page, entries: Record<string, string>): Promise<void> {
  await page.goto("/embed.js");
  await page.evaluate((entries) => void Object.assign(localStorage, entries), entries);
}

// Leaves room for about this many characters.
function fillStorage(page: Page, room = 0): Promise<void> {
  return page.evaluate((room) => {
    localStorage.setItem("room", "x".repeat(room));
    for (let length = 2 ** 22; length >= 1; length /= 2) {
      try {
        localStorage.setItem(`filler ${length}`, "x".repeat(length));
      } catch {
        // Half as much may still fit.
      }
    }
    localStorage.removeItem("room");
  }, room);
}

const freeStorage = (page: Page): Promise<void> => page.evaluate(() => localStorage.removeItem(`filler ${2 ** 22}`));

async function expectDrafts(page: Page, titles: string[]): Promise<void> {
  const entries = await page.evaluate(() => Object.entries<string>(localStorage));
  const drafts = entries.filter(([key]) => key.includes(":draft:")).map(([, text]) => text);
  for (const title of titles) expect(drafts.join()).toContain(`# ${title}`);
}

async function editFigure(page: Page): Promise<Timeline> {
  await page.goto("/en/02-timeline/");
  const figure = new Timeline(page, "en", "seed");
  await figure.root.scrollIntoViewIfNeeded();
  await figure.button("Edit").click();
  return figure;
}

test("Edit makes drafts of the reader's version, and of the text that this version has replaced", async ({ page }) => {
  await store(page, { [FIGURE_KEY]: story("last"), [`${FIGURE_KEY}:before`]: story("replaced") });
  await paste((await editFigure(page)).text, story("new"));
  await expectDrafts(page, ["replaced", "last", "new"]);
});

test("the lab in a lesson keeps both texts after Undo", async ({ page }) => {
  await store(page, { [FIGURE_KEY]: story("last"), [`${FIGURE_KEY}:before`]: story("replaced") });
  await page.goto("/en/02-timeline/");
  const lab = new Timeline(page, "en", "seed");
  await lab.root.scrollIntoViewIfNeeded();
  await lab.button("Your last version").click();
  await lab.button("Undo").click();
  await expect(lab.text).toHaveValue(story("replaced"));
  await expectDrafts(page, ["replaced", "last"]);
});

test("an accident's fix leaves a draft of the text that it replaces", async ({ page }) => {
  await page.goto("/en/lab/#case=paused");
  const lab = new Timeline(page, "en");
  const fixes = lab.root.locator(".fl-designs button");
  await expect(fixes.first()).toBeVisible();
  await paste(lab.text, `${await lab.text.inputValue()}# mine\n`);
  await fixes.last().click();
  await expect(lab.text).not.toHaveValue(/# mine/);
  await expectDrafts(page, ["mine"]);
});

test("with full storage, Edit replaces nothing, and warns beyond Done until a save works", async ({ page }) => {
  await store(page, { [`${FIGURE_KEY}:before`]: story("replaced") });
  await fillStorage(page);
  const figure = await editFigure(page);
  await paste(figure.text, story("unsaved"));
  await expectWarning(page);
  expect(await page.evaluate((key) => localStorage.getItem(key), `${FIGURE_KEY}:before`)).toBe(story("replaced"));

  await figure.button("Done").click();
  await expect(figure.button("Edit")).toBeFocused();
  await expectWarning(page);
  await figure.button("Edit").click();
  await expect(figure.text).toHaveValue(story("unsaved"));
  await figure.button("Reset").click();
  await expectWarning(page);

  await freeStorage(page);
  await paste(figure.text, story("new"));
  await expect(warning(page)).toHaveCount(0);
  await expectDrafts(page, ["replaced", "unsaved", "new"]);
});

for (const { path, example } of [
  { path: "/en/lab/", example: "start=blank" },
  { path: "/en/lab/sql/", example: "start=sql/job-queue" },
]) {
  const field = (page: Page): Locator => page.locator("[data-awake] fl-editor > textarea");

  test(`${path}: an unsaved text and its warning outlast a reload and an example`, async ({ page }) => {
    await page.goto(path);
    await fillStorage(page);
    await paste(field(page), story("unsaved"));
    await expectWarning(page);
    await page.reload();
    await expectWarning(page);
    await openEntry(page, example);
    await expect(field(page)).not.toHaveValue(story("unsaved"));
    await expectWarning(page);

    await freeStorage(page);
    await paste(field(page), story("new"));
    await expect(warning(page)).toHaveCount(0);
    await expectDrafts(page, ["unsaved", "new"]);
  });

  test(`${path}: the next tab keeps a text that had no room for its draft`, async ({ page, context }) => {
    const closed = await context.newPage();
    await closed.goto(path);
    await fillStorage(closed, 1_500);
    await paste(field(closed), story("long".repeat(250)));
    await expectWarning(closed);
    await closed.close();

    await page.goto(path);
    await freeStorage(page);
    await paste(field(page), story("new"));
    await expectDrafts(page, ["long", "new"]);
  });
}

test("a challenge's warning is in sight of its script", async ({ page }) => {
  const field = (await openChallenge(page, "en", "sql-price")).root.locator("textarea");
  await fillStorage(page);
  await editorOf(field).pressSequentially("--");
  await expectWarning(page);
});

test("an exercise's second Reset keeps the text that the first has replaced", async ({ page }) => {
  const exercise = await question(page, "/en/embed/01-two-executors/during-the-report/", "during-the-report");
  await exercise.locator("summary").click();
  for (const title of ["first", "second"]) {
    await exercise.getByRole("textbox").fill(story(title));
    await exercise.getByRole("button", { name: "Reset" }).click();
  }
  await expectDrafts(page, ["first"]);
});
