// The search, on its own page and above the questions: finds words in all pages of a language, and in the manual. The
// query is in the address.

import type { Lang, Tools } from "../page/notes";
import { type Entry, fromBestSentence, Index } from "./search-rank";

// Maximum number of results, and how much text to show of each.
const LISTED_MAX = 40;
const EXCERPT = 160;

// A request that never ends would keep the search from trying again.
const TIMEOUT_MS = 30_000;

interface Words {
  label: string;
  hint: string;
  found: (count: number) => string;
  loading: string;
  failed: string;
  withoutManual: string;
  retry: string;
}

const WORDS: Record<Lang, Words> = {
  zh: {
    label: "查找",
    hint: "现象、报错或方法名",
    found: (count) =>
      count === 0 ? "没有找到。换个说法试试。" : `找到${count}处。${count > LISTED_MAX ? `列出前${LISTED_MAX}处。` : ""}`,
    loading: "正在加载……",
    failed: "搜索用的索引没能加载。",
    withoutManual: "手册没能加载，所以只搜索了课程。",
    retry: "再试一次",
  },
  en: {
    label: "Search for",
    hint: "an error, a term",
    found: (count) =>
      count === 0
        ? "Nothing found. Try other words."
        : `${count} ${count === 1 ? "place" : "places"} found.${count > LISTED_MAX ? ` The first ${LISTED_MAX} are listed.` : ""}`,
    loading: "Loading…",
    failed: "The search index couldn't be loaded.",
    withoutManual: " The manual couldn't be loaded, so only the course was searched.",
    retry: "Try again",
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
  said.tabIndex = -1;
  list.className = "found";
  label.append(words.label, " ", field);
  const retry = tools.button(words.retry, () => {
    // The button is about to be hidden.
    tools.focusOn(said);
    hasFailed = false;
    void loadMissing();
  });
  at.replaceChildren(label, said, retry, list);

  const index = new Index();
  // An index is large, and most readers of the questions never search, so these load on demand. The course's comes first:
  // a learner shouldn't wait for the manual's, and the offline copy doesn't have it.
  const addresses = [at.dataset["search"] ?? at.dataset["searchField"], at.dataset["manual"]].filter((address) => address !== undefined);
  let loadedCount = 0;
  let foundCount = 0;
  let isLoading = false;
  let hasFailed = false;

  function status(): string {
    if (field.value.trim() === "") return "";
    if (hasFailed) return loadedCount === 0 ? words.failed : words.found(foundCount) + words.withoutManual;
    return isLoading && foundCount === 0 ? words.loading : words.found(foundCount);
  }

  function showStatus(): void {
    said.textContent = status();
    retry.hidden = !hasFailed || said.textContent === "";
  }

  function showResults(): void {
    const asked = field.value.trim();
    const found = asked === "" ? [] : index.find(asked);
    foundCount = found.length;
    list.replaceChildren(...found.slice(0, LISTED_MAX).map((entry) => item(entry, asked)));
    showStatus();
  }

  async function loadMissing(): Promise<void> {
    if (isLoading || loadedCount === addresses.length) return;
    isLoading = true;
    showStatus();
    try {
      for (const address of addresses.slice(loadedCount)) {
        index.add(await load(address));
        loadedCount += 1;
        hasFailed = false;
        showResults();
      }
    } catch (error) {
      console.error(error);
      hasFailed = true;
    }
    isLoading = false;
    showStatus();
  }

  function search(): void {
    showResults();
    if (field.value !== "") void loadMissing();
    keepInAddress(field.value);
  }

  field.addEventListener("input", search);
  field.addEventListener("focus", () => void loadMissing());
  addEventListener("online", () => {
    if (hasFailed) void loadMissing();
  });
  search();
  // Readers open the search's own page in order to type.
  const isIdle = field.value === "" && document.activeElement === document.body;
  if ("search" in at.dataset && isIdle && self === top) field.focus();
}

function keepInAddress(query: string): void {
  // In a frame, the address has other parameters, too.
  const address = new URL(location.href);
  if (query === "") address.searchParams.delete("q");
  else address.searchParams.set("q", query);
  history.replaceState(history.state, "", address);
}

async function load(address: string): Promise<Entry[]> {
  const answer = await fetch(address, { signal: AbortSignal.timeout(TIMEOUT_MS) });
  if (!answer.ok) throw new Error(`${address}: ${answer.status}`);
  return (await answer.json()) as Entry[];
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
