// <fencelab-timeline> from the packed package, in files on disk. `frameworks.slow.mjs` has the bundlers.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import {
  DARK_PAPER,
  example,
  hasPaper,
  hasStatus,
  LATE,
  LIGHT_PAPER,
  openTab,
  shortenPause,
  showsOutcome,
} from "./figure.mjs";
import { imported, launchBrowser, output, project, tool } from "./project.mjs";
import { root } from "./support.mjs";

const { place } = project();
const SCRIPT = '<script src="node_modules/fencelab/script/element.js"></script>';
const element = (attributes = "", text = LATE) => `<fencelab-timeline ${attributes}>\n${text}\n</fencelab-timeline>`;

let browser;
before(async () => {
  browser = await launchBrowser();
});
after(() => browser?.close());

/** Opens a page from disk. It has to report no errors, unless the test takes them out of the list. */
const open = async (context, html, options) => {
  const file = join(place, "page.html");
  writeFileSync(file, html.startsWith("<!doctype") ? html : `<!doctype html><meta charset="utf-8">${html}`);
  const { tab, errors } = await openTab(browser, options);
  const requests = [];
  tab.on("request", (request) => requests.push(request.url().split("/").pop()));
  context.after(async () => {
    await tab.close();
    assert.deepEqual(errors, []);
  });
  await tab.goto(pathToFileURL(file).href);
  return { tab, errors, requests, figure: tab.locator("fencelab-timeline").first() };
};

const recordChanges = (tab) =>
  tab.evaluate(() => {
    globalThis.changes = [];
    document.addEventListener("change", (event) => changes.push(event.detail));
  });

const pageIn = (file) => example("script/element.js", [file]);

test("the README's Playwright lines pass on its page", async (context) => {
  const { tab } = await open(context, pageIn("README.md"));
  const file = join(place, "readme-lines.mjs");
  writeFileSync(file, `export default async (page, expect) => {\n${example("page.locator", ["README.md"])}};\n`);
  const { default: lines } = await import(pathToFileURL(file).href);
  await lines(tab, (await imported("@playwright/test")).default.expect);
});

test("the pages of the readmes and the manual can be dragged, and load only the script", async (context) => {
  for (const file of ["README.md", "web/npm/package/README.md", "docs/figure-element.md"]) {
    const { figure, requests } = await open(context, pageIn(file));
    await shortenPause(figure);
    assert.deepEqual(requests, ["page.html", "element.js"]);
    assert.deepEqual(await figure.getByRole("button").allTextContents(), ["Play", "Step", "Reset"]);
  }
});

test("a drag, a key and a rule each fire one change, and a touch alone fires none", async (context) => {
  const { tab, figure } = await open(context, SCRIPT + element());
  await recordChanges(tab);
  await figure.getByRole("slider").click();
  await shortenPause(figure);
  await figure.getByRole("slider").press("End");
  await figure.getByLabel("reject older tokens").check();
  await showsOutcome(figure, "late-refused");
  const changes = await tab.evaluate("changes");
  assert.deepEqual(
    changes.map((change) => change.outcome),
    ["in-order", "overwritten", "late-refused"],
  );
  assert.equal(await figure.evaluate((it) => it.text), changes[2].text);
  assert.match(changes[2].text, /^lock L.*\nstore S {2}accepts token >= seen\n/);
});

test("a script sets the text before or after the element is defined, and may hand a change back", async (context) => {
  const early = `<script>document.querySelector("fencelab-timeline").text = ${JSON.stringify(LATE)}</script>`;
  const { tab, figure } = await open(context, element("", "") + early + SCRIPT);
  await shortenPause(figure);
  await figure.evaluate((it, text) => Object.assign(it, { text }), LATE);
  await showsOutcome(figure, "overwritten");
  await figure.evaluate((it) => it.addEventListener("change", (event) => it.setAttribute("text", event.detail.text)));
  await figure.getByRole("slider").press("Home");
  await showsOutcome(figure, "in-order");
  await tab.keyboard.press("End");
  await showsOutcome(figure, "overwritten");
  await figure.evaluate((it, text) => Object.assign(it, { text }), LATE.replace("any", "token > seen"));
  await showsOutcome(figure, "late-refused");
});

