// The lab's question "What happened to you?": puts a case or one of its fixes into the editor, with the reader's numbers,
// and has every order of it tried.

import type { ExploreOptions } from "fencelab-lab/lab.js";
import { answerBelow } from "../explore/explore";
import type { Island } from "../islands/island";
import type { Tools } from "../page/notes";
import { toHash } from "../sql/draft";
import { filled, UNCHECKED, valuesIn, type Values } from "./case-text";

// What stays free above the numbers when the page scrolls to them, in pixels.
const MARGIN = 12;

// One program of a case: what happened, or an attempt to fix it.
interface Design {
  button: HTMLElement;
  group: HTMLFieldSetElement;
  template: string;
  options: ExploreOptions;
}

export function open(cases: HTMLElement, tools: Tools): void {
  const lab = document.querySelector<Island>("fencelab-timeline[name=lab]");
  if (!lab || !("put" in lab)) return;
  const links = [...cases.querySelectorAll<HTMLAnchorElement>("li a")];
  const groups = [...cases.querySelectorAll("fieldset")];
  const designs = groups.flatMap(designsOf);

  // The design that was last in the editor, and the editor's text.
  let chosen: Design | undefined;
  let text: string | undefined;
  // An editor that wakes up for a case first says what it had before.
  let isPutting = false;
  // The reader may choose a check in the editor, and go on changing numbers.
  let accepts = UNCHECKED;

  // Without a design, the text has become another. The buttons stay, as the way back.
  const mark = (design: Design | undefined): void => {
    for (const link of links) link.ariaCurrent = design && isOf(design.group, link) ? "true" : null;
    for (const it of designs) it.button.ariaPressed = String(it === design && accepts === UNCHECKED);
    cases.classList.toggle("edited", !design);
    if (!design) return;
    for (const group of groups) group.hidden = group !== design.group;
    for (const input of inputsOf(design.group)) input.disabled = !design.template.includes(`{${input.name}}`);
    design.group.querySelector(".about")?.replaceChildren(design.button.dataset["note"] ?? "", ...sqlLink(design, tools));
  };
  const draw = (design: Design): void => {
    const numbers = numbersOf(design.group);
    if (!numbers) return;
    text = filled(design.template, { ...numbers, accepts });
    answerBelow(cases, lab, text, design.options, tools);
    isPutting = true;
    void lab.put(text).finally(() => (isPutting = false));
  };
  const choose = (design: Design): void => {
    [chosen, accepts] = [design, UNCHECKED];
    mark(design);
    for (const input of inputsOf(design.group)) if (!input.validity.valid) input.value = input.defaultValue;
    draw(design);
  };
  const enter = (link: HTMLAnchorElement): void => {
    const design = designs.find((it) => isOf(it.group, link));
    if (!design) return;
    choose(design);
    tools.scrollTo(design.group, MARGIN);
    // On a phone, the keyboard would cover the picture.
    if (matchMedia("(pointer: fine)").matches) tools.focusOn(inputsOf(design.group)[0]);
  };

  // The numbers follow a text that was typed, undone, saved or came with a link.
  const compare = (now: string): void => {
    if (isPutting || now === text) return;
    text = now;
    const design = designs.find((it) => valuesIn(now, it.template));
    const values = design && valuesIn(now, design.template);
    accepts = values?.["accepts"] ?? UNCHECKED;
    mark(design);
    if (!design || !values) return;
    for (const input of inputsOf(design.group)) input.value = values[input.name] ?? input.value;
    if (design !== chosen) answerBelow(cases, lab, now, design.options, tools);
    chosen = design;
  };
  lab.addEventListener("fencelab-change", ({ detail }) => {
    // While the reader types a number, a slow editor still reports the ones before.
    if (!chosen?.group.contains(document.activeElement)) compare(detail.text);
  });
  lab.addEventListener("fencelab-shown", ({ detail }) => compare(detail.text));
  if (lab.shown !== undefined) compare(lab.shown);

  for (const design of designs) design.button.addEventListener("click", () => choose(design));
  for (const group of groups) {
    group.addEventListener("input", () => chosen && draw(chosen));
    // What is typed replaces the number.
    group.addEventListener("focusin", (event) => {
      if (event.target instanceof HTMLInputElement) event.target.select();
    });
  }
  for (const link of links) {
    link.addEventListener("click", (event) => {
      // With a modifier key, the browser handles the click: a new tab, a download.
      if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
      event.preventDefault();
      enter(link);
    });
  }
  const follow = (): void => {
    const link = links.find((it) => it.hash === location.hash);
    if (!link) return;
    // Once it's open, remove it from the address, so that a reload shows the reader's changes.
    history.replaceState(history.state, "", location.pathname + location.search);
    enter(link);
  };
  addEventListener("hashchange", follow);
  follow();
}

// Leads to the same fix as SQL, if it has one.
function sqlLink({ button, options }: Design, tools: Tools): (string | Node)[] {
  const { sql } = button.dataset;
  if (sql === undefined) return [];
  const link = document.createElement("a");
  link.textContent = tools.langOf(button) === "zh" ? "看对应的SQL" : "See it in SQL";
  link.href = `sql/${toHash({ text: sql, faults: options.faults ?? 0, shortPauses: options.shortPauses ?? false })}`;
  return [" ", link];
}

const inputsOf = (group: Element): HTMLInputElement[] => [...group.querySelectorAll("input")];

const isOf = (group: HTMLElement, link: HTMLAnchorElement): boolean => link.hash === `#case=${group.dataset["case"]}`;

function designsOf(group: HTMLFieldSetElement): Design[] {
  return [...group.querySelectorAll("button")].map((button) => {
    const { template = "", options = "{}" } = button.dataset;
    return { button, group, template, options: JSON.parse(options) as ExploreOptions };
  });
}

// The numbers in the fields, times in whole milliseconds. If one is out of range, the group says so instead.
function numbersOf(group: HTMLFieldSetElement): Values | undefined {
  const inputs = inputsOf(group).filter((input) => !input.disabled);
  for (const input of inputs) input.ariaInvalid = String(!input.validity.valid);
  const wrong = inputs.find((input) => !input.validity.valid);
  group.querySelector("[role=status]")?.replaceChildren(wrong?.dataset["allowed"] ?? "");
  if (wrong) return undefined;
  return Object.fromEntries(inputs.map((input) => [input.name, String(Math.round(input.valueAsNumber * 1000) / 1000)]));
}
