// The lab is one screen: text and picture are seen together, and a story can be told and shared by tapping.
import { readFileSync } from "node:fs";
import { expect, type Locator } from "@playwright/test";
import { paste, putCaretAfter } from "./editor";
import { test } from "./fixtures";
import { LANGS, Timeline } from "./lesson";
import { button } from "./machines";

async function box(locator: Locator): Promise<{ x: number; y: number; width: number; height: number }> {
  const box = await locator.boundingBox();
  if (!box) throw new Error("it is not drawn");
  return box;
}

for (const lang of LANGS) {
  for (const [width, height] of [
    [1280, 720],
    [390, 780],
  ] as const) {
    test(`${lang}: at ${width} pixels, text and picture are seen together, and the page doesn't scroll`, async ({
      page,
    }) => {
      await page.setViewportSize({ width, height });
      await page.goto(`/${lang}/lab/`);
      const lab = new Timeline(page, lang);
      await lab.showPanel("text");
      for (const part of [
        lab.headline,
        lab.root.locator(".fl-svg"),
        lab.button(lab.words.explore),
        lab.root.locator(".cm-line").nth(4),
      ]) {
        await expect(part).toBeInViewport({ ratio: 0.99 });
      }
      for (const path of ["", "sql/"]) {
        await page.goto(`/${lang}/lab/${path}`);
        await expect(page.locator(".cm-content")).toBeAttached();
        expect(
          await page.evaluate(() => [document.documentElement.scrollWidth, document.documentElement.scrollHeight]),
        ).toEqual([width, height]);
      }
    });
  }
}

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 780 }, hasTouch: true, isMobile: true });

  // Each story gets a tab of its own. In one tab, the second could be taken for an edit of the first one's draft.
  const longJob = readFileSync(new URL("../../tests/cases/passes/long-job.tl", import.meta.url), "utf8");
  const stories = { early: longJob, late: longJob.replace("1m ", "50m").replace("5m ", "51m") };
  for (const [when, story] of Object.entries(stories)) {
    test(`a long story opens on its denied requests, which come ${when}`, async ({ page }) => {
      const lab = new Timeline(page, "en");
      await page.goto("/en/lab/#start=blank");
      await lab.showPanel("text");
      await paste(lab.text, story);
      await expect(lab.root.locator(".fl-svg").getByText("lock denied").first()).toBeInViewport();
    });
  }

  test("by tapping alone: tell a story, find the order that breaks it, fix it, and copy it for a post", async ({
    page,
    context,
  }) => {
    await context.grantPermissions(["clipboard-read", "clipboard-write"]);
    await page.goto("/en/lab/#start=blank");
    const lab = new Timeline(page, "en");
    await expect(lab.headline).toContainText("No steps yet");
    await expect(lab.button(lab.words.explore)).toBeDisabled();
    for (const tap of ["A acquire", "A write", "A release", "B acquire", "B write"]) await button(lab.root, tap).tap();
    await lab.root.locator(".fl-panels [value=change]").tap();
    await lab.root.getByText("Rename", { exact: true }).tap();
    await lab.root.getByLabel("Worker 1").tap();
    await page.keyboard.type("B");
    await expect(lab.root.locator(".fl-rename")).toContainText("already has this word");
    await page.keyboard.type("illing 1");
    await lab.root.getByLabel("Value 2").fill("refunded");
    await expect(lab.text).toHaveValue(/client "Billing 1".*"Billing 1" acquire.*B write "refunded"/s);
    await lab.root.locator(".fl-rename > summary").tap();
    await lab.showPanel("machines");
    await expect(lab.root.getByLabel("Worker 1")).toBeHidden();
    await expect(lab.headline).toHaveAttribute("data-outcome", "in-order");
    await lab.button(lab.words.explore).tap();
    await expect(lab.button("Apply this fix")).toBeInViewport({ ratio: 0.99 });
    await expect(lab.root.locator(".fl-tried")).toBeInViewport({ ratio: 0.99 });
    await expect(lab.headline).toHaveAttribute("data-outcome", "overwritten");
    await lab.button("Apply this fix").tap();
    await expect(lab.root.locator(".fl-tried")).toHaveAttribute("data-answer", "safe");
    await expect(lab.root.getByText("Nobody reads here")).toBeVisible();
    await lab.show("share");
    await lab.root.locator("[data-export=markdown]").tap();
    await expect(lab.root.locator(".fl-share-said")).toContainText("copied");
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
      `\`\`\`timeline\n${await lab.text.inputValue()}\`\`\`\n`,
    );
  });

  test("in a low window, the answer leaves the store and the axis in view", async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    const lab = await Timeline.open(page, "en");
    const story = readFileSync(new URL("../../tests/cases/remedies/refresh-token.tl", import.meta.url), "utf8");
    await paste(lab.text, story);
    await lab.button(lab.words.explore).tap();
    await expect(lab.button("Apply this fix")).toBeAttached();
    for (const part of [".fl-headline", ".fl-tank", ".fl-tick", ".fl-tried"]) {
      await expect(lab.root.locator(part).first()).toBeInViewport({ ratio: 0.9 });
    }
  });

  test("a story that counts in hours has hours in its fields", async ({ page }) => {
    const lab = await Timeline.open(page, "en");
    await paste(lab.text, "lock L lease 8h\n0s A acquire\n8h1s B acquire\n");
    const lease = lab.root.getByRole("textbox", { name: "Length of a lease" });
    await expect(lease).toHaveValue("8h");
    await lease.fill("2h");
    await page.keyboard.press("Enter");
    await expect(lab.text).toHaveValue(/2h1s B acquire/);
  });

  test("when a keyboard takes half of the window, the line that is typed stays in view", async ({ page }) => {
    const lab = await Timeline.open(page, "en");
    await lab.showPanel("text");
    await putCaretAfter(lab.text, "rejects\n");
    await page.setViewportSize({ width: 390, height: 400 });
    await page.keyboard.type("# mine");
    await expect(lab.root.locator(".cm-line", { hasText: "# mine" })).toBeInViewport({ ratio: 0.8 });
  });
});

