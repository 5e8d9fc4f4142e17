// Cases: steps beside a timeline, and beside two connections.
import { expect, type Locator, type Page } from "@playwright/test";
import { test } from "./course";
import { question } from "./lesson";

async function open(page: Page, path: string, name: string): Promise<Locator> {
  await page.goto(path);
  const figure = page.locator(`[data-case][name=${name}]`);
  await figure.scrollIntoViewIfNeeded();
  await expect(figure).toHaveAttribute("data-awake");
  return figure;
}

const stepsOf = (figure: Locator): Locator => figure.locator(".fl-case-steps li");
const press = (figure: Locator, name: string): Promise<void> =>
  figure.getByRole("button", { name, exact: true }).click();

for (const path of ["/en/02-timeline/", "/en/embed/02-timeline/case-asking/"]) {
  test(`${path}: a tap and the keys show a step, and restore the story after a drag`, async ({ page }) => {
    const figure = await open(page, path, "asking");
    const numbers = figure.locator(".fl-case-numbers text");
    await expect(numbers).toHaveText(["1", "2", "3", "4"]);
    const list = await stepsOf(figure).first().boundingBox();
    const picture = await figure.locator(".fl-svg").boundingBox();
    expect(picture?.x, "the steps stand beside the picture").toBeGreaterThan((list?.x ?? NaN) + (list?.width ?? NaN));

    await press(figure, "Show step 3");
    await expect(numbers).toHaveText(["1", "2", "3"]);
    await expect(figure.locator(".fl-value")).toHaveText(["price 95"]);
    await expect(figure.getByRole("status")).toContainText("B gets the lock, and writes 95.");
    await expect(figure.locator("[data-outcome]")).toBeEmpty();
    await page.keyboard.press("ArrowDown");
    await expect(stepsOf(figure).last()).toHaveAttribute("aria-current", "step");
    await expect(figure.locator("[data-outcome]")).toHaveAttribute("data-impact", "harm");

    await figure.getByRole("slider").press("Home");
    await expect(figure.locator("[data-outdated]")).toHaveCount(2);
    await expect(numbers).toHaveText(["1", "2"]);
    await stepsOf(figure).last().click();
    await expect(figure.locator("[data-outdated]")).toHaveCount(0);
    await expect(figure.locator("[data-outcome]")).toHaveAttribute("data-impact", "harm");
  });
}

test("a case keeps its height when it wakes up", async ({ page }) => {
  const figure = await open(page, "/en/questions/commit/", "story");
  const live = await figure.locator(".fl-fig").boundingBox();
  await page.route(/\.wasm$/, () => {});
  await page.reload();
  expect((await figure.locator(".fl-still").boundingBox())?.height).toBe(live?.height);
});

test("a drag goes on when numbers leave the picture", async ({ page }) => {
  const figure = await open(page, "/en/02-timeline/", "seed");
  await figure.getByRole("slider").locator(".fl-reach").hover();
  await page.mouse.down();
  await page.mouse.move(0, 400, { steps: 20 });
  await expect(figure.locator(".fl-case-numbers text")).toHaveText(["1"]);
  await expect(figure.locator("[data-outcome]")).toHaveAttribute("data-outcome", "in-order");
});

test("an order in which the old holder gets the new one rejected isn't green", async ({ page }) => {
  const figure = await open(page, "/en/03-token/#stamp", "stamp");
  await press(figure, "Reset");
  for (const worker of "BABA") await press(figure, `Run as ${worker}`);
  await expect(figure.locator(".fl-result > [data-impact=risk]")).toContainText("An earlier holder");
});

test("a name that only the fix has is translated, too", async ({ page }) => {
  const figure = await open(page, "/zh/06-limits/#payments", "provider");
  await figure.getByRole("radio", { name: "经过代理" }).check();
  await expect(figure.locator(".fl-names-part")).toContainText("代理");
});

