// After one visit, the site opens offline; it announces a new version, and loads it when the reader asks.
import { expect, type Page } from "@playwright/test";
import { test as base } from "./fixtures";
import { Host } from "./host";
import { openEntry, Timeline, WORDS, type Lang } from "./lesson";
import { readLevel, solve } from "./level";
import { answerClaims, claimsOf, watchItFail } from "./self-test";

// Each test has its own host, with the site in one of two folders.
const test = base.extend<{ folder: string; host: Host }>({
  folder: ["/", { option: true }],
  host: async ({ baseURL, folder }, use) => {
    const host = await Host.start(baseURL ?? "", folder);
    await use(host);
    await host.goAway().catch(() => undefined);
  },
});
test.use({ serviceWorkers: "allow" });

// Waits until the worker has cached everything it caches in advance.
async function isKept(page: Page): Promise<void> {
  await page.evaluate(async () => (await navigator.serviceWorker.ready).active?.state);
  await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller?.state), { timeout: 30_000 }).toBe("activated");
}

async function wakes(page: Page, lang: Lang): Promise<void> {
  const timeline = new Timeline(page, lang);
  await timeline.root.scrollIntoViewIfNeeded();
  await timeline.showPanel("change");
  await timeline.field.fill("0");
  await timeline.field.press("Enter");
  await expect(timeline.headline).toHaveText(WORDS[lang].inOrder);
}

// All errors that the browser reports.
function complaints(page: Page): string[] {
  const said: string[] = [];
  page.on("console", (message) => said.push(message.text()));
  page.on("pageerror", (error) => said.push(error.message));
  return said;
}

for (const [folder, lang, other] of [
  ["/", "zh", "en"],
  ["/courses/fencelab/", "en", "zh"],
] as const) {
  test.describe(`a site in ${folder}`, () => {
    test.use({ folder });
    test(`${lang}: after one page, others open without a network, and what isn't kept shows the way back`, async ({ page, host }) => {
      await page.goto(`${host.address}${lang}/01-two-executors/`);
      await isKept(page);
      await host.goAway();
      // A link without its trailing slash.
      await page.goto(`${host.address}${lang}/lab`);
      await expect(page).toHaveURL(`${host.address}${lang}/lab/`);
      await wakes(page, lang);
      await page.goto(`${host.address}${lang}/02-timeline/`);
      const figure = new Timeline(page, lang, "seed");
      await figure.root.locator(".fl-edit").click();
      await expect(figure.editor).toBeVisible();
      const quiz = page.locator("fencelab-quiz").last();
      await quiz.scrollIntoViewIfNeeded();
      await expect(quiz).toHaveAttribute("data-awake");
      await page.goto(`${host.address}${lang}/self-test/`);
      await answerClaims(page, await claimsOf(page), ["uuid"]);
      await watchItFail(page, "uuid");
      // A page of data.
      await page.goto(`${host.address}${lang}/search/?q=L`);
      await expect(page.locator(".found li").first()).toBeVisible();

      await page.goto(`${host.address}${other}/02-timeline/`);
      await expect(page.getByRole("heading", { name: "You're offline, and this page isn't saved" })).toBeVisible();
      await page.getByRole("link", { name: "To the English front page" }).click();
      await expect(page).toHaveURL(`${host.address}en/`);
      await expect(page.locator("html")).toHaveAttribute("lang", "en");
    });
  });
}

test("SQLite isn't fetched ahead, and works offline once it was used", async ({ page, host }) => {
  await page.goto(`${host.address}en/lab/sql/`);
  await isKept(page);
  expect(host.asked.filter((path) => path.startsWith("assets/sql"))).toEqual([]);
  await page.locator("[name=check]").click();
  await expect(page.locator("[data-answer=broken]")).toBeVisible();
  const keptOfSql = async (): Promise<number> => {
    const [name = ""] = await caches.keys();
    return (await (await caches.open(name)).keys()).filter(({ url }) => url.includes("assets/sql")).length;
  };
  await expect.poll(() => page.evaluate(keptOfSql)).toBe(new Set(host.asked.filter((path) => path.startsWith("assets/sql"))).size);
  await host.goAway();
  await page.reload();
  await page.locator("[name=check]").click();
  await expect(page.locator("[data-answer=broken]")).toBeVisible();
});

test("nothing of the other language is fetched ahead, and nothing outside the site", async ({ page, host }) => {
  await page.goto(`${host.address}zh/`);
  await isKept(page);
  const pages = host.asked.filter((path) => path.startsWith("en/"));
  expect(pages).toEqual(["en/"]);
  expect(host.asked.filter((path) => path.startsWith("zh/")).length).toBeGreaterThan(20);
  expect(host.asked.filter((path) => path.startsWith("outside"))).toEqual([]);
  // Once you read a page in another language, that language is cached, too.
  await page.goto(`${host.address}en/`);
  await expect.poll(() => host.asked.includes("en/08-remember/"), { timeout: 30_000 }).toBe(true);
});

test("after one page, a level can be played and the lab's cases are explored without a network", async ({ page, host }) => {
  const level = await readLevel(page, "en", "coupon");
  await page.goto(`${host.address}en/`);
  await isKept(page);
  await host.goAway();
  await page.goto(`${host.address}en/levels/coupon/`);
  await expect(page.locator("fencelab-level")).toHaveAttribute("data-awake");
  await solve(page.locator(".fl-level"), level);

  await page.goto(`${host.address}en/03-token/`);
  await page.locator("fencelab-level").scrollIntoViewIfNeeded();
  await expect(page.locator("fencelab-level")).toHaveAttribute("data-awake");

  await page.goto(`${host.address}en/lab/`);
  await openEntry(page, "case=cron");
  await expect(page.locator(".cm-content")).toContainText("worker");
  await expect(page.locator(".fl-tried:not([aria-busy])")).toHaveAttribute("data-answer", "broken");
});

