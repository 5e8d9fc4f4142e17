// Levels: review, break, fix and take along.
import { expect, type Locator } from "@playwright/test";
import { allFaults } from "./axe";
import { test } from "./course";
import { LANGS, openList } from "./lesson";
import { actions, CHALLENGES, LEVELS, openLevel, play, press, readLevel, replay, requestChanges, solve } from "./level";
import { sampleIn } from "./sample";

const said = (root: Locator): Locator => root.locator(".fl-level-said[role=status]");
const broken = (root: Locator): Locator => root.locator(".fl-must[data-broken]");

// From the code to the last button and the last row.
async function expectOneScreen(root: Locator): Promise<void> {
  for (const part of [".fl-must", ".fl-level-main"]) await expect(root.locator(part)).toBeInViewport({ ratio: 1 });
}

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  for (const lang of LANGS) {
    for (const id of sampleIn(lang, LEVELS)) {
      test(`${lang}, ${id}: played to its end, with every patch`, async ({ page }) => {
        test.slow();
        const { root, level } = await openLevel(page, lang, id);
        const [code, ...patches] = level.versions;
        await expect(root.locator("[aria-pressed=true]")).toHaveText(lang === "zh" ? "Java" : "Python");
        await requestChanges(root, level);
        await expect(root.locator(".fl-listing")).toHaveCount(1);
        await expect(root.locator(".fl-marker")).toHaveText(["A", "B"]);
        await expectOneScreen(root);
        if (code.verdict === "safe") {
          await play(root, code.schedule);
          await press(root, "hint");
          await expect(said(root)).not.toContainText(/No order|任何顺序/);
          await press(root, "hint");
          await root.getByRole("button", { name: /Approve|批准/ }).click();
        } else {
          await play(root, code.schedule);
          await expect(broken(root)).toHaveCount(1);
          await expectOneScreen(root);
          await expect(root.locator(".fl-svg")).toBeAttached();
          await press(root, "fix");
          for (const patch of patches.filter((it) => it.verdict !== "safe")) {
            await root.locator(`[name=patch][value=${patch.id}]`).click();
            await expect(root.locator("[data-right=false]")).toBeInViewport();
            await replay(root, patch.schedule);
            await expect(said(root)).toHaveAttribute("data-mood", "bad");
            await expect(broken(root)).toHaveCount(patch.verdict === "broken" ? 1 : 0);
            await expectOneScreen(root);
            await press(root, "leave");
          }
          await root.locator(`[name=patch][value=${patches.find((it) => it.verdict === "safe")?.id}]`).click();
        }
        await expect(root.locator("[data-right=true]")).toBeInViewport();
        await page.goto(`/${lang}/levels/`);
        await expect(page.locator("li:has(.mark-solved)")).toHaveAttribute("data-level", id);
      });
    }
  }
});

test("each step shows lines, values, the lock and the rows, and is announced; a reload keeps it", async ({ page }) => {
  const { root } = await openLevel(page, "en", "ship");
  await press(root, "approve");
  await expect(said(root)).toContainText("some order breaks it");
  await play(root, "111x22");
  await page.reload();
  await expect(said(root)).toHaveText("B raises the watermark to 42.");
  await expect(root.locator(".fl-values")).toHaveText(["token=41 left=1", "token=42"]);
  await expect(root.locator(".fl-rows li")).toHaveText(["lock: held by B", "stock = 1, watermark = 42", "shipped = 0"]);
  await expect(root.locator(".fl-at")).toContainText(["SELECT stock", "stock - 1"]);
  await expect(root.locator(".fl-svg")).toContainText("paused");
  await root.getByRole("button", { name: "Java" }).click();
  await expect(root.locator(".fl-at")).toContainText(["queryForObject", "jdbc.update"]);
  await expect(root.getByRole("link", { name: "read, not run" })).toHaveAttribute("href", /redisson/);
  await play(root, "1");
  await expect(said(root)).toContainText("changes 0 rows");
  await press(root, "undo");
  await expect(said(root)).toHaveText("B raises the watermark to 42.");
  await press(root, "restart");
  await play(root, "11111");
  await press(root, "hint");
  await expect(said(root)).toHaveText("How would this code find out that its UPDATE was blocked?");
  await press(root, "hint");
  await expect(said(root)).toContainText("Undo 2 steps");
  await press(root, "restart");
  await press(root, "hint");
  await expect(root.locator("[data-hinted]")).toHaveAttribute("value", "1");
});

