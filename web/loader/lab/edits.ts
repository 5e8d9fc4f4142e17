// Lists the timelines that the reader has edited anywhere on the site. Figures leave the lessons, and then the lab's
// shelf is the only way to such an edit.

import { all, PREFIX } from "../page/kept";
import type { Lang } from "../page/notes";

const WORDS: Record<Lang, { title: string; note: string }> = {
  zh: {
    title: "你改过的时间线",
    note: "这些改动保存在这个浏览器里。即使课文里已经没有那张图，也能在这里打开一份副本。",
  },
  en: {
    title: "Timelines you edited",
    note: "This browser has saved them. You can open a copy here, even if the figure is no longer in its lesson.",
  },
};

const SECTION = "edited";

// Keys that look like an edit's: review cards, levels' progress, and the text that the lab shows anyway.
const NOT_LESSONS = ["card", "level", "lab"];

// The text of each edit, by its id on the shelf: `edited/01-two-executors/delay`.
export function storedEdits(): Map<string, string> {
  const edits = new Map<string, string>();
  for (const [key, text] of all().sort()) {
    // Answers and undo copies have a third part.
    const [lesson = "", name, ...rest] = key.slice(PREFIX.length).split(":");
    if (name && rest.length === 0 && !NOT_LESSONS.includes(lesson)) edits.set(`${SECTION}/${lesson}/${name}`, text);
  }
  return edits;
}

// Adds a section with the edits to the shelf, and a link to it above the editor. `start` is how the hash of a link
// to a timeline begins.
export function listEdits(shelf: HTMLElement, start: string, lang: Lang): void {
  const items = [...storedEdits().keys()].map((id) => {
    const item = element("li", link(start + encodeURI(id), id.split("/").slice(1).join(" · ")));
    item.translate = false;
    return item;
  });
  if (items.length === 0) return;
  const { title, note } = WORDS[lang];
  const section = element("details", element("summary", element("h3", title)), element("p", note), element("ul", ...items));
  section.id = SECTION;
  section.toggleAttribute("open");
  shelf.querySelector("details")?.before(section);
  document.querySelector(".cases .ways")?.append(link(`#${SECTION}`, title));
}

function link(href: string, text: string): HTMLElement {
  return Object.assign(element("a", text), { href });
}

function element(tag: string, ...children: (Node | string)[]): HTMLElement {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}
