// Lists and reads the samples, and runs the command on them.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { root, target } from "../../web/npm/tests/support.mjs";

const STORED = join(root, "tests/stored");

/** Our own site, as last built. */
export const SITE = join(target, "site");

export const text = (path) => readFileSync(join(STORED, path), "utf8");
export const json = (path) => JSON.parse(text(path));

/** The paths of everything in a folder, such as `keys/6db2e749.json`. An empty folder fails. */
export function samplesIn(folder) {
  const names = readdirSync(join(STORED, folder)).sort();
  assert.notEqual(names.length, 0, `${folder} has no sample`);
  return names.map((name) => `${folder}/${name}`);
}

/** The entries of a sample that is a JSON object. An empty object fails. */
export function entriesOf(path) {
  const entries = Object.entries(json(path));
  assert.notEqual(entries.length, 0, `${path} is empty`);
  return entries;
}

/** Copies the samples for a command that may write files. The copy is removed after the tests. */
export function copyOfSamples() {
  const copy = mkdtempSync(join(tmpdir(), "fencelab-stored-"));
  cpSync(STORED, copy, { recursive: true });
  after(() => rmSync(copy, { recursive: true }));
  return copy;
}

/** Runs the command, checks its exit status, and returns its output. */
export function fencelab(cwd, line, status, input = "") {
  const result = spawnSync(process.env.FENCELAB_CLI, line.split(" "), { cwd, input, encoding: "utf8" });
  assert.equal(result.status, status, `fencelab ${line}\n${result.stdout}${result.stderr}`);
  return result.stdout;
}
