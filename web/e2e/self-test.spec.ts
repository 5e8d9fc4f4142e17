// The self-test on a phone, from the front page to the review. Its rules for cards are tested in web/site/src/tests/memory.
import { expect, mergeTests, type Page } from "@playwright/test";
import released from "../../tests/stored/local-storage/346db866-self-test.json" with { type: "json" };
import { test as withCourse } from "./course";
import { LANGS, resize } from "./lesson";
import { test as withLms } from "./lms";
import { download } from "./scorm-package";
import { answerClaims, claimsOf, currentClaim, takeTest, watchItFail } from "./self-test";

const test = mergeTests(withCourse, withLms);
test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

const cardKeys = (page: Page): Promise<string[]> =>
  page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes(":card:")));

for (const lang of LANGS) {
  test(`${lang}: the front page's first screen offers lesson 1 and the self-test`, async ({ page }) => {
    await page.goto(`/${lang}/`);
    for (const [width, height] of [
      [390, 664],
      [1280, 720],
    ] as const) {
      await resize(page, width, height);
      for (const path of ["01-two-executors/", "self-test/"]) {
        await expect(page.locator(`.start a[href="${path}"]`)).toBeInViewport({ ratio: 1 });
      }
    }
  });

  for (const form of ["self-test", "self-test-2"]) {
    test(`${lang}: each claim of ${form} fits the screen, and ten right answers lead to the levels`, async ({
      page,
    }) => {
      await page.goto(`/${lang}/${form}/`);
      for (const claim of await claimsOf(page, form)) {
        await expect(currentClaim(page)).toHaveAttribute("data-item", claim.id);
        await expect(currentClaim(page), claim.id).toBeInViewport({ ratio: 1 });
        await answerClaims(page, [claim]);
      }
      await expect(page.locator(".fl-result-head h2")).toHaveText(/all right|全部答对/);
      await expect(page.locator(".fl-result-buttons a")).toHaveAttribute("href", new RegExp(`/${lang}/levels/$`));
    });
  }
}

test("a believer gets no feedback until the end, then watches the belief fail, and is asked again the next day", async ({
  page,
}) => {
  const claims = await claimsOf(page);
  await page.goto("/en/self-test/");
  await answerClaims(page, claims.slice(0, 9), ["lock-once"]);
  await page.reload();
  await expect(currentClaim(page)).toContainText("10 of 10");
  await expect(page.locator("[data-chosen], .fl-alive")).toHaveCount(0);
  expect(await cardKeys(page)).toEqual([]);

  await currentClaim(page).getByRole("button", { name: "I don't know" }).tap();
  await expect(page.locator(".fl-result-head")).toContainText(
    /8 of 10 right.*point to 1 mistaken belief.*about \d+ minute/,
  );
  await expect(page.getByText("1 that you didn't know")).toBeVisible();
  await watchItFail(page, "lock-once");
  await expect(page.getByText(/^The answer is “No\./).first()).toBeVisible();
  await page.getByRole("button", { name: "With the fix" }).tap();
  await expect(page.locator(".fl-beliefs .fl-added", { hasText: "INSERT" })).toBeVisible();
  await expect(page.locator(".fl-beliefs [data-remedy] .fl-result > [data-impact=fine]")).toContainText(
    "never goes out twice",
  );
  await expect(page.locator(".fl-beliefs").getByRole("button")).toHaveText(["Watch it fail", "With the fix", "Edit"]);
  await page.getByRole("link", { name: "Read the first section" }).tap();
  await expect(page).toHaveURL(/questions\/cron\/$/);

  await page.clock.setFixedTime(Date.now() + 25 * 3_600_000);
  await page.goto("/en/");
  await expect(page.locator("main a").first()).toHaveText("Review now →");
  await page.locator("main a").first().tap();
  await expect(currentClaim(page).locator(".fl-title")).toBeFocused();
  await expect(page.locator(".fl-beliefs")).toHaveCount(0);
  await page.goto("/en/review/");
  await expect(page.getByRole("button", { name: "Answer today's 2 questions" })).toBeVisible();
  await watchItFail(page, "lock-once");
  await expect(page.locator(".fl-beliefs .fl-asked")).toContainText("The day's report never goes out twice");
});

