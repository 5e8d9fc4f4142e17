// The pictures of the READMEs and the manual have to show today's product. UPDATE=1 records them again (docs/contributing/testing.md).
import { readFileSync, writeFileSync } from "node:fs";
import { expect, type Locator, type Page } from "@playwright/test";
import { paste } from "./editor";
import { test } from "./fixtures";
import { setInLatinFont, setInOwnFonts } from "./fonts";
import { LANGS, Timeline } from "./lesson";
import { button, LOSE_PRICE } from "./machines";
import { address, differs } from "./same";

const DOCS = new URL("../../docs/", import.meta.url);
const MAX_BYTES = 150_000;

// A part of the page gets a margin, since its labels reach its edges.
async function screenshot(page: Page, part?: Locator): Promise<Buffer> {
  if (!part) return page.screenshot({ animations: "disabled" });

  const box = await part.boundingBox();
  if (!box) throw new Error("the picture isn't visible");
  const clip = { x: box.x - 16, y: box.y - 6, width: box.width + 32, height: box.height + 6 };
  return page.screenshot({ animations: "disabled", clip });
}

async function expectPicture(page: Page, name: string, part?: Locator): Promise<void> {
  const file = new URL(name, DOCS);

  if (process.env["UPDATE"]) {
    // The picture is laid out again for the new fonts.
    await page.waitForTimeout(1_000);
    writeFileSync(file, await screenshot(page, part));
  }

  const stored = readFileSync(file);
  expect(stored.length).toBeLessThan(MAX_BYTES);
  const difference = async (): Promise<number> =>
    differs(page, [address("image/png", stored), address("image/png", await screenshot(page, part))]);
  await expect.poll(difference, `to record ${name} again: UPDATE=1, see docs/contributing/testing.md`).toBeLessThan(0.005);
}

async function openLab(page: Page): Promise<Timeline> {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto("/en/lab/");
  await expect(page.locator(".cm-content")).toBeVisible();
  await setInOwnFonts(page);
  await setInLatinFont(page);
  return new Timeline(page, "en");
}

// The last timeline that the tutorial prints before it shows this picture.
function timelineAbove(picture: string): string {
  const tutorial = readFileSync(new URL("tutorial.md", DOCS), "utf8");
  expect(tutorial).toContain(`(${picture})`);

  const above = tutorial.slice(0, tutorial.indexOf(`(${picture})`));
  return [...above.matchAll(/```timeline\n(.*?)```/gs)].at(-1)?.[1] ?? "";
}

test("lab.md shows the lab as it opens, and the order that still loses a write", async ({ page }) => {
  const { root, text } = await openLab(page);
  const outcome = root.locator("[data-outcome]").first();
  await expect(outcome).toHaveAttribute("data-outcome", "overwritten");
  await expectPicture(page, "lab.png");

  await paste(text, (await text.inputValue()).replace("pause 18s", "pause 5s"));
  await expect(outcome).toHaveAttribute("data-outcome", "in-order");

  await root.getByRole("button", { name: "Try every order" }).click();
  await expect(root.locator("[data-answer]").first()).toHaveAttribute("data-answer", "broken");
  await expect(root.getByRole("button", { name: "Apply this fix" })).toBeInViewport();
  await expectPicture(page, "lab-every-order.png");
});

const TUTORIAL_PICTURES = [
  { name: "tutorial-accident.png", heading: "A overwrote B's acknowledged write in S." },
  { name: "tutorial-fence.png", heading: "S rejected A's write" },
  { name: "tutorial-watchdog.png", heading: "Job billing ran twice" },
];

for (const { name, heading } of TUTORIAL_PICTURES) {
  test(`${name} shows the timeline above it`, async ({ page }) => {
    const { root, text } = await openLab(page);
    await root.locator(".fl-panels [value=change]").click();
    await paste(text, timelineAbove(name));

    await expect(root.locator("[data-outcome]").first()).toContainText(heading);
    await expectPicture(page, name, root.locator(".fl-svg").first());
  });
}

async function openInOwnFonts(page: Page, path: string, lang: string): Promise<void> {
  await page.goto(`/${lang}/${path}`);
  await setInOwnFonts(page);
  if (lang === "en") await setInLatinFont(page);
}

for (const lang of LANGS) {
  test(`${lang}: the README shows the three machines as the database rejects A`, async ({ page }) => {
    await page.setViewportSize({ width: 900, height: 900 });
    await openInOwnFonts(page, "02-timeline/#by-hand", lang);
    const parts = page.locator("fencelab-machines[data-awake] .fl-machines");
    await parts.locator("[value='token >= seen']").click();
    for (const tap of LOSE_PRICE) await button(parts, tap).click();

    await expect(parts.locator(".fl-machine-sentence")).toContainText(/42.*41|41.*42/);
    // The picture's margin would cut through the list of tasks.
    await page.locator(".fl-tasks").evaluate((tasks) => tasks.style.setProperty("visibility", "hidden"));
    await page.mouse.move(0, 0);
    await expectPicture(page, `machines-${lang}.png`, parts);
  });

  test(`${lang}: the README shows a quiz after a wrong answer`, async ({ page }) => {
    await page.setViewportSize({ width: 700, height: 1200 });
    await openInOwnFonts(page, "embed/02-timeline/renewed-and-checked/?seed=1", lang);
    await page.locator("input[value=fresh]").check();
    await page.locator(".fl-buttons button").first().click();

    await expect(page.locator("[data-outcome]").first()).toHaveAttribute("data-outcome", "overwritten");
    await page.mouse.move(0, 0);
    await expectPicture(page, `quiz-${lang}.png`, page.locator(".fl-quiz"));
  });
}
