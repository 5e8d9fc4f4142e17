// "Edit" puts the lab's editor in a figure's place, without leaving the lesson.
import { expect, type Locator, type Page } from "@playwright/test";
import { allFaults } from "./axe";
import { paste, putCaretAfter } from "./editor";
import { test } from "./fixtures";
import { LANGS, question, Timeline, uncover, wake } from "./lesson";
import { sampleIn } from "./sample";

test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

async function edit(figure: Locator): Promise<void> {
  await figure.scrollIntoViewIfNeeded();
  await figure.locator(".fl-edit").tap();
  await expect(figure.locator(".cm-content")).toBeAttached();
}

async function editSeed(page: Page): Promise<Timeline> {
  await page.goto("/en/02-timeline/");
  const figure = new Timeline(page, "en", "seed");
  await edit(figure.root);
  return figure;
}

test("an edit starts from the figure's state, outlasts the editor, and is one tap from the story", async ({ page }) => {
  await page.goto("/en/02-timeline/");
  const figure = new Timeline(page, "en", "seed");
  await wake(page, "fencelab-timeline");
  await figure.root.getByRole("radio", { name: "no check" }).check();
  await edit(figure.root);
  await expect(figure.text).toHaveValue(/store database accepts any/);
  await expect(figure.headline).toHaveText(figure.words.inFigure.overwritten);
  await expect(figure.button("Done")).toBeInViewport();
  expect(await allFaults(page)).toEqual([]);

  await figure.root.getByRole("spinbutton", { name: "Length of a lease" }).fill("60");
  await page.keyboard.press("Enter");
  await expect(figure.text).toHaveValue(/\n6s +A write.*\n60s +B acquire/);
  await expect(figure.root.locator(".fl-moved")).toContainText("B acquire to 60s");
  await figure.button("Done").tap();
  await expect(figure.button("Edit")).toBeFocused();
  await expect(figure.headline).toHaveText(figure.words.inOrder);
  await expect(page).toHaveURL("/en/02-timeline/");

  await figure.button("Reset").tap();
  await expect(figure.headline).toHaveText(figure.words.inLesson.refused);
  await page.reload();
  await wake(page, "fencelab-timeline[name=seed]");
  await edit(figure.root);
  await expect(figure.text).toHaveValue(/lease 10s/);
  await figure.button("Your last version").tap();
  await expect(figure.text).toHaveValue(/lease 60s/);
});

test("the editor's Reset keeps the reader's last version, and so does undoing a change", async ({ page }) => {
  const figure = await editSeed(page);
  const story = await figure.text.inputValue();
  const own = `${story}# mine\n`;
  await paste(figure.text, own);
  await figure.button("Reset").tap();
  await expect(figure.text).toHaveValue(story);
  await expect(figure.button("Your last version")).toBeInViewport({ ratio: 1 });

  await editSeed(page);
  await paste(figure.text, `${story}# a slip\n`);
  await figure.button("Undo").tap();
  await expect(figure.text).toHaveValue(story);

  await page.reload();
  await wake(page, "fencelab-timeline[name=seed]");
  await figure.button("Your last version").tap();
  await expect(figure.text).toHaveValue(own);
});

test("Reset in a frame's lab keeps the reader's last version", async ({ page }) => {
  await page.goto("/en/embed/02-timeline/seed/");
  const figure = new Timeline(page, "en", "seed");
  await figure.openLab();
  const own = `${await figure.text.inputValue()}# mine\n`;
  await paste(figure.text, own);
  await figure.show("more");
  await figure.button("Reset").tap();
  await expect(figure.text).not.toHaveValue(own);

  await page.reload();
  await figure.button("Your last version").tap();
  await expect(figure.text).toHaveValue(own);
});

