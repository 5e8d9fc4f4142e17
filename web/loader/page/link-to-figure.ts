// The way back to the figure from which the reader came to the lab, if any. islands/to-lab.ts makes it.

export const linkToFigure = (): HTMLAnchorElement | null => document.querySelector("a[data-to-figure]");