test("the keyboard alone solves a level, and an impossible step says why", { tag: "@journey" }, async ({ page }) => {
  const { root } = await openLevel(page, "en", "sync");
  const use = async (selector: string): Promise<void> => {
    for (let tabs = 0; !(await page.evaluate((it) => document.activeElement?.matches(it), selector)); tabs += 1) {
      expect(tabs, selector).toBeLessThan(30);
      await page.keyboard.press("Tab");
    }
    await page.keyboard.press("Enter");
  };
  await use("[name=reject]");
  await expect(root).toBeFocused();
  await use('[name=line][value="14"]');
  await use("[value=x]");
  await expect(said(root)).toHaveText("Nobody holds the lock now.");
  for (const action of actions("11x21")) await use(`[value="${action}"]`);
  await expect(root.locator('[value="1"]')).toBeFocused();
  await use("[name=fix]");
  await use("[value=script]");
  await expect(root.locator("[data-right=true]")).toBeVisible();
});

test("the fixed code, the schedule and the program can be taken along", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const { root, level } = await openLevel(page, "en", "price");
  const copied = async (name: string): Promise<string> => {
    await press(root, name);
    await expect(root.locator(".fl-level-copied")).toHaveText("Copied.");
    return page.evaluate(() => navigator.clipboard.readText());
  };
  await solve(root, level);
  await expect
    .poll(() => copied("copy"))
    .toMatch(
      /^# From the Fencelab level .*\/en\/levels\/price\/\n.*def acquire_token.*def publish_price.*token = acquire_token\(lock\)\n/s,
    );
  await expect.poll(() => copied("share")).toContain("/en/levels/price/#order=");
  const link = await copied("share");
  await press(root, "lab");
  await expect(page.locator(".fl-text")).toHaveValue(/tokens from 41.*worker B:/s);

  await page.goto(link);
  for (const _ of actions(level.versions[0].schedule)) await press(root, "next");
  await expect(broken(root)).toBeVisible();
  await press(root, "leave");
  await expect(root.locator("[data-right=true]")).toBeVisible();
  expect(page.url()).not.toContain("#");
  await page.goto(link.slice(0, -1));
  await expect(said(root)).toContainText("This link is incomplete");
  await root.getByRole("link", { name: "Next level" }).click();
  await expect(page).toHaveURL(/levels\/credits\/$/);
});

test("the lab agrees with a level that assumes short pauses", async ({ page }) => {
  const { root, level } = await openLevel(page, "en", "invoices");
  await solve(root, level);
  await press(root, "lab");
  await expect(page.locator(".fl-text")).toHaveValue(/renewing every/);
  await page.locator(".fl-break").click();
  await expect(page.locator(".fl-tried")).toHaveAttribute("data-answer", "safe");
});

test("a fix that assumes short pauses says so, is broken by a long one, and leads to the next lesson", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const { root, level } = await openLevel(page, "en", "invoices");
  await solve(root, level);
  await expect(root.locator("[data-right=true] b")).toContainText("as long as no worker is paused for long");
  await root.getByRole("button", { name: "And if A is paused?" }).click();
  await expect(root.locator(".fl-listing")).toContainText("with watchdog");
  await replay(root, "111x222");
  await expect(said(root)).toHaveText("Broken: B starts the job a second time.");
  await expectOneScreen(root);
  await root.getByRole("link", { name: "Lesson 2" }).click();
  await expect(page).toHaveURL(/\/en\/02-timeline\/$/);
});

