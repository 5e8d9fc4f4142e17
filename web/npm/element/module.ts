// Compiles the WebAssembly module, once for all elements of a page.

import ascii from "fencelab-element/module.txt";
import { moduleBytes } from "./ascii";

export type Module = typeof import("fencelab-element/element.js");

let loading: Promise<Module> | undefined;

export function loadModule(): Promise<Module> {
  loading ??= compile();
  return loading;
}

async function compile(): Promise<Module> {
  // The bundler keeps this in the same file, but runs it only now.
  const module = await import("fencelab-element/element.js");
  await module.default({ module_or_path: moduleBytes(ascii) });
  return module;
}
