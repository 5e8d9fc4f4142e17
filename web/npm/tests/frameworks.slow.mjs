// The manual's examples of both elements in real projects. They download their tools, so only
// `cargo xtask release try frameworks` runs them.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { DARK_PAPER, example, hasPaper, hasStatus, LATE, LIGHT_PAPER, openTab, shortenPause } from "./figure.mjs";
import { launchBrowser, output, project, tool } from "./project.mjs";

// Pins the dependencies of the versions below.
const PUBLISHED_BEFORE = "2027-01-10";
const VITE = "vite@8.4.4";
const REACT = ["react@19.3.1", "react-dom@19.3.1"];
// Vue and MDX would run what is in braces, and read what is in angle brackets.
const ASK = "Is {{ 1 + 1 }} <b>text</b>?";
const QUIZ = example("~~~fencelab-quiz").replace("A's lock", `${ASK} A's lock`);
const MARKDOWN = `# Notes\n\n\`\`\`timeline ask="${ASK}"\n${LATE}\n\`\`\`\n\n\`\`\`sh\necho still code\n\`\`\`\n\n${QUIZ}`;
const PAGE =
  '<!doctype html><link rel="icon" href="data:,"><div id="app"></div><script type="module" src="/main.js"></script>';

process.env.NEXT_TELEMETRY_DISABLED = "1";

let browser;
before(async () => {
  browser = await launchBrowser();
});
after(() => browser?.close());

/** A project outside the checkout, with the packed package, these others and these files. */
const projectWith = (packages, files) => {
  const { place } = project();
  output("npm", ["install", "--no-audit", "--no-fund", `--before=${PUBLISHED_BEFORE}`, ...packages], place);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(place, name)), { recursive: true });
    writeFileSync(join(place, name), text);
  }
  return place;
};

const program = (place, name) => join(place, "node_modules/.bin", name);

const freePort = async () => {
  const server = createServer();
  await new Promise((listens) => server.listen(0, "127.0.0.1", listens));
  const { port } = server.address();
  await new Promise((closed) => server.close(closed));
  return port;
};

/** Starts a server of the project, and calls `use` on this page. */
const visits = async (place, [name, ...args], page, use) => {
  const port = await freePort();
  const home = `http://127.0.0.1:${port}/`;
  const host = name === "next" ? "--hostname" : "--host";
  const server = spawn(program(place, name), [...args, host, "127.0.0.1", "--port", port], { cwd: place });
  const { tab, errors } = await openTab(browser, { colorScheme: "light" });
  const requests = [];
  tab.on("request", (request) => requests.push(request.url()));
  try {
    while (server.exitCode === null && !(await fetch(home).catch(() => false))) await sleep(200);
    await tab.goto(home + page, { waitUntil: "networkidle" });
    await use(tab);
    // mdBook's highlighter warns of each language that it doesn't know.
    assert.deepEqual(
      errors.filter((error) => !/the language 'timeline'|no-highlight mode/.test(error)),
      [],
    );
    assert.deepEqual(
      requests.filter((address) => !address.startsWith(home)),
      [],
    );
  } finally {
    await tab.close();
    server.kill();
  }
};

/** Drags the figure on a page, and goes on with `more`. */
const dragsIn = (place, server, more, page = "") =>
  visits(place, server, page, async (tab) => {
    const figure = tab.locator("fencelab-timeline");
    await shortenPause(figure);
    await more(tab, figure);
  });

const hearsOutcome = (tab) => tab.waitForFunction(() => document.title === "in-order");

const followsThemeAndScores = (switchSelector) => async (tab, figure) => {
  await tab.locator("pre", { hasText: "still code" }).waitFor();
  assert.equal(await figure.locator(".fl-do").innerText(), ASK);
  await hasPaper(figure, LIGHT_PAPER);
  const themeSwitch = tab.locator(switchSelector).first();
  await themeSwitch.click();
  await hasPaper(figure, DARK_PAPER);

  const quiz = tab.locator("fencelab-quiz");
  await quiz.locator("input[value=b]").check();
  await quiz.getByRole("button", { name: "Check" }).click();
  assert.equal(await quiz.evaluate((element) => element.score.score), 1);
  assert.ok((await quiz.locator(".fl-stem").innerText()).startsWith(ASK));
};

