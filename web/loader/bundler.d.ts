// Declares what the bundler provides.

// A module becomes a separate file, and this is its address.
declare module "fencelab-figure-zh/playground_bg.wasm" {
  const url: string;
  export default url;
}

declare module "fencelab-figure-en/playground_bg.wasm" {
  const url: string;
  export default url;
}

declare module "fencelab-workbench-zh/playground_bg.wasm" {
  const url: string;
  export default url;
}

declare module "fencelab-workbench-en/playground_bg.wasm" {
  const url: string;
  export default url;
}

declare module "fencelab-level-zh/playground_bg.wasm" {
  const url: string;
  export default url;
}

declare module "fencelab-level-en/playground_bg.wasm" {
  const url: string;
  export default url;
}

declare module "fencelab-picture/picture_bg.wasm" {
  const url: string;
  export default url;
}

declare module "fencelab/fencelab_bg.wasm" {
  const url: string;
  export default url;
}