test("a wrong option without a belief is listed as wrong, not as unknown", async ({ page }) => {
  await page.route("**/quiz-claims.json*", async (route) => {
    const response = await route.fetch();
    const data = await response.text();
    await route.fulfill({ response, body: data.replaceAll('"belief":"lock-once"', '"belief":null') });
  });
  await takeTest(page, "en", ["lock-once", "uuid"]);
  await expect(page.locator("[data-ideas=wrong] > summary")).toHaveText("1 more that you got wrong");
  await expect(page.locator("[data-ideas=not-known]")).toBeHidden();
});

test("the way back from a section leads to its belief", async ({ page }) => {
  await takeTest(page, "en", ["lasts-until-done", "lock-once", "redlock", "is-owner", "unlock", "uuid", "newest-only"]);
  const last = page.locator(".fl-beliefs > li").last();
  await watchItFail(page, "newest-only");
  await last.getByRole("link").click();
  await page.waitForURL(/02-timeline/);
  await page.goBack();
  await expect(last).toBeInViewport();
});

test("lesson 8 leads to the second form, which says which beliefs have gone", async ({ page }) => {
  await takeTest(page, "en", ["uuid", "lock-once"]);
  // As if a lesson had cleared it since.
  await page.evaluate(() => localStorage.removeItem("fencelab:1:card:uuid"));
  await page.goto("/en/08-remember/");
  await page.locator("nav .go:not(.quiet)").tap();
  await answerClaims(page, await claimsOf(page, "self-test-2"), ["lock-once", "unlock"]);
  await page.reload();
  await expect(page.locator(".fl-standing")).toContainText("8 of 10 right · 8 of 10 in the first test");
  await expect(page.locator("[data-ideas=gone] li")).toHaveText([/UUID/]);
  await expect(page.locator(".fl-beliefs > li", { hasText: "chosen this before" })).toHaveAttribute(
    "data-belief",
    "lock-once",
  );
});

test("a tap before the script, and one before the module, both count", async ({ page }) => {
  const release: Record<string, () => void> = {};
  for (const ending of ["js", "wasm"]) {
    const released = new Promise<void>((resolve) => {
      release[ending] = resolve;
    });
    await page.route(`**/*.${ending}`, (route) => released.then(() => route.continue()));
  }
  await page.goto("/en/self-test/", { waitUntil: "domcontentloaded" });
  await page.locator(".fl-choice:visible").nth(1).tap();
  const option = await page.locator("input:checked").inputValue();
  release["js"]?.();
  await page.getByRole("button", { name: "Next question" }).tap();
  release["wasm"]?.();
  await expect(currentClaim(page)).toContainText("2 of 10");
  expect(await page.evaluate(() => Object.values(localStorage))).toContain(`${option}\t`);
});

test("the keyboard alone reaches the result, also where nothing can be stored or copied", async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new Error("blocked");
    };
    Object.defineProperty(navigator, "clipboard", { value: undefined });
  });
  await page.goto("/en/self-test/");
  await currentClaim(page).getByRole("radio").first().focus();
  for (let number = 2; number <= 10; number += 1) {
    for (const key of ["Space", "Enter"]) await page.keyboard.press(key);
    await expect(page.getByRole("heading", { name: `${number} of 10` })).toBeFocused();
    await page.keyboard.press("Tab");
  }
  for (const key of ["Space", "Tab", "Enter"]) await page.keyboard.press(key);
  await expect(page.locator(".fl-result-head")).toBeFocused();
  await expect(page.getByText("This browser doesn't allow saving")).toBeVisible();
  await page.getByRole("button", { name: "Share the test" }).press("Enter");
  await expect(page.locator(".fl-shared")).toHaveText(`Copy this link: ${page.url()}`);
});

