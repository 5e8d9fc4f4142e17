// The types, and the members of types, that release 6db2e749 added.
import type { Explored, Words } from "fencelab";
import type { Acquired, Grant } from "fencelab";

export const shortSentence = (explored: Explored): Words => explored.shortSentence;

// A program could make its own answer from any grant.
export const replay = (grant: Grant): Acquired => ({ granted: true, ...grant });
