// Keeps what "Try every order" assumes in the browser's history entry. So a reload gives the same verdict, and no other
// visit inherits it.

import type { Assumptions } from "../link/assumptions";

const stateKey = (island: string): string => `assumptions of ${island}`;

export function keptForReload(island: string): Assumptions | undefined {
  return history.state?.[stateKey(island)];
}

export function keepForReload(island: string, assumptions: Assumptions | undefined): void {
  // Safari limits how often a page may replace its state.
  if (JSON.stringify(assumptions) === JSON.stringify(keptForReload(island))) return;
  history.replaceState({ ...history.state, [stateKey(island)]: assumptions }, "");
}
