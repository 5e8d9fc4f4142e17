// Browsers can't decompress without waiting. This library can, and is copied into this file.
import { inflateSync } from "fflate";

/**
 * The bytes of a module that `xtask/inline.mjs` has written as text.
 * @param {string} text
 */
export function unpack(text) {
  const units = atob(text);
  // `Uint8Array.from` takes ten times as long, and Safari 16 has no `fromBase64`.
  const bytes = new Uint8Array(units.length);
  for (let index = 0; index < units.length; index += 1) bytes[index] = units.charCodeAt(index);
  return inflateSync(bytes);
}
