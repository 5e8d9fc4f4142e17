// The types of the entry that draws, too.
export * from "./index.js";

/** How a timeline is drawn. */
export interface DrawOptions {
  /** The language of the words in the picture: `"en"` unless given. */
  lang?: "en" | "zh" | undefined;
  /** The colours: `"light"` unless given. */
  theme?: "light" | "dark" | undefined;
  /** The width in pixels, from 320 to 4000: 720 unless given. */
  width?: number | undefined;
  /** Adds a slider below the axis, for the time marked `drag` or else the one with the most outcomes: `false` unless given. */
  slider?: boolean | undefined;
}

/**
 * Draws a timeline as an SVG picture that needs no style sheet: for slides, print and documents.
 * Throws the same errors as `run`.
 */
export function draw(text: string, options?: DrawOptions): string;
