// Permalinks: a link restores the whole state, and never overwrites the reader's saved version.
import { expect, type Locator, type Page } from "@playwright/test";
import frozen from "../loader/link/links.frozen.json" with { type: "json" };
import { paste } from "./editor";
import { test } from "./fixtures";
import { question, Timeline, openList, unfoldControls } from "./lesson";

const NOTE = ".fl-note-link";

// The permalink of a timeline, as the copy button gives it.
async function copied(timeline: Timeline): Promise<string> {
  await timeline.page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await timeline.copyLink();
  await expect(timeline.root.locator(".fl-lab-menu .fl-share-said")).toHaveText(timeline.lang === "zh" ? /已复制/ : /copied/);
  return timeline.page.evaluate(() => navigator.clipboard.readText());
}

async function arrive(page: Page, address: string, lang: "zh" | "en" = "en"): Promise<Timeline> {
  await page.goto(address);
  await expect(page.locator(NOTE)).toBeVisible();
  return new Timeline(page, lang, new URL(address, "http://a").hash.split(".")[1]);
}

test("a copied link opens with the same text and verdict, in either language", async ({ page, context }) => {
  const timeline = await Timeline.open(page, "zh");
  await timeline.root.getByRole("radio", { name: timeline.words.noCheck }).check();
  await expect(timeline.headline).toHaveText(timeline.words.overwritten);
  const [text, link] = [await timeline.text.inputValue(), await copied(timeline)];
  expect(new URL(link).hash.length).toBeLessThan(150);

  const other = await context.newPage();
  const there = await arrive(other, link, "zh");
  await expect(there.text).toHaveValue(text);
  await expect(there.headline).toHaveText(there.words.overwritten);
  await expect(there.root).toBeInViewport();
  await other.locator("header .menu > summary").click();
  await other.getByRole("link", { name: "English" }).click();
  const translated = new Timeline(other, "en");
  await expect(translated.text).toHaveValue(text);
  await expect(translated.headline).toHaveText(translated.words.overwritten);
});

test("the reader's own version survives a link, and the address follows what is changed", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  const link = await copied(timeline);
  await paste(timeline.text, (await timeline.text.inputValue()).replace("pause 30s", "pause 7s"));
  // It is saved after the next render.
  const kept = (): Promise<string | null> => page.evaluate(() => localStorage.getItem("fencelab:1:lab:lab"));
  await expect.poll(kept).toContain("pause 7s");
  await page.goto("about:blank");

  const opened = await arrive(page, link);
  await expect(opened.text).toHaveValue(/pause 30s/);
  await expect(opened.root.getByText("This is your last version.")).toHaveCount(0);
  await paste(opened.text, (await opened.text.inputValue()).replace("pause 30s", "pause 0s"));
  await expect(page).not.toHaveURL(link);
  await expect(page).toHaveURL(/#v1\.lab\./);
  await page.waitForTimeout(500);
  await page.reload();
  await expect(page.locator(NOTE)).toBeVisible();
  await expect(opened.text).toHaveValue(/pause 0s/);

  await page.getByRole("button", { name: "Back to my own version" }).click();
  await expect(opened.text).toHaveValue(/pause 7s/);
  await expect(page).toHaveURL(/lab\/$/);
  await expect(page.locator(NOTE)).toHaveCount(0);
  await page.reload();
  await opened.root.scrollIntoViewIfNeeded();
  await expect(opened.text).toHaveValue(/pause 7s/);
});

const answerOf = (page: Page): Locator => page.locator(".fl-tried");

test("a link, the address and an iframe give their reader the sender's verdict", async ({ page, context }) => {
  test.slow();
  const sender = await Timeline.open(page, "en");
  await sender.button("Try every order").click();
  await expect(answerOf(page)).toHaveAttribute("data-answer", "safe");
  await page.getByText(/^Assumptions:/).click();
  await page.getByRole("combobox", { name: "Extra faults:" }).selectOption({ index: 1 });
  await expect(answerOf(page)).toHaveAttribute("data-answer", "broken");
  const verdict = await answerOf(page).innerText();
  await sender.button("Back to my run").click();
  const link = await copied(sender);
  await page.locator("[data-export=iframe]").click();
  await expect(page.locator(".fl-lab-menu .fl-share-said")).toContainText("code is copied");
  const frameAddress = (await page.evaluate(() => navigator.clipboard.readText())).split('"')[1] ?? "";

  const other = await context.newPage();
  const reader = await arrive(other, link);
  await reader.button("Try every order").click();
  await expect(answerOf(other)).toHaveText(verdict);

  // The address follows each switch, and closing the answer changes none.
  await other.getByText(/^Assumptions:/).click();
  await other.getByRole("checkbox", { name: "messages arrive in order" }).uncheck();
  await other.locator(".fl-explored-close").click();
  await expect(other).not.toHaveURL(link);
  await other.reload();
  await expect(other.locator(NOTE)).toBeVisible();
  await reader.button("Try every order").click();
  await expect(other.getByText(/^Assumptions:/)).toContainText("1 extra fault, messages in any order");

  await other.goto(frameAddress);
  const framed = new Timeline(other, "en", "shared-link");
  await unfoldControls(framed.root);
  await framed.button("Try to break it").click();
  await expect(answerOf(other)).toHaveAttribute("data-answer", "broken");
  await framed.button(framed.words.inLab).click();
  await framed.button("Try every order").click();
  await expect(answerOf(other)).toHaveText(verdict);
});

