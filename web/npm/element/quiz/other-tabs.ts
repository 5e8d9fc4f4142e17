// Passes each answer to the same quiz in the reader's other tabs. Otherwise such a tab would save its own state, which
// lacks that answer, over the page's stored one.

import { leavePlace, takePlace } from "../../../loader/frame/place";

export interface Step {
  // The attempt's history before the answer.
  before: string;
  // The state after it.
  state: string;
}

export class OtherTabs {
  readonly #place: string;
  readonly #channel: BroadcastChannel | undefined;

  constructor(id: string, onStep: (step: Step) => void) {
    this.#place = takePlace(id);
    try {
      this.#channel = new BroadcastChannel(`fencelab-quiz:${this.#place}`);
      this.#channel.addEventListener("message", ({ data }) => onStep(data));
    } catch {
      // A browser that refuses this also blocks the page's storage.
    }
  }

  tell(step: Step): void {
    this.#channel?.postMessage(step);
  }

  close(): void {
    this.#channel?.close();
    leavePlace(this.#place);
  }
}
