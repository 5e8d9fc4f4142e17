// What stands below the sentence of an answer: its picture, what to do next and, folded away, the rest.

import type { Example, Explored, Words } from "fencelab-lab/lab.js";
import { type Content, folded, make, marked } from "../page/dom";
import type { Lang, Tools } from "../page/notes";
import { WORDS } from "./words";

export class Answer {
  readonly #picture = make("div", "fl-example");
  readonly #words: (typeof WORDS)[Lang];

  constructor(
    readonly lang: Lang,
    // What the figure calls the names of its timeline.
    readonly names: object | undefined,
    readonly tools: Tools,
  ) {
    this.#words = WORDS[lang];
  }

  // `offers` come right after the picture.
  parts({ broken, harm, near, possible, reason }: Explored, offers: HTMLElement[]): HTMLElement[] {
    const words = this.#words;
    // Where clients only wait, that's the answer.
    const first = broken[0] ?? harm.find((it) => it.problem === reason);
    if (first) this.#picture.append(this.#timeline("example", first.text));
    const parts = [this.#picture, ...offers];
    const others = [...broken, ...harm].filter((it) => it !== first);
    if (others.length > 0) {
      const list = make("p", "fl-tried-list", ...this.#choices(first ? [first, ...others] : others));
      // "Safe" is about the goals only, so other harm stays in sight.
      if (!first) list.prepend(words.otherHarm, " ");
      parts.push(first ? folded(words.also, list) : list);
    }
    if (near) parts.push(folded(words.near, this.#timeline("near", near.text, near.sentence[this.lang])));
    if (possible.length > 0) {
      parts.push(folded(words.possible, make("p", "fl-tried-list", words.causes, " ", ...this.#choices(possible))));
    }
    return parts;
  }

  // What the picture calls a store.
  nameOf(store: string): string {
    return Array.isArray(this.names) ? (new Map<string, string>(this.names).get(store) ?? store) : store;
  }

  // What can go wrong under one policy. `now` is the reader's text.
  row({ name, answer, broken, policy, fits, text }: Explored["policies"][number], now: string): HTMLElement {
    const [head, cell] = [make("th", "", name[this.lang]), make("td")];
    const row = make("tr", "", head, cell);
    head.scope = "row";
    row.dataset["policy"] = policy;
    if (text === now) {
      row.ariaCurrent = "true";
      head.append(this.#words.now);
    }
    if (!fits) {
      cell.textContent = this.#words.unfit;
      return row;
    }
    cell.dataset["answer"] = answer;
    cell.append(...(answer === "broken" ? this.#choices(broken, name) : [this.#words.row[answer]]));
    return row;
  }

  // Buttons that each put an example in place of the picture.
  #choices(examples: Example[], policy?: Words): Content {
    return examples.map(({ name, text }) => {
      const problem = name[this.lang];
      const title = policy ? this.#words.under(policy[this.lang], problem) : this.#words.example(problem);
      return this.tools.button(problem, () => {
        this.#picture.replaceChildren(this.#timeline("example", text, title));
        this.tools.scrollTo(this.#picture);
      });
    });
  }

  // A timeline that readers can play, drag and open, as those of a lesson.
  #timeline(name: string, text: string, title?: string): HTMLElement {
    const timeline = document.createElement("fencelab-timeline");
    timeline.setAttribute("name", name);
    timeline.dataset["props"] = JSON.stringify({ lang: this.lang, lesson: "explored", name, text, names: this.names });
    return make("figure", "", ...(title ? [make("figcaption", "", ...marked(title))] : []), timeline);
  }
}