test("it follows its content and attributes, and keeps its state when it's moved or put back", async (context) => {
  const { figure } = await open(context, `${SCRIPT}<div lang="zh-CN">${element('names="S=订单库"')}</div>`);
  await figure.getByText("订单库", { exact: true }).waitFor();
  await figure.getByRole("button", { name: "播放" }).waitFor();
  await figure.evaluate((it) => it.setAttribute("lang", "en"));
  await figure.getByRole("button", { name: "Play" }).waitFor();
  await shortenPause(figure);
  await figure.evaluate((it) => document.body.append(it));
  assert.equal(await figure.locator("[data-outcome]").getAttribute("data-outcome"), "in-order");
  await figure.evaluate(async (it) => {
    it.remove();
    await new Promise((resolve) => setTimeout(resolve));
    document.body.append(it);
  });
  await showsOutcome(figure, "in-order");
  await figure.getByRole("button", { name: "Reset" }).press("Enter");
  await showsOutcome(figure, "overwritten");
  await figure.locator("button:focus", { hasText: "Play" }).waitFor();
  await figure.evaluate((it, text) => it.replaceChildren(text), LATE.replace("any", "token > seen"));
  await showsOutcome(figure, "late-refused");
  await figure.evaluate((it) => it.setAttribute("verdict", "hidden"));
  assert.ok(await figure.locator("[data-outcome]").isHidden());
});

test("attributes give the words, the slider, and the buttons of a store", async (context) => {
  const text = LATE.replace("store S", "store Cache  accepts any\nstore S").replaceAll(/write "\w+"/g, "$& to S");
  const words = 'say="Drag it." ask="How long?" names="S=the database, A=worker A"';
  const controls = 'handle="A pause" store="S" accepts="any, token > seen, token = holder"';
  const { figure } = await open(context, SCRIPT + element(`${words} ${controls}`, text));
  await showsOutcome(figure, "overwritten");
  assert.equal(await figure.getByRole("group", { name: "Drag it. How long?" }).count(), 1);
  assert.match(await figure.locator("[data-outcome]").innerText(), /worker A.*the database/i);
  assert.equal(await figure.getByRole("radio").count(), 3);

  await figure.getByRole("radio").nth(1).check();
  await showsOutcome(figure, "late-refused");
  await figure.getByRole("slider").press("Home");
  await showsOutcome(figure, "in-order");
  assert.doesNotMatch(await figure.evaluate((made) => made.text), /A pause 18s/);
});

test("an empty `handle` is no slider, and `theme` wins over the page's", async (context) => {
  const { figure } = await open(context, SCRIPT + element('handle="" theme="dark"'));
  await hasStatus(figure, "ready");
  assert.equal(await figure.getByRole("slider").count(), 0);
  await hasPaper(figure, DARK_PAPER);
});

test("it shows the text's title, question and note, in each of the page's colours", async (context) => {
  const text = `title "Too late"\nask "How long?"\n${LATE.replace("18s", '18s drag note "a long GC"')}`;
  const colour = (place) => `rgb(200, 100, ${place})`;
  const names = ["background", "text", "accent", "good", "risk", "harm"];
  const properties = names.map((name, place) => `--fencelab-${name}: ${colour(place)};`).join("");
  const { figure } = await open(context, `${SCRIPT}<div style="${properties}">${element("", text)}</div>`);
  await showsOutcome(figure, "overwritten");
  const card = await figure.locator(".fl-card").textContent();
  for (const words of ["Too late", "How long?", "a long GC"]) assert.ok(card.includes(words), words);

  const used = await figure.locator("*").evaluateAll((parts) => {
    const styles = parts.map((part) => getComputedStyle(part));
    return styles.flatMap(({ color, backgroundColor, fill }) => [color, backgroundColor, fill]);
  });
  for (const [place, name] of names.entries()) assert.ok(used.includes(colour(place)), name);
});

test("`fixed` is a button to a second timeline", async (context) => {
  const fixed = LATE.replace("10s", "60s").replace("11s  B", "61s  B").replace("13s", "63s");
  const { figure } = await open(context, SCRIPT + element(`fix="a longer lease" fixed='${fixed}'`));
  await showsOutcome(figure, "overwritten");
  await figure.getByLabel("a longer lease", { exact: true }).last().check();
  await showsOutcome(figure, "in-order");
});

