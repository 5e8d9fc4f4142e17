// Hands an attempt's credits to the questions on the screen. web/playground/src/ui/credits.rs is the other side.

import type { Credits } from "./attempt";

export function showCredits(around: HTMLElement, credits: Credits): void {
  around.dataset["credits"] = JSON.stringify(credits);
  dispatchEvent(new Event("fencelab-credits"));
}
