// Declares what the bundler provides.

// A module becomes a separate file, and this is its address.
declare module "*.wasm" {
  const url: string;
  export default url;
}
