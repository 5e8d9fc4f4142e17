// An author's site in one language: the lesson in `tests/cases/toml-lesson/`, a copy of our second, and the lesson in `own/`.
import { expect } from "@playwright/test";
import { allFaults } from "./axe";
import { test } from "./fixtures";
import { wake } from "./lesson";

const address = process.env["FENCELAB_OWN_URL"];
test.skip(address === undefined, "cargo xtask test --only browser builds that site");
test.use({ baseURL: address ?? "", serviceWorkers: "allow" });

test("somebody's own lesson can be dragged and answered, and opens offline", async ({ page, context }) => {
  const said: string[] = [];
  page.on("console", (message) => said.push(message.text()));
  page.on("pageerror", (error) => said.push(error.message));
  await page.goto("/");
  await expect(page).toHaveURL(/\/en\/$/);
  await expect(page.locator("header.site a")).toHaveText(["Fencelab", "Levels", "Lab", "", "Check my SQL", "Review", "Glossary"]);
  await expect(page.locator("header.site").getByRole("link", { name: "Search" })).toBeVisible();
  await page.getByRole("link", { name: "A pause that outlasts its lock" }).click();

  const figure = page.locator("fencelab-timeline[name=late]");
  await expect(figure).toHaveAttribute("data-awake");
  const outcome = figure.locator("[data-outcome]");
  await expect(outcome).toHaveText("A overwrote B's acknowledged write in S.");
  await figure.getByRole("slider").first().focus();
  await page.keyboard.press("Home");
  await expect(outcome).toHaveText("Only the current lock holder wrote, and no acknowledged write was lost.");

  const question = page.locator("[data-item=late-write]");
  await wake(page, "fencelab-quiz:has([data-item=late-write])");
  await question.locator("input[value=b]").check();
  await question.getByRole("button", { name: "Check" }).click();
  await expect(question.locator("[data-right=true]")).toBeVisible();

  await page.evaluate(async () => (await navigator.serviceWorker.ready).active?.state);
  await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller?.state), { timeout: 30_000 }).toBe("activated");
  await context.setOffline(true);
  await page.goto("/en/search/?q=token");
  await expect(page.locator(".found li").first()).toBeVisible();
  expect(said).toEqual([]);
});

test("a copy of our lesson leads to its terms, and the site has a lab", async ({ page }) => {
  await page.goto("/en/02-timeline/");
  await expect(page.locator("main").getByRole("link", { name: "CC BY 4.0" })).toBeVisible();
  await page.getByRole("link", { name: "watermark", exact: true }).click();
  await expect(page.locator(".aside dfn")).toHaveText("watermark");
  await page.goto("/en/lab/#start=truths/08-lock-service.cured");
  await expect(page.locator("textarea")).toHaveValue(/^# .*\nlock/);
});

test("pictures, downloads, footnotes and a question without a timeline work on a phone", async ({ page }) => {
  const said: string[] = [];
  page.on("console", (message) => said.push(message.text()));
  page.on("pageerror", (error) => said.push(error.message));
  page.on("response", (response) => response.ok() || said.push(response.url()));
  await page.setViewportSize({ width: 360, height: 700 });
  await page.goto("/en/03-markdown/");
  const picture = page.getByRole("img", { name: "A wide picture" });
  await expect.poll(() => picture.evaluate((it: HTMLImageElement) => it.naturalWidth)).toBe(1200);
  await expect(page.locator("pre")).toContainText("{{41, 42}, {43, 44}}");
  await expect(page.getByRole("cell", { name: "41" })).toHaveCSS("text-align", "right");

  const download = page.waitForEvent("download");
  await page.getByRole("link", { name: "Download it" }).click();
  expect((await download).suggestedFilename()).toBe("Lock.java");
  await page.getByRole("link", { name: "the code" }).click();
  await expect(page.locator("h2:has(:target)")).toHaveText("The code");
  await page.locator("sup a").click();
  await expect(page.locator(".aside")).toContainText("Or lose its network.");

  const question = page.locator("[data-item=why-a-lease]");
  await expect(question.locator(".fl-stem code")).toHaveText(["SET lock A NX", "EX"]);
  for (const [choice, isRight] of [["speed", false], ["crash", true]]) {
    await question.locator(`input[value=${choice}]`).check();
    await question.getByRole("button", { name: "Check" }).click();
    await expect(question.locator(`[data-right=${isRight}] code:visible`)).toHaveText("EX");
    if (!isRight) await question.getByRole("button", { name: "Try again" }).click();
  }
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  expect(await allFaults(page)).toEqual([]);
  expect(said).toEqual([]);
});
