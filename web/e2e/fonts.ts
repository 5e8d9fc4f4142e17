// Sets pages in the fonts that the project's setup installs, whatever other fonts are installed.
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";

// Applies to this page, or to some elements of it, from now on.
export const setInOwnFonts = (page: Page, selector = ":root"): Promise<void> =>
  page.evaluate((selector) => {
    const fonts = new CSSStyleSheet();
    fonts.replaceSync(`${selector} { --sans: "Noto Sans CJK SC"; --mono: "Noto Sans Mono CJK SC"; }`);
    document.adoptedStyleSheets.push(fonts);
  }, selector);

// A CJK font's Latin letters are narrow, and its quotation marks are as wide as a Chinese character.
export async function setInLatinFont(page: Page): Promise<void> {
  for (const weight of ["400", "600", "700"]) {
    const file = new URL(`node_modules/@fontsource/inter/files/inter-latin-${weight}-normal.woff2`, import.meta.url);
    await page.evaluate(
      async ({ weight, base64 }) => {
        const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
        document.fonts.add(await new FontFace("Inter", bytes, { weight }).load());
      },
      { weight, base64: readFileSync(file, "base64") },
    );
  }
  await page.evaluate(() => document.documentElement.style.setProperty("--sans", "Inter"));
}
