// Keeps the reader's SQL script in the browser, and puts one into a link: `#sql1.CODEC.DATA`, packed as in codec.ts.

import { pack, unpack } from "../link/codec";
import { all, keepAll, PREFIX } from "../page/kept";

export interface Draft {
  text: string;
  faults: number;
  shortPauses: boolean;
}

// How the script on the page has come about: `Change` in web/playground/src/check_sql/state.rs.
export type Change = "loaded" | "edited" | "opened" | "left";

const KEY = `${PREFIX}sql:lab`;
const LINK = "#sql1.";

// Returns whether it was stored. Changes to a link's script go into the address, so that they don't replace the reader's own.
export function keep(draft: Draft): boolean {
  if (!fromHash(location.hash)) return keepAll([[KEY, JSON.stringify(draft)]]);
  try {
    history.replaceState(null, "", toHash(draft));
    return true;
  } catch {
    // Safari limits how often.
    return false;
  }
}

export function kept(): Draft | undefined {
  return read(new Map(all()).get(KEY) ?? "");
}

export const toHash = (draft: Draft): string => LINK + pack(new TextEncoder().encode(JSON.stringify(draft)));

// Of any version. A lesson's heading may begin with "SQL", too.
export const isLink = (hash: string): boolean => /^#sql\d+(\.|$)/.test(hash);

// `undefined` if the link is damaged. Never throws, because a hash can come from anywhere.
export function fromHash(hash: string): Draft | undefined {
  if (!hash.startsWith(LINK)) return undefined;
  const [codec, data = ""] = hash.slice(LINK.length).split(".");
  try {
    const bytes = unpack(codec, data);
    return typeof bytes === "string" ? undefined : read(new TextDecoder().decode(bytes));
  } catch {
    return undefined;
  }
}

function read(json: string): Draft | undefined {
  try {
    const { text, faults, shortPauses } = JSON.parse(json) as Record<string, unknown>;
    return typeof text === "string" ? { text, faults: faults ? 1 : 0, shortPauses: shortPauses === true } : undefined;
  } catch {
    return undefined;
  }
}
