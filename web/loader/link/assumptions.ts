// What "Try every order" assumes, as a link carries it. web/playground/src/explorer/assumptions.rs writes and uses it.

// The options of `explore` that the lab has a switch for. One that's left out has its default.
export interface Assumptions {
  shortPauses?: boolean;
  clocksAgree?: boolean;
  inOrder?: boolean;
  faults?: number;
  faultKinds?: string[];
}

const FAULT_COUNTS: unknown[] = [0, 1, 2];
const FAULT_KINDS: unknown[] = ["crash", "reply-lost", "request-lost", "duplicate", "failover", "restart"];

// An unknown assumption can't be ignored: the reader would get another verdict than the sender.
export function areAssumptions(value: unknown): value is Assumptions {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return false;
  return Object.entries(value).every(([name, setting]) => isAssumption(name, setting));
}

function isAssumption(name: string, setting: unknown): boolean {
  if (name === "faults") return FAULT_COUNTS.includes(setting);
  if (name === "faultKinds") return Array.isArray(setting) && setting.every((kind) => FAULT_KINDS.includes(kind));
  return ["shortPauses", "clocksAgree", "inOrder"].includes(name) && typeof setting === "boolean";
}
