// Loads the parts of the playground. Figures have a module of their own, and the other parts share the second one.

// The figure's script is small and comes with this one, so its module is compiled while it arrives. Importing all of
// a script (`* as`) would take a helper in a file of its own: one more round trip before anything can be dragged.
import startFigure, { mount_figure, warm_up } from "fencelab-figure/figure.js";
import figureAddress from "fencelab-figure/figure_bg.wasm";
import type { Lab } from "./lab-module";
import type { Mount } from "./level";

export interface Parts {
  figure: { mount_figure: typeof mount_figure };
  workbench: Lab;
  level: Mount;
  sql: Mount;
}
export type Part = keyof Parts;

const STARTS: { [P in Part]: () => Promise<Parts[P]> } = {
  async figure() {
    await startFigure({ module_or_path: fetch(new URL(figureAddress, import.meta.url)) });
    await nextTask();
    for (let step = 0; warm_up(step); step += 1) await nextTask();
    return { mount_figure };
  },
  async workbench() {
    const { startLab } = await import("./lab-module");
    // What can be dragged at once comes first.
    await loading.get("figure")?.catch(() => {});
    const lab = await startLab();
    await nextTask();
    return lab;
  },
  async level() {
    const [{ start }, lab] = await Promise.all([import("./level"), load("workbench")]);
    return start(lab);
  },
  async sql() {
    const [{ start }, lab] = await Promise.all([import("./check-sql"), load("workbench")]);
    return start(lab);
  },
};

const loading = new Map<Part, Promise<unknown>>();

// Loads a part, once for the whole page. A failure isn't remembered, so that loading can be retried.
export function load<P extends Part>(part: P): Promise<Parts[P]> {
  const there = loading.get(part);
  if (there) return there as Promise<Parts[P]>;
  const coming = STARTS[part]().catch((error: unknown) => {
    loading.delete(part);
    throw error;
  });
  loading.set(part, coming);
  return coming;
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
