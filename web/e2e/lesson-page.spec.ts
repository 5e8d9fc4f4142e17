// Finding one's way in a lesson: its sections, its type, and the way to the lab and back.
import { expect } from "@playwright/test";
import { paste } from "./editor";
import { test } from "./fixtures";
import { resize, Timeline, uncover, unfoldControls, wake } from "./lesson";

test("the sections are in a laptop's margin, and a tap away on a phone, where a jump tells no answer", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto("/en/03-token/");
  const nav = page.getByRole("navigation", { name: "Sections" });
  await page.locator("nav.steps").scrollIntoViewIfNeeded();
  await expect(nav.getByRole("link").first()).toBeInViewport();

  await resize(page, 390, 664);
  await expect(nav.getByRole("link")).toHaveCount(0);
  // A wheel only turns in the corner that the tab draws (fixtures.ts).
  await page.mouse.move(0, 0);
  await expect(async () => {
    await page.mouse.wheel(0, -50);
    await expect(nav.getByRole("button")).toBeInViewport({ timeout: 500 });
  }).toPass({ timeout: 10_000 });
  await nav.getByRole("button").click();
  const link = nav.locator("[data-covered] a").first();
  const heading = page.locator(`details[open] ${await link.getAttribute("href")}`);
  await link.click();
  await expect(heading).toBeInViewport();
  await expect(link).toBeHidden();
  await expect(page.locator(".after-guess > p").first()).toBeHidden();
});

test("a lesson has six sizes of type, labels that grow, and one hint about steps", async ({ page }) => {
  await page.goto("/en/04-checking/");
  await wake(page, "main > :is(fencelab-timeline, fencelab-connections)");
  const sizes = await page.locator("body *:not(svg *):visible").evaluateAll((elements) => {
    const hasText = (element: Element) =>
      [...element.childNodes].some((node) => node instanceof Text && node.data.trim());
    return [...new Set(elements.filter(hasText).map((element) => getComputedStyle(element).fontSize))];
  });
  expect(sizes.length, sizes.join()).toBeLessThanOrEqual(6);
  await expect(page.locator("p:visible", { hasText: "Tap a step" })).toHaveCount(1);

  const picture = page.locator("main > fencelab-timeline .fl-svg").first();
  const labelSize = () => picture.evaluate((svg: SVGSVGElement) => Math.round(12 * (svg.getScreenCTM()?.a ?? 0)));
  await expect.poll(labelSize).toBe(14);
  await resize(page, 390, 664);
  await expect.poll(labelSize).toBe(12);
});

test("an edited figure is one draft with its section's name, and the lab's page leads back to it", async ({ page }) => {
  await page.goto("/en/02-timeline/");
  const figure = new Timeline(page, "en", "seed");
  const section = await figure.root
    .locator("xpath=(preceding-sibling::h1 | preceding-sibling::h2)[last()]")
    .innerText();
  await figure.root.scrollIntoViewIfNeeded();
  await figure.button("Edit").click();
  await paste(figure.text, (await figure.text.inputValue()).replace("pause 30s", "pause 17s"));
  await figure.button("Done").click();
  await expect(figure.button("Edit")).toBeVisible();
  await unfoldControls(figure.root);
  await figure.button("Open in the lab").click();

  await expect(page).toHaveURL(/\/en\/lab\/#v1\./);
  const lab = new Timeline(page, "en");
  await expect(lab.text).toHaveValue(/pause 17s/);
  await paste(lab.text, (await lab.text.inputValue()).replace("pause 17s", "pause 19s"));
  await lab.button("Open").click();
  await expect(page.locator("#edited a b")).toHaveText([section]);
  await page.keyboard.press("Escape");

  await page.getByRole("button", { name: "Back to the figure" }).click();
  await expect(page).toHaveURL("/en/02-timeline/");
  await expect(figure.root).toBeInViewport();
  await expect(figure.text).toHaveValue(/pause 19s/);

  await page.goBack();
  await page.goBack();
  await expect(figure.text, "after the browser's own Back").toHaveValue(/pause 19s/);

  await page.goto("/en/lab/#edited");
  page.on("dialog", (dialog) => dialog.accept());
  await page.locator("#edited button").click();
  await expect(page.locator("#edited")).toHaveCount(0);
});

test("from Check my SQL, the way back leads to the figure, also in a fold", async ({ page }) => {
  await page.goto("/en/04-checking/");
  await uncover(page);
  const figure = page.locator(".covered > fencelab-connections").last();
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole("button", { name: "Edit" }).click();
  await page.getByRole("button", { name: "Back to the figure" }).click();
  await expect(figure).toBeInViewport();
});

test("on a phone, lesson 4 leaves the large module alone until the reader reaches its challenge", async ({ page }) => {
  await page.setViewportSize({ width: 412, height: 823 });
  const requested: string[] = [];
  page.on("request", (request) => requested.push(request.url()));
  await page.goto("/zh/04-checking/", { waitUntil: "networkidle" });
  expect(requested.filter((url) => url.includes("lab_bg"))).toEqual([]);

  const challenge = page.locator("main > fencelab-level");
  await challenge.scrollIntoViewIfNeeded();
  await expect(challenge).toHaveAttribute("data-awake");
});
