// Every figure that other sites can embed: it fits a phone, and with `?verdict=hidden` nothing tells its outcome.
import { expect, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { LANGS, type Lang } from "./lesson";
import { sampleIn } from "./sample";
import published from "../../tests/stored/figures/64b823dc.json" with { type: "json" };

// Questions that take the outcome for granted: they ask for its reason, or for what would have prevented it.
const TELLING: Record<Lang, RegExp> = {
  zh: /为什么|凭什么|什么原因|还是覆盖|拒绝了|被拒绝的是|怎样(才|让|只|保住|不让)|靠什么|拦住了|如果不检查/,
  en: /\bWhy\b|\b[Ww]hat (stops|keeps|lets|makes)\b|still overwrites|\brejects\b|[Ww]ho is rejected|Which \w+ (lets|saves)|would happen/,
};

// Labels that say how a request went. The rule's own name, "rejects older tokens", doesn't.
const REFUSAL: Record<Lang, RegExp> = {
  zh: /失败|没拿到锁|不做任务|拒绝(?!过时|更小)/,
  en: /fails|denied|skips job|rejected|is lost/,
};

// A prediction becomes one of the other figures.
const FIGURES = Object.keys(published).filter((name) => !name.includes("/predict-"));

// Puts each figure in turn on one page for frames, since opening a page for each would take minutes.
async function eachFigure(
  page: Page,
  lang: Lang,
  names: string[],
  options: string,
  check: (name: string) => Promise<void>,
): Promise<void> {
  await page.goto(`/${lang}/embed/02-timeline/seed/${options}`);
  for (const name of names) {
    const html = await (await page.request.get(`/${lang}/embed/${name}/`)).text();
    const props = /<script type="application\/json">(.*?)<\/script>/s.exec(html)?.[1] ?? "";
    await page.locator("fencelab-timeline").evaluate(async (old, props) => {
      const figure = document.createElement("fencelab-timeline");
      figure.dataset["props"] = props;
      old.replaceWith(figure);
      await new Promise((resolve) => figure.addEventListener("fencelab-shown", resolve));
    }, props);
    await check(name);
  }
}

for (const lang of LANGS) {
  test(`${lang}: with the verdict hidden, no question, label or slider tells the outcome`, async ({ page }) => {
    test.setTimeout(200_000);
    await eachFigure(page, lang, FIGURES, "?verdict=hidden", async (name) => {
      const { question, outcome, spoken, labels } = await page.locator(".fl-fig").evaluate((figure) => ({
        question: figure.querySelector(".fl-do")?.textContent ?? "",
        outcome: figure.querySelector("[data-outcome]")?.textContent ?? "",
        labels: [...figure.querySelectorAll("text")]
          .filter((text) => text.getBoundingClientRect().width > 0)
          .map((text) => text.textContent),
        spoken: figure.querySelector("[role=slider]")?.getAttribute("aria-valuetext") ?? "",
      }));
      expect.soft(question, name).not.toMatch(TELLING[lang]);
      expect.soft(labels.join("\n"), name).not.toMatch(REFUSAL[lang]);
      expect.soft(spoken.toLowerCase(), name).not.toContain(outcome.toLowerCase());
    });
    // The title of this lesson says that the write is stopped.
    await expect(page.locator(".from")).toHaveText("Fencelab", { useInnerText: true });
    await expect(page).toHaveTitle("Fencelab");
    await expect(page.locator(".fl-break")).toHaveCSS("display", "none");
  });

  test(`${lang}: every embedded figure fits on a phone`, async ({ page }) => {
    test.setTimeout(200_000);
    await page.setViewportSize({ width: 390, height: 844 });
    await eachFigure(page, lang, sampleIn(lang, FIGURES), "", async (name) => {
      const { height, isInside } = await page.locator("fencelab-timeline").evaluate((figure) => ({
        height: figure.getBoundingClientRect().height,
        isInside: figure.scrollWidth <= figure.clientWidth + 1,
      }));
      expect.soft(height, name).toBeLessThanOrEqual(844);
      expect.soft(isInside, name).toBe(true);
    });
  });
}

test("the manual's example has a pause to drag, as it has in its lesson", async ({ page }) => {
  await page.goto("/en/embed/02-timeline/seed/");
  const outcome = page.locator("[data-outcome]");
  await expect(outcome).toHaveAttribute("data-outcome", "late-refused");
  await page.getByRole("slider", { name: "Length of A's pause" }).press("Home");
  await expect(outcome).toHaveAttribute("data-outcome", "in-order");
  await expect(page.getByRole("radio")).toHaveCount(2);
  await expect(page.locator(".fl-case-steps"), "a published embed keeps its size").toHaveCount(0);

  await page.goto("/en/02-timeline/");
  const inLesson = page.locator("fencelab-timeline[name=seed]");
  await inLesson.scrollIntoViewIfNeeded();
  await expect(inLesson).toHaveAttribute("data-awake");
  await expect(inLesson.getByRole("slider")).toHaveCount(1);
});
