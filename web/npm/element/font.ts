// Keeps the diagram's labels apart in a page's font that is wider than the diagram expects, such as a monospace one.

// A label, and the width that `text_width` in crates/diagram/src/layout/mod.rs gives it, in ems.
const SAMPLE = "rejected: 7 < 9";
const SAMPLE_EMS = 7.94;

// In pixels, as in crates/diagram/styles/diagram.css.
const LABEL_SIZE = 12;

export function fitLabels(card: HTMLElement): void {
  const canvas = document.createElement("canvas").getContext("2d");
  if (!canvas) return;
  canvas.font = `bold 100px ${getComputedStyle(card).fontFamily}`;
  const ems = canvas.measureText(SAMPLE).width / 100;
  const size = LABEL_SIZE * Math.min(1, SAMPLE_EMS / ems);
  card.style.setProperty("--label-size", `${Math.round(size * 2) / 2}px`);
}