test("typing moves no other line, and the offer to ask later takes the verdict's place", async ({ page }) => {
  const figure = await editSeed(page);
  await paste(figure.text, (await figure.text.inputValue()).replace("lease 10s", "lease 60s"));
  await expect(figure.text).toHaveValue(/10s +B acquire/);
  await expect(figure.headline).toHaveCount(0);
  await figure.button("Let B ask at 61s").tap();
  await expect(figure.headline).toHaveText(figure.words.inOrder);
});

test("above a keyboard, the line and the picture stay in view, and closing keeps a half-typed line", async ({
  page,
}) => {
  const figure = await editSeed(page);
  await putCaretAfter(figure.text, '"price 95"\n');
  await expect(figure.root.locator(".fl-lab-foot")).toHaveCSS("position", "static");
  await page.setViewportSize({ width: 390, height: 360 });
  await page.keyboard.type("40s A pasue");
  await expect(figure.headline).toContainText("Line 9");
  for (const part of [figure.headline, figure.root.locator(".fl-svg"), figure.root.locator(".cm-line").last()]) {
    await expect(part).toBeInViewport({ ratio: 0.8 });
  }

  await page.setViewportSize({ width: 390, height: 664 });
  await figure.button("Done").tap();
  await edit(figure.root);
  await expect(figure.text).toHaveValue(/40s A pasue/);
});

test("a question gets Edit with its answer, and an edit changes nothing that it has stored", async ({ page }) => {
  const asked = await question(page, "/en/01-two-executors/", "asleep");
  await expect(asked.locator(".fl-edit")).toHaveCount(0);
  await asked.getByRole("radio").first().check();
  await asked.locator(".fl-buttons button").first().tap();
  await edit(asked);
  const before = await page.evaluate(() => ({ ...localStorage }));
  expect(Object.keys(before)).toContainEqual(expect.stringContaining(":quiz:asleep"));

  await asked.getByRole("spinbutton", { name: "Length of A's pause" }).fill("2");
  await page.keyboard.press("Enter");
  await expect(asked.locator("[data-outcome]")).toHaveAttribute("data-outcome", "in-order");
  expect(await page.evaluate(() => ({ ...localStorage }))).toMatchObject(before);
});

test("the editor of an answered quiz question takes its picture's place", async ({ page }) => {
  const asked = await question(page, "/en/02-timeline/", "renewed-and-checked");
  await expect(asked.locator(".fl-edit")).toHaveCount(0);
  await asked.locator("input[value=fresh]").check();
  await asked.locator("button[type=submit]").tap();
  await asked.locator(".fl-edit").tap();
  await expect(asked.locator(".cm-content")).toContainText("A acquire");
  await expect(asked.locator(".fl-svg:visible")).toHaveCount(1);
});

test("an embedded figure has no Edit", async ({ page }) => {
  await page.goto("/en/embed/02-timeline/seed/");
  await expect(page.getByRole("button", { name: "Play" })).toBeEnabled();
  await expect(page.getByRole("button", { name: "Edit" })).toHaveCount(0);
});

for (const lang of LANGS) {
  test(`${lang}: each figure's editor has the figure's lanes and outcome`, async ({ page }) => {
    const drawn = async (figure: Locator) => ({
      lanes: await figure.locator(".fl-names-part .fl-name:not(.fl-track-name *)").allTextContents(),
      outcome: await figure.locator("[data-outcome]").getAttribute("data-outcome"),
    });
    for (const lesson of sampleIn(lang, ["02-timeline", "04-checking", "06-limits"])) {
      await page.goto(`/${lang}/${lesson}/`);
      await uncover(page);
      await wake(page, "fencelab-timeline");
      const figures = await page.locator("fencelab-timeline").all();
      expect(figures.length).toBeGreaterThan(0);
      for (const figure of figures) {
        const before = await drawn(figure);
        await edit(figure);
        // The editor is drawn for an assumed width until the next frame has measured it.
        await expect.poll(() => drawn(figure)).toEqual(before);
      }
    }
  });
}