test("on a phone, a step and its picture are in view together, and nothing moves", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const figure = await open(page, "/zh/02-timeline/", "seed");
  const height = (await figure.boundingBox())?.height;
  await stepsOf(figure)
    .first()
    .evaluate((step) => step.scrollIntoView({ block: "end" }));
  await stepsOf(figure).first().click();
  for (const part of [".fl-svg", "li[aria-current]"])
    await expect(figure.locator(part)).toBeInViewport({ ratio: 0.99 });

  await figure.locator(".fl-foot").evaluate((foot) => foot.scrollIntoView({ block: "end" }));
  await press(figure, "下一步");
  await expect(figure.locator("[data-shown]")).toContainText("B就拿到了锁");
  for (const part of [".fl-svg", "[data-shown]"]) await expect(figure.locator(part)).toBeInViewport({ ratio: 0.99 });
  expect((await figure.boundingBox())?.height).toBe(height);
});

test("the steps of a guess wait for it, except on paper", async ({ page }) => {
  const guess = await question(page, "/en/02-timeline/", "close");
  const step = page.locator(".fl-case-text:visible", { hasText: "its 90 gets in" });
  await expect(step).toHaveCount(0);
  await page.emulateMedia({ media: "print" });
  await expect(step).toHaveCount(1);
  await page.emulateMedia({ media: "screen" });
  await guess.locator(".fl-skip").click();
  await step.click();
  await expect(guess.locator(".fl-case-numbers text")).toHaveText(["1", "2"]);
});

test("a reader schedules two connections without SQLite, and the checker agrees", async ({ page }) => {
  const requested: string[] = [];
  page.on("request", (request) => requested.push(request.url()));
  const figure = await open(page, "/en/04-checking/", "select-first");
  const sentence = figure.locator(".fl-result > p");
  await expect(sentence).toHaveAttribute("data-impact", "harm");
  await press(figure, "Show step 3");
  await expect(figure.locator(".fl-rows:visible strong")).toHaveText(["7", "95", "42"]);
  await expect(figure.locator(".fl-rows:visible s")).toHaveText(["100", "40"]);

  await press(figure, "Undo");
  await press(figure, "Run as A");
  await expect(figure.locator("[data-outdated]")).toHaveCount(2);
  await press(figure, "Run as B");
  await expect(sentence).toHaveText("In the end, price is 95 and fence is 42.");

  await press(figure, "Reset");
  await figure.getByRole("button", { name: "Run as B" }).focus();
  for (const count of [1, 2, 3]) {
    await page.keyboard.press("Enter");
    await expect(figure.locator("[data-kind=ran][data-colour='1']:visible")).toHaveCount(count);
  }
  expect(requested.filter((address) => /assets\/sql.*\.wasm/.test(address))).toEqual([]);

  await figure.getByRole("radio", { name: "one UPDATE" }).check();
  await press(figure, "Edit");
  await expect(page.locator("fencelab-sql textarea")).toHaveValue(/AND fence < :token;\n$/);
  await page.locator("[name=check]").click();
  await expect(page.locator(".fl-tried")).toHaveAttribute("data-answer", "safe");
});

test("a lock in a row denies B until the lease has expired", async ({ page }) => {
  const figure = await open(page, "/en/embed/03-token/case-take-lock/", "take-lock");
  await press(figure, "Show step 1");
  await press(figure, "Run as B");
  await expect(figure.locator(".fl-rows:visible strong")).toHaveText(["7", "41", "10"]);
  for (const name of ["Undo", "Let the lease expire", "Run as B"]) await press(figure, name);
  await expect(figure.locator(".fl-rows:visible strong")).toHaveText(["7", "42", "21"]);
});

for (const place of ["a lesson", "a frame"]) {
  test(`in ${place}, a shorter order stays in view, and nothing scrolls`, async ({ page, course, baseURL }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    const address = `${baseURL}/en/embed/06-limits/case-raise-first/`;
    const figure =
      place === "a lesson"
        ? await open(page, "/en/06-limits/#raising", "raise-first")
        : (await course.open(`<iframe width="370" height="2400" src="${address}"></iframe>`)).locator("[data-awake]");
    await figure.locator(".fl-foot").evaluate((foot) => foot.scrollIntoView({ block: "end" }));
    await expect(figure.locator(".fl-heads")).not.toBeInViewport();
    const scrolled = await page.evaluate("scrollY");

    await press(figure, "Reset");
    await expect(figure.locator(".fl-heads:visible")).toBeInViewport();
    await expect(figure.getByRole("button", { name: "Run as A" })).toBeInViewport();
    await expect(figure.getByRole("button", { name: "Undo" })).toBeInViewport();
    expect(await page.evaluate("scrollY")).toBe(scrolled);
  });
}
