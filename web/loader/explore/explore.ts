// "Try every order" below a figure: mounts the explorer there, and does what that asks of the page. The lab has its own.

import type { Island } from "../islands/island";
import type { Lab } from "../islands/lab-module";
import type { State } from "../link/codec";
import type { Tools } from "../page/notes";

const panels = new WeakMap<Element, Panel>();

// `root` is the figure. In a question, the answer goes to `place` within it, and so goes away with the question.
export function open(lab: Lab, root: HTMLElement, place: HTMLElement, text: string, tools: Tools): void {
  const island = root.closest("fencelab-quiz") ? null : root.closest<Island>("fencelab-timeline");
  const host = island ?? root;
  const panel = panels.get(host) ?? new Panel(lab, host, island, text, tools);
  if (island) island.after(panel.element);
  else place.append(panel.element);
  // Yew draws a moment later.
  setTimeout(() => panel.enter());
}

class Panel {
  readonly element = document.createElement("div");
  readonly #app: ReturnType<Lab["mount_explorer"]>;
  readonly #listeners = new AbortController();

  constructor(
    lab: Lab,
    readonly host: HTMLElement,
    readonly island: Island | null,
    text: string,
    readonly tools: Tools,
  ) {
    panels.set(host, this);
    const { element } = this;
    const { signal } = this.#listeners;
    this.#app = lab.mount_explorer(element, {
      lang: tools.langOf(host),
      text,
      names: island?.names,
      assumptions: island?.assumptions,
      isInQuestion: island === null,
      guess: host.closest<Island>("fencelab-quiz")?.figure,
    });
    host.addEventListener("fencelab-change", (event) => this.#follow(event), { signal });
    host.addEventListener("fencelab-shown", (event) => this.#follow(event), { signal });
    // The examples are timelines of their own. What happens to them isn't about the one above.
    element.addEventListener("fencelab-change", (event) => event.stopPropagation());
    element.addEventListener("fencelab-open", (event) => this.#openAbove(event));
    element.addEventListener("fencelab-explorer-show", () => this.#showExample());
    element.addEventListener("fencelab-explorer-fix", ({ detail: fixed }) => {
      tools.focusOn(element.querySelector<HTMLElement>(".fl-explored"));
      void island?.put(fixed);
    });
    element.addEventListener("fencelab-explorer-close", () => {
      this.#close();
      tools.focusOn(host.querySelector<HTMLElement>(".fl-break"));
    });
  }

  enter(): void {
    this.tools.scrollTo(this.element);
    this.tools.focusOn(this.element.querySelector<HTMLElement>(".fl-explored"));
  }

  #follow({ detail: { text } }: CustomEvent<State>): void {
    if (["lab", "editor"].includes(this.island?.dataset["part"] ?? "")) this.#close();
    else this.#app.open(text);
  }

  // The figure above turns into the lab, with the text of an example or of a program.
  #openAbove(event: CustomEvent<string | null>): void {
    if (event.detail === null || !this.island) return;
    event.stopPropagation();
    this.island.dispatchEvent(new CustomEvent("fencelab-open", { bubbles: true, detail: event.detail }));
  }

  #showExample(): void {
    const example = this.element.querySelector(".fl-example");
    if (example) this.tools.scrollTo(example);
  }

  #close(): void {
    this.#listeners.abort();
    panels.delete(this.host);
    this.element.remove();
    // Not during an event that Yew is still handling.
    setTimeout(() => this.#app.destroy());
  }
}
