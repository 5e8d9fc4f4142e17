// The editor, with real keys: colours, what comes of each line, mistakes, completions, and input methods.
import { expect, type Locator } from "@playwright/test";
import { paste, putCaretAfter, textBeforeCaret } from "./editor";
import { test } from "./fixtures";
import { LANGS, Timeline } from "./lesson";

const SCENE = "lock L  lease 10s\nstore S  accepts token > seen\n";
const WORDS = {
  zh: { line: "第3行", results: ["令牌41", "19s醒来", "B写的丢了", "令牌42", "接受"], release: /释放|还/ },
  en: { results: ["token 41", "back at 19s", "B's write is lost", "token 42", "accepted"] },
} as const;

const underlined = (lab: Timeline): Locator => lab.root.locator(".cm-lintRange");
const completions = (lab: Timeline): Locator => lab.root.locator(".cm-tooltip-autocomplete").getByRole("option");

for (const lang of LANGS) {
  test(`${lang}: each line says what comes of it, and lights up together with its mark`, async ({ page }) => {
    await page.goto(`/${lang}/lab/`);
    const lab = new Timeline(page, lang);
    const results = lab.root.locator(".cm-line[data-result]");
    await expect.poll(() => results.evaluateAll((all) => all.map((it) => it.getAttribute("data-result")))).toEqual(WORDS[lang].results);
    await expect(lab.root.locator(".cm-line .worker-1")).toHaveText(["B", "B"]);
    await expect(lab.root.locator(".cm-line.lit")).toContainText("A pause 18s");
    await lab.root.locator("[data-handle=start][data-value='11000']").focus();
    await expect(lab.root.locator(".cm-line.lit")).toContainText("B acquire");
    await lab.root.locator(".cm-line", { hasText: "13s" }).click();
    await expect(lab.root.locator(".fl-stop.fl-chosen")).toHaveAttribute("data-line", "7");
  });
}

test("wrong words are underlined, and mended in the list or in place", async ({ page }) => {
  const lab = await Timeline.open(page, "zh");
  await paste(lab.text, `${SCENE}甲😀 acqiure\n`.replace("甲😀", '"甲😀"'));
  await expect(underlined(lab)).toHaveText("acqiure");
  await expect(lab.editor).toHaveAttribute("aria-invalid", "true");
  await expect(lab.editor).toHaveAccessibleDescription(/acqiure/);
  const problems = lab.root.locator(".fl-problems");
  await expect(problems).toContainText(WORDS.zh.line);
  await problems.getByRole("button", { name: "acquire" }).click();
  await page.keyboard.type(" L");
  await expect(lab.text).toHaveValue(`${SCENE}"甲😀" acquire L\n`);

  await paste(lab.text, `${SCENE}A relaese\n`);
  await underlined(lab).hover();
  await lab.root.locator(".cm-diagnosticAction").click();
  await expect(lab.text).toHaveValue(`${SCENE}A release\n`);

  await paste(lab.text, `${SCENE}5s 甲 acquire\n4s 甲 release\n`);
  await expect(underlined(lab)).toHaveText("4s");
  await expect(underlined(lab)).toHaveCSS("text-decoration-style", "dotted");
  await expect(lab.editor).toHaveAttribute("aria-invalid", "false");
});

test("a completion says what its word does, and a click takes it", async ({ page }) => {
  const lab = await Timeline.open(page, "zh");
  await paste(lab.text, SCENE);
  await page.keyboard.type("甲 rel");
  await expect(completions(lab)).toHaveText([WORDS.zh.release]);
  await completions(lab).click();
  await expect(lab.text).toHaveValue(`${SCENE}甲 release `);
  await expect(lab.editor).toBeFocused();
});

test("Enter and Tab take a word that was begun. Otherwise Enter starts a line, and Tab leaves the editor", async ({ page }) => {
  const lab = await Timeline.open(page, "en");
  await paste(lab.text, SCENE);
  const marked = completions(lab).and(page.locator("[aria-selected=true]"));
  for (const [typed, key] of [["A acq", "Enter"], ["A rene", "Tab"]] as const) {
    await page.keyboard.type(typed);
    await expect(marked).toHaveCount(1);
    await page.keyboard.press(key);
    await expect(marked).toHaveCount(0);
    await page.keyboard.press("Enter");
  }
  await page.keyboard.type("A ");
  await expect(completions(lab).first()).toContainText("acquire");
  await expect(marked).toHaveCount(0);
  await page.keyboard.press("Tab");
  await expect(lab.editor).not.toBeFocused();
  await expect.poll(async () => (await lab.text.inputValue()).split("\n").slice(2).map((line) => line.trim())).toEqual(["A acquire", "A renew", "A"]);
});

