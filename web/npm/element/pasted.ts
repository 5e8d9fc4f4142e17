// Reads a code block that was pasted into an element with its fence lines.

import { type Block, shownRemark, TAGS } from "./block";
import type { Mistake } from "./mistakes";
import type { Module } from "./module";

export class PastedBlock {
  #source: string | undefined;
  #block: Block | null = null;
  // The attributes that the element has from the block's first line.
  #lent: Block["attributes"] = [];

  constructor(private readonly element: Element) {}

  // Gives the element those attributes of the block that it doesn't have itself.
  read(module: Pick<Module, "read_pasted">, source: string): void {
    if (source === this.#source) return;
    const { element } = this;
    for (const [name, value] of this.#lent) if (element.getAttribute(name) === value) element.removeAttribute(name);

    const taken = takenIds(element);
    this.#source = source;
    this.#block = module.read_pasted(source, element.localName === TAGS["fencelab-quiz"], taken);
    this.#lent = (this.#block?.attributes ?? []).filter(
      ([name, value]) => !element.hasAttribute(name) && !(name === "id" && taken.includes(value)),
    );
    for (const [name, value] of this.#lent) element.setAttribute(name, value);
  }

  // The element's text, without the fences.
  inside(source: string): string {
    return this.#block && source === this.#source ? this.#block.text : source;
  }

  mistakes(isChinese: boolean): Mistake[] {
    const block = this.#block;
    return block?.mistakes.map((mistake) => shownRemark(mistake, block, isChinese)) ?? [];
  }
}

// The ids of our other elements on this element's page.
export function takenIds(element: Element): string[] {
  const others = (element.getRootNode() as ParentNode).querySelectorAll(`:is(${Object.values(TAGS)})[id]`);
  return [...others].filter((other) => other !== element).map((other) => other.id);
}
