// Browsers can't decompress without waiting. This library can, and is copied into this file.
import { inflateSync } from "fflate";

/**
 * The bytes of a module that `xtask/inline.mjs` has written as text.
 * @param {string} text
 */
export const unpack = (text) => inflateSync(Uint8Array.from(atob(text), (unit) => unit.charCodeAt(0)));
