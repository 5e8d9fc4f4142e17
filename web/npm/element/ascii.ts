// Reads a WebAssembly module that a script has as text.

const BASE = 80;
const FIRST_PREFIX = "(".charCodeAt(0);
const FIRST_DIGIT = "+".charCodeAt(0);

// The reverse of `as_ascii` in xtask/src/element.rs.
export function moduleBytes(ascii: string): Uint8Array {
  const bytes = new Uint8Array(ascii.length);
  let length = 0;
  let eighties = 0;
  for (let index = 0; index < ascii.length; index += 1) {
    const code = ascii.charCodeAt(index);
    if (code < FIRST_DIGIT) {
      eighties = code - FIRST_PREFIX + 1;
    } else {
      bytes[length] = eighties * BASE + code - FIRST_DIGIT;
      length += 1;
      eighties = 0;
    }
  }
  return bytes.subarray(0, length);
}
