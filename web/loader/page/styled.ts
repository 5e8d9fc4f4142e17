// The page's script is `async`, so it may run before the style sheet has arrived.

// Resolves when the style sheet has loaded or failed. Code that measures the page or scrolls has to wait for this.
export const styled: Promise<void> = new Promise((resolve) => {
  const link = document.querySelector<HTMLLinkElement>("link[rel=stylesheet]");
  if (!link || link.sheet || document.readyState === "complete") {
    resolve();
    return;
  }
  link.addEventListener("load", () => resolve());
  // The link's `error` event may have fired before this script ran, but the window's `load` is still to come.
  addEventListener("load", () => resolve());
});
