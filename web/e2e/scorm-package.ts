// Unpacks a SCORM package, and answers its questions.
import { expect, type Locator, type Page } from "@playwright/test";
import { unzipSync } from "fflate";
import type { Choice, Key, Question } from "../loader/generated";
import { turnTo } from "./lesson";
import { type Level, solve } from "./level";

export type Files = Record<string, Uint8Array>;

export interface Item {
  id: string;
  solution: string;
  // Where only a run decides, no option is marked as right.
  choices: (Choice & { isMarked: boolean })[];
  level?: Level;
}

const TYPES: Record<string, string> = {
  html: "text/html",
  js: "text/javascript",
  css: "text/css",
  json: "application/json",
  wasm: "application/wasm",
};
export const typeOf = (name: string): string => TYPES[name.split(".").at(-1) ?? ""] ?? "text/plain";

export async function download(page: Page, address: string): Promise<Files> {
  const response = await page.request.get(address);
  expect(response.ok(), address).toBe(true);
  return unzipSync(new Uint8Array(await response.body()));
}

export function itemOf(question: Question): Item {
  const solution = "change" in question.kind ? question.kind.change.solution : "";
  return { id: question.id, solution, choices: choicesOf(question) };
}

function choicesOf({ kind }: Question): Item["choices"] {
  const isMarked = (key: Key): boolean => ("confirmed" in key ? key.confirmed.is_right : "marked" in key && key.marked);
  if ("claim" in kind) return kind.claim.options.map(({ choice, is_right }) => ({ ...choice, isMarked: is_right }));
  return "choose" in kind ? kind.choose.options.map(({ choice, key }) => ({ ...choice, isMarked: isMarked(key) })) : [];
}

function allItems(files: Files): Item[] {
  const quizzes = Object.entries(files).filter(([name]) => name.startsWith("quiz-"));
  const items = quizzes.flatMap(([, data]) =>
    (JSON.parse(Buffer.from(data).toString()) as { quiz: { items: Question[] } }).quiz.items.map(itemOf),
  );
  for (const [name, data] of Object.entries(files).filter(([name]) => name.startsWith("level-"))) {
    const { level } = JSON.parse(Buffer.from(data).toString()) as { level: Level };
    items.push({ id: name.replace(".json", ""), solution: "", choices: [], level });
  }
  return items;
}

// The questions on the lesson's page, and then its level.
export function itemsOf(files: Files): Item[] {
  const page = Buffer.from(files["index.html"] ?? []).toString();
  return allItems(files).filter(({ id }) => page.includes(`data-item="${id}"`));
}

// A question or a level, also one that the lesson's page no longer shows.
export function questionIn(files: Files, id: string): Item {
  const item = allItems(files).find((item) => item.id === id);
  if (!item) throw new Error(`the package doesn't have ${id}`);
  return item;
}

// Answers until it's right.
export async function answer(question: Locator, item: Item): Promise<void> {
  if (item.level) return solve(question, item.level);
  await turnTo(question);
  if (item.choices.length === 0) {
    await question.locator("summary").click();
    await question.getByRole("textbox").fill(item.solution);
  }
  const key = item.choices.find((choice) => choice.isMarked);
  for (const { id } of key ? [key] : item.choices) {
    await question.locator(`input[value="${id}"]`).check();
    await question.getByRole("button", { name: "Check", exact: true }).click();
    await expect(question.locator("[data-right]").first()).toBeVisible();
    if ((await question.locator("[data-right=true]").count()) > 0) return;
    await question.getByRole("button", { name: "Try again" }).click();
  }
  await expect(question.locator("[data-right=true]")).toBeVisible();
}

// The site that `fencelab build` makes of an author's first lesson.
export function ownSite(): string {
  const address = process.env["FENCELAB_OWN_URL"];
  if (address === undefined) throw new Error("FENCELAB_OWN_URL is missing: cargo xtask test --only browser sets it");
  return address.replace(/\/$/, "");
}
