// The plugins for markdown-it and remark, from the packed package. `frameworks.slow.mjs` has the site generators.
import assert from "node:assert/strict";
import { symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { example, hasStatus, LATE, openTab, shortenPause, showsOutcome } from "./figure.mjs";
import { imported, launchBrowser, output, project, tool } from "./project.mjs";
import { renderersIn } from "./renderers.mjs";
import { root } from "./support.mjs";

const { place } = project();
const { JSDOM } = (await imported("jsdom")).default;
const RENDERERS = await renderersIn(place);

const block = (text, meta = "") => `\`\`\`timeline ${meta}\n${text}\n\`\`\`\n\n`;

for (const [name, render] of Object.entries(RENDERERS)) {
  const parsed = (markdown, options) => JSDOM.fragment(render(markdown, options));

  test(`${name}: a block becomes the element with its picture, and other code stays`, () => {
    const quoted = block(LATE).replace(/^/gm, "> ").replaceAll("\n", "\r\n");
    const page = parsed(`${block(LATE)}${quoted}\n\n\`\`\`timelines\nstill code\n\`\`\``);
    const figures = [...page.querySelectorAll("fencelab-timeline")];
    assert.deepEqual(
      figures.map((figure) => figure.getAttribute("text")),
      [LATE, LATE],
    );
    assert.match(figures[0].querySelector("svg").textContent, /“old”/);
    assert.equal(page.querySelector("pre").textContent, "still code\n");
  });

  test(`${name}: without styles, a figure says only what happened`, () => {
    const card = parsed(block(LATE)).querySelector("fencelab-timeline");
    const outcome = card.querySelector("svg title").textContent;
    assert.equal(card.querySelectorAll("title").length, 1);
    card.querySelector("svg").remove();
    assert.match(outcome, /overwr/);
    assert.equal(card.textContent, outcome);
    assert.ok(!parsed(block(LATE, "verdict=hidden")).textContent.includes(outcome));
  });

  test(`${name}: \`say\` stands in front of the text's question`, () => {
    assert.ok(parsed(block(`ask "How long?"\n${LATE}`, 'say="Drag it."')).textContent.includes("Drag it. How long?"));
  });

  test(`${name}: a block's attributes win over the options`, () => {
    const page = parsed(block(LATE) + block(LATE, `lang=en names="S=the database" handle=''`), {
      lang: "zh-CN",
      width: 500,
    });
    const [chinese, english] = page.querySelectorAll("fencelab-timeline");
    assert.match(chinese.textContent, /覆盖/);
    assert.equal(chinese.querySelector("svg").getAttribute("width"), "500");
    assert.match(english.querySelector("svg").textContent, /database/);
    assert.deepEqual(
      ["lang", "handle"].map((key) => english.getAttribute(key)),
      ["en", ""],
    );
  });

  test(`${name}: an author's words stay text`, () => {
    const text = `${LATE.replace("old", "<i>&lt;").replace("new", "{{ x }}")}\n# "></fencelab-timeline><script>x</script>`;
    const page = parsed(block(text, `ask='<b>"*x*" | {y}</b>' names="S=</svg><u>"`));
    assert.equal(page.querySelector("fencelab-timeline").getAttribute("text"), text);
    assert.equal(page.querySelector("i, b, u, em, script"), null);
    for (const words of ['<b>"*x*" | {y}</b>', "</svg><u>", "<i>&lt;"])
      assert.ok(page.textContent.includes(words), words);
  });

  test(`${name}: the title, the question, names and notes of the text stay text`, () => {
    const named = LATE.replace(/\bB\b/g, '"<u>B & C"').replace("18s", '18s note "</svg><script>"');
    const page = parsed(block(`title "<b>*T*</b>"\nask "{{ why }}?"\n${named}`));
    assert.equal(page.querySelector("b, u, em, script"), null);
    for (const words of ["<b>*T*</b>", "{{ why }}?", "<u>B & C", "</svg><script>"])
      assert.ok(page.textContent.includes(words), words);
  });

  test(`${name}: a block that tells another story is drawn, with a warning for its author`, (context) => {
    const warn = context.mock.method(console, "warn", () => {});
    const page = parsed(block('store S\nA read\nB write "b"\nA write "a"'));
    assert.ok(page.querySelector("fencelab-timeline svg"));
    assert.match(warn.mock.calls[0].arguments[0], /^post\.md:5: .*from read/s);
  });

  test(`${name}: with \`strict: false\`, a block with a mistake stays, below a note with its line`, (context) => {
    const warn = context.mock.method(console, "warn", () => {});
    const wrong = LATE.replace("A pause", "A <b>pause");
    for (const [lang, line] of [
      ["en", "Line 5: "],
      ["zh", "第5行："],
    ]) {
      const page = parsed(`# Notes\n\n${block(wrong)}`, { lang, strict: false });
      const note = page.querySelector('[role="note"]').textContent;
      assert.ok(note.startsWith(line) && note.includes("1s   A <b>pause 18s"), note);
      assert.equal(page.querySelector("pre").textContent, `${wrong}\n`);
      assert.equal(page.querySelector("fencelab-timeline, b"), null);
      assert.ok(warn.mock.calls.some((call) => call.arguments[0].startsWith("post.md:8: ")));
    }
  });
}

test("both plugins fit the types of their renderers", () => {
  for (const name of ["markdown-it", "unified"])
    symlinkSync(join(root, "web/e2e/node_modules", name), join(place, "node_modules", name));
  const forBoth = `import MarkdownIt from "markdown-it";
    import fencelab from "fencelab/markdown-it";
    new MarkdownIt().use(fencelab, { lang: "zh" });
    // @ts-expect-error there is no such theme
    new MarkdownIt().use(fencelab, { theme: "red" });`;
  writeFileSync(join(place, "plugins.cts"), forBoth);
  writeFileSync(
    join(place, "plugins.mts"),
    `${forBoth}
    import { unified } from "unified";
    import remark from "fencelab/remark";
    unified().use(remark, { width: 400 });`,
  );
  output(
    tool("web/e2e", "tsc"),
    ["--noEmit", "--strict", "--types", "", "--module", "nodenext", "plugins.mts", "plugins.cts"],
    place,
  );
});

let browser;
before(async () => {
  browser = await launchBrowser();
});
after(() => browser?.close());

const PHONE = { viewport: { width: 390, height: 844 } };
const SCRIPT = "node_modules/fencelab/script/element.js";

/** Opens a page without the element's script. */
const open = async (context, html, options) => {
  const file = join(place, "page.html");
  writeFileSync(file, `<!doctype html><meta charset="utf-8">${html}`);
  const { tab, errors } = await openTab(browser, options);
  context.after(async () => {
    await tab.close();
    assert.deepEqual(errors, []);
  });
  await tab.goto(pathToFileURL(file).href);
  return { tab, figures: tab.locator("fencelab-timeline"), addScript: () => tab.addScriptTag({ url: SCRIPT }) };
};

test("ten figures start as the reader comes near, and move nothing", async (context) => {
  const markdown = example("```timeline");
  const { tab, figures, addScript } = await open(
    context,
    RENDERERS.remark(`Some prose.\n\n${markdown}\n`.repeat(10)),
    PHONE,
  );
  await tab.evaluate(() => {
    globalThis.shift = 0;
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) globalThis.shift += entry.value;
    }).observe({ type: "layout-shift" });
  });
  await addScript();
  await showsOutcome(figures.first(), "overwritten");
  assert.equal(await figures.last().getByRole("slider").count(), 0);
  assert.ok(await figures.last().getByRole("img").isVisible());
  for (const figure of await figures.all()) {
    await figure.scrollIntoViewIfNeeded();
    await showsOutcome(figure, "overwritten");
  }
  assert.equal(await tab.evaluate("shift"), 0);
  await shortenPause(figures.last());
});

