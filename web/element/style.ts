// Gives a shadow root the course's styles, in one theme.

import css from "fencelab-element/style.txt";
import type { Theme } from "./theme";

const sheets = new Map<Theme, CSSStyleSheet>();

export function applyStyle(root: ShadowRoot, theme: Theme): void {
  // Safari has these since 16.4. Unlike a `<style>`, they pass a strict content security policy.
  if (root.adoptedStyleSheets) {
    root.adoptedStyleSheets = [sheetOf(theme)];
    return;
  }
  const style = root.querySelector("style") ?? root.appendChild(document.createElement("style"));
  style.textContent = cssOf(theme);
}

function sheetOf(theme: Theme): CSSStyleSheet {
  let sheet = sheets.get(theme);
  if (!sheet) {
    sheet = new CSSStyleSheet();
    sheet.replaceSync(cssOf(theme));
    sheets.set(theme, sheet);
  }
  return sheet;
}

function cssOf(theme: Theme): string {
  return (
    css
      // The card takes the place of the site's page.
      .replace(/:root|\b(html|body)\b/g, ".fl-card")
      .replace(/screen and \(prefers-color-scheme: ?dark\)/, theme === "dark" ? "screen" : "not all")
      // A `rem` is the page's, and many pages make it 10 pixels.
      .replace(/([\d.]+)rem/g, (_, rems: string) => `${Number(rems) * 16}px`)
  );
}
