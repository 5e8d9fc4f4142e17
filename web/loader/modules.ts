// Loads the parts of the playground: the figures of a page need one module, its questions and the workbench
// another, and its levels a third.

import startFigureEn, { mount_figure as mountFigureEn, warm_up as warmUpEn } from "fencelab-figure-en/playground.js";
import figureEn from "fencelab-figure-en/playground_bg.wasm";
import startFigureZh, { mount_figure as mountFigureZh, warm_up as warmUpZh } from "fencelab-figure-zh/playground.js";
import figureZh from "fencelab-figure-zh/playground_bg.wasm";
import workbenchEn from "fencelab-workbench-en/playground_bg.wasm";
import workbenchZh from "fencelab-workbench-zh/playground_bg.wasm";
import type { Lang } from "./notes";

// What the modules of both languages have in common; their internals differ.
export interface Parts {
  figure: Pick<typeof import("fencelab-figure-en/playground.js"), "mount_figure">;
  workbench: Pick<typeof import("fencelab-workbench-en/playground.js"), "mount_timeline" | "mount_quiz">;
  level: import("./level").Mount;
}
export type Part = keyof Parts;

// The scripts of the figures are small and come with this one: their modules are then compiled while they
// arrive, and share the connection with nothing. Importing all of a script (`* as`) would take a helper, which
// is in a file of its own: one more round trip before anything can be dragged.
const SOURCES = {
  figure: {
    en: [figureEn, () => ({ default: startFigureEn, mount_figure: mountFigureEn, warmUp: warmUpEn })],
    zh: [figureZh, () => ({ default: startFigureZh, mount_figure: mountFigureZh, warmUp: warmUpZh })],
  },
  workbench: {
    en: [workbenchEn, () => import("fencelab-workbench-en/playground.js")],
    zh: [workbenchZh, () => import("fencelab-workbench-zh/playground.js")],
  },
} as const;

const loading = new Map<string, Promise<unknown>>();

// Loads a part in a language, once for the whole page. A failure isn't remembered, so that loading can be
// retried.
export function load<P extends Part>(part: P, lang: Lang): Promise<Parts[P]> {
  const name = `${part} ${lang}`;
  const there = loading.get(name);
  if (there) return there as Promise<Parts[P]>;
  const coming = start(part, lang).catch((error: unknown) => {
    loading.delete(name);
    throw error;
  });
  loading.set(name, coming);
  return coming as Promise<Parts[P]>;
}

async function start(part: Part, lang: Lang): Promise<unknown> {
  // What can be dragged at once comes first.
  if (part !== "figure") await loading.get(`figure ${lang}`)?.catch(() => {});
  if (part === "level") return (await import("./level")).start(lang);
  const [address, script] = SOURCES[part][lang];
  const [playground, wasm] = await Promise.all([script(), fetch(new URL(address, import.meta.url))]);
  await playground.default({ module_or_path: wasm });
  await nextTask();
  if ("warmUp" in playground) for (let step = 0; playground.warmUp(step); step += 1) await nextTask();
  return playground;
}

// Lets the page answer to taps. Unlike a timer, a message isn't held back in a hidden tab.
function nextTask(): Promise<unknown> {
  const { port1, port2 } = new MessageChannel();
  port2.postMessage(undefined);
  return new Promise((resolve) => {
    port1.onmessage = resolve;
  });
}

// Resolves when everything requested so far has loaded or failed.
export async function settled(): Promise<void> {
  await Promise.allSettled(loading.values());
}
