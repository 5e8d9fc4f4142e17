// The types, and the members of types, that release 6db2e749 added.
import type { Explored, Words } from "fencelab";

export const shortSentence = (explored: Explored): Words => explored.shortSentence;
