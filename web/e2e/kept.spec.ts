// The reader's work survives a crash, blocked storage, and importing a file.
import { expect, type Locator, type Page } from "@playwright/test";
import { paste, editorOf } from "./editor";
import { test } from "./fixtures";
import { Timeline } from "./lesson";

// Types a text that makes the module panic when it draws the result.
async function writeAndBreak({ page, text: field }: Timeline, text: string): Promise<void> {
  await expect(editorOf(field)).toBeVisible();
  await page.evaluate(() => {
    const { insertBefore } = Node.prototype;
    Node.prototype.insertBefore = function <Added extends Node>(this: Node, added: Added, next: Node | null): Added {
      // That is CodeMirror's.
      if (this.getRootNode() !== document) return insertBefore.call(this, added, next) as Added;
      Node.prototype.insertBefore = insertBefore;
      throw new Error("no memory is left");
    };
  });
  await paste(field, text);
}

const blockStorage = (page: Page): Promise<void> =>
  page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });

test("after a panic what was typed is saved, and all first pictures are there", async ({ page }) => {
  const timeline = await Timeline.inLesson(page, "en");
  const text = await timeline.text.inputValue();
  await writeAndBreak(timeline, text.replace("pause 30s", "pause 5s"));
  const card = timeline.root.getByRole("alert");
  await expect(card).toContainText("Your own version is saved: reload to go on.");
  await expect(timeline.headline).toHaveText(timeline.words.inLesson.refused);
  await expect(timeline.text).toHaveCount(0);
  // No other island mounts any more.
  const quiz = page.locator("fencelab-quiz").last();
  await quiz.scrollIntoViewIfNeeded();
  await expect(quiz).toContainText("the team added a renewal and a check");
  await expect(quiz).not.toHaveAttribute("data-awake");
  await card.getByRole("button", { name: "Reload" }).click();
  await timeline.button("Your last version").click();
  await expect(timeline.text).toHaveValue(/A pause 5s/);
});

test("after a panic what could not be saved can be copied", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await blockStorage(page);
  await writeAndBreak(timeline, "lock L # mine\n");
  const card = timeline.root.getByRole("alert");
  await expect(card).toContainText("Your own version may not be saved.");
  const field = card.getByRole("textbox");
  await expect(field).toHaveValue("lock L # mine\n");
  await expect(field).not.toBeEditable();
});

test("a saved version that cannot be opened can be copied and given up", async ({ page }) => {
  await page.goto("/en/lab/");
  const lab = new Timeline(page, "en");
  await paste(lab.text, "lock L # mine\n");
  await page.addInitScript(() => {
    const { insertBefore } = Node.prototype;
    Node.prototype.insertBefore = function <T extends Node>(node: T, child: Node | null): T {
      const isField = node instanceof HTMLTextAreaElement;
      if (isField && localStorage.getItem("fencelab:1:lab:lab")) throw new Error("no memory is left");
      return insertBefore.call(this, node, child) as T;
    };
  });
  await page.reload();
  const card = lab.root.getByRole("alert");
  await expect(card).toContainText("It was opening the version that you saved.");
  await expect(lab.headline).toBeVisible();
  await expect(card.getByRole("textbox")).toHaveValue("lock L # mine\n");
  await card.getByRole("button", { name: "Back to the original version" }).click();
  await expect(lab.text).toHaveValue(/pause 18s/);
});

test("an error in the module that tells of nothing is noticed, too", async ({ page }) => {
  await page.goto("/en/lab/");
  const timeline = new Timeline(page, "en");
  await expect(timeline.editor).toBeVisible();
  await page.evaluate(() => {
    // A module whose only function, `f`, traps with `unreachable`, as a module does when memory runs out.
    const bytes = [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 7, 5, 1, 1, 102, 0, 0, 10, 5, 1, 3, 0, 0, 11];
    const { exports } = new WebAssembly.Instance(new WebAssembly.Module(Uint8Array.from(bytes)));
    setTimeout(exports["f"] as () => void);
  });
  await expect(timeline.root.getByRole("alert")).toContainText("Reload to go on.");
});

