// Tries every order of events away from the page, which stays responsive. The page loads this file to start the worker,
// and the worker loads it to do the work.

import type { Diagnostic, ExploreOptions, Explored, FencelabError, Words } from "fencelab-lab/lab.js";

export interface Question {
  text: string;
  options: ExploreOptions;
}
// The number of states so far, the answer, what's wrong with lines of the text, or whatever else went wrong.
export type Reply = { states: number } | { explored: Explored } | { lines: Words[] } | { error: string };

const told = ({ line, message }: Diagnostic): Words => ({
  zh: `第${line + 1}行：${message.zh}`,
  en: `Line ${line + 1}: ${message.en}`,
});

export const start = (): Worker => new Worker(import.meta.url, { type: "module" });

if (typeof document === "undefined") {
  const reply = postMessage as (reply: Reply) => void;
  const ready = import("../islands/lab-module").then(({ startLab }) => startLab());
  addEventListener("message", ({ data }: MessageEvent<Question>) => {
    const onProgress = (states: number): void => reply({ states });
    ready
      .then(({ explore }) => reply({ explored: explore(data.text, { ...data.options, onProgress }) }))
      .catch((error: FencelabError) => {
        if (error.code === "unreadable-timeline") reply({ lines: error.diagnostics.map(told) });
        else reply({ error: String(error) });
      });
  });
}