test("the sender's own reload keeps the assumptions, and a new visit has none", async ({ page }) => {
  const lab = await Timeline.open(page, "en");
  await lab.button("Try every order").click();
  await page.getByText(/^Assumptions:/).click();
  await page.getByRole("combobox", { name: "Extra faults:" }).selectOption({ index: 1 });
  await expect(answerOf(page)).toHaveAttribute("data-answer", "broken");

  await page.reload();
  await lab.button("Try every order").click();
  await expect(answerOf(page)).toHaveAttribute("data-answer", "broken");

  await page.goto("/en/glossary/");
  await (await Timeline.open(page, "en")).button("Try every order").click();
  await expect(answerOf(page)).toHaveAttribute("data-answer", "safe");
});

test("a link can take away the fault that its case comes with", async ({ page }) => {
  await page.goto("/en/lab/#case=failover");
  await expect(answerOf(page)).toHaveAttribute("data-answer", "broken");
  await page.getByText(/^Assumptions:/).click();
  await page.getByRole("combobox", { name: "Extra faults:" }).selectOption({ index: 0 });
  await expect(answerOf(page)).toHaveAttribute("data-answer", "safe");
  const link = await copied(new Timeline(page, "en"));

  await page.goto("about:blank");
  await arrive(page, link);
  await expect(page.getByText(/^Assumptions:/)).toContainText("no extra faults");
  await expect(answerOf(page)).toHaveAttribute("data-answer", "safe");
});

test("where the reader stands goes along", { tag: "@journey" }, async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await timeline.root.getByRole("slider", { name: "Playhead" }).focus();
  await page.keyboard.press("Home");
  for (let step = 0; step < 3; step += 1) await page.keyboard.press("ArrowRight");
  const link = await copied(timeline);
  await page.goto("about:blank");
  const opened = await arrive(page, link);
  await expect(opened.playhead).toHaveAttribute("aria-valuetext", "11s");
});

for (const { link, state } of frozen.filter(({ name }) => name === "seed").slice(1)) {
  test(`a link keeps all that it says: ${Object.keys(state).join(", ")}`, async ({ page }) => {
    const opened = await arrive(page, `/en/02-timeline/${link}`);
    await paste(opened.text, `${state.text}# more`);
    await expect(page).not.toHaveURL(new RegExp(`${link}$`));
    await opened.button("Undo").click();
    await expect(opened.text).toHaveValue(state.text);
    await expect(page).toHaveURL(new RegExp(`${link}$`));
  });
}

test("a link can arrive while the page is open, and leaves when the address is emptied", async ({ page }) => {
  const [first, second] = frozen;
  const timeline = await Timeline.inLesson(page, "en");
  await page.evaluate((link) => (location.hash = link), second?.link ?? "");
  await expect(timeline.text).toHaveValue(second?.state.text ?? "");
  await page.evaluate((link) => (location.hash = link), first?.link ?? "");
  await expect(timeline.text).toHaveValue(first?.state.text ?? "");
  await expect(page.locator(NOTE)).toHaveCount(1);
  await page.evaluate(() => (location.hash = ""));
  await expect(page.locator(NOTE)).toHaveCount(0);
  await expect(timeline.root.locator(".fl-fig .fl-pause"), "it's a figure again").toContainText("paused 30s");
});