test("a mistake shows its line as text, and goes away when it's mended", async (context) => {
  const wrong = LATE.replace("A pause 18s", "A &lt;b>pause 18s").replaceAll("\n", "\r\n    ");
  const { figure } = await open(context, SCRIPT + element("", `\n    ${wrong}`));
  assert.match(await figure.getByRole("alert").innerText(), /^Line 5: .*\n+1s {3}A <b>pause 18s\n/);
  await figure.evaluate((it, text) => Object.assign(it, { text }), LATE);
  await showsOutcome(figure, "overwritten");
  assert.equal(await figure.getByRole("alert").count(), 0);
});

test("it says once that it's ready or has failed, each time it starts", async (context) => {
  const { tab, figure } = await open(context, SCRIPT);
  await tab.evaluate((text) => {
    const made = document.body.appendChild(Object.assign(document.createElement("fencelab-timeline"), { text }));
    globalThis.heard = [];
    made.addEventListener("fencelab-ready", () => heard.push(made.shadowRoot.querySelectorAll("[role=slider]").length));
    document.addEventListener("fencelab-failed", ({ detail }) => heard.push(`${detail.reason} ${detail.message}`));
    made.addEventListener("change", ({ detail }) => made.setAttribute("text", detail.text));
  }, LATE);
  await hasStatus(figure, "ready");
  await shortenPause(figure);
  await figure.evaluate((moved) => document.body.prepend(moved));
  const setText = (text) => figure.evaluate((made, text) => Object.assign(made, { text }).dataset.fencelabStatus, text);
  assert.equal(await setText(LATE.replace("pause", "puase")), "loading");
  await hasStatus(figure, "failed");
  assert.equal(await setText(LATE), "loading");
  await hasStatus(figure, "ready");
  assert.match(await tab.evaluate("heard.join('|')"), /^1\|mistakes Line 5: [^|]+\|1$/);
});

test("an editor's tags end lines, and what Markdown has put inside stays readable", async (context) => {
  const lines = LATE.split("\n");
  const asMarkdown = `<fencelab-timeline>${LATE.replace("\n\n", "<p>")}</fencelab-timeline></p><p>Rest of my post.</p>`;
  const edited = [lines.join("<br>"), lines.join("<br>\n"), lines.map((line) => `<p>${line}</p>`).join("")];
  const { tab } = await open(context, SCRIPT + edited.map((text) => element("", text)).join("") + asMarkdown);
  const figures = tab.locator("fencelab-timeline");
  for (const index of edited.keys()) await showsOutcome(figures.nth(index), "overwritten");
  assert.match(await figures.last().getByRole("alert").first().innerText(), /delete the empty lines/);
  assert.ok(await tab.locator("p", { hasText: "Rest of my post." }).isVisible());
});

test("it fills a place that takes its width from its content, also on a phone", async (context) => {
  const places = [
    "display: flex",
    "display: flex; flex-direction: column; align-items: center",
    "display: table",
    "display: grid",
  ];
  const html = SCRIPT + places.map((style) => `<div style="${style}">${element()}</div>`).join("");
  const { tab } = await open(context, html, { viewport: { width: 800, height: 600 } });
  await showsOutcome(tab.locator("fencelab-timeline").last(), "overwritten");
  for (const width of [800, 360]) {
    await tab.setViewportSize({ width, height: 600 });
    const widths = await tab.locator("fencelab-timeline").evaluateAll((all) => all.map((it) => it.offsetWidth));
    assert.deepEqual(
      widths,
      places.map(() => width - 16),
    );
  }
});

test("the page's other styles don't get in, and its own don't get out", async (context) => {
  const hostile = `<style>
    html { font-size: 62.5%; --paper: red; --ink: red; --sans: serif }
    body { font: italic 700 30px/3 sans-serif; letter-spacing: 4px; text-transform: uppercase; text-align: right; white-space: pre }
    p, button, svg, text, .fl-do { color: red !important; fill: red !important; margin: 40px !important }
  </style>`;
  const pictures = [];
  for (const style of ["", hostile]) {
    const html =
      SCRIPT + style + element('style="position: absolute; top: 0; left: 0; width: 600px; font-family: serif"');
    const { tab, figure } = await open(context, `${html}<p class="fl-hidden">outside</p>`, { reducedMotion: "reduce" });
    await showsOutcome(figure, "overwritten");
    assert.ok(await tab.locator("body > p").isVisible());
    await tab.locator("body > p").evaluate((it) => it.remove());
    pictures.push(await figure.screenshot());
  }
  assert.ok(pictures[0].equals(pictures[1]));
});

