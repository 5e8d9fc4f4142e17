// Screen readers: accessible names, announcements, and where the focus goes.
import { expect, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { kinds } from "./kinds";
import { LANGS, Timeline } from "./lesson";

const NAMES = {
  zh: { diagram: "时空图", editor: "可编辑的时间线", end: /[。？]$/ },
  en: { diagram: "Space-time diagram", editor: "A timeline that you can edit", end: /[.?]$/ },
} as const;

// Records all announcements from now on.
async function listen(page: Page): Promise<() => Promise<string[]>> {
  await page.evaluate(() => {
    const spoken: string[] = [];
    Object.assign(window, { spoken });
    for (const region of document.querySelectorAll("[aria-live], [role=status], [role=alert], [role=log]")) {
      const note = (): unknown => spoken.push(region.textContent ?? "");
      new MutationObserver(note).observe(region, { childList: true, characterData: true, subtree: true });
    }
  });
  return () => page.evaluate(() => (window as unknown as { spoken: string[] }).spoken);
}

for (const lang of LANGS) {
  test(`${lang}: the picture is a figure with a name, and each of its events is a whole sentence`, async ({ page }) => {
    const timeline = await Timeline.open(page, lang);
    const { diagram, editor, end } = NAMES[lang];
    await expect(timeline.root.getByRole("group", { name: editor })).toHaveCount(1);
    await expect(timeline.root.getByRole("figure", { name: diagram })).toHaveCount(1);
    await expect(timeline.root.locator("svg").first()).toHaveAttribute("role", "group");
    const rows = await timeline.root.locator(".fl-trace tbody tr td:last-child").allTextContents();
    expect(rows.length).toBeGreaterThan(5);
    for (const sentence of rows) expect(sentence).toMatch(end);
    const stops = timeline.root.locator("svg").first().getByRole("button");
    const names = await stops.evaluateAll((all) => all.map((it) => it.getAttribute("aria-label") ?? ""));
    expect(new Set(names).size, "no two have one name").toBe(names.length);
    for (const sentence of rows) expect(names.filter((name) => name.endsWith(sentence)).length, sentence).toBeGreaterThanOrEqual(1);
    // The elements that describe how to move them exist.
    for (const id of new Set(await stops.evaluateAll((all) => all.map((it) => it.getAttribute("aria-describedby") ?? "")))) {
      await expect(page.locator(`[id="${id}"]`)).not.toBeEmpty();
    }
    // Marks aren't read a second time.
    const read = await timeline.root.locator("svg").first().ariaSnapshot();
    const parts = [...read.matchAll(/^ +- '?(\w+)/gm)].map(([, role]) => role);
    expect(parts.filter((role) => role === "button")).toHaveLength(names.length);
    expect(new Set(parts)).toEqual(new Set(["text", "button", "slider"]));
  });
}

test("one region speaks, politely, and only when the outcome is another", async ({ page }) => {
  const timeline = await Timeline.open(page, "zh");
  // CodeMirror has one of its own, for its completions.
  const regions = timeline.root.locator("[aria-live]:not(.cm-announced)");
  await expect(regions).toHaveCount(1);
  await expect(regions).toHaveAttribute("aria-live", "polite");
  await expect(timeline.root.locator("[role=alert], [role=log], [aria-live=assertive]")).toHaveCount(0);
  const spoken = await listen(page);
  // Selecting stops, moving the playhead, and drags that don't change the outcome announce nothing.
  await timeline.pause.focus();
  for (const key of ["ArrowRight", "ArrowLeft", "Space", "Shift+ArrowLeft", "ArrowLeft", "Enter"]) await page.keyboard.press(key);
  await expect(timeline.text).toHaveValue(/A pause 28.9s/);
  await timeline.showPanel("change");
  await timeline.root.locator(".fl-trace td button").nth(2).click();
  await page.waitForTimeout(1_000);
  expect(await spoken()).toEqual([]);
  // A changed outcome is announced, once.
  await timeline.field.fill("5");
  await timeline.field.press("Enter");
  await expect.poll(spoken).toEqual([timeline.words.inOrder]);
  // An outcome that lasted only for a moment isn't announced.
  await timeline.field.fill("9.5");
  await timeline.field.press("Enter");
  await timeline.field.fill("30");
  await timeline.field.press("Enter");
  await expect.poll(spoken).toEqual([timeline.words.inOrder, timeline.words.refused]);
});

// Runs in the page. Returns a function that says what became of the focus since its last call.
function followFocus(goal: Element): () => "stuck" | "moved" | "there" {
  let before = document.activeElement;
  return () => {
    if (document.activeElement === before) return "stuck";
    before = document.activeElement;
    return before === goal ? "there" : "moved";
  };
}

for (const kind of ["lesson", "lab", "editor"]) {
  test(`${kind}: Tab goes through all of it, and back again`, async ({ page }) => {
    // Several hundred key presses.
    test.slow();
    await kinds("en")[kind]?.(page);
    await page.locator(".skip").focus();
    for (const [key, end] of [
      ["Tab", page.locator("footer.site a, .lab .fl-lab-foot a").last()],
      ["Shift+Tab", page.locator(".skip").first()],
    ] as const) {
      const progress = await end.evaluateHandle(followFocus);
      let isThere = false;
      for (let press = 0; press < 900 && !isThere; press += 1) {
        await page.keyboard.press(key);
        const state = await progress.evaluate((check) => check());
        if (state === "stuck") throw new Error(`${key} ${press}: the focus doesn't move on`);
        isThere = state === "there";
      }
      expect(isThere, `${key} comes to an end`).toBe(true);
    }
  });
}
