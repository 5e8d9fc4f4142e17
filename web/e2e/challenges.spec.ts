// Challenges: write the fix in SQL.
import { readFileSync } from "node:fs";
import { expect, type Locator, mergeTests } from "@playwright/test";
import { check, FENCED, openChallenge, points, verdict } from "./challenge";
import { test as inCourse } from "./course";
import { paste, editorOf, putCaretAfter } from "./editor";
import { CHALLENGES, press } from "./level";
import { test as inLms } from "./lms";
import { download } from "./scorm-package";
import { ANSWERS } from "./sql";

const test = mergeTests(inCourse, inLms);

const field = (root: Locator): Locator => root.locator("textarea");
const key = (root: Locator, name: string): Locator =>
  root.getByRole("toolbar").getByRole("button", { name, exact: true });
const firstRow = (root: Locator): Locator => root.locator(".fl-at-hand tr:nth-child(2) td");

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("an attached keyboard reaches the keys", async ({ page }) => {
    const { root } = await openChallenge(page, "en", "sql-coupon");
    await paste(field(root), "");
    for (const name of ["Tab", "ArrowRight", "Enter"]) await page.keyboard.press(name);
    await expect(field(root)).toHaveValue("customer");
  });

  test("write the fence with the keys, forget to store the token, see why that fails, and win", {
    tag: "@journey",
  }, async ({ page }) => {
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    const loaded: string[] = [];
    page.context().on("request", (request) => loaded.push(request.url()));
    const { root } = await openChallenge(page, "en", "sql-price");
    await expect(root.locator("[name=check]")).toBeInViewport({ ratio: 1 });
    expect(
      loaded.filter((address) => address.includes("assets/sql")),
      "SQLite waits for an edit",
    ).toEqual([]);
    for (const name of ["AND", "fence", "<", ":token"]) await key(root, name).tap();
    await expect(editorOf(field(root))).toBeFocused();
    await expect(field(root)).toHaveValue("UPDATE product\nSET price = :price\nWHERE id = :id AND fence < :token;");
    await check(root, "broken");
    await expect(verdict(root)).toContainText("its write on line 1 still gets through.");
    await expect(points(root)).toContainText("It compares the token, but no row ever stores one.");
    for (const [presses, row] of [
      [0, "100"],
      [4, "95"],
      [2, "90"],
    ] as const) {
      for (let count = 0; count < presses; count += 1) await press(root, "next");
      await expect(firstRow(root)).toHaveText(["7", row, "0"]);
      await expect(root.locator(".fl-at-hand mark")).toHaveCount(presses > 0 ? 1 : 0);
    }
    await expect(root.locator(".fl-running")).toHaveCount(3);
    await expect(root.locator(".fl-level-said")).toContainText(
      "UPDATE product SET price = 90 WHERE id = 7 AND fence < 41",
    );
    for (const part of [".fl-at-hand", ".fl-level-said"]) await expect(root.locator(part)).toBeInViewport({ ratio: 1 });
    await press(root, "edit");
    await putCaretAfter(field(root), ":price");
    await page.keyboard.insertText("，");
    for (const name of ["fence", "=", ":token"]) await key(root, name).tap();
    await check(root, "safe");
    await expect(root.locator(".fl-sql-fixes > li")).toHaveCount(2);
    await press(root, "copy");
    await expect(root.locator(".fl-level-side .fl-level-copied")).toHaveText("Copied.");
    expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
      /^-- .*row count.*\n\nUPDATE product\nSET price = :price, fence = :token\n/s,
    );
    await root.getByRole("link", { name: "Next level" }).click();
    await expect(page).toHaveURL(/levels\/sql-null\/$/);
    await page.goto("/en/levels/");
    await expect(page.locator("[data-level=sql-price] .mark-solved")).toBeAttached();
  });

  for (const id of CHALLENGES) {
    test(`${id}: its script breaks, and the last hint is a solution that the keys can type`, async ({ page }) => {
      const { root, challenge } = await openChallenge(page, "zh", id);
      await check(root, "broken");
      await expect(verdict(root)).toBeInViewport({ ratio: 1 });
      // A second coupon is forbidden at any time, so the list names it.
      if (id === "sql-coupon") await expect(points(root)).toContainText("count(*) = 2");
      else await expect(root.locator(".fl-sql-results mark").first()).toBeAttached();
      await press(root, "edit");
      for (let hint = 0; hint < 3; hint += 1) await press(root, "hint");
      const solution = (await root.locator(".fl-sql-hints .fl-listing li").allTextContents()).join("\n");
      await check(root, "safe", solution);
      const words = challenge.fixes.flatMap(({ script }) => script.match(/:?\w+|[<>]=|\S/g) ?? []);
      expect([...challenge.names, ...challenge.keywords]).toEqual(expect.arrayContaining(words));
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    });
  }

  test("the keys stay above a keyboard", async ({ page }) => {
    const { root } = await openChallenge(page, "en", "sql-withdraw");
    for (const script of ["SELECT 1", "SELECT 1;\n".repeat(40)]) {
      await paste(field(root), script);
      await page.evaluate(() => {
        Object.defineProperty(visualViewport, "height", { configurable: true, value: 400 });
        visualViewport?.dispatchEvent(new Event("resize"));
      });
      const bottom = (): Promise<number> =>
        root.getByRole("toolbar").evaluate((keys) => keys.getBoundingClientRect().bottom);
      await expect.poll(bottom).toBeLessThanOrEqual(401);
      await expect(root.getByRole("toolbar")).toBeInViewport();
    }
  });
});

