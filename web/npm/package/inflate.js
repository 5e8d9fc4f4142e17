// Browsers can't decompress without waiting. This library can, and is copied into this file.
export { inflateSync } from "fflate";
