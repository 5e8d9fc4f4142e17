// What `npm install --allow-git=root git+GIT_URL` runs: builds the package, and lays it out as in the tarball.
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, realpathSync, rmSync } from "node:fs";
import { resolve, sep } from "node:path";

/**
 * npm builds a git dependency in a clone of its own, inside its cache. Anywhere else, this may be somebody's checkout.
 * @returns {boolean}
 */
function isNpmsOwnClone() {
  const cache = process.env.npm_config_cache ?? "";
  return existsSync(cache) && realpathSync(".").startsWith(realpathSync(cache) + sep);
}

const { error, status } = spawnSync("cargo", ["xtask", "package"], { stdio: "inherit" });
if (error) {
  console.error("Installing fencelab from git compiles it, which needs Rust: install that from https://rustup.rs");
  console.error("从git安装fencelab要编译源码，需要Rust：请先从https://rustup.rs安装");
}
if (status !== 0) process.exit(1);

const built = resolve(process.env.CARGO_TARGET_DIR ?? "target", "npm/fencelab");
if (isNpmsOwnClone()) {
  // npm packs the root of the clone, so the package's readme and package.json have to replace the repository's.
  cpSync(built, ".", { recursive: true });
} else {
  // Other package managers read the repository's package.json, which points to dist/.
  rmSync("dist", { recursive: true, force: true });
  cpSync(built, "dist", { recursive: true });
}
