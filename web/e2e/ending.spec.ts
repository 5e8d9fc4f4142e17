// The end of the course: what the reader got right, what's left, and practice with other numbers.
import { expect, type Locator, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { question } from "./lesson";

async function choose(asked: Locator, choice: string): Promise<void> {
  await asked.locator(`input[value=${choice}]`).check();
  await asked.locator("button[type=submit]").click();
  await expect(asked.locator(".fl-feedback")).toBeVisible();
}

const ideas = (page: Page, list: string): Promise<(string | undefined)[]> =>
  page.locator(`[data-ideas=${list}] li`).evaluateAll((all) => all.map((it) => it.dataset["belief"]));

test("a mistake stays on the list until it's put right in practice, which has other numbers each time", async ({
  page,
}) => {
  // So that practice asks the same question in each round.
  await page.route("**/review.json", async (route) => {
    const data = (await (await route.fetch()).json()) as { quiz: { items: { id: string }[] } };
    data.quiz.items = data.quiz.items.filter((item) => item.id === "nothing-forgotten");
    await route.fulfill({ json: data });
  });
  const asked = await question(page, "/en/embed/02-timeline/nothing-forgotten/", "nothing-forgotten");
  const stems = new Set([await asked.locator(".fl-stem").innerText()]);
  await choose(await question(page, "/en/02-timeline/", "renewed-and-checked"), "database");
  await choose(await question(page, "/en/02-timeline/", "deleted-by-mistake"), "seen");
  await choose(await question(page, "/en/02-timeline/", "etcd-and-tokens"), "not-seen");
  const missed = await question(page, "/en/embed/02-timeline/five-redis-servers/", "five-redis-servers");
  await choose(missed, "replicas");
  await missed.getByRole("button", { name: "Try again" }).click();
  await choose(missed, "database");

  await page.goto("/en/");
  await expect(page.locator("li[data-lesson='02-timeline']")).toContainText("finished · 1 to practice");
  await page.locator("li[data-lesson] > a").last().click();
  await page.getByRole("link", { name: "Get your card" }).click();
  await page.getByRole("link", { name: "See how you did" }).click();
  await expect(page.locator(".fl-result-head")).toContainText(/3 of 4 ideas right.*point to 1 mistaken belief/);
  expect(await ideas(page, "held")).toEqual(["replicas-need-no-fence"]);
  expect((await ideas(page, "known")).sort()).toEqual(["consensus-excludes", "newest-only", "renew-first"]);

  for (const choice of ["granted-twice", "late-all-the-same"]) {
    await page.reload();
    await page.getByRole("button", { name: "Practice now" }).click();
    await expect(asked.locator(".fl-stem")).toBeInViewport();
    const stem = await asked.locator(".fl-stem").innerText();
    stems.add(stem);
    await choose(asked, choice);
    await expect(asked.locator(".fl-alive .fl-svg")).toContainText(`paused ${/paused for (\d+)/.exec(stem)?.[1]}s`);
  }
  expect(stems.size).toBe(3);
  await page.getByRole("button", { name: "See the result" }).click();
  await expect(page.locator(".fl-result-head")).toContainText("nothing to put right");
  expect(await ideas(page, "held")).toEqual([]);
});

test("a belief is named only after an option that states it", async ({ page }) => {
  for (const [option, count, section] of [
    ["both-work", 0, ""],
    ["kept", 1, "#watchdog"],
  ] as const) {
    await choose(await question(page, "/zh/embed/01-two-executors/leader-steps-down/", "leader-steps-down"), option);
    await page.goto("/zh/review/");
    const held = page.locator("[data-ideas=held] li");
    await expect(held.locator("a")).toHaveAttribute("href", new RegExp(`/zh/01-two-executors/${section}$`));
    await expect(held.getByText("锁就不会丢").filter({ visible: true })).toHaveCount(count);
    await page.evaluate(() => localStorage.clear());
  }
});

test("the front page and the review name the same lesson for each topic", async ({ page }) => {
  await page.goto("/en/");
  const onFront = await page.locator("li[data-lesson]").evaluateAll((lessons) =>
    lessons.flatMap(({ dataset }) =>
      (dataset["beliefs"] ?? "")
        .split(" ")
        .filter(Boolean)
        .map((id) => `${id} /en/${dataset["lesson"]}/`),
    ),
  );
  // A retired topic is listed only with its card.
  await page.evaluate((topics) => {
    for (const topic of topics) localStorage.setItem(`fencelab:1:card:${topic.split(" ")[0]}`, "1\t1\t0\t");
  }, onFront);
  await page.goto("/en/review/");
  await expect(page.locator("fencelab-quiz")).toHaveAttribute("data-awake");
  const inReview = await page
    .locator("[data-belief]")
    .evaluateAll((topics) => topics.map((topic) => `${topic.dataset["belief"]} ${topic.querySelector("a")?.pathname}`));
  expect(onFront.sort()).toEqual(inReview.sort());
  expect(inReview).toContain("watermark-restored /en/05-scope/");
});

test("cards of earlier releases are sorted, too", async ({ page }) => {
  await page.addInitScript(() => {
    localStorage.setItem("fencelab:1:card:expiry", "29970820\t0\t1\tasleep-overwrites");
    localStorage.setItem("fencelab:1:card:uuid", "29973700\t1\t0\tunordered");
  });
  await page.goto("/zh/review/");
  await expect.poll(() => ideas(page, "held")).toEqual(["expiry"]);
  expect(await ideas(page, "known")).toEqual(["uuid"]);
});

test("a new reader can practice at once, and is told if the questions don't load", async ({ page, context }) => {
  await page.goto("/en/review/");
  await expect(page.locator("fencelab-quiz")).toHaveAttribute("data-awake");
  await context.route("**/review.json", (route) => route.abort(), { times: 1 });
  await page.getByRole("button", { name: "Practice now" }).click();
  await page.locator(".fl-note-missing").getByRole("button", { name: "Try again" }).click();
  await expect(page.locator("[data-item]")).toHaveCount(5);
});
