// Declares the files that `xtask/src/element.rs` builds, which the bundler turns into strings.

declare module "fencelab-element/module.txt" {
  const ascii: string;
  export default ascii;
}

declare module "fencelab-quiz/module.txt" {
  const ascii: string;
  export default ascii;
}

declare module "fencelab-quiz/style.txt" {
  const css: string;
  export default css;
}

declare module "fencelab-element/style.txt" {
  const css: string;
  export default css;
}
