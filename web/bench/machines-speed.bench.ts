// How long a tap on the three machines takes on a slow phone, as the story grows.
import { type Locator, test } from "@playwright/test";
import { Table } from "./figures";

const SLOWDOWN = 4;
const TAPS = 500;
const TAPS_IN_ROW = 100;
const ROUND = ["A acquire", "A pause", "expire", "B acquire", "B write", "A wake", "A write", "B release", "wait"];

test.use({ viewport: { width: 390, height: 844 } });

// From each click until the frame with its sentence is drawn.
function timesOfTaps(island: Locator): Promise<number[]> {
  const selectors = ROUND.map((tap) =>
    tap.replace(/^(?:(\w) )?(\w+)$/, (_, worker, name) =>
      worker ? `[aria-label=${worker}] [name=${name}]` : `[name=${name}]`,
    ),
  );
  return island.evaluate(
    async (root, { selectors, count }) => {
      const sentence = (): string | null | undefined => root.querySelector(".fl-machine-sentence")?.textContent;
      const nextFrame = (): Promise<unknown> =>
        new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      const times: number[] = [];
      for (let tap = 0; tap < count; tap += 1) {
        const button = root.querySelector<HTMLElement>(`${selectors[tap % selectors.length]}:not([aria-disabled])`);
        if (!button) throw new Error(`tap ${tap} isn't allowed`);
        const before = sentence();
        // Asked for first, so that it ends before the work that a tap leaves for after its frame.
        const frame = nextFrame();
        const from = performance.now();
        button.click();
        await frame;
        while (sentence() === before) await nextFrame();
        times.push(performance.now() - from);
        // No finger is faster, and what a tap leaves for later has to be done by then.
        await new Promise((resolve) => setTimeout(resolve, 100));
      }
      return times;
    },
    { selectors, count: TAPS },
  );
}

for (const [place, address, element] of [
  ["lesson 2", "/zh/02-timeline/#by-hand", "fencelab-machines"],
  ["the lab", "/zh/lab/#start=blank", "fencelab-timeline"],
] as const) {
  test(`taps in ${place}, slowed down ${SLOWDOWN} times`, async ({ page }) => {
    test.setTimeout(600_000);
    await page.goto(address);
    const island = page.locator(`${element}[data-awake]`);
    await island.waitFor();
    await page.waitForTimeout(1_500);
    const browser = await page.context().newCDPSession(page);
    await browser.send("Emulation.setCPUThrottlingRate", { rate: SLOWDOWN });

    const times = await timesOfTaps(island);
    const table = new Table(`a tap on the machines in ${place}, slowed down ${SLOWDOWN} times`);
    for (let from = 0; from < TAPS; from += TAPS_IN_ROW) {
      table.spread(`taps ${from + 1} to ${from + TAPS_IN_ROW}`, times.slice(from, from + TAPS_IN_ROW));
    }
    table.print();
  });
}
