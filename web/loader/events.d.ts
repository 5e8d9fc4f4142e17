// The events on a page, with their details. Most come from `PageEvent` in web/playground/src/ui/events.rs.

import type { SearchRequest } from "./explore/search";
import type { PageEvent } from "./generated";
import type { State } from "./link/codec";

// A browser gives `null` for a missing detail.
type Detail<Sent> = Sent extends { detail: infer Value } ? (Value extends undefined ? null : Value) : null;

// These two carry scripts' own values, which Rust passes on unread.
type Typed = Exclude<PageEvent, { name: "change" | "search" }>;
type IslandEvents = { [Sent in Typed as `fencelab-${Sent["name"]}`]: CustomEvent<Detail<Sent>> };

declare global {
  interface GlobalEventHandlersEventMap extends IslandEvents {
    // The reader has changed a timeline.
    "fencelab-change": CustomEvent<State>;
    // An explorer has a question for its worker.
    "fencelab-search": CustomEvent<SearchRequest>;
    // A quiz shows the start of a question. web/loader/islands/question-steps.ts sends it.
    "fencelab-question-start": CustomEvent<null>;
    // A component has replaced an island's first picture. It doesn't bubble.
    "fencelab-awake": CustomEvent<null>;
    // An island couldn't wake up, or has stopped. It doesn't bubble.
    "fencelab-island-failed": CustomEvent<null>;
    // An island has become a figure or a lab with this text. It doesn't bubble.
    "fencelab-shown": CustomEvent<State>;
  }
}
