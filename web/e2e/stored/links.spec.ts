// Stored links open their levels, programs, scripts and stories.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { expect } from "@playwright/test";
import levelLinks from "../../../tests/stored/links/aae5069.json" with { type: "json" };
import sqlLinks from "../../../tests/stored/links/c7b2835c.json" with { type: "json" };
import draftLinks from "../../../tests/stored/links/334499e7.json" with { type: "json" };
import assumedLinks from "../../../tests/stored/links/887b4642.json" with { type: "json" };
import { check } from "../challenge";
import { shownAssumptions } from "./assumptions";
import { samplePath, wakeChallenge, wakeLevel } from "./samples";
import { test } from "../course";
import { Timeline, unfoldControls } from "../lesson";
import { press } from "../level";

test.describe("aae5069", () => {
  test("links replay a level's break, and open a program", async ({ page }) => {
    for (const link of levelLinks.levels) {
      await page.goto(link);
      const level = await wakeLevel(page);
      const actions = Number(/#order=(\d+)/.exec(link)?.[1]);
      for (let shown = 0; shown < actions; shown += 1) await press(level, "next");
      await expect(level.locator(".fl-must")).toHaveAttribute("data-broken");
    }
    await page.goto(levelLinks.program.link);
    await expect(page.locator(".fl-text")).toHaveValue(levelLinks.program.text);
  });
});

test.describe("c7b2835c", () => {
  test("links open a script with its assumptions, and a challenge's script", async ({ page }) => {
    for (const { link, file, faults, shortPauses, answer } of sqlLinks.lab) {
      await page.goto(link);
      const script = readFileSync(samplePath(`sql/c7b2835c/${basename(file)}`), "utf8");
      await expect(page.locator("#sql-text")).toHaveValue(script);
      await expect(page.locator("[name=faults]")).toBeChecked({ checked: faults });
      await expect(page.locator("[name=short-pauses]")).toBeChecked({ checked: shortPauses });
      await expect(page.locator(".sql-verdict p")).toHaveAttribute("data-answer", answer);
    }
    await page.goto(sqlLinks.challenge.link);
    const challenge = await wakeChallenge(page);
    await expect(challenge.locator("textarea")).toHaveValue(sqlLinks.challenge.text);
    await check(challenge, "safe");
  });
});

test.describe("334499e7", () => {
  const STORY = readFileSync(samplePath("timeline-files/334499e7/story.tl"), "utf8");

  test("links open a story with its title, question, note and slider", async ({ page, course, baseURL }) => {
    await page.goto(draftLinks.lab);
    await expect(new Timeline(page, "en").text).toHaveValue(STORY);

    const frame = await course.open(`<iframe width="800" height="640" src="${baseURL}${draftLinks.frame}"></iframe>`);
    for (const words of ["A lock isn't enough", "How long can Client 1 be paused?", "stop-the-world"]) {
      await expect(frame.locator(".fl-fig")).toContainText(words);
    }
    await expect(frame.getByRole("slider")).toHaveAttribute("aria-valuenow", "15000");
  });
});

test.describe("887b4642", () => {
  for (const { title, link, text, assumptions, answer } of assumedLinks.lab) {
    test(`a link with ${title} gives its sender's verdict`, async ({ page }) => {
      await page.goto(link);
      const lab = new Timeline(page, "en");
      await expect(lab.editor).toBeAttached();
      await expect(lab.text).toHaveValue(text);
      await lab.button("Try every order").click();
      await expect(page.locator(".fl-tried")).toHaveAttribute("data-answer", answer);
      expect(await shownAssumptions(page)).toEqual(assumptions);
    });
  }

  test("a frame's link has its captions and its assumptions", async ({ page }) => {
    const { link, captions, assumptions, answer } = assumedLinks.frame;
    await page.goto(link);
    const figure = new Timeline(page, "en", "shared-link");
    await expect(figure.root).toHaveAttribute("data-awake");
    for (const caption of captions) await expect(figure.root).toContainText(caption);

    await unfoldControls(figure.root);
    await figure.button("Try to break it").click();
    await expect(page.locator(".fl-tried")).toHaveAttribute("data-answer", answer);
    expect(await shownAssumptions(page)).toEqual(assumptions);
  });
});