test("it has the page's theme, not the system's, and follows a switch", async (context) => {
  const style =
    "<style>.night { color: oklch(0.9 0 0); transition: color 50ms } .system { color-scheme: light dark }</style>";
  const { tab, figure } = await open(context, SCRIPT + style + element(), { colorScheme: "dark" });
  await showsOutcome(figure, "overwritten");
  await hasPaper(figure, LIGHT_PAPER);
  await tab.evaluate(() => document.body.classList.add("night"));
  await hasPaper(figure, DARK_PAPER);
  await figure.evaluate((it) => it.setAttribute("theme", "light"));
  await hasPaper(figure, LIGHT_PAPER);
  await figure.evaluate((it) => it.removeAttribute("theme"));
  await tab.evaluate(() => document.body.classList.remove("night"));
  await tab.evaluate(() => document.documentElement.classList.add("system"));
  await hasPaper(figure, DARK_PAPER);
  await tab.emulateMedia({ colorScheme: "light" });
  await hasPaper(figure, LIGHT_PAPER);
});

test("ten share one module, also with the script twice and beside embed.js", async (context) => {
  const embed = [
    "web/loader/frame/embed.ts",
    "--bundle",
    '--define:SITE_LANGS=["en"]',
    "--define:SITE_PARTS={}",
    "--define:SITE_LESSONS=[]",
    `--outfile=${join(place, "embed.js")}`,
  ];
  output(tool("web", "esbuild"), embed, root);
  const count = `<script>
    let modules = 0;
    const { instantiate } = WebAssembly;
    WebAssembly.instantiate = (...all) => { modules += 1; return instantiate(...all); };
  </script>`;
  const { tab } = await open(
    context,
    `${count}<script src="embed.js"></script>${SCRIPT}${SCRIPT}${element().repeat(10)}`,
  );
  const figures = tab.locator("fencelab-timeline");
  await figures.nth(3).getByLabel("reject older tokens").check();
  await shortenPause(figures.nth(9));
  const outcomes = await tab.locator("[data-outcome]").evaluateAll((all) => all.map((it) => it.dataset.outcome));
  assert.deepEqual(outcomes, Array(10).fill("overwritten").with(3, "late-refused").with(9, "in-order"));
  assert.equal(await tab.locator("input:checked").count(), 10);
  assert.equal(await tab.evaluate("modules"), 1);
  assert.ok(await tab.evaluate(() => customElements.get("fencelab-figure") !== undefined));
});

test("of many figures, the nearest start first, each in a task of its own, and all are on paper", async (context) => {
  const record = `<script>
    started = [];
    addEventListener("fencelab-ready", ({ target }) => {
      const drawn = [...document.querySelectorAll("fencelab-timeline")].filter((figure) => figure.shadowRoot.querySelector("svg"));
      started.push({ id: target.id, drawn: drawn.length });
      // From outside the page, a busy machine would scroll only after all figures have started.
      if (started.length === 1) document.querySelector("#f29").scrollIntoView();
    });
  </script>`;
  const figures = Array.from({ length: 30 }, (_, index) => element(`id="f${index}"`)).join("");
  const { tab, figure } = await open(context, record + figures);
  await tab.addScriptTag({ url: "node_modules/fencelab/script/element.js" });
  await hasStatus(figure, "ready");
  await hasStatus(tab.locator("#f29"), "ready");
  const started = await tab.evaluate("started");
  assert.ok(started[0].drawn < 5 && started.findIndex(({ id }) => id === "f29") < 25, JSON.stringify(started));

  const drawnForPrint = await tab.evaluate(() => {
    dispatchEvent(new Event("beforeprint"));
    return [...document.querySelectorAll("fencelab-timeline")].filter((all) => all.shadowRoot.querySelector("svg"))
      .length;
  });
  assert.equal(drawnForPrint, 30);
});

test("a strict policy only has to allow WebAssembly, and the element says so", async (context) => {
  const page = (more) =>
    `<meta http-equiv="content-security-policy" content="default-src 'none'; script-src file: ${more}">`;
  const allowed = await open(context, page("'wasm-unsafe-eval'") + SCRIPT + element());
  await shortenPause(allowed.figure);
  await hasPaper(allowed.figure, LIGHT_PAPER);
  const { figure, errors } = await open(context, page("") + SCRIPT + element());
  assert.match(await figure.getByRole("alert").innerText(), /'wasm-unsafe-eval'.*A pause 18s/s);
  await hasStatus(figure, "failed");
  assert.match(errors.splice(0).join(), /WebAssembly/);
});

