// Puts an SQL script into a link: `#sql1.CODEC.DATA`, packed as in codec.ts.

import { pack, unpack } from "../link/codec";

export interface Draft {
  text: string;
  faults: number;
  shortPauses: boolean;
}

const LINK = "#sql1.";

// Changes to a link's script go into the address, so that a reload shows them.
export function keepInAddress(draft: Draft): void {
  try {
    history.replaceState(null, "", toHash(draft));
  } catch {
    // Safari limits how often. The script is also a draft.
  }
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