test("no list of completions opens if the reader leaves the editor right after a key", async ({ page }) => {
  const lab = await Timeline.open(page, "en");
  await paste(lab.text, `${SCENE}A re`);
  await lab.editor.evaluate((editor: HTMLElement) =>
    editor.addEventListener("input", () => setTimeout(() => editor.blur()), { once: true }),
  );
  await page.keyboard.type("l");
  await expect(lab.text).toHaveValue(`${SCENE}A rel`);
  // A timer in the page fires after CodeMirror's shorter one, however slow the machine is.
  await page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 200)));
  await expect(lab.editor).not.toBeFocused();
  await expect(completions(lab)).toHaveCount(0);
});

test("Enter after a worker's or a condition's colon indents the next line", async ({ page }) => {
  await page.goto("/en/lab/");
  const lab = new Timeline(page, "en");
  await paste(lab.text, `${SCENE}worker A:`);
  await page.keyboard.type('\nread\nif empty:\nwrite "a"');
  await expect(lab.text).toHaveValue(`${SCENE}worker A:\n  read\n  if empty:\n    write "a"`);
  await expect(lab.root.locator(".fl-problem.fl-error")).toHaveCount(0);
});

test("typing and dragging have one history, also at once after a key", async ({ page }) => {
  const lab = await Timeline.open(page, "en");
  const before = await lab.text.inputValue();
  await lab.field.fill("5");
  await lab.field.press("Enter");
  await expect(lab.editor).toContainText("A pause 5s");
  await putCaretAfter(lab.text, "pause 5s");
  await page.keyboard.type(" # mine");
  await page.keyboard.press("Control+z");
  await expect(lab.text).toHaveValue(before.replace("pause 30s", "pause 5s"));
  await expect(lab.editor).not.toContainText("mine");
  await page.keyboard.press("Control+z");
  await expect(lab.editor).toContainText("A pause 30s");
  await page.keyboard.press("Control+Shift+z");
  await expect(lab.editor).toContainText("A pause 5s");
});

test("an input method composes undisturbed", async ({ page }) => {
  const lab = await Timeline.open(page, "zh");
  await paste(lab.text, SCENE);
  const client = await page.context().newCDPSession(page);
  for (const text of ["j", "ji", "jia"]) {
    await client.send("Input.imeSetComposition", { text, selectionStart: text.length, selectionEnd: text.length });
    await expect(lab.text).toHaveValue(SCENE + text);
    // New colours and underlines don't end the word that is being composed.
    await expect(lab.root.locator("[data-code=missing-action]")).toBeVisible();
  }
  await client.send("Input.insertText", { text: "甲" });
  await expect(lab.text).toHaveValue(`${SCENE}甲`);
  await page.keyboard.type(" acquire");
  await expect(lab.text).toHaveValue(`${SCENE}甲 acquire`);
  await expect(lab.root.locator(".fl-problem")).toHaveCount(0);
  await expect(lab.root.locator(".fl-trace")).toContainText("甲");
  expect(await textBeforeCaret(lab.text)).toBe(`${SCENE}甲 acquire`);
});

test("while somebody types, the picture stays and is right again at the end", async ({ page }) => {
  const lab = await Timeline.open(page, "en");
  const rows = lab.root.locator(".fl-trace tbody tr");
  await paste(lab.text, `${SCENE}0s A acquire\n`);
  const before = await rows.count();
  await page.keyboard.type("1s A wri");
  await expect(lab.root.locator(".fl-svg.fl-old")).toBeVisible();
  await expect(rows).toHaveCount(before);
  await page.keyboard.type('te "x"');
  await expect(lab.root.locator(".fl-svg.fl-old")).toHaveCount(0);
  expect(await rows.count()).toBeGreaterThan(before);
});

for (const [run, shown] of [
  [1, "in the frame of its letter"],
  [100, "a frame after its letter"],
] as const) {
  test(`if the page runs a text in ${run} ms, the picture is drawn ${shown}`, async ({ page }) => {
    await page.goto("/en/lab/");
    const lab = new Timeline(page, "en");
    await paste(lab.text, `${SCENE}0s A acquire\n1s A write "x"`);
    await putCaretAfter(lab.text, '"x');
    // The editor times the page with this clock, so the machine's speed doesn't matter.
    await lab.text.evaluate((field, run) => {
      let now = 0;
      performance.now = () => now;
      field.addEventListener("input", () => {
        now += run;
      });
    }, run);
    await page.keyboard.press("y");
    await expect(lab.text).toHaveValue(/"xy"/);
    await lab.editor.evaluate((editor: HTMLElement) => {
      const noteText = (): void => {
        document.body.dataset["inFrame"] = document.querySelector<HTMLTextAreaElement>("fl-editor textarea")?.value;
      };
      editor.addEventListener("beforeinput", () => requestAnimationFrame(noteText), { once: true });
    });
    await page.keyboard.press("z");
    await expect(page.locator("body")).toHaveAttribute("data-in-frame", run === 1 ? /"xyz"/ : /"xy"/);
    await expect(lab.text).toHaveValue(/"xyz"/);
  });
}

