// What the class's slides and an element on somebody else's slide have in common: their keys, and their size.

// A presenter's remote control sends these, wherever the focus is. The arrows up and down scroll, as everywhere.
export const PAGE_KEYS = ["PageDown", "PageUp"];

// The other keys that go on or back, each with the controls in which it does something of its own.
export const OTHER_KEYS: Record<string, string> = {
  ArrowRight: "textarea, select, input",
  ArrowLeft: "textarea, select, input",
  " ": "textarea, select, input, button, summary",
};

// Where all keys are for typing.
export const TYPED = "textarea, select, [contenteditable], input:not([type='radio'], [type='checkbox'])";

// 1 for a key that goes on, and -1 for one that goes back.
export function direction({ key, shiftKey }: KeyboardEvent): number {
  return ["PageUp", "ArrowLeft"].includes(key) === shiftKey ? 1 : -1;
}

// Gives an element the largest `--zoom` at which it fits. Returns whether any does.
export function zoomToFit(element: HTMLElement, most: number, least: number, fits: () => boolean): boolean {
  for (let zoom = most; zoom >= least; zoom -= 0.05) {
    element.style.setProperty("--zoom", zoom.toFixed(2));
    if (fits()) return true;
  }
  return false;
}
