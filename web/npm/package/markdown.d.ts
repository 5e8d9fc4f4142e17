// The options of both Markdown plugins.

/** How the figures and quizzes of a site are made. A block can override the first two: ` ```timeline lang=zh `. */
export interface FencelabMarkdownOptions {
  /** A language tag. Chinese ones show Chinese, and all others English. Unless given, figures and quizzes follow the page. */
  lang?: string | undefined;
  /** The colours. Unless given, the picture is light, and the live figure follows the page. */
  theme?: "light" | "dark" | undefined;
  /** The width of the picture that shows until the figure starts, from 320 to 4000 pixels: 360 unless given. */
  width?: number | undefined;
  /** A mistake in a block fails the build. With `false`, the build prints it and goes on, and the page shows it. */
  strict?: boolean | undefined;
}
