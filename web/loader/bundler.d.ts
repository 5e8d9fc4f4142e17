// Declares what the bundler provides.

// A module becomes a separate file, and this is its address.
declare module "fencelab-figure/figure_bg.wasm" {
  const url: string;
  export default url;
}

declare module "fencelab-lab/lab_bg.wasm" {
  const url: string;
  export default url;
}

declare module "fencelab-sql-checker/sql-checker_bg.wasm" {
  const url: string;
  export default url;
}

declare module "@sqlite.org/sqlite-wasm/sqlite3.wasm" {
  const url: string;
  export default url;
}
