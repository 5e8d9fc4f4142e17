// An instructor page that only its own computer can open says so, and hands out the public address that it's given.
import { readFile } from "node:fs/promises";
import { expect, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { LANGS } from "./lesson";

const WORDS = {
  zh: { warning: "只有你这台电脑打得开", unreadable: "这不是网址", local: "也只有你这台电脑", use: "使用这个网址" },
  en: {
    warning: "only your computer can open",
    use: "Use this address",
  },
};
const PUBLIC = "https://example.org/locks/";

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

// The snippets for a web page and for an LMS.
async function snippets(page: Page): Promise<string[]> {
  const copied = [];
  for (const place of [0, 1]) {
    await page.locator(".snippets button").nth(place).click();
    copied.push(await page.evaluate(() => navigator.clipboard.readText()));
  }
  return copied;
}

async function giftLinks(page: Page): Promise<string[]> {
  await page.locator("[name=students]").fill("2");
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator("[name=gift]").click()]);
  const gift = await readFile(await download.path(), "utf8");
  return [...gift.replaceAll("\\", "").matchAll(/href="([^#"]+)/g)].map(([, link = ""]) => link);
}

for (const lang of LANGS) {
  const words = WORDS[lang];

  test(`${lang}: the page warns, and then snippets and Moodle's links have the public address`, async ({
    page,
    baseURL,
  }) => {
    const hosts = new Set<string>();
    page.on("request", (request) => hosts.add(new URL(request.url()).origin));
    await page.goto(`/${lang}/teach/`);
    const [status, field] = [page.locator("#address [role=status]"), page.locator("#public-address")];
    await expect(status).toContainText(words.warning);
    await expect(page.locator("[data-address-reminder]")).toBeVisible();

    await field.fill("example.org/locks/en/teach/");
    await page.getByRole("button", { name: words.use }).click();
    await expect(status).toContainText(PUBLIC);
    await expect(page.locator("[data-address-reminder]")).toBeHidden();
    const copied = await snippets(page);
    expect(copied).toEqual([
      expect.stringContaining(`src="${PUBLIC}embed.js"`),
      expect.stringContaining(`src="${PUBLIC}${lang}/embed/`),
    ]);

    await page.reload();
    await expect(field).toHaveValue(PUBLIC);
    expect(await giftLinks(page)).toEqual(Array(8).fill(`${PUBLIC}${lang}/lab/`));
    expect([...hosts], "the public site is never asked").toEqual([new URL(baseURL ?? "").origin]);
  });
}

test("a wrong address gets a reason and changes nothing, and an empty one brings the warning back", async ({
  page,
}) => {
  await page.goto("/zh/teach/");
  const [status, problem, field] = [
    page.locator("#address [role=status]"),
    page.locator("#address-problem"),
    page.locator("#public-address"),
  ];
  await field.fill(PUBLIC);
  await field.press("Enter");
  for (const [typed, reason] of [
    ["<b>my site</b>", WORDS.zh.unreadable],
    ["localhost:8041", WORDS.zh.local],
  ] as const) {
    await field.fill(typed);
    await field.press("Enter");
    await expect(problem).toContainText(reason);
    await expect(field).toHaveAttribute("aria-invalid", "true");
    await expect(status).toContainText(PUBLIC);
  }
  await field.fill("");
  await field.press("Enter");
  await expect(problem).toBeEmpty();
  await expect(status).toContainText(WORDS.zh.warning);
});

test("where storage is blocked, the address counts until the page is closed", async ({ page }) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, "localStorage", {
      get: () => {
        throw new Error("blocked");
      },
    }),
  );
  await page.goto("/en/teach/");
  await page.locator("#public-address").fill(PUBLIC);
  await page.locator("#public-address").press("Enter");
  await expect(page.locator("#address")).toContainText("can't remember the address");
  expect((await snippets(page))[0]).toContain(PUBLIC);
});

test("a public site has no warning, and hands out its own address", async ({ page, baseURL }) => {
  // The browser believes that it's at this address, but every request goes to the test's server.
  const site = "https://course.example/";
  await page.route(`${site}**`, async (route) => {
    await route.fulfill({
      response: await route.fetch({ url: new URL(route.request().url().slice(site.length), baseURL).href }),
    });
  });
  await page.goto(`${site}en/teach/`);
  expect(new Set(await giftLinks(page))).toEqual(new Set([`${site}en/lab/`]));
  await expect(page.locator("#address")).toBeHidden();
  await expect(page.locator("[data-address-reminder]")).toBeHidden();
  await page.unrouteAll({ behavior: "ignoreErrors" });
});
