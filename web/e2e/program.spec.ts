// Programs in the lab: writing them, keeping them, and passing them on.
import { expect } from "@playwright/test";
import { readFileSync } from "node:fs";
import { encode } from "../loader/link/codec";
import { paste } from "./editor";
import { test } from "./fixtures";
import { Timeline } from "./lesson";

const STOCK = readFileSync(new URL("../../tests/cases/programs/check-stock.broken.tl", import.meta.url), "utf8");
const link = (name: string): string => encode({ name, state: { text: STOCK } }) ?? "";

test("the editor marks, fixes and completes a program", async ({ page }) => {
  const { root, text, headline } = await Timeline.open(page, "zh");
  await paste(text, STOCK.replace("release", "relaese"));
  await expect(root.locator(".cm-lintRange-error")).toHaveText("relaese");
  await root.locator(".fl-fix button").press("Enter");
  await expect(text).toHaveValue(STOCK);
  await expect(headline).toContainText("依次执行");
  await page.keyboard.type("\nif den");
  await root.getByRole("option", { name: /^denied/ }).click();
  await expect(text).toHaveValue(/\n {2}if denied/);
});

test("the editor links to the syntax, whose examples open in the lab", async ({ page, context }) => {
  const { root } = await Timeline.inLesson(page, "zh");
  const [syntax] = await Promise.all([context.waitForEvent("page"), root.locator(".fl-lab-foot a").click()]);
  await expect(syntax.getByRole("heading", { level: 1 })).toHaveText("语法参考");
  await syntax.getByRole("link", { name: "在演练场中打开" }).nth(1).click();
  await expect(new Timeline(syntax, "zh").text).toHaveValue(/worker A, B:/);
});

test("nothing in the picture changes a program, and the store's switch does", async ({ page }) => {
  const { root, text, words } = await Timeline.open(page, "en");
  await paste(text, STOCK);
  await root.locator(".fl-svg").click({ position: { x: 300, y: 12 } });
  await root.locator("[data-stop]").first().focus();
  for (const key of ["Space", "ArrowRight", "Enter", "Delete", "d"]) await page.keyboard.press(key);
  await expect(text).toHaveValue(STOCK);
  await root.getByRole("radio", { name: words.noCheck }).check();
  await expect(text).toHaveValue(STOCK.replace("token >= seen", "any"));
});

test("the order that breaks a program is shown in its picture, with each worker's line as it goes on", {
  tag: "@journey",
}, async ({ page }) => {
  const lab = await Timeline.open(page, "en");
  await paste(lab.text, STOCK);
  await lab.button(lab.words.explore).click();
  await expect(lab.headline).toHaveAttribute("data-impact", "harm");
  const marked = new Set<string>();
  await lab.root.getByRole("slider", { name: "Playhead" }).press("Home");
  for (let step = 0; step < 8; step += 1) {
    await lab.button("Next event").click();
    for (const line of await lab.root.locator(".cm-line[data-result]").all())
      marked.add(`${await line.getAttribute("data-result")} ${await line.textContent()}`);
  }
  expect([...marked]).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/◂ B +acquire/),
      expect.stringMatching(/◂ A ◂ B +read/),
      expect.stringMatching(/◂ A +write -1/),
    ]),
  );
  await lab.button("To the end").click();
  await lab.button("See a normal run").click();
  await expect(lab.headline).toContainText("proves nothing");
  await expect(lab.text).toHaveValue(STOCK);
});

test("a link opens a program in the lab, in a lesson and in a frame's page", async ({ page }) => {
  for (const path of [`lab/${link("lab")}`, `02-timeline/${link("seed")}`, `embed/${link("lab")}`]) {
    await page.goto(`/en/${path}`);
    await expect(page.locator("[data-program] textarea")).toHaveValue(STOCK);
  }
});

test("a program is saved as its text, and as the picture and trace of its run", async ({ page }) => {
  const lab = await Timeline.open(page, "en");
  await paste(lab.text, STOCK);
  await lab.show("share");
  for (const [format, part] of Object.entries({ tl: STOCK, svg: ">Stock<", trace: "Stock", json: '"events"' })) {
    const [file] = await Promise.all([
      page.waitForEvent("download"),
      lab.root.locator(`[data-export=${format}]`).click(),
    ]);
    expect(readFileSync(await file.path(), "utf8")).toContain(part);
  }
});

test("the verdicts begin with each goal", async ({ page }) => {
  const lab = await Timeline.open(page, "en");
  const { root, text } = lab;
  await lab.show("more");
  await paste(text, 'store S = "0"\nworker A, B:\n  write +1\nalways S <= 1\nalways S >= 0\nfinally S = 3\n');
  await expect(root.locator("[data-goal]")).toHaveText([
    /S <= 1.*missed.*S is 2/,
    /S >= 0.*met in this run/,
    /S = 3.*missed/,
  ]);
});

test("the picture of a long text names its first error", async ({ page }) => {
  const { root, text } = await Timeline.open(page, "en");
  await page.setViewportSize({ width: 360, height: 640 });
  await paste(text, `lokc M\n${STOCK}${"\n".repeat(20)}`);
  await expect(root.locator(".fl-headline")).toContainText("Line 1");
  await expect(root.locator(".fl-headline")).toHaveAttribute("data-impact", "nothing");
});
