// What an answer of "Try to break it" relies on. Each assumption is a switch: without it, a safe design may fail.

import type { ExploreOptions, Explored } from "fencelab/index.js";
import { make, marked } from "./explore-dom";
import { WORDS } from "./explore-words";
import type { Lang } from "./notes";

const USUAL = { shortPauses: false, clocksAgree: true, inOrder: true };
const SWITCHES = Object.keys(USUAL) as (keyof typeof USUAL)[];

// What the list of faults offers.
const FAULTS = [
  { faults: 0, onlyClientsFail: false },
  { faults: 1, onlyClientsFail: true },
  { faults: 1, onlyClientsFail: false },
  { faults: 2, onlyClientsFail: false },
];

export class Assumptions {
  readonly element: HTMLElement;
  readonly #title = make("summary");
  readonly #rules = make("p", "fl-assumed");
  readonly #switches = { shortPauses: make("input"), clocksAgree: make("input"), inOrder: make("input") };
  readonly #faults = make("select");
  #start: ExploreOptions | undefined;

  constructor(
    readonly lang: Lang,
    onChange: () => void,
  ) {
    const words = WORDS[lang];
    const group = make("fieldset", "fl-assumptions", make("legend", "", words.assume));
    for (const key of SWITCHES) {
      this.#switches[key].type = "checkbox";
      group.append(make("label", "", this.#switches[key], words[key]));
    }
    this.#faults.append(...words.faults.map((text) => new Option(text)));
    group.append(make("label", "", words.besides, this.#faults));
    group.addEventListener("change", () => {
      this.#sumUp();
      onChange();
    });
    this.element = make("details", "", this.#title, group, this.#rules);
    this.startWith({});
  }

  get options(): ExploreOptions {
    const options: ExploreOptions = { ...FAULTS[this.#faults.selectedIndex] };
    for (const key of SWITCHES) options[key] = this.#switches[key].checked;
    return options;
  }

  startWith(options: ExploreOptions): void {
    if (options === this.#start) return;
    this.#start = options;
    const { faults = 0, onlyClientsFail = false } = options;
    for (const key of SWITCHES) this.#switches[key].checked = options[key] ?? USUAL[key];
    this.#faults.selectedIndex = FAULTS.findIndex((it) => it.faults === faults && it.onlyClientsFail === onlyClientsFail);
    this.#sumUp();
  }

  // Lists the rules and bounds of an answer.
  show({ assumed, faults }: Explored): void {
    const words = WORDS[this.lang];
    const rules = assumed.map((it) => it[this.lang]).join(words.comma);
    this.#rules.replaceChildren(...marked(words.assumed + rules + words.end + faults[this.lang]));
  }

  // What limits a proof most can be read without unfolding anything.
  #sumUp(): void {
    const words = WORDS[this.lang];
    const isShort = this.#switches.shortPauses.checked;
    this.#title.textContent = words.assumptions(isShort ? words.shortPauses : words.anyPauses, this.options.faults ?? 0);
    // Where pauses can be of any length, clocks make no difference.
    this.#switches.clocksAgree.parentElement?.toggleAttribute("hidden", !isShort);
  }
}
