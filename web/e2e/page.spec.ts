// The page when files are missing or blocked, and things that it must never do.
import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { LANGS, Timeline, unfoldControls, WORDS } from "./lesson";

for (const lang of LANGS) {
  test.describe(`${lang}, without JavaScript`, () => {
    test.use({ javaScriptEnabled: false });
    test("everything can be read", async ({ page }) => {
      await page.goto(`/${lang}/02-timeline/`);
      const seed = page.locator("fencelab-timeline[name=seed]");
      await expect(seed.locator("[data-outcome]")).toHaveText(WORDS[lang].inLesson.refused);
      await expect(seed.locator("svg")).toBeVisible();
      await expect(seed.locator("pre")).toContainText("A pause 30s");
      await expect(seed.getByRole("table")).toContainText("41");
      await expect(page.locator("fencelab-quiz").last()).toContainText(lang === "zh" ? "加了续期和确认" : "added a renewal and a check");
      // No control is shown that wouldn't work.
      await expect(seed.locator("[data-stop], [role=slider]")).toHaveCount(0);
      await expect(seed.locator("button:not(:disabled)")).toHaveCount(0);
    });
  });
}

test.describe("with its worker", () => {
  test.use({ serviceWorkers: "allow" });
  test("no request leaves the origin, and the console stays silent", async ({ page, baseURL }) => {
    const elsewhere: string[] = [];
    const said: string[] = [];
    page.on("request", (request) => {
      if (!request.url().startsWith(baseURL ?? "") && !request.url().startsWith("data:")) {
        elsewhere.push(request.url());
      }
    });
    page.on("console", (message) => said.push(message.text()));
    page.on("pageerror", (error) => said.push(error.message));
    // A page that is left while its module loads reports that as an error.
    for (const path of ["/", "/zh/", "/en/", "/zh/02-timeline/"]) await page.goto(path, { waitUntil: "networkidle" });
    const timeline = await Timeline.open(page, "en");
    await timeline.pause.focus();
    await page.keyboard.press("ArrowLeft");
    await page.waitForLoadState("networkidle");
    await page.goto("/en/02-timeline/");
    await page.locator("fencelab-quiz").last().scrollIntoViewIfNeeded();
    await expect(page.locator("fencelab-quiz").last()).toHaveAttribute("data-awake");
    await page.evaluate(async () => void (await navigator.serviceWorker.ready));
    expect(elsewhere).toEqual([]);
    expect(said).toEqual([]);
  });
});

test("in a sandboxed frame, where storage is blocked, everything works and says so", async ({ page, baseURL }) => {
  await page.route("**/frame.html", (route) =>
    route.fulfill({
      contentType: "text/html",
      body: `<iframe sandbox="allow-scripts" width="1000" height="800" src="${baseURL}/en/02-timeline/"></iframe>`,
    }),
  );
  // A sandboxed page has no origin, so its scripts are requested with CORS.
  await page.route("**/assets/**", async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), "access-control-allow-origin": "*" } });
  });
  await page.goto("/frame.html");
  const frame = page.frameLocator("iframe");
  const seed = frame.locator("fencelab-timeline[name=seed]");
  await seed.scrollIntoViewIfNeeded();
  // Sources open in a new tab.
  await expect(frame.locator('main a[href^="https://"]').first()).toHaveAttribute("target", "_blank");
  await unfoldControls(seed);
  await seed.getByRole("button", { name: WORDS.en.inLab }).click();
  await seed.locator(".fl-panels [value=change]").dispatchEvent("click");
  const pause = seed.getByRole("spinbutton", { name: WORDS.en.pause });
  await pause.fill("0");
  await pause.press("Enter");
  await expect(seed.locator("[data-outcome]")).toHaveText(WORDS.en.inOrder);
  await expect(seed.getByText("This browser doesn't allow saving")).toBeVisible();
});