test("a problem leads to its place, in a long text too", async ({ page }) => {
  const lab = await Timeline.open(page, "en");
  await paste(lab.text, `${SCENE}0s A acquire\n${'+1s A write "x"\n'.repeat(300)}1h 甲 pasue 3s\n`);
  await page.keyboard.press("Control+Home");
  await lab.root.getByRole("button", { name: "Line 304" }).click();
  await expect(lab.editor).toBeFocused();
  expect((await textBeforeCaret(lab.text)).endsWith("1h 甲 ")).toBe(true);
  await expect(underlined(lab)).toBeInViewport();
});

test("hostile text stays text in the editor", async ({ page }) => {
  const lab = await Timeline.open(page, "en");
  const evil = ["<img/src=x/onerror=alert(1)> acqiure", "A <b>x</b>", 'lock "></pre><script>'];
  await paste(lab.text, evil.join("\n"));
  await expect(underlined(lab).first()).toBeVisible();
  await expect(lab.root.locator(".cm-line")).toHaveText(evil);
  await expect(page.locator("img, .cm-content script, .cm-content b")).toHaveCount(0);
});

test("what is typed before CodeMirror has come isn't lost, and typing goes on there", async ({ page }) => {
  let arrive = (): void => {};
  const isAllowed = new Promise<void>((resolve) => {
    arrive = resolve;
  });
  await page.route("**/editor-*.js", (route) => isAllowed.then(() => route.continue()));
  await page.goto("/en/lab/");
  const lab = new Timeline(page, "en");
  await lab.text.fill(`${SCENE}A acq`);
  arrive();
  await page.evaluate(() => customElements.whenDefined("fl-editor").then(() => {}));
  await page.keyboard.type("uire");
  await expect(lab.editor).toBeFocused();
  await expect(lab.text).toHaveValue(`${SCENE}A acquire`);
});

test("without constructed style sheets, as in Safari before 16.4, a plain field does the work", async ({ page }) => {
  const loaded: string[] = [];
  page.on("request", (request) => loaded.push(request.url()));
  await page.addInitScript(() => Reflect.deleteProperty(ShadowRoot.prototype, "adoptedStyleSheets"));
  await page.goto("/en/lab/");
  const lab = new Timeline(page, "en");
  await lab.text.fill(`${SCENE}A acqiure\n`);
  await lab.root.locator(".fl-fix button").click();
  await expect(lab.text).toHaveValue(`${SCENE}A acquire\n`);
  await expect(lab.text).toBeFocused();
  expect(loaded.filter((url) => url.includes("/editor-"))).toEqual([]);
});

test("a lesson fetches no editor until its reader opens one", async ({ page }) => {
  const loaded: string[] = [];
  page.on("request", (request) => loaded.push(request.url()));
  await page.goto("/en/02-timeline/");
  await expect(page.locator("[data-awake]").first()).toBeAttached();
  expect(loaded.filter((url) => url.includes("/editor-"))).toEqual([]);
  await new Timeline(page, "en", "seed").openLab();
  expect(loaded.filter((url) => url.includes("/editor-"))).toHaveLength(1);
});

test("SQL completes the script's own tables, columns and values, and has a history of its own", async ({ page }) => {
  await page.goto("/en/lab/sql/");
  const field = page.locator("#sql-text");
  await putCaretAfter(field, "WHERE id = :id;");
  const before = await field.inputValue();
  await page.keyboard.press("Enter");
  for (const [typed, word] of [["UPDATE acc", "account"], [" SET bal", "balance"], [" = :am", ":amount"]] as const) {
    await page.keyboard.type(typed);
    await expect(page.locator(".cm-tooltip-autocomplete [aria-selected=true] .cm-completionLabel")).toHaveText(word);
    await page.keyboard.press("Tab");
  }
  await expect(field).toHaveValue(/UPDATE account +SET balance += :amount/);
  const typed = await field.inputValue();
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(field).not.toHaveValue(typed);
  expect(typed.length).toBeGreaterThan(before.length);
});

test.describe("forced colours", () => {
  test.use({ contextOptions: { forcedColors: "active" } });
  test("underlines survive", async ({ page }) => {
    const lab = await Timeline.open(page, "en");
    await paste(lab.text, `${SCENE}A acqiure`);
    await expect(underlined(lab)).toHaveCSS("text-decoration-line", "underline");
    await expect(underlined(lab)).not.toHaveCSS("text-decoration-color", "rgba(0, 0, 0, 0)");
  });
});
