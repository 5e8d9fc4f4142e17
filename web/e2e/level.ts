// Opens levels, and plays them with their buttons.
import { expect, type Locator, type Page } from "@playwright/test";
import { readdirSync } from "node:fs";

export interface Version {
  id: string;
  verdict: "safe" | "broken" | "idle";
  schedule: string;
  program: string;
  listings: { language: string; code: string; helpers: string }[];
}

export interface Level {
  id: string;
  versions: [Version, ...Version[]];
}

export const LEVELS = readdirSync(new URL("../../lessons/levels/", import.meta.url)).flatMap((name) => /^\d+-(.+)\.toml$/.exec(name)?.[1] ?? []);

export async function openLevel(page: Page, lang: string, id: string, hash = ""): Promise<{ root: Locator; level: Level }> {
  const address = `/${lang}/levels/${id}/`;
  await page.goto(address + hash);
  await expect(page.locator("fencelab-level")).toHaveAttribute("data-awake");
  const data = /<script type="application\/json">(.*?)<\/script>/.exec(await (await page.request.get(address)).text())?.[1];
  return { root: page.locator(".fl-level"), level: (JSON.parse(data ?? "") as { level: Level }).level };
}

export const actions = (schedule: string): string[] => schedule.match(/[rq]?./g) ?? [];

export const press = (root: Locator, name: string): Promise<void> => root.locator(`button[name=${name}]`).click();

export async function play(root: Locator, schedule: string): Promise<void> {
  for (const action of actions(schedule)) await root.locator(`button[value="${action}"]`).click();
}

// Without a wrong answer.
export async function solve(root: Locator, { versions }: Level): Promise<void> {
  await root.scrollIntoViewIfNeeded();
  const fix = versions.find((it) => it.verdict === "safe");
  await press(root, fix?.id ? "reject" : "approve");
  if (fix?.id) {
    await play(root, versions[0].schedule);
    await press(root, "fix");
    await root.locator(`[name=patch][value=${fix.id}]`).click();
  }
  await expect(root.locator("[data-right=true]")).toBeVisible();
}
