// "Check my SQL", and the worker behind it.
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { expect, type Locator, type Page } from "@playwright/test";
import { paste, editorOf } from "./editor";
import { test } from "./fixtures";
import { Timeline, openEntry } from "./lesson";
import { answerOf, askWorker, CASES, labelledCases } from "./sql";

const read = (name: string): string => readFileSync(new URL(name, CASES), "utf8");
const PRICE = read("price.broken.sql");
const FENCED = PRICE.replace(/UPDATE.*/, read("price-fence.safe.sql"));

const field = (page: Page): Locator => page.locator("#sql-text");
const verdict = (page: Page): Locator => page.locator(".sql-verdict > :not([data-outdated]) .fl-tried").first();
const offer = (page: Page): Locator => page.locator(".fl-sql-server");

async function check(page: Page, text: string, answer: string): Promise<void> {
  await paste(field(page), text);
  await expect(verdict(page), "a verdict about another text says so").toHaveCount(0);
  await page.locator("[name=check]").click();
  await expect(verdict(page)).toHaveAttribute("data-answer", answer);
}

test("every case gives its labelled result", async ({ page }) => {
  const cases = labelledCases();
  expect(cases.length).toBeGreaterThanOrEqual(29);
  const replies = await askWorker(
    page,
    cases.map(({ question }) => question),
  );
  const found = replies.map(({ reply }, place) => `${cases[place]?.name} ${answerOf(reply)}`);
  expect(found).toEqual(cases.map(({ name, answer }) => `${name} ${answer}`));
});

test("the browser's SQLite gives the command's JSON, also for odd values, mistakes and limits", async ({ page }) => {
  const endless = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)";
  const scripts = [
    "UPDATE product SET price = :price * 0.5",
    "SELECT 9007199254740993 AS a, 2.0 AS b, 'it''s好' AS c, X'00ff' AS d, X'' AS e, '' AS f, NULL AS g; UPDATE product SET price = :price WHERE concat(:a, :b, :c, hex(:d), hex(:e), :f, :g) = '90071992547409932.0it''s好00FF' AND :e IS NOT NULL AND :f IS NOT NULL",
    "INSERT INTO product VALUES (9, :price); UPDATE product SET price = price + :token WHERE id = 9",
    "CREATE TABLE child (id int REFERENCES product); INSERT INTO child VALUES (1)",
    "INSERT INTO product SELECT 9, 0 WHERE NOT EXISTS (SELECT 1 FROM product WHERE id = 9)",
    "ALTER TABLE product ADD sum decimal(5, 1) unsigned DEFAULT 0; UPDATE product SET price = :price, sum = :price / 7.0",
    "ALTER TABLE product ADD CHECK (price > 90), ADD UNIQUE (price); UPDATE product SET price = :price WHERE id = :id",
    "UPDATE product SET price = GREATEST(:price, NULL) WHERE id = :id",
    'UPDATE product SET price = "a"; SELECT NOW()',
    "UPDATE product SET price = 1 WHER id = 1",
    "UPDATE product SET price = typeof(1)",
    "SELECT * FROM dbstat",
    `${endless} SELECT count(*) FROM n`,
    `${endless} SELECT i FROM n`,
    "SELECT zeroblob(1000000000)",
  ];
  const files = [
    ...readdirSync(CASES)
      .map(read)
      .filter((text) => !text.startsWith("-- fixes")),
    ...scripts.map((script) => PRICE.replace(/UPDATE.*/, () => `${script};`)),
  ];
  const replies = await askWorker(
    page,
    files.map((exercise) => ({ exercise, faults: ["crash", "reply-lost"], shortPauses: false, lang: "zh" })),
  );
  for (const [place, input] of files.entries()) {
    const { stdout } = spawnSync(
      process.env["FENCELAB_CLI"] ?? "",
      ["explore", "-", "--json", "--faults=1", "--lang=zh"],
      { input, encoding: "utf8" },
    );
    expect(replies[place]?.reply, input).toEqual(JSON.parse(stdout));
  }
});

