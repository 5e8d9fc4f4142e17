// A reader's answers to an author's lesson open again, on a site that today's command has built of the same folder.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join, parse } from "node:path";
import { after, before, test } from "node:test";
import { openTab } from "../../web/npm/tests/figure.mjs";
import { imported, launchBrowser } from "../../web/npm/tests/project.mjs";
import { copyOfSamples, fencelab, json, samplesIn } from "./samples.mjs";
import { describeExercises, describeQuestions } from "./shown-answers.mjs";

const { expect } = (await imported("@playwright/test")).default;
const copy = copyOfSamples();

let browser;
before(async () => {
  browser = await launchBrowser();
});
after(() => browser?.close());

/** A tab that gets this folder's files at `http://localhost/`. */
async function tabFor(site) {
  const { tab } = await openTab(browser, { serviceWorkers: "block" });
  await tab.route("http://localhost/**", (route) => {
    const path = join(site, new URL(route.request().url()).pathname.replace(/\/$/, "/index.html"));
    return route.fulfill(existsSync(path) ? { path } : { status: 404 });
  });
  return tab;
}

for (const sample of samplesIn("lesson-storage")) {
  test(sample, async (context) => {
    const { name } = parse(sample);
    const { path, stored, questions, exercises } = json(sample);
    fencelab(copy, `build lessons/${name} --output sites/${name}`, 0);
    const tab = await tabFor(join(copy, "sites", name));
    context.after(async () => {
      await tab.unrouteAll({ behavior: "ignoreErrors" });
      await tab.close();
    });

    await tab.goto("http://localhost/embed.js");
    await tab.evaluate((entries) => void Object.assign(localStorage, entries), stored);
    await tab.goto(`http://localhost${path}?loading=eager`);

    const shown = tab.locator("[data-awake] [data-item]");
    await expect(async () => {
      assert.deepEqual(await shown.evaluateAll(describeQuestions), questions);
      assert.deepEqual(await shown.evaluateAll(describeExercises), exercises);
    }).toPass({ timeout: 30_000 });
  });
}
