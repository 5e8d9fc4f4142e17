// The documented programs, code blocks and pages work with the installed npm package.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { hasPaper, hasStatus, openTab, shortenPause, showsOutcome } from "../../web/npm/tests/figure.mjs";
import { BROWSER, imported, launchBrowser, output, project, tool } from "../../web/npm/tests/project.mjs";
import { renderersIn } from "../../web/npm/tests/renderers.mjs";
import { read, root } from "../../web/npm/tests/support.mjs";

const { place } = project();
for (const folder of ["javascript", "markdown", "pages"]) {
  cpSync(join(root, "tests/documented", folder), place, { recursive: true });
}
// The example of 0.1.4 was written for fast-check 4, whose default export version 5 lacks.
for (const [name, installed] of Object.entries({ "fast-check": "fast-check-4", "@playwright": "@playwright" })) {
  symlinkSync(join(root, "web/e2e/node_modules", installed), join(place, "node_modules", name));
}
mkdirSync(join(place, "0.2.0/node_modules"));
symlinkSync(join(root, "web/e2e/node_modules/fast-check"), join(place, "0.2.0/node_modules/fast-check"));

const RENDERERS = await renderersIn(place);
const MarkdownIt = (await imported("markdown-it")).default;

const text = (name) => readFileSync(join(place, name), "utf8");
const isProgram = (name) => /\.[cm][jt]s$/.test(name);
const programs = readdirSync(join(root, "tests/documented/javascript"), { recursive: true }).filter(isProgram);

// A comment behind `console.log`, or on the line below, says what's printed. Other comments are sentences.
function promisedOutput(source) {
  const comments = [...source.matchAll(/^console\.log.*;\s+\/\/ (.*)$/gm)].map(([, comment]) => comment);
  return comments.filter((comment) => !/^[A-Z]/.test(comment));
}

test("the TypeScript programs pass `tsc --strict`", () => {
  const files = programs.filter((name) => name.endsWith(".mts"));
  const options = ["--strict", "--module", "nodenext", "--target", "es2022", "--skipLibCheck"];
  const nodeTypes = ["--types", "node", "--typeRoots", join(root, "web/e2e/node_modules/@types")];
  output(tool("web/e2e", "tsc"), [...options, ...nodeTypes, ...files], place);
});

