// Sets pages in the fonts that the project's setup installs, whatever other fonts are installed.
import type { Page } from "@playwright/test";

// Applies to this page, or to some elements of it, from now on.
export const setInOwnFonts = (page: Page, selector = ":root"): Promise<void> =>
  page.evaluate((selector) => {
    const fonts = new CSSStyleSheet();
    fonts.replaceSync(`${selector} { --sans: "Noto Sans CJK SC"; --mono: "Noto Sans Mono CJK SC"; }`);
    document.adoptedStyleSheets.push(fonts);
  }, selector);