test("a win that depends on a row count says so first, and so does its copy", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const { root } = await openChallenge(page, "en", "sql-pay");
  await check(
    root,
    "safe",
    "BEGIN;\nINSERT INTO payment VALUES (:request) ON CONFLICT DO NOTHING;\nUPDATE account SET balance = balance - :amount WHERE id = :id;\nCOMMIT;",
  );
  await expect(root.locator(".fl-win-water > :first-child")).toContainText("check the row count of line 2");
  await press(root, "copy");
  await expect(root.locator(".fl-level-side .fl-level-copied")).toHaveText("Copied.");
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
    /BEGIN;\n-- If the next statement matches no row.*\nINSERT/,
  );
});

// The command's tests grade all labelled answers. This one ends with the right rows.
test("a challenge's rule for every step reaches the checker", async ({ page }) => {
  const { root } = await openChallenge(page, "en", "sql-price");
  await check(root, "broken", readFileSync(new URL("sql-price.repaired-afterwards.fail.sql", ANSWERS), "utf8"));
});

test("a replay shows the further data that breaks an answer, and no two equal results", async ({ page }) => {
  const { root } = await openChallenge(page, "en", "sql-withdraw");
  const subtract = "UPDATE account SET balance = balance - :amount WHERE id = :id AND balance >= :amount;";
  await check(root, "broken", subtract.replace(":id", "7"));
  await expect(verdict(root)).toContainText("with other data");
  await expect(root.locator(".fl-further")).toBeVisible();
  await expect(firstRow(root)).toHaveText(["3", "50", "4999999990"]);
  await expect(root.locator(".fl-at-hand li").first()).toContainText(":amount = 25, :id = 3");
  await press(root, "edit");
  await expect(firstRow(root)).toHaveText(["7", "100", "0"]);
  await check(root, "broken", `${subtract} -- 0 rows is fine`);
  await expect(root.locator(".fl-further, .fl-sql-results")).toHaveCount(0);
  await expect(root.locator(".fl-level-side")).toContainText("The rows end up right.");
});

