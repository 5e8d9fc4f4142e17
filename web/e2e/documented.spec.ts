// The documented pages that embed the course still work. They're in tests/documented/pages/.
import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { test } from "./course";
import { runUsersTest } from "./users-test";

const documented = (name: string): string =>
  readFileSync(new URL(`../../tests/documented/pages/${name}`, import.meta.url), "utf8");

for (const name of ["course-figure.html", "plain-frame.html"]) {
  test(`${name} shows its figure`, async ({ course, baseURL }) => {
    const frame = await course.open(documented(name).replace("https://your.host/fencelab", baseURL ?? ""));
    await expect(frame.locator("[data-awake] [data-outcome]")).toHaveAttribute("data-outcome", "late-refused");
  });
}

test("the Playwright test of the course's parts passes", ({ baseURL, launchOptions }) => {
  const run = runUsersTest(documented("page.html"), documented("page.spec.mjs"), baseURL ?? "", launchOptions);
  expect(run.status, run.stdout + run.stderr).toBe(0);
});