test("from the lab to a late write, a mistake and a fix", async ({ page }) => {
  const loaded: string[] = [];
  page.on("request", (request) => loaded.push(request.url()));
  await page.goto("/zh/lab/");
  await page.getByRole("link", { name: "SQL", exact: true }).click();
  await expect(editorOf(field(page))).toBeVisible();
  expect(
    loaded.filter((url) => url.includes("assets/sql")),
    "SQLite waits until it's needed",
  ).toEqual([]);

  await editorOf(field(page)).press("Control+Enter");
  await expect(verdict(page)).toHaveAttribute("data-answer", "broken");
  await expect(page.locator("[data-kind=expired]")).toContainText("租约过期");
  await expect(page.locator(".fl-sql-results mark")).toHaveText(["70", "20"]);

  await check(page, FENCED.replace(":id", "?").replace("SELECT id", "SELECT di"), "mistake");
  await expect(page.locator("[data-answer=mistake]").nth(1)).toContainText("di");
  await expect(offer(page), "a typo is wrong on a server, too").toHaveCount(0);
  await page.locator("[name=line]").first().click();
  await expect(editorOf(field(page))).toBeFocused();
  expect(
    await field(page).evaluate((area: HTMLTextAreaElement) => area.value.slice(area.selectionStart, area.selectionEnd)),
  ).toMatch(/^UPDATE.*\?.*;$/);

  await check(page, read("voucher-never.broken.sql"), "broken");
  await expect(page.locator(".fl-sql-order")).toBeVisible();
  await expect(page.locator(".fl-sql-results"), "no result is the right one").toHaveCount(0);

  await check(page, FENCED, "safe");
  await expect(page.locator(".fl-sql-order")).toHaveCount(0);
});

test("the replay marks each statement in the coloured script, and shows the rows after it", {
  tag: "@journey",
}, async ({ page }) => {
  await page.goto("/en/lab/sql/");
  await check(page, PRICE, "broken");
  await expect(page.locator(".cm-line .keyword").first()).toHaveText("CREATE");
  const running = page.locator(".cm-line.lit");
  const changed = page.locator(".fl-at-hand mark");
  for (let step = 0; step < 4; step += 1) await page.locator("[name=next]").click();
  await expect(running).toContainText("UPDATE product");
  await expect(changed).toHaveText("95");

  await paste(field(page), FENCED);
  await expect(page.locator(".sql-verdict")).toContainText("Before your change");
  await expect(changed, "the order helps with the fix").toHaveText("95");
  await expect(running, "its lines may have moved").toHaveCount(0);
});

test("an example opens with a click, and never replaces the reader's own script", async ({ page }) => {
  await page.goto("/en/lab/sql/");
  const answers = {
    "fenced-write": "safe",
    "lock-in-table": "broken",
    "lease-in-table": "broken",
    "fenced-lease": "safe",
    "job-queue": "broken",
  };
  for (const [name, answer] of Object.entries(answers)) {
    await openEntry(page, `start=sql/${name}`);
    await expect(verdict(page)).toHaveCount(0);
    await page.locator("[name=check]").click();
    await expect(verdict(page)).toHaveAttribute("data-answer", answer);
    if (name === "lease-in-table")
      await expect(verdict(page)).toHaveText("It can go wrong if A is paused for more than 30 s.");
    await expect(offer(page)).toHaveCount(0);
  }

  await paste(field(page), PRICE);
  await openEntry(page, "start=sql/job-queue");
  await expect(field(page)).toHaveValue(/CREATE TABLE mail/);
  await page.goBack();
  await expect(field(page)).toHaveValue(PRICE);

  await openEntry(page, "start=sql/job-queue");
  await paste(field(page), "-- changed");
  await page.reload();
  await expect(field(page)).toHaveValue("-- changed");
  await page.getByRole("button", { name: "Back to my draft" }).click();
  await expect(field(page)).toHaveValue(PRICE);
});

test("the verdict names a deadlock, and a query that decides nothing needs no server", async ({ page }) => {
  await page.goto("/en/lab/sql/");
  await check(page, read("../defaults/opposite-transfers.sql"), "safe");
  await expect(verdict(page)).toContainText("can deadlock");
  await check(page, read("../defaults/count-in-code.refused.sql"), "unproved");
  await expect(page.locator(".sql-verdict")).toContainText("SELECT 1 WHERE :n");
  await expect(offer(page)).toHaveCount(0);
});

