// The page's script is `async`, so it may run before the style sheet has arrived.

// Resolves when the style sheet has loaded or failed. Wait for this before you scroll or read a computed style.
export function styled(): Promise<void> {
  return new Promise((resolve) => {
    const link = document.querySelector<HTMLLinkElement>("link[rel=stylesheet]");
    if (!link || link.sheet || document.readyState === "complete") {
      resolve();
      return;
    }
    link.addEventListener("load", () => resolve());
    // If the sheet fails, resolve on the window's `load`, since we may have missed the link's `error`.
    addEventListener("load", () => resolve());
  });
}
