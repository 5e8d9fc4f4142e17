// Loaded by every page: starts the islands, and loads everything else only if it's needed.

import { reportStatus } from "./frame/report-status";
import { followHostScrolling, showPictureOfStep } from "./islands/case-steps";
import { fitEditorAboveKeyboard } from "./islands/figure-edit";
import { calm, define, Island, painted, waitFor } from "./islands/island";
import { load } from "./islands/modules";
import { followQuizzes, onThisPage } from "./islands/quiz";
import { followSelfTest } from "./islands/self-test";
import { shuffled, shuffleStatic } from "./islands/shuffle";
import { labPage, leaveFigure, namedBySection, offerWayBack, returnToFigure } from "./islands/to-lab";
import type { ExportRequest } from "./lab/export";
import { openInPlace } from "./page/asides";
import { offerCopies, startWrite } from "./page/copy";
import { keepFocus } from "./page/focus";
import { closeMenus, keepPlace, leadToLanguage } from "./page/header";
import { openBeside } from "./page/links";
import { langOf, note, tools } from "./page/notes";
import { styled } from "./page/styled";
import { printAll, uncoverTargets } from "./page/view";

leadToLanguage();

// Scripts run here, so remove the notes that say they don't.
for (const note of document.querySelectorAll(".fl-note-scripts")) note.remove();

const main = document.querySelector("main") ?? document.body;

// In a frame, the site around it may have something to say about what islands show, and wants to hear of it.
const isGuest = self !== top || "alone" in document.body.dataset;
if (isGuest) {
  const connected = connectToHost();
  waitFor(connected);
  if (self !== top) void reportStatus(connected);
} else {
  shuffleStatic();
}

// Nothing may read an answer before it has the id that this version of the lesson uses. A frame sees to that itself.
const answersRenamed = new Promise<void>((resolve) => {
  if (isGuest || !document.querySelector("[data-fingerprints]")) return resolve();
  lazily(main, () => import("./page/changed-lessons"), (part) => resolve(part.followChangedLessons(part.pageFingerprints())));
});
waitFor(answersRenamed);

async function connectToHost(): Promise<boolean> {
  try {
    const { start } = await import("./frame/frame");
    shuffleStatic(await start(tools));
    return true;
  } catch (error) {
    console.error(error);
    note(main, langOf(main), "missing", () => location.reload());
    return false;
  }
}

define("fencelab-timeline", {
  figure: (playground, element, props) => playground.mount_figure(element, props),
  lab: (playground, element, props) => playground.mount_lab(element, props),
});
define("fencelab-quiz", { lab: (playground, element, props) => playground.mount_quiz(element, onThisPage(shuffled(props), isGuest)) });
define("fencelab-level", { level: (mount, element, props) => mount(element, shuffled(props), tools) });
define("fencelab-sql", { sql: (mount, element, props) => mount(element, props, tools) });
define("fencelab-connections", { lab: (playground, element, props) => playground.mount_connections(element, props) });
define("fencelab-machines", { lab: (playground, element, props) => playground.mount_machines(element, props) });
define("fencelab-interview", { lab: (playground, element, props) => playground.mount_interview(element, props) });
keepPlace();
closeMenus();
openInPlace();
uncoverTargets();
openBeside();
offerCopies();
keepFocus(tools);
printAll();
followQuizzes(isGuest, calm);
followSelfTest(isGuest);
showPictureOfStep();
if (isGuest) followHostScrolling();
offerWayBack();
void returnToFigure(showEdit);

// The first frame needs neither listener, and its own `resize` and `pageshow` would run them in the task of its layout.
void painted.then(() => {
  fitEditorAboveKeyboard();
  addEventListener("pageshow", () => void returnToFigure(showEdit));
});

function showEdit(island: Element): void {
  if (island instanceof Island && island.hasOwn) void island.openOwn();
}

// Loads a part and uses it. If it can't be loaded, a note at `at` says so.
function lazily<Part>(at: Element, load: () => Promise<Part>, use: (part: Part) => void): void {
  const retry = (): void => {
    at.querySelector(":scope > .fl-note-missing")?.remove();
    lazily(at, load, use);
  };
  load().then(use, (error: unknown) => {
    console.error(error);
    note(at, langOf(at), "missing", retry);
  });
}

// How long to wait after the islands have loaded before the site is stored for offline use.
const QUIET_MS = 1_000;

