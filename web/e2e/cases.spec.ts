// "What happened to you?" in the lab: a case and a few numbers show the reader's own system.
import { expect, type Page } from "@playwright/test";
import { paste } from "./editor";
import { test } from "./fixtures";
import { LANGS, Timeline, type Lang, openEntry, openList } from "./lesson";

const WORDS = {
  zh: {
    cron: "定时任务执行了两次",
    watchdog: "加看门狗",
    table: "记下执行过",
    job: "任务耗时",
    lease: "锁的租约",
    allowed: "“锁的租约”可填1到3600秒。",
  },
  en: {
    watchdog: "Watchdog",
    table: "Record each run",
    lease: "The lock's lease",
  },
} as const;

const field = (page: Page, name: string) => page.locator(".fl-case").getByRole("spinbutton", { name });

const said = (page: Page) => page.locator(".fl-tried:not([aria-busy])");
const answers = (page: Page, answer: string) => expect(said(page)).toHaveAttribute("data-answer", answer);

async function open(page: Page, lang: Lang, hash = ""): Promise<Timeline> {
  await page.goto(`/${lang}/lab/${hash}`);
  return new Timeline(page, lang, "lab");
}

for (const lang of LANGS) {
  const words = WORDS[lang];

  test.describe(`${lang}, on a phone`, () => {
    test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
    test("the designs, the verdict and the picture are on one screen, and nothing is wider", async ({ page }) => {
      const lab = await open(page, lang);
      // The case's buttons are in another panel, which has to open by itself.
      await page.locator(".fl-panels [value=text]").tap();
      await openEntry(page, "case=cron");
      await page.getByRole("button", { name: words.watchdog }).tap();
      await answers(page, "broken");
      await expect(lab.headline).toHaveAttribute("data-impact", "harm");
      await expect(lab.headline).toBeInViewport();
      await expect(page.locator(".fl-svg")).toBeInViewport({ ratio: 0.9 });
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
      await page.getByRole("button", { name: words.table }).tap();
      await answers(page, "safe");
      await expect(page.locator(".fl-proved")).toBeInViewport();
    });
  });
}

test("by keyboard, the watchdog is broken and the runs table is safe", async ({ page }) => {
  const lab = await open(page, "zh");
  await (await openList(page)).getByRole("link", { name: WORDS.zh.cron }).press("Enter");
  // What is typed replaces the field's number.
  await field(page, WORDS.zh.job).focus();
  await page.keyboard.type("90");
  await page.keyboard.press("Tab");
  await page.keyboard.type("60");
  await expect(lab.text).toHaveValue(/lease 60s\n[^]*work 90s\n/);
  await answers(page, "broken");
  await page.getByRole("button", { name: WORDS.zh.watchdog }).press("Enter");
  await expect(lab.text).toHaveValue(/work 90s renewing every 10s/);
  await answers(page, "broken");
  await expect(lab.headline).toHaveAttribute("data-impact", "harm");
  await expect(page.locator(".fl-svg")).toBeInViewport({ ratio: 0.9 });
  await page.keyboard.press("Tab");
  await page.keyboard.press("Space");
  await expect(page.getByRole("button", { name: WORDS.zh.table, pressed: true })).toBeFocused();
  await answers(page, "safe");
  await expect(field(page, WORDS.zh.lease)).toBeHidden();
});

test("a wrong number is named, and changes nothing", async ({ page }) => {
  const lab = await open(page, "zh", "#case=outlived");
  await expect(lab.text).toHaveValue(/work 40s/);
  const text = await lab.text.inputValue();
  const lease = field(page, WORDS.zh.lease);
  for (const wrong of ["", "0", "-5", "99999999"]) {
    await lease.fill(wrong);
    await expect(page.locator(".fl-case [role=status]")).toContainText(WORDS.zh.allowed);
    await expect(lease).toHaveAttribute("aria-invalid", "true");
    await expect(lab.text).toHaveValue(text);
  }
  await lease.fill("0.5");
  await lease.fill("25.5");
  await expect(page.locator(".fl-case [role=status]")).toHaveText("");
  await expect(lab.text).toHaveValue(/lease 25\.5s\n/);
});

test("one undo brings back what the reader wrote, however many numbers they tried", async ({ page }) => {
  const lab = await open(page, "en");
  await paste(lab.text, "lock Mine\nA acquire\n");
  await openEntry(page, "case=paused");
  await field(page, WORDS.en.lease).fill("20");
  await field(page, WORDS.en.lease).fill("50");
  await expect(lab.text).toHaveValue(/lease 50s/);
  await lab.button(lab.words.undo).click();
  await expect(lab.text).toHaveValue("lock Mine\nA acquire\n");
  // The numbers aren't those of the picture any more, until they are again.
  await expect(field(page, WORDS.en.lease)).toBeHidden();
  await lab.button(lab.words.redo).click();
  await expect(field(page, WORDS.en.lease)).toHaveValue("50");
  await paste(lab.text, (await lab.text.inputValue()).replace("50s", "12.5s"));
  await expect(field(page, WORDS.en.lease)).toHaveValue("12.5");
});

