// Exports the reader's progress to a file, and imports it into another browser.

import { type LessonFingerprints, renamedForImport, storedFingerprints } from "../page/changed-lessons";
import { all, answerKey, due, keepAll, PREFIX, type Entry } from "../page/kept";
import type { Lang, Tools } from "../page/notes";
import type { StoredEntry } from "../page/renaming";
import { wordsIn } from "./course";
import { missingMarks } from "./one-question-quiz";
import { type Change, merge, undoing } from "./merge";

interface Words {
  out: string;
  into: string;
  ask: (differ: number, all: number) => string;
  otherAttempt: string;
  replace: string;
  add: string;
  cancel: string;
  done: (count: number) => string;
  undo: string;
  undone: string;
  none: string;
  same: string;
  bad: string;
  full: string;
  next: (count: number, day: string) => string;
}

const WORDS: Record<Lang, Words> = {
  zh: {
    out: "把进度导出成文件",
    into: "从文件导入进度",
    ask: (differ, all) => `文件里有${all}条记录，其中${differ}条和这个浏览器里的不一样。`,
    otherAttempt: "文件里的自测是另一次作答，换过来会替换你在这里的整份自测。",
    replace: "换成文件里的",
    add: "保留我的，只补上缺的",
    cancel: "取消",
    done: (count) => `导入了${count}条。重新加载页面就能看到。`,
    undo: "撤销上次导入",
    undone: "进度已经恢复到导入之前。重新加载页面就能看到。",
    none: "还没有可导出的进度。",
    same: "文件里的进度这里都有了。",
    bad: "这个文件不是从这里导出的进度。什么也没有改动。",
    full: "浏览器不让保存，可能是隐私模式，也可能是空间满了。什么也没有改动。",
    next: (count, day) => `有${count}张卡片要复习，最早的一张在${day}。`,
  },
  en: {
    out: "Save progress as a file",
    into: "Read progress from a file",
    ask: (differ, all) => `The file has ${all} ${all === 1 ? "entry" : "entries"}, and ${differ} ${differ === 1 ? "differs" : "differ"} from what this browser has.`,
    otherAttempt: " The file has another attempt at a self-test, which would replace all of yours.",
    replace: "Replace mine",
    add: "Keep mine, add what's missing",
    cancel: "Cancel",
    done: (count) => `${count} ${count === 1 ? "entry was" : "entries were"} read. Reload the page to see ${count === 1 ? "it" : "them"}.`,
    undo: "Undo the last import",
    undone: "Your progress is back to what it was before the import. Reload the page to see it.",
    none: "There is no progress to save yet.",
    same: "This browser already has everything in the file.",
    bad: "This isn't a progress file from this site. Nothing was changed.",
    full: "This browser can't save it: the window is private, or there's no room left. Nothing was changed.",
    next: (count, day) => `${count === 1 ? "One card is" : `${count} cards are`} waiting. The next one comes back on ${day}.`,
  },
};

// Maximum file size. A larger file can't be saved progress.
const SIZE_MAX = 4 * 1024 * 1024;

export function offer(at: HTMLElement, tools: Tools): void {
  const words = WORDS[tools.langOf(at)];
  const selfTests = wordsIn(at.dataset["selfTests"]);
  const said = document.createElement("p");
  said.setAttribute("role", "status");
  const field = document.createElement("input");
  field.type = "file";
  field.accept = "application/json,.json";
  field.hidden = true;
  const out = tools.button(words.out, () => {
    const kept = all();
    said.textContent = kept.length === 0 ? words.none : "";
    const file = { fencelab: 1, kept: Object.fromEntries(kept), fingerprints: storedFingerprints() };
    if (kept.length > 0) save(JSON.stringify(file, null, 1));
  });
  const into = tools.button(words.into, () => field.click());
  const undo = tools.button(words.undo, () => {
    said.textContent = undone(selfTests) ? words.undone : words.full;
    undo.hidden = !canUndo();
    into.focus();
  });
  undo.hidden = !canUndo();

  const take = (entries: readonly Entry[], inFile: ReadonlyMap<string, unknown>): void => {
    const count = newCount(entries, inFile);
    said.textContent = imported(entries) ? words.done(count) : words.full;
    undo.hidden = !canUndo();
  };
  // What is stored here may be newer than the file. Only the reader knows, so ask.
  const ask = (entries: readonly Entry[]): void => {
    const inFile = new Map(entries);
    const marks = missingMarks((key) => inFile.get(key));
    const { missing, replacing } = merge(new Map(all()), new Map([...entries, ...marks]), selfTests);
    if (replacing.length === 0) {
      if (missing.length === 0) said.textContent = words.same;
      else take(missing, inFile);
      return;
    }
    const choice = (label: string, entries: readonly Entry[]): HTMLButtonElement =>
      tools.button(label, () => {
        said.textContent = "";
        if (entries.length > 0) take(entries, inFile);
        into.focus();
      });
    const choices = [choice(words.replace, [...missing, ...replacing]), choice(words.add, missing), choice(words.cancel, [])];
    const replacesTest = replacing.some(([key]) => selfTests.some((test) => key.startsWith(answerKey(test, ""))));
    const question = words.ask(newCount(replacing, inFile), entries.length) + (replacesTest ? words.otherAttempt : "");
    said.replaceChildren(question, document.createElement("br"), ...choices.flatMap((it) => [it, " "]));
  };
  field.addEventListener("change", () => {
    const file = field.files?.[0];
    if (!file) return;
    void read(file).then((entries) => {
      // Lets the reader choose the same file again.
      field.value = "";
      if (entries) ask(entries);
      else said.textContent = words.bad;
    });
  });
  at.replaceChildren(out, " ", into, " ", undo, field, said);
  sayNext(tools.langOf(at), words, Number(at.dataset["progress"]));
}

