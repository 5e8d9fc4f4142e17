// The documented programs, code blocks and pages work with the installed npm package.
import assert from "node:assert/strict";
import { cpSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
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
// The released example was written for fast-check 4, whose default export version 5 lacks.
for (const [name, installed] of Object.entries({ "fast-check": "fast-check-4", "@playwright": "@playwright" })) {
  symlinkSync(join(root, "web/e2e/node_modules", installed), join(place, "node_modules", name));
}

const RENDERERS = await renderersIn(place);
const MarkdownIt = (await imported("markdown-it")).default;

const text = (name) => readFileSync(join(place, name), "utf8");
const programs = readdirSync(join(root, "tests/documented/javascript"));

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
};

for (const [plugin, render] of Object.entries(RENDERERS)) {
  test(`${plugin} turns each block into its element`, () => {
    for (const [name, tag] of Object.entries(BLOCKS)) {
      assert.ok(render(text(name), { strict: true, lang: "en", theme: "dark", width: 400 }).includes(`<${tag} `), name);
    }
  });
}

test("VitePress' config installs the plugin", async () => {
  const config = (await import(pathToFileURL(join(place, "vitepress.config.mjs")))).default;
  const md = new MarkdownIt();
  config.markdown.config(md);
  assert.match(md.render(text("figure.md")), /<fencelab-timeline .*<svg/s);
});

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

for (const name of ["figure-en.html", "figure-zh.html", "figure-with-names.html"]) {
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
