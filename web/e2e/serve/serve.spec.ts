// The README's first command, from its start page to the course. xtask has started it, with gated-cargo.sh.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "@playwright/test";

// The site generator explores every level before it serves a page.
const COURSE_MS = 180_000;

function letBuild(stage: "figure" | "pages"): void {
  const gates = process.env["FENCELAB_GATES"];
  if (gates === undefined) throw new Error("FENCELAB_GATES is missing: cargo xtask test --only serve sets it");
  writeFileSync(join(gates, stage), "");
}

test("the start page shows a figure, and then leads to the course", async ({ page, context }) => {
  test.setTimeout(2 * COURSE_MS);
  const stage = page.locator("li[aria-current]");
  await page.goto("/en/");
  await expect(page.getByRole("heading", { name: "Fencelab is being built" })).toBeVisible();
  await expect(stage).toContainText("The figure");
  await expect(page.getByRole("slider")).toHaveCount(0);

  letBuild("figure");
  await expect(stage).toContainText("The course's pages");
  const figure = page.locator("fencelab-timeline:visible");
  await expect(figure.locator("[data-outcome=overwritten]")).toBeVisible();
  await figure.getByRole("slider").press("Home");
  await expect(figure.locator("[data-outcome=in-order]")).toBeVisible();

  const untouched = await context.newPage();
  await untouched.goto("/zh/01-two-executors/");
  await expect(untouched.getByRole("heading", { name: "Fencelab正在编译" })).toBeVisible();

  // A page whose figure is in use offers a link. Any other becomes the page that its address asks for.
  letBuild("pages");
  await expect(untouched.locator("fencelab-quiz").first()).toBeAttached({ timeout: COURSE_MS });
  await expect(untouched).toHaveURL("/zh/01-two-executors/");
  await page.getByRole("link", { name: "open the course" }).click();
  await expect(page.locator("main a[href*='01-two-executors']").first()).toBeVisible();
});
