// Questions that ask you to change a timeline notice what you do, and no answer moves the page.
import { expect, type Locator, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { question, WORDS } from "./lesson";

const SAID = { goal: "到79s时，B持有锁", todo: "左右拖动B加锁的时刻。", right: "答对了。", back: "这一行要保留", hint: "关键在这里", solve: "看解法", own: "你上次的版本", solution: "这是一种解法。" };

const LESSON = "01-two-executors";
const ANSWER = `fencelab:1:${LESSON}:quiz:during-the-report`;
const saved = (page: Page, key: string): Promise<string | null> => page.evaluate((key) => localStorage.getItem(key), key);
const top = (element: Locator): Promise<number> => element.evaluate((it) => Math.round(it.getBoundingClientRect().top));

test("a question says what is missing, and that it is done, without being asked", async ({ page }) => {
  const asked = await question(page, `/zh/embed/${LESSON}/during-the-report/`, "during-the-report");
  const [text, state] = [asked.getByRole("textbox", { name: WORDS.zh.text }), asked.locator(".fl-so-far strong")];
  await asked.locator("summary").click();
  const start = await text.inputValue();
  await expect(state).toHaveText(SAID.todo);
  await expect(asked.locator(".fl-goals .fl-unmet")).toHaveText(SAID.goal);
  await text.fill(start.replace("40s  A", "41s  A"));
  await expect(asked.getByText(SAID.back)).toBeVisible();
  await expect(asked.locator(".fl-so-far", { hasText: "40s A write" })).toBeVisible();
  expect(await saved(page, ANSWER)).toBeNull();
  await text.fill(start.replace("20s  B", "60s  B"));
  await expect(state).toHaveText(SAID.right);
  await expect(asked.locator("[data-right=true]")).toBeVisible();
  await expect(asked.locator(".fl-unmet")).toHaveCount(0);
  expect(await saved(page, ANSWER)).toContain("60s  B acquire");
  expect(await saved(page, "fencelab:1:card:lasts-until-done")).toMatch(/\t1\t0\tduring-the-report\t1$/);
});

test("after three changes there is a hint, and then a solution that can be undone", async ({ page }) => {
  const asked = await question(page, `/zh/embed/${LESSON}/during-the-report/`, "during-the-report");
  const [text, hint] = [asked.getByRole("textbox", { name: WORDS.zh.text }), asked.getByText(SAID.hint)];
  await asked.locator("summary").click();
  const start = await text.inputValue();
  await page.clock.install();
  for (const time of ["30s", "40s", "50s"]) {
    await expect(hint).toBeHidden();
    await text.fill(start.replace("20s  B", `${time}  B`) + "# mine");
    await page.clock.runFor(1_500);
  }
  await expect(hint).toBeVisible();
  await expect(asked.locator("mark")).toHaveText("20s");
  await asked.getByRole("button", { name: SAID.solve }).click();
  await expect(asked.locator(".fl-so-far strong")).toHaveText(SAID.solution);
  await expect(text).toHaveValue(/60s {2}B acquire/);
  expect(await saved(page, "fencelab:1:card:lasts-until-done")).toMatch(/\t0\t0\tduring-the-report\t0$/);
  await asked.getByRole("button", { name: SAID.own }).click();
  await expect(text).toHaveValue(/50s {2}B acquire/);
});

test("success is noticed during a drag, and nothing moves under the hand", async ({ page }) => {
  const asked = await question(page, `/en/embed/${LESSON}/outlast-the-delay/`, "outlast-the-delay");
  const grip = asked.locator("[data-handle=pause-end] .fl-thumb");
  await grip.scrollIntoViewIfNeeded();
  const [before, box] = [await top(asked), await grip.boundingBox()];
  if (!box) throw new Error("it is not drawn");
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + 600, box.y, { steps: 8 });
  await expect(asked.locator("[data-right=true]")).toBeVisible();
  expect([await top(asked), (await grip.boundingBox())?.y]).toEqual([before, box.y]);
  await page.mouse.up();
});

test("a finger moves a pause by any part of its bar, and so do the arrow keys", async ({ browser }) => {
  const page = await browser.newPage({ hasTouch: true, viewport: { width: 390, height: 844 } });
  const asked = await question(page, "/en/embed/04-checking/into-the-gap/", "into-the-gap");
  const [bar, slider] = [asked.locator(".fl-pause rect"), asked.getByRole("slider", { name: "Drag A's pause." })];
  await bar.evaluate((it) => it.scrollIntoView({ block: "center" }));
  const box = await bar.boundingBox();
  if (!box) throw new Error("it is not drawn");
  const screen = await page.context().newCDPSession(page);
  const at = (x: number) => [{ x: box.x + 4 + x, y: box.y + 4 }];
  await screen.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: at(0) });
  await screen.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: at(box.width / 2) });
  await screen.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await expect(slider).toHaveAttribute("aria-valuenow", "4000");
  for (let count = 0; count < 4; count++) await slider.press("ArrowRight");
  await expect(asked.locator("[data-right=true]")).toBeVisible();
  await page.close();
});

test("a fix that only works in this order doesn't count, chosen or typed", async ({ page }) => {
  const asked = await question(page, "/en/embed/02-timeline/right-at-every-moment/", "right-at-every-moment");
  const [text, result] = [asked.getByRole("textbox"), asked.locator(".fl-so-far")];
  await asked.getByRole("button", { name: "B waits" }).press("Enter");
  await expect(result).toContainText("Not enough. If A's write comes a little later");
  await asked.locator("summary").click();
  await asked.getByRole("button", { name: "Reset" }).click();
  await text.fill(`${await text.inputValue()}12s  A crash 5s`);
  await expect(result).toContainText("doesn't count. This exercise only grades");
  await text.fill("lock L\nA pasue 3s");
  await expect(result).toContainText("Line 2");
  expect(await saved(page, "fencelab:1:02-timeline:quiz:right-at-every-moment")).toBeNull();
});

