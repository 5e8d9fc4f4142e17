// The main use: drag the end of a pause, and watch the verdict and the text follow.
import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { paste } from "./editor";
import { test } from "./fixtures";
import { Timeline } from "./lesson";

test("a drag changes verdict and text under the pointer, and is one undo", async ({ page }) => {
  const timeline = await Timeline.open(page, "zh");
  const { words, headline, text } = timeline;
  await expect(headline).toHaveText(words.refused);
  const before = await text.inputValue();
  await timeline.pause.scrollIntoViewIfNeeded();
  const { x, y, second } = await timeline.grip();

  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 10 * second, y, { steps: 5 });
  await expect(text).toHaveValue(/A pause 20s/);
  await page.mouse.move(x - 25 * second, y, { steps: 10 });
  // The outcome updates during the drag.
  await expect(headline).toHaveText(words.inOrder);
  await expect(headline).toHaveAttribute("data-outcome", "in-order");
  await expect(text).toHaveValue(/A pause 5s/);
  await page.mouse.up();

  await expect(headline).toHaveText(words.inOrder);
  await timeline.button(words.undo).click();
  await expect(text).toHaveValue(before);
  await expect(headline).toHaveText(words.refused);
  await expect(timeline.button(words.undo)).toBeDisabled();
  await timeline.button(words.redo).click();
  await expect(text).toHaveValue(/A pause 5s/);
});

test("without a check B's result is overwritten, and the events are blamed", async ({ page }) => {
  const timeline = await Timeline.open(page, "zh");
  await timeline.root.getByRole("radio", { name: timeline.words.noCheck }).check();
  await expect(timeline.headline).toHaveText(timeline.words.overwritten);
  await expect(timeline.text).toHaveValue(/store S {2}accepts any\n/);
  await timeline.show("more");
  const lost = timeline.root.locator("[data-property=acknowledged-write-lost]");
  await expect(lost).toHaveAttribute("data-holds", "false");
  await expect(timeline.root.locator(".fl-harm")).toHaveCount(1);
  await expect(timeline.root.locator(".fl-blamed")).toHaveCount(2);
});

test("the values at which the outcome changes are exact, and Escape gives up a drag", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await timeline.show("more");
  await expect(timeline.root.locator(".fl-changes")).toHaveText("Outcome changes at 9s (late write accepted), 10.001s (write rejected)");
  const { field } = timeline;
  for (const [value, outcome] of [
    ["8.999", "in-order"],
    ["9", "let-in"],
    ["10", "let-in"],
    ["10.001", "late-refused"],
  ] as const) {
    await field.fill(value);
    await field.press("Enter");
    // Wait for this number before typing the next: the outcome alone may not have changed.
    await expect(timeline.text).toHaveValue(new RegExp(`A pause ${value}s`));
    await expect(timeline.headline).toHaveAttribute("data-outcome", outcome);
  }
  const { x, y, second } = await timeline.grip();
  const before = await timeline.text.inputValue();
  await timeline.pause.focus();
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 5 * second, y, { steps: 5 });
  await expect(timeline.text).not.toHaveValue(before);
  await page.keyboard.press("Escape");
  await expect(timeline.text).toHaveValue(before);
  await page.mouse.up();
  await expect(timeline.text).toHaveValue(before);
});

test("what is being typed into a number stays while everything around it is drawn anew", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  const { field } = timeline;
  await timeline.show("more");
  await timeline.button("Play").click();
  await field.focus();
  await page.keyboard.press("Control+a");
  await page.keyboard.type("12");
  const playhead = timeline.root.getByRole("slider", { name: "Playhead" });
  const at = await playhead.getAttribute("aria-valuenow");
  await expect(playhead).not.toHaveAttribute("aria-valuenow", at ?? "");
  await expect(field).toHaveValue("12");
  await page.keyboard.type(".5");
  await page.keyboard.press("Enter");
  await expect(timeline.text).toHaveValue(/A pause 12.5s/);
  await expect(field).toHaveValue("12.5");
  // An invalid duration is rejected, and the field restores the old one.
  await field.fill("");
  await field.press("Tab");
  await expect(field).toHaveValue("12.5");
});

test("the text and the picture are one thing, and unreadable text keeps the last good picture", { tag: "@journey" }, async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  const text = await timeline.text.inputValue();
  await paste(timeline.text, text.replace("pause 30s", "pause 5s"));
  await expect(timeline.headline).toHaveText(timeline.words.inOrder);
  await paste(timeline.text, text.replace("A pause 30s", "A pasue 5s"));
  await expect(timeline.headline).toHaveText("Line 5 has a mistake, so this is the last picture without one.");
  await expect(timeline.headline).toHaveAttribute("data-outcome", "in-order");
  await expect(timeline.root.locator(".fl-svg.fl-old")).toBeVisible();
  await expect(timeline.root.locator(".cm-lintRange-error")).toHaveText("pasue");
  await expect(timeline.root.locator("[data-code=unknown-action]")).toContainText("Line 5");
  await timeline.button("change to pause").click();
  await expect(timeline.text).toHaveValue(/A pause 5s/);
  await expect(timeline.root.locator(".fl-svg.fl-old")).toHaveCount(0);
});