test("Vite with React", async () => {
  const place = projectWith([VITE, ...REACT, "@types/react@19.3.4"], {
    "index.html": PAGE,
    "Figure.jsx": example("// Figure.jsx"),
    "main.js": `import { createElement, StrictMode } from "react";
      import { createRoot } from "react-dom/client";
      import Figure from "./Figure.jsx";
      const figure = createElement(Figure, { text: ${JSON.stringify(LATE)}, onOutcome: (outcome) => { document.title = outcome; } });
      createRoot(document.getElementById("app")).render(createElement(StrictMode, null, figure));`,
    "typed.tsx": `import "fencelab/element";
      export const right = <fencelab-timeline lang="zh" className="a" onchange={(event) => event.detail.outcome.length}>lock L</fencelab-timeline>;
      // @ts-expect-error there is no such theme
      export const wrong = <fencelab-timeline theme="red" />;`,
  });
  output(
    tool("web/e2e", "tsc"),
    ["--noEmit", "--strict", "--jsx", "react-jsx", "--module", "preserve", "typed.tsx"],
    place,
  );
  output(program(place, "vite"), ["build"], place);
  await dragsIn(place, ["vite", "preview"], hearsOutcome);
  await dragsIn(place, ["vite", "dev"], hearsOutcome);
});

test("Vite with Vue", async () => {
  const place = projectWith([VITE, "vue@3.5.48", "@vitejs/plugin-vue@6.1.2"], {
    "index.html": PAGE,
    "Figure.vue": example("<!-- Figure.vue -->"),
    "vite.config.mjs": `import vue from "@vitejs/plugin-vue";
      const compilerOptions = { isCustomElement: (tag) => tag === "fencelab-timeline" };
      export default { plugins: [vue({ template: { compilerOptions } })] };`,
    "main.js": `import { createApp } from "vue";
      import Figure from "./Figure.vue";
      createApp(Figure, { text: ${JSON.stringify(LATE)}, onOutcome: (outcome) => { document.title = outcome; } }).mount("#app");`,
  });
  output(program(place, "vite"), ["build"], place);
  await dragsIn(place, ["vite", "preview"], hearsOutcome);
  await dragsIn(place, ["vite", "dev"], hearsOutcome);
});

test("Next.js", async () => {
  const place = projectWith(["next@16.5.3", ...REACT], {
    "app/Figure.jsx": example("// Figure.jsx"),
    "app/layout.jsx": `export const metadata = { icons: "data:," };
      export default function Layout({ children }) { return <html lang="en"><body>{children}</body></html>; }`,
    "app/page.jsx": `"use client";
      import Figure from "./Figure.jsx";
      export default function Page() {
        return <Figure text={${JSON.stringify(LATE)}} onOutcome={(outcome) => { document.title = outcome; }} />;
      }`,
  });
  output(program(place, "next"), ["build"], place);
  await dragsIn(place, ["next", "start"], hearsOutcome);
});

test("VitePress", async () => {
  const place = projectWith(["vitepress@1.6.4"], {
    "index.md": MARKDOWN,
    ".vitepress/config.mjs": example("// .vitepress/config.mjs"),
    ".vitepress/theme/index.js": example("// .vitepress/theme/index.js"),
  });
  output(program(place, "vitepress"), ["build"], place);
  const check = followsThemeAndScores(".VPSwitchAppearance:visible");
  // VitePress' own preview listens on all addresses.
  await dragsIn(place, ["vite", "preview", "--outDir", ".vitepress/dist"], check);
  await dragsIn(place, ["vitepress", "dev"], check);
});

test("Docusaurus", async () => {
  const docusaurus = ["core", "plugin-content-pages", "theme-classic"].map((name) => `@docusaurus/${name}@3.10.2`);
  const place = projectWith([...docusaurus, ...REACT], {
    "src/pages/index.md": MARKDOWN,
    // The switch for the theme is in the navigation bar.
    "docusaurus.config.js": example("// docusaurus.config.js").replace(
      "themes:",
      'themeConfig: { navbar: { title: "Notes" } }, themes:',
    ),
  });
  output(program(place, "docusaurus"), ["build"], place);
  await dragsIn(
    place,
    ["docusaurus", "serve", "--no-open"],
    followsThemeAndScores('button[aria-label^="Switch between"]'),
  );
});

