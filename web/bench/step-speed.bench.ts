// How long a case takes to show a step on a slow phone.
import { type Locator, test } from "@playwright/test";
import { Table } from "./figures";

const SLOWDOWN = 4;

test.use({ viewport: { width: 390, height: 844 } });

// From the click until the next frame is drawn.
function timeToShow(step: Locator): Promise<number> {
  return step.evaluate(async (item: HTMLElement) => {
    const from = performance.now();
    item.click();
    do {
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    } while (!item.hasAttribute("aria-current"));
    return performance.now() - from;
  });
}

test(`steps of cases, slowed down ${SLOWDOWN} times`, async ({ page }) => {
  const browser = await page.context().newCDPSession(page);
  await browser.send("Emulation.setCPUThrottlingRate", { rate: SLOWDOWN });
  const table = new Table(`a tap on a step, slowed down ${SLOWDOWN} times`);
  for (const lesson of ["02-timeline", "04-checking", "06-limits"]) {
    await page.goto(`/zh/${lesson}/`);
    await page.locator(".covered").evaluateAll((folds) => {
      for (const fold of folds) fold.setAttribute("open", "");
    });
    const times: number[] = [];
    for (const figure of await page.locator(":is(main, .covered) > [data-case][name]").all()) {
      await figure.scrollIntoViewIfNeeded();
      await figure.and(page.locator("[data-awake]")).waitFor();
      // A reader looks first, and meanwhile the next island wakes up.
      await page.waitForTimeout(1_500);
      for (const step of await figure.locator(".fl-case-steps li").all()) times.push(await timeToShow(step));
    }
    table.spread(lesson, times);
  }
  table.print();
});
