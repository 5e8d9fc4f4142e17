// What npm installs from git. The repository here has only the files that matter, and its `cargo` leaves the built package as it is.
import assert from "node:assert/strict";
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { test } from "node:test";
import { output, project } from "./project.mjs";
import { folder, read, root } from "./support.mjs";

const { place } = project();
const [repository, user, programs] = ["repository", "user", "programs"].map((name) => join(place, name));

for (const name of [".gitignore", "README.md", "package.json", "xtask/prepare.mjs"])
  cpSync(join(root, name), join(repository, name));
output("git", ["init"], repository);
output("git", ["add", "."], repository);
output(
  "git",
  ["-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "--no-gpg-sign", "-m", "Start"],
  repository,
);

mkdirSync(programs);
writeFileSync(join(programs, "cargo"), "#!/bin/sh\n", { mode: 0o755 });
process.env.PATH = programs + delimiter + process.env.PATH;
process.env.CARGO_TARGET_DIR = join(folder, "../..");

const filesIn = (folder) => readdirSync(folder, { recursive: true }).sort();

test("it has the paths and the readme of the tarball", () => {
  mkdirSync(user);
  writeFileSync(join(user, "package.json"), "{}");
  output(
    "npm",
    ["install", "--offline", "--no-audit", "--no-fund", "--allow-git=root", `git+file://${repository}`],
    user,
  );
  const [fromGit, fromTarball] = [user, place].map((folder) => join(folder, "node_modules/fencelab"));
  assert.deepEqual(filesIn(fromGit), filesIn(fromTarball));
  assert.equal(readFileSync(join(fromGit, "README.md"), "utf8"), readFileSync(join(fromTarball, "README.md"), "utf8"));
  writeFileSync(join(user, "installed.mjs"), read("web/npm/tests/installed.mjs"));
  assert.match(output("node", ["installed.mjs"], user), /works/);
});

test("in somebody's checkout, preparing changes no file that git sees", () => {
  output("npm", ["run", "prepare"], repository);
  assert.ok(filesIn(join(repository, "dist")).includes("element.js"));
  assert.equal(output("git", ["status", "--porcelain"], repository), "");
});
