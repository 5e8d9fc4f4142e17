// The `test` of all specs. A new tab needs a new process, which compiles our modules and Playwright's scripts again, and
// that takes longer than most tests. So a test gets the tab of an earlier one, with nothing of that test left in it.
import {
  type Browser,
  type BrowserContext,
  test as base,
  type CDPSession,
  type Page,
  type ViewportSize,
} from "@playwright/test";

// The effects of these methods stay in a tab. After a test has called one, the next test gets a new tab. Routes are
// among them, because the browser caches what they answer.
const LASTING = {
  page: ["addLocatorHandler", "exposeBinding", "exposeFunction", "route", "setExtraHTTPHeaders"],
  context: [
    "addCookies",
    "addInitScript",
    "exposeBinding",
    "exposeFunction",
    "grantPermissions",
    "newCDPSession",
    "route",
    "setExtraHTTPHeaders",
    "setOffline",
  ],
  clock: ["fastForward", "install", "pauseAt", "runFor", "setFixedTime", "setSystemTime"],
} as const;

// Between tests, a tab shows this file: it's of the site's origin, and runs nothing.
const BLANK = "/embed.js";

// Runs in the page. A drag handle pulses until it's used, which has the browser paint 60 frames a second.
function pausePulse(): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(".fl-pulse { animation-play-state: paused !important }");
  document.adoptedStyleSheets.push(sheet);
}

// Runs in the page. A new reader's order of choices comes from `Math.random`, and a test must get the same one in each run.
function seedRandom(): void {
  let state = 1;
  Math.random = () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

// A browser context with one page.
export class Tab {
  // The running test's. The context still has that of the test which opened it.
  viewport: ViewportSize | null = null;
  #hasLastingChange = false;
  #hasAddedTouch = false;
  readonly #initScripts: { dispose(): Promise<void> }[] = [];
  // The origins that may have stored something since the last reset.
  readonly #origins = new Set<string>();

  private constructor(
    readonly context: BrowserContext,
    readonly page: Page,
    private readonly devtools: CDPSession,
  ) {
    this.#watch(page, LASTING.page);
    this.#watch(context, LASTING.context);
    this.#watch(context.clock, LASTING.clock);
    const addInitScript = page.addInitScript.bind(page);
    page.addInitScript = async (script, argument) => {
      const added = await addInitScript(script, argument);
      this.#initScripts.push(added);
      return added;
    };
    const newPage = context.newPage.bind(context);
    context.newPage = async () => {
      const other = await newPage();
      if (this.viewport) await other.setViewportSize(this.viewport);
      return other;
    };
    context.on("framenavigated", (frame) => {
      if (frame.url().startsWith("http")) this.#origins.add(new URL(frame.url()).origin);
    });
  }

  // Playwright gives the context the options of the running test.
  static async open(browser: Browser): Promise<Tab> {
    const context = await browser.newContext();
    await context.addInitScript(pausePulse);
    await context.addInitScript(seedRandom);
    const page = await context.newPage();
    return new Tab(context, page, await context.newCDPSession(page));
  }

  get isReusable(): boolean {
    return !this.#hasLastingChange && !this.page.isClosed();
  }

  // Has a tab without `hasTouch` lay out its page for a touch screen, or for a mouse again.
  async setTouch(enabled: boolean): Promise<void> {
    this.#hasAddedTouch = enabled;
    await this.devtools.send("Emulation.setTouchEmulationEnabled", { enabled });
  }

  // Undoes what a test did. Only the browser's caches stay.
  async reset(): Promise<void> {
    const { context, page, devtools } = this;
    for (const other of context.pages()) if (other !== page) await other.close();
    for (const script of this.#initScripts.splice(0)) await script.dispose();
    // Before storage is cleared, because a page may store something as it's left.
    await page.goto(BLANK);
    await page.evaluate(() => {
      localStorage.clear();
      sessionStorage.clear();
    });
    this.#origins.delete(new URL(page.url()).origin);
    for (const origin of this.#origins)
      await devtools.send("Storage.clearDataForOrigin", { origin, storageTypes: "local_storage" });
    this.#origins.clear();
    if (this.#hasAddedTouch) await this.setTouch(false);
    await page.mouse.move(-1, -1);
    await page.mouse.up();
  }

  #watch<Target extends object>(target: Target, methods: readonly (keyof Target)[]): void {
    for (const name of methods) {
      const method = target[name] as (...parameters: unknown[]) => unknown;
      const watched = (...parameters: unknown[]): unknown => {
        this.#hasLastingChange = true;
        return method.apply(target, parameters);
      };
      Object.assign(target, { [name]: watched });
    }
  }
}

export const test = base.extend<{ tab: Tab; tabKind: string }, { idleTabs: Map<string, Tab> }>({
  idleTabs: [
    async ({ browser: _ }, use) => {
      const tabs = new Map<string, Tab>();
      await use(tabs);
      for (const tab of tabs.values()) await tab.context.close();
    },
    { scope: "worker" },
  ],
  // The options that can't be changed once a tab is open. A spec that uses another such option has to add it here.
  tabKind: (
    {
      baseURL,
      contextOptions,
      deviceScaleFactor,
      hasTouch,
      isMobile,
      javaScriptEnabled,
      locale,
      permissions,
      serviceWorkers,
    },
    use,
  ) =>
    use(
      JSON.stringify({
        baseURL,
        contextOptions,
        deviceScaleFactor,
        hasTouch,
        isMobile,
        javaScriptEnabled,
        locale,
        permissions,
        serviceWorkers,
      }),
    ),
  tab: async ({ browser, idleTabs, tabKind, viewport, colorScheme, contextOptions, serviceWorkers }, use) => {
    const tab = idleTabs.get(tabKind) ?? (await Tab.open(browser));
    idleTabs.delete(tabKind);
    const { forcedColors = "none", reducedMotion = "no-preference" } = contextOptions;
    await tab.page.emulateMedia({ media: null, colorScheme, forcedColors, reducedMotion });
    tab.viewport = viewport;
    if (viewport) await tab.page.setViewportSize(viewport);
    await use(tab);
    if (tab.isReusable && serviceWorkers === "block") {
      await tab.reset();
      idleTabs.set(tabKind, tab);
    } else {
      await tab.context.close();
    }
  },
  context: ({ tab }, use) => use(tab.context),
  page: ({ tab }, use) => use(tab.page),
});
