// Trying every order of a timeline's events, in figures, in the lab and in questions.
import { expect, type Locator, type Page } from "@playwright/test";
import { paste } from "./editor";
import { test } from "./fixtures";
import { Timeline, question, otherRule, type Lang, unfoldControls } from "./lesson";

const WORDS = {
  zh: { open: "试着让它出错", change: "就这样改", faults: "额外故障：", assumed: /^假定：/, others: /其他顺序/, near: "最接近的不出错的顺序" },
  en: { open: "Try to break it", inLab: "Try every order", change: "Apply this fix", table: "What would another check do?", stop: "Stop", short: "no pause outlasts a lease", assumed: /^Assumptions:/ },
} as const;

async function figure(page: Page, path: string, name: string): Promise<Locator> {
  await page.goto(path);
  const figure = page.locator(`fencelab-timeline[name=${name}]`);
  await figure.scrollIntoViewIfNeeded();
  await expect(figure).toHaveAttribute("data-awake");
  return figure;
}

function panel(page: Page, lang: Lang): { all: Locator; said: Locator } {
  const all = page.getByRole("region", { name: lang === "zh" ? "所有顺序" : "Every order" });
  return { all, said: all.getByRole("status").first() };
}

test("an old read still loses a write, and raising the watermark first prevents that", async ({ page }) => {
  const words = WORDS.zh;
  const derived = await figure(page, "/zh/06-limits/", "read-then-write");
  await unfoldControls(derived);
  await derived.getByRole("button", { name: words.open }).click();
  const { all, said } = panel(page, "zh");
  await expect(said).toHaveAttribute("data-answer", "broken");
  const examples = all.locator("fencelab-timeline");
  await expect(examples.locator("[data-outcome]")).toHaveAttribute("data-outcome", "overwritten");
  await all.getByText(words.others).press("Enter");
  await all.getByRole("button", { name: words.near }).press("Enter");
  await expect(examples.locator("[data-outcome]")).toHaveAttribute("data-outcome", "late-refused");
  await all.getByRole("button", { name: words.change }).click();
  await expect(said).toHaveAttribute("data-answer", "safe");
  await expect(said, "a learner sees no count of states").not.toContainText(/states|状态/);

  // It depends on what is assumed.
  await expect(all.getByRole("combobox")).toBeHidden();
  await all.getByText(words.assumed).click();
  await all.getByRole("combobox", { name: words.faults }).selectOption({ index: 1 });
  await expect(said).toHaveAttribute("data-answer", "broken");
});

test("an answer that depends on what writes are made from says so, and offers to try that", async ({ page }) => {
  const { root, text } = await Timeline.open(page, "en");
  const lines = (name: string, at: number): string =>
    `${at}0s ${name} acquire\n${at}1s ${name} read\n${at}2s ${name} write "${name}"\n`;
  await paste(text, `lock L\nstore S  accepts token >= seen\n${lines("A", 0)}${lines("B", 1)}`);
  await root.getByRole("button", { name: WORDS.en.inLab }).click();
  const { all, said } = panel(page, "en");
  await expect(said).toHaveAttribute("data-answer", "safe");
  await expect(root.locator(".fl-proved")).toBeHidden();
  await all.getByRole("button", { name: "Add it and check again" }).click();
  await expect(said).toHaveAttribute("data-answer", "broken");
  await expect(text).toHaveValue(/write "B" from read/);
});

