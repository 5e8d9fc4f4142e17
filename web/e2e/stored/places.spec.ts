// Embeds of release 887b4642 find their own answers again: by their `place`, or by their page and their order on it.
import { expect } from "@playwright/test";
import pages from "../../../tests/stored/frames/887b4642.json" with { type: "json" };
import { test } from "../fixtures";
import { blockStorageInFrames, HOST, serveAtHost } from "./fixed-host";
import { expectAnswers } from "./samples";

// What's still on its way needs no answer any more.
test.afterEach(({ page }) => page.unrouteAll({ behavior: "ignoreErrors" }));

for (const { title, path, body, isStorageBlocked, stored, scores, answers, firstResult } of pages) {
  test(title, async ({ page, baseURL }) => {
    if (isStorageBlocked) await page.addInitScript(blockStorageInFrames);
    await serveAtHost(page, baseURL, body);
    await page.goto(`${HOST}/embed.js`);
    await page.evaluate((entries) => void Object.assign(localStorage, Object.fromEntries(entries)), stored);
    await page.goto(HOST + path);

    const elements = page.locator("fencelab-figure");
    await expect.poll(() => elements.evaluateAll((all) => all.map((one) => Object(one).score))).toEqual(scores);
    for (const [index, given] of answers.entries()) {
      await expectAnswers(page.locator("iframe").nth(index).contentFrame(), given);
    }
    if (firstResult) {
      const frame = page.frameLocator("iframe");
      await frame.getByRole("button", { name: "See your first result" }).press("Enter");
      await expect(frame.locator(".fl-standing")).toContainText(firstResult);
    }
  });
}
