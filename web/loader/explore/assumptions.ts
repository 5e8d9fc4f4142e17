// What an answer of "Try to break it" relies on. Each assumption is a switch: without it, a safe design may fail.

import type { ExploreOptions, Explored, FaultKind } from "fencelab-lab/lab.js";
import { make, marked } from "../page/dom";
import type { Lang } from "../page/notes";
import { WORDS } from "./words";

const USUAL = { shortPauses: false, clocksAgree: true, inOrder: true };
const SWITCHES = Object.keys(USUAL) as (keyof typeof USUAL)[];

const FAULT_KINDS = Object.keys(WORDS.en.faultKinds) as FaultKind[];
const OF_SERVICES: FaultKind[] = ["failover", "restart"];

export class Assumptions {
  readonly element: HTMLElement;
  // Says so when the page has changed them, and not the reader.
  readonly notice = make("p", "fl-reassumed");
  readonly #title = make("summary");
  readonly #rules = make("p", "fl-assumed");
  readonly #switches = { shortPauses: make("input"), clocksAgree: make("input"), inOrder: make("input") };
  readonly #faults = make("select");
  readonly #kinds = FAULT_KINDS.map((kind) => ({ kind, box: make("input") }));
  readonly #kindGroup = make("fieldset", "fl-assumptions");
  #start: string | undefined;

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
    this.#kindGroup.append(make("legend", "", words.whichFaults));
    for (const { kind, box } of this.#kinds) {
      box.type = "checkbox";
      this.#kindGroup.append(make("label", "", box, words.faultKinds[kind]));
    }
    this.element = make("details", "", this.#title, group, this.#kindGroup, this.#rules);
    this.element.addEventListener("change", () => {
      this.notice.replaceChildren();
      this.#sumUp();
      onChange();
    });
    this.notice.ariaLive = "polite";
    this.#set({});
  }

  get options(): ExploreOptions {
    const faultKinds = this.#kinds.filter(({ box }) => box.checked).map(({ kind }) => kind);
    const options: ExploreOptions = faultKinds.length > 0 ? { faults: this.#faults.selectedIndex, faultKinds } : {};
    for (const key of SWITCHES) options[key] = this.#switches[key].checked;
    return options;
  }

  // What the reader has switched stays, unless a design needs other assumptions than the one before it.
  startWith(options: ExploreOptions): void {
    const [start, before] = [JSON.stringify(options), this.#summary];
    if (start !== this.#start) this.#set(options);
    const changed = this.#start ? this.#summary.filter((it) => !before.includes(it)) : [];
    this.notice.textContent = changed.length > 0 ? WORDS[this.lang].reassumed(changed) : "";
    this.#start = start;
  }

  get #summary(): string[] {
    const words = WORDS[this.lang];
    return [this.#switches.shortPauses.checked ? words.shortPauses : words.anyPauses, words.extraFaults(this.options.faults ?? 0)];
  }

  #set(options: ExploreOptions): void {
    const { faults = 0, onlyClientsFail = false } = options;
    for (const key of SWITCHES) this.#switches[key].checked = options[key] ?? USUAL[key];
    this.#faults.selectedIndex = faults;
    for (const { kind, box } of this.#kinds) box.checked = !(onlyClientsFail && OF_SERVICES.includes(kind));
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
    this.#title.textContent = words.assumptions(this.#summary);
    // Where pauses can be of any length, clocks make no difference.
    this.#switches.clocksAgree.parentElement?.toggleAttribute("hidden", !isShort);
    this.#kindGroup.hidden = this.#faults.selectedIndex === 0;
  }
}
