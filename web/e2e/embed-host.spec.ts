// <fencelab-figure> as a part of its page: its score, its theme, its height and its title.
import { expect, type FrameLocator, type Locator, type Page } from "@playwright/test";
import { test } from "./course";

const DARK = "rgb(21, 23, 28)";
const LIGHT = "rgb(253, 252, 249)";

const host = (site: string | undefined, ...elements: string[]): string => `
  <script>
    addEventListener("score", ({ target, detail }) => target.dataset.heard = JSON.stringify(detail), true);
  </script>
  ${elements.map((attributes) => `<fencelab-figure lang="en" loading="eager" ${attributes}></fencelab-figure>`).join("")}
  <script src="${site}/embed.js"></script>`;

async function ready(page: Page): Promise<Locator> {
  const element = page.locator("fencelab-figure").first();
  await expect(element).toHaveAttribute("data-fencelab-status", "ready");
  return element;
}

const scoreOf = (element: Locator): Promise<unknown> => element.evaluate((figure) => Object(figure).score);
const heightOf = async (element: Locator): Promise<number> => Math.round((await element.boundingBox())?.height ?? 0);

async function expectFitting(page: Page, frame: FrameLocator): Promise<void> {
  const room = async () => (await heightOf(page.locator("iframe"))) - (await heightOf(frame.locator("body")));
  await expect.poll(async () => Math.abs(await room())).toBeLessThanOrEqual(1);
}

test("a whole quiz counts its answers, and its property still does after a reload", async ({
  page,
  course,
  baseURL,
}) => {
  const html = host(baseURL, 'lesson="02-timeline" name="check"');
  const frame = await course.open(html);
  const element = await ready(page);
  const questions = await frame.locator("[data-item]").count();
  expect(questions).toBeGreaterThan(2);
  expect(await scoreOf(element)).toEqual({ score: 0, questions, answered: 0, complete: false });

  await frame.locator("input[value=database]:visible").check();
  await frame.getByRole("button", { name: "Check" }).click();
  await frame.getByRole("button", { name: "Next question" }).click();
  await frame.getByRole("button", { name: "I don't know" }).click();
  await frame.getByRole("button", { name: "Try again" }).click();
  const after = { score: 1 / questions, questions, answered: 2, complete: false };
  await expect(element).toHaveAttribute("data-heard", JSON.stringify(after));

  await course.open(html);
  expect(await scoreOf(await ready(page))).toEqual(after);
  await expect(element).not.toHaveAttribute("data-heard");
});

test("a wrong name or lesson lists the right ones, and each frame has its own title", async ({
  page,
  course,
  baseURL,
}) => {
  const parts = ["seed", "check", "sede"].map((name) => `lesson="02-timeline" name="${name}"`);
  await course.open(host(baseURL, ...parts, 'lesson="2-timeline"', 'lesson="02-timeline" name="seed" title="Mine"'));
  await expect(page.getByRole("alert")).toHaveText([/names are: .*case-seed.* check,/, /lessons are: .*02-timeline/]);
  await expect(page.locator("iframe").first()).toHaveAttribute("title", /fencing token.*\(seed\)/);
  const titles = await page
    .locator("iframe")
    .evaluateAll((frames) => frames.map((frame) => frame.getAttribute("title")));
  expect(new Set(titles).size).toBe(5);
  expect(titles.at(-1)).toBe("Mine");
});

test("the theme is the page's unless it's given, and a change keeps the reader's choice", async ({
  page,
  course,
  baseURL,
}) => {
  const frame = await course.open(
    `<body style="color: #eee">${host(baseURL, 'lesson="02-timeline" name="asked-first"')}`,
  );
  const element = await ready(page);
  await expect(frame.locator("body")).toHaveCSS("background-color", DARK);
  await frame.locator("input[value=overwritten]").check();

  await page.evaluate(() => document.body.removeAttribute("style"));
  await expect(frame.locator("body")).toHaveCSS("background-color", LIGHT);
  await element.evaluate((figure) => figure.setAttribute("theme", "dark"));
  await expect(frame.locator("body")).toHaveCSS("background-color", DARK);
  await expect(frame.locator("input[value=overwritten]")).toBeChecked();
});

test("a self-test fits its content, without the site's menu and footer", async ({ page, course, baseURL }) => {
  for (const attributes of ['lesson="self-test"', 'lesson="self-test" name="claims"']) {
    const frame = await course.open(host(baseURL, attributes));
    const element = await ready(page);
    await expect(frame.locator("header.site:visible, footer.site:visible")).toHaveCount(0);
    await expectFitting(page, frame);
    await frame.getByRole("button", { name: "I don't know" }).click();
    await expect.poll(() => scoreOf(element)).toMatchObject({ questions: 10, answered: 1 });
    await expectFitting(page, frame);
  }
});

const PARTS = {
  quiz: { attributes: 'lesson="02-timeline" name="check"', buttons: ["I don't know", "Next question"] },
  "self-test": { attributes: 'lesson="self-test"', buttons: ["I don't know"] },
};

for (const [what, { attributes, buttons }] of Object.entries(PARTS)) {
  test(`on a phone, the next question of a ${what} starts in view`, async ({ page, course, baseURL }) => {
    await page.setViewportSize({ width: 360, height: 600 });
    const text = '<div style="height: 1500px"></div>';
    const frame = await course.open(text + host(baseURL, attributes) + text);
    await ready(page);
    expect(await page.evaluate("scrollY")).toBe(0);

    for (const name of buttons) {
      await expectFitting(page, frame);
      const button = frame.getByRole("button", { name });
      await button.evaluate((element) => element.scrollIntoView({ block: "center" }));
      await button.press("Enter");
    }
    await expectFitting(page, frame);
    await expect(frame.locator(".fl-title:visible")).toContainText("2");
    await expect(frame.locator(".fl-title:visible")).toBeInViewport({ ratio: 1 });
  });
}

test("a high plain frame brings its next question into view, too", async ({ page, course, baseURL }) => {
  await page.setViewportSize({ width: 360, height: 600 });
  const frame = await course.open(`<iframe width="100%" height="2500" src="${baseURL}/en/self-test/"></iframe>`);
  const button = frame.locator("[data-awake]").getByRole("button", { name: "I don't know" });
  await button.evaluate((element) => element.scrollIntoView());
  await button.press("Enter");
  await expect(frame.locator(".fl-title:visible")).toContainText("2");
  await expect(frame.locator(".fl-title:visible")).toBeInViewport({ ratio: 1 });
});

test("a whole lesson takes its height from CSS, and doesn't grow with the window", async ({
  page,
  course,
  baseURL,
}) => {
  await course.open(host(baseURL, 'lesson="02-timeline"'));
  const frame = page.locator("iframe");
  const first = await heightOf(frame);
  await page.setViewportSize({ width: 800, height: 3_000 });
  expect(await heightOf(frame)).toBe(first);

  for (const height of [200, 1_500]) {
    await page.addStyleTag({ content: `fencelab-figure { height: ${height}px }` });
    expect(await heightOf(frame)).toBe(height);
  }
});