test("social cards, packages and pages for frames aren't fetched ahead; a page that is comes without asking the host", async ({ page, host }) => {
  await page.goto(`${host.address}en/`);
  await isKept(page);
  expect(host.asked).toContain("en/08-remember/");
  expect(host.asked.filter((path) => /\.(png|zip|xml|txt)$|embed/.test(path))).toEqual([]);
  host.asked.length = 0;
  await page.goto(`${host.address}en/lab/`);
  await wakes(page, "en");
  expect(host.asked.filter((path) => path !== "sw.js")).toEqual([]);
});

test("a newer version is said, waits for the reader, and is loaded by a button", async ({ page, host }) => {
  const path = "zh/lab/";
  await page.goto(host.address + path);
  await isKept(page);
  const heading = page.getByRole("heading", { level: 1 });
  const before = (await heading.textContent()) ?? "";
  const after = `${before} II`;
  host.publish(path, `>${before}</h1>`, `>${after}</h1>`);
  await page.reload();
  await wakes(page, "zh");
  const bar = page.getByRole("status").filter({ hasText: "新版本" });
  await expect(bar).toBeVisible();
  await expect(bar).toBeInViewport();
  // Nothing has changed yet, and the reader can postpone it.
  await expect(heading).toHaveText(before);
  await bar.getByRole("button", { name: "以后再说" }).click();
  await expect(bar).toHaveCount(0);
  await page.reload();
  await expect(heading).toHaveText(before);
  await bar.getByRole("button", { name: "更新" }).press("Enter");
  await expect(heading).toHaveText(after);
  await expect(bar).toHaveCount(0);
  // The reader's saved version is still there, and the new page is cached as well.
  await host.goAway();
  await page.reload();
  await expect(heading).toHaveText(after);
  await expect(new Timeline(page, "zh").text).toHaveValue(/A pause 0s/);
});

test("a second page that is open stays as it is when the first one takes the newer version", async ({ page, context, host }) => {
  await page.goto(`${host.address}en/`);
  await isKept(page);
  const other = await context.newPage();
  await other.goto(`${host.address}en/lab/`);
  await wakes(other, "en");
  host.publish("en/", "</h1>", " II</h1>", /assets\/export-\w+\.js/);
  await page.reload();
  const bar = page.getByRole("status").filter({ hasText: "new version" });
  await expect(bar.getByRole("button")).toHaveText(["Load it", "Later"]);
  await bar.getByRole("button", { name: "Load it" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/ II$/);
  await expect(new Timeline(other, "en").text).toHaveValue(/A pause 0s/);
  // A file that this page needs only now isn't in the new version, but still loads.
  await new Timeline(other, "en").show("share");
  const share = new Timeline(other, "en").root.locator(".fl-lab-menu .fl-share");
  await share.locator("[data-export=tl]").click();
  await expect(share.locator(".fl-share-said")).not.toBeEmpty();
  await expect(share.locator(".fl-note-missing")).toHaveCount(0);
});

test("a file that is not of the listed version is not kept", async ({ page, host }) => {
  await page.goto(`${host.address}en/`);
  await isKept(page);
  // The host already has a newer page; the active worker still has the older list.
  host.publish("zh/lab/", "</h1>", " II</h1>");
  await page.goto(`${host.address}zh/lab/`);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/ II$/);
  await wakes(page, "zh");
  await host.goAway();
  await page.goto(`${host.address}zh/lab/`);
  await expect(page.getByRole("heading", { name: "You're offline, and this page isn't saved" })).toBeVisible();
});

test("when the host has no worker any more, nothing is kept and the next page comes from the network", async ({ page, host }) => {
  await page.goto(`${host.address}en/`);
  await isKept(page);
  host.publish("en/", "</h1>", " II</h1>", /^sw\.js$/);
  await page.reload();
  const kept = (): Promise<number[]> =>
    page.evaluate(async () => [(await navigator.serviceWorker.getRegistrations()).length, (await caches.keys()).length]);
  await expect.poll(kept).toEqual([0, 0]);
  await page.reload();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/ II$/);
  expect(await kept()).toEqual([0, 0]);
});

test("a page in a frame keeps nothing", async ({ page, host }) => {
  await page.route("**/frame.html", (route) =>
    route.fulfill({ contentType: "text/html", body: `<iframe width="1000" height="800" src="${host.address}en/02-timeline/"></iframe>` }),
  );
  await page.goto(`${host.address}frame.html`);
  const seed = page.frameLocator("iframe").locator("fencelab-timeline[name=seed]");
  await seed.scrollIntoViewIfNeeded();
  await expect(seed).toHaveAttribute("data-awake");
  await page.waitForTimeout(3_000);
  expect(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(0);
});

test.describe("where workers are blocked", () => {
  const ways: Record<string, () => void> = {
    "they are refused": () => {
      navigator.serviceWorker.register = () => Promise.reject(new DOMException("not here", "SecurityError"));
    },
    "there are none": () => {
      delete (Navigator.prototype as { serviceWorker?: unknown }).serviceWorker;
    },
    "they throw": () => {
      Object.defineProperty(Navigator.prototype, "serviceWorker", {
        get: () => {
          throw new DOMException("not here", "SecurityError");
        },
      });
    },
  };
  for (const [way, block] of Object.entries(ways)) {
    test(`${way}: the page works and nothing complains`, async ({ page, host }) => {
      const said = complaints(page);
      await page.addInitScript(block);
      await page.goto(`${host.address}en/lab/`);
      await wakes(page, "en");
      await page.waitForTimeout(2_500);
      expect(host.asked).not.toContain("sw.js");
      expect(said).toEqual([]);
    });
  }
});
