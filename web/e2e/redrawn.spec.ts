// The diagram, the trace and the verdicts change only what differs, so nothing of an earlier text may stay in them.
import { readFileSync } from "node:fs";
import { expect, type Locator } from "@playwright/test";
import { paste } from "./editor";
import { test } from "./fixtures";

const fixture = (name: string): string =>
  readFileSync(new URL(`../../tests/timelines/ok/${name}.tl`, import.meta.url), "utf8");

// All that doesn't depend on which stop is selected.
const PARTS = ["bars", "requests", "dots", "notes", "answers", "harm", "water"]
  .map((part) => `.fl-${part}-part`)
  .concat(".fl-trace tbody", ".fl-verdicts");

// A line for each element. The order of attributes depends on when they were set.
function elements(lab: Locator): Promise<string[]> {
  return lab.locator(PARTS.map((part) => `${part} *`).join()).evaluateAll((all) =>
    all.map((it) => {
      const attributes = [...it.attributes].map(({ name, value }) => `${name}=${value}`).sort();
      return [it.parentElement?.localName, it.localName, ...attributes, it.childElementCount || it.textContent].join(
        " ",
      );
    }),
  );
}

test("after a change, the editor shows what it shows when it opens with that text", async ({ page, context }) => {
  const fresh = await context.newPage();
  const [lab, opened] = [page.locator("fencelab-timeline[name=lab]"), fresh.locator("fencelab-timeline[name=lab]")];
  await page.goto("/en/lab/");
  await lab.locator(".fl-panels [value=change]").click();
  const seed = fixture("seed");
  for (const text of [
    seed,
    seed.replace("pause 30s", "pause 2s"),
    fixture("acquire-copied"),
    fixture("absent"),
    seed,
  ]) {
    await paste(lab.locator("textarea"), text);
    // It opens with the reader's own version.
    await expect.poll(() => page.evaluate(() => Object.values(localStorage))).toContain(text);
    await fresh.goto("/en/lab/");
    await expect(opened.locator("textarea")).toHaveValue(text);
    await expect(async () => expect(await elements(lab)).toEqual(await elements(opened))).toPass();
    expect((await elements(lab)).length).toBeGreaterThan(100);
    // Without a text of its own, the tab opens with the latest one again.
    await fresh.evaluate(() => sessionStorage.clear());
    await fresh.goto("about:blank");
  }
});
