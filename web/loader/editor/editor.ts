// <fl-editor>: puts CodeMirror in place of the text area inside it (web/playground/src/editor/mod.rs).
//
// The text area stays, unseen, and the rest of the page deals only with that: it has the editor's text and selection, and
// sends `input` events. CodeMirror lives in a shadow root, where its styles need no exception from the page's policy.

import { history, historyKeymap, standardKeymap, undo } from "@codemirror/commands";
import { setDiagnostics } from "@codemirror/lint";
import { type ChangeSpec, EditorState, type Extension, type SelectionRange } from "@codemirror/state";
import { EditorView, keymap, lineNumbers, type ViewUpdate } from "@codemirror/view";
import { colours, completions, diagnostic, indentation, type Language, textIsRead } from "./language";
import { theme } from "./theme";

// What CodeMirror says to screen readers.
const CHINESE = { Completions: "补全", "Selection deleted": "已删除选中的内容", "Control character": "控制字符" };

// During a drag, the text follows no more often than this, so that the picture gets the time.
const DRAG_PAUSE_MS = 120;

// If the page runs a text in less than a frame, the typed letter waits for the picture. A frame of its own would delay
// the picture by more than the letter gains.
const QUICK_RUN_MS = 16;

class EditorElement extends HTMLElement {
  // Yew sets this, perhaps before the element is defined.
  declare language?: Language;
  #editor: Editor | undefined;