test("a second tab follows, so that it can't replace an answer", async ({ page, context }) => {
  const other = await context.newPage();
  for (const tab of [other, page]) {
    await tab.goto("/en/self-test/");
    await expect(currentClaim(tab)).toBeVisible();
  }
  await answerClaims(page, (await claimsOf(page)).slice(0, 2));
  await expect(currentClaim(other)).toContainText("3 of 10");
});

test("paper has all claims and the key, whatever was answered", async ({ page }) => {
  await takeTest(page, "zh", ["expiry"]);
  await page.addInitScript("print = () => { window.isPrinted = true; }");
  await page.goto("/zh/teach/");
  await page.locator("#self-test").getByRole("link", { name: "打印" }).first().tap();
  // A predicate in a string is evaluated again at each poll, which our content security policy forbids.
  await page.waitForFunction(() => "isPrinted" in window);
  await expect(page.locator(".fl-result-head")).toBeVisible();
  await expect(page.locator(".answer-key")).toBeHidden();
  await page.emulateMedia({ media: "print" });
  await expect(page.locator(".fl-question:visible")).toHaveCount(10);
  await expect(page.locator(".answer-key li:visible")).toHaveCount(10);
  await expect(page.locator(".fl-result-head")).toBeHidden();
});

test("an attempt with earlier questions prints today's, and is taken again with today's", async ({ page }) => {
  await page.goto("/en/");
  await page.evaluate((entries) => Object.assign(localStorage, entries), released.finished);
  await page.goto("/en/self-test/");
  await expect(page.locator(".fl-result-head")).toBeVisible();
  const ids = (await claimsOf(page)).map(({ id }) => id);
  await page.emulateMedia({ media: "print" });
  expect(
    await page.locator(".fl-question:visible").evaluateAll((all) => all.map(({ dataset }) => dataset["item"])),
  ).toEqual(ids);
  await page.emulateMedia({ media: "screen" });
  await page.getByRole("button", { name: "Take it again" }).tap();
  await expect(currentClaim(page)).toHaveAttribute("data-item", "billing-key");
});

test("an embed scores first answers only, and has no key", async ({ page, course, baseURL }) => {
  const frame = await course.open(
    `<script src="${new URL("/embed.js", baseURL)}"></script><fencelab-figure lesson="self-test" lang="en"></fencelab-figure>
    <script>scores = []; document.querySelector("fencelab-figure").addEventListener("score", (event) => scores.push(event.detail.score))</script>`,
  );
  const claims = await claimsOf(page);
  await answerClaims(frame, claims, ["lock-once"]);
  await frame.getByRole("button", { name: "Take it again" }).click();
  await answerClaims(frame, claims);
  await expect.poll(() => page.evaluate("[scores[9], scores[19]]")).toEqual([0.9, 0.9]);
  await expect(frame.locator(".answer-key")).toHaveCount(0);
  await frame.getByRole("button", { name: "See your first result" }).click();
  await expect(frame.locator(".fl-standing")).toContainText("9 of 10 right");
});

test("a package goes on where the student was, and has its result's pictures", async ({ page, lms }) => {
  lms.files = await download(page, "/en/scorm/self-test.zip");
  const claims = await claimsOf(page);
  await currentClaim(await lms.launch(page))
    .getByRole("button", { name: "I don't know" })
    .click();
  await expect.poll(() => lms.records["ada"]?.["cmi.core.score.raw"]).toBe("0");

  const frame = await lms.launch(page);
  await answerClaims(frame, claims.slice(1), ["lock-once"]);
  await watchItFail(frame, "lock-once");
  await expect
    .poll(() => lms.records["ada"])
    .toMatchObject({ "cmi.core.score.raw": "80", "cmi.core.lesson_status": "completed" });
});
