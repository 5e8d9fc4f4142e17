// Exports the picture of an island as a file. `fencelab draw` uses the same code (crates/diagram/src/svg/).

import type { Lab } from "../islands/lab-module";

const SCALE = 2;
const MARGIN = 16;
const TITLE_FONT = "600 17px system-ui, sans-serif";
const TITLE_LINE = 23;

// The browser can't draw a bitmap of this size.
export class TooLarge extends Error {}

// Exports are in the lab, so its module is running already.
export async function runningLab(): Promise<Lab> {
  const { startLab } = await import("../islands/lab-module");
  return startLab();
}

// The picture as a standalone SVG with its own colours, even if the page's style sheet is missing.
export async function standAlone(svg: SVGSVGElement, title: string): Promise<string> {
  const lab = await runningLab();
  return lab.stand_alone(new XMLSerializer().serializeToString(withoutSlider(svg)), title);
}

// Nobody can drag in a file.
function withoutSlider(svg: SVGSVGElement): SVGSVGElement {
  const still = svg.cloneNode(true) as SVGSVGElement;
  for (const part of still.querySelectorAll(".fl-track-part, .fl-track-name, .fl-flips-part, .fl-thumb-part")) part.remove();
  const height = svg.dataset["heightWithoutTrack"] ?? String(svg.height.baseVal.value);
  still.setAttribute("height", height);
  still.setAttribute("viewBox", `0 0 ${svg.width.baseVal.value} ${height}`);
  return still;
}

// The same as a bitmap, at twice the resolution. A post shows it without our page, so it has the title above it.
export async function drawn(svg: SVGSVGElement, title: string): Promise<Blob> {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(await standAlone(svg, title))}`;
  await image.decode();
  const canvas = document.createElement("canvas");
  const pen = canvas.getContext("2d");
  if (!pen) throw new TooLarge();
  const [width, height] = [svg.width.baseVal.value, image.naturalHeight];
  pen.font = TITLE_FONT;
  const lines = wrapped(title, (line) => pen.measureText(line).width <= width);
  const top = MARGIN + lines.length * TITLE_LINE + MARGIN / 2;
  // A new size resets the pen.
  canvas.width = Math.ceil((width + 2 * MARGIN) * SCALE);
  canvas.height = Math.ceil((top + height + MARGIN) * SCALE);
  // The picture's corner has its background colour.
  pen.drawImage(image, 0, 0, 1, 1, 0, 0, canvas.width, canvas.height);
  pen.scale(SCALE, SCALE);
  pen.drawImage(image, MARGIN, top, width, height);
  pen.font = TITLE_FONT;
  pen.textBaseline = "top";
  for (const [place, line] of lines.entries()) pen.fillText(line, MARGIN, MARGIN + place * TITLE_LINE);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new TooLarge())), "image/png");
  });
}

// Breaks a sentence after a space, or before a Chinese character.
function wrapped(sentence: string, fits: (line: string) => boolean): string[] {
  const lines: string[] = [];
  for (const word of sentence.match(/\p{Script=Han}?[^\s\p{Script=Han}]*\s*/gu) ?? []) {
    const longer = `${lines.at(-1) ?? ""}${word}`;
    if (lines.length > 0 && fits(longer.trimEnd())) lines[lines.length - 1] = longer;
    else if (word) lines.push(word);
  }
  return lines;
}