test("an unmet expectation is marked at its line", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await paste(timeline.text, (await timeline.text.inputValue()).replace("token=42", "token=43"));
  await expect(timeline.root.locator(".cm-line.harm")).toContainText("token=43");
  await expect(timeline.root.locator(".fl-lines li")).toHaveText("Line 7: Expected: the token is 43. Instead: the token is 42.");
});

test("the playhead shows everyone's state at that moment", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await timeline.showPanel("machines");
  await timeline.playhead.focus();
  await page.keyboard.press("Home");
  const machines = timeline.root.locator(".fl-machines");
  // One step is one event, even if several happen at the same time.
  for (let step = 0; step < 3; step += 1) await page.keyboard.press("ArrowRight");
  await expect(machines.locator(".fl-machine-clock b")).toHaveText("11s");
  await expect(machines.locator(".fl-machine-lock[data-changed]")).toContainText("held by B");
  await expect(machines.locator(".fl-machine-counter")).toContainText("43");
  await expect(machines.getByRole("group", { name: "A", exact: true })).toContainText("still sure of its lock");
  await timeline.showPanel("change");
  await timeline.root.getByRole("button", { name: "1s", exact: true }).click();
  await timeline.showPanel("machines");
  await expect(machines).toContainText("held by A");
});

test("a reload loses nothing, and a reset can be undone", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await timeline.field.fill("0");
  await timeline.field.press("Enter");
  await expect(timeline.text).toHaveValue(/A pause 0s/);
  await page.reload();
  const again = new Timeline(page, "en");
  await again.root.scrollIntoViewIfNeeded();
  await expect(again.text).toHaveValue(/A pause 0s/);
  await again.show("more");
  await again.button(again.words.reset).click();
  await expect(again.text).toHaveValue(/A pause 18s/);
  await again.button(again.words.undo).click();
  await expect(again.text).toHaveValue(/A pause 0s/);
});

test("hostile text stays text", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  const evil = "A <img/src=x/onerror=alert(1)>";
  await paste(timeline.text, `lock L\nstore S accepts any\nA write "</textarea><script>x</script>"\n${evil}`);
  await expect(timeline.root.locator(".fl-problems")).toContainText("img");
  await expect(page.locator("img")).toHaveCount(0);
  await paste(timeline.text, 'lock L\nstore S accepts any\nA write "<b>x</b>"\n');
  await expect(timeline.root.locator(".fl-trace")).toContainText("<b>x</b>");
});

test("a number that ends as it began follows the picture again", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await timeline.pause.focus();
  await timeline.field.fill("305");
  await timeline.field.fill("30");
  await timeline.field.press("Tab");
  await timeline.root.getByRole("radio", { name: timeline.words.noCheck }).check();
  await timeline.pause.focus();
  for (const key of ["Space", "Shift+ArrowLeft", "Enter"]) await page.keyboard.press(key);
  await expect(timeline.text).toHaveValue(/A pause 29s/);
  await expect(timeline.field).toHaveValue("29");
});

test("what is changed in a lesson's figure in one tab is seen in the other, and lost in none", async ({ page, context }) => {
  const here = await Timeline.inLesson(page, "en");
  const elsewhere = await context.newPage();
  const there = await Timeline.inLesson(elsewhere, "en");
  const before = await here.text.inputValue();
  await paste(here.text, `${before}# here\n`);
  await expect(there.text).toHaveValue(`${before}# here\n`);
  await paste(there.text, `${before}# here\n# there\n`);
  await expect(here.text).toHaveValue(`${before}# here\n# there\n`);
  await there.show("more");
  await there.button(there.words.reset).click();
  await expect(here.text).toHaveValue(before);
  await here.button(here.words.undo).click();
  await expect(here.text).toHaveValue(`${before}# here\n# there\n`);
});

test("a store can be made to check all that the writes bring, and nothing that they do not", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await paste(timeline.text, readFileSync(new URL("../../lessons/04-checking/several.tl", import.meta.url), "utf8"));
  const offered = timeline.root.locator(".fl-policies input");
  const all = (): Promise<string[]> => offered.evaluateAll((inputs) => inputs.map((it) => (it as HTMLInputElement).value));
  await timeline.button("more").click();
  expect(await all()).toEqual(["any", "token > seen", "token >= seen", "token + operation > seen", "token >= seen + key", "key once", "token = holder"]);
  await timeline.root.locator('.fl-policies input[value="token >= seen + key"]').check();
  await expect(timeline.text).toHaveValue(/accepts token >= seen \+ key/);
  await paste(timeline.text, (await timeline.text.inputValue()).replaceAll(/ operation \d| key "\w+"/g, ""));
  await expect.poll(all).toEqual(["any", "token > seen", "token >= seen", "token >= seen + key", "token = holder"]);
});
