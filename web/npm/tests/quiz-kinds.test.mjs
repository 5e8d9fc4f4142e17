// The wiring of predictions, exercises and checkboxes in <fencelab-quiz>. crates/quiz/src/tests/kinds.rs has their rules.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { hasStatus, openTab } from "./figure.mjs";
import { imported, launchBrowser, project } from "./project.mjs";
import { renderersIn } from "./renderers.mjs";
import { read } from "./support.mjs";

const { place } = project();
const { JSDOM } = (await imported("jsdom")).default;
const RENDERERS = await renderersIn(place);

const inside = (name) => read(`tests/cases/blocks/${name}.right.md`).replace(/^~~~.*$/gm, "");
const KINDS = ["predict", "several", "table-and-picture", "exercise"];
const QUIZ = `~~~fencelab-quiz\n${KINDS.map((name) => `## {#${name}}\n${inside(name)}`).join("\n")}\n~~~\n`;

for (const [name, render] of Object.entries(RENDERERS)) {
  test(`${name}: each kind reads without scripts, and gives no answer away`, () => {
    const quiz = JSDOM.fragment(render(QUIZ)).querySelector("fencelab-quiz");
    for (const words of ["12s  A write", "Choose all that are right", "☐", "Goal:", "A pause 3s"])
      assert.ok(quiz.textContent.includes(words), words);
    assert.doesNotMatch(quiz.innerHTML, /\[x]|expect |pause 15s|Any pause|hasn't seen|can only reject/);
    assert.equal(quiz.querySelectorAll("table td").length, 6);
    assert.equal(quiz.querySelector("img[alt^=Two]").getAttribute("src"), "./servers.png");
  });
}

let browser;
before(async () => {
  browser = await launchBrowser();
});
after(() => browser?.close());

test("all kinds share one score, one state and a total", async () => {
  // As a bundler would move it.
  const html = RENDERERS["markdown-it"](QUIZ).replaceAll("./servers.png", "./bundled.svg");
  writeFileSync(join(place, "bundled.svg"), '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"/>');
  writeFileSync(
    join(place, "kinds.html"),
    `<!doctype html><meta charset="utf-8">${html}${html}<script src="node_modules/fencelab/script/quiz.js"></script>
    <script>heard = []; addEventListener("answer", ({ detail }) => heard.push(detail))</script>`,
  );
  const { tab, errors } = await openTab(browser);
  await tab.goto(pathToFileURL(join(place, "kinds.html")).href);
  const [quiz, restored] = [tab.locator("fencelab-quiz").first(), tab.locator("fencelab-quiz").last()];
  const press = (name) => quiz.getByRole("button", { name }).click();
  await hasStatus(quiz, "ready");

  await quiz.locator(".fl-guess-picture:visible .fl-unknown").first().waitFor();
  await quiz.getByRole("radio", { name: "It's rejected" }).check();
  await press("Run it");
  await quiz.locator(".fl-revealing").waitFor();
  await press("Next question");

  await quiz.getByRole("checkbox", { name: "A wrote without" }).check();
  await press("Run it");
  await quiz.getByText("Something that's right is still missing").waitFor();
  await press("Try again");
  for (const name of ["B's value", "A wrote without"]) await quiz.getByRole("checkbox", { name }).check();
  await press("Run it");
  await press("Next question");

  assert.equal(await quiz.getByRole("columnheader").count(), 3);
  assert.match(await quiz.getByRole("img", { name: "Two servers" }).getAttribute("src"), /bundled\.svg$/);
  await quiz.getByRole("radio", { name: "A counter" }).check();
  await press("Check");
  await press("Next question");
  assert.equal(await quiz.locator(".fl-total").textContent(), "");

  await quiz.getByRole("slider").press("End");
  await quiz.getByText("Total: 3 of 4 right.").waitFor();
  const heard = await tab.evaluate("heard");
  assert.deepEqual(
    heard.map(({ kind, correct, option, options }) => [kind, correct, option ?? options]),
    [
      ["predict", false, "a"],
      ["predict", false, ["a"]],
      ["predict", true, ["a", "b"]],
      ["choice", true, "b"],
      ["break", true, undefined],
    ],
  );

  await restored.scrollIntoViewIfNeeded();
  const state = await quiz.evaluate((element) => element.state);
  await restored.evaluate((element, state) => void Object.assign(element, { state }), state);
  await restored.getByText("Total: 3 of 4 right.").waitFor();
  assert.equal(await restored.locator("textarea").inputValue(), heard.at(-1).text);
  assert.equal(await restored.locator("[data-item=several] input:checked").count(), 2);
  await restored.evaluate((element) => element.setAttribute("attempts", "first"));
  await restored.getByText("Total: 2 of 4 right.").waitFor();
  assert.deepEqual(errors, []);
});

const story = (rule) => `lock L  lease 10s
store S  accepts ${rule}
0s   A acquire
1s   A pause 15s
2s   A write "price 90"
11s  B acquire
13s  B write "price 95"
expect A rejected`;

const WITH_BUTTONS = [
  "~~~fencelab-quiz attempts=first\nMake the store stop A.\n",
  "```timeline",
  story("any"),
  "```\n\n```timeline solution",
  story("token > seen"),
  "```\n~~~\n",
].join("\n");

test("a restored exercise whose first button was wrong says that it has no point", async () => {
  const html = RENDERERS.remark(WITH_BUTTONS);
  const file = join(place, "buttons.html");
  writeFileSync(
    file,
    `<!doctype html><meta charset="utf-8">${html}${html}<script src="node_modules/fencelab/script/quiz.js"></script>`,
  );
  const { tab, errors } = await openTab(browser);
  await tab.goto(pathToFileURL(file).href);
  const [quiz, restored] = [tab.locator("fencelab-quiz").first(), tab.locator("fencelab-quiz").last()];
  await quiz.getByRole("button", { name: "skip repeated keys" }).click();
  await quiz.getByText("No point for this one").waitFor();
  await quiz.getByRole("button", { name: "token >" }).click();
  await quiz.locator("[data-right=true]").waitFor();

  const state = await quiz.evaluate((element) => element.state);
  await restored.evaluate((element, state) => void Object.assign(element, { state }), state);
  await restored.locator("[data-right=true]").waitFor();
  assert.match(await restored.locator(".fl-credit").textContent(), /only your first answer counts/);
  assert.equal(await restored.evaluate(({ score }) => score.score), 0);
  assert.deepEqual(errors, []);
});
