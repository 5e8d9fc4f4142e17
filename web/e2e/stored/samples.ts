// Gives the site what a release has stored, and reads what the reader sees of it.
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, type FrameLocator, type Locator, type Page } from "@playwright/test";
import { turnTo } from "../lesson";

export interface Answer {
  question: string;
  right: boolean;
  choice?: string;
  steps?: string[];
  text?: string;
}

// The questions in b0b87db's answers that a new attempt is still asked. The others have only their own pages.
export const ON_THE_PAGE = new Set(["asleep", "close", "clock"]);

// The checker of c7b2835c accepted this script for `sql-price`. A stored win stays a win, so no test checks it again.
export const WON_WITH =
  "UPDATE product SET price = :price WHERE id = :id;\nUPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token;";

export const samplePath = (name: string): string =>
  fileURLToPath(new URL(`../../../tests/stored/${name}`, import.meta.url));

// The names of a folder's samples, such as `progress/b0b87db.json`. An empty folder fails.
export function samplesIn(folder: string): string[] {
  const names = readdirSync(samplePath(folder)).sort();
  if (names.length === 0) throw new Error(`${folder} has no sample`);
  return names.map((name) => `${folder}/${name}`);
}

export const stored = (page: Page): Promise<object> => page.evaluate(() => ({ ...localStorage }));

export async function store(page: Page, entries: Record<string, string>): Promise<void> {
  await page.goto("/en/glossary/");
  await page.evaluate((entries) => void Object.assign(localStorage, entries), entries);
}

// Leaves the page first, since that may store something.
export async function replaceStored(page: Page, entries: Record<string, string>): Promise<void> {
  await page.goto("/embed.js");
  await page.evaluate((entries) => {
    localStorage.clear();
    Object.assign(localStorage, entries);
  }, entries);
}

export async function wake(island: Locator): Promise<void> {
  // A started attempt may replace the island with one that has its own questions.
  await expect(async () => {
    await island.scrollIntoViewIfNeeded();
    await expect(island).toHaveAttribute("data-awake", { timeout: 1_000 });
  }).toPass({ timeout: 20_000 });
}

export async function wakeLevel(page: Page | FrameLocator): Promise<Locator> {
  await wake(page.locator("fencelab-level"));
  return page.locator(".fl-level");
}

export async function wakeChallenge(page: Page | FrameLocator): Promise<Locator> {
  await wake(page.locator("fencelab-level"));
  return page.locator(".fl-challenge");
}

export async function showQuestion(root: Page | FrameLocator, id: string): Promise<Locator> {
  await wake(root.locator(`fencelab-quiz:has([data-item="${id}"])`));
  const asked = root.locator(`[data-item="${id}"]`);
  await turnTo(asked);
  return asked;
}

export async function expectAnswers(page: Page | FrameLocator, given: Answer[]): Promise<void> {
  for (const { question, right, choice, steps = [], text } of given) {
    const asked = await showQuestion(page, question);
    await expect(asked.locator(`[data-right=${right}]`)).toBeVisible();
    if (choice) await expect(asked.locator(".fl-choices input:checked")).toHaveValue(choice);
    if (text) await expect(asked.locator("textarea")).toHaveValue(text);
    for (const [index, step] of steps.entries()) {
      await expect(asked.locator(`.fl-step[value="${step}"] .fl-step-number`)).toHaveText(String(index + 1));
    }
  }
}

export function spliceHost(address: string, state: object): string {
  return `<script>
    onmessage = ({ data: { subject, message_id }, source }) => subject === "SPLICE.getState" &&
      source.postMessage({ subject: "SPLICE.getState.response", message_id, state: ${JSON.stringify(state)} }, "*");
  </script><iframe width="1000" height="850" src="${address}"></iframe>`;
}

export interface HostEvent {
  type: string;
  detail: object | null;
}

// The fields of the released events. An event may gain others.
const EVENT_FIELDS = ["lesson", "question", "kind", "correct", "confidence", "option", "belief", "score"];

// As text, so that the order of the fields counts.
function describeEvent({ type, detail }: HostEvent): string {
  const fields = Object.entries(detail ?? {}).filter(([name]) => EVENT_FIELDS.includes(name));
  return `${type} ${JSON.stringify(Object.fromEntries(fields))}`;
}

// The host's page lists its events in `heard`.
export async function expectHeard(page: Page, released: HostEvent[]): Promise<void> {
  const heard = async (): Promise<string[]> => (await page.evaluate<HostEvent[]>("heard")).map(describeEvent);
  await expect.poll(heard).toEqual(released.map(describeEvent));
}

// The beliefs that a self-test's result or the review page names, in any order.
export async function expectBeliefs(root: Page | FrameLocator, beliefs: string[]): Promise<void> {
  const rows = root.locator("[data-awake] [data-ideas=held] > [data-belief]:has([data-stated-by])");
  const named = (): Promise<unknown[]> => rows.evaluateAll((all) => all.map((row) => row.dataset["belief"]).sort());
  await expect.poll(named).toEqual([...beliefs].sort());
}
