// Runs the browser tests in Debian's Chromium, against a server that `cargo xtask test` starts.
import { availableParallelism } from "node:os";
import { defineConfig } from "@playwright/test";

// Chromium builds a page's compositor anew for each navigation, unless `RenderDocument` is limited like this. The flag
// replaces Playwright's own, so the other two repeat that.
const FEATURES = "--enable-features=RenderDocument:level/crashed-frame,CDPScreenshotNewSurface,SkipListAccountsWithoutGaiaCookies";

const STORED = "**/e2e/stored/*.spec.ts";
const DOCUMENTED = "documented.spec.ts";

export default defineConfig({
  testDir: ".",
  projects: [
    { name: "pages", testIgnore: [STORED, DOCUMENTED, "engines/**", "serve/**"] },
    // These two run on `cargo xtask serve`, whose unoptimised programs are several times slower.
    { name: "serve", testMatch: "serve/serve.spec.ts", expect: { timeout: 60_000 } },
    { name: "journeys", grep: /@journey/, timeout: 120_000, expect: { timeout: 60_000 } },
    { name: "stored", testMatch: STORED },
    { name: "documented", testMatch: DOCUMENTED },
    // Playwright only runs these: they start Debian's Firefox and WebKit themselves.
    { name: "engines", testMatch: "engines/*.spec.ts", timeout: 240_000 },
  ],
  outputDir: "output",
  fullyParallel: true,
  forbidOnly: true,
  retries: 0,
  workers: availableParallelism(),
  timeout: 60_000,
  expect: {
    timeout: 10_000,
    // Approved screenshots: docs/contributing/testing.md says what they are for, and how to update them.
    toHaveScreenshot: { maxDiffPixelRatio: 0.005, pathTemplate: "{testDir}/pictures/{arg}{ext}" },
  },
  updateSnapshots: process.env["UPDATE"] ? "all" : "none",
  // CI may show only the end of a log. "dot" prints failures there, while "line" prints each when it happens.
  reporter: [[process.stdout.isTTY ? "line" : "dot"], ["./slowest.ts"]],
  use: {
    baseURL: process.env["FENCELAB_URL"] ?? "http://127.0.0.1:8080",
    browserName: "chromium",
    viewport: { width: 1100, height: 900 },
    // Without a worker's cache, a test can change files while it runs. `offline.spec.ts` tests the worker.
    serviceWorkers: "block",
    launchOptions: {
      executablePath: process.env["FENCELAB_CHROMIUM"] ?? "/usr/bin/chromium-headless-shell",
      args: ["--no-sandbox", "--disable-gpu", "--disable-quic", "--disable-background-networking", FEATURES],
    },
  },
});
