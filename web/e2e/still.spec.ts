// Without JavaScript, the diagrams must survive the browser's HTML parser.
import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { LANGS } from "./lesson";

test.use({ javaScriptEnabled: false });

for (const lang of LANGS) {
  for (const path of ["06-limits", "02-timeline", "lab"]) {
    test(`${lang}: the pictures of ${path} are whole without JavaScript`, async ({ page }) => {
      await page.goto(`/${lang}/${path}/`);
      const pictures = page.locator("svg.fl-svg");
      expect(await pictures.count()).toBeGreaterThan(0);
      for (const picture of await pictures.all()) {
        // The last part of the diagram is inside it, so nothing closed the `svg` early.
        await expect(picture.locator("> .fl-names-part")).toBeAttached();
      }
      // The parser moves everything after a non-SVG element out of the diagram.
      await expect(page.locator("fencelab-timeline:not(details *) svg .fl-value").first()).toBeVisible();
      await expect(page.locator("fencelab-timeline:not(details *) svg .fl-dot").first()).toBeVisible();
      await expect(page.locator(":is(.fl-request, .fl-dot, .fl-stop):not(svg *)")).toHaveCount(0);
    });
  }
}
