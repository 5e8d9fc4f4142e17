// The wiring of predictions, exercises and checkboxes in <fencelab-quiz>. crates/quiz/src/tests/kinds.rs has their rules.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { hasStatus, LATE, openTab } from "./figure.mjs";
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

/** Opens a page that has these Markdown blocks, and the script that starts them. */
const pageWith = async (name, markdown, lang = "en") => {
  const file = join(place, `${name}.html`);
  const script = '<script src="node_modules/fencelab/script/quiz.js"></script>';
  writeFileSync(
    file,
    `<!doctype html><html lang="${lang}"><meta charset="utf-8">${RENDERERS.remark(markdown)}${script}`,
  );
  const { tab } = await openTab(browser);
  await tab.goto(pathToFileURL(file).href);
  return tab;
};

test("an option about those above stays last, and `order=written` keeps them all in place", async () => {
  const options = ["Pause", "Network", "Disk", "Clock"];
  const ordersOf = async (name, attributes, last) => {
    const list = [...options.map((option) => `- [ ] ${option}`), `- [x] ${last}`].join("\n");
    const quiz = (seed) => `~~~fencelab-quiz id=q${seed} seed=${seed} ${attributes}\nWhy?\n\n${list}\n~~~\n`;
    const tab = await pageWith(name, [1, 2, 3, 4].map(quiz).join("\n"));
    const orders = new Set();
    for (const element of await tab.locator("fencelab-quiz").all()) {
      await element.scrollIntoViewIfNeeded();
      await hasStatus(element, "ready");
      const shown = await element.locator(".fl-choice").allInnerTexts();
      assert.equal(shown.at(-1).trim(), last);
      orders.add(shown.map((option) => option.trim()).join());
    }
    return [...orders];
  };
  assert.ok((await ordersOf("above", "", "All of the above")).length > 1);
  assert.ok((await ordersOf("above-zh", "", "以上都是")).length > 1);
  assert.deepEqual(await ordersOf("written", "order=written", "Cache"), [[...options, "Cache"].join()]);
});

test("a prediction shows its title and its notes only after the answer", async () => {
  const timeline = `title "Spoiling title"\nlock L  lease 10s\nstore S  accepts token >= seen\n0s A acquire
1s A pause 15s note "spoiling note"\n11s B acquire\n13s B write "bob"\n16s A write "ann"`;
  const options = "- [x] It's rejected. `expect A rejected`\n- [ ] It's accepted. `expect A accepted`";
  const markdown = `~~~fencelab-quiz\nAnd A's write?\n\n\`\`\`timeline\n${timeline}\n\`\`\`\n\n${options}\n~~~\n`;
  assert.doesNotMatch(JSDOM.fragment(RENDERERS.remark(markdown)).textContent, /spoiling/i);

  const quiz = (await pageWith("spoilers", markdown)).locator("fencelab-quiz");
  await quiz.locator(".fl-guess-picture:visible .fl-unknown").first().waitFor();
  assert.equal(
    await quiz
      .getByText(/spoiling/i)
      .filter({ visible: true })
      .count(),
    0,
  );
  await quiz.getByRole("radio", { name: "It's rejected" }).check();
  await quiz.getByRole("button", { name: "Run it" }).click();
  await quiz.getByText("spoiling note").filter({ visible: true }).first().waitFor();
});

test("a figure has its page's language", async () => {
  const tab = await pageWith("chinese", `\`\`\`timeline\n${LATE}\n\`\`\``, "zh-CN");
  const figure = tab.locator("fencelab-timeline");
  await hasStatus(figure, "ready");
  assert.match(await figure.locator(".fl-result").innerText(), /覆盖/);
});
