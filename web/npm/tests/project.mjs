// An empty project that has the packed package installed, as its users do it.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { folder, root } from "./support.mjs";

/** A program of the project's development tools. */
export const tool = (tools, name) => join(root, tools, "node_modules/.bin", name);

/** A development tool as a module. */
export const imported = (name) =>
  import(createRequire(join(root, "web/e2e/package.json")).resolve(name));

/** How Chromium is started. */
export const BROWSER = {
  executablePath: process.env.FENCELAB_CHROMIUM ?? "/usr/bin/chromium-headless-shell",
  // Repainting only a part of a tile can round a corner's pixel differently, and tests compare pictures exactly.
  args: ["--no-sandbox", "--disable-dev-shm-usage", "--disable-gpu", "--disable-partial-raster"],
};

/** Starts Chromium. */
export const launchBrowser = async () => {
  const { chromium } = (await imported("playwright-core")).default;
  return chromium.launch(BROWSER);
};

/** Runs a program, and gives what it prints. What it prints when it fails is part of the error. */
export const output = (program, args, cwd) => {
  try {
    return execFileSync(program, args, { cwd, encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] });
  } catch (error) {
    if (error.status === undefined || error.status === null) throw error; // It never ran.
    throw new Error(`${program} ${args.join(" ")}\n${error.stdout}${error.stderr}`);
  }
};

const { version } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));

/** Makes the project, in which these development tools can be imported too. It is removed after the tests. */
export const project = (tools = []) => {
  const place = mkdtempSync(join(tmpdir(), "fencelab-"));
  after(() => rmSync(place, { recursive: true }));
  output("npm", ["pack", folder, "--pack-destination", place], place);
  const packed = join(place, `fencelab-${version}.tgz`);
  writeFileSync(join(place, "package.json"), "{}");
  output("npm", ["install", "--offline", "--no-audit", "--no-fund", packed], place);
  for (const name of tools) symlinkSync(join(root, "web/e2e/node_modules", name), join(place, "node_modules", name));
  return { place, packed };
};
