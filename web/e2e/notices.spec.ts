// The licences of what pages load: in our site, in an author's, and in their SCORM packages.
import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { download, ownSite } from "./scorm-package";

const FILE = "fencelab-notices.txt";
const NOTICES = readFileSync(new URL("../site/notices.txt", import.meta.url), "utf8");
const LABELS = { zh: "第三方软件的许可证", en: "Third-party licences" };

for (const [lang, label] of Object.entries(LABELS)) {
  test(`${lang}: the footer leads to the notices`, async ({ page }) => {
    await page.goto(`/${lang}/02-timeline/`);
    await page.locator("footer.site").getByRole("link", { name: label }).click();
    await expect(page.locator("body")).toContainText("Fencelab的许可证与版权声明");
  });
}

test("an author's site and its packages have the notices", async ({ page }) => {
  const onSite = await page.request.get(`${ownSite()}/${FILE}`);
  const files = await download(page, `${ownSite()}/en/scorm/01-first.zip`);
  // The decoder drops the byte order mark.
  expect(new TextDecoder().decode(await onSite.body())).toBe(NOTICES);
  expect(new TextDecoder().decode(files[FILE])).toBe(NOTICES);
});
