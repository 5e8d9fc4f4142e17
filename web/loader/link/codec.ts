// Permalinks: encodes the state of a timeline as the hash of an address, and decodes it:
// `#v1.NAME.CODEC.DATA`.
//
// NAME is the island's name. DATA is a JSON array in base64url without padding: the text, the
// pinned text, the selected moment, the assumptions, and the counterexample; missing values at the end are left out. CODEC is the
// compression: `d` is raw deflate with the frozen dictionary, `r` is none. The shorter one is used.
// The last two bytes are a checksum of the data before compression: without it, most changed
// letters in a link would give a different text, and nobody would notice.

import { deflateSync, inflateSync } from "fflate";
import { type Assumptions, areAssumptions } from "./assumptions";
import { DICTIONARY } from "./dictionary";

export interface State {
  text: string;
  // The text that it's compared with.
  pinned?: string;
  // A moment of the run, in milliseconds.
  at?: number;
  // Without them, "Try every order" assumes what it does for the text alone.
  assumptions?: Assumptions;
  // The order of the text's events that the picture shows, as a timeline.
  example?: string;
}

export interface Link {
  name: string;
  state: State;
}

// Why a link can't be opened: made by another version, damaged on its way, or too large.
export type Reason = "version" | "damaged" | "too-large";

// Maximum size of an unpacked link, in bytes. A longer timeline can be saved as a file.
const SIZE_MAX = 256 * 1024;
// Maximum number of characters in a line. Browsers take long to lay out longer ones: in some
// writing systems, minutes.
const LINE_MAX = 1_000;
// Maximum length of a link, for encoding and decoding. It also limits the time that a zip bomb can
// take.
const HASH_MAX = 64 * 1024;
// The latest time that a timeline can have, in milliseconds.
const AT_MAX = 86_400_000;

// Returns `undefined` if the state is too large for a link.
export function encode({ name, state }: Link): string | undefined {
  const parts = [state.text, state.pinned ?? null, state.at ?? null, state.assumptions ?? null, state.example ?? null];
  while (parts.at(-1) === null) parts.pop();
  const raw = new TextEncoder().encode(JSON.stringify(parts));
  if (raw.length > SIZE_MAX || hasLongLine(state)) return undefined;
  const hash = `#v1.${encodeURIComponent(name)}.${pack(raw)}`;
  return hash.length > HASH_MAX ? undefined : hash;
}

// Compresses bytes that look like timelines, and adds the checksum: CODEC.DATA.
export function pack(raw: Uint8Array): string {
  // `mem` is small because each call allocates 2 ** (13 + mem) bytes, and a GIFT file has hundreds of links.
  const packed = deflateSync(raw, { level: 9, mem: 4, dictionary: DICTIONARY });
  const [codec, data] = packed.length < raw.length ? ["d", packed] : ["r", raw];
  return `${codec}.${toBase64([...data, ...sum(raw)])}`;
}

// The bytes that `pack` got, or why not. Throws if it isn't base64, or can't be decompressed.
export function unpack(codec: string | undefined, data: string): Uint8Array | Reason {
  if (codec !== "d" && codec !== "r") return "version";
  const all = fromBase64(data);
  const [packed, end] = [all.subarray(0, -2), all.subarray(-2)];
  if (packed.length === 0) return "damaged";
  const bytes = codec === "d" ? inflated(packed) : packed;
  if (bytes.length > SIZE_MAX) return "too-large";
  return sum(bytes).some((byte, place) => byte !== end[place]) ? "damaged" : bytes;
}

// Decodes what `encode` wrote. Never throws, because a hash can come from anywhere.
export function decode(hash: string): Link | Reason {
  if (hash.length > HASH_MAX) return "too-large";
  const parts = /^#v1\.(.+)\.([^.]*)\.([A-Za-z0-9_-]+)$/.exec(hash);
  if (!parts) return /^#v1\./.test(hash) ? "damaged" : "version";
  const [, name = "", codec, data = ""] = parts;
  try {
    const bytes = unpack(codec, data);
    if (typeof bytes === "string") return bytes;
    const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
    const state = checked(JSON.parse(text));
    if (state && hasLongLine(state)) return "too-large";
    return state ? { name: decodeURIComponent(name), state } : "damaged";
  } catch {
    return "damaged";
  }
}

// The buffer has a fixed size, so that a small link can't fill the memory. What doesn't fit is
// dropped, and a result that fills the buffer was too large.
function inflated(packed: Uint8Array): Uint8Array {
  return inflateSync(packed, { out: new Uint8Array(SIZE_MAX + 1), dictionary: DICTIONARY });
}

function checked(parts: unknown): State | undefined {
  if (!Array.isArray(parts) || parts.length > 5) return undefined;
  const [text, pinned = null, at = null, assumptions = null, example = null] = parts as unknown[];
  if (typeof text !== "string") return undefined;
  const state: State = { text };
  if (typeof pinned === "string") state.pinned = pinned;
  else if (pinned !== null) return undefined;
  if (Number.isInteger(at) && (at as number) >= 0 && (at as number) <= AT_MAX) state.at = at as number;
  else if (at !== null) return undefined;
  if (areAssumptions(assumptions)) state.assumptions = assumptions;
  else if (assumptions !== null) return undefined;
  if (typeof example === "string") state.example = example;
  else if (example !== null) return undefined;
  return state;
}

function hasLongLine({ text, pinned = "", example = "" }: State): boolean {
  return [text, pinned, example].some((it) => it.split("\n").some((line) => line.length > LINE_MAX));
}

// Fletcher's checksum: it detects bytes that are changed, missing or in another order.
function sum(bytes: Uint8Array): [number, number] {
  let [low, high] = [0, 0];
  for (const byte of bytes) {
    low = (low + byte) % 255;
    high = (high + low) % 255;
  }
  return [low, high];
}

function toBase64(bytes: readonly number[]): string {
  let binary = "";
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

function fromBase64(text: string): Uint8Array {
  const binary = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
  return Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
}
