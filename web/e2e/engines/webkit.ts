// Debian's WebKitGTK, through its WebDriver. It has no headless mode, so it gets an X server of its own.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect } from "@playwright/test";
import { type Actions, Builder, Key as Keys, type WebDriver } from "selenium-webdriver";
import { type Browser, type Key, PATIENCE_MS, program, WINDOW } from "./browser";

const KEYS: Record<Key, string> = { Enter: Keys.RETURN, Home: Keys.HOME, End: Keys.END, Tab: Keys.TAB };

export async function startWebKit(): Promise<Browser> {
  const [xvfb, webDriver] = [
    program("/usr/bin/Xvfb", "xvfb"),
    program("/usr/bin/WebKitWebDriver", "webkit2gtk-driver"),
  ];
  const home = mkdtempSync(join(tmpdir(), "fencelab-webkit-"));
  const started: ChildProcess[] = [];
  const end = async (): Promise<void> => {
    for (const child of started.reverse()) await stop(child);
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    // It finds a free display itself, and writes its number once it's ready.
    const options = [
      "-displayfd",
      "1",
      "-screen",
      "0",
      `${WINDOW.width}x${WINDOW.height}x24`,
      "-nolisten",
      "tcp",
      "-noreset",
    ];
    const screen = spawn(xvfb, options, { stdio: ["ignore", "pipe", "ignore"], detached: true });
    started.push(screen);
    const display = (await text(screen.stdout)).trim();
    if (display === "") throw new Error("Xvfb didn't start");
    const port = await freePort();
    started.push(
      spawn(webDriver, ["--host=127.0.0.1", `--port=${port}`], {
        env: environment(home, display),
        stdio: "ignore",
        detached: true,
      }),
    );
    return drive(await connect(`http://127.0.0.1:${port}`), end);
  } catch (error) {
    await end();
    throw error;
  }
}

// Nothing is inherited, so no proxy or desktop of the machine has a say.
function environment(home: string, display: string): NodeJS.ProcessEnv {
  return {
    PATH: process.env["PATH"],
    HOME: home,
    DISPLAY: `:${display}`,
    LANG: "C.UTF-8",
    DBUS_SESSION_BUS_ADDRESS: "disabled:",
    GSETTINGS_BACKEND: "memory",
    NO_AT_BRIDGE: "1",
    // There's no graphics card, and imitating one is slow.
    WEBKIT_DISABLE_COMPOSITING_MODE: "1",
    // After compiling a function in the background, WebKit sends the page a signal. In WebKitGTK 2.50 on x86-64, a
    // signal can crash the WebAssembly interpreter. With this option, the page waits for the compiler instead.
    JSC_useConcurrentJIT: "false",
  };
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

// Ends a process and those that it started.
async function stop(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  process.kill(-child.pid);
  await once(child, "exit");
}

async function connect(address: string): Promise<WebDriver> {
  await expect(() => fetch(`${address}/status`), "WebKitWebDriver answers").toPass({ timeout: PATIENCE_MS });
  // By default, the driver starts its own MiniBrowser with `--automation`, wherever this architecture has it.
  const driver = await new Builder()
    .disableEnvironmentOverrides()
    .usingServer(address)
    .withCapabilities({ browserName: "MiniBrowser" })
    .build();
  await driver.manage().setTimeouts({ script: PATIENCE_MS, pageLoad: PATIENCE_MS });
  await driver.manage().window().setRect(WINDOW);
  return driver;
}

function drive(driver: WebDriver, end: () => Promise<void>): Browser {
  const input = (): Actions => driver.actions({ async: true });
  return {
    goto: (address) => driver.get(address),
    reload: () => driver.navigate().refresh(),
    evaluate: async (expression, where) => {
      if (where === "frame") await driver.switchTo().frame(0);
      try {
        return await driver.executeScript(`return ${expression}`);
      } finally {
        if (where === "frame") await driver.switchTo().defaultContent();
      }
    },
    moveTo: ({ x, y }) => input().move({ x, y, duration: 0 }).perform(),
    down: () => input().press().perform(),
    up: () => input().release().perform(),
    press: (key) => input().sendKeys(KEYS[key]).perform(),
    type: (text) => input().sendKeys(text).perform(),
    paste: () => input().keyDown(Keys.CONTROL).sendKeys("v").keyUp(Keys.CONTROL).perform(),
    // The driver would answer `quit` only after a command that hangs.
    close: end,
  };
}
