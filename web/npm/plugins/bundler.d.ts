// Declares the files of the package's module that draws. `xtask/src/npm.rs` tells the bundler where they are.

declare module "fencelab-draw/inline-functions.js" {
  export function guarded<Work>(work: Work): Work;
}

declare module "fencelab-draw/fencelab.js" {
  export function poster(text: string, attributes: Record<string, string>, options: object): import("./module").Answer;
}