test("when the module does not load, the prose stays, with a note and another try", async ({ page }) => {
  let broken = true;
  await page.route("**/*.wasm", (route) => (broken ? route.abort() : route.continue()));
  await page.goto("/en/02-timeline/");
  const seed = page.locator("fencelab-timeline[name=seed]");
  await seed.scrollIntoViewIfNeeded();
  await expect(seed.locator(".fl-note-failed")).toContainText("couldn't be loaded");
  await expect(seed.locator("[data-outcome]").first()).toHaveText(WORDS.en.inLesson.refused);
  await expect(page.locator("main > p").nth(2)).toBeVisible();
  broken = false;
  await seed.getByRole("button", { name: "Try again" }).click();
  await expect(seed.getByRole("radiogroup")).toBeVisible();
  await expect(seed.locator(".fl-note-failed")).toHaveCount(0);
});

test("when the host has new files, another try is followed by a reload", async ({ page }) => {
  let broken = true;
  await page.route("**/assets/figure_bg*", (route) => (broken ? route.fulfill({ status: 404 }) : route.continue()));
  await page.goto("/en/02-timeline/");
  const seed = page.locator("fencelab-timeline[name=seed]");
  await seed.scrollIntoViewIfNeeded();
  const reload = seed.getByRole("button", { name: "Reload" });
  await expect(seed.locator(".fl-note-failed")).toBeVisible();
  await expect(reload).toHaveCount(0);
  await seed.getByRole("button", { name: "Try again" }).click();
  await expect(reload).toBeVisible();
  broken = false;
  await reload.click();
  await seed.scrollIntoViewIfNeeded();
  await expect(seed).toHaveAttribute("data-awake");
});

for (const lang of LANGS) {
  test(`${lang}: when the style sheet does not load, the pictures are hidden, and that is said`, async ({ page }) => {
    const said = page.getByText(lang === "zh" ? "样式文件没有加载" : "style sheet didn't load");
    await page.goto(`/${lang}/02-timeline/`);
    await expect(said).toBeHidden();
    await page.route("**/assets/*.css", (route) => route.fulfill({ status: 404 }));
    await page.reload();
    await expect(said).toBeVisible();
    const seed = page.locator("fencelab-timeline[name=seed]");
    await seed.scrollIntoViewIfNeeded();
    await expect(seed).toHaveAttribute("data-awake");
    await expect(seed.locator("svg").first()).toBeHidden();
    await expect(seed.locator("[data-outcome]")).toHaveText(WORDS[lang].inLesson.refused);
  });
}

test("when the data of a quiz does not load, its questions can be read, with a note and another try", async ({ page }) => {
  let broken = true;
  await page.route("**/quiz-*.json", (route) => (broken ? route.abort() : route.continue()));
  await page.goto("/en/02-timeline/");
  const quiz = page.locator("fencelab-quiz").last();
  await quiz.scrollIntoViewIfNeeded();
  await expect(quiz.locator(".fl-note-failed")).toContainText("couldn't be loaded");
  await expect(quiz).toContainText("added a renewal and a check");
  broken = false;
  await quiz.getByRole("button", { name: "Try again" }).click();
  await expect(quiz).toHaveAttribute("data-awake");
  await expect(quiz.locator(".fl-note-failed")).toHaveCount(0);
});

test("a panic is a card; the prose stays and what was typed is kept", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await timeline.field.fill("0");
  await timeline.field.press("Enter");
  await page.evaluate(() => {
    dispatchEvent(new CustomEvent("fencelab-panic", { detail: "panicked at <b>here</b>" }));
  });
  const card = timeline.root.getByRole("alert");
  await expect(card).toContainText("stopped because of an error");
  await card.getByRole("button", { name: "Reload" }).click();
  const again = new Timeline(page, "en");
  await again.root.scrollIntoViewIfNeeded();
  await expect(again.text).toHaveValue(/A pause 0s/);
});

test("an unknown lesson or language shows a way back, from any depth", async ({ page }) => {
  for (const path of ["/en/99-nothing/", "/fr/02-timeline/deep/er"]) {
    const response = await page.goto(path);
    expect(response?.status()).toBe(404);
    await page.getByRole("link", { name: "To the English front page" }).click();
    await expect(page).toHaveURL(/\/en\/$/);
    await expect(page.getByRole("heading", { level: 1 })).toHaveText("Break a distributed lock, then fix it");
  }
});

test("the other language is the same place", async ({ page }) => {
  await page.goto("/zh/02-timeline/#content");
  await page.getByRole("link", { name: "English" }).click();
  await expect(page).toHaveURL(/\/en\/02-timeline\/#content$/);
});
