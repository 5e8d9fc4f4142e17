// Figures and questions in pages of other sites, which must not notice more of them than they asked for.
import { expect, type FrameLocator, type Page } from "@playwright/test";
import frozen from "../loader/link/links.frozen.json" with { type: "json" };
import { allowAllOrigins, test } from "./course";
import { paste } from "./editor";
import { WORDS, otherRule, turnTo } from "./lesson";
import { ownSite } from "./scorm-package";

interface Heard {
  type: string;
  detail: Record<string, unknown>;
}
declare global {
  var heard: Heard[];
  var posted: Record<string, unknown>[];
}

// A page with elements of `embed.js`, which notes what they dispatch.
const host = (baseURL: string | undefined, body: string): string => `
  <script>
    heard = [];
    for (const type of ["answer", "score", "change"]) addEventListener(type, ({ detail }) => detail && heard.push({ type, detail }), true);
  </script>
  ${body}
  <script src="${baseURL}/embed.js" async></script>`;

const figure = '<fencelab-figure lesson="02-timeline" name="seed" lang="en"></fencelab-figure>';

// Whether the frame is as high as its content: nothing to scroll, and no room left.
async function isFitting(page: Page, frame: FrameLocator): Promise<void> {
  const element = page.locator("iframe").first();
  await expect
    .poll(async () => {
      const [outer, inner] = [await element.boundingBox(), await frame.locator("body").boundingBox()];
      return Math.abs((outer?.height ?? 0) - (inner?.height ?? -1_000));
    })
    .toBeLessThanOrEqual(1);
}

test("a figure fits its frame, can be used, and tells the page of changes", async ({ page, course, baseURL }) => {
  const frame = await course.open(host(baseURL, figure.replace('"en"', '"zh"')));
  await isFitting(page, frame);
  await expect(frame.locator("fencelab-timeline")).toHaveAttribute("data-awake");
  await otherRule(frame).click();
  await expect(frame.locator("[data-outcome]")).toHaveText(WORDS.zh.inFigure.overwritten);
  await expect.poll(() => page.evaluate(() => heard.at(-1))).toMatchObject({ type: "change", detail: { outcome: "overwritten" } });
  const height = await page.locator("iframe").boundingBox();
  await page.waitForTimeout(2_000);
  expect(await page.locator("iframe").boundingBox(), "it doesn't grow by itself").toEqual(height);
});

test("a question tells the page of answers and of the score", { tag: "@journey" }, async ({ page, course, baseURL }) => {
  const frame = await course.open(host(baseURL, figure.replace("seed", "asked-first")));
  await expect(frame.locator("fencelab-quiz")).toHaveAttribute("data-awake");
  await expect(frame.locator("[data-item]")).toHaveCount(1);
  const answer = async (value: string): Promise<void> => {
    await frame.locator(`input[value=${value}]`).check();
    await frame.getByRole("button", { name: "I'm guessing" }).click();
  };
  const told = { lesson: "02-timeline", question: "asked-first", kind: "choice", confidence: "guess" };
  const counts = { questions: 1, answered: 1, complete: true };
  await answer("b-is-safe");
  await expect.poll(() => page.evaluate(() => heard)).toEqual([
    { type: "answer", detail: { ...told, correct: false, option: "b-is-safe", belief: "renew-first" } },
    { type: "score", detail: { score: 0, ...counts } },
  ]);
  // The feedback needs more room.
  await isFitting(page, frame);
  await frame.getByRole("button", { name: "Try again" }).click();
  await answer("overwritten");
  await expect.poll(() => page.evaluate(() => heard.at(-1))).toEqual({ type: "score", detail: { score: 1, ...counts } });
  await frame.getByRole("button", { name: "Try again" }).click();
  await answer("still-holder");
  await expect.poll(() => page.evaluate(() => heard.length)).toBe(6);
  expect(await page.evaluate(() => heard.at(-1)?.detail), "a later mistake takes nothing away").toEqual({ score: 1, ...counts });
  expect(await page.evaluate(() => heard[2]?.detail)).toStrictEqual({ ...told, correct: true, option: "overwritten" });
  await frame.getByRole("button", { name: "Try again" }).click();
  await frame.getByRole("button", { name: "I don't know" }).click();
  await expect.poll(() => page.evaluate(() => heard[6]?.detail)).toStrictEqual({ ...told, correct: false, confidence: "" });
});

test("a prediction tells the page of its answer, and of no score", async ({ page, course, baseURL }) => {
  const frame = await course.open(host(baseURL, figure.replace("seed", "predict-close")));
  await expect(frame.locator("fencelab-quiz")).toHaveAttribute("data-awake");
  await frame.locator('input[value="0"]').check();
  await frame.locator("button[type=submit]").click();
  await expect(frame.locator("[data-right=false]")).toBeVisible();
  const detail = { lesson: "02-timeline", question: "close", kind: "predict", correct: false, confidence: "", option: "0" };
  await expect.poll(() => page.evaluate(() => heard)).toEqual([{ type: "answer", detail }]);
});

