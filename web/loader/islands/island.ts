// Islands, the interactive parts of a page: each wakes up when it comes near the view.

import { loadEditorFor } from "../editor/load";
import type { FigureState } from "../generated";
import type { Assumptions } from "../link/assumptions";
import type { State } from "../link/codec";
import { button, failure, langOf, note, type Lang } from "../page/notes";
import { styled } from "../page/styled";
import { keepForReload, keptForReload } from "./reload-assumptions";
import { focusOn, keepQuestion, scrollTo } from "../page/view";
import { readSteps } from "./case-steps";
import { isProgram, load, settled, type Part, type Parts } from "./modules";
import { failedStartNote, hasStopped, stoppedNote, watch } from "./stopped";
import { sectionOf } from "./to-lab";

interface Props {
  lesson: string;
  name?: string;
  text?: string;
  figure?: object;
  names?: object;
}
interface App {
  destroy: () => void;
  open?: (text: string) => void;
}
// How each part of the playground shows this kind of island.
type Mounts = { [P in Part]?: (playground: Parts[P], element: HTMLElement, props: object) => App };

const CLOSE: Record<Lang, string> = { zh: "← 回到图", en: "← Back to the figure" };

// How far from the view an island wakes up, and how long its module may load before a note says so.
const NEAR = "400px";
const SLOW_MS = 8_000;
// A level needs the large module, and often the editor. Those shouldn't start while a reader is still at a lesson's opening.
const LEVEL_NEAR = "50px";

// With this option, all islands wake up at once.
export const IS_EAGER = new URLSearchParams(location.search).get("loading") === "eager";

// How long to wait for the first paint, if the browser doesn't report it.
const UNPAINTED_MS = 2_000;

// The data that the page was built with for this element, or that a quiz gave it.
function read(element: HTMLElement): Props | undefined {
  const data = element.dataset["props"] ?? element.querySelector('script[type="application/json"]')?.textContent;
  return data ? (JSON.parse(data) as Props) : undefined;
}

// The same from a file, if it's too much for the page. The file's name has no hash, and an earlier release's data may not
// fit these scripts, so the browser has to ask whether its copy is current.
async function fetchProps(address: string): Promise<Props> {
  const answer = await fetch(address, { cache: "no-cache" });
  if (!answer.ok) throw new Error(`${address}: ${answer.status}`);
  return (await answer.json()) as Props;
}

// The page for frames shows the timeline of its address as a figure (web/loader/frame/frame.ts), which keeps the link's
// assumptions for its explorer and its lab.
async function assumptionsInFrame(island: Element): Promise<Assumptions | undefined> {
  if (!island.matches("[data-own] > [name=shared-link]")) return undefined;
  const { decode } = await import("../link/codec");
  const link = decode(location.hash);
  return typeof link === "string" ? undefined : link.state.assumptions;
}

// Resolves when the page can be read: anything fetched earlier would keep the reader waiting.
export const painted = new Promise<void>((resolve) => {
  const isTold = PerformanceObserver.supportedEntryTypes.includes("paint");
  if (isTold) new PerformanceObserver(() => resolve()).observe({ type: "paint", buffered: true });
  setTimeout(resolve, isTold ? UNPAINTED_MS : 0);
}).then(styled);

// What islands wait for before they wake up. A frame that's out of view isn't painted.
let ready: Promise<unknown> = IS_EAGER ? styled() : painted;
export function waitFor(more: Promise<unknown>): void {
  ready = Promise.all([ready, more]);
}

// Resolves when the islands near the view have their modules, or can't get them: anything else fetched
// earlier would make them come later.
export const calm = painted.then(() => ready).then(look).then(settled);

// Observers hear of the page in the order they were made, so by then the islands have asked.
function look(): Promise<void> {
  return new Promise((resolve) => {
    if (typeof IntersectionObserver !== "function") return resolve();
    const last = new IntersectionObserver(() => {
      last.disconnect();
      resolve();
    });
    last.observe(document.body);
  });
}

const living = new Set<Island>();
const waking = new Set<Promise<void>>();

// Resolves when every island that has begun to wake up is awake, or has failed.
export async function islandsStarted(): Promise<void> {
  await ready;
  while (waking.size > 0) await Promise.allSettled(waking);
}