  constructor() {
    super();
    // Yew says so while it draws, and is done a moment later.
    this.addEventListener("fencelab-editor-update", () => queueMicrotask(() => this.#update()));
    this.addEventListener("fencelab-editor-select", () => this.#editor?.takeFocus());
    this.addEventListener("fencelab-editor-show-caret", () => this.#editor?.showCaret());
    this.addEventListener("fencelab-editor-undo", () => this.#editor?.undo());
  }

  connectedCallback(): void {
    this.#update();
  }

  disconnectedCallback(): void {
    this.#editor?.destroy();
    this.#editor = undefined;
  }

  #update(): void {
    const field = this.querySelector("textarea");
    if (!(this.isConnected && this.language && field)) return;
    if (this.#editor) this.#editor.follow();
    else if (document.activeElement === field) this.#startBetweenWords(field);
    else this.#editor = new Editor(this, field, this.language);
  }

  // The reader began to type before this script came, and an input method may be in the middle of a word.
  #startBetweenWords(field: HTMLTextAreaElement): void {
    const start = (event: Event): void => {
      if (this.#editor || !this.isConnected || !this.language || (event as KeyboardEvent).isComposing) return;
      this.#editor = new Editor(this, field, this.language);
      if (event.type === "keyup") this.#editor.takeFocus();
    };
    field.onkeyup = start;
    field.onblur = start;
  }
}

class Editor {
  readonly #view: EditorView;
  readonly #listeners = new AbortController();
  // The text that both had when they were last equal.
  #shared: string;
  #isReportDue = false;
  // When the page was given a text that it hasn't answered yet, and whether its last answer was quick.
  #reportedAt: number | undefined;
  #isPageQuick = false;
  // Screen readers say it with the editor's name. Empty if there's none.
  #firstProblem = "";
  #pause: ReturnType<typeof setTimeout> | undefined;
  #litLine: number | undefined;

  constructor(
    readonly host: HTMLElement,
    readonly field: HTMLTextAreaElement,
    readonly language: Language,
  ) {
    const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
    this.#shared = field.value;
    this.#view = new EditorView({ root, parent: root, doc: field.value, extensions: this.#extensions() });
    const { signal } = this.#listeners;
    // The page hears of changes from the text area.
    root.addEventListener("input", (event) => event.stopPropagation(), { signal });
    // A script has typed there, as a challenge's keys do.
    field.addEventListener("input", () => field.value === this.#shared || this.takeFocus(), { signal });
    addEventListener("pagehide", () => this.#report(), { signal });
    this.#refresh();
  }

  #extensions(): Extension {
    const { host, field, language } = this;
    const report = (): void => this.#report();
    return [
      theme,
      lineNumbers(),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of(() => ({
        "aria-label": field.getAttribute("aria-label") ?? "",
        "aria-invalid": field.getAttribute("aria-invalid") ?? "false",
        "aria-description": this.#firstProblem,
        tabindex: "0",
      })),
      EditorState.phrases.of(host.matches(":lang(zh)") ? CHINESE : {}),
      colours(language),
      completions(language),
      indentation(language),
      keymap.of(standardKeymap),
      "history" in host.dataset ? [history(), keymap.of(historyKeymap)] : undoInPage(host),
      EditorView.updateListener.of((update) => this.#noteChange(update)),
      // What the reader does next has to find the last key in the page's text.
      EditorView.domEventObservers({
        focus: () => this.#takeText(),
        blur: report,
        keydown: (event) => (event.ctrlKey || event.metaKey) && report(),
      }),
    ];
  }

  // The page has another text, or knows more about it.
  follow(): void {
    if (this.#reportedAt !== undefined) this.#isPageQuick = performance.now() - this.#reportedAt < QUICK_RUN_MS;
    this.#reportedAt = undefined;
    const isChangedElsewhere = this.field.value !== this.#shared && !this.#view.hasFocus;
    if (isChangedElsewhere && this.#pause !== undefined) return;
    this.#refresh();
    if (!isChangedElsewhere) return;
    this.#pause = setTimeout(() => {
      this.#pause = undefined;
      this.follow();
    }, DRAG_PAUSE_MS);
  }

  // Shows the page's text, and what the language says about it.
  #refresh(): void {
    const view = this.#view;
    this.#takeText();
    // The language hasn't read the last keys yet, and will say so when it has.
    if (this.#isReportDue && view.state.doc.toString() !== this.#shared) return;
    const problems = this.language.problems().map((problem) => diagnostic(problem, view.state.doc));
    const underlines = problems.length > 0 || this.#firstProblem ? setDiagnostics(view.state, problems) : {};
    this.#firstProblem = problems[0]?.message ?? "";
    view.dispatch({ effects: textIsRead.of(null) }, underlines);
    this.#showLitLine();
  }

  // Takes the focus, with the text area's text and selection.
  takeFocus(): void {
    const selection = { anchor: this.field.selectionStart, head: this.field.selectionEnd };
    this.#takeText();
    this.#view.focus();
    this.#view.dispatch({ selection, scrollIntoView: true });
  }

  showCaret(): void {
    this.#view.dispatch({ scrollIntoView: true });
  }

  undo(): void {
    undo(this.#view);
  }

  destroy(): void {
    this.#listeners.abort();
    clearTimeout(this.#pause);
    this.#isReportDue = false;
    this.#view.destroy();
  }

  #takeText(): void {
    const text = this.field.value;
    if (text === this.#shared) return;
    this.#shared = text;
    this.#view.dispatch({ changes: difference(this.#view.state.doc.toString(), text) });
  }

  #noteChange({ docChanged, selectionSet, transactions, state }: ViewUpdate): void {
    if (!(docChanged || selectionSet)) return;
    if (!this.#isReportDue) this.#reportSoon();
    this.#isReportDue = true;
    if (!transactions.some((transaction) => transaction.isUserEvent("select"))) return;
    this.#report();
    this.language.onLine(state.doc.lineAt(state.selection.main.head).number - 1);
  }

  // On a slow device or in a long text, the typed letter is painted first, and then the page runs the new text.
  #reportSoon(): void {
    if (this.#isPageQuick) queueMicrotask(() => this.#report());
    else requestAnimationFrame(() => setTimeout(() => this.#report()));
  }

  #report(): void {
    if (!this.#isReportDue) return;
    this.#isReportDue = false;
    // The page has a newer text, which the editor is about to show.
    if (this.field.value !== this.#shared) return;
    const { doc, selection } = this.#view.state;
    const text = doc.toString();
    const hasChanged = text !== this.#shared;
    this.#shared = text;
    if (hasChanged) this.field.value = text;
    select(this.field, selection.main);
    if (!hasChanged) return;
    this.#reportedAt = performance.now();
    this.field.dispatchEvent(new InputEvent("input", { bubbles: true }));
  }

  // Scrolls the editor, but never the page, and not while the reader works in it.
  #showLitLine(): void {
    const [view, line] = [this.#view, this.language.litLine()];
    const isNew = line !== this.#litLine;
    this.#litLine = line;
    if (!isNew || line === undefined || line >= view.state.doc.lines || view.hasFocus) return;
    const start = view.state.doc.line(line + 1).from;
    view.requestMeasure({
      read: () => {
        const [{ top, bottom }, { scrollTop, clientHeight }] = [view.lineBlockAt(start), view.scrollDOM];
        return top < scrollTop || bottom > scrollTop + clientHeight ? top - clientHeight / 2 : undefined;
      },
      write: (top) => top === undefined || view.scrollDOM.scrollTo({ top }),
    });
  }
}

function select(field: HTMLTextAreaElement, { from, to }: SelectionRange): void {
  if (field.selectionStart !== from || field.selectionEnd !== to) field.setSelectionRange(from, to);
}

// The smallest change from one text to the other, so that the caret keeps its place.
function difference(old: string, next: string): ChangeSpec {
  const shorter = Math.min(old.length, next.length);
  let start = 0;
  while (start < shorter && old[start] === next[start]) start += 1;
  let end = 0;
  while (end < shorter - start && old.at(-1 - end) === next.at(-1 - end)) end += 1;
  return { from: start, to: old.length - end, insert: next.slice(start, next.length - end) };
}

// The lab undoes typing and dragging alike, at Ctrl+Z. A browser's menu and a shaken phone have to do the same.
function undoInPage(host: HTMLElement): Extension {
  return EditorView.domEventHandlers({
    beforeinput({ inputType }) {
      if (!inputType.startsWith("history")) return false;
      host.dispatchEvent(
        new KeyboardEvent("keydown", { key: "z", ctrlKey: true, shiftKey: inputType === "historyRedo", bubbles: true }),
      );
      return true;
    },
  });
}

customElements.define("fl-editor", EditorElement);