test("the element hands its options to its frame", async ({ course, baseURL }) => {
  const frame = await course.open(host(baseURL, figure.replace("lang", 'theme="dark" verdict="hidden" lang')));
  await expect(frame.locator("fencelab-timeline")).toHaveAttribute("data-awake");
  await expect(frame.locator("html")).toHaveCSS("color-scheme", "dark");
  await expect(frame.locator("[data-outcome]")).toBeHidden();

  const linked = await course.open(host(baseURL, `<fencelab-figure link="${frozen[0]?.link}" workbench></fencelab-figure>`));
  await expect(linked.locator("textarea")).toHaveValue(/A pause 30s/);
});

test("an exercise tells the page of changes, and shows its text if asked to", async ({ page, course, baseURL }) => {
  const exercise = '<fencelab-figure lesson="01-two-executors" name="during-the-report" lang="en" workbench></fencelab-figure>';
  const frame = await course.open(host(baseURL, exercise));
  const text = frame.getByRole("textbox");
  await expect(text).toBeVisible();
  const before = await text.inputValue();
  await frame.getByRole("slider").press("ArrowRight");
  await expect(text).not.toHaveValue(before);
  const detail = { text: await text.inputValue(), outcome: expect.stringMatching(/^[a-z-]+$/) };
  await expect.poll(() => page.evaluate(() => heard.filter(({ type }) => type === "change"))).toEqual([{ type: "change", detail }]);
});

test("on a site with one language, every embed gets that one", async ({ course }) => {
  const frame = await course.open(host(ownSite(), '<fencelab-figure lesson="01-first" name="late" lang="zh"></fencelab-figure>'));
  await expect(frame.locator("fencelab-timeline")).toHaveAttribute("lang", "en");
});

test("a page can have ten figures, the script twice, and elements from before and after it", async ({ page, course, baseURL }) => {
  await course.open(host(baseURL, `${figure.repeat(9)}<script src="${baseURL}/embed.js"></script>`));
  await page.evaluate((html) => document.body.insertAdjacentHTML("beforeend", html), figure);
  await expect(page.locator("iframe")).toHaveCount(10);
  for (const place of [0, 4, 9]) {
    const frame = page.frameLocator("iframe").nth(place);
    await page.locator("iframe").nth(place).scrollIntoViewIfNeeded();
    await expect(frame.locator("fencelab-timeline")).toHaveAttribute("data-awake");
    await expect.poll(async () => (await page.locator("iframe").nth(place).boundingBox())?.height).not.toBe(512);
  }
  // Each hears only of its own frame.
  await otherRule(page.frameLocator("iframe").nth(9)).click();
  await expect.poll(() => page.evaluate(() => heard.length)).toBe(1);
});

test("an instructor's own timeline comes with its link", async ({ course, baseURL }) => {
  const { link } = frozen.at(-1) ?? { link: "" };
  const frame = await course.open(host(baseURL, `<fencelab-figure link="https://elsewhere/en/lab/${link}" lang="en"></fencelab-figure>`));
  await expect(frame.locator("fencelab-timeline")).toHaveAttribute("data-awake");
  await frame.getByRole("button", { name: WORDS.en.inLab }).click();
  await expect(frame.locator("textarea")).toHaveValue(frozen.at(-1)?.state.text ?? "");
});

test("without a whole link, its page says what to do", async ({ page }) => {
  for (const hash of ["", "#v1.lab.d.AAAA", "#v9.x"]) {
    await page.goto(`/en/embed/${hash}`);
    await page.reload();
    await expect(page.locator("[data-own]")).toContainText("Copy the link in the lab again");
  }
});

test("the options in the address choose theme and workbench, and hide the outcome", async ({ page }) => {
  const ground = (): Promise<string> => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  await page.goto("/en/embed/02-timeline/seed/?unknown=1");
  const light = await ground();
  await page.goto("/en/embed/02-timeline/seed/?theme=dark");
  await expect.poll(ground).not.toBe(light);
  await page.emulateMedia({ colorScheme: "dark" });
  await page.goto("/en/embed/02-timeline/seed/?theme=light");
  await expect.poll(ground).toBe(light);
  await page.goto("/en/embed/02-timeline/seed/?workbench");
  await expect(page.getByRole("textbox", { name: WORDS.en.text })).toBeVisible();
  await page.goto("/en/embed/02-timeline/seed/?verdict=hidden");
  await expect(page.locator("fencelab-timeline")).toHaveAttribute("data-awake");
  await expect(page.locator("[data-outcome]")).toBeHidden();
  await expect(page.locator(".fl-answers-part, .fl-water, .fl-value").locator("visible=true")).toHaveCount(0);
  await expect(page.getByRole("radiogroup")).toBeVisible();
  await page.goto("/en/embed/02-timeline/seed/?workbench&verdict=hidden");
  await expect(page.getByRole("textbox", { name: WORDS.en.text })).toBeVisible();
  await expect(page.locator("[data-outcome]").locator("visible=true")).toHaveCount(0);
});

