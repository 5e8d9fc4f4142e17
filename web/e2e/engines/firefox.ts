// Debian's Firefox, through WebDriver BiDi. Debian has no geckodriver, and Puppeteer needs none.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { launch } from "puppeteer-core";
import { type Browser, PATIENCE_MS, program, WINDOW } from "./browser";

const PREFERENCES = {
  // Without names and proxies, no service can reach another host, whether or not it has a switch below.
  "network.dns.disabled": true,
  "network.proxy.type": 0,
  "network.trr.mode": 5,
  "app.normandy.enabled": false,
  "app.update.disabledForTesting": true,
  "browser.region.update.enabled": false,
  "datareporting.healthreport.uploadEnabled": false,
  "datareporting.policy.dataSubmissionEnabled": false,
  "dom.push.connection.enabled": false,
  "extensions.update.enabled": false,
  "media.gmp-manager.updateEnabled": false,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "toolkit.telemetry.enabled": false,
  // Processes that wait for further tabs only cost time.
  "dom.ipc.processPrelaunch.enabled": false,
};

export async function startFirefox(): Promise<Browser> {
  const executablePath = program("/usr/bin/firefox-esr", "firefox-esr");
  const home = mkdtempSync(join(tmpdir(), "fencelab-firefox-"));
  const removeHome = (): void => rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  const firefox = await launch({
    browser: "firefox",
    executablePath,
    // As root, Firefox refuses to start if HOME or a folder of the desktop is another user's, as in GitHub's containers.
    env: { PATH: process.env["PATH"], HOME: home, LANG: "C.UTF-8" },
    extraPrefsFirefox: PREFERENCES,
    defaultViewport: WINDOW,
    networkEnabled: false,
    timeout: PATIENCE_MS,
  }).catch((error: unknown) => {
    removeHome();
    throw error;
  });
  const page = await firefox.newPage();
  page.setDefaultTimeout(PATIENCE_MS);
  const { keyboard, mouse } = page;
  return {
    goto: async (address) => void (await page.goto(address)),
    reload: async () => void (await page.reload()),
    evaluate: (expression, where) => {
      const [frame] = where === "page" ? [page.mainFrame()] : page.mainFrame().childFrames();
      return frame ? frame.evaluate(expression) : Promise.reject(new Error("the page has no frame"));
    },
    moveTo: ({ x, y }) => mouse.move(x, y),
    down: () => mouse.down(),
    up: () => mouse.up(),
    press: (key) => keyboard.press(key),
    type: (text) => keyboard.type(text),
    paste: async () => {
      await keyboard.down("Control");
      await keyboard.press("v");
      await keyboard.up("Control");
    },
    close: () => firefox.close().finally(removeHome),
  };
}