test("it takes the page's font, and the colours of the manual's style sheet", async (context) => {
  const { tab, figure } = await open(context, `${SCRIPT}<style>${example("--fencelab-harm")}</style>${element()}`);
  await showsOutcome(figure, "overwritten");
  const styleOf = (selector, name) =>
    figure
      .locator(selector)
      .first()
      .evaluate((part, key) => getComputedStyle(part)[key], name);
  for (const part of [".fl-do", "svg text", "button"])
    assert.equal(await styleOf(part, "fontFamily"), "Georgia, serif");
  await hasPaper(figure, "rgb(255, 255, 255)");
  assert.equal(await styleOf("[data-outcome]", "color"), "rgb(220, 20, 60)");
  await tab.emulateMedia({ media: "print" });
  assert.equal(await styleOf("[data-outcome]", "color"), "rgb(181, 39, 26)");
});

test("a wide font gets smaller labels, so that they fit their bars", async (context) => {
  const sizes = [];
  for (const font of ["serif", "monospace"]) {
    const { figure } = await open(context, SCRIPT + element(`style="font-family: ${font}"`));
    await showsOutcome(figure, "overwritten");
    sizes.push(await figure.locator("svg").evaluate((svg) => Number.parseFloat(getComputedStyle(svg).fontSize)));
  }
  assert.ok(sizes[1] < sizes[0] && sizes[1] >= 10, String(sizes));
});

test("it works on after a move into a frame, and back", async (context) => {
  const { tab, figure } = await open(context, `${SCRIPT}${element()}<iframe width="700" height="600"></iframe>`);
  await showsOutcome(figure, "overwritten");
  await figure.evaluate((moved) => {
    moved.addEventListener("change", (event) => Object.assign(document, { title: event.detail.outcome }));
    frames[0].document.body.append(moved);
  });
  const framed = tab.frameLocator("iframe").locator("fencelab-timeline");
  assert.equal(
    await framed.locator(".fl-card").evaluate((card) => getComputedStyle(card).backgroundColor),
    LIGHT_PAPER,
  );
  await shortenPause(framed);
  await tab.waitForFunction(() => document.title === "in-order");
  await framed.evaluate(
    (moved, text) => Object.assign(moved, { textContent: text }),
    LATE.replace("any", "token > seen"),
  );
  await showsOutcome(framed, "late-refused");
  await tab.evaluate(() => document.body.prepend(frames[0].document.querySelector("fencelab-timeline")));
  await hasPaper(figure, LIGHT_PAPER);
  await figure.getByLabel("no check").check();
  await showsOutcome(figure, "overwritten");
});

test("in jsdom, it keeps its text and reports nothing", async () => {
  const { JSDOM, VirtualConsole } = (await imported("jsdom")).default;
  const reports = [];
  const virtualConsole = new VirtualConsole();
  for (const kind of ["jsdomError", "error", "warn"]) virtualConsole.on(kind, (report) => reports.push(String(report)));
  const { window } = new JSDOM(element('theme="dark"'), { runScripts: "outside-only", virtualConsole });
  window.eval(readFileSync(join(place, "node_modules/fencelab/script/element.js"), "utf8"));
  const figure = window.document.querySelector("fencelab-timeline");
  assert.equal(figure.text, LATE);
  figure.setAttribute("text", "lock L");
  assert.equal(figure.text, "lock L");
  figure.remove();
  await new Promise((resolve) => setTimeout(resolve));
  assert.deepEqual(reports, []);
});

test("it has types", () => {
  writeFileSync(
    join(place, "element.mts"),
    `import "fencelab/element";
    const figure = document.createElement("fencelab-timeline");
    figure.addEventListener("change", (event) => { figure.text = event.detail.text + event.detail.outcome; });
    figure.addEventListener("click", (event) => event.clientX);
    figure.addEventListener("fencelab-failed", (event) => event.detail.reason === "mistakes");
    // @ts-expect-error there is no such outcome
    figure.addEventListener("change", (event) => event.detail.outcome === "overwriten");
    // @ts-expect-error it's a string
    figure.text = 1;`,
  );
  output(tool("web/e2e", "tsc"), ["--noEmit", "--strict", "--types", "", "--module", "nodenext", "element.mts"], place);
});