test("the options work in a sandbox, where scripts can't read the style sheet", async ({ page, course, baseURL }) => {
  await allowAllOrigins(page);
  const frame = await course.open(
    `<iframe sandbox="allow-scripts" width="700" height="600" src="${baseURL}/en/embed/02-timeline/seed/?theme=dark&verdict=hidden"></iframe>`,
  );
  await expect(frame.locator("fencelab-timeline")).toHaveAttribute("data-awake");
  await expect(frame.locator("[data-outcome]")).toBeHidden();
  await expect(frame.locator("body")).toHaveCSS("background-color", "rgb(21, 23, 28)");
});

for (const theme of ["light", "dark"]) {
  test(`print and forced colours win over ?theme=${theme}`, async ({ page }) => {
    await page.goto(`/en/embed/02-timeline/seed/?theme=${theme}`);
    const root = page.locator("html");
    await expect(root).toHaveCSS("color-scheme", theme);
    await page.emulateMedia({ media: "print" });
    await expect(root).toHaveCSS("color-scheme", "light");
    await expect(root).toHaveCSS("--paper", "#fff");
    await expect(root).toHaveCSS("--ink", "#1d1f24");
    await page.emulateMedia({ media: "screen", forcedColors: "active" });
    await expect(root).toHaveCSS("--ink", "CanvasText");
  });
}

test("what was typed in the lab is in the figure after the way back", async ({ page }) => {
  await page.goto("/en/embed/02-timeline/seed/");
  await otherRule(page).click();
  await page.getByRole("button", { name: WORDS.en.inLab }).click();
  const text = page.locator("textarea");
  await paste(text, (await text.inputValue()).replace("accepts any", "accepts token = holder"));
  await page.getByRole("button", { name: "Back to the figure" }).click();
  await expect(page.locator(".fl-fig [data-outcome]")).toHaveAttribute("data-outcome", /refused/);
  await expect(page).toHaveURL(/seed\/$/);
});

test("a figure neither scrolls the page around it nor takes its focus, and works with scripts alone", async ({ page, course, baseURL }) => {
  await allowAllOrigins(page);
  const frame = await course.open(
    `<input autofocus><div style="height: 400px"></div><iframe sandbox="allow-scripts" width="700" height="600" src="${baseURL}/en/embed/02-timeline/seed/"></iframe><div style="height: 3000px"></div>`,
  );
  await expect(frame.locator("fencelab-timeline")).toHaveAttribute("data-awake");
  expect(await page.evaluate(() => [scrollY, document.activeElement?.localName])).toEqual([0, "input"]);
  await otherRule(frame).click();
  await expect(frame.locator("[data-outcome]")).toHaveText(WORDS.en.inFigure.overwritten);
  await expect(frame.getByRole("link")).toHaveAttribute("target", "_blank");
});

// A site that keeps states, like Runestone: it gives them back as text.
const keeper = (state: unknown, src: string): string => `
  <script>
    posted = [];
    addEventListener("message", ({ source, data }) => {
      posted.push(data);
      const { subject, message_id } = data;
      if (subject === "SPLICE.getState") source.postMessage({ subject: "SPLICE.getState.response", message_id, state: ${JSON.stringify(state)} }, "*");
    });
  </script>
  <iframe width="900" height="900" src="${src}"></iframe>`;

test("a site that keeps scores gets one report for each check, and the answers come back", async ({ page, course, baseURL }) => {
  const src = `${baseURL}/en/02-timeline/`;
  const reports = (): Promise<Record<string, unknown>[]> => page.evaluate(() => posted.filter((it) => it["subject"] === "SPLICE.reportScoreAndState"));
  const question = async (frame: FrameLocator): Promise<ReturnType<FrameLocator["locator"]>> => {
    await frame.locator("fencelab-quiz").last().scrollIntoViewIfNeeded();
    const asked = frame.locator("[data-awake] [data-item=renewed-and-checked]");
    await turnTo(asked);
    return asked;
  };
  const first = await question(await course.open(keeper(null, src)));
  await first.locator("input[value=database]").check();
  await first.getByRole("button", { name: "Check" }).click();
  const count = await page.frameLocator("iframe").locator("[data-item]:not([data-kind=predict])").count();
  await expect.poll(reports).toEqual([expect.objectContaining({ score: 1 / count })]);
  const state = (await reports())[0]?.["state"];

  // Somebody else sits down at the same browser.
  const other = await question(await course.open(keeper(null, src)));
  await expect(other.locator("[data-right]")).toHaveCount(0);
  const again = await question(await course.open(keeper(JSON.stringify(state), src)));
  await expect(again.locator("[data-right=true]")).toBeVisible();
  expect(await reports(), "nothing was checked").toEqual([]);
});

test("any spelling of a language tag chooses the language", async ({ page, course, baseURL }) => {
  await course.open(host(baseURL, figure));
  const tags = { "zh-CN": "zh", "en-US": "en", "zh-Hans": "zh", EN: "en", ZH: "zh", zha: "en", zh_TW: "zh", fr: "en", "zh-Hant-HK": "zh" };
  for (const [tag, lang] of Object.entries(tags)) {
    await page.locator("fencelab-figure").evaluate((it, tag) => it.setAttribute("lang", tag), tag);
    await expect(page.locator("iframe"), tag).toHaveAttribute("src", `${baseURL}/${lang}/embed/02-timeline/seed/`);
  }
});