test("a reload keeps the numbers, and undo still brings back what the reader wrote", async ({ page }) => {
  const lab = await open(page, "en");
  await paste(lab.text, "lock Mine\nA acquire\n");
  await openEntry(page, "case=paused");
  await field(page, WORDS.en.lease).fill("50");
  await expect(lab.text).toHaveValue(/lease 50s/);
  await page.reload();
  await expect(field(page, WORDS.en.lease)).toHaveValue("50");
  await lab.button(lab.words.undo).click();
  await expect(lab.text).toHaveValue("lock Mine\nA acquire\n");
});

test("a check that the reader has switched on stays while the numbers change", async ({ page }) => {
  const lab = await open(page, "en", "#case=paused");
  await answers(page, "broken");
  await expect(lab.text).toHaveValue(/worker/);
  await paste(lab.text, (await lab.text.inputValue()).replace("accepts any", "accepts version = read"));
  await answers(page, "safe");
  await field(page, WORDS.en.lease).fill("90");
  await expect(lab.text).toHaveValue(/lease 90s\n.*accepts version = read/);
  await openEntry(page, "case=paused");
  await answers(page, "broken");
});

test("a reload keeps the fault that a case needs", async ({ page }) => {
  const lab = await open(page, "en", "#case=failover");
  await expect(lab.text).toHaveValue(/worker/);
  await page.reload();
  await answers(page, "broken");
  await expect(page.getByText(/^Assumptions:/)).toContainText("1 extra fault");
});

test("a link opens each case with its incident, and its last fix is safe", async ({ page }) => {
  const legend = page.locator(".fl-case legend");
  let title = "";
  for (const id of ["outlived", "cron", "paused", "failover", "retried", "unlocked", "oversold"]) {
    const lab = await open(page, "en", `?${id}#case=${id}`);
    // The case before is the reader's draft, and the lab shows that until the list of cases has arrived.
    await expect(legend).not.toHaveText(title);
    title = await legend.innerText();
    await expect(lab.text).toHaveValue(new RegExp(`^# ${title} · `));
    await answers(page, "broken");
    await expect(lab.headline).toHaveAttribute("data-impact", "harm");
    await expect(page).toHaveURL(new RegExp(`/en/lab/\\?${id}$`));
    await page.locator(".fl-case .fl-designs button").last().click();
    await answers(page, "safe");
  }
});

test("the answer is one sentence and one picture, and a good run in turn doesn't look safe", async ({ page }) => {
  const lab = await open(page, "en", "#case=paused");
  await answers(page, "broken");
  await expect(lab.text).toHaveValue(/worker/);
  await expect(page.locator(".fl-svg:visible")).toHaveCount(1);
  await lab.button("See a normal run").click();
  await expect(lab.headline).toContainText("proves nothing");
  await expect(lab.headline).toHaveAttribute("data-impact", "nothing");
});

test("a design says when it changes an assumption, and otherwise keeps the reader's", async ({ page }) => {
  await open(page, "en", "#case=outlived");
  await answers(page, "broken");
  const notice = page.locator(".fl-reassumed");
  await expect(notice).toBeHidden();
  await page.getByRole("button", { name: WORDS.en.watchdog }).click();
  await expect(notice).toHaveText("Now assuming: pauses of any length.");
  await page.getByText(/^Assumptions:/).click();
  const short = page.getByRole("checkbox", { name: "no pause outlasts a lease" });
  await short.check();
  await answers(page, "safe");
  await page.getByRole("button", { name: WORDS.en.table }).click();
  await expect(short).toBeChecked();
  await expect(notice).toBeHidden();
});

test("the runs table promises at most once, and the table of checks names its store", async ({ page }) => {
  await open(page, "en", "#case=cron");
  await page.getByRole("button", { name: WORDS.en.table }).click();
  await expect(said(page)).toContainText("Sent <= 1");
  await page.getByText("What would another check do?").click();
  await expect(page.locator(".fl-explored caption")).toHaveText("With each check in Runs:");
});

