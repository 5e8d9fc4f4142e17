// Release 887b4642 began to keep a self-test's first result, an interview's typed answer, and drafts made by tapping.
import { expect, type Page } from "@playwright/test";
import onSite from "../../../tests/stored/local-storage/887b4642.json" with { type: "json" };
import progress from "../../../tests/stored/progress/887b4642.json" with { type: "json" };
import tab from "../../../tests/stored/session-storage/887b4642.json" with { type: "json" };
import { test } from "../fixtures";
import { openList, Timeline } from "../lesson";
import { button } from "../machines";
import { goOnWithTest } from "./attempts";
import { expectAnswers, expectBeliefs, replaceStored, samplePath, stored, wake } from "./samples";

const { firstResult, retake, lessonAnswers, interview, tapped } = onSite;

async function importProgress(page: Page): Promise<void> {
  await page.goto("/en/review/");
  await page.locator("[data-progress] input").setInputFiles(samplePath("progress/887b4642.json"));
  await expect.poll(() => stored(page)).toMatchObject(progress.kept);
}

const SOURCES = {
  "the browser's storage": (page: Page) => replaceStored(page, onSite.stored),
  "a progress file": importProgress,
};

for (const [source, load] of Object.entries(SOURCES)) {
  test(`${source} has a self-test's first result, and its retake goes on`, async ({ page }) => {
    await load(page);
    await page.goto("/en/self-test/");
    await wake(page.locator("fencelab-quiz"));
    await page.getByRole("button", { name: "See your first result" }).click();
    await expect(page.locator(".fl-standing")).toContainText(`${firstResult.right} of 10`);
    await expectBeliefs(page, firstResult.beliefs);

    await page.getByRole("button", { name: "Back to your latest attempt" }).click();
    await goOnWithTest(page, retake.lastAnswers);
    await expect(page.locator(".fl-standing")).toContainText(`${retake.right} of 10`);
  });

  test(`${source} has a finished lesson after “Try again”, and an interview's answer`, async ({ page }) => {
    await load(page);
    await page.goto("/en/");
    await expect(page.locator('li[data-lesson="02-timeline"]')).toHaveAttribute("data-finished");
    await page.goto("/en/02-timeline/");
    await expectAnswers(page, lessonAnswers);

    await page.goto("/en/08-remember/");
    await wake(page.locator("fencelab-interview"));
    await expect(page.locator(".fl-interview")).toContainText(interview.typed);
    await page.goto("/en/review/");
    await expect(page.locator("[data-missed]")).toHaveCount(interview.pointsLeftOut);
  });

  test(`${source} has its tapped drafts, and a paused worker can still wake up`, async ({ page }) => {
    await load(page);
    await page.goto("/en/lab/");
    const lab = new Timeline(page, "en");
    await lab.showPanel("machines");
    await expect(lab.text).toHaveValue(tapped.paused.text);
    for (const tap of tapped.paused.nextTaps) await button(lab.root, tap).click();
    // A tap also writes the board's clock, which that release kept outside the text.
    await expect(lab.text).toHaveValue(`${tapped.paused.textAfterward}now 14s\n`);
    await expect(lab.headline).toHaveAttribute("data-outcome", tapped.paused.outcomeAfterward);

    // The oldest draft comes last.
    await (await openList(page)).locator("#edited a").last().click();
    await expect(lab.text).toHaveValue(tapped.fenced.text);
    await expect(lab.headline).toHaveAttribute("data-outcome", tapped.fenced.outcome);
  });
}

test("a tab has its own tapped draft", async ({ page }) => {
  await replaceStored(page, onSite.stored);
  await page.evaluate((entries) => void Object.assign(sessionStorage, entries), tab);
  await page.goto("/en/lab/");
  await expect(new Timeline(page, "en").text).toHaveValue(tapped.fenced.text);
});