// An element with a first picture, and the data for its component as JSON.
export class Island extends HTMLElement {
  static mounts: Mounts;
  #app: App | undefined;
  // The part that shows it: a timeline is a figure until somebody opens the lab.
  #part: Part | undefined;
  #props: Props | undefined;
  #opened: State | undefined;
  // The figure whose editor is shown, and what the last editor has made of it.
  #editing: FigureState | undefined;
  #edited: FigureState | undefined;
  #watch: IntersectionObserver | undefined;
  #waking: Promise<void> | undefined;
  // Counts what was asked for: only the last counts.
  #turn = 0;
  // The text that the figure had when the lab was opened from it: so it comes back.
  left: string | undefined;
  // What its link assumes, or what its reader did before a reload, for "Try every order". It's known once the island is awake.
  assumptions: Assumptions | undefined;
  // How it gets the data of `data-src`. A quiz that an attempt has put together gets it from several files.
  fetchProps = fetchProps;
  // The first picture and everything next to it, shown while no component runs here.
  #first: ChildNode[] | undefined;

  connectedCallback(): void {
    this.#props ??= read(this);
    if (!this.#hasProps || this.#app !== undefined) return;
    if ("edit" in this.dataset && this.text !== undefined) {
      void this.edit({ text: this.text, isRetold: false });
      return;
    }
    if (IS_EAGER) {
      void ready.then(() => this.wake());
      return;
    }
    if (typeof IntersectionObserver !== "function") {
      void this.wake();
      return;
    }
    this.#watch = new IntersectionObserver(
      (entries) => {
        if (entries.some((entry) => entry.isIntersecting)) void ready.then(() => this.wake());
      },
      { rootMargin: this.#home === "level" ? LEVEL_NEAR : NEAR },
    );
    this.#watch.observe(this);
  }

  disconnectedCallback(): void {
    this.#watch?.disconnect();
    this.#sleep();
    this.#part = undefined;
  }

  wake(): Promise<void> {
    this.#watch?.disconnect();
    if (this.#app !== undefined || !this.#hasProps || hasStopped()) return Promise.resolve();
    if (this.#waking) return this.#waking;

    const mounting = this.#mount().finally(() => {
      this.#waking = undefined;
      waking.delete(mounting);
    });
    this.#waking = mounting;
    waking.add(mounting);
    return mounting;
  }

  // Opens it again, with the state from a link or else the reader's own version. Returns whether it
  // could be tried.
  async show(opened: State | undefined): Promise<boolean> {
    if (hasStopped()) return false;
    await this.#change(opened ? "lab" : this.#home, opened);
    return true;
  }

  // What was typed in a lab that was opened with a text isn't stored: the figure has it after the way back.
  noteChange({ text, assumptions }: State): void {
    keepForReload(this.key, assumptions);
    if (this.#opened && !this.#isOfAddress) this.left = text;
  }

  // Opens the lab with this text or, without one, with the reader's own version or the page's.
  async openLab(text?: string): Promise<void> {
    await this.#change("lab", text === undefined ? undefined : { text });
    this.enter();
  }

  // Puts the editor in the figure's place.
  async edit(figure: FigureState): Promise<void> {
    const typed = figure.text === this.#edited?.text ? this.#edited.typed : undefined;
    await this.#change("lab", undefined, typed === undefined ? figure : { ...figure, typed });
    this.enter();
  }

  async closeEditor(figure: FigureState): Promise<void> {
    this.#edited = figure;
    this.left = figure.text;
    await this.#change("figure");
    if (this.getBoundingClientRect().top < 0) scrollTo(this);
    focusOn(this.querySelector<HTMLElement>(".fl-edit"));
  }

  // Opens the reader's own version: in the figure's editor where the page offers that, and otherwise in the lab.
  async openOwn(): Promise<void> {
    this.#undoReset();
    const text = this.#stored(this.key);
    // Only the lab's Undo brings back a text that this version has replaced.
    if (this.#stored(`${this.key}:before`) !== null) return this.openLab();

    const offersEditor = Boolean(this.querySelector<HTMLElement>(".fl-edit")?.offsetParent);
    // `isProgram` needs a module.
    if (offersEditor) await this.wake();
    return text !== null && offersEditor && !isProgram(text) ? this.edit({ text, isRetold: true }) : this.openLab();
  }

  // After "Reset", the reader's version is stored as the text that the page's has replaced.
  #undoReset(): void {
    const replacedKey = `${this.key}:before`;
    const replaced = this.#stored(replacedKey);
    if (this.hasOwn || replaced === null) return;
    try {
      localStorage.setItem(this.key, replaced);
      localStorage.removeItem(replacedKey);
    } catch {
      // Storage is full, so the lab opens, and its Undo brings that version back.
    }
  }

  // Replaces the text in the lab or the figure. Returns whether it was there to take it.
  async put(text: string): Promise<boolean> {
    await this.wake();
    if (this.#part === "figure") {
      this.left = text;
      await this.#change("figure");
      return true;
    }
    this.#app?.open?.(text);
    return this.#app?.open !== undefined;
  }

  // The text that the page has for it.
  get text(): string | undefined {
    return this.#props?.text;
  }

  // The text of the lab, or the one that the figure started with. None before it's awake.
  get shown(): string | undefined {
    if (!this.#app) return undefined;
    return this.#part === "figure" ? (this.#leftTimeline ?? this.text) : this.querySelector<HTMLTextAreaElement>(".fl-text")?.value;
  }

  get #leftTimeline(): string | undefined {
    return isProgram(this.left) ? undefined : this.left;
  }

  // Whether its last editor has changed its story.
  get isRetold(): boolean {
    return this.#edited?.isRetold ?? false;
  }

  // Whether the page shows it as a figure.
  get isFigure(): boolean {
    return this.#home === "figure";
  }

  // Of a guess: the figure that answers it.
  get figure(): object | undefined {
    return this.#props?.figure;
  }

  // What a figure calls the names of its timeline.
  get names(): object | undefined {
    return this.#props?.names;
  }

  // The storage key of the reader's own version.
  get key(): string {
    return `fencelab:1:${this.#props?.lesson}:${this.#props?.name}`;
  }

  get hasOwn(): boolean {
    return this.#stored(this.key) !== null;
  }

  #stored(key: string): string | null {
    try {
      return sessionStorage.getItem(key) ?? localStorage.getItem(key);
    } catch {
      return null;
    }
  }

  // Moves the keyboard focus here, so that a screen reader says where that is.
  enter(): void {
    const part = this.querySelector<HTMLElement>(".fl");
    part?.setAttribute("tabindex", "-1");
    focusOn(part);
    scrollTo(this);
  }

  get #home(): Part {
    const needsLab = "lab" in this.dataset || isProgram(this.text);
    const { figure, level, sql } = (this.constructor as typeof Island).mounts;
    if (sql) return "sql";
    return level ? "level" : figure && !needsLab ? "figure" : "lab";
  }