// Opens permalinks. After the first one, `permalink` follows the address itself.
function arrive(): void {
  if (!/^#v\d+\./.test(location.hash) || "alone" in document.body.dataset) return;
  removeEventListener("hashchange", arrive);
  lazily(main, () => styled().then(() => import("./lab/permalink")), (part) => part.follow(main, tools));
}
addEventListener("hashchange", arrive);
arrive();

function timelineOf({ target }: Event): Island | undefined {
  const island = target instanceof Element ? target.closest("fencelab-timeline") : null;
  return island instanceof Island ? island : undefined;
}

addEventListener("fencelab-edit", (event) => void timelineOf(event)?.edit(event.detail));
addEventListener("fencelab-edit-done", (event) => void timelineOf(event)?.closeEditor(event.detail));

addEventListener("fencelab-open", (event) => {
  const island = timelineOf(event);
  if (!island) return;
  const text = event.detail;
  const lab = isGuest ? undefined : labPage();
  if (text === null) void island.openOwn();
  else if (lab === undefined) openLabInPlace(island, text);
  else lazily(island, () => import("./link/codec"), ({ encode }) => {
    const hash = encode({ name: "lab", state: { text: namedBySection(text, island) } });
    if (hash === undefined) void island.openLab(text);
    else leaveFigure(island, lab + hash, island.isRetold && text !== island.text);
  });
});

// For frames, packages, slides and sites without a lab.
function openLabInPlace(island: Island, text: string): void {
  island.left = text;
  if (text === island.text && !island.hasOwn) void island.openLab();
  // No link leads to a question's timeline, because it isn't there before the answer, nor to a page for frames.
  else if (island.closest("fencelab-quiz") || "alone" in document.body.dataset) void island.openLab(text);
  else lazily(island, () => import("./link/codec"), ({ encode }) => {
    // As if it came from a link: the reader's own version stays as it is.
    location.hash = encode({ name: island.getAttribute("name") ?? "", state: { text } }) ?? "";
  });
}

addEventListener("fencelab-change", (event) => timelineOf(event)?.noteChange(event.detail));

// A figure follows an answer, and should be there when the reader checks that. A failure is reported then.
addEventListener("change", ({ target }) => {
  if (target instanceof Element && target.closest(".fl-choices")) load("figure").catch(() => {});
});

addEventListener("fencelab-interview-screen", ({ target }) => {
  if (target instanceof Element) target.closest<Island>("fencelab-interview")?.enter();
});

// Before the quiz hears of the click, and changes its button.
addEventListener("click", ({ target }) => {
  const buttons = target instanceof Element ? target.closest(".fl-quiz-result [name=practice]")?.parentElement : undefined;
  if (buttons) lazily(buttons, () => import("./course/practice").then((part) => part.practice()), (review) => review?.enter());
}, { capture: true });

// The formats that go to the clipboard, and not into a file.
const COPIED: ExportRequest["format"][] = ["link", "iframe", "markdown", "html"];

addEventListener("fencelab-export", (event) => {
  // The buttons, and beside them the place for the answer.
  const buttons = event.target;
  if (!(buttons instanceof HTMLElement)) return;
  const [root, said] = [buttons.closest<HTMLElement>(".fl"), buttons.querySelector<HTMLElement>(".fl-share-said")];
  if (!(root && said)) return;
  const request = event.detail as ExportRequest;
  const write = COPIED.includes(request.format) ? startWrite() : undefined;
  lazily(said, () => import("./lab/export"), (part) => void part.handleExport(request, root, said, tools, write));
});

addEventListener("fencelab-explore", (event) => {
  const root = event.target;
  const place = root instanceof HTMLElement ? root.querySelector<HTMLElement>(".fl-explore-part") : null;
  if (!(root instanceof HTMLElement && place)) return;
  lazily(place, () => Promise.all([import("./explore/explore"), load("lab")]), ([part, lab]) => part.open(lab, root, place, event.detail, tools));
});

// An explorer asks the worker. If its script can't be loaded, the explorer says so.
addEventListener("fencelab-search", ({ detail }) => {
  import("./explore/search").then((part) => part.handle(detail), (error: unknown) => detail.asked?.hear({ error: String(error) }));
});

addEventListener("fencelab-sql-open", ({ detail: draft }) => {
  lazily(main, () => import("./sql/draft"), ({ toHash }) => location.assign(`sql/${toHash(draft)}`));
});

addEventListener("fencelab-sql-edit", ({ target: figure, detail: text }) => {
  if (!(figure instanceof Element)) return;
  lazily(main, () => import("./sql/draft"), ({ toHash }) => {
    const address = `${document.body.dataset["linkPage"]}sql/${toHash({ text, faults: 0, shortPauses: false })}`;
    // A lesson in a frame has to stay there, since it may be reporting a score.
    if (isGuest) open(address, "_blank", "noopener");
    else leaveFigure(figure, address);
  });
});

// Parts that only some pages need.
const lazyParts: [string, (at: HTMLElement) => void][] = [
  ["[data-progress]", (at) => lazily(at, () => import("./course/progress"), (part) => part.offer(at, tools))],
  ["[data-course]", (at) => lazily(main, () => import("./course/course-marks"), (part) => part.open(at, tools))],
  ["[data-takeaway]", (at) => lazily(at, () => import("./course/takeaway"), (part) => void part.open(at, tools))],
  [".levels", (at) => lazily(at, () => import("./course/level-map"), (part) => part.open(at, tools))],
  ["[data-address]", (at) => lazily(at, () => import("./teach/teach-address"), (part) => part.open(at, tools))],
  ["[data-embeds]", (at) => lazily(at, () => import("./teach/teach"), (part) => part.open(at, tools))],
  ["nav.sections", (at) => void import("./page/sections").then((part) => part.open(at, tools), console.error)],
  ["[data-guide]", (at) => lazily(at, () => import("./page/guide"), (part) => part.open(at))],
  ["[data-search], [data-search-field]", (at) => lazily(at, () => import("./search/search"), (part) => part.open(at, tools))],
  ["[data-slides]", (at) => lazily(at, () => import("./teach/teach-slides"), (part) => part.open(at, tools))],
  ["[data-variants]", (at) => lazily(at, () => import("./teach/variants-page"), (part) => part.open(at, tools))],
];
for (const [where, use] of lazyParts) {
  const at = document.querySelector<HTMLElement>(where);
  if (at) void Promise.all([painted, answersRenamed]).then(() => use(at));
}

// A frame does this itself, before it replaces the storage. The script arrives long before a quiz's module.
if (!isGuest && document.querySelector("fencelab-quiz")) {
  void painted.then(() => import("./course/one-question-quiz")).then((part) => part.markAnswers(), console.error);
}

// Last, so that nothing visible waits for it. A page in a frame doesn't store the site.
if (!isGuest && "serviceWorker" in navigator) {
  void calm.then(() => {
    setTimeout(() => void import("./page/offline").then((part) => part.start(tools), () => {}), QUIET_MS);
  });
}