test("the iframe that the lab copies has the same story and slider, and is as high as its figure on a phone", async ({
  page,
  context,
}) => {
  await context.grantPermissions(["clipboard-write"]);
  await page.addInitScript(() => Object.defineProperty(navigator, "clipboard", { value: undefined }));
  const lab = await Timeline.open(page, "en");
  await lab.root.locator("[data-handle=lease-end]").first().focus();
  await lab.show("share");
  await lab.root.locator("[data-export=iframe]").click();
  const code = await lab.root.getByRole("textbox", { name: "Code to copy" }).inputValue();
  await page.setViewportSize({ width: 360, height: 780 });
  await page.goto("/en/glossary/");
  await page.locator("main").evaluate((main, code) => main.insertAdjacentHTML("afterbegin", code), code);
  await expect(page.frameLocator("iframe").locator("[data-awake] .fl-fig [data-outcome]")).toHaveText(
    lab.words.refused,
  );
  const frame = page.frameLocator("iframe");
  await expect(frame.getByRole("slider")).toHaveAccessibleName(/lease/);
  const spare = await frame.locator("body").evaluate((body) => innerHeight - body.getBoundingClientRect().height);
  expect(spare).toBeGreaterThanOrEqual(0);
  expect(spare).toBeLessThan(40);
});

test("the axis grows when something is dragged to its end, and fits again afterwards", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  const { x, y } = await timeline.grip();
  const picture = await box(timeline.root.locator(".fl-svg"));
  const last = timeline.root.locator(".fl-tick").last();
  const before = Number.parseFloat((await last.textContent()) ?? "");
  await page.mouse.move(x, y);
  await page.mouse.down();
  const end = picture.x + picture.width - 24;
  for (let step = 1; step <= 8; step += 1) {
    const to = x + ((end - x) * step) / 8;
    await page.mouse.move(to, y);
    await expect
      .poll(async () => {
        const grip = await box(timeline.pause.locator("circle"));
        return Math.abs(grip.x + grip.width / 2 - to);
      })
      .toBeLessThan(4);
  }
  const longest = Number.parseFloat((await last.textContent()) ?? "");
  expect(longest).toBeGreaterThan(2 * before);
  await page.mouse.up();
  await expect(timeline.text).toHaveValue(/A pause 1\d\d(\.\d)?s/);
  const grip = await box(timeline.pause.locator("circle"));
  expect(grip.x).toBeLessThan(end);
});
