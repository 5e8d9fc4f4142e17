// Checks SQL scripts away from the page. The page loads this file to start the worker, and the worker loads it to do the work.

import type { Lang } from "../page/notes";

export interface Question {
  exercise: string;
  // A challenge's, as in docs/challenges.md.
  furtherData?: string[];
  atEveryStep?: boolean;
  acceptedDoubts?: string[];
  // Without one, the exercise's own script is checked.
  answer?: string;
  // One fault of these kinds may happen.
  faults: ("crash" | "reply-lost")[];
  shortPauses: boolean;
  lang: Lang;
}

// The JSON of `fencelab explore --json`, as far as scripts look into it. crates/sql/json declares all of it.
// `runnable` is the answer, with plain signs in place of a Chinese keyboard's.
export type Checked = { answer: string; runnable?: string } | { diagnostics: unknown[] };
export type Reply = Checked | { error: string };

export const start = (): Worker => new Worker(import.meta.url, { type: "module" });

if (typeof document === "undefined") {
  const reply = postMessage as (reply: Reply) => void;
  const ready = import("./sql-engine").then(({ startEngine }) => startEngine());
  // Whoever asks will hear of it.
  ready.catch(() => undefined);
  addEventListener("message", ({ data }: MessageEvent<Question>) => {
    ready.then((check) => reply(check(data))).catch((error: unknown) => reply({ error: String(error) }));
  });
}
