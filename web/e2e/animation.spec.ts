// The animation at the top of each README is a recording of the front page's figure, and has to show today's product.
// UPDATE=1 records it again (docs/contributing/testing.md).
import { readFileSync, writeFileSync } from "node:fs";
import { expect, type Locator } from "@playwright/test";
import { decode as decodePng } from "fast-png";
import { decodeFrames, encode as encodeGif } from "modern-gif";
import { test } from "./fixtures";
import { setInLatinFont, setInOwnFonts } from "./fonts";
import { LANGS, WORDS, wake } from "./lesson";

const ROOT = new URL("../../", import.meta.url);
const READMES = { en: "README.md", zh: "README.zh.md" };
const FIGURE = "fencelab-timeline[name=first]";
const MAX_BYTES = 400_000;
const IS_RECORDING = Boolean(process.env["UPDATE"]);
const HOW_TO_RECORD = "To record the animation again: UPDATE=1, see docs/contributing/testing.md";

// How long a frame is shown, in milliseconds.
const MOVING = 110;
const READING = 2_600;

// The READMEs show the animation scaled down, so that it's sharp on a dense screen.
test.use({ deviceScaleFactor: 2, contextOptions: { reducedMotion: "reduce" } });

interface Point {
  x: number;
  y: number;
}

interface Frame {
  width: number;
  height: number;
  // Red, green, blue and alpha.
  data: Uint8ClampedArray<ArrayBuffer>;
  delay: number;
}

// Screenshots leave the mouse pointer out, so the page draws one.
function drawPointer(): void {
  const pointer = document.createElement("div");
  pointer.style.cssText = `position: fixed; z-index: 99; width: 14px; height: 21px; background: #111; pointer-events: none;
    clip-path: polygon(0 0, 100% 62%, 58% 64%, 80% 94%, 62% 100%, 40% 70%, 0 88%)`;
  document.body.append(pointer);

  const follow = (event: PointerEvent): void => {
    pointer.style.left = `${event.clientX}px`;
    pointer.style.top = `${event.clientY}px`;
  };
  addEventListener("pointermove", follow, { capture: true });
}

async function boxOf(element: Locator): Promise<Point & { width: number; height: number }> {
  const box = await element.boundingBox();
  if (!box) throw new Error(`${element} isn't visible`);
  return box;
}

// A point near an element's lower edge, where the pointer doesn't hide the label.
async function pointAt(element: Locator): Promise<Point> {
  const { x, y, width, height } = await boxOf(element);
  return { x: x + width / 2, y: y + height * 0.7 };
}

// The points of a straight move, without its start.
function pointsBetween(from: Point, to: Point, count: number): Point[] {
  return Array.from({ length: count }, (_, index) => {
    const share = (index + 1) / count;
    return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
  });
}

// The figure from its verdict down to its switch, with a margin.
async function photograph(figure: Locator, delay: number): Promise<Frame> {
  const page = figure.page();
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));

  const top = await boxOf(figure.locator(".fl-result"));
  const bottom = await boxOf(figure.getByRole("radiogroup"));
  const clip = { x: top.x - 20, y: top.y - 12, width: top.width + 40, height: bottom.y + bottom.height - top.y + 17 };
  const { width, height, channels, data: pixels } = decodePng(await page.screenshot({ animations: "disabled", clip }));

  const data = new Uint8ClampedArray(width * height * 4).fill(255);
  for (let pixel = 0; pixel < width * height; pixel += 1) {
    for (let colour = 0; colour < 3; colour += 1) data[pixel * 4 + colour] = pixels[pixel * channels + colour] ?? 0;
  }
  return { width, height, data, delay };
}

// The share of the colour values that differ by more than a GIF's small palette explains.
function difference(stored: Uint8ClampedArray, drawn: Uint8ClampedArray): number {
  if (stored.length !== drawn.length) return 1;

  let changed = 0;
  for (let index = 0; index < stored.length; index += 1) {
    if (Math.abs((stored[index] ?? 0) - (drawn[index] ?? 0)) > 40) changed += 1;
  }
  return changed / stored.length;
}

// Makes A's pause longer until a write is lost, and then turns the check on. Calls `show` for each frame.
async function dragAndFix(figure: Locator, show: (delay: number) => Promise<void>): Promise<void> {
  const { mouse } = figure.page();
  const outcome = figure.locator("[data-outcome]");
  const slider = figure.getByRole("slider");
  const fix = figure.locator(".fl-switch label").last();

  async function glide(from: Point, to: Point, frames: number): Promise<void> {
    for (const { x, y } of pointsBetween(from, to, frames)) {
      await mouse.move(x, y);
      await show(MOVING);
    }
  }

  // The figure opens with the long pause, so the slider first goes back to a short one.
  const longPause = await pointAt(slider);
  const shortPause = { x: longPause.x - 260, y: longPause.y };
  await mouse.move(longPause.x, longPause.y);
  await mouse.down();
  await mouse.move(shortPause.x, shortPause.y, { steps: 2 });
  await mouse.up();
  await expect(outcome).toHaveAttribute("data-outcome", "in-order");
  await show(READING);

  await mouse.down();
  await glide(shortPause, longPause, 12);
  await mouse.up();
  await expect(outcome).toHaveAttribute("data-outcome", "overwritten");
  await show(READING);

  await glide(longPause, await pointAt(fix), 5);
  await mouse.down();
  await mouse.up();
  await expect(outcome).toHaveAttribute("data-outcome", "late-refused");
  await show(READING);
}

async function record(figure: Locator, file: URL): Promise<void> {
  const frames: Frame[] = [];
  await dragAndFix(figure, async (delay) => {
    frames.push(await photograph(figure, delay));
  });

  const [{ width, height }] = frames as [Frame];
  writeFileSync(file, new Uint8Array(await encodeGif({ width, height, frames, maxColors: 64 })));
}

// Compares the frames that stay long enough to be read. Screenshots of the others would only make the test slow.
async function compare(figure: Locator, file: URL): Promise<void> {
  const stored = decodeFrames(new Uint8Array(readFileSync(file)));
  await dragAndFix(figure, async (delay) => {
    const frame = stored.shift();
    if (frame?.delay !== delay) throw new Error(`the animation has other frames. ${HOW_TO_RECORD}`);
    if (delay === MOVING) return;

    const changed = async (): Promise<number> => difference(frame.data, (await photograph(figure, delay)).data);
    await expect.poll(changed, { message: HOW_TO_RECORD, timeout: 30_000 }).toBeLessThan(0.005);
  });
  expect(stored).toHaveLength(0);
}

for (const lang of LANGS) {
  test(`${lang}: the README shows a drag that loses a write, and the check that saves it`, async ({ page }) => {
    // Large screenshots take a while on a busy machine.
    test.slow();
    const path = `docs/drag-and-fix-${lang}.gif`;
    const file = new URL(path, ROOT);
    expect(readFileSync(new URL(READMES[lang], ROOT), "utf8")).toContain(`src="${path}"`);

    await page.goto(`/${lang}/`);
    await (lang === "en" ? setInLatinFont(page) : setInOwnFonts(page));
    await page.evaluate(drawPointer);
    await wake(page, FIGURE);
    const figure = page.locator(FIGURE);

    await (IS_RECORDING ? record(figure, file) : compare(figure, file));
    await expect(figure.locator("[data-outcome]")).toHaveText(WORDS[lang].inLesson.refused);
    expect(readFileSync(file).length).toBeLessThan(MAX_BYTES);
  });
}
