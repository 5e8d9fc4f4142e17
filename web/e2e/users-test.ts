// Runs the manual's Playwright test outside the checkout, as its reader does.
import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

// Where the manual's page expects the course.
const DOCUMENTED_SITE = "http://127.0.0.1:8041";

export function runUsersTest(
  html: string,
  spec: string,
  site: string,
  launchOptions: object,
): SpawnSyncReturns<string> {
  const cwd = mkdtempSync(join(tmpdir(), "fencelab-playwright-"));
  writeFileSync(join(cwd, "page.html"), html.replace(DOCUMENTED_SITE, site));
  writeFileSync(join(cwd, "page.spec.mjs"), spec);
  writeFileSync(join(cwd, "playwright.config.mjs"), `export default ${JSON.stringify({ use: { launchOptions } })}`);
  symlinkSync(fileURLToPath(new URL("node_modules", import.meta.url)), join(cwd, "node_modules"));

  const run = spawnSync("node_modules/.bin/playwright", ["test"], { cwd, encoding: "utf8", timeout: 55_000 });
  rmSync(cwd, { recursive: true });
  return run;
}
