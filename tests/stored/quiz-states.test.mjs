// Stored quiz blocks keep their questions, and each stored `state` of `<fencelab-quiz>` keeps its answers and its score.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join, parse } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { hasStatus, openTab } from "../../web/npm/tests/figure.mjs";
import { launchBrowser, project } from "../../web/npm/tests/project.mjs";
import { renderersIn } from "../../web/npm/tests/renderers.mjs";
import { json, samplesIn, text } from "./samples.mjs";
import { describeExercises, describeQuestions } from "./shown-answers.mjs";

const { place } = project();
const { remark } = await renderersIn(place);
const samples = samplesIn("quiz-states").flatMap((file) => {
  return json(file).map((sample) => ({ ...sample, block: `quiz-blocks/${parse(file).name}/${sample.block}` }));
});

let browser;
before(async () => {
  browser = await launchBrowser();
});
after(() => browser?.close());

for (const { title, block, state, score, questions, exercises = [] } of samples) {
  test(`${block}, ${title}`, async (context) => {
    const html = remark(text(block), { strict: true, lang: "en" });
    const page = join(place, "page.html");
    writeFileSync(
      page,
      `<!doctype html><meta charset="utf-8">${html}<script src="node_modules/fencelab/script/quiz.js"></script>`,
    );
    const { tab, errors } = await openTab(browser);
    context.after(() => tab.close());
    await tab.goto(pathToFileURL(page).href);

    const quiz = tab.locator("fencelab-quiz");
    await quiz.evaluate((element, stored) => void Object.assign(element, { state: stored }), state);
    await hasStatus(quiz, "ready");
    assert.deepEqual(await quiz.evaluate((element) => element.score), score);
    assert.deepEqual(await quiz.locator("[data-item]").evaluateAll(describeQuestions), questions);
    assert.deepEqual(await quiz.locator("[data-item]").evaluateAll(describeExercises), exercises);
    assert.deepEqual(errors, []);
  });
}