test("solved stays solved when a second tab plays on, and the lab doesn't take it for a timeline", async ({
  page,
  context,
}) => {
  const earlier = await openLevel(await context.newPage(), "en", "tickets");
  const { root, level } = await openLevel(page, "en", "tickets");
  await solve(root, level);
  await requestChanges(earlier.root, level);
  const stored = () => page.evaluate(() => localStorage.getItem("fencelab:1:level:tickets"));
  await expect.poll(stored).toMatch(/^solved\tbreak/);

  await page.evaluate(() => localStorage.setItem("fencelab:1:02-timeline:seed", "lock L\n"));
  await page.goto("/en/lab/");
  await openList(page);
  await expect(page.locator("#edited a b")).toHaveText(["02-timeline · seed"]);
});

for (const [option, score] of [
  ['attempts="first"', 0],
  ["", 1],
] as const) {
  test(`an embedded level with ${option || "no option"} reports answers and a score`, async ({
    page,
    course,
    baseURL,
  }) => {
    const level = await readLevel(page, "en", "seat");
    const heard: unknown[] = [];
    await page.exposeFunction("hear", (detail: unknown) => heard.push(detail));
    const frame = await course.open(`<script src="${new URL("embed.js", baseURL)}"></script>
      <fencelab-figure lesson="levels" name="seat" lang="en" ${option}></fencelab-figure>
      <script>for (const name of ["answer", "score"]) document.querySelector("fencelab-figure").addEventListener(name, (it) => hear(it.detail))</script>`);
    const root = frame.locator("[data-awake] .fl-level");
    await expect(root).toBeVisible();
    await expect(root.getByText("Only your first review")).toBeVisible({ visible: option !== "" });
    await requestChanges(root, level);
    await play(root, level.versions[0].schedule);
    await press(root, "fix");
    await root.locator("[value=longer-lease]").click();
    await press(root, "leave");
    await root.locator("[value=where]").click();
    const answer = { lesson: "levels", question: "level-seat", kind: "level" };
    await expect
      .poll(() => heard)
      .toMatchObject([{ ...answer, correct: false }, { score: 0 }, { ...answer, correct: true }, { score }]);
  });
}

test("a lesson's level has the progress of the level's own page", async ({ page }) => {
  const { root, level } = await openLevel(page, "zh", "invoices");
  await solve(root, level);
  await page.goto("/zh/");
  await expect(page.locator("li[data-lesson='01-two-executors']")).toContainText("还差3道题");
  await page.goto("/zh/01-two-executors/");
  await root.scrollIntoViewIfNeeded();
  await expect(root.locator("[data-right=true]")).toBeVisible();
});

test("a star needs the right line and no hint, survives a reload, and a replay earns only a hollow one", async ({
  page,
}) => {
  const { root, level } = await openLevel(page, "en", "seat");
  await press(root, "reject");
  await root.getByRole("button", { name: "lock.acquire()" }).click();
  await expect(said(root)).toContainText("line 3 does no harm");
  await play(root, level.versions[0].schedule);
  await expect(root.locator(".fl-svg")).toContainText("paused");
  await expect(root.locator(".fl-token text"), "its code has no tokens").toHaveCount(0);
  await expect(root.locator(".fl-listing .keyword").first()).toHaveText("def");
  await page.reload();
  await press(root, "fix");
  await root.locator("[value=where]").click();
  await expect(root.locator(".fl-stars")).toContainText("✓ Solved, after a wrong answer");
  await press(root, "again");
  await solve(root, level);
  await expect(root.locator(".fl-stars")).toHaveAttribute("data-star", "again");

  const other = await openLevel(page, "en", "sync");
  await solve(other.root, other.level);
  await page.evaluate(() => localStorage.setItem("fencelab:1:level:tickets", "started\tbreak\t\t"));
  await press((await openLevel(page, "en", "tickets")).root, "approve");
  await page.goto("/en/levels/");
  await expect(page.locator(".mark-solved")).toHaveText(["★ first try, no hints", "☆ clean replay", "✓ solved"]);
});

