// The search, on its own page and above the questions: finds words in all pages of a language, and then in the manual. The
// query is in the address.

import type { Lang, Tools } from "../page/notes";
import { type Entry, fromBestSentence, Index } from "./search-rank";

// Maximum number of results, and how much text to show of each.
const LISTED_MAX = 40;
const EXCERPT = 160;

const WORDS: Record<Lang, { label: string; hint: string; found: (count: number) => string; failed: string }> = {
  zh: {
    label: "查找",
    hint: "现象、报错或方法名",
    found: (count) =>
      count === 0 ? "没有找到。换个说法试试。" : `找到${count}处。${count > LISTED_MAX ? `列出前${LISTED_MAX}处。` : ""}`,
    failed: "搜索用的索引没能加载。",
  },
  en: {
    label: "Search for",
    hint: "an error, a term",
    found: (count) =>
      count === 0
        ? "Nothing found. Try other words."
        : `${count} ${count === 1 ? "place" : "places"} found.${count > LISTED_MAX ? ` The first ${LISTED_MAX} are listed.` : ""}`,
    failed: "The search index couldn't be loaded.",
  },
};

export function open(at: HTMLElement, tools: Tools): void {
  const words = WORDS[tools.langOf(at)];
  const [label, field] = [document.createElement("label"), document.createElement("input")];
  const [said, list] = [document.createElement("p"), document.createElement("ol")];
  label.className = "search-field";
  field.type = "search";
  field.placeholder = words.hint;
  field.value = new URLSearchParams(location.search).get("q") ?? "";
  said.setAttribute("role", "status");
  list.className = "found";
  label.append(words.label, " ", field);
  at.replaceChildren(label, said, list);
  const course = onDemand(at.dataset["search"] ?? at.dataset["searchField"]);
  const manual = onDemand(at.dataset["manual"]);
  const showResults = (found: Entry[], asked: string): void => {
    said.textContent = asked.length === 0 ? "" : words.found(found.length);
    list.replaceChildren(...found.slice(0, LISTED_MAX).map((entry) => item(entry, asked)));
  };
  const show = async (): Promise<void> => {
    try {
      const asked = field.value.trim();
      const found = asked.length === 0 ? [] : (await course()).find(asked);
      if (field.value.trim() !== asked) return;
      // A learner shouldn't wait for the manual's index.
      if (found.length > 0 || asked.length === 0) showResults(found, asked);
      // In a frame, the address has other parameters, too.
      const address = new URL(location.href);
      if (field.value === "") address.searchParams.delete("q");
      else address.searchParams.set("q", field.value);
      history.replaceState(history.state, "", address);
      if (asked.length === 0) return;

      // The offline copy has no manual.
      const inManual = await manual().then((index) => index.find(asked), () => []);
      const isNews = inManual.length > 0 || found.length === 0;
      if (isNews && field.value.trim() === asked) showResults([...found, ...inManual], asked);
    } catch (error) {
      console.error(error);
      said.textContent = words.failed;
    }
  };
  field.addEventListener("input", () => void show());
  // `show` reports a failure.
  field.addEventListener("focus", () => void course().catch(() => {}));
  void show();
  // Readers open the search's own page in order to type.
  const isIdle = field.value === "" && document.activeElement === document.body;
  if ("search" in at.dataset && isIdle && self === top) field.focus();
}

// An index is large, and most readers of the questions never search.
function onDemand(address: string | undefined): () => Promise<Index> {
  let loading: Promise<Index> | undefined;
  return () => {
    loading ??= address === undefined ? Promise.resolve(new Index([])) : load(address);
    return loading;
  };
}

async function load(address: string): Promise<Index> {
  const answer = await fetch(address);
  if (!answer.ok) throw new Error(`${address}: ${answer.status}`);
  return new Index((await answer.json()) as Entry[]);
}

function item(entry: Entry, query: string): HTMLElement {
  const [item, link, text] = [document.createElement("li"), document.createElement("a"), document.createElement("p")];
  link.href = `../${entry.path}`;
  link.textContent = entry.within ? `${entry.within} · ${entry.title}` : entry.title;
  // The manual is in English, also in the Chinese search.
  if (entry.within) item.lang = "en";
  const rest = fromBestSentence(entry.text, query);
  text.textContent = rest.length > EXCERPT ? `${rest.slice(0, EXCERPT)}…` : rest;
  item.append(link, text);
  return item;
}