test("what SQLite can't decide comes with its file, and the command for a server", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.goto("/en/lab/sql/");
  await openEntry(page, "start=sql/skip-locked");
  await page.locator("[name=check]").click();
  await expect(offer(page).locator(".fl-sql-command code")).toHaveText([
    "fencelab explore script.sql --on postgresql://localhost/postgres",
    "fencelab explore script.sql --on mysql://root@127.0.0.1:3306",
  ]);

  await page.goto("/zh/lab/sql/");
  const unproved = read("../servers/id-reuse.postgresql.holds.sql");
  await page.locator("[name=faults]").check();
  await page.locator("[name=short-pauses]").check();
  await check(page, unproved, "unproved");
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator("[name=download]").click()]);
  expect(download.suggestedFilename()).toBe("script.sql");
  expect(readFileSync(await download.path(), "utf8")).toBe(unproved);
  await offer(page).locator("[name=copy]").first().click();
  await expect(offer(page).getByRole("status")).toHaveText("命令已复制。");
  const command = await page.evaluate(() => navigator.clipboard.readText());
  expect(command).toBe(
    "fencelab explore script.sql --on postgresql://localhost/postgres --faults 1 --short-pauses --lang zh",
  );

  await paste(field(page), PRICE);
  await expect(offer(page), "it was about another script").toHaveCount(0);
});

test("a draft survives a reload, and a link neither replaces it nor runs as markup", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.goto("/en/lab/sql/");
  await page.locator("[name=faults]").check();
  const shared = read("pay.broken.sql").replace("WHERE id = :id", "WHERE id = :id AND '<b>' <> ''");
  await check(page, shared, "broken");
  await page.locator(".fl-lab-menu > summary").click();
  await page.locator("[name=link]").click();
  await expect(page.locator(".fl-share-said")).toHaveText("The link is copied.");
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.locator("[name=faults]").uncheck();
  await check(page, FENCED, "safe");

  await page.goto(link);
  await expect(verdict(page)).toContainText("sends it again");
  await expect(page.locator(".fl-sql-order")).toContainText("'<b>'");
  await paste(field(page), `${shared}-- changed`);
  await page.reload();
  await expect(field(page)).toHaveValue(`${shared}-- changed`);
  await page.getByRole("button", { name: "Back to my draft" }).click();
  await page.reload();
  await expect(field(page)).toHaveValue(FENCED);

  await page.goto(link.slice(0, -9));
  await expect(page.locator("fencelab-sql")).toContainText("incomplete");
  await expect(field(page)).toHaveValue(FENCED);
});

test("the lab leads here from a fix, and from code in its editor", async ({ page }) => {
  await page.goto("/en/lab/#case=retried");
  await page.getByRole("spinbutton", { name: "Payment" }).fill("199");
  await page.getByRole("button", { name: "Add an idempotency key" }).click();
  await page.getByRole("button", { name: "See it in SQL" }).click();
  await expect(verdict(page)).toContainText(/^Safe.*one crash or lost answer/);
  await expect(field(page)).toHaveValue(/INSERT INTO done.*charged \+ 199/s);

  await page.goto("/en/lab/#start=blank");
  const lab = new Timeline(page, "en");
  await expect(lab.text).toHaveValue(/client B/);
  await paste(lab.text, PRICE);
  await expect(lab.root.locator(".fl-problem")).toHaveCount(1);
  await expect(lab.root.locator(".fl-problem a")).toHaveJSProperty("pathname", "/en/lab/sql/");
});

test("a long check can be stopped, and a failed download tried again", async ({ page }) => {
  await page.goto("/en/lab/sql/");
  // Every check ends within seconds, so this one waits for a download that never comes.
  await page.route("**/assets/sqlite3*", () => undefined);
  await check(page, PRICE, "checking");
  await page.getByRole("button", { name: "Stop" }).click();
  await expect(verdict(page)).toHaveText("Stopped, so there's no verdict.");
  await expect(page.locator("[name=check]")).toBeFocused();

  await page.route("**/assets/sqlite3*", (route) => route.abort());
  await check(page, FENCED, "stopped");
  await expect(verdict(page)).toContainText("couldn't run");
  await page.unrouteAll();
  await page.locator("[name=check]").click();
  await expect(verdict(page)).toHaveAttribute("data-answer", "safe");
});