test("a text that is not saved is said to be so, whatever else there is to say", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await blockStorage(page);
  await paste(timeline.text, "lock L\nA pasue\n");
  await expect(timeline.root.locator(".fl-problem")).toBeVisible();
  await expect(timeline.root.getByText("This browser doesn't allow saving")).toBeVisible();
});

test("an answer that is not saved is said to be so, also in a review", async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem("fencelab:1:card:expiry", "1\t0\t1\tasleep-overwrites"));
  await page.goto("/en/review/");
  await page.locator("button[name=due]").click();
  const question = page.locator("[data-item]");
  await question.getByRole("radio").first().check();
  await blockStorage(page);
  await question.getByRole("button", { name: "Check", exact: true }).click();
  await expect(question.getByText("This browser doesn't allow saving")).toBeVisible();
});

test("the timeline of a question follows another tab, too", async ({ page, context }) => {
  const open = async (page: Page): Promise<Locator> => {
    await page.goto("/en/embed/01-two-executors/outlast-the-delay/");
    const question = page.locator("[data-item=outlast-the-delay]");
    await page.locator("fencelab-quiz", { has: question }).scrollIntoViewIfNeeded();
    await expect(question.getByRole("slider")).toBeVisible();
    await question.locator("summary").click();
    return question.getByRole("textbox", { name: "The timeline as text" });
  };
  const [here, there] = [await open(page), await open(await context.newPage())];
  const text = await there.inputValue();
  await here.fill(`${text}# here\n`);
  await expect(there).toHaveValue(`${text}# here\n`);
});

const TEXT = "fencelab:1:02-timeline:seed";
const ANSWER = "fencelab:1:02-timeline:quiz:asked-first";

test("progress from a file asks before it replaces anything, and can be undone after a reload", async ({ page }) => {
  await page.goto("/en/review/");
  const kept = (): Promise<(string | null)[]> =>
    page.evaluate((keys) => keys.map((key) => localStorage.getItem(key)), [TEXT, ANSWER]);
  await page.evaluate((key) => localStorage.setItem(key, "newer"), TEXT);
  const read = async (entries: Record<string, string>): Promise<void> => {
    const buffer = Buffer.from(JSON.stringify({ fencelab: 1, kept: entries }));
    await page.locator("input[type=file]").setInputFiles({ name: "x.json", mimeType: "application/json", buffer });
  };
  const file = { [TEXT]: "older", [ANSWER]: "overwritten\t1" };
  const press = (name: string): Promise<void> => page.getByRole("button", { name }).click();
  const said = page.locator("[data-progress] [role=status]");

  await read(file);
  await expect(said).toContainText("The file has 2 entries, and 1 differs from what this browser has.");
  await press("Cancel");
  expect(await kept()).toEqual(["newer", null]);
  await read(file);
  await press("Keep mine");
  expect(await kept()).toEqual(["newer", "overwritten\t1"]);
  await press("Undo the last import");
  expect(await kept()).toEqual(["newer", null]);
  await read(file);
  await press("Replace mine");
  expect(await kept()).toEqual(["older", "overwritten\t1"]);
  await page.reload();
  await press("Undo the last import");
  await expect(said).toContainText("back to what it was");
  expect(await kept()).toEqual(["newer", null]);

  // All or nothing: there's no room for the second entry.
  await page.evaluate(() => {
    const { setItem } = Storage.prototype;
    let room = 1;
    Storage.prototype.setItem = function (key, value) {
      if (value.startsWith("overwritten") && room-- > 0) throw new DOMException("full", "QuotaExceededError");
      setItem.call(this, key, value);
    };
  });
  await read(file);
  await press("Replace mine");
  await expect(said).toContainText("Nothing was changed");
  expect(await kept()).toEqual(["newer", null]);
});

test("an answer from a day when the clock said 2099 is asked again now", async ({ page }) => {
  await page.goto("/en/review/");
  await page.evaluate(() => {
    const due = Math.floor(Date.UTC(2099, 0, 15) / 60_000);
    localStorage.setItem("fencelab:1:card:expiry", `${due}\t1\t0\tasked-first`);
  });
  await page.reload();
  await expect(page.locator("fencelab-quiz form")).toHaveCount(1);
  await page.goto("/en/");
  await expect(page.locator("[data-due]")).toContainText("One card is due.");
});
