// <fencelab-quiz>, and what the plugins make of its block. crates/quiz/src/tests/ has the rules of the block itself.
import assert from "node:assert/strict";
import { symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { DARK_PAPER, example, hasStatus, LATE, openTab, shortenPause, showsOutcome } from "./figure.mjs";
import { BROWSER, imported, launchBrowser, output, project, tool } from "./project.mjs";
import { renderersIn } from "./renderers.mjs";
import { read, root } from "./support.mjs";

const { place } = project();
const { JSDOM } = (await imported("jsdom")).default;
const MarkdownIt = (await imported("markdown-it")).default;
const RENDERERS = await renderersIn(place);

const WITH_FIX = example("~~~fencelab-quiz").replace(/~~~\n$/, `\n${example("```diff")}~~~\n`);
const WRONG_KEY = read("tests/cases/quizzes/renewed.wrong.md");
const TWO = read("tests/cases/quizzes/two-questions.right.md");
const HOSTILE = `~~~fencelab-quiz
<img src=x onerror=alert(1)> {{ 1 + 1 }} [run](javascript:alert(1)) [**read**](https://example.org/)

- [x] </fencelab-quiz><script>alert(1)</script>
- [ ] Other
~~~
`;

for (const [name, render] of Object.entries(RENDERERS)) {
  test(`${name}: a quiz reads without scripts, and doesn't give its answer away`, (context) => {
    const warn = context.mock.method(console, "warn", () => {});
    const html = render(WITH_FIX.replace("quiz\n", "quiz id=week7 attempts=first title=x\n"), { strict: true });
    const quiz = JSDOM.fragment(html).querySelector("fencelab-quiz#week7[attempts=first]:not([lang], [title])");
    for (const words of ["Is your colleague right?", "    save(price)", "“We've just", "Yes. A has ten", "No. However"])
      assert.ok(quiz.textContent.includes(words), words);
    assert.match(warn.mock.calls[0].arguments[0], /^post\.md:1: `title` has no effect/);
    assert.doesNotMatch(quiz.innerHTML, /\[x]|A pause fits|Only the database|renew-first|token|acquire/);
    assert.match(JSDOM.fragment(render(TWO)).textContent, /同事说得对吗.*不对。读完以后.*第2题/s);
  });

  test(`${name}: a mistake has its line, and fails the build unless \`strict\` is false`, (context) => {
    const warn = context.mock.method(console, "warn", () => {});
    const page = JSDOM.fragment(render(WRONG_KEY, { strict: false }));
    assert.match(page.querySelector("[role=note]").textContent, /^Line 10 of this quiz: .*says yes/);
    assert.equal(page.querySelector("fencelab-quiz, pre:not([role=note] pre)"), null);
    assert.match(page.querySelector("[role=note] pre").textContent, /A pause/, "the failing order");
    assert.doesNotMatch(page.textContent, /- \[ \]/);
    assert.match(warn.mock.calls[0].arguments[0], /^post\.md:15: .*says yes/);

    assert.throws(() => render(WRONG_KEY, { strict: true }), /post\.md:15: .*says yes/);
    assert.throws(() => render(WRONG_KEY), /post\.md:15: .*says yes/);
  });

  test(`${name}: a quiz right after a byte order mark is found`, () => {
    const page = JSDOM.fragment(render("\uFEFF~~~fencelab-quiz\nWho?\n\n- [x] A\n- [ ] B\n~~~\n"));
    assert.ok(page.querySelector("fencelab-quiz"));
  });

  test(`${name}: an author's HTML stays text`, (context) => {
    context.mock.method(console, "warn", () => {});
    const page = JSDOM.fragment(render(HOSTILE));
    assert.equal(page.querySelector("img, script"), null);
    assert.deepEqual(
      [...page.querySelectorAll("a")].map((link) => link.href),
      ["https://example.org/"],
    );
    assert.ok(page.textContent.includes("<img src=x onerror=alert(1)> {{ 1 + 1 }} run read"));
  });
}

test("markdown-it counts the lines of front matter that VitePress has taken off", async () => {
  const plugin = (await import(pathToFileURL(join(place, "node_modules/fencelab/markdown-it.js")))).default;
  const md = new MarkdownIt();
  const render = md.render.bind(md);
  md.render = (source, env) => render(Object.assign(env, { content: source.split("---\n")[2] }).content, env);
  md.use(plugin, { strict: true });
  assert.throws(() => md.render(`---\ntitle: Week 7\n---\n${WRONG_KEY}`, {}), /:18: /);
});

test("its types have the element, its events and its properties", () => {
  const source = `import { startCodeBlocks } from "fencelab/quiz";
    const quiz = document.createElement("fencelab-quiz");
    quiz.state = localStorage.getItem("quiz");
    quiz.addEventListener("score", ({ detail }) => detail.complete && localStorage.setItem("quiz", quiz.state));
    quiz.addEventListener("answer", ({ detail }) => detail.belief?.length);
    quiz.addEventListener("fencelab-failed", ({ detail }) => detail.reason);
    // @ts-expect-error a page can't set a score
    quiz.score = undefined;
    void startCodeBlocks(document.body);`;
  const files = ["quiz.mts", "quiz.cts"];
  for (const file of files) writeFileSync(join(place, file), source);
  output(tool("web/e2e", "tsc"), ["--noEmit", "--strict", "--types", "", "--module", "nodenext", ...files], place);
});

test("the manual's Playwright test passes on the manual's page", () => {
  writeFileSync(join(place, "quiz.html"), example('<fencelab-quiz id="week7"'));
  writeFileSync(join(place, "quiz.spec.mjs"), example("// quiz.spec.mjs"));
  writeFileSync(
    join(place, "playwright.config.mjs"),
    `export default ${JSON.stringify({ use: { launchOptions: BROWSER } })}`,
  );
  symlinkSync(join(root, "web/e2e/node_modules/@playwright"), join(place, "node_modules/@playwright"));
  assert.match(output(tool("web/e2e", "playwright"), ["test"], place), /1 passed/);
});

let browser;
before(async () => {
  browser = await launchBrowser();
});
after(() => browser?.close());

const SCRIPT = '<script src="node_modules/fencelab/script/quiz.js"></script>';
const LISTEN = `<script>
  heard = [];
  for (const type of ["answer", "score", "fencelab-failed"]) addEventListener(type, ({ detail }) => heard.push(detail));
</script>`;

/** Opens a page that may request nothing but its scripts. `expected` matches the warnings that it may have. */
const open = async (context, html, expected = /^$/) => {
  const file = join(place, "page.html");
  writeFileSync(file, `<!doctype html><meta charset="utf-8">${LISTEN}${html}`);
  const { tab, errors } = await openTab(browser);
  tab.on("request", (request) => /(page\.html|\.js)$/.test(request.url()) || errors.push(request.url()));
  context.after(async () => {
    await tab.close();
    assert.deepEqual(
      errors.filter((error) => !expected.test(error)),
      [],
    );
  });
  await tab.goto(pathToFileURL(file).href);
  return { tab, quizzes: tab.locator("fencelab-quiz"), heard: () => tab.evaluate("heard.splice(0)") };
};

const answer = async (quiz, option, button = "Check") => {
  await quiz.locator(`input[value=${option}]:visible`).check();
  await quiz.getByRole("button", { name: button }).click();
};

const set = async (quiz, properties) => {
  await quiz.evaluate((element, all) => void Object.assign(element, all), properties);
  await hasStatus(quiz, "ready");
};

const order = (quiz) => quiz.locator("input").evaluateAll((inputs) => inputs.map((input) => input.value).join(""));

test("a wrong answer names its belief, fails, and holds with the fix, in the page's font and theme", async (context) => {
  const page = '<body style="font-family: serif; color: #eee; background: #111">';
  const { tab, quizzes: quiz, heard } = await open(context, `${page}${RENDERERS.remark(WITH_FIX)}${SCRIPT}`);
  await hasStatus(quiz, "ready");
  assert.equal(await quiz.locator("svg").count(), 0);
  const look = (part) =>
    `${getComputedStyle(part).fontFamily} ${getComputedStyle(part.closest(".fl-page")).backgroundColor}`;
  assert.equal(await quiz.locator(".fl-says").evaluate(look), `serif ${DARK_PAPER}`);

  await answer(quiz, "a");
  assert.deepEqual(await heard(), [
    { lesson: "", question: "q1", kind: "choice", correct: false, confidence: "", option: "a", belief: "renew-first" },
    { score: 0, questions: 1, answered: 1, complete: true },
  ]);
  await quiz.getByText("renewed my lock, so I'm safe").waitFor();
  await showsOutcome(quiz, "overwritten");
  await quiz.getByRole("button", { name: "With the fix" }).click();
  assert.match(await quiz.locator("[data-outcome=late-refused]").innerText(), /never over B's price/);

  await quiz.getByRole("button", { name: "Try again" }).click();
  await answer(quiz, "b");
  assert.equal((await heard())[1].score, 1);
  await quiz.evaluate((element) => element.setAttribute("attempts", "first"));
  assert.equal(await quiz.evaluate((element) => element.score.score), 0);
  assert.equal(await tab.evaluate("localStorage.length + sessionStorage.length"), 0);
});

test("a state brings an attempt back without an event, and a seed fixes the order", async (context) => {
  const html = `<html lang="zh">${RENDERERS["markdown-it"](TWO + TWO)}${SCRIPT}`;
  const { quizzes, heard } = await open(context, html, /这不是测验给出的state/);
  const [first, second] = [quizzes.first(), quizzes.last()];
  await answer(first, "b", "检查");
  const { state, score } = await first.evaluate(({ state, score }) => ({ state, score }));
  assert.deepEqual(score, { score: 0.5, questions: 2, answered: 1, complete: false });
  assert.equal(await second.evaluate((quiz) => quiz.score.answered), 0);
  await heard();

  await set(second, { state });
  await set(second, { state: "{not one" });
  await second.locator("[data-item=who-tells]").waitFor();
  assert.deepEqual(await second.evaluate((quiz) => quiz.score), score);
  assert.equal(await order(second), await order(first));
  assert.deepEqual(await heard(), []);

  const orders = [];
  for (const seed of ["1", "2", "3", "1"]) {
    await second.evaluate((quiz, value) => quiz.setAttribute("seed", value), seed);
    await hasStatus(second, "ready");
    orders.push(await order(second));
  }
  assert.ok(orders[0] === orders[3] && new Set(orders).size > 1, orders.join());

  await set(first, { state: null });
  await set(second, { text: "Another?\n- [x] A\n- [ ] B" });
  assert.deepEqual(await quizzes.evaluateAll((all) => all.map((quiz) => quiz.score.answered)), [0, 0]);
});

// Version 1 of `state`. Pages have stored such texts, so this one never changes.
const STORED =
  '{"version":1,"seed":"x","answers":[{"question":"counter","option":"a","firstCorrect":false,"everCorrect":true}]}';

test("a stored state opens, also if it's set before the script has run", async (context) => {
  const early = `<script>document.querySelector("fencelab-quiz").state = ${JSON.stringify(STORED)}</script>`;
  const { quizzes: quiz } = await open(context, RENDERERS.remark(TWO) + early + SCRIPT);
  await hasStatus(quiz, "ready");
  assert.deepEqual(await quiz.evaluate(({ state, score }) => [state, score.score]), [STORED, 0.5]);
  assert.equal(await quiz.locator("[data-item=counter]").getAttribute("data-chosen"), "wrong");
});

const PICK = "Who tells the holder?\n- [ ] The lock\n- [x] Nobody\n- [ ] The store";

test("a restored answer shows and scores by the key that's there, and only for its own question", async (context) => {
  const { quizzes: quiz } = await open(context, `<fencelab-quiz>${PICK}</fencelab-quiz>${SCRIPT}`);
  await answer(quiz, "b");
  const state = await quiz.evaluate((element) => element.state);
  for (const [text, chosen, score] of [
    ["Who tells the holder?\n- [x] The lock\n- [ ] Nobody\n- [ ] The store", "wrong", 0],
    ["Who tells\nthe holder?\n- [x] Nobody\n- [ ] The store\n- [ ] The lock", "right", 1],
    [PICK.replace("the holder", "the store"), null, 0],
  ]) {
    await set(quiz, { state: null });
    await set(quiz, { text, state });
    assert.equal(await quiz.locator("[data-item]").getAttribute("data-chosen"), chosen, text);
    assert.deepEqual(await quiz.evaluate(({ score }) => [score.score, score.answered]), [score, chosen ? 1 : 0], text);
  }
});

test("with the released manual's script, a second tab doesn't replace a wrong first answer", async (context) => {
  const reader = await browser.newContext();
  context.after(() => reader.close());
  const html = read("tests/documented/pages/quiz.html");
  await reader.route("http://localhost/**", (route) => {
    const { pathname } = new URL(route.request().url());
    return route.fulfill(
      pathname.endsWith(".js") ? { path: join(place, pathname) } : { contentType: "text/html", body: html },
    );
  });
  const quizAt = async (path) => {
    const tab = await reader.newPage();
    await tab.goto(`http://localhost/${path}`);
    await hasStatus(tab.locator("fencelab-quiz"), "ready");
    return tab.locator("fencelab-quiz");
  };
  const [first, second, otherPage] = [
    await quizAt("quiz.html"),
    await quizAt("quiz.html?ref=mail"),
    await quizAt("other.html"),
  ];

  await answer(first, "safe");
  await second.getByRole("button", { name: "Try again" }).click();
  await answer(second, "expires");
  await second.getByText("No point for this one").waitFor();
  for (const quiz of [first, second, await quizAt("quiz.html")])
    assert.deepEqual(await quiz.evaluate(({ score }) => [score.score, score.answered]), [0, 1]);
  assert.equal(await otherPage.evaluate(({ score }) => score.answered), 0);
});

test("a misspelt `attempts` is a mistake, except in an attempt that the page restores", async (context) => {
  const restore = `<script>
    addEventListener("fencelab-ready", ({ target }) => target.id && (target.state = ${JSON.stringify(STORED)}));
  </script>`;
  const quiz = (id) => RENDERERS.remark(TWO).replace("<fencelab-quiz", `$& ${id} attempts="frist"`);
  const { quizzes } = await open(context, restore + quiz("id=begun") + quiz("") + SCRIPT, /doesn't know attempts/);
  await quizzes.first().locator("[data-chosen]").waitFor({ state: "attached" });
  assert.equal(await quizzes.first().evaluate(({ score }) => score.score), 0.5);
  await quizzes.last().scrollIntoViewIfNeeded();
  await hasStatus(quizzes.last(), "failed");
  assert.match(await quizzes.last().locator(".fl-mistake").textContent(), /Write attempts="first"/);
});

test("code blocks start when the page asks, also beside the element's own script", async (context) => {
  const plain = new MarkdownIt().render(
    `${WRONG_KEY}\n${HOSTILE}\n\`\`\`timeline\n${LATE}\n\`\`\`\n\`\`\`sh\nls\n\`\`\``,
  );
  const material = '<pre class="fencelab-quiz"><code>Who?\n- [x] A\n- [ ] B</code></pre>';
  const html = `${SCRIPT.replace("quiz.js", "element.js")}${SCRIPT}${plain}${material}`;
  const { tab, quizzes, heard } = await open(context, html, /shown as plain text/);
  assert.equal(await quizzes.count(), 0);
  await tab.addScriptTag({ content: example("startCodeBlocks();") });

  await showsOutcome(tab.locator("fencelab-timeline"), "overwritten");
  await hasStatus(quizzes.first(), "failed");
  assert.match((await heard())[0].message, /^Line 10 of this quiz: .*says yes/);
  await answer(quizzes.nth(1), "a");
  assert.equal(await quizzes.nth(1).locator("img, a:not([href^=https])").count(), 0);
  await answer(quizzes.last(), "a");
  assert.deepEqual(await tab.locator("body > pre").allInnerTexts(), ["ls\n"]);
});

test("a block that's pasted with its fences works, and has the attributes of its first line", async (context) => {
  const quiz = `<fencelab-quiz seed="own">\n  ~~~fencelab-quiz id=w7 attempts=first seed=1\n${PICK}\n~~~\n</fencelab-quiz>`;
  const figure = `<fencelab-timeline>\n\`\`\`timeline ask="How long?"\n${LATE}\n\`\`\`\n</fencelab-timeline>`;
  const { tab } = await open(context, quiz + figure + SCRIPT);
  const pasted = tab.locator("#w7[attempts=first][seed=own]");
  await answer(pasted, "b");
  await tab.getByText("How long?", { exact: true }).waitFor();
  await shortenPause(tab.locator("fencelab-timeline"));

  await set(pasted, { state: null });
  await pasted.evaluate((element, text) => Object.assign(element, { text }), PICK);
  await hasStatus(tab.locator("fencelab-quiz:not([id], [attempts])"), "ready");
});

test("a text that the browser has read as HTML is refused", async (context) => {
  const { quizzes: quiz, heard } = await open(
    context,
    `<fencelab-quiz>List<String>?\n- [x] A\n- [ ] B</fencelab-quiz>${SCRIPT}`,
  );
  await hasStatus(quiz, "failed");
  assert.match((await heard())[0].message, /text\/markdown/);
});

test("the keyboard answers, no arrow key turns the page, and paper has all questions without an answer", async (context) => {
  const turns =
    '<script>document.addEventListener("keydown", ({ key }) => key.startsWith("Arrow") && heard.push(key))</script>';
  const { tab, quizzes: quiz, heard } = await open(context, RENDERERS.remark(TWO) + SCRIPT + turns);
  await quiz.locator("input").first().press("ArrowRight");
  await tab.keyboard.press("Tab");
  await tab.keyboard.press("Enter");
  await quiz.locator(".fl-feedback-part:focus").waitFor({ state: "attached" });
  await tab.keyboard.press("ArrowRight");
  assert.ok(!(await heard()).includes("ArrowRight"));

  await tab.emulateMedia({ media: "print" });
  assert.equal(await quiz.locator(".fl-choice:visible").count(), 5);
  assert.equal(await quiz.locator(":is(svg, button, .fl-feedback, .fl-mark-of-choice):visible").count(), 0);
});
