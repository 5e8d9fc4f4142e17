// Takes a form of the self-test.
import { expect, type Locator, type Page } from "@playwright/test";
import type { Question } from "../loader/generated";
import { type Item, itemOf } from "./scorm-package";

type Root = Pick<Page, "locator">;

export async function claimsOf(page: Page, form = "self-test"): Promise<Item[]> {
  const response = await page.request.get(`/en/${form}/quiz-claims.json`);
  return ((await response.json()) as { quiz: { items: Question[] } }).quiz.items.map(itemOf);
}

export const currentClaim = (root: Root): Locator => root.locator("[data-awake] .fl-question:visible");

// The option of one of these beliefs, or else the right one.
function optionOf({ choices }: Item, beliefs: string[]): string {
  const believed = choices.find(({ belief }) => beliefs.includes(belief ?? ""));
  return (believed ?? choices.find(({ isMarked }) => isMarked))?.id ?? "";
}

export async function answerClaims(root: Root, claims: Item[], beliefs: string[] = []): Promise<void> {
  for (const claim of claims) {
    const asked = currentClaim(root);
    await expect(asked).toHaveAttribute("data-item", claim.id);
    await asked.locator(`input[value="${optionOf(claim, beliefs)}"]`).check();
    await asked.locator("[name=next]").click();
  }
}

export async function takeTest(page: Page, lang: string, beliefs: string[], form = "self-test"): Promise<void> {
  await page.goto(`/${lang}/${form}/`);
  await answerClaims(page, await claimsOf(page, form), beliefs);
  await expect(page.locator(".fl-result-head")).toBeVisible();
}

export async function watchItFail(root: Root, belief: string): Promise<void> {
  const row = root.locator(`.fl-beliefs > [data-belief=${belief}]`);
  await row.locator(".fl-watch > summary").click();
  await expect(row.locator(".fl-alive > [data-awake]:visible")).toBeInViewport({ ratio: 0.4 });
}
