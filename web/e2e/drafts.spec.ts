// Each browser tab of the lab keeps its own text, and each text is a draft.
import { expect, type Locator, type Page } from "@playwright/test";
import { encode } from "../loader/link/codec";
import { toHash } from "../loader/sql/draft";
import { editorOf, paste } from "./editor";
import { test } from "./fixtures";
import { openEntry, openList } from "./lesson";

const script = (text: string) => ({ text, faults: 1, shortPauses: false });

const LABS = [
  {
    path: "/en/lab/",
    selector: "[data-awake] textarea.fl-text",
    key: "fencelab:1:lab:lab",
    example: "start=blank",
    stored: (text: string) => text,
    link: (text: string) => encode({ name: "lab", state: { text } }),
  },
  {
    path: "/en/lab/sql/",
    selector: "#sql-text",
    key: "fencelab:1:sql:lab",
    example: "start=sql/job-queue",
    stored: (text: string) => JSON.stringify(script(text)),
    link: (text: string) => toHash(script(text)),
  },
];

async function expectDrafts(page: Page, titles: string[]): Promise<void> {
  const list = await openList(page);
  expect((await list.locator("#edited a b").allTextContents()).sort()).toEqual([...titles].sort());
  await list.locator("[name=close]").click();
}

async function store(page: Page, entries: Record<string, string>): Promise<void> {
  await page.goto("/embed.js");
  await page.evaluate((entries) => void Object.assign(localStorage, entries), entries);
}

// A window that a page opens gets a copy of its session storage, as a duplicated tab does.
async function duplicate(page: Page): Promise<Page> {
  const [copy] = await Promise.all([page.waitForEvent("popup"), page.evaluate(() => void open(location.href))]);
  return copy;
}

for (const { path, selector, key, example, stored, link } of LABS) {
  const field = (page: Page): Locator => page.locator(selector);
  const write = (page: Page, text: string): Promise<void> => paste(field(page), text);

  async function visit(page: Page): Promise<Page> {
    await page.goto(path);
    await expect(editorOf(field(page))).toBeAttached();
    return page;
  }

  async function expectAfterReload(page: Page, text: string): Promise<void> {
    await page.reload();
    await expect(field(page)).toHaveValue(text);
  }

  test(`${path}: two tabs type in turns, and a closed tab leaves its draft`, async ({ page, context }) => {
    await visit(page);
    const original = await field(page).inputValue();
    const other = await visit(await context.newPage());
    await write(other, "B0");
    await expectAfterReload(page, original);

    for (const turn of [1, 2]) {
      await write(page, `A${turn}`);
      await write(other, `B${turn}`);
      await expectAfterReload(page, `A${turn}`);
      await expectAfterReload(other, `B${turn}`);
    }
    await other.close();
    await expectDrafts(page, ["A2", "B2"]);

    await (await openList(page)).getByRole("link", { name: /^B2/ }).click();
    await expect(field(page)).toHaveValue("B2");
    await expectAfterReload(page, "B2");
    await expectDrafts(page, ["A2", "B2"]);
  });

  test(`${path}: a duplicated tab and a new one leave the first tab's draft alone`, async ({ page, context }) => {
    await write(await visit(page), "first");
    await expectAfterReload(page, "first");
    const copy = await duplicate(page);
    await expect(field(copy)).toHaveValue("first");
    await write(copy, "copy");

    const fresh = await visit(await context.newPage());
    await expect(field(fresh)).toHaveValue("copy");
    await write(copy, "copy again");
    await expectAfterReload(fresh, "copy");
    await write(fresh, "fresh");
    await expectDrafts(fresh, ["first", "copy", "copy again", "fresh"]);
  });

  test(`${path}: an edited link is a draft, even a link to the tab's own text`, async ({ page }) => {
    await write(await visit(page), "mine");
    await page.goto(path + link("mine"));
    await expect(page.getByRole("button", { name: /^Back to my/ })).toBeVisible();
    await expectAfterReload(page, "mine");
    await write(page, "edited");
    await write(page, "edited again");

    await visit(page);
    await expect(field(page)).toHaveValue("mine");
    await expectDrafts(page, ["mine", "edited again"]);
  });

  test(`${path}: an example is no draft, and emptying the editor deletes none`, async ({ page }) => {
    await write(await visit(page), "mine");
    await write(page, "");
    await openEntry(page, example);
    await expect(field(page)).not.toHaveValue("");
    const unchanged = await field(page).inputValue();
    await write(page, "a slip");
    await write(page, unchanged);
    await expectDrafts(page, ["mine"]);
  });

  test(`${path}: the text and all drafts of 334499e7 outlast a new text`, async ({ page }) => {
    const titles = Array.from({ length: 150 }, (_, place) => `draft ${place}`);
    const drafts = titles.map((title, place) => [`fencelab:1:lab:draft:${1_798_000_000_000 + place}`, title]);
    await store(page, { ...Object.fromEntries(drafts), [key]: stored("old") });

    await expect(field(await visit(page))).toHaveValue("old");
    await write(page, "new");
    await expectDrafts(page, [...titles, "old", "new"]);
  });

  test(`${path}: a progress file's text shows in a tab that had its own`, async ({ page }) => {
    await write(await visit(page), "mine");
    await page.goto("/en/review/");
    const buffer = Buffer.from(JSON.stringify({ fencelab: 1, kept: { [key]: stored("imported") } }));
    await page.locator("input[type=file]").setInputFiles({ name: "x.json", mimeType: "application/json", buffer });
    await page.getByRole("button", { name: "Replace mine" }).click();

    await expect(field(await visit(page))).toHaveValue("imported");
    await write(page, "later");
    await expectDrafts(page, ["mine", "imported", "later"]);
  });

  for (const blocked of ["localStorage", "sessionStorage"]) {
    test(`${path}: without ${blocked}, a reload keeps the text`, async ({ page }) => {
      await page.addInitScript(`Object.defineProperty(window, "${blocked}", { get() { throw new Error("blocked") } })`);
      await write(await visit(page), "mine");
      const warning = page.getByText(/This browser (doesn't allow saving|can't store)/);
      await expect(warning).toBeVisible({ visible: blocked === "localStorage" });
      await expectAfterReload(page, "mine");
    });
  }
}

test("a script's draft opens from the timeline's page, with its assumptions", async ({ page }) => {
  await store(page, { "fencelab:1:sql:draft:1798000000000": JSON.stringify(script("-- mine")) });
  await page.goto("/en/lab/");
  await (await openList(page)).locator("#edited a").click();
  await expect(page.locator("#sql-text")).toHaveValue("-- mine");
  await expect(page.locator("[name=faults]")).toBeChecked();
});
