// The package as its users get it: packed, installed, imported or required by name, with its types.
import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { output, project, tool } from "./project.mjs";
import { folder, load, read, root, seed } from "./support.mjs";

const file = (name) => readFileSync(join(folder, name), "utf8");
const described = JSON.parse(file("package.json"));
const { place, packed } = project();

/** Runs a program of the project. */
const runs = (name, source) => {
  writeFileSync(join(place, name), source);
  return output("node", [name], place);
};

const uses = `
  const store = new FencedStore("greater");
  store.write({ token: 42n, value: "B" });
  console.log(run(${JSON.stringify(seed)}).outcome.kind, store.write({ token: 41n, value: "A" }).seen);
  console.log(draw("").slice(0, 4));
`;

test("Node imports and requires it by name", () => {
  const imports = 'import { FencedStore, run } from "fencelab"; import { draw } from "fencelab/draw";';
  const requires = 'const { FencedStore, run } = require("fencelab"), { draw } = require("fencelab/draw");';
  assert.equal(runs("main.mjs", imports + uses), "late-refused 42n\n<svg\n");
  assert.equal(runs("main.cjs", requires + uses), "late-refused 42n\n<svg\n");
});

const pages = [read("README.md"), read("README.zh.md"), file("README.md"), file("manual/docs/javascript.md")];
const blocks = [...pages.join("\n").matchAll(/```js\n(.*?)```/gs)].map(([, block]) => block);
// element.test.mjs runs the README's lines for Playwright.
const examples = blocks.filter((block) => /(from |require\()"fencelab/.test(block));

for (const [number, example] of examples.entries()) {
  test(`example ${number + 1} of the readmes and the reference prints what it says`, () => {
    const printed = runs(example.includes("require(") ? "readme.cjs" : "readme.mjs", example);
    const said = [...example.matchAll(/^(?:console\.log.*;)? *\/\/ (.*)$/gm)].map(([, it]) => it);
    const answers = example.includes("everyPause") ? said : said.filter((it) => !/^[A-Z]/.test(it));
    assert.ok(answers.length > 0);
    let rest = printed;
    for (const answer of answers) {
      assert.ok(rest.includes(answer), `${answer} is not in\n${rest}`);
      rest = rest.slice(rest.indexOf(answer) + answer.length);
    }
  });
}

test("the examples that import it pass `tsc --strict`", () => {
  const files = examples.filter((it) => it.startsWith("import ")).map((example, number) => {
    writeFileSync(join(place, `readme-${number}.mts`), example);
    return `readme-${number}.mts`;
  });
  assert.ok(files.length >= 5);
  const node = ["--types", "node", "--typeRoots", join(root, "web/e2e/node_modules/@types"), "--skipLibCheck"];
  output(tool("web/e2e", "tsc"), ["--noEmit", "--strict", "--module", "nodenext", "--target", "es2022", ...node, ...files], place);
});

test("the readme's links lead to files of the installed package", () => {
  const links = [...file("README.md").matchAll(/\]\((?!https:)([^)#]+)/g)].map(([, link]) => link);
  assert.ok(links.length > 5);
  for (const link of links) assert.ok(link.startsWith("manual/") && existsSync(join(place, "node_modules/fencelab", link)), link);
});

test("its types need nothing that a project may not have, and no `skipLibCheck`", () => {
  const source = (slim) => `
    import { FencedStore, run, type Run } from "fencelab";
    import { draw } from "fencelab/draw";
    ${slim ? 'import { init } from "fencelab/slim"; void init;' : ""}
    const it: Run = run("");
    using store = new FencedStore("any");
    export const all: string[] = [draw("", { theme: "dark" }), it.outcome.kind, store.policy];
    // @ts-expect-error there is no such colour
    draw("", { theme: "red" });
  `;
  // Scripts can't import the entry for those who load the module themselves.
  const files = { "types.mts": source(true), "types.cts": source(false) };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(place, name), text);
  const strict = ["--noEmit", "--strict", "--exactOptionalPropertyTypes", "--types", ""];
  const tsc = (...options) => output(tool("web/e2e", "tsc"), [...strict, ...options], place);
  tsc("--module", "nodenext", "--target", "es2022", "--lib", "es2022", "types.mts", "types.cts");
  tsc("--module", "esnext", "--moduleResolution", "bundler", "--target", "es2022", "types.mts");
});

test("publint finds nothing to say", () => {
  assert.match(output(tool("web/e2e", "publint"), ["run", packed, "--strict"], place), /All good!/);
});

test("nothing works before a slim package is initialised, and everything after", () => {
  const printed = runs("slim.mjs", `
    import { readFileSync } from "node:fs";
    import { FencedStore, initSync, parse } from "fencelab/slim";
    for (const use of [() => parse(""), () => new FencedStore("any")]) {
      try { use(); } catch (error) { console.log(error instanceof Error, error.code); }
    }
    initSync(readFileSync("node_modules/fencelab/fencelab_bg.wasm"));
    console.log(parse("").readable, new FencedStore("any").policy);
  `);
  assert.equal(printed, "true not-loaded\ntrue not-loaded\ntrue any\n");
});

test("where nothing may be compiled, the error says what to do", () => {
  const printed = runs("refused.mjs", `
    import { run } from "fencelab";
    const { Module } = WebAssembly;
    WebAssembly.Module = function () { throw new WebAssembly.CompileError("not here"); };
    try { run(""); } catch (error) { console.log(error.code, error.message); }
    WebAssembly.Module = Module;
    console.log(run("").outcome.kind);
  `);
  assert.match(printed, /^not-loaded .*'wasm-unsafe-eval'.*fencelab\/slim.*not here.*\nno-writes\n$/);
});

test("its version is that of the project", () => {
  const [, version] = read("Cargo.toml").match(/\[workspace\.package\]\s+version = "(.*)"/);
  assert.equal(described.version, version);
});

test("types and values are the same list, and nothing of the module is left out", async () => {
  const offered = Object.keys(await load(folder, "index.js")).sort();
  const declared = [...file("index.d.ts").matchAll(/^export (?:function|class) (\w+)/gm)];
  assert.deepEqual(declared.map(([, name]) => name).sort(), offered);
  const inner = ["RawLockBackup", "RawStoreBackup", "default", "initSync", "recover", "runWithoutLongLists", "start"];
  const made = Object.keys(await load(folder, "fencelab.js")).filter((it) => !inner.includes(it));
  assert.deepEqual([...made.map((name) => name.replace(/^Raw/, "")), "toJSON"].sort(), offered);
  assert.deepEqual(Object.keys(await load(folder, "slim.js")).sort(), [...offered, "init", "initSync"].sort());
});

test("tokens are decimal strings in JSON", async () => {
  const { toJSON } = await load(folder, "index.js");
  assert.equal(toJSON({ token: 2n ** 64n - 1n, at: 1 }), '{"token":"18446744073709551615","at":1}');
  assert.equal(toJSON({ token: undefined, none: [1n] }, 1), '{\n "none": [\n  "1"\n ]\n}');
});

test("the repository's package.json has the same entries, in dist/", () => {
  const fromGit = JSON.parse(read("package.json").replaceAll('"./dist/', '"./'));
  for (const field of ["name", "version", "description", "license", "engines", "main", "types", "exports"]) {
    assert.deepEqual(fromGit[field], described[field], field);
  }
});

test("the trial of a release passes with the packed package", () => {
  writeFileSync(join(place, "installed.mjs"), read("web/npm/tests/installed.mjs"));
  assert.match(output("node", ["installed.mjs"], place), /works/);
});
