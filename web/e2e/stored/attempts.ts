// Goes on with an attempt that a release has left in a frame, with a SPLICE host or in an LMS.
import { expect, type FrameLocator, type Locator, type Page } from "@playwright/test";
import type { TestLms, Values } from "../lms";
import { currentClaim } from "../self-test";
import { replaceStored, showQuestion } from "./samples";

export const SCORE = "cmi.core.score.raw";
export const STATUS = "cmi.core.lesson_status";
export const STATE = "cmi.suspend_data";

// An empty option is "I don't know".
export interface GivenAnswer {
  question: string;
  option: string;
}

// Fails unless the self-test asks these very questions, in this order.
export async function goOnWithTest(root: Page | FrameLocator, answers: GivenAnswer[]): Promise<void> {
  for (const { question, option } of answers) {
    const asked = currentClaim(root);
    await expect(asked).toHaveAttribute("data-item", question);
    if (option) await asked.locator(`input[value="${option}"]`).check();
    await asked.locator(option ? "[name=next]" : "[name=skip]").click();
  }
}

export async function choose(root: Page | FrameLocator, question: string, option: string): Promise<Locator> {
  const asked = await showQuestion(root, question);
  await asked.locator(`input[value="${option}"]`).check();
  await asked.locator("button[type=submit]").click();
  await expect(asked.locator("[data-right]").first()).toBeVisible();
  return asked;
}

// An embed's keys name its host, which is example.org in the samples.
export async function storeForHost(
  page: Page,
  entries: Record<string, string>,
  host: string | undefined,
): Promise<void> {
  const { origin } = new URL("/", host);
  await replaceStored(page, JSON.parse(JSON.stringify(entries).replaceAll("https://example.org", origin)));
}

// A page that embeds a whole lesson, and lists its `answer` and `score` events in `heard`.
export function embeddingPage(baseURL: string | undefined, lesson: string): string {
  return `<script src="${baseURL}/embed.js"></script><fencelab-figure lesson="${lesson}" lang="en"></fencelab-figure>
    <script>
      heard = [];
      for (const type of ["answer", "score"]) {
        document.querySelector("fencelab-figure").addEventListener(type, ({ detail }) => heard.push({ type, detail }));
      }
    </script>`;
}

// Only the state, so that the package has to work out the grade and the first answers.
export const stateOnly = (record: Values): Values => ({ [STATE]: record[STATE] ?? "", [STATUS]: "incomplete" });

// The grade, and each first answer without the words after its code.
function reportOf(record: Values): Values {
  const isReported = (name: string): boolean => [SCORE, STATUS].includes(name) || name.startsWith("cmi.interactions.");
  const reported = Object.entries(record).filter(([name]) => isReported(name));
  return Object.fromEntries(reported.map(([name, value]) => [name, value.replace(/: .*/, "")]));
}

export async function expectReport(lms: TestLms, student: string, released: Values): Promise<void> {
  await expect.poll(() => reportOf(lms.records[student] ?? {}), { intervals: [100] }).toEqual(reportOf(released));
}