  // Shows it by another part, or anew by the same. Until that is loaded, the old one stays.
  async #change(part: Part, opened?: State, editing?: FigureState): Promise<void> {
    const turn = (this.#turn += 1);
    this.ariaBusy = "true";
    try {
      await load(part);
      await this.#waking;
    } catch (error) {
      // What's there goes on. Without anything there, `wake` says what is wrong.
      if (this.#app && turn === this.#turn) {
        console.error(error);
        note(this, langOf(this), failure(), () => void this.#change(part, opened, editing));
        return;
      }
    } finally {
      if (turn === this.#turn) this.ariaBusy = null;
    }
    // Meanwhile, something else was asked for.
    if (turn !== this.#turn) return;
    const unsavedWarning = this.querySelector(".fl-unsaved")?.cloneNode(true);
    this.#sleep();
    [this.#part, this.#opened] = [part, opened];
    this.#editing = editing;
    await this.wake();
    // A figure saves nothing, so its editor's warning still holds.
    if (unsavedWarning && this.#part === "figure") this.append(unsavedWarning);
  }

  get #hasProps(): boolean {
    return this.#props !== undefined || "src" in this.dataset;
  }

  // The module has stopped: what it drew may be half of one picture and half of another.
  stop(): void {
    const lang = langOf(this);
    const card = this.#app
      ? stoppedNote(lang, this.querySelectorAll("textarea"), this.#opened?.text)
      : failedStartNote(lang, this.key);
    this.#app = undefined;
    this.#sleep();
    this.append(card);
    this.dispatchEvent(new CustomEvent("fencelab-island-failed"));
  }

  #sleep(): void {
    this.#app?.destroy();
    this.#app = undefined;
    delete this.dataset["awake"];
    delete this.dataset["part"];
    living.delete(this);
    if (this.#first) this.replaceChildren(...this.#first);
  }

  // Whether it shows what the address is about. Questions, counterexamples and pages for frames have no such address.
  get #isOfAddress(): boolean {
    return this.#opened !== undefined && !this.closest("fencelab-quiz, .fl-explored") && !("alone" in document.body.dataset);
  }

  // The way back from the lab to the figure. What the address is about has its own.
  #closing(): HTMLElement {
    const close = button(CLOSE[langOf(this)], () => {
      this.#keepProgram();
      void this.#change(this.#home).then(() => scrollTo(this));
    });
    close.className = "fl-close";
    return close;
  }

  // The figure can't take a program along, so it becomes the reader's own version, as it does from a link.
  #keepProgram(): void {
    try {
      if (this.#opened && this.left && isProgram(this.left) && !this.hasOwn) localStorage.setItem(this.key, this.left);
    } catch {
      // This browser stores nothing.
    }
  }

  async #load<P extends Part>(part: P): Promise<(element: HTMLElement, props: object) => App> {
    const playground = await load(part);
    const mount = (this.constructor as typeof Island).mounts[part];
    if (!mount) throw new Error(`${this.localName} is no ${part}`);
    return (element, props) => mount(playground, element, props);
  }

  async #mount(): Promise<void> {
    const at = (this.#part ??= this.#home);
    const slow = setTimeout(() => note(this, langOf(this), "slow"), SLOW_MS);
    try {
      const { src } = this.dataset;
      const props = src === undefined ? undefined : (this.#props ?? this.fetchProps(src));
      const [mount, fetched, inFrame] = await Promise.all([this.#load(at), props, assumptionsInFrame(this)]);
      this.#props ??= fetched;
      const beforeReload = this.#opened ? undefined : keptForReload(this.key);
      this.assumptions = this.#opened?.assumptions ?? beforeReload ?? inFrame;
      if (!this.isConnected || hasStopped()) return;
      // A figure can't show a program, and only now is there a module that can tell.
      if (at === "figure" && isProgram(this.text)) {
        this.#part = "lab";
        return this.#mount();
      }
      living.add(this);
      const part = document.createElement("div");
      const here = { opened: this.#opened, width: this.clientWidth, now: this.#leftTimeline, syntax: document.body.dataset["syntaxPage"] };
      // A level's program comes with the level's assumption.
      const shortPauses = new URLSearchParams(location.search).has("short-pauses");
      const untold = document.body.classList.contains("fl-untold") || "untold" in this.dataset;
      const editing = this.#editing && { state: this.#editing, section: sectionOf(this), names: this.names ?? [] };
      const edit = { editing, retold: this.isRetold };
      const app = mount(part, { steps: readSteps(this), ...this.#props, ...here, ...edit, shortPauses, assumptions: this.assumptions, untold, showsText: "lab" in this.dataset });
      // Keep the first picture until the component has drawn its own, a moment later.
      await undefined;
      while (!part.hasChildNodes() && !hasStopped()) await new Promise((resolve) => setTimeout(resolve));
      if (hasStopped()) return;
      this.querySelector(":scope > .fl-note")?.remove();
      this.#first = [...this.childNodes];
      const parts = at === this.#home || this.#isOfAddress || this.#editing ? [part] : [this.#closing(), part];
      keepQuestion(this, () => this.replaceChildren(...parts));
      this.#app = app;
      delete this.dataset["unloaded"];
      this.dataset["awake"] = "";
      this.dataset["part"] = this.#editing ? "editor" : at;
      this.dispatchEvent(new CustomEvent("fencelab-awake"));
      loadEditorFor(part);
      // What a component says before it's on the page, nobody hears.
      const text = this.shown;
      if (text !== undefined) this.dispatchEvent(new CustomEvent<State>("fencelab-shown", { detail: { text } }));
    } catch (error) {
      // The module has stopped: `watch` handles that error.
      if (error instanceof Error && error.name === "RuntimeError") throw error;
      living.delete(this);
      console.error(error);
      note(this, langOf(this), failure(), () => void this.wake());
      this.dataset["unloaded"] = "";
      this.dispatchEvent(new CustomEvent("fencelab-island-failed"));
    } finally {
      clearTimeout(slow);
    }
  }
}

// If another script of the page has taken the name, the first pictures stay as they are.
export function define(name: string, mounts: Mounts): void {
  if (customElements.get(name)) return;
  customElements.define(
    name,
    class extends Island {
      static override mounts = mounts;
      },
  );
}

// A panic may leave more behind than the island that it happened in, so they all stop.
watch(() => {
  for (const island of living) island.stop();
});