const FIGURE = `\`\`\`timeline ask="${ASK}"\n${LATE}\n\`\`\``;
// A quiz's code stays as it is, also where it looks like a picture or a quotation.
const CODE = "> ![a](b.png)";
const INCLUDED = `~~~fencelab-quiz\nWhat is this? ![A dot](dot.svg)\n\n\`\`\`text\n${CODE}\n\`\`\`\n\n- [ ] A lock\n- [x] Secretword\n~~~\n`;
const DOT = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><circle cx="4" cy="4" r="4"/></svg>';

const answers = async (tab, figure) => {
  assert.equal(await figure.locator(".fl-do").textContent(), ASK);
  const quiz = tab.locator("fencelab-quiz");
  await quiz.locator("input[value=b]").check();
  await quiz.getByRole("button", { name: "Check" }).click();
  assert.equal(await quiz.evaluate((element) => element.score.score), 1);
  assert.doesNotMatch(await tab.locator("body").innerText(), /\[x]/);
};

test("Astro", async () => {
  const place = projectWith(["astro@7.5.8", "@astrojs/markdown-remark@7.4.0"], {
    "astro.config.mjs": example("// astro.config.mjs"),
    "src/pages/index.md": `---\nlayout: ../Page.astro\n---\n${MARKDOWN}`,
    "src/Page.astro": `<html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,"><body><slot />
      <script>import "fencelab/quiz";</script></body></html>`,
  });
  output(program(place, "astro"), ["build"], place);
  await dragsIn(place, ["vite", "preview"], answers);
});

/** Builds a site whose page includes a quiz. `scripts` is the folder for the two scripts, and `out` that of the site. */
const startsIn = async ({ files, scripts, build, out, page, index }) => {
  const place = projectWith([VITE], { [`${scripts}/start.js`]: example("startCodeBlocks();"), ...files });
  cpSync(join(place, "node_modules/fencelab/script/quiz.js"), join(place, scripts, "quiz.js"));
  cpSync(join(place, "node_modules/fencelab/fencelab_blocks.py"), join(place, "fencelab_blocks.py"));
  build(place);
  assert.doesNotMatch(readFileSync(join(place, out, index), "utf8"), /secretword/i);

  const check = async (tab, figure) => {
    await answers(tab, figure);
    assert.equal(await tab.locator("fencelab-quiz .fl-code-lines").innerText(), CODE);
    assert.equal(await tab.locator("fencelab-quiz img").evaluate((picture) => picture.naturalWidth), 9);
  };
  await dragsIn(place, ["vite", "preview", "--outDir", out], check, page);
};

/** Installs these packages for Python, and runs it with these arguments. */
const python = (packages, args) => (place) => {
  output("python3", ["-m", "venv", ".venv"], place);
  output(".venv/bin/pip", ["install", "--quiet", ...packages], place);
  output(".venv/bin/python", args, place);
};

const MKDOCS_PAGES = {
  "docs/index.md": "# Home",
  "docs/notes.md": `# Notes\n\n${FIGURE}\n\n--8<-- "quiz.md"\n`,
  "docs/dot.svg": DOT,
  "quiz.md": INCLUDED,
};

test("MkDocs", () =>
  startsIn({
    files: {
      ...MKDOCS_PAGES,
      "mkdocs.yml": `${example("# mkdocs.yml")}site_name: Notes\ntheme: { name: material, font: false }
markdown_extensions: [pymdownx.snippets, pymdownx.superfences]`,
    },
    scripts: "docs",
    build: python(["mkdocs==1.6.1", "mkdocs-material==9.8.4"], ["-m", "mkdocs", "build"]),
    out: "site",
    page: "notes/",
    index: "search/search_index.json",
  }));

test("Zensical", () =>
  startsIn({
    files: {
      ...MKDOCS_PAGES,
      "docs/start.js": example("document$.subscribe"),
      "zensical.toml": `${example("# zensical.toml")}pymdownx.snippets = {}\npymdownx.superfences = {}`.replace(
        "[project]",
        '[project]\nsite_name = "Notes"\ntheme.font = false\ntheme.features = ["navigation.instant"]',
      ),
    },
    scripts: "docs",
    build: python(["zensical==0.1.9"], ["-m", "zensical", "build"]),
    out: "site",
    page: "notes/",
    index: "search.json",
  }));

