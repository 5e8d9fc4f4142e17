// Gives a shadow root the course's styles, in one theme.

import type { Theme } from "../../loader/frame/theme";

export class ShadowStyle {
  // A sheet works only in the window that made it, and an element may move into a frame.
  readonly #sheets = new WeakMap<Document, Map<Theme, CSSStyleSheet>>();

  // The element with the class `pageClass` takes the place of the site's page. Its parent has the class `fl-reset`.
  constructor(
    private readonly css: string,
    private readonly pageClass: string,
  ) {}

  apply(root: ShadowRoot, theme: Theme): void {
    const view = root.ownerDocument.defaultView;
    if (!view) return;
    // Safari has these since 16.4. Unlike a `<style>`, they pass a strict content security policy.
    if (root.adoptedStyleSheets) {
      root.adoptedStyleSheets = [this.#sheetOf(theme, view)];
      return;
    }
    const style = root.querySelector("style") ?? root.appendChild(document.createElement("style"));
    style.textContent = this.#cssOf(theme);
  }

  #sheetOf(theme: Theme, view: typeof window): CSSStyleSheet {
    const ofDocument = this.#sheets.get(view.document) ?? new Map<Theme, CSSStyleSheet>();
    this.#sheets.set(view.document, ofDocument);
    let sheet = ofDocument.get(theme);
    if (!sheet) {
      sheet = new view.CSSStyleSheet();
      sheet.replaceSync(this.#cssOf(theme));
      ofDocument.set(theme, sheet);
    }
    return sheet;
  }

  #cssOf(theme: Theme): string {
    return (
      this.css
        .replace(/:root/g, ".fl-reset")
        .replace(/\b(html|body)\b/g, `.${this.pageClass}`)
        .replace(/screen and \(prefers-color-scheme: ?dark\)/, theme === "dark" ? "screen" : "not all")
        // A `rem` is the page's, and many pages make it 10 pixels.
        .replace(/([\d.]+)rem/g, (_, rems: string) => `${Number(rems) * 16}px`)
    );
  }
}
