// What the tests of <fencelab-timeline> share.
import assert from "node:assert/strict";
import { read } from "./support.mjs";

const REFERENCE = ["docs/figure-element.md", "docs/markdown.md", "docs/quiz-blocks.md"];

/** The first code block of these pages that contains this text. */
export const example = (text, pages = REFERENCE) => {
  const markdown = pages.map((page) => read(page)).join("\n");
  const blocks = [...markdown.matchAll(/^(`{3,})\w+\n(.*?)^\1$/gms)].map(([, , block]) => block);
  const found = blocks.find((block) => block.includes(text));
  assert.ok(found, `${pages} has no example with ${text}`);
  return found;
};

/** A's late write overwrites B's, unless the pause is short. */
export const LATE = `lock L  lease 10s  tokens from 41
store S  accepts any

0s   A acquire
1s   A pause 18s
2s   A write "old"
11s  B acquire
13s  B write "new"`;

export const showsOutcome = (figure, outcome) => figure.locator(`[data-outcome="${outcome}"]`).waitFor();

export const hasStatus = (figure, status) =>
  figure.and(figure.page().locator(`[data-fencelab-status="${status}"]`)).waitFor();

/** Drags the pause of `LATE` until A is back within its lease, and checks both outcomes. */
export const shortenPause = async (figure) => {
  await showsOutcome(figure, "overwritten");
  const { mouse } = figure.page();
  await figure.getByRole("slider").hover();
  const box = await figure.boundingBox();
  const thumb = await figure.getByRole("slider").boundingBox();
  await mouse.down();
  await mouse.move(box.x + box.width / 4, thumb.y + thumb.height / 2, { steps: 4 });
  await mouse.up();
  await showsOutcome(figure, "in-order");
};

export const LIGHT_PAPER = "rgb(253, 252, 249)";
export const DARK_PAPER = "rgb(21, 23, 28)";

export const hasPaper = async (figure, colour) => {
  const card = await figure.locator(".fl-card").elementHandle();
  await figure
    .page()
    .waitForFunction(([it, wanted]) => getComputedStyle(it).backgroundColor === wanted, [card, colour]);
};

/** A new tab, and all the errors and warnings that it reports. */
export const openTab = async (browser, options = {}) => {
  const tab = await browser.newPage(options);
  tab.setDefaultTimeout(30_000);
  const errors = [];
  tab.on("pageerror", (error) => errors.push(String(error)));
  tab.on("console", (message) => {
    if (["error", "warning"].includes(message.type())) errors.push(message.text());
  });
  return { tab, errors };
};
