// Opens permalinks, and updates the address while the reader makes changes.

import type { Island } from "../islands/island";
import { decode, encode, type Link, type Reason, type State } from "../link/codec";
import { linkToFigure } from "../page/link-to-figure";
import { keepAll } from "../page/kept";
import type { Lang, Tools } from "../page/notes";

const WORDS: Record<Lang, Record<Reason | "nowhere" | "opened" | "draft" | "large" | "own" | "lesson" | "figure", string>> = {
  zh: {
    version: "这个链接来自另一个版本，无法打开。下面是课文原来的样子。",
    damaged: "这个链接不完整或者被改动过，无法还原时间线。请让对方重新复制一次。下面是课文原来的样子。",
    "too-large": "这个链接太长，没有打开。下面是课文原来的样子。",
    nowhere: "这一页没有链接里的那条时间线。下面是课文原来的样子。",
    opened: "你的改动会保存在网址里，不会覆盖你自己的版本。",
    draft: "改动会存成草稿，在“打开”里。",
    large: "文本太长，网址里放不下，刷新后会丢失。可以在“分享”里存成文件。",
    own: "回到我自己的版本",
    lesson: "回到本页原来的版本",
    figure: "← 回到图",
  },
  en: {
    version: "This link was made by another version and can't be opened here. Below is the original page.",
    damaged:
      "This link is incomplete or was changed, so its timeline can't be restored. Ask for a new copy. Below is the original page.",
    "too-large": "This link is too long and wasn't opened. Below is the original page.",
    nowhere: "This link's timeline is not on this page. Below is the original page.",
    opened: "Your changes here are saved in the address. They don't overwrite your own version.",
    draft: "Your changes become a draft under “Open”.",
    large: "The text is too long for the address. If you reload, you lose it. Save it to a file under “Share”.",
    own: "Back to my own version",
    lesson: "Back to the page's version",
    figure: "← Back to the figure",
  },
};

// Browsers limit how often the address can change.
const PAUSE_MS = 400;

// The island that the address is about, its current state, and the note about it.
interface Guest {
  island: Island;
  name: string;
  state: State;
  note: HTMLElement;
}

let guest: Guest | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;
let stale = false;
// The address that this module wrote last.
let written: string | undefined;

// Follows the address from now on, starting with the current one.
export function follow(main: Element, tools: Tools): void {
  addEventListener("hashchange", ({ newURL }) => {
    // The event comes a moment after the address has changed, and the old state may have been written over it since.
    if (location.href === written) put(newURL);
    arrive(main, tools);
  });
  addEventListener("fencelab-change", (event) => {
    if (guest && event instanceof CustomEvent && guest.island.contains(event.target as Node)) {
      guest.state = event.detail as State;
      write(tools);
    }
  });
  // Write the last changes to the address before the reader goes to another page.
  addEventListener("pagehide", () => flush(tools));
  document.addEventListener("click", () => flush(tools), { capture: true });
  arrive(main, tools);
}

function arrive(main: Element, tools: Tools): void {
  const { hash } = location;
  if (!/^#v\d+\./.test(hash)) {
    // Without a hash, it's the lesson's own address. Any other hash is a place on the page: the
    // state stays, so it has to stay in the address, too.
    if (hash === "") void leave();
    else if (guest) write(tools);
    return;
  }
  const [link, words] = [decode(hash), WORDS[tools.langOf(main)]];
  main.querySelector(":scope > .fl-note-link")?.remove();
  const island = typeof link === "string" ? undefined : find(link.name);
  if (typeof link !== "string" && island === undefined && openInLab(link)) return;
  if (typeof link === "string" || island === undefined) {
    void leave();
    main.prepend(tools.notice(tools.langOf(main), "link", typeof link === "string" ? words[link] : words.nowhere));
    tools.scrollTo(main);
    return;
  }
  if (guest?.island !== island) void leave();
  guest?.note.remove();
  const toFigure = linkToFigure();
  const note = tools.notice(tools.langOf(main), "link", toFigure ? words.draft : words.opened);
  if (toFigure) note.append(tools.button(words.figure, () => toFigure.click()));
  else note.append(tools.button(island.isFigure ? words.figure : island.hasOwn ? words.own : words.lesson, back));
  tools.uncover(island);
  island.before(note);
  guest = { island, name: link.name, state: link.state, note };
  void island.show(link.state).then((isTried) => {
    // A reload opens it, as the island says.
    if (!isTried) return note.remove();
    if (guest?.note === note) island.enter();
    tools.scrollTo(note);
  });
}

// Finds an island by its name, which is never put into a selector, because it can come from
// anywhere.
function find(name: string): Island | undefined {
  const all = document.querySelectorAll<Island>("fencelab-timeline");
  return [...all].find((it) => it.getAttribute("name") === name && "show" in it);
}

// Lessons change, and timelines leave them. Their links still open, in the lab. Returns false if there's no other page to
// open them on.
function openInLab({ state }: Link): boolean {
  const [lab, hash] = [document.querySelector<HTMLAnchorElement>("header a[href$='/lab/']"), encode({ name: "lab", state })];
  if (lab === null || lab.pathname === location.pathname || hash === undefined) return false;
  location.replace(new URL(hash, lab.href));
  return true;
}

// The browser's own "Back" leads to what was changed here: it's in the address. A reader of a figure who has no own
// version yet gets it as that.
function back(): void {
  const { island, state } = guest ?? {};
  if (island?.isFigure && state && state.text !== island.text && !island.hasOwn) keepAll([[island.key, state.text]]);
  try {
    history.pushState(null, "", location.pathname + location.search);
  } catch {
    // The browser's limit is reached, or the page is in a sandbox: the old address stays.
  }
  void leave()?.then(() => island?.enter());
}

// Gives the island back to the lesson.
function leave(): Promise<boolean> | undefined {
  const left = guest;
  guest = undefined;
  left?.note.remove();
  return left?.island.show(undefined);
}

// Writes the state into the address, at once or as soon as the browser allows it.
function write(tools: Tools): void {
  if (timer !== undefined) {
    stale = true;
    return;
  }
  timer = setTimeout(() => {
    timer = undefined;
    if (stale) write(tools);
  }, PAUSE_MS);
  stale = false;
  if (!guest) return;
  const [hash, words] = [encode(guest), WORDS[tools.langOf(guest.note)]];
  const text = guest.note.querySelector("p");
  const whereSaved = linkToFigure() ? words.draft : words.opened;
  if (text) text.textContent = hash === undefined ? words.large : whereSaved;
  put(hash ?? location.pathname + location.search);
}

function flush(tools: Tools): void {
  clearTimeout(timer);
  timer = undefined;
  if (stale) write(tools);
}

function put(address: string): void {
  try {
    history.replaceState(history.state, "", address);
    written = location.href;
  } catch {
    // The browser's limit is reached, or the page is in a sandbox: the old address stays.
  }
}
