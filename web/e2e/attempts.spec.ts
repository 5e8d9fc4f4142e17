// Which answers count: the first or the best.
import { expect, type FrameLocator, mergeTests } from "@playwright/test";
import { test as inCourse } from "./course";
import { turnTo } from "./lesson";
import { readLevel, solve } from "./level";
import { test as inLms } from "./lms";
import { download, itemsOf } from "./scorm-package";

const test = mergeTests(inCourse, inLms);
const SCORE = "cmi.core.score.raw";
const TOLD = "Only your first answer counts";

async function choose(frame: FrameLocator, id: string, choice: string): Promise<void> {
  const asked = frame.locator(`[data-awake] [data-item=${id}]`);
  await turnTo(asked);
  await expect(asked).toBeVisible();
  for (const again of await asked.getByRole("button", { name: "Try again" }).all()) await again.click();
  await asked.locator(`input[value=${choice}]`).check();
  await asked.locator("button[type=submit]").click();
  await expect(asked.locator(".fl-feedback")).toBeVisible();
}

for (const [option, scores] of [
  ['attempts="first"', "000"],
  ['attempts="First"', "011"],
]) {
  test(`an embed with ${option} scores a retry, and one after a reload`, async ({ page, course, baseURL }) => {
    const warnings: string[] = [];
    page.on("console", (message) => warnings.push(message.text()));
    let heard = "";
    await page.exposeFunction("hear", (score: number) => (heard += score));
    const frame = await course.open(`<script src="${new URL("embed.js", baseURL)}"></script>
      <fencelab-figure lesson="02-timeline" name="asked-first" lang="en" ${option}></fencelab-figure>
      <script>document.querySelector("fencelab-figure").addEventListener("score", (it) => hear(it.detail.score))</script>`);
    await expect(frame.locator("[data-awake]")).toBeVisible();
    await expect(frame.getByText(TOLD)).toBeVisible({ visible: scores === "000" });
    expect(warnings.some((text) => text.includes('Write attempts="first"'))).toBe(option === 'attempts="First"');
    await choose(frame, "asked-first", "b-is-safe");
    await choose(frame, "asked-first", "overwritten");
    await expect.poll(() => heard.length).toBe(2);
    await page.reload();
    await choose(frame, "asked-first", "overwritten");
    await expect.poll(() => heard).toBe(scores);
  });
}

test("the instructor page offers first attempts, and its package remembers them for each student", async ({
  page,
  lms,
}) => {
  await page.goto("/en/teach/");
  await page.getByRole("combobox", { name: "What to show" }).selectOption("01-two-executors/slow-supplier");
  await expect(page.locator(".preview iframe")).toHaveAttribute("src", /\?attempts=first$/);
  const link = page.locator("a[href*='scorm/01-two-executors']:visible");
  lms.files = await download(page, await link.evaluate((it: HTMLAnchorElement) => it.href));
  await page.getByRole("checkbox", { name: "First attempt counts" }).uncheck();
  await page.getByRole("checkbox", { name: "score the first answer" }).uncheck();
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