test("by keyboard: each mistake gets its line, and what isn't proved doesn't win", async ({ page }) => {
  const { root } = await openChallenge(page, "en", "sql-coupon");
  await paste(field(root), "INSERT INTO coupon\nVALUES (?);\nSELECT nothing");
  await page.keyboard.press("Control+Enter");
  await expect(verdict(root)).toContainText(["There are 2 mistakes. Line 2: ", "Line 3: "]);
  await expect(root.locator(".cm-line.faulty")).toHaveText(["VALUES (?);", "SELECT nothing"]);
  await expect(root.getByRole("toolbar"), "the keys are for touch").toBeHidden();
  await check(
    root,
    "unproved",
    "INSERT INTO coupon SELECT :customer WHERE NOT EXISTS (SELECT 1 FROM coupon WHERE customer = :customer)",
  );
  await check(root, "mistake", "ALTER TABLE coupon RENAME TO other; INSERT INTO other VALUES (:customer)");
  await expect(verdict(root)).toContainText("the result can't be read");
  expect(await page.evaluate(() => localStorage.getItem("fencelab:1:level:sql-coupon"))).toMatch(/^started\tALTER/);
});

test("a draft survives a reload, and a link neither replaces it nor solves the challenge", async ({ page }) => {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  const { root } = await openChallenge(page, "en", "sql-price");
  await paste(field(root), FENCED);
  await press(root, "share");
  await expect(root.locator(".fl-level-foot [role=status]")).toHaveText("The link is copied.");
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await paste(field(root), "-- <b>mine</b>");
  await page.goto(link);
  await expect(field(root)).toHaveValue(FENCED);
  await check(root, "safe");
  await paste(field(root), "-- theirs");
  await page.reload();
  await expect(field(root)).toHaveValue("-- theirs");
  await press(root, "leave");
  await expect(field(root)).toHaveValue("-- <b>mine</b>");
  await expect(page).not.toHaveURL(/#/);
  await page.goto(link.slice(0, -9));
  await expect(page.locator(".fl-note-link")).toContainText("incomplete");
  await page.reload();
  await expect(field(root)).toHaveValue("-- <b>mine</b>");
  expect(await page.evaluate(() => localStorage.getItem("fencelab:1:level:sql-price"))).toMatch(/^started/);
});

test("an embedded challenge tells its page the answers and the score", async ({ page, course, baseURL }) => {
  const frame = await course.open(`
    <script>heard = []; for (const type of ["answer", "score"]) addEventListener(type, ({ detail }) => heard.push(detail), true)</script>
    <fencelab-figure lesson="levels" name="sql-price" lang="en" attempts="first"></fencelab-figure>
    <script src="${baseURL}/embed.js"></script>`);
  const root = frame.locator("[data-awake] .fl-challenge");
  await check(root, "broken", FENCED.replace("id = :id AND ", ""));
  await press(root, "edit");
  await check(root, "safe", FENCED);
  const answer = { lesson: "levels", question: "level-sql-price", kind: "challenge" };
  await expect
    .poll(() => page.evaluate("heard"))
    .toMatchObject([{ ...answer, correct: false }, { score: 0 }, { ...answer, correct: true }, { score: 1 }]);
});

test("lesson 4's package has SQLite, and the LMS keeps the score and the script", async ({ page, lms }) => {
  lms.files = await download(page, "/en/scorm/04-checking.zip");
  const frame = await lms.launch(page);
  await check(frame.locator("[data-awake] .fl-challenge"), "safe", FENCED);
  await expect.poll(() => Number(lms.records["ada"]?.["cmi.core.score.raw"])).toBeGreaterThan(0);
  const again = await lms.launch(page);
  await expect(field(again.locator(".fl-challenge"))).toHaveValue(FENCED);
  await expect(again.locator(".fl-win")).toContainText("You solved this earlier");
});

test("an author's challenge whose own fix isn't proved can be won, and says what wasn't", async ({ page }) => {
  // `cargo xtask test --only browser` builds this site from `own/`.
  await page.goto(`${process.env["FENCELAB_OWN_URL"]?.replace(/\/$/, "")}/en/levels/room/`);
  await expect(page.locator("fencelab-level")).toHaveAttribute("data-awake");
  const root = page.locator(".fl-challenge");
  const insert = "INSERT INTO booking VALUES (:room, :day, :guest);";
  await check(root, "broken", insert);
  await press(root, "edit");
  await check(root, "safe", `CREATE UNIQUE INDEX once ON booking (room, day);\n${insert}`);
  await expect(root).toHaveAttribute("data-stage", "done");
  await expect(points(root)).toContainText("not proved for every server: line 2 depends on day");
});
