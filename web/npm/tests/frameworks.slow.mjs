// The manual's examples of both elements in real projects. They download their tools, so only
// `cargo xtask release try frameworks` runs them.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { DARK_PAPER, example, hasPaper, LATE, LIGHT_PAPER, openTab, shortenPause } from "./figure.mjs";
import { launchBrowser, output, project, tool } from "./project.mjs";

// Pins the dependencies of the versions below.
const PUBLISHED_BEFORE = "2026-12-29";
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

/** Starts a server of the project, drags the figure on its first page, and goes on with `more`. */
const dragsIn = async (place, [name, ...args], more) => {
  const port = await freePort();
  const home = `http://127.0.0.1:${port}/`;
  const host = name === "next" ? "--hostname" : "--host";
  const server = spawn(program(place, name), [...args, host, "127.0.0.1", "--port", port], { cwd: place });
  const { tab, errors } = await openTab(browser, { colorScheme: "light" });
  const requests = [];
  tab.on("request", (request) => requests.push(request.url()));
  try {
    while (server.exitCode === null && !(await fetch(home).catch(() => false))) await sleep(200);
    await tab.goto(home, { waitUntil: "networkidle" });
    const figure = tab.locator("fencelab-timeline");
    await shortenPause(figure);
    await more(tab, figure);
    assert.deepEqual(errors, []);
    assert.deepEqual(
      requests.filter((address) => !address.startsWith(home)),
      [],
    );
  } finally {
    await tab.close();
    server.kill();
  }
};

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