for (const name of programs) {
  test(`${name} holds its assertions, and prints what it says`, () => {
    const promised = promisedOutput(text(name));
    assert.ok(promised.length > 0 || /assert[.(]/.test(text(name)), "it checks nothing");
    let rest = output("node", [name.replace(".mts", ".mjs")], place);
    for (const line of promised) {
      assert.ok(rest.includes(line), `${line} is not in\n${rest}`);
      rest = rest.slice(rest.indexOf(line) + line.length);
    }
  });
}

const BLOCKS = {
  "figure.md": "fencelab-timeline",
  "dragged-figure.md": "fencelab-timeline",
  "claim.md": "fencelab-quiz",
  "claim-with-fix.md": "fencelab-quiz",
  "counter.md": "fencelab-quiz",
  "captions.md": "fencelab-timeline",
  "machines.md": "fencelab-timeline",
  "kinds.md": "fencelab-quiz",
  "claim-with-numbered-fix.md": "fencelab-quiz",
};

for (const [plugin, render] of Object.entries(RENDERERS)) {
  test(`${plugin} turns each block into its element`, () => {
    for (const [name, tag] of Object.entries(BLOCKS)) {
      assert.ok(render(text(name), { strict: true, lang: "en", theme: "dark", width: 400 }).includes(`<${tag} `), name);
    }
  });
}

for (const name of ["vitepress.config.mjs", "vitepress-defaults.config.mjs"]) {
  test(`${name} installs the plugin, and a wrong key fails the build`, async () => {
    const config = (await import(pathToFileURL(join(place, name)))).default;
    const md = new MarkdownIt();
    config.markdown.config(md);
    assert.match(md.render(text("figure.md")), /<fencelab-timeline .*<svg/s);

    const wrongKey = text("counter.md").replace("[ ] Yes", "[x] Yes").replace("[x] No", "[ ] No");
    assert.throws(() => md.render(wrongKey, { relativePath: "post.md" }), /post\.md:\d+/);
  });
}

test("the quiz's Playwright test passes", () => {
  const config = `export default ${JSON.stringify({ use: { launchOptions: BROWSER } })}`;
  writeFileSync(join(place, "playwright.config.mjs"), config);
  assert.match(output(tool("web/e2e", "playwright"), ["test", "quiz.spec.mjs"], place), /1 passed/);
});

let browser;
before(async () => {
  browser = await launchBrowser();
});
after(() => browser?.close());

async function open(context, name) {
  const { tab, errors } = await openTab(browser);
  context.after(() => tab.close());
  await tab.goto(pathToFileURL(join(place, name)).href);
  return { tab, errors };
}

const FIGURES = [
  "figure-en.html",
  "figure-zh.html",
  "figure-with-names.html",
  "figure-element.html",
  "readme-en.html",
  "readme-zh.html",
  "package-readme.html",
];

for (const name of FIGURES) {
  test(`${name} has a figure that can be dragged, and tells the page`, async (context) => {
    const { tab, errors } = await open(context, name);
    const figure = tab.locator("fencelab-timeline");
    await hasStatus(figure, "ready");
    await figure.evaluate((element) => {
      element.addEventListener("change", ({ detail }) => Object.assign(window, { changed: detail }));
    });

    await shortenPause(figure);
    const changed = await tab.evaluate("changed");
    assert.equal(changed.outcome, "in-order");
    assert.equal(changed.text, await figure.evaluate((element) => element.text));
    assert.deepEqual(errors, []);
  });
}

test("a figure takes its text from an attribute, as in React and Vue, and its colours from the page", async (context) => {
  const { tab } = await open(context, "figure-en.html");
  const figure = tab.locator("fencelab-timeline");
  await tab.addStyleTag({ content: text("colours.css") });
  await figure.evaluate(
    (element, seed) => element.setAttribute("text", seed),
    read("tests/documented/timelines/seed.tl"),
  );
  await showsOutcome(figure, "late-refused");
  await hasPaper(figure, "rgb(255, 255, 255)");
});

test("a page can set a figure's step, and hears of its caption", async (context) => {
  const { tab, errors } = await open(context, "steps.html");
  const figure = tab.locator("fencelab-timeline");
  await hasStatus(figure, "ready");
  assert.equal(await figure.evaluate((element) => element.step), 0);

  const logged = tab.waitForEvent("console", (message) => message.text().startsWith("3 "));
  await tab.addScriptTag({ url: "steps.js" });
  assert.equal((await logged).text(), "3 5 B gets the lock, with token 34.");
  await figure.getByRole("button", { name: "Edit" }).waitFor();
  assert.deepEqual(errors, []);
});

test("the script tag has the library", async (context) => {
  const { tab, errors } = await open(context, "script-tag.html");
  assert.equal(await tab.evaluate('fencelab.run("").outcome.kind'), "no-writes");
  assert.deepEqual(errors, []);
});

test("`start.js` starts the blocks of a generator without a plugin", async (context) => {
  const blocks = new MarkdownIt().render(`${text("figure.md")}\n${text("claim-with-fix.md")}`);
  const scripts = '<script src="node_modules/fencelab/script/quiz.js"></script><script src="start.js"></script>';
  writeFileSync(join(place, "book.html"), `<!doctype html><meta charset="utf-8">${blocks}${scripts}`);

  const { tab, errors } = await open(context, "book.html");
  await showsOutcome(tab.locator("fencelab-timeline").first(), "overwritten");
  await hasStatus(tab.locator("fencelab-quiz"), "ready");
  assert.deepEqual(errors, []);
});

/** Opens a chapter that has gone through the preprocessor of `book.toml`, as in mdBook. */
async function openChapter(context, name) {
  cpSync(join(place, "node_modules/fencelab/fencelab_blocks.py"), join(place, "fencelab_blocks.py"));
  const [program, ...parameters] = /^command = "(.+)"$/m.exec(text("book.toml"))[1].split(" ");
  const input = JSON.stringify([{}, { items: [{ Chapter: { content: text(name), sub_items: [] } }] }]);
  const book = JSON.parse(execFileSync(program, parameters, { cwd: place, input }));

  const chapter = new MarkdownIt({ html: true }).render(book.items[0].Chapter.content);
  const scripts = '<script src="node_modules/fencelab/script/quiz.js"></script><script src="start.js"></script>';
  writeFileSync(join(place, `${name}.html`), `<!doctype html><meta charset="utf-8">${chapter}${scripts}`);
  return open(context, `${name}.html`);
}

test("in a book, readers can be the workers", async (context) => {
  const { tab, errors } = await openChapter(context, "machines.md");
  const figure = tab.locator("fencelab-timeline");
  await hasStatus(figure, "ready");
  await figure.evaluate((element) => {
    element.addEventListener("change", ({ detail }) => Object.assign(window, { changed: detail }));
  });

  await figure.locator("[aria-label=A] [name=write]").click();
  await tab.waitForFunction(() => window.changed?.outcome === "overwritten");
  assert.match(await figure.evaluate((element) => element.text), /B write "price 95"\n.* A write "price 90"/);
  assert.deepEqual(errors, []);
});

test("in a book, each kind of question can be answered, and counts the same", async (context) => {
  const { tab, errors } = await openChapter(context, "kinds.md");
  const quiz = tab.locator("fencelab-quiz");
  const press = (name) => quiz.getByRole("button", { name }).click();
  await hasStatus(quiz, "ready");

  await quiz.getByRole("radio", { name: "It's accepted" }).check();
  await press("Run it");
  await press("Next question");
  await quiz.getByRole("slider").press("End");
  await press("Next question");
  for (const name of ["A pause", "A slow network"]) await quiz.getByRole("checkbox", { name }).check();
  await press("Check");
  await press("Next question");
  await quiz.getByRole("radio", { name: "A UUID" }).check();
  await press("Check");

  await tab.waitForFunction(() => document.querySelector("fencelab-quiz").score.complete);
  const score = await quiz.evaluate((element) => element.score);
  assert.deepEqual(score, { score: 0.75, questions: 4, answered: 4, complete: true });
  assert.deepEqual(errors, []);
});
