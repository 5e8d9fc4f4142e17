// The buttons of the three machines, for the specs that tap them.
import type { Locator } from "@playwright/test";

export const LOSE_PRICE = ["A acquire", "A pause", "expire", "B acquire", "B write", "A wake", "A write"];

export function button(root: Locator, tap: string): Locator {
  const [name, worker] = tap.split(" ").reverse();
  return root.locator(worker ? `[aria-label=${worker}] [name=${name}]` : `[name=${name}]`);
}
