// @ts-check
// Follows the first build of `cargo xtask serve`. It's JavaScript, because it's served before anything is installed.

const PAUSE_MS = 500;
// The port is closed for a moment while the site takes it over. After this many failures, the build has stopped.
const FAILURES_MAX = 10;
const ELEMENT_SCRIPT = "/start/element.js";

const wanted = /^\/(zh|en)\//.exec(location.pathname)?.[1] ?? navigator.language;
document.documentElement.lang = wanted.startsWith("zh") ? "zh" : "en";

let hasFigure = false;
let isFigureUsed = false;
let failures = 0;

/**
 * @param {string} id
 * @param {boolean} isShown
 * @returns {void}
 */
function showNote(id, isShown) {
  document.getElementById(id)?.toggleAttribute("hidden", !isShown);
}

/**
 * @param {number} stage
 * @returns {void}
 */
function showStage(stage) {
  for (const [index, item] of document.querySelectorAll("li").entries()) {
    item.classList.toggle("done", index < stage);
    if (index === stage) item.setAttribute("aria-current", "step");
    else item.removeAttribute("aria-current");
  }
}

/** @returns {Promise<void>} */
async function showFigure() {
  const text = await (await fetch("/start/first.tl")).text();
  for (const figure of document.querySelectorAll("fencelab-timeline")) {
    figure.textContent = text;
    figure.addEventListener("pointerdown", keepFigure);
    figure.addEventListener("keydown", keepFigure);
  }
  await import(ELEMENT_SCRIPT);
  hasFigure = true;
}

/** @returns {void} */
function keepFigure() {
  isFigureUsed = true;
}

/**
 * Whoever has touched the figure gets a link, so that it doesn't vanish in the middle of a drag.
 * @returns {void}
 */
function openCourse() {
  if (!isFigureUsed) location.reload();
  showStage(Number.POSITIVE_INFINITY);
  showNote("ready", true);
}

/** @returns {Promise<void>} */
async function follow() {
  try {
    const answer = await fetch("/start/stage.txt", { cache: "no-store" });
    failures = 0;
    showNote("stopped", false);
    // The site has no such file.
    if (!answer.ok) return openCourse();
    const stage = Number(await answer.text());
    showStage(stage);
    if (stage > 0 && !hasFigure) await showFigure();
  } catch {
    failures += 1;
    showNote("stopped", failures > FAILURES_MAX);
  }
  setTimeout(follow, PAUSE_MS);
}

await follow();

export {};