test("removing the fault doesn't count, unless an earlier release accepted it", async ({ page }) => {
  const open = (): Promise<Locator> => question(page, "/en/embed/05-scope/after-the-backup/", "after-the-backup");
  const asked = await open();
  await asked.locator("summary").click();
  const text = (await asked.getByRole("textbox").inputValue()).replace("18s  Db restore", "");
  await asked.getByRole("textbox").fill(text);
  await expect((await open()).locator(".fl-so-far")).toHaveText("That doesn't count. This exercise only grades the changes that it offers.");
  await page.evaluate((text) => localStorage.setItem("fencelab:1:05-scope:quiz:after-the-backup", `${text}\t`), text);
  await expect((await open()).locator("[data-right=true]")).toBeVisible();
});

test("a larger change counts too, and the smaller one is told", async ({ page }) => {
  const asked = await question(page, `/en/embed/${LESSON}/outlast-the-delay/`, "outlast-the-delay");
  const text = asked.getByRole("textbox", { name: "The timeline as text" });
  await asked.locator("summary").click();
  const start = await text.inputValue();
  await text.fill(start.replace("pause 12s", "pause 50s") + '90s  A pause 1s\n');
  await expect(asked.locator(".fl-why:visible")).toContainText("There's a smaller change");
});

test("an answer that was saved earlier is there, and isn't counted again", async ({ page }) => {
  await page.goto("/en/");
  await page.evaluate(([answer, lesson]) => {
    const text = 'lock L  lease 60s\nstore S  accepts any\n\n0s   A acquire\n61s  B acquire\n40s  A write "half"\n80s  A write "report"\n';
    localStorage.setItem(answer as string, `${text}\t2`);
    localStorage.setItem(`fencelab:1:${lesson}:during-the-report`, text);
  }, [ANSWER, LESSON]);
  const asked = await question(page, `/en/embed/${LESSON}/during-the-report/`, "during-the-report");
  await expect(asked.locator("[data-right=true]")).toBeVisible();
  expect(await saved(page, "fencelab:1:card:lasts-until-done")).toBeNull();
  expect(await saved(page, ANSWER)).toMatch(/\t2$/);
});

test("a wrong option is a wrong answer, and the right one after it a guess", async ({ page }) => {
  const asked = await question(page, "/en/embed/02-timeline/right-at-every-moment/", "right-at-every-moment");
  await page.evaluate('heard = []; addEventListener("fencelab-answer", (event) => heard.push(event.detail.correct))');
  for (const name of ["B waits", "The database compares", "B waits"]) await asked.getByRole("button", { name }).click();
  expect(await page.evaluate("heard")).toEqual([false, true]);
  expect(await saved(page, "fencelab:1:card:consensus-excludes")).toMatch(/\t0\t0\tright-at-every-moment\t0$/);
});

for (const viewport of [{ width: 390, height: 844 }, { width: 1280, height: 800 }]) {
  test(`on a window of ${viewport.width} px, choosing moves nothing, and the result comes into view`, async ({ page }) => {
    await page.setViewportSize(viewport);
    const kinds = [["02-timeline", "asked-first"], ["06-limits", "idempotent-heater"], ["04-checking", "which-zero"], ["03-token", "upside-down"]];
    for (const [lesson, item] of kinds) {
      const asked = await question(page, `/en/embed/${lesson}/${item}/`, item as string);
      const click = async (control: Locator): Promise<void> => {
        await control.scrollIntoViewIfNeeded();
        const places = [asked, control, asked.locator(".fl-buttons")];
        const before = await Promise.all(places.map(top));
        await control.click();
        expect(await Promise.all(places.map(top)), item).toEqual(before);
      };
      const steps = await asked.locator(".fl-step").all();
      for (const step of steps) await click(step);
      if (steps.length === 0) await click(asked.locator(".fl-choices input").first());
      await asked.locator("button[type=submit]").scrollIntoViewIfNeeded();
      const before = await top(asked);
      await asked.locator("button[type=submit]").click();
      const feedback = asked.locator("[data-right]");
      await expect(feedback).toBeInViewport({ ratio: 0.99 });
      if (steps.length === 0) {
        await expect(asked.locator(".fl-choice.fl-on")).toBeInViewport({ ratio: 0.99 });
        await expect(asked.locator(".fl-alive .fl-figure")).toBeInViewport({ ratio: 0.99 });
        continue;
      }
      // The page scrolls only as far as the feedback needs.
      const below = await feedback.evaluate((it) => innerHeight - it.getBoundingClientRect().bottom);
      if (below > 32) expect(await top(asked), item).toBe(before);
    }
  });

  test(`on a window of ${viewport.width} px, a quiz that wakes up leaves the question in its place`, async ({ page }) => {
    await page.setViewportSize(viewport);
    let load = (): void => {};
    const held = new Promise<void>((resolve) => (load = resolve));
    await page.route("**/*.wasm", async (route) => {
      await held;
      await route.continue();
    });
    await page.goto(`/en/${LESSON}/`);
    const asked = page.locator("[data-item=slow-supplier]");
    await asked.evaluate((it) => scrollBy(0, it.getBoundingClientRect().top - 200));
    load();
    await expect(page.locator("fencelab-quiz", { has: asked })).toHaveAttribute("data-awake");
    expect(Math.abs((await top(asked)) - 200)).toBeLessThan(3);
  });
}