test("Sphinx", () =>
  startsIn({
    files: {
      "conf.py": `${example("# conf.py")}include_patterns = ["index.md"]\nhtml_extra_path = ["dot.svg"]\nhtml_favicon = "dot.svg"`,
      "index.md": `# Notes\n\n${FIGURE}\n\n\`\`\`{include} quiz.md\n\`\`\`\n`,
      "dot.svg": DOT,
      "quiz.md": INCLUDED,
    },
    scripts: "_static",
    build: python(["sphinx==9.0.4", "myst-parser==5.3.0"], ["-m", "sphinx", ".", "site"]),
    out: "site",
    index: "searchindex.js",
  }));

test("mdBook", () =>
  startsIn({
    files: {
      "book.toml": example("# book.toml").replace("[output.html]", "[output.html]\nhash-files = false"),
      "src/SUMMARY.md": "- [Notes](index.md)",
      "src/index.md": `# Notes\n\n${FIGURE}\n\n{{#include ../quiz.md}}\n`,
      "src/dot.svg": DOT,
      "quiz.md": INCLUDED,
    },
    scripts: ".",
    build: (place) => {
      output(
        "micromamba",
        ["create", "--yes", "--prefix", "./tool", "--channel", "conda-forge", "mdbook=0.5.2"],
        place,
      );
      output("tool/bin/mdbook", ["build"], place);
    },
    out: "book",
    index: "searchindex.js",
  }));

test("reveal.js", async () => {
  const narrated = example("<fencelab-timeline editable>").replace(/<.*>\n/g, "");
  const slides = [`## Steps\n\n\`\`\`timeline\n${narrated}\`\`\``, `## Drag\n\n${FIGURE}`, INCLUDED, "## The end"];
  const place = projectWith([VITE, "reveal.js@6.0.2"], {
    "site/dot.svg": DOT,
    "site/notes.md": slides.join("\n\n---\n\n"),
    "site/index.html": example("fencelabQuiz.reveal").replace("<link", '<link rel="icon" href="data:,"><link'),
  });
  cpSync(join(place, "node_modules/reveal.js/dist"), join(place, "site"), { recursive: true });
  cpSync(join(place, "node_modules/fencelab/script/quiz.js"), join(place, "site/quiz.js"));

  await visits(place, ["vite", "preview", "--outDir", "site"], "", async (tab) => {
    const [steps, figure] = [0, 1].map((place) => tab.locator("fencelab-timeline").nth(place));
    const slide = () => tab.evaluate("Reveal.getIndices().h");
    await hasStatus(steps, "ready");
    await hasStatus(figure, "ready");
    const { y, height } = await steps.locator(".fl-card").boundingBox();
    assert.ok(y >= 0 && y + height <= tab.viewportSize().height);

    // Five captions and the outcome, and then the second figure's question and outcome.
    for (const expected of [0, 0, 0, 0, 0, 0, 1, 1]) {
      await tab.keyboard.press("ArrowRight");
      assert.equal(await slide(), expected);
    }
    // A drag would miss the slider while its slide is still moving in.
    await tab.waitForFunction("document.getAnimations().length === 0");
    await shortenPause(figure);
    // The slider gives the keys back to the deck just after the click.
    await figure.locator(":focus").waitFor({ state: "detached" });
    await tab.keyboard.press("ArrowRight");
    assert.equal(await slide(), 2);

    // The space bar chooses an option that has the focus. After a click on one, an arrow turns the slide instead.
    const quiz = tab.locator("fencelab-quiz");
    const option = quiz.locator("input[value=a]");
    await tab.keyboard.press("Tab");
    await option.press(" ");
    assert.deepEqual([await option.isChecked(), await slide()], [true, 2]);
    await option.click();
    await quiz.locator(":focus").waitFor({ state: "detached" });
    await tab.keyboard.press("ArrowRight");
    assert.deepEqual([await option.isChecked(), await slide()], [true, 3]);
    await tab.keyboard.press("ArrowLeft");

    await answers(tab, figure);
    const box = await quiz.boundingBox();
    assert.ok(box.y >= 0 && box.y + box.height <= tab.viewportSize().height);
    await tab.waitForFunction((element) => element.scrollHeight <= element.clientHeight, await quiz.elementHandle());
    await tab.keyboard.press("ArrowLeft");
    assert.equal(await slide(), 1);
  });
});
