// Every kind of page, with all islands mounted, sections open, and something selected and answered.
import { expect, type Page } from "@playwright/test";
import { paste } from "./editor";
import { Timeline, uncover, wake, type Lang, openEntry, openList } from "./lesson";
import { check, FENCED, openChallenge } from "./challenge";
import { openLevel, play, press, requestChanges } from "./level";
import { takeTest, watchItFail } from "./self-test";

async function awake(page: Page): Promise<void> {
  await uncover(page);
  await wake(page, "fencelab-timeline, fencelab-quiz, fencelab-level, fencelab-connections, fencelab-interview");
}

async function unfold(page: Page): Promise<void> {
  await page.evaluate(() => {
    for (const it of document.querySelectorAll<HTMLDetailsElement>("main details")) it.open = true;
  });
}

async function openLesson(page: Page, lang: Lang): Promise<void> {
  await page.goto(`/${lang}/02-timeline/`);
  await awake(page);
  const question = page.locator("[data-item=renewed-and-checked]");
  await question.locator("input[value=fresh]").check();
  await question.locator("button[type=submit]").click();
  await expect(question.locator(".fl-alive svg")).toBeVisible();
  await unfold(page);
}

async function openResult(page: Page, lang: Lang, path: string): Promise<void> {
  await takeTest(page, lang, ["expiry", "transaction"]);
  await page.goto(`/${lang}/${path}/`);
  for (const belief of ["expiry", "transaction"]) await watchItFail(page, belief);
  await page.locator("[data-ideas=known] > summary").click();
}

// The editor with two runs.
async function openEditor(page: Page, lang: Lang): Promise<void> {
  // Another text than the one that may be saved.
  await page.goto(`/${lang}/lab/#start=truths/01-gap.cured`);
  const lab = new Timeline(page, lang);
  await expect(lab.text).toHaveValue(/raise/);
  const { root, words } = lab;
  await lab.show("more");
  await root.locator("[name=compare]").first().click();
  await root.getByRole("radio", { name: words.noCheck }).check();
  await expect(root.locator(".fl-differs").first()).toBeAttached();
  await expect(root.locator(".fl-setting-group").first()).toBeVisible();
}

async function openLab(page: Page, lang: Lang): Promise<void> {
  await page.goto(`/${lang}/lab/#start=truths/01-gap.bites`);
  const lab = new Timeline(page, lang);
  await expect(lab.text).toHaveValue(/A write "late"/);
  // An extra line, so that there is a diagnostic.
  await paste(lab.text, `${await lab.text.inputValue()}\nA pasue 3s`);
  await lab.showPanel("text");
  await expect(lab.root.locator(".fl-problem").first()).toBeVisible();
  await lab.show("share");
  await lab.root.locator("[data-export=tl]").click();
  await expect(lab.root.locator(".fl-lab-menu .fl-share-said")).not.toBeEmpty();
}

async function openExamples(page: Page, lang: Lang): Promise<void> {
  await page.goto(`/${lang}/lab/`);
  await (await openList(page)).getByRole("searchbox").fill("kafka");
}

// A program with its answer.
async function openCase(page: Page, lang: Lang): Promise<void> {
  await page.goto(`/${lang}/lab/#case=cron`);
  // It comes after a search, which takes long on a busy machine.
  await expect(page.locator(".fl-shown-example p")).toBeVisible({ timeout: 60_000 });
  await awake(page);
  await page.locator(".fl-explored > details > summary").click();
}

// A level on each of its screens.
async function openScreen(page: Page, lang: Lang, screen: "point" | "break" | "patches" | "replay" | "done"): Promise<void> {
  const { root, level } = await openLevel(page, lang, "payout");
  if (screen === "point") return press(root, "reject");
  await requestChanges(root, level);
  await play(root, level.versions[0].schedule);
  if (screen === "break") return;
  await press(root, "fix");
  if (screen !== "patches") await root.locator(`[name=patch][value=${screen === "done" ? "fence" : "read-again"}]`).click();
  if (screen === "replay") await press(root, "next");
  await unfold(page);
}

// A challenge on each of its screens.
async function openChecked(page: Page, lang: Lang, answer: "mistake" | "broken" | "safe"): Promise<void> {
  const { root } = await openChallenge(page, lang, "sql-price");
  await check(root, answer, { mistake: "UPDATE product SET price = ?", broken: undefined, safe: FENCED }[answer]);
  const buttons = { mistake: ["hint", "hint", "hint"], broken: ["next", "next", "next", "next"], safe: [] }[answer];
  for (const button of buttons) await press(root, button);
  await unfold(page);
}

