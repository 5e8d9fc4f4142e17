// The diagram explains itself: labels of lines, and a legend of an editor's handles.
import { expect } from "@playwright/test";
import { paste } from "./editor";
import { test } from "./fixtures";
import { Timeline } from "./lesson";

test("labels of the text stand in the picture, in their order", async ({ page }) => {
  for (const width of [360, 1100]) {
    await page.setViewportSize({ width, height: 900 });
    const timeline = await Timeline.open(page, "zh");
    await expect(timeline.root.locator(".fl-label")).toHaveText(["t0", "t1", "t2", "t3", "t4"]);
  }
  const timeline = new Timeline(page, "zh");
  await paste(timeline.text, (await timeline.text.inputValue()).replace("t2  lease", "    lease"));
  await expect(timeline.root.locator(".fl-label")).toHaveText(["t0", "t1", "t3", "t4"]);
});

test("the shapes of the legend are there only while it is open", async ({ page }) => {
  const timeline = await Timeline.open(page, "zh");
  const legend = timeline.root.locator(".fl-legend");
  await expect(legend.locator("svg")).toHaveCount(0);
  await timeline.show("more");
  await expect(legend.locator("dt svg")).toHaveCount(3);
  for (const shape of [".fl-start circle", ".fl-grip circle", ".fl-flip path"]) {
    await expect(legend.locator(shape)).toBeVisible();
  }
  for (const meaning of await legend.locator("dd").all()) await expect(meaning).not.toBeEmpty();
  await timeline.root.locator(".fl-lab-more > summary").click();
  await expect(legend.locator("svg")).toHaveCount(0);
});
