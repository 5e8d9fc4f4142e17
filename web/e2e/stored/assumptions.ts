// Reads the switches of "Try every order".
import type { Page } from "@playwright/test";

// In the order of their checkboxes.
const SWITCHES = ["shortPauses", "clocksAgree", "inOrder"];
const FAULT_KINDS = ["crash", "reply-lost", "request-lost", "duplicate", "failover", "restart"];

export async function shownAssumptions(page: Page): Promise<object> {
  const groups = page.locator(".fl-assumptions");
  const checkedIn = async (group: number, names: string[]): Promise<string[]> => {
    const boxes = groups.nth(group).locator("input");
    const checked = await boxes.evaluateAll((all: HTMLInputElement[]) => all.map((box) => box.checked));
    return names.filter((_, index) => checked[index]);
  };
  return {
    switchedOn: await checkedIn(0, SWITCHES),
    faults: await groups.locator("select").evaluate((select: HTMLSelectElement) => select.selectedIndex),
    faultKinds: await checkedIn(1, FAULT_KINDS),
  };
}
