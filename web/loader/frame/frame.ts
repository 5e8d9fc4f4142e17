// What a page does in a frame of another site: it follows the options in its address, and tells that site its height
// and what happens in it.

import { markAnswers } from "../course/one-question-quiz";
import type { Island } from "../islands/island";
import { decode, type State } from "../link/codec";
import { followChangedLessons, pageFingerprints } from "../page/changed-lessons";
import type { Lang, Tools } from "../page/notes";
import { borrowStorageIfBlocked } from "./borrowed-storage";
import { keepNewScreensInView } from "./host-view";
import { OPTIONS_WITH_VALUES, warnIfUnknown } from "./options";
import { reportScore } from "./score";
import { tell } from "./splice";
import { followVisit } from "./visit";

// The site around it is told of a new height no more often than this.
const PAUSE_MS = 250;

const HAS_MISTAKES: Record<Lang, string> = {
  zh: "链接里的时间线有语法错误，图可能不完整。在演练场中打开，可以看到错在哪一行。",
  en: "The timeline in this link has mistakes, so the figure may be incomplete. Open it in the lab to see which lines are wrong.",
};

// A lesson's title often says how its story ends, and screen readers announce it.
function hideVerdict(): void {
  document.body.classList.add("fl-untold");
  const named = document.querySelector("main[aria-label]");
  if (!named) return;
  document.title = "Fencelab";
  named.setAttribute("aria-label", document.title);
}

// Returns the student's id, if there's an LMS.
export async function start(tools: Tools): Promise<string | undefined> {
  await borrowStorageIfBlocked();
  followChangedLessons(pageFingerprints());
  markAnswers();
  const visit = followVisit();
  const options = new URLSearchParams(location.search);
  const isChinese = tools.langOf(document.body) === "zh";
  for (const option of OPTIONS_WITH_VALUES) warnIfUnknown(option, options.get(option), isChinese);
  const theme = options.get("theme");
  // <fencelab-figure> may have named a newer one.
  if (theme === "light" || theme === "dark") document.documentElement.dataset["theme"] ??= theme;
  if (options.get("verdict") === "hidden") hideVerdict();
  if (visit.isScored && options.get("attempts") === "first") document.querySelector("main")?.setAttribute("data-attempts", "first");
  const own = document.querySelector<HTMLElement>("[data-own]");
  if (own) showOwn(own, tools);
  if (options.has("workbench")) {
    for (const island of document.querySelectorAll<HTMLElement>("fencelab-timeline, fencelab-quiz")) island.dataset["lab"] = "";
  }
  if ("alone" in document.body.dataset) openLink();
  if (visit.isEmbedded && document.querySelector(".fl-self-test")) document.body.classList.add("fitted");
  if (document.body.matches(".embed, .fitted")) reportHeight();
  keepNewScreensInView();
  addEventListener("fencelab-change", (event) => {
    if (!(event instanceof CustomEvent && event.target instanceof Element)) return;
    // The lab doesn't send its outcome: its event is the state of a link.
    const shown = event.target.closest("fencelab-timeline")?.querySelector("[data-outcome]")?.getAttribute("data-outcome");
    const { text, outcome = shown } = event.detail as State & { outcome?: string };
    tell("change", { text, outcome });
  });
  return reportScore(visit, tools);
}

// The timeline of the link in the address. Its name is the link, so that readers' versions of two such timelines
// don't mix.
function showOwn(own: HTMLElement, tools: Tools): void {
  const lang = tools.langOf(own);
  const link = decode(location.hash);
  if (typeof link === "string") return;
  const [island, name] = [document.createElement("fencelab-timeline"), location.hash.slice(1)];
  island.lang = lang;
  island.dataset["props"] = JSON.stringify({ lang, lesson: "embed", name, text: link.state.text, captions: true });
  // The name that "Copy link" uses where a site has no lab. Other links show a figure, as instructors expect.
  island.setAttribute("name", "shared-link");
  const noteMistakes = (): void => {
    if (island.querySelector("[data-mistakes]")) own.prepend(tools.notice(lang, "mistakes", HAS_MISTAKES[lang]));
  };
  island.addEventListener("fencelab-awake", noteMistakes, { once: true });
  own.replaceChildren(island);
}

// Opens a link to one of the page's timelines, with its pinned run and its moment.
function openLink(): void {
  const link = decode(location.hash);
  if (typeof link === "string") return;
  const islands = [...document.querySelectorAll<Island>("fencelab-timeline")];
  void islands.find((it) => it.getAttribute("name") === link.name)?.show(link.state);
}

function reportHeight(): void {
  let last = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const report = (): void => {
    timer = undefined;
    // Of the content: the height of the window would only ever grow.
    const height = Math.ceil(document.body.getBoundingClientRect().height);
    if (height !== last) parent.postMessage({ subject: "lti.frameResize", height }, "*");
    last = height;
  };
  new ResizeObserver(() => (timer ??= setTimeout(report, PAUSE_MS))).observe(document.body);
}