test("a link that arrives just before the address is written is opened all the same", async ({ page }) => {
  const [first, second] = frozen;
  const timeline = await arrive(page, `/en/02-timeline/${second?.link}`);
  await expect(timeline.text).toHaveValue(second?.state.text ?? "");
  await timeline.root.evaluate((island, link) => {
    location.hash = link;
    // A slow lab reports its state this late. After a click, the state is written without a pause.
    island.dispatchEvent(new CustomEvent("fencelab-change", { bubbles: true, detail: { text: "lock Old" } }));
    document.body.click();
  }, first?.link ?? "");
  await expect(timeline.text).toHaveValue(first?.state.text ?? "");
});

for (const [what, hash, says] of [
  ["garbage", "#v1.seed.d.!!!", "incomplete"],
  ["a cut link", frozen[0]?.link.slice(0, -6), "incomplete"],
  ["a link of a later version", "#v2.seed.d.AAAA", "another version"],
  ["markup", "#v1.<img src=x onerror=alert(1)>.r.WyJhIl0", "incomplete"],
  ["an endless link", `#v1.seed.r.${"A".repeat(70_000)}`, "too long"],
] as const) {
  test(`${what} is said in words, and the lesson is as it was`, async ({ page }) => {
    const timeline = await arrive(page, `/en/02-timeline/${hash}`);
    await expect(page.locator(NOTE)).toContainText(says);
    await expect(page.locator("img")).toHaveCount(0);
    const seed = new Timeline(page, "en", "seed");
    await seed.root.scrollIntoViewIfNeeded();
    await expect(seed.headline.first()).toHaveText(timeline.words.inLesson.refused);
    await expect(seed.root.locator(".fl-fig .fl-pause")).toContainText("paused 30s");
  });
}

test("a link to a timeline that its lesson no longer has opens in the lab", async ({ page }) => {
  const left = frozen.find(({ name }) => name === "partition");
  await page.goto(`/en/01-two-executors/${left?.link}`);
  await expect(page).toHaveURL(/\/en\/lab\/#v1\.lab\./);
  await expect(new Timeline(page, "en").text).toHaveValue(left?.state.text ?? "");
  await page.goto("about:blank");
  await page.goto(`/en/lab/${left?.link}`);
  await expect(page.locator(NOTE), "the lab has only one timeline").toContainText("not on this page");
});

test("the frozen links open in the lab as what they were made of", async ({ page }) => {
  const here = frozen.filter(({ name }) => name === "lab");
  expect(here.length).toBeGreaterThan(4);
  for (const { link, state } of here) {
    await page.goto("about:blank");
    const { text } = await arrive(page, `/en/lab/${link}`);
    // A textarea has only one kind of line end, and replaces half a surrogate pair.
    await expect(text).toHaveValue(state.text.replaceAll("\r\n", "\n").replace("\ud800", "\ufffd"));
  }
});

test("without a clipboard the link is shown, ready to be copied", async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(navigator, "clipboard", { value: undefined });
  });
  const timeline = await Timeline.open(page, "zh");
  await timeline.copyLink();
  const field = timeline.root.getByRole("textbox", { name: "链接" });
  await expect(field).toHaveValue(/\/zh\/lab\/#v1\.lab\./);
  await expect(field).toHaveJSProperty("selectionStart", 0);
});

test("a timeline of a quiz opens in the lab", async ({ page }) => {
  const asked = await question(page, "/en/embed/01-two-executors/outlast-the-delay/", "outlast-the-delay");
  await asked.getByRole("slider").press("ArrowRight");
  const text = await asked.locator("textarea").inputValue();
  const lab = await Timeline.open(page, "en");
  await openList(page);
  await page.locator("#edited a").click();
  await expect(lab.text).toHaveValue(text);
});

test("when the part that makes links does not come, that is said, and another try is made", async ({ page }) => {
  let broken = true;
  await page.route("**/export-*.js", (route) => (broken ? route.abort() : route.continue()));
  const timeline = await Timeline.open(page, "en");
  await timeline.copyLink();
  await expect(timeline.root.locator(".fl-note-missing")).toContainText("couldn't be loaded");
  broken = false;
  await timeline.button("Try again").click();
  await expect(timeline.root.locator(".fl-note-missing")).toHaveCount(0);
  await expect(timeline.root.locator(".fl-lab-menu .fl-share-said")).not.toBeEmpty();
});

test("what was typed the moment before the language is switched goes along", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  const opened = await arrive(page, await copied(timeline));
  await opened.editor.focus();
  await opened.editor.press("Control+End");
  await page.keyboard.type("# hello");
  await page.locator("header .menu > summary").click();
  await page.getByRole("link", { name: "中文" }).click();
  await expect(new Timeline(page, "zh").text).toHaveValue(/# hello$/);
});
