// The table of pages, against both plugins and `startCodeBlocks`. cli/tests/cli/pages.rs runs it against the command.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { LATE, openTab } from "./figure.mjs";
import { imported, launchBrowser, project } from "./project.mjs";
import { renderersIn } from "./renderers.mjs";
import { read } from "./support.mjs";

const { place } = project();
const { JSDOM } = (await imported("jsdom")).default;
const MarkdownIt = (await imported("markdown-it")).default;
const RENDERERS = await renderersIn(place);
const OURS = "fencelab-quiz, fencelab-timeline";

const ROWS = read("tests/cases/pages.txt")
  .split("\n==== ")
  .slice(1)
  .map((row) => {
    const [head, page] = row.split("\n----\n");
    const [, line, words] = /^mistake: (\d+) (.*)/m.exec(head) ?? [];
    const elements = [...head.matchAll(/^element: (.*)/gm)].map(([, selector]) => selector);
    return { name: head.split("\n")[0], page, line, words, elements, isForBrowser: !head.includes("browser: no") };
  });

const assertElements = (html, { name, elements }) => {
  const found = [...JSDOM.fragment(html).querySelectorAll(OURS)];
  assert.deepEqual(
    found.map((element, index) => (element.matches(elements[index] ?? "*") ? elements[index] : element.outerHTML)),
    elements,
    name,
  );
};

for (const [plugin, render] of Object.entries(RENDERERS)) {
  test(`${plugin}: each page has its result`, (context) => {
    context.mock.method(console, "warn", () => {});
    for (const row of ROWS) {
      const namesCause = (told) => told.startsWith(`post.md:${row.line}: `) && told.includes(row.words);
      const isRefusal = ({ message }) => message.split("\n").some(namesCause);
      if (row.words) assert.throws(() => render(row.page), isRefusal, row.name);
      else assertElements(render(row.page), row);
    }
  });
}

let browser;
before(async () => {
  browser = await launchBrowser();
});
after(() => browser?.close());

/** Opens an empty page, and gives a function that starts the code blocks in some HTML. */
const starter = async (context) => {
  const file = join(place, "page.html");
  writeFileSync(
    file,
    '<!doctype html><meta charset="utf-8"><script src="node_modules/fencelab/script/quiz.js"></script>',
  );
  const { tab } = await openTab(browser);
  context.after(() => tab.close());
  await tab.goto(pathToFileURL(file).href);
  return async (generated) => {
    await tab.evaluate(async (html) => {
      document.body.innerHTML = html;
      await fencelabQuiz.startCodeBlocks();
    }, generated);
    await tab.waitForFunction(() => !document.querySelector("[data-fencelab-status=loading]"));
    const alerts = await tab.getByRole("alert").allTextContents();
    return { html: await tab.locator("body").innerHTML(), alerts: alerts.join("\n") };
  };
};

/** The HTML of these pages after `fencelab_blocks.py`, which gets them as mdBook passes its chapters. */
const generated = (pages) => {
  const items = pages.map((content) => ({ Chapter: { content, sub_items: [] } }));
  const script = join(place, "node_modules/fencelab/fencelab_blocks.py");
  const book = JSON.parse(execFileSync("python3", [script], { input: JSON.stringify([{}, { items }]) }));
  return book.items.map(({ Chapter }) => new MarkdownIt({ html: true }).render(Chapter.content));
};

test("startCodeBlocks: each page has its result", async (context) => {
  const start = await starter(context);
  const rows = ROWS.filter((row) => row.isForBrowser);
  const pages = generated(rows.map((row) => row.page));
  for (const [index, row] of rows.entries()) {
    const { html, alerts } = await start(pages[index]);
    if (row.words) {
      assert.ok(alerts.includes(row.words.replaceAll("`", "")), `${row.name}: ${alerts}`);
    } else {
      assert.equal(alerts, "", row.name);
      assertElements(html, row);
      // This text is what a site's search gets.
      if (row.elements.length > 0) assert.doesNotMatch(JSDOM.fragment(pages[index]).textContent, /\[x]/, row.name);
    }
  }
});

test("startCodeBlocks knows the HTML of each generator", async (context) => {
  const start = await starter(context);
  const mdBook = `<pre><code class="language-timeline id=one lang = zh hljs">${LATE}</code></pre>`;
  const sphinx = `<div class="highlight-timeline notranslate"><div class="highlight"><pre>${LATE}</pre></div></div>`;
  const jekyll = `<div class="language-timeline highlighter-rouge"><pre><code>${LATE}</code></pre></div>`;
  const { html, alerts } = await start(mdBook + sphinx + jekyll);
  assert.equal(alerts, "");
  assertElements(html, { elements: ["#one[lang=zh]", "fencelab-timeline", "fencelab-timeline"] });
  assert.equal(JSDOM.fragment(html).querySelector("div, pre"), null);
});
