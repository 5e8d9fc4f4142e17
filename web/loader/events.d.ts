// The events of timelines on a page, with their details. `PageEvent` in web/playground/src/ui/events.rs sends most.

import type { SearchRequest } from "./explore/search";
import type { FigureState } from "./islands/figure-edit";
import type { State } from "./link/codec";
import type { Change, Draft } from "./sql/draft";

declare global {
  interface GlobalEventHandlersEventMap {
    // The reader has changed a timeline.
    "fencelab-change": CustomEvent<State>;
    // A figure with captions shows another step. The npm package's element passes that on.
    "fencelab-step": CustomEvent<{ step: number | null; count: number; caption: string | null }>;
    // A figure asks for the lab, with its text or, without one, with the reader's last version.
    "fencelab-open": CustomEvent<string | null>;
    // A figure asks for its editor, and the editor for the figure again.
    "fencelab-edit": CustomEvent<FigureState>;
    "fencelab-edit-done": CustomEvent<FigureState>;
    // The reader wants every order of this text to be tried.
    "fencelab-explore": CustomEvent<string>;
    // An explorer has a question for its worker.
    "fencelab-search": CustomEvent<SearchRequest>;
    // The explorer below a figure shows another example, wants the figure to have this text, or is closed.
    "fencelab-explorer-show": CustomEvent<null>;
    "fencelab-explorer-fix": CustomEvent<string>;
    "fencelab-explorer-close": CustomEvent<null>;
    // A case of the lab wants its fix opened in "Check my SQL".
    "fencelab-sql-edit": CustomEvent<string>;
    "fencelab-sql-open": CustomEvent<Draft>;
    // A level shows another screen.
    "fencelab-level-screen": CustomEvent<null>;
    // A self-test or the review does.
    "fencelab-quiz-screen": CustomEvent<null>;
    // A quiz shows the start of a question. web/loader/islands/question-steps.ts sends it.
    "fencelab-question-start": CustomEvent<null>;
    // The interview shows another screen.
    "fencelab-interview-screen": CustomEvent<null>;
    // The reader of a level wants this text copied, or this program opened in the lab.
    "fencelab-level-copy": CustomEvent<string>;
    "fencelab-level-lab": CustomEvent<string>;
    // A challenge or "Check my SQL" wants this script checked.
    "fencelab-sql-check": CustomEvent<{ script: string; hear: (reply: unknown) => void }>;
    // It has a verdict, or shows another screen or script.
    "fencelab-sql-news": CustomEvent<null>;
    // A challenge wants a link to this script copied.
    "fencelab-challenge-share": CustomEvent<string>;
    // "Check my SQL" shows this script.
    "fencelab-sql-draft": CustomEvent<Draft & { change: Change; isSaved: boolean }>;
    // It wants a link to that script copied, the script saved under this name, or this command copied.
    "fencelab-sql-link": CustomEvent<null>;
    "fencelab-sql-download": CustomEvent<string>;
    "fencelab-sql-copy": CustomEvent<string>;
    // A component has replaced an island's first picture. It doesn't bubble.
    "fencelab-awake": CustomEvent<null>;
    // An island couldn't wake up, or has stopped. It doesn't bubble.
    "fencelab-island-failed": CustomEvent<null>;
    // An island has become a figure or a lab with this text. It doesn't bubble.
    "fencelab-shown": CustomEvent<State>;
  }
}
