// Narrow windows and long names: nothing is lost or pushed aside. `every-page` checks everything else.
import { expect } from "@playwright/test";
import { paste } from "./editor";
import { test } from "./fixtures";
import { kinds } from "./kinds";
import { LANGS, resize, Timeline } from "./lesson";
import { controls, covered, crowded, small } from "./room";

for (const lang of LANGS) {
  test(`${lang}: no control is lost in a narrow window, and each can be clicked there`, async ({ page }) => {
    for (const kind of ["front", "lesson"]) {
      await page.setViewportSize({ width: 1100, height: 900 });
      await kinds(lang)[kind]?.(page);
      // One of the header's links moves into its menu.
      const menu = page.locator("header .menu > summary");
      await menu.click();
      const all = await page.evaluate(controls);
      expect(all.length).toBeGreaterThan(20);
      await page.setViewportSize({ width: 320, height: 640 });
      await expect.poll(() => page.evaluate(controls), kind).toEqual(all);
      await menu.click();
      expect(await page.evaluate(covered), kind).toEqual([]);
    }
  });

  test(`${lang}: a narrow lab has each control in one of its panels`, async ({ page }) => {
    await kinds(lang)["editor"]?.(page);
    // The header's menu leads to the same pages as its tabs.
    const tabs = (await page.locator(".tabs a").allTextContents()).map((name) => `A ${name}`);
    const all = (await page.evaluate(controls)).filter((it) => !tabs.includes(it));
    expect(all.length).toBeGreaterThan(20);
    await resize(page, 320, 640);
    const found: string[] = [];
    for (const panel of ["change", "text"] as const) {
      await new Timeline(page, lang).showPanel(panel);
      found.push(...(await page.evaluate(controls)));
      expect(await page.evaluate(covered), panel).toEqual([]);
    }
    expect(found).toEqual(expect.arrayContaining(all));
  });
}

test("names and values as long as the language allows push nothing aside", async ({ page }) => {
  const [long, value] = ["x".repeat(64), "v".repeat(64)];
  for (const width of [320, 1100]) {
    await page.setViewportSize({ width, height: 700 });
    await page.goto("/en/lab/");
    const lab = new Timeline(page, "en");
    await expect(lab.editor).toBeAttached();
    await paste(lab.text, `lock L${long.slice(1)}\nstore S${long.slice(1)} accepts token > seen\nA${long.slice(1)} acquire\n1s A${long.slice(1)} write "${value}"\n`);
    const over = () => page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
    await lab.showPanel("machines");
    await expect(lab.root.locator(".fl-machine-store")).toContainText(value);
    expect(await over(), `the machines at ${width}`).toBeLessThanOrEqual(0);
    await lab.show("more");
    await expect(lab.root.locator(".fl-number").first()).toBeVisible();
    expect(await over(), `at ${width}`).toBeLessThanOrEqual(0);
  }
});

test("each way of looking finds what is put in its way", async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto("/en/glossary/");
  expect(await page.evaluate(crowded, false)).toEqual([]);
  expect(await page.evaluate(covered)).toEqual([]);
  await page.evaluate(() => {
    const add = (tag: string, text: string, style: Partial<CSSStyleDeclaration>): void => {
      const it = document.createElement(tag);
      it.textContent = text;
      Object.assign(it.style, style);
      document.querySelector("main")?.append(it);
    };
    add("button", "hidden below", { position: "relative", display: "block", width: "100px", height: "40px" });
    add("div", "", { position: "relative", width: "100px", height: "40px", marginTop: "-40px", background: "red" });
    add("p", "much too wide", { width: "500px" });
    add("p", "cut off in the middle of a word", { width: "60px", overflow: "hidden", whiteSpace: "nowrap" });
    add("button", "x", { padding: "0", width: "10px", height: "10px" });
  });
  const found = (await page.evaluate(crowded, false)).join("\n");
  for (const fault of ["wide, and its window 320", "“much too wide” sticks out", "is cut off", "runs out of its button"]) expect(found).toContain(fault);
  expect(await page.evaluate(covered)).toEqual(["BUTTON hidden below"]);
  expect((await page.evaluate(small)).filter((it) => it.startsWith("button"))).toEqual(["button. “x” is 10 × 10"]);
  expect(await page.evaluate(controls)).toContain("BUTTON x");
});
