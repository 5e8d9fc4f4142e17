// Passes an attempt to the same quiz in the reader's other tabs. Otherwise such a tab would save its own state, which
// lacks an answer, over the page's stored one.

import { leavePlace, takePlace } from "../../../loader/frame/place";
import type { QuizAttempt } from "./quiz-attempt";

export class OtherTabs {
  readonly #place: string;
  readonly #channel: BroadcastChannel | undefined;

  // Tabs know a quiz by its `id`. Calls `onChange` when one of them has added to the attempt, and `onOverwritten` when
  // one has saved a state before it had heard of this tab's answer.
  constructor(
    id: string,
    private readonly attempt: QuizAttempt,
    onChange: () => void,
    onOverwritten: () => void,
  ) {
    // A link from a mail or a chat may add any parameter, and the page still saves to the same place.
    this.#place = takePlace(id, { readsQuery: false });
    try {
      this.#channel = new BroadcastChannel(`fencelab-quiz:${id}`);
    } catch {
      // A browser that refuses this also blocks the page's storage.
    }
    this.#channel?.addEventListener("message", ({ data: { copy, place, isAsking } }) => {
      const before = attempt.state;
      const isBehind = attempt.follow(copy, place === this.#place);
      if (attempt.state !== before) onChange();
      if (isAsking) this.tell();
      else if (isBehind) onOverwritten();
    });
  }

  // With `isAsking`, the others reply. A tab may have missed an answer while it was loading.
  tell(isAsking = false): void {
    this.#channel?.postMessage({ copy: this.attempt.copy, place: this.#place, isAsking });
  }

  close(): void {
    this.#channel?.close();
    leavePlace(this.#place);
  }
}
