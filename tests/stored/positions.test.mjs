// Answers that were stored by position stay with their questions when an author changes the lesson afterwards.
import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { openTab } from "../../web/npm/tests/figure.mjs";
import { imported, launchBrowser } from "../../web/npm/tests/project.mjs";
import { openLesson, serve } from "./carriers.mjs";
import { copyOfSamples, entriesOf, fencelab } from "./samples.mjs";

const { expect } = (await imported("@playwright/test")).default;
const copy = copyOfSamples();
const ORIGINAL = join(copy, "sites/original");
const CHANGED = join(copy, "sites/changed");
const SLOW = { timeout: 30_000 };

/** Inserts a question and an option at the top, and rewords the answered questions in English. */
function change(text) {
  return text
    .replace("## ", "## 1 + 1?\n\n- [ ] 1\n- [x] 2\n\n## ")
    .replace(/- \[ \] (The lock service|锁服务)\n/, "- [ ] DNS\n$&")
    .replace("a paused holder", "a frozen holder")
    .replace("Who can reject", "Who rejects");
}

let browser;
before(async () => {
  cpSync(join(copy, "lessons/887b4642-positions"), join(copy, "changed"), { recursive: true });
  for (const name of ["en.md", "zh.md"]) {
    const file = join(copy, "changed/01-first", name);
    writeFileSync(file, change(readFileSync(file, "utf8")));
  }
  fencelab(copy, "build lessons/887b4642-positions --output sites/original", 0);
  fencelab(copy, "build changed --output sites/changed", 0);
  browser = await launchBrowser();
});
after(() => browser?.close());

async function tabWith(entries, published, context) {
  const { tab } = await openTab(browser, { serviceWorkers: "block" });
  context.after(async () => {
    await tab.unrouteAll({ behavior: "ignoreErrors" });
    await tab.close();
  });
  await serve(tab, published);
  await tab.goto("http://localhost/embed.js");
  await tab.evaluate((stored) => void Object.assign(localStorage, stored), entries);
  return tab;
}

/** The samples have the right answer to the first question, and a wrong one to the second. */
async function expectAnswers(root, questions) {
  await expect(root.locator("fencelab-quiz[data-awake] [data-item]")).toHaveCount(questions, SLOW);
  const chosen = root.locator(".fl-choice:has(input:checked)");
  await expect(chosen).toHaveText([/It goes on when it wakes up/, /The lock service/], SLOW);
  await expect(root.locator(".fl-feedback[data-right=true]")).toHaveCount(1);
}

for (const [carrier, entries] of entriesOf("positions/887b4642.json")) {
  test(`${carrier}: answers stay with their questions`, async (context) => {
    const published = { site: ORIGINAL };
    const tab = await tabWith(entries, published, context);
    await expectAnswers(await openLesson(tab, carrier), 3);
    if (carrier === "scorm") {
      const state = (stored) => JSON.parse(stored.host)["cmi.suspend_data"];
      const saved = async () => state(await tab.evaluate(() => ({ ...localStorage })));
      await expect.poll(saved, SLOW).not.toBe(state(entries));
    }

    published.site = CHANGED;
    const root = await openLesson(tab, carrier);
    // A started attempt doesn't get the new question.
    await expectAnswers(root, carrier === "site" ? 4 : 3);
    if (entries.score === undefined) return;

    await root.locator('.fl-progress [value="01-first-q4"]').click();
    const last = root.locator('[data-item="01-first-q4"]');
    await last.getByText("It grows with each grant.").first().click();
    await last.locator("button[type=submit]").click();
    await expect.poll(() => tab.evaluate(() => Number(localStorage.score)), SLOW).toBeCloseTo(2 / 3);
  });
}

test("a progress file keeps its answers with their questions", async (context) => {
  const importFile = async (tab, file) => {
    await tab.goto("http://localhost/en/review/");
    await tab.locator("input[type=file]").setInputFiles(file);
    await tab.getByText("4 entries were read.").waitFor();
  };
  const first = await tabWith({}, { site: ORIGINAL }, context);
  await importFile(first, join(copy, "positions/887b4642-progress.json"));
  const download = first.waitForEvent("download");
  await first.getByRole("button", { name: "Save progress as a file" }).click();
  const exported = await (await download).path();

  const second = await tabWith({}, { site: CHANGED }, context);
  await importFile(second, exported);
  await expectAnswers(await openLesson(second, "site"), 4);
  const card = await second.evaluate(() => localStorage["fencelab:1:card:01-first-q3"]);
  assert.match(card, /\t01-first-q3\/b$/);
});