test("the map counts what is solved, and leads to the level that was begun, or else to the first open one", async ({
  page,
}) => {
  const open = async (stored: Record<string, string>): Promise<void> => {
    await page.evaluate((stored) => {
      for (const [key, value] of Object.entries(stored)) localStorage.setItem(`fencelab:1:level:${key}`, value);
    }, stored);
    await page.reload();
  };
  const next = page.locator("[data-next]");
  const button = page.locator(".levels .go");
  const counts = page.locator(".levels-count");
  await page.goto("/en/levels/");
  await expect(next).toHaveAttribute("data-level", "invoices");
  await expect(button).toHaveText("Start with level 1 →");

  await open({ invoices: "solved\t", "invoices:stars": "first\t", payout: "solved\t" });
  await expect(counts).toHaveText(["2 / 18 solved · ★ 1", "2 / 5", "0 / 4", "0 / 3", "0 / 6"]);
  await expect(next).toHaveAttribute("data-level", "sync");
  await open({ price: "started\t" });
  await expect(button).toHaveText("Continue with level 6 →");
  await expect(button).toHaveAttribute("href", "price/");
  expect(await allFaults(page)).toEqual([]);

  await open(Object.fromEntries([...LEVELS, ...CHALLENGES].map((id) => [id, "solved\t"])));
  await expect(counts.first()).toHaveText("All solved · ★ 1");
  await expect(button).toHaveText("Replay level 2 for a ☆ →");
  await page.locator("[data-level=seat]").click({ position: { x: 10, y: 10 } });
  await expect(page).toHaveURL(/levels\/seat\/$/);
});

test("the water rises at a win, and stands still with reduced motion or after a reload", async ({ page }) => {
  const { root, level } = await openLevel(page, "en", "tickets");
  const step = root.locator(".fl-win-steps > span").first();
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await solve(root, level);
  await expect(root.locator(".fl-win")).toContainText("Never issue more tickets than there are.");
  await expect(step).toHaveCSS("animation-name", "fl-win-rise");
  await page.emulateMedia({ reducedMotion: "reduce" });
  await expect(step).toHaveCSS("animation-name", "none");
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.reload();
  await expect(root.locator(".fl-medal")).toHaveText("★");
  await expect(step).toHaveCSS("animation-name", "none");
});

test("approving is offered until the reader has been told that the code breaks", async ({ page }) => {
  const { root } = await openLevel(page, "en", "payout");
  await press(root, "approve");
  await play(root, "1");
  await expect(root.locator("[name=approve]")).toHaveCount(0);
  await page.reload();
  await expect(page.locator("fencelab-level")).toHaveAttribute("data-awake");
  await press(root, "approve");
  await expect(said(root)).toContainText("some order breaks it");
  await expect(root).toBeFocused();
});

test("the header leads to the chapters of levels, and to the lessons", async ({ page }) => {
  await page.goto("/en/review/");
  await page.locator("header").getByRole("link", { name: "Levels" }).click();
  await expect(page.locator(".levels h2")).toHaveText([
    "Locks expire",
    "With a token",
    "Only once",
    "Write the fix yourself",
  ]);
  await page.locator("header").getByRole("link", { name: "Lessons" }).click();
  await expect(page.locator("[data-lesson='01-two-executors']")).toBeInViewport();
});

test("a question links to its level, and the first figure loads nothing of levels", async ({ page }) => {
  const asked: string[] = [];
  page.on("request", (request) => asked.push(request.url()));
  await page.goto("/en/02-timeline/");
  await expect(page.locator("[data-awake]").first()).toBeVisible();
  await page.goto("/en/questions/unlock/");
  expect(asked.filter((url) => url.includes("level"))).toEqual([]);
  await page.locator(".to-level a").click();
  await expect(page.getByRole("heading", { name: "Sync the orders" })).toBeVisible();
});

test("damaged data or progress leaves the code readable", async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem("fencelab:1:level:invoices", "started\tdone\t???"));
  await expect((await openLevel(page, "en", "invoices")).root).toHaveAttribute("data-stage", "review");
  await page.route("**/level-invoices.json", (route) =>
    route.fulfill({ json: { lang: "en", lesson: "a", level: { versions: [] } } }),
  );
  await page.goto("/en/01-two-executors/");
  const island = page.locator("fencelab-level");
  await island.scrollIntoViewIfNeeded();
  await expect(island.locator(".fl-note-failed")).toContainText("couldn't be loaded");
  await expect(island.locator(".fl-listing")).toContainText("send_invoices(");
});
