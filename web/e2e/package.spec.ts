// A SCORM package has every file that its page may load. The `lms` fixture fails a test on any 404.
import { expect, type Locator } from "@playwright/test";
import { LANGS, unfoldControls } from "./lesson";
import { test } from "./lms";
import { download, ownSite } from "./scorm-package";

// Presses each button, and those that appear by that, once for each label. Returns how many it pressed.
function pressAll(part: Locator): Promise<number> {
  return part.evaluate(async (root) => {
    const pressed = new Set<string>();
    const labelOf = (button: Element): string =>
      `${button.closest("[data-item]")?.getAttribute("data-item")} ${button.ariaLabel ?? button.textContent}`;
    for (;;) {
      // From the end, so that a panel is used before the button above it closes it.
      const buttons = [...root.querySelectorAll<HTMLElement>("button:enabled")].reverse();
      const next = buttons.find((it) => !pressed.has(labelOf(it)));
      if (!next) return pressed.size;
      pressed.add(labelOf(next));
      next.click();
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  });
}

const PACKAGES = {
  "our Chinese": () => "/zh/scorm/02-timeline.zip",
  "an author's English": () => `${ownSite()}/en/scorm/01-first.zip`,
};
for (const [whose, address] of Object.entries(PACKAGES)) {
  test(`every button works in ${whose} package`, async ({ page, lms }) => {
    test.slow();
    lms.files = await download(page, address());
    const frame = await lms.launch(page);
    const figure = frame.locator("main > fencelab-timeline").first();
    await unfoldControls(figure);
    await figure.getByRole("button", { name: /在演练场中打开|Open in the lab/ }).click();
    await expect(figure).toHaveAttribute("data-part", "lab");
    await figure.locator(".fl-break").click();
    await expect(frame.locator(".fl-tried")).toHaveAttribute("data-answer", /safe|broken/);
    await figure.locator(".fl-lab-menu > summary").click();
    const exports = figure.locator(".fl-lab-menu [data-export]:is([data-export=png], :nth-child(n + 6))");
    await expect(exports).toHaveCount(5);
    for (const button of await exports.all()) await Promise.all([page.waitForEvent("download"), button.click()]);
    await frame.locator("fencelab-timeline, fencelab-quiz, fencelab-level").evaluateAll((islands) => {
      return Promise.all(islands.map((it) => (it as unknown as { wake: () => Promise<void> }).wake()));
    });
    for (const choice of await frame.locator("[data-item] fieldset:first-of-type input[type=radio]").elementHandles())
      await choice.dispatchEvent("click");
    expect(await pressAll(frame.locator("main"))).toBeGreaterThan(20);
    await expect(frame.locator("[aria-busy=true], .fl-note-missing, .fl-note-failed, .fl-note-panic")).toHaveCount(0);
  });
}

for (const lang of LANGS) {
  test(`${lang}: each package has all scripts and modules, and its page's data`, async ({ page }) => {
    const worker = await (await page.request.get("/sw.js")).text();
    const site = JSON.parse(worker.slice(worker.indexOf("{"), worker.indexOf(";\n"))) as {
      files: Record<string, string>;
    };
    const allAssets = Object.keys(site.files).filter((name) => name.startsWith("assets/"));
    const common = allAssets.filter((name) => !name.startsWith("assets/sql"));
    expect(common.filter((name) => name.endsWith(".wasm"))).toHaveLength(2);
    const packages = (await (await page.request.get(`/${lang}/teach/`)).text()).match(/scorm\/[\w-]+\.zip/g) ?? [];
    expect(packages.length).toBeGreaterThanOrEqual(8);
    for (const path of packages) {
      const files = await download(page, `/${lang}/${path}`);
      const html = new TextDecoder().decode(files["index.html"]);
      const linked = html.match(/(?<=(src|href)=")[^"#:]+(?=["#])/g) ?? [];
      expect(
        linked.filter((name) => !(name in files)),
        path,
      ).toEqual([]);
      const assets = Object.keys(files).filter((name) => name.startsWith("assets/"));
      expect(assets.sort(), `${path}: only a challenge needs SQLite`).toEqual(
        html.includes('data-kind="challenge"') ? allAssets : common,
      );
    }
  });
}

test("the last lesson's package doesn't promise the review page", async ({ page }) => {
  for (const [lang, promise] of [
    ["en", "review page"],
    ["zh", "复习页"],
  ]) {
    const files = await download(page, `/${lang}/scorm/08-remember.zip`);
    expect(new TextDecoder().decode(files["index.html"])).not.toContain(promise);
  }
});