test("a longer lease denies the second worker, and the lab says so and moves its request", async ({ page }) => {
  await page.goto("/en/lab/");
  await expect(page.locator("fencelab-timeline[data-awake]")).toBeVisible();
  const { root, text } = new Timeline(page, "en");
  await paste(text, 'lock L  lease 10s\nstore S  accepts token >= seen\n0s A acquire\n11s B acquire\n13s B write "2"\n32s A write "1"\n');
  await root.locator(".fl-panels [value=change]").click();
  await root.getByRole("spinbutton", { name: "Length of a lease" }).fill("30");
  await page.keyboard.press("Tab");
  await expect(text, "the field takes the second worker along").toHaveValue(/lease 30s[^]*31s B acquire/);
  await paste(text, (await text.inputValue()).replace("31s", "11s").replace("33s", "13s"));
  await root.getByRole("button", { name: WORDS.en.inLab }).click();
  const note = root.locator(".fl-denied", { hasText: "B is denied the lock" });
  await note.getByRole("button", { name: "Let B ask at 31s" }).click();
  await expect(text).toHaveValue(/31s B acquire\n33s B write "2"\n32s A write "1"/);
  await expect(note).toBeHidden();
  await expect(root.locator(".fl-proved")).toContainText("this risky-looking one too");
  await paste(text, (await text.inputValue()).replace("32s", "52s"));
  await expect(root.locator(".fl-proved")).toHaveText("Every order is safe (assumptions below).");
});

test("a goal is judged in every order, and isn't taken for safety", async ({ page }) => {
  const { root, text } = await Timeline.open(page, "en");
  const story = 'lock L\nstore S = "5"  accepts any\n0s A acquire\n11s B acquire\n12s B write "2"\n13s A write "1"\n';
  await paste(text, `${story}always S >= 1\n`);
  await root.getByRole("button", { name: WORDS.en.inLab }).click();
  await expect(root.locator(".fl-proved")).toContainText("Other harm can still happen");
  await paste(text, `${story.replace("13s", "11.5s")}finally S = 2\n`);
  await expect(root.locator(".fl-shown-example")).toContainText("The shortest order that goes wrong");
});

test("the front page offers it under “More”, and nothing is loaded before", async ({ page }) => {
  const loaded: string[] = [];
  page.on("request", (request) => loaded.push(new URL(request.url()).pathname));
  const first = await figure(page, "/en/", "first");
  await first.getByText("More").click();
  const button = first.getByRole("button", { name: WORDS.en.open });
  await expect(button).toBeVisible();
  await otherRule(first).click();
  await page.waitForLoadState("networkidle");
  const before = loaded.length;
  expect(loaded.filter((path) => /explore|lab_bg|lab-module/.test(path))).toEqual([]);
  await button.click();
  const { all, said } = panel(page, "en");
  await expect(said).toHaveAttribute("data-answer", "safe");
  expect(loaded.length).toBeGreaterThan(before);

  // Without the check, the answer is another one. It follows by itself.
  await otherRule(first).click();
  await expect(said).toHaveAttribute("data-answer", "broken");
  await first.getByRole("slider").press("Home");
  await all.getByText(WORDS.en.assumed).click();
  await all.getByRole("checkbox", { name: WORDS.en.short }).check();
  await expect(said).toHaveAttribute("data-answer", "nothing-to-break");
  await all.getByRole("button", { name: "Close" }).click();
  await expect(all).toHaveCount(0);
});

test("every check of the store is tried on demand, and shows its run", async ({ page }) => {
  const { root, text } = await Timeline.open(page, "en");
  await root.getByRole("button", { name: WORDS.en.inLab }).click();
  const { all, said } = panel(page, "en");
  await expect(said).toHaveAttribute("data-answer", /safe|broken/);
  await all.getByText(WORDS.en.table).click();
  const rows = all.getByRole("row");
  await expect(rows).toHaveCount(10);
  await rows.first().getByRole("button", { name: "acknowledged write lost" }).click();
  await expect(root.locator("[data-outcome]")).toHaveAttribute("data-outcome", "overwritten");

  // Jobs get an answer, too.
  await paste(text, "lock L  lease 10s\n0s A acquire\n1s A work 5s\n11s B acquire\n12s B work 5s\n");
  await expect(said).toHaveAttribute("data-answer", "broken");

  // A line that can't be read is named.
  await paste(text, "lock L\nstore S  accepts token >= seen\n0s A writ\n");
  await expect(said).toContainText("`writ`");
});

