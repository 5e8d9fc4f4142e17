import { readFile } from "node:fs/promises";
import { init, run } from "fencelab/slim";

await init(readFile("node_modules/fencelab/fencelab_bg.wasm")); // or its address, a Response, a WebAssembly.Module
console.log(run("").outcome.kind); // no-writes
