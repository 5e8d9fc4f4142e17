// The package in a browser: without a bundler, in bundles, and with a development server.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { after, before, test } from "node:test";
import { imported, launchBrowser, output, project, tool } from "./project.mjs";
import { read, seed } from "./support.mjs";

const { place } = project();

// Each page shows in its title that functions, classes and pictures work.
const uses = `
  const store = new FencedStore("greater");
  const pictured = typeof draw === "undefined" ? "" : draw("").slice(0, 4);
  document.title = [run(${JSON.stringify(seed)}).outcome.kind, store.policy, pictured].join(" ");
`;
const imports = (from) => `import { FencedStore, run } from "${from}";`;
const page = (...scripts) => `<!doctype html><html lang="en"><meta charset="utf-8"><title>…</title>${scripts.join("")}`;
const script = (src) => `<script src="${src}"></script>`;
const module = (src) => `<script type="module" src="${src}"></script>`;
const write = (name, text) => writeFileSync(join(place, name), text);

// Pages may run scripts of their own origin and WebAssembly, and load nothing else.
const policy = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'";
const types = { ".js": "text/javascript", ".html": "text/html" };
const server = createServer(({ url }, response) => {
  const path = url === "/" ? "/index.html" : url;
  const file = join(place, path);
  try {
    const body = readFileSync(file);
    const headers = { "content-type": types[extname(file)] };
    // The manual's example is a whole page with its script in it.
    if (path !== "/manual.html") headers["content-security-policy"] = policy;
    response.writeHead(200, headers).end(body);
  } catch {
    response.writeHead(404).end();
  }
});

let browser;
let tab;
let home;
const said = [];

before(async () => {
  await new Promise((listens) => server.listen(0, "127.0.0.1", listens));
  home = `http://127.0.0.1:${server.address().port}`;
  browser = await launchBrowser();
  tab = await browser.newPage();
  tab.on("console", (message) => said.push(message.text()));
  tab.on("pageerror", (error) => said.push(String(error)));
});

after(async () => {
  await browser?.close();
  server.close();
});

/** Opens a page, and checks what its title says in the end. */
const works = async (address, expected) => {
  said.length = 0;
  await tab.goto(address);
  const title = () => tab.waitForFunction(() => document.title !== "…", null, { timeout: 20_000 });
  await title().catch(() => assert.fail(`${address}: ${said.join("\n")}`));
  assert.equal(await tab.title(), expected);
};

test("a script tag is enough", async () => {
  for (const [entry, pictured] of [["index", ""], ["draw", "<svg"]]) {
    write("plain.js", `const { FencedStore, run, draw } = fencelab; ${uses}`);
    write("plain.html", page(script(`node_modules/fencelab/script/${entry}.js`), script("plain.js")));
    await works(`${home}/plain.html`, `late-refused greater ${pictured}`.trim());
  }
  assert.deepEqual(said, []);
});

test("so is an import without a bundler", async () => {
  write("module.js", imports("./node_modules/fencelab/index.js") + uses);
  write("module.html", page(module("module.js")));
  await works(`${home}/module.html`, "late-refused greater");
  assert.deepEqual(said, []);
});

test("the page in the manual prints what it says", async () => {
  const [, example] = read("docs/javascript.md").match(/```html\n(.*?)```/s);
  write("manual.html", example);
  said.length = 0;
  await tab.goto(`${home}/manual.html`);
  const answers = [...example.matchAll(/\/\/ (.*)$/gm)].map(([, answer]) => answer);
  assert.ok(answers.length > 0);
  assert.deepEqual(said, answers);
});

write("main.js", imports("fencelab") + uses);
write("pictures.js", `import { draw, FencedStore, run } from "fencelab/draw"; ${uses}`);

test("esbuild bundles it without any options", async () => {
  for (const [entry, pictured] of [["main.js", ""], ["pictures.js", "<svg"]]) {
    output(tool("web", "esbuild"), [entry, "--bundle", "--outfile=bundle.js"], place);
    write("bundle.html", page(script("bundle.js")));
    await works(`${home}/bundle.html`, `late-refused greater ${pictured}`.trim());
  }
});

test("Vite builds it, and serves it during development, without any options", async () => {
  const vite = await imported("vite");
  const options = { root: place, logLevel: "error" };
  write("index.html", page(module("./main.js")));
  await vite.build({ ...options, build: { outDir: "built" }, base: "/built/" });
  await works(`${home}/built/index.html`, "late-refused greater");
  const development = await vite.createServer({ ...options, server: { host: "127.0.0.1" } });
  try {
    await development.listen(0);
    await works(development.resolvedUrls.local[0], "late-refused greater");
  } finally {
    await development.close();
  }
});

test("the classes keep all 64 bits of a token there, and take no number for one", async () => {
  await tab.goto(`${home}/module.html`);
  const answers = await tab.evaluate(async () => {
    const { FencedStore, LeaseManager, toJSON } = await import("/node_modules/fencelab/index.js");
    const locks = new LeaseManager();
    locks.define("L", { lease: 10, tokens: { kind: "per-key", from: 2n ** 64n - 2n } });
    const { token } = locks.acquire({ lock: "L", client: "A" });
    const store = new FencedStore("greater");
    store.write({ token, value: "x" });
    const answers = [toJSON(locks.acquire({ lock: "L", client: "B" })), toJSON(store.write({ token, value: "x" }))];
    try {
      store.write({ token: 41, value: "x" });
    } catch (error) {
      answers.push(error.argument);
    }
    return answers;
  });
  assert.deepEqual(answers, [
    '{"granted":false,"reason":"held","by":"A"}',
    '{"accepted":false,"reason":"duplicate","seen":"18446744073709551614"}',
    "request.token",
  ]);
});

test("a panic is one call's error there, too", async () => {
  await tab.goto(`${home}/module.html`);
  const codes = await tab.evaluate(async (text) => {
    const { FencedStore, run } = await import("/node_modules/fencelab/index.js");
    const { RawFencedStore } = await import("/node_modules/fencelab/machines.js");
    RawFencedStore.prototype.backup = () => new RawFencedStore("no such policy", [], []);
    const store = new FencedStore("any");
    const code = (call) => {
      try {
        return call();
      } catch (error) {
        return error.code;
      }
    };
    return [code(() => store.backup()), code(() => store.policy), run(text).passed];
  }, seed);
  assert.deepEqual(codes, ["panic", "gone", true]);
});