test("`loading=eager` starts a figure far below, also if it's set later", async (context) => {
  const posters = RENDERERS.remark(block(LATE, "loading=eager") + block(LATE));
  const { figures, addScript } = await open(context, `<div style="height: 9000px"></div>${posters}`);
  await addScript();
  await hasStatus(figures.first(), "ready");
  await hasStatus(figures.last(), "loading");
  await figures.last().evaluate((figure) => figure.setAttribute("loading", "eager"));
  await hasStatus(figures.last(), "ready");
});

test("a poster is as high as its live figure, in any font, language and width", async (context) => {
  const metas = [
    "",
    'handle=""',
    'accepts="any, token > seen, token >= seen, token = holder"',
    `ask="${"Why is that? ".repeat(9)}"`,
  ];
  const blocks = ["en", "zh"].flatMap((lang) => metas.map((meta) => block(LATE, `lang=${lang} ${meta}`)));
  const posters = RENDERERS["markdown-it"](blocks.join(""));
  const places = [
    ["sans-serif", 320],
    ["serif", 374],
    ["monospace", 500],
    ["sans-serif", 1000],
  ];
  const html = places
    .map(([font, width]) => `<div style="font: 20px/2 ${font}; width: ${width}px">${posters}</div>`)
    .join("");
  const { figures, addScript } = await open(context, html, { viewport: { width: 1100, height: 10_000 } });
  const heights = () => figures.evaluateAll((all) => all.map((figure) => figure.getBoundingClientRect().height));
  const still = await heights();
  await addScript();
  for (const figure of await figures.all()) await showsOutcome(figure, "overwritten");
  const growth = (await heights()).map((height, index) => Math.trunc(height - still[index]));
  assert.deepEqual(
    growth.map(Math.abs),
    still.map(() => 0),
  );
});