// How many of these entries are in the file, and aren't stored like that.
function newCount(entries: readonly Entry[], inFile: ReadonlyMap<string, unknown>): number {
  const kept = new Map(all());
  return entries.filter(([key, value]) => inFile.has(key) && kept.get(key) !== value).length;
}

// What the last import changed, with the values from before it, to undo it. It's stored for this
// tab, because the page has to reload to show the imported progress. If it can't be stored, it's
// lost on reload.
const CHANGES = `${PREFIX}import`;
let changes: readonly Change[] = stored();

function stored(): Change[] {
  try {
    const kept = JSON.parse(sessionStorage.getItem(CHANGES) ?? "[]") as [string, string | null, string | null][];
    return kept.map(([key, before, after]) => [key, before ?? undefined, after ?? undefined]);
  } catch {
    return [];
  }
}

function remember(made: readonly Change[]): void {
  changes = made;
  try {
    // If the new changes don't fit, the older ones must not stay in their place.
    sessionStorage.removeItem(CHANGES);
    sessionStorage.setItem(CHANGES, JSON.stringify(made));
  } catch {}
}

const canUndo = (): boolean => changes.length > 0;

function imported(entries: readonly Entry[]): boolean {
  const kept = new Map(all());
  if (!keepAll(entries)) return false;
  showInThisTab(entries.map(([key]) => key));
  remember(entries.map(([key, value]) => [key, kept.get(key), value]));
  return true;
}

// The lab shows a tab that has visited it that tab's own text (web/playground/src/opener/tab_text.rs), which would hide
// an imported one. The tab's text stays among the drafts.
function showInThisTab(keys: string[]): void {
  try {
    for (const key of keys) sessionStorage.removeItem(`${key}:visited`);
  } catch {
    // Without session storage, a tab has no text of its own.
  }
}

// Undoes the last import, except for what has changed since.
function undone(selfTests: readonly string[]): boolean {
  const entries = undoing(changes, new Map(all()), selfTests);
  if (!keepAll(entries)) return false;
  showInThisTab(entries.map(([key]) => key));
  remember([]);
  return true;
}

// Says when the next card is due, so that waiting cards don't seem lost.
function sayNext(lang: Lang, words: Words, daysMax: number): void {
  const waiting = due(daysMax).filter((time) => time > new Date());
  const next = waiting.sort((one, other) => one.getTime() - other.getTime())[0];
  if (!next) return;
  const day = new Intl.DateTimeFormat(lang === "zh" ? "zh-CN" : "en", { dateStyle: "long" }).format(next);
  document.querySelector(".schedule p")?.append(" ", words.next(waiting.length, day));
}

function save(text: string): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text], { type: "application/json" }));
  link.download = "fencelab-progress.json";
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 1_000);
}

async function read(file: File): Promise<Entry[] | undefined> {
  return file.size > SIZE_MAX ? undefined : entries(await file.text());
}

// Reads a file from anywhere. It's accepted only if every entry belongs to this site and has the
// saved format.
function entries(text: string): Entry[] | undefined {
  try {
    const { fencelab, kept, fingerprints = {} } = JSON.parse(text) as Record<string, unknown>;
    if (fencelab !== 1 || typeof kept !== "object" || kept === null) return undefined;
    const found = Object.entries(kept as Record<string, unknown>);
    const isGood = ([key, value]: [string, unknown]): boolean => key.startsWith(PREFIX) && typeof value === "string";
    if (found.length === 0 || !found.every(isGood)) return undefined;
    return renamedForImport(found as StoredEntry[], fingerprints as LessonFingerprints);
  } catch {
    return undefined;
  }
}
