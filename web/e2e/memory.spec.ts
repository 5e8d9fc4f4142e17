// What the browser remembers across pages and releases. The rules for cards are tested in web/site/src/tests/memory.
import { fileURLToPath } from "node:url";
import { expect, type Locator, type Page } from "@playwright/test";
import embedStorage from "../../tests/stored/frames/6db2e749.json" with { type: "json" };
import { test } from "./course";
import { question } from "./lesson";
import { openLevel, press } from "./level";

const ASKED_FIRST = "/en/embed/02-timeline/asked-first/";

async function store(page: Page, entries: Record<string, string>): Promise<void> {
  await page.goto("/en/glossary/");
  await page.evaluate((entries) => void Object.assign(localStorage, entries), entries);
}

async function answerAskedFirst(page: Page): Promise<void> {
  await pickWrongOption(await question(page, ASKED_FIRST, "asked-first"));
}

async function pickWrongOption(asked: Locator): Promise<void> {
  await asked.locator("input[value=b-is-safe]").check();
  await asked.locator("button[type=submit]").click();
  await expect(asked.locator(".fl-feedback")).toBeVisible();
}

async function expectFinished(page: Page, count: number): Promise<void> {
  await page.goto("/en/");
  await expect(page.locator(".mark-count")).toBeAttached();
  await expect(page.locator("li[data-finished]")).toHaveCount(count);
}

test("a missed level makes its topic due, and a named belief survives one", async ({ page }) => {
  await answerAskedFirst(page);
  for (const id of ["seat", "invoices"]) {
    const { root } = await openLevel(page, "en", id);
    await press(root, "approve");
    await expect(root).toHaveAttribute("data-stage", "break");
  }

  await page.goto("/en/review/");
  await expect(page.locator("[data-ideas=held] li")).toHaveCount(2);
  const named = page.locator("[data-ideas=held] li:has([data-stated-by]:visible)");
  await expect(named).toHaveAttribute("data-belief", "renew-first");
  await expect(named.locator("a")).toHaveAttribute("href", /\/en\/02-timeline\/#/);

  await page.getByRole("button", { name: "Practice now" }).click();
  await expect(page.locator("[data-item]")).toHaveCount(2);
  await expect(page.locator("[data-item=asked-first]")).toHaveCount(0);
});

test("the review lists a retired belief only for a reader who has its card", async ({ page }) => {
  await store(page, { "fencelab:1:card:grace-delay": "1\t0\t0\twithin-the-delay\t0\tblocked" });
  await page.goto("/en/review/");
  await expect(page.locator("[data-belief=grace-delay]")).toBeVisible();
  await expect(page.locator("[data-belief=object-lock], [data-belief=conflict-means-holder]")).toHaveCount(0);
  await page.getByText("not tried yet").click();
  const untried = await page.locator("[data-ideas=new] li:visible").count();
  await expect(page.locator("[data-ideas=new] summary")).toHaveText(`${untried} not tried yet`);
  await expect(page.locator("[data-item]")).toHaveCount(1);
});

test("a lesson's earlier question doesn't finish it today, but an earlier progress file does", async ({ page }) => {
  await answerAskedFirst(page);
  await expectFinished(page, 0);

  await page.goto("/en/review/");
  const file = new URL("../../tests/stored/progress/6db2e749.json", import.meta.url);
  await page.locator("[data-progress] input").setInputFiles(fileURLToPath(file));
  await page.getByRole("button", { name: "Keep mine" }).click();
  await expectFinished(page, 8);
});

test("a lesson that was finished earlier stays so when its question is answered again", async ({ page }) => {
  await store(page, { "fencelab:1:02-timeline:quiz:asked-first": "b-is-safe\t" });
  const asked = await question(page, ASKED_FIRST, "asked-first");
  await asked.locator("button[name=again]").click();
  await pickWrongOption(asked);
  await expectFinished(page, 1);
});

test("a browser's attempt can open newer questions, and gives way to a host's", async ({ page, course, baseURL }) => {
  const { origin } = new URL("/", baseURL);
  await store(page, JSON.parse(JSON.stringify(embedStorage).replaceAll("https://example.org", origin)));
  const frame = await course.open(
    `<script>
      onmessage = ({ data: { subject, message_id }, source }) => {
        if (subject === "SPLICE.getState") respond = () => source.postMessage({ subject: "SPLICE.getState.response", message_id }, "*");
      };
    </script><iframe width="1000" height="850" src="/en/07-misconceptions/"></iframe>`,
    "here",
  );
  const questions = frame.locator("form[data-item]:not([data-kind=predict])");
  await expect(questions).toHaveCount(1);
  await expect(questions).toHaveAttribute("data-item", "slow-clock-fenced");
  await frame.getByRole("button", { name: "Try it without a score" }).first().click();
  await expect(questions).toHaveCount(2);

  await page.evaluate("respond()");
  await expect(questions).toHaveCount(5);
  await expect(frame.locator(".fl-note-later, [data-item=slow-clock-fenced]")).toHaveCount(0);
});
