// The events of timelines on a page, with their details.

import type { State } from "./link/codec";
import type { Verdict } from "./sql/verdict";

declare global {
  interface GlobalEventHandlersEventMap {
    // The reader has changed a timeline.
    "fencelab-change": CustomEvent<State>;
    // A figure asks for the workbench, with its text or, without one, with the reader's last version.
    "fencelab-open": CustomEvent<string | null>;
    // The reader wants every order of this text to be tried.
    "fencelab-explore": CustomEvent<string>;
    // A level shows another screen.
    "fencelab-level-screen": CustomEvent<null>;
    // The interview does.
    "fencelab-interview-screen": CustomEvent<null>;
    // The reader of a level wants this text copied, or this program opened in the lab.
    "fencelab-level-copy": CustomEvent<string>;
    "fencelab-level-lab": CustomEvent<string>;
    // A challenge wants this script checked, or a link to it copied.
    "fencelab-challenge-check": CustomEvent<{ script: string; hear: (verdict: Verdict) => void }>;
    "fencelab-challenge-share": CustomEvent<string>;
    // It has a verdict, or shows another screen or script.
    "fencelab-challenge-news": CustomEvent<null>;
    // An island has become a figure or a workbench with this text. It doesn't bubble.
    "fencelab-shown": CustomEvent<State>;
  }
}
