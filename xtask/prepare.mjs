// What `npm install --allow-git=root git+GIT_URL` runs: builds the package into dist/, where the package.json at the root points.
import { spawnSync } from "node:child_process";
import { cpSync, rmSync } from "node:fs";
import { resolve } from "node:path";

const { error, status } = spawnSync("cargo", ["xtask", "package"], { stdio: "inherit" });
if (error) {
  console.error("Installing fencelab from git compiles it, which needs Rust: install that from https://rustup.rs");
  console.error("从git安装fencelab要编译源码，需要Rust：请先从https://rustup.rs安装");
}
if (status !== 0) process.exit(1);
rmSync("dist", { recursive: true, force: true });
cpSync(resolve(process.env.CARGO_TARGET_DIR ?? "target", "npm/fencelab"), "dist", { recursive: true });
