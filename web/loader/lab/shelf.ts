// The lab's shelf: opens a timeline in the editor, and searches the timelines by word.

import type { Island } from "../islands/island";
import type { Lang, Tools } from "../page/notes";
import { listEdits, storedEdits } from "./edits";

const WORDS = {
  zh: {
    search: "搜索示例",
    left: (left: number, all: number) => (left === all ? `共${all}条。` : `${all}条里找到${left}条。`),
    opened: (title: string) => `已打开“${title}”。你自己的文本没有丢，按“撤销”就能恢复。`,
    back: "回到刚才的位置",
    unknown: "这里没有链接指向的示例。",
    failed: "示例的文本没能加载。",
    retry: "再试一次",
  },
  en: {
    search: "Search the examples",
    left: (left: number, all: number) => (left === all ? `${all} in all.` : `${left} of ${all} found.`),
    opened: (title: string) => `“${title}” is open. What you wrote isn't lost: “Undo” brings it back.`,
    back: "Back to where I was",
    unknown: "The example that this link opens is not here.",
    failed: "The examples could not be loaded.",
    retry: "Try again",
  },
} satisfies Record<Lang, object>;

// How the hash of an address starts if it opens a timeline from the shelf.
const START = "#start=";

let texts: Promise<Map<string, string>> | undefined;

// Loads the texts when the first one is needed. A failure isn't remembered, so that loading can be
// retried.
function load(address: string): Promise<Map<string, string>> {
  texts ??= (async () => {
    const response = await fetch(address);
    if (!response.ok) throw new Error(`${address}: ${response.status}`);
    return new Map(Object.entries((await response.json()) as Record<string, string>));
  })().catch((error: unknown) => {
    texts = undefined;
    throw error;
  });
  return texts;
}

export function open(shelf: HTMLElement, tools: Tools): void {
  const lab = document.querySelector<Island>("fencelab-timeline[name=lab]");
  if (!lab || !("put" in lab)) return;
  document.addEventListener("click", (event) => {
    const link = event.target instanceof Element ? event.target.closest("a") : null;
    // With a modifier key, the browser handles the click: a new tab, a download.
    if (!link?.hash.startsWith(START) || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    void start(link.hash, link);
  });
  const follow = (): void => {
    if (!location.hash.startsWith(START)) return;
    const { hash } = location;
    // Once it's open, remove it from the address, so that a reload shows the reader's changes.
    history.replaceState(history.state, "", location.pathname + location.search);
    void start(hash, undefined);
  };
  addEventListener("hashchange", follow);
  listEdits(shelf, START, tools.langOf(shelf));
  search(shelf, tools.langOf(shelf));
  follow();

  async function start(hash: string, from: HTMLAnchorElement | undefined): Promise<void> {
    const [lang, words] = [tools.langOf(shelf), WORDS[tools.langOf(shelf)]];
    const say = (text: string, ...buttons: HTMLButtonElement[]): void => {
      document.querySelector(".fl-note-start")?.remove();
      const note = tools.notice(lang, "start", text);
      note.append(...buttons);
      lab?.before(note);
      tools.scrollTo(note);
    };
    let text: string | undefined;
    try {
      const id = unescaped(hash.slice(START.length));
      text = storedEdits().get(id) ?? (await load(shelf.dataset["shelf"] ?? "")).get(id);
    } catch (error) {
      console.error(error);
      say(words.failed, tools.button(words.retry, () => void start(hash, from)));
      return;
    }
    if (text === undefined) {
      say(words.unknown);
      return;
    }
    // If the island can't wake up, it says so itself.
    if (!(await lab?.put(text))) return;
    lab?.enter();
    const link = from ?? [...document.querySelectorAll("a")].find((it) => it.hash === hash);
    const back = (): void => {
      if (link) tools.scrollTo(link, innerHeight / 2);
      tools.focusOn(link);
    };
    say(words.opened(link?.textContent ?? ""), ...(link ? [tools.button(words.back, back)] : []));
  }
}

function unescaped(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

// Adds a search field above the folded sections. A search opens them, and hides the timelines that don't match every word.
function search(shelf: HTMLElement, lang: Lang): void {
  const words = WORDS[lang];
  const label = document.createElement("label");
  const field = document.createElement("input");
  const found = document.createElement("p");
  label.className = "shelf-search";
  field.type = "search";
  found.setAttribute("role", "status");
  label.append(words.search, " ", field);
  shelf.querySelector("details")?.before(label, found);

  // The search would find their text, too.
  for (const part of shelf.querySelectorAll("noscript")) part.remove();
  const sections = [...shelf.querySelectorAll("details")];
  const items = [...shelf.querySelectorAll("li")];
  const filter = (): void => {
    const wanted = field.value.toLowerCase().split(/\s+/).filter(Boolean);
    for (const item of items) {
      // Match the name in either language.
      const text = `${item.textContent ?? ""} ${item.dataset["also"] ?? ""}`.toLowerCase();
      item.hidden = !wanted.every((word) => text.includes(word));
    }
    for (const section of sections) section.hidden = !section.querySelector("li:not([hidden])");
    found.textContent = words.left(items.filter((item) => !item.hidden).length, items.length);
  };
  const find = (): void => {
    filter();
    for (const section of sections) section.open = field.value.trim() !== "";
  };
  field.addEventListener("input", find);
  field.addEventListener("keydown", (event) => {
    if (event.key !== "Escape" || field.value === "") return;
    event.preventDefault();
    field.value = "";
    find();
  });
  filter();
}