test("a case's fix keeps the reader's names and numbers, and warns that it replaces other changes", async ({ page }) => {
  const lab = await open(page, "en", "#case=lost-update");
  await answers(page, "broken");
  await paste(lab.text, (await lab.text.inputValue()).replace("Balance", "Wallet").replace("A, B", "Web, App"));
  await field(page, "Each request adds").fill("7");
  await lab.button("Check a version").click();
  await expect(lab.text).toHaveValue(/store Wallet .*version = read\s+worker Web, App:[^]*write \+7 from read/);
  await answers(page, "safe");
  const warning = page.getByText("may replace your other changes");
  await expect(warning).toBeHidden();
  const own = (await lab.text.inputValue()).replace("Web, App", "Web, App, Batch");
  await paste(lab.text, own);
  await expect(warning).toBeVisible();
  await field(page, "Each request adds").fill("-8");
  await expect(lab.text).toHaveValue(own.replace("+7", "-8"));
  await field(page, "Each request adds").fill("7");
  await expect(lab.text).toHaveValue(own);
  await page.locator(".fl-case .fl-designs button").first().click();
  await expect(warning).toBeHidden();
  await lab.button(lab.words.undo).click();
  await expect(lab.text).toHaveValue(own);
});

test("after a fix, the picture shows the stalled worker being rejected", async ({ page }) => {
  const lab = await open(page, "en", "#case=paused");
  await answers(page, "broken");
  await page.locator(".fl-case .fl-designs button").last().click();
  await answers(page, "safe");
  await expect(page.locator(".fl-proved")).toBeVisible();
  await expect(page.locator(".fl-shown-example")).toContainText("A stalls, is overtaken");
  await expect(page.getByText("Your code has to check for a rejection")).toBeVisible();
  await expect(lab.headline).toHaveAttribute("data-impact", "blocked");
});

test("by keyboard, a case is renamed, and its note and its fix have the new names", async ({ page }) => {
  const lab = await open(page, "en", "#case=cron");
  await answers(page, "broken");
  await lab.root.getByText("Rename", { exact: true }).press("Enter");
  await expect(lab.root.getByLabel("Worker 1")).toBeVisible();
  for (const name of ["East", "West", "Redis", "Mails"]) {
    await page.keyboard.press("Tab");
    await page.keyboard.insertText(name);
    await expect(lab.text).toHaveValue(new RegExp(name));
  }
  // An input method's Enter only confirms a word.
  await lab.root.getByLabel("Store", { exact: true }).dispatchEvent("keydown", { key: "Enter", isComposing: true });
  await expect(lab.root.locator(".fl-rename")).toHaveAttribute("open");
  await page.keyboard.press("Enter");
  await expect(lab.root.getByText("Rename", { exact: true })).toBeFocused();
  await expect(page.locator(".fl-case")).toContainText("Mails counts them");
  await field(page, "Each run adds").fill("88");
  await page.getByRole("button", { name: WORDS.en.table }).click();
  await expect(lab.text).toHaveValue(/worker East, West:.*write \+88 to Mails.*always Mails <= 88/s);
  await answers(page, "safe");
});

test("a case in the reader's names is kept as a draft, and can't be renamed while it has a mistake", async ({ page }) => {
  const lab = await open(page, "en", "#case=lost-update");
  await answers(page, "broken");
  const own = (await lab.text.inputValue()).replace("Balance", "Wallet");
  await paste(lab.text, own);
  await openEntry(page, "case=paused");
  await expect(lab.text).toHaveValue(/acquire/);
  await (await openList(page)).locator("#edited a").click();
  await expect(lab.text).toHaveValue(own);
  await paste(lab.text, `${own}  jump\n`);
  await lab.root.getByText("Rename", { exact: true }).click();
  await expect(lab.root.locator(".fl-rename")).toContainText("The text has a mistake");
});

test("a shared run of a program with a condition only plays, and the lab says that its steps are fixed", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const lab = await open(page, "en", "#case=oversold");
  await answers(page, "broken");
  await lab.show("share");
  await lab.root.locator("[data-export=iframe]").click();
  await expect(lab.root.locator(".fl-share-said")).toContainText("copied");
  const frame = await page.evaluate(() => navigator.clipboard.readText());
  await lab.root.locator("[data-export=markdown]").click();
  const block = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(block).toContain("```timeline");
  await paste(lab.text, (await block()).replace(/^```.*\n/gm, ""));
  await expect(lab.root.locator(".fl-lab-notes")).toContainText("its steps are fixed");

  await page.goto(frame.split('"')[1] ?? "");
  await expect(page.getByRole("button", { name: "Play" })).toBeEnabled();
  await expect(page.locator(".fl-break, input[type=radio], [role=slider]")).toHaveCount(0);
});

test("a fixed retry has a heading about its goal, and Chinese names", async ({ page }) => {
  const lab = await open(page, "zh", "#case=retried");
  await expect(lab.text).toHaveValue(/always 已扣款 <= 30/);
  await page.locator(".fl-case .fl-designs button").last().click();
  await answers(page, "safe");
  await expect(lab.headline).toHaveText("已扣款始终不超过30，符合要求。");
});