// The interview, after these buttons.
async function openInterview(page: Page, lang: Lang, buttons: string[]): Promise<void> {
  await page.goto(`/${lang}/08-remember/`);
  await page.evaluate(() => localStorage.removeItem("fencelab:1:08-remember:interview:answer"));
  await page.reload();
  await awake(page);
  for (const button of buttons) await press(page.locator(".fl-interview"), button);
  await unfold(page);
}

async function openSearch(page: Page, lang: Lang): Promise<void> {
  await page.goto(`/${lang}/search/?q=L`);
  await expect(page.locator(".found li").first()).toBeVisible();
}

// With a test for two students.
async function openTeaching(page: Page, lang: Lang): Promise<void> {
  await page.goto(`/${lang}/teach/`);
  await page.locator(".preview").scrollIntoViewIfNeeded();
  await expect(page.frameLocator(".preview iframe").locator("[data-awake]")).toBeVisible();
  await page.locator("[name=students]").fill("2");
  await page.locator("[name=print]").click();
  await expect(page.locator(".sheet")).toHaveCount(2);
  await unfold(page);
}

async function openSql(page: Page, lang: Lang): Promise<void> {
  await page.goto(`/${lang}/lab/sql/`);
  await page.locator("[name=check]").click();
  await expect(page.locator(".fl-sql-results")).toBeVisible();
}

async function openSqlForServer(page: Page, lang: Lang): Promise<void> {
  await page.goto(`/${lang}/lab/sql/`);
  await openEntry(page, "start=sql/skip-locked");
  await expect(page.locator("#sql-text")).toHaveValue(/SKIP LOCKED/);
  await page.locator("[name=check]").click();
  await expect(page.locator(".fl-sql-server")).toBeVisible();
}

const opened = (path: string) => async (page: Page): Promise<void> => {
  await page.goto(path);
  await awake(page);
};

// Opens a page of each kind.
export function kinds(lang: Lang): Record<string, (page: Page) => Promise<void>> {
  return {
    "choice of language": async (page) => {
      await page.addInitScript(() => Object.defineProperty(navigator, "languages", { value: ["fr"] }));
      await opened("/")(page);
    },
    card: opened(`/${lang}/takeaway/`),
    front: opened(`/${lang}/`),
    lesson: (page) => openLesson(page, lang),
    "lesson with SQL": opened(`/${lang}/04-checking/`),
    "lesson with a table": opened(`/${lang}/05-scope/`),
    "lesson with cards": opened(`/${lang}/07-misconceptions/`),
    "last lesson": (page) => openInterview(page, lang, ["answer"]),
    "points of the interview": (page) => openInterview(page, lang, ["answer", "tick"]),
    "follow-ups of the interview": (page) => openInterview(page, lang, ["answer", "tick", "follow-up"]),
    lab: (page) => openLab(page, lang),
    "list of the lab": (page) => openExamples(page, lang),
    editor: (page) => openEditor(page, lang),
    "case of the lab": (page) => openCase(page, lang),
    "checked SQL": (page) => openSql(page, lang),
    "SQL for a server": (page) => openSqlForServer(page, lang),
    levels: opened(`/${lang}/levels/`),
    "lines of a level": (page) => openScreen(page, lang, "point"),
    "broken level": (page) => openScreen(page, lang, "break"),
    "patches of a level": (page) => openScreen(page, lang, "patches"),
    "replay of a patch": (page) => openScreen(page, lang, "replay"),
    "solved level": (page) => openScreen(page, lang, "done"),
    "challenge with hints": (page) => openChecked(page, lang, "mistake"),
    "replay of a challenge": (page) => openChecked(page, lang, "broken"),
    "solved challenge": (page) => openChecked(page, lang, "safe"),
    syntax: opened(`/${lang}/syntax/`),
    glossary: opened(`/${lang}/glossary/`),
    "field notes": opened(`/${lang}/field/`),
    "field note": opened(`/${lang}/field/etcd/`),
    questions: opened(`/${lang}/questions/`),
    incidents: opened(`/${lang}/incidents/`),
    incident: opened(`/${lang}/incidents/b01-new-log/`),
    "self-test": opened(`/${lang}/self-test/`),
    "result of the self-test": (page) => openResult(page, lang, "self-test"),
    review: (page) => openResult(page, lang, "review"),
    "instructor page": (page) => openTeaching(page, lang),
    class: opened(`/${lang}/teach/class/`),
    slides: opened(`/${lang}/teach/slides/`),
    search: (page) => openSearch(page, lang),
    "no such page": opened("/404.html"),
    "no network": opened("/offline/"),
    manual: opened("/en/manual/embedding/"),
  };
}

// Pages that are the same for readers of either language.
export const hasNoTwin = (kind: string): boolean => ["choice of language", "no such page", "no network", "manual"].includes(kind);
