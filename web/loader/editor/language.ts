// Turns what the core knows about a text into CodeMirror's colours, underlines and completions. Nothing here parses.

import {
  acceptCompletion,
  autocompletion,
  type CompletionContext,
  type CompletionResult,
  currentCompletions,
  selectedCompletion,
  setSelectedCompletion,
} from "@codemirror/autocomplete";
import type { Diagnostic } from "@codemirror/lint";
import { type Extension, Prec, type Range, StateEffect, type Text } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, keymap, ViewPlugin, type ViewUpdate } from "@codemirror/view";

// `Language` in web/playground/src/editor/language.rs describes these.
export interface Language {
  lines(first: number, end: number): Line[];
  problems(): Problem[];
  opensBlock(line: string): boolean;
  litLine(): number | undefined;
  complete(text: string, caret: number): Completions | undefined;
  onLine(line: number): void;
}

interface Line {
  pieces: [from: number, to: number, className: string][];
  class?: string;
  result?: [text: string, className: string];
}

type Spot = [line: number, column: number];

export interface Problem {
  from: Spot;
  to: Spot;
  isError: boolean;
  message: string;
  fix?: { label: string; from: Spot; to: Spot; text: string };
}

interface Completions {
  from: number;
  to: number;
  options: { label: string; detail: string; apply: string }[];
}

// Says that the language has read the editor's text.
export const textIsRead = StateEffect.define<null>();

// Between a key and the language's answer, the old colours move with the text.
export function colours(language: Language): Extension {
  class Colours {
    decorations: DecorationSet = Decoration.none;
    #isRead = false;

    update({ view, changes, docChanged, viewportChanged, transactions }: ViewUpdate): void {
      const hasNews = transactions.some(({ effects }) => effects.some((effect) => effect.is(textIsRead)));
      this.#isRead = hasNews || (this.#isRead && !docChanged);
      const needsNew = hasNews || (this.#isRead && viewportChanged);
      this.decorations = needsNew ? linesInView(view, language) : this.decorations.map(changes);
    }
  }
  return ViewPlugin.fromClass(Colours, { decorations: (plugin) => plugin.decorations });
}

function linesInView({ state: { doc }, viewport }: EditorView, language: Language): DecorationSet {
  const first = doc.lineAt(viewport.from).number;
  const lines = language.lines(first - 1, doc.lineAt(viewport.to).number);
  return Decoration.set(
    lines.flatMap((line, place) => decorated(line, doc.line(first + place))),
    true,
  );
}

function decorated(line: Line, { from, length }: { from: number; length: number }): Range<Decoration>[] {
  const pieces = line.pieces.filter(([start, end]) => start < end && end <= length);
  const ranges = pieces.map(([start, end, name]) => Decoration.mark({ class: name }).range(from + start, from + end));
  if (line.class) ranges.push(Decoration.line({ class: line.class }).range(from));
  if (line.result) {
    const [text, name] = line.result;
    ranges.push(Decoration.line({ class: name, attributes: { "data-result": text } }).range(from));
  }
  return ranges;
}

export function diagnostic({ from, to, isError, message, fix }: Problem, doc: Text): Diagnostic {
  const at = ([line, column]: Spot): number => {
    const found = doc.line(Math.min(line + 1, doc.lines));
    return Math.min(found.from + column, found.to);
  };
  const apply = (view: EditorView): void => {
    // The fix is about the text that it was made for.
    if (!fix || !view.state.doc.eq(doc)) return;
    const changes = { from: at(fix.from), to: at(fix.to), insert: fix.text };
    view.dispatch({ changes, selection: { anchor: changes.from + fix.text.length }, userEvent: "input" });
    view.focus();
  };
  const actions = fix ? [{ name: quoted(fix.label), apply }] : [];
  return { from: at(from), to: at(to), severity: isError ? "error" : "warning", message: quoted(message), actions };
}

// The core marks code with backticks, and a tooltip has only plain text.
const quoted = (text: string): string => text.replaceAll(/`([^`]*)`/g, "“$1”");

// Enter after a line such as `worker A:` indents the new line. If the block already has lines, it matches their indent.
export function indentation(language: Language): Extension {
  const indentOf = (text: string): string => text.slice(0, text.length - text.trimStart().length);
  const openBlock = (view: EditorView): boolean => {
    const { doc, selection } = view.state;
    const line = doc.lineAt(selection.main.from);
    if (selection.main.from !== line.to || !language.opensBlock(line.text)) return false;
    const own = indentOf(line.text);
    const below = line.number < doc.lines ? indentOf(doc.line(line.number + 1).text) : "";
    const indent = below.length > own.length ? below : `${own}  `;
    view.dispatch(view.state.replaceSelection(`\n${indent}`), { scrollIntoView: true, userEvent: "input" });
    return true;
  };
  return keymap.of([{ key: "Enter", run: openBlock }]);
}

// Enter and Tab take the marked completion. Without one, they start a line and leave the editor, as in any field.
export function completions(language: Language): Extension {
  const source = ({ state, pos, view }: CompletionContext): CompletionResult | null => {
    // The list opens a moment after a key. If the reader has left the editor by then, nothing would close it.
    if (view && view.root.activeElement !== view.contentDOM) return null;
    const found = language.complete(state.doc.toString(), pos);
    // An open list follows each key at once, so that a quick Tab finds it ready.
    return found ? { ...found, filter: false, update: (_old, _from, _to, context) => source(context) } : null;
  };
  return [
    autocompletion({
      override: [source],
      icons: false,
      selectOnOpen: false,
      interactionDelay: 0,
      activateOnTypingDelay: 30,
    }),
    Prec.highest(keymap.of([{ key: "Tab", run: acceptCompletion }])),
    EditorView.updateListener.of(markBegunWord),
  ];
}

// Marks the first completion if the reader has begun that word, and hasn't finished one.
function markBegunWord({ view, state, startState }: ViewUpdate): void {
  const offered = currentCompletions(state);
  if (offered === currentCompletions(startState) || selectedCompletion(state)) return;
  const caret = state.selection.main.head;
  const typed = state
    .sliceDoc(state.doc.lineAt(caret).from, caret)
    .split(/[\s(,]/)
    .at(-1)
    ?.toLowerCase();
  const words = offered.map(({ label }) => label.toLowerCase());
  if (typed && words[0]?.startsWith(typed) && !words.includes(typed))
    view.dispatch({ effects: setSelectedCompletion(0) });
}
