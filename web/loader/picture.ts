// Exports the picture of an island as a file. `fencelab draw` uses the same code (web/picture).

import type { Lab } from "./lab-module";

const SCALE = 2;

// Why there is no file, if the reason is known.
export class NoFile extends Error {
  constructor(
    readonly why: "unloaded" | "huge",
    options?: ErrorOptions,
  ) {
    super(why, options);
  }
}

// The module that makes files. Throws `NoFile` if it can't be loaded.
export async function loadLab(): Promise<Lab> {
  try {
    const { startLab } = await import("./lab-module");
    return await startLab();
  } catch (cause) {
    throw new NoFile("unloaded", { cause });
  }
}

// The picture as a standalone SVG with its own colours, even if the page's style sheet is missing.
export async function standAlone(svg: SVGSVGElement, title: string): Promise<string> {
  const lab = await loadLab();
  return lab.stand_alone(new XMLSerializer().serializeToString(svg), title);
}

// The same as a bitmap, at twice the resolution.
export async function drawn(svg: SVGSVGElement, title: string): Promise<Blob> {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(await standAlone(svg, title))}`;
  await image.decode();
  const canvas = document.createElement("canvas");
  canvas.width = Math.ceil(svg.width.baseVal.value * SCALE);
  canvas.height = Math.ceil(svg.height.baseVal.value * SCALE);
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new NoFile("huge"))), "image/png");
  });
}