test("a timeline that leaves something open isn't called safe, and opens as a program", async ({ page }) => {
  const { root, text } = await Timeline.open(page, "en");
  await paste(text, 'lock L\nstore S = "1"\n0s A acquire\n1s A read\n2s A write -1\n3s A release\n4s B acquire\n5s B read\n');
  await root.getByRole("button", { name: WORDS.en.inLab }).click();
  const { all, said } = panel(page, "en");
  await expect(said).toHaveAttribute("data-answer", "unproved");
  await all.getByRole("button", { name: "Open as a program" }).click();
  await expect(text).toHaveValue(/^worker /m);
  await expect(root.locator("[data-program]")).toBeVisible();
});

test("a figure's answer goes when the figure turns into the lab, which has its own", async ({ page }) => {
  const derived = await figure(page, "/en/06-limits/", "read-then-write");
  await unfoldControls(derived);
  await derived.getByRole("button", { name: WORDS.en.open }).click();
  const { all, said } = panel(page, "en");
  await expect(said).toHaveAttribute("data-answer", "broken");
  await new Timeline(page, "en", "read-then-write").openLab();
  await expect(all).toHaveCount(0);
  await derived.getByRole("button", { name: WORDS.en.inLab }).click();
  await expect(derived.locator(".fl-tried")).toHaveAttribute("data-answer", "broken");
});

test("an answer without a fix points to the lab's cases", async ({ page }) => {
  const { root, text } = await Timeline.open(page, "en");
  await paste(text, 'lock L\nstore S\n0s A acquire\n1s S snapshot\n2s A write "a"\n3s S restore\n');
  await root.getByRole("button", { name: WORDS.en.inLab }).click();
  await expect(panel(page, "en").all).toContainText("No small change was found");
});

test("a long search says how far it is, and stops when asked", async ({ page }) => {
  // A fast machine reaches the limit of states in under a second, before the click. So the worker's answer never arrives.
  await page.addInitScript(() => {
    window.Worker = class extends Worker {
      constructor(address: string | URL, options?: WorkerOptions) {
        super(address, options);
        this.addEventListener("message", (event) => "explored" in event.data && event.stopImmediatePropagation());
      }
    };
  });
  const { root, text } = await Timeline.open(page, "en");
  const client = (name: string): string =>
    ["acquire", "read", 'write "x" from read', "release", "acquire", "read", 'write "y" from read', "release"]
      .map((what, place) => `${"ABCD".indexOf(name) * 100 + place * 11}s ${name} ${what}`).join("\n");
  await paste(text, `lock L  lease 10s\nstore S  accepts token >= seen\n${[..."ABCD"].map(client).join("\n")}\n`);
  await root.getByRole("button", { name: WORDS.en.inLab }).click();
  const { said } = panel(page, "en");
  await expect(said).toHaveAttribute("data-answer", "trying");
  await said.getByRole("button", { name: WORDS.en.stop }).click();
  await expect(said).toHaveAttribute("data-answer", "stopped");
  await expect(said).toContainText("no proof");
});

test("in a question, it shows a problem and not the answer", async ({ page }) => {
  const item = await question(page, "/en/embed/02-timeline/asked-first/", "asked-first");
  await item.locator("input[value=b-is-safe]").check();
  await item.getByRole("button", { name: "Check", exact: true }).click();
  await item.getByRole("button", { name: WORDS.en.open }).click();
  const { all, said } = panel(page, "en");
  await expect(said).toHaveAttribute("data-answer", "broken");
  await expect(all.getByRole("button", { name: WORDS.en.change })).toHaveCount(0);
  // Nothing covers the answer.
  const isSeen = (): Promise<boolean> => said.evaluate((it) => {
    const { x, y } = it.getBoundingClientRect();
    return it.contains(document.elementFromPoint(x + 9, y + 9));
  });
  await expect.poll(isSeen).toBe(true);
});
