// Loads the parts of the playground. Figures have a module of their own, and the other parts share the second one.

// The figure's script is small and comes with this one, so its module is compiled while it arrives. Importing all of
// a script (`* as`) would take a helper in a file of its own: one more round trip before anything can be dragged.
import startFigure, { is_program, mount_figure, warm_up } from "fencelab-figure/figure.js";
import figureAddress from "fencelab-figure/figure_bg.wasm";
import type { Lab } from "./lab-module";
import type { Mount } from "./level";

export interface Parts {
  figure: { mount_figure: typeof mount_figure };
  lab: Lab;
  level: Mount;
  sql: Mount;
}
export type Part = keyof Parts;

// Each needs a little more of the code than the one before.
const SAMPLE_FIGURES = ["", "store S\n0s A pause 1s\n2s A write \"a\""];
const SAMPLE = { lang: "en", lesson: "" };

let programRule: typeof is_program | undefined;

// Asks the core, in whichever module has started. Until one has, every text counts as a timeline.
export function isProgram(text: string | undefined): boolean {
  return text !== undefined && programRule !== undefined && programRule(text);
}

const STARTS: { [P in Part]: () => Promise<Parts[P]> } = {
  async figure() {
    await startFigure({ module_or_path: fetch(new URL(figureAddress, import.meta.url)) });
    programRule = is_program;
    await warmUp(warm_up, SAMPLE_FIGURES.map((text) => (place) => mount_figure(place, { ...SAMPLE, name: "", text })));
    return { mount_figure };
  },
  async lab() {
    const { startLab } = await import("./lab-module");
    // What can be dragged at once comes first.
    await loading.get("figure")?.catch(() => {});
    const lab = await startLab();
    programRule = lab.is_program;
    await warmUp(lab.warm_up, [(place) => lab.mount_quiz(place, { ...SAMPLE, quiz: { items: [] } })]);
    return lab;
  },
  async level() {
    const [{ start }, lab] = await Promise.all([import("./level"), load("lab")]);
    return start(lab);
  },
  async sql() {
    const [{ start }, lab] = await Promise.all([import("./check-sql"), load("lab")]);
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

// A browser compiles each function at its first call. These short tasks do most of that before the first island needs it.
async function warmUp(step: (number: number) => boolean, samples: ((place: HTMLElement) => { destroy: () => void })[]): Promise<void> {
  await nextTask();
  for (let number = 0; step(number); number += 1) await nextTask();
  for (const mount of samples) {
    const sample = mount(document.createElement("div"));
    await nextTask();
    sample.destroy();
  }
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
