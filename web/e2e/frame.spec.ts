// A lesson embedded in another page: its questions work, and it leaves that page alone.
import { expect, type FrameLocator, type Page } from "@playwright/test";
import frozen from "../loader/link/links.frozen.json" with { type: "json" };
import { allowAllOrigins, test } from "./course";
import { WORDS, type Lang, openEntry } from "./lesson";

const frameWith = (sandbox: string, baseURL = "", lang = "en"): string =>
  `<iframe sandbox="${sandbox}" width="1000" height="900" src="${baseURL}/${lang}/02-timeline/"></iframe>`;

// Answers a prediction with its button, and a question by keyboard.
async function answersBoth(frame: FrameLocator): Promise<void> {
  const prediction = frame.locator("[data-item=close]");
  // Mounting redraws the question, so scroll to the element around it.
  await frame.locator("fencelab-quiz", { has: prediction }).scrollIntoViewIfNeeded();
  await prediction.getByRole("radio", { name: /^Rejected/ }).check();
  await prediction.getByRole("button", { name: "Run it" }).click();
  await expect(prediction.locator("[data-right=false]")).toBeVisible();
  const question = frame.locator("[data-item=renewed-and-checked]");
  await frame.locator("fencelab-quiz", { has: question }).scrollIntoViewIfNeeded();
  await question.locator("input[value=database]").check();
  await question.locator("input[value=database]").press("Enter");
  await expect(question.locator("[data-right=true]")).toBeVisible();
}

test("questions can be answered in a frame", async ({ course, baseURL }) => {
  await answersBoth(await course.open(`<iframe width="1000" height="900" src="${baseURL}/en/02-timeline/"></iframe>`));
});

test("questions can be answered where forms are not allowed", async ({ course, baseURL }) => {
  await answersBoth(await course.open(frameWith("allow-scripts allow-same-origin", baseURL)));
});

test("questions can be answered where only scripts are allowed and the host serves any origin", async ({ page, course, baseURL }) => {
  await allowAllOrigins(page);
  await answersBoth(await course.open(frameWith("allow-scripts", baseURL)));
});

for (const where of ["elsewhere", "here"] as const) {
  for (const [what, path, note] of [
    ["a link to a timeline", `/en/02-timeline/${frozen[0]?.link}`, ".fl-note-link"],
    ["a damaged link", "/en/02-timeline/#v1.seed.d.!!!", ".fl-note-link"],
    ["a starting point of the lab", "/en/lab/#start=truths/01-gap.bites", "[data-outcome=let-in]"],
  ] as const) {
    test(`${what} in a frame far down a page ${where} neither scrolls that page nor takes its focus`, async ({ page, course, baseURL }) => {
      const frame = await course.open(
        `<input autofocus><div style="height: 3000px"></div><iframe width="1000" height="700" src="${baseURL}${path}"></iframe>`,
        where,
      );
      // The lab opens an example when it wakes up, which it may do before the reader has come.
      if (path.includes("/lab/")) await frame.locator("fencelab-timeline:defined").evaluate((it) => (it as unknown as { wake(): Promise<void> }).wake());
      await expect(frame.locator(note)).toHaveText(/\w/);
      // It is visible within the frame.
      await expect.poll(() => frame.locator(note).evaluate((it) => it.getBoundingClientRect().top)).toBeLessThan(100);
      expect(await page.evaluate(() => [scrollY, document.activeElement?.localName])).toEqual([0, "input"]);
    });
  }
}

test("a reader's own click in a frame moves the focus in there, and scrolls only there", async ({ page, course, baseURL }) => {
  const frame = await course.open(`<iframe width="1000" height="700" src="${baseURL}/en/lab/"></iframe><div style="height: 3000px"></div>`, "here");
  // For a button that is still disabled, or an entry further down, Playwright itself may scroll the page.
  await expect(frame.locator("[data-awake] .cm-content")).toBeAttached();
  await openEntry(frame, "start=blank");
  await expect(frame.locator("[data-outcome=no-writes]")).toBeInViewport();
  await expect(frame.locator("[name=open]")).toBeFocused();
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

// If a frame or host blocks the scripts, the page says so within ten seconds: above all what to change, and at
// each timeline why it is static.
async function saysWhy(page: Page | FrameLocator, lang: Lang): Promise<void> {
  const words = lang === "zh" ? "脚本没有运行" : "scripts didn't run";
  const note = page.locator("main > .fl-note");
  await expect(note).toBeVisible({ timeout: 10_000 });
  await expect(note).toContainText(words);
  await expect(note).toContainText(/allow-scripts.*allow-same-origin.*Content-Security-Policy|allow-scripts.*allow-same-origin.*CSP/);
  const seed = page.locator("fencelab-timeline[name=seed]");
  await expect(seed.locator("> .fl-note")).toContainText(words);
  await expect(seed.locator("[data-outcome]")).toHaveText(WORDS[lang].inLesson.refused);
}

for (const [lang, sandbox] of [["zh", "allow-scripts"], ["en", "allow-same-origin"]] as const) {
  test(`${lang}: with sandbox="${sandbox}" and no more, a page says what the frame needs, and can be read`, async ({ course, baseURL }) => {
    await saysWhy(await course.open(frameWith(sandbox, baseURL, lang)), lang);
  });
}

// Opens the site with a header added by its host.
async function openUnder(page: Page, policy: string): Promise<void> {
  await page.route("**/en/02-timeline/", async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), "content-security-policy": policy } });
  });
  await page.goto("/en/02-timeline/");
}

test("a host whose policy forbids all scripts is told so", async ({ page }) => {
  await openUnder(page, "script-src 'none'");
  await saysWhy(page, "en");
});

test("a host whose policy forbids WebAssembly is told what to allow", async ({ page }) => {
  await openUnder(page, "script-src 'self'");
  const seed = page.locator("fencelab-timeline[name=seed]");
  await seed.scrollIntoViewIfNeeded();
  await expect(seed.locator("> .fl-note")).toContainText("'wasm-unsafe-eval'");
});

test("where scripts may run but data may not be read, a quiz says why", async ({ page, course, baseURL }) => {
  await allowAllOrigins(page, /\/assets\//);
  const frame = await course.open(frameWith("allow-scripts", baseURL));
  const quiz = frame.locator("fencelab-quiz").last();
  await quiz.scrollIntoViewIfNeeded();
  await expect(quiz.locator("> .fl-note")).toContainText("allow-same-origin");
});

test("while slow scripts are on their way, nothing is said to have failed", async ({ page }) => {
  await page.route("**/assets/main-*.js", async (route) => {
    await new Promise((resolve) => setTimeout(resolve, 5_000));
    await route.continue();
  });
  await page.goto("/en/02-timeline/", { waitUntil: "commit" });
  const notes = page.locator(".fl-note-scripts");
  await expect(notes.first()).toBeAttached();
  while ((await notes.count()) > 0) {
    expect(await notes.filter({ visible: true }).count()).toBe(0);
    await page.waitForTimeout(100);
  }
});
