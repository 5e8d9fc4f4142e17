// Which answers count: the first or the best.
import { expect, type FrameLocator, mergeTests, type Page } from "@playwright/test";
import { test as inCourse } from "./course";
import { turnTo } from "./lesson";
import { readLevel, solve } from "./level";
import { test as inLms } from "./lms";
import { download, itemsOf } from "./scorm-package";

const test = mergeTests(inCourse, inLms);
const SCORE = "cmi.core.score.raw";
const TOLD = "Only your first answer counts";

async function choose(frame: FrameLocator | Page, id: string, choice: string): Promise<void> {
  const asked = frame.locator(`[data-awake] [data-item=${id}]`);
  await turnTo(asked);
  await expect(asked).toBeVisible();
  for (const again of await asked.getByRole("button", { name: "Try again" }).all()) await again.click();
  await asked.locator(`input[value=${choice}]`).check();
  await asked.locator("button[type=submit]").click();
  await expect(asked.locator(".fl-feedback")).toBeVisible();
}

const embed = (site: string | undefined, attempts: string): string => `<script src="${site}/embed.js"></script>
  <fencelab-figure lesson="02-timeline" name="check" lang="en" attempts="${attempts}"></fencelab-figure>`;

const scoreIn = (page: Page): Promise<unknown> => page.evaluate('document.querySelector("fencelab-figure").score');

test("a right retry says that it has no point, also in a second tab, and the total agrees", async ({
  page,
  context,
  course,
  baseURL,
}) => {
  const frame = await course.open(embed(baseURL, "first"));
  const other = await context.newPage();
  await other.goto(page.url());
  const otherFrame = other.frameLocator("iframe");
  await expect(otherFrame.locator("[data-awake]").getByText(TOLD).first()).toBeVisible();

  await choose(frame, "renewed-and-checked", "fresh");
  await expect(otherFrame.locator("[data-chosen=wrong]")).toBeVisible();
  await choose(otherFrame, "renewed-and-checked", "database");
  await expect(otherFrame.locator(".fl-credit:visible")).toContainText("only your first answer counts");

  await choose(otherFrame, "etcd-and-tokens", "not-seen");
  await expect(frame.locator(".fl-total")).toHaveText("Total: 1 of 3 right. 1 still to answer.");
  await expect(frame.getByRole("button", { name: /answered$/ })).toHaveCount(2);
  await expect.poll(() => scoreIn(page)).toEqual({ score: 1 / 3, questions: 3, answered: 2, complete: false });
});

test("a misspelt `attempts` is a mistake, except in an attempt that has begun", async ({ page, course, baseURL }) => {
  const frame = await course.open(embed(baseURL, "frist"));
  const element = page.locator("fencelab-figure");
  await expect(element).toHaveAttribute("data-fencelab-status", "failed");
  await expect(frame.locator(".fl-note-mistakes")).toContainText('Write attempts="first"');
  await expect(frame.locator("fencelab-quiz")).toBeHidden();

  // A place of its own, so that this attempt is the one that a release has kept under the misspelt value.
  const inPlace = (attempts: string): string => embed(baseURL, attempts).replace("lang=", 'place="week-1" lang=');
  await choose(await course.open(inPlace("best")), "renewed-and-checked", "fresh");
  await choose(await course.open(inPlace("frist")), "renewed-and-checked", "database");
  await expect(element).toHaveAttribute("data-fencelab-status", "ready");
  await expect.poll(() => scoreIn(page)).toMatchObject({ score: 1 / 3 });
});

test("the course's quiz ends with its total, also after a reload", async ({ page }) => {
  await page.goto("/en/02-timeline/");
  await page.locator("fencelab-quiz").last().scrollIntoViewIfNeeded();
  await choose(page, "renewed-and-checked", "fresh");
  await choose(page, "etcd-and-tokens", "not-seen");
  const total = page.locator("[data-awake] .fl-total").last();
  await expect(total).toHaveText("Total: 1 of 3 right. 1 still to answer.");
  await choose(page, "deleted-by-mistake", "seen");

  await page.reload();
  await page.locator("fencelab-quiz").last().scrollIntoViewIfNeeded();
  await expect(total).toHaveText("Total: 2 of 3 right.");
});

test("the instructor page offers first attempts, and its package remembers them for each student", async ({
  page,
  lms,
}) => {
  await page.goto("/en/teach/");
  await page.getByRole("combobox", { name: "What to show" }).selectOption("01-two-executors/slow-supplier");
  await expect(page.locator(".preview iframe")).toHaveAttribute("src", /\?attempts=first$/);
  const link = page.locator("a[href*='scorm/01-two-executors']:visible");
  lms.files = await download(page, await link.evaluate((it: HTMLAnchorElement) => it.href));
  await expect(page.locator(".first-answers-warning")).toBeVisible();
  await page.getByRole("checkbox", { name: "first answer" }).uncheck();
  await expect(page.locator(".first-answers-warning")).toBeHidden();
  await expect(link).toHaveAttribute("href", "../scorm/01-two-executors.zip");
  await expect(page.locator(".preview iframe")).toHaveAttribute("src", /slow-supplier\/$/);

  const one = String(Math.round(100 / itemsOf(lms.files).length));
  const frame = await lms.launch(page);
  await expect(frame.getByText(TOLD).first()).toBeVisible();
  await choose(frame, "slow-supplier", "stopped");
  await expect.poll(() => lms.records["ada"]?.[SCORE]).toBe("0");
  await choose(await lms.launch(page), "slow-supplier", "runs-on");
  await solve(frame.locator("[data-awake] .fl-level"), await readLevel(page, "en", "invoices"));
  await choose(await lms.launch(page, "bob"), "slow-supplier", "runs-on");
  await expect.poll(() => [lms.records["ada"]?.[SCORE], lms.records["bob"]?.[SCORE]]).toEqual([one, one]);
});
