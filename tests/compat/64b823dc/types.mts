// The types, and the members of types, that release 64b823dc added.
import type { FencelabAttributes, FencelabChange, FencelabTimeline } from "fencelab/element";

export const attributes: FencelabAttributes = {
  text: "A acquire",
  lang: "zh-CN",
  theme: "dark",
  ask: "How long?",
  say: "Drag it.",
  handle: "A pause",
  accepts: "any, token > seen",
  store: "S",
  names: "S=the database",
  fixed: "A acquire",
  fix: "repaired",
  verdict: "hidden",
};

export function listen(changes: FencelabChange[]): void {
  const figure: FencelabTimeline = document.createElement("fencelab-timeline");
  figure.text = "A acquire";
  figure.addEventListener("change", ({ detail }) => changes.push({ text: detail.text, outcome: detail.outcome }));
}
