// How long <fencelab-quiz> takes from a block's text to a quiz that works, with the blocks of the manual's page on quiz blocks.
import { test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { Table } from "./figures";

const PACKAGE = new URL("../../target/npm/fencelab/", import.meta.url);
const ROUNDS = 7;

const manual = readFileSync(new URL("../../docs/quiz-blocks.md", import.meta.url), "utf8");
const found = (pattern: RegExp): string => pattern.exec(manual)?.[1] ?? "";
const claim = found(/~~~fencelab-quiz\n(.*?)~~~/s);
const BLOCKS = {
  "a timeline": claim,
  "a timeline with its fix": `${claim}\n${found(/````markdown\n(```diff.*?)````/s)}`,
  "a program": found(/^ {2}<script type="text\/markdown">(.*?)<\/script>/ms),
};

function timeUntilReady(text: string): Promise<number> {
  const start = performance.now();
  const quiz = document.body.appendChild(document.createElement("fencelab-quiz"));
  quiz.setAttribute("text", text);
  return new Promise((resolve, reject) => {
    quiz.addEventListener("fencelab-ready", () => resolve(performance.now() - start));
    quiz.addEventListener("fencelab-failed", () => reject(new Error(`a mistake in ${text}`)));
  });
}

test("a quiz checks its block", async ({ browser }) => {
  const table = new Table("From a block to a quiz that works");
  for (const [name, text] of Object.entries(BLOCKS)) {
    const first = [];
    const later = [];
    for (let round = 0; round < ROUNDS; round += 1) {
      const page = await browser.newPage();
      await page.addScriptTag({ path: fileURLToPath(new URL("script/quiz.js", PACKAGE)) });
      first.push(await page.evaluate(timeUntilReady, text));
      later.push(await page.evaluate(timeUntilReady, text));
      await page.close();
    }
    table.spread(`${name}, with compiling`, first);
    table.spread(`${name}, as a second quiz`, later);
  }
  table.print();
});
