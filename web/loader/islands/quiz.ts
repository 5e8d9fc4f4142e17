// Links and scrolling for the site's quizzes and their results (web/playground/src/islands/quiz/mod.rs).

import { scrollTo } from "../page/view";
import type { Island } from "./island";
import { afterButton, enter, followClick, MARGIN } from "./question-steps";

// A quiz's data, with the address of the site's pages in this language. A package may not know that.
export function onThisPage(props: { selfTest?: object }, isGuest: boolean): object {
  const page = document.body.dataset["linkPage"];
  const home = page && new URL(`${page}../`, location.href).href;
  const hasAttempt = "attempt" in document.body.dataset;
  if (props.selfTest) return { ...props, home, selfTest: { ...props.selfTest, isGuest, hasAttempt } };
  // A class's vote isn't the teacher's belief, so it moves no card.
  return document.querySelector("[data-slides]") ? { ...props, home, topics: [] } : { ...props, home };
}

// `ready` resolves once quizzes may wake up.
export function followQuizzes(isGuest: boolean, ready: Promise<unknown>): void {
  const open = (hash: string): void => void ready.then(() => openQuestion(hash));
  const hear = (event: MouseEvent): void => {
    const { target } = event;
    if (!(target instanceof Element)) return;
    followClick(target);

    const link = target.closest(".fl-read-why a, .fl-result-buttons a");
    // The link may appear under the second click of a double click on "Check".
    if (link && event.detail > 1) event.preventDefault();
    // A lesson in a frame has to stay there, since it may be reporting a score.
    if (isGuest) link?.setAttribute("target", "_blank");
    // A link to the current address changes no hash.
    if (target.closest("a")?.href === location.href) open(location.hash);
  };
  // Before the quiz hears of the click, and replaces the button.
  addEventListener("click", hear, { capture: true });
  addEventListener("fencelab-quiz-screen", ({ target }) => showScreen(target as Element));
  addEventListener("toggle", ({ target }) => showCard(target as Element), { capture: true });
  addEventListener("hashchange", () => open(location.hash));
  open(location.hash);
  const resultPage = document.querySelector<Island>(".quiz-page fencelab-quiz");
  if (resultPage && !isGuest) keepPlaceInResult(resultPage);
}

// The front page leads straight to the questions that are due. "Back" from a section leads to its belief: the result is
// drawn too late for the browser to find that place.
function keepPlaceInResult(quiz: Island): void {
  quiz.addEventListener("click", ({ target }) => {
    const row = (target as Element).closest("a")?.closest<HTMLElement>(".fl-beliefs > li");
    if (row) history.replaceState({ belief: row.dataset["belief"] }, "", location.pathname);
  });
  quiz.addEventListener("fencelab-awake", () => {
    if (location.hash === "#due") quiz.querySelector<HTMLElement>("[name=due]")?.click();
    const rows = [...quiz.querySelectorAll<HTMLElement>(".fl-beliefs > li")];
    const left = rows.find((row) => row.dataset["belief"] === history.state?.belief);
    if (!left) return;
    left.querySelector("details")?.toggleAttribute("open", true);
    scrollTo(left);
  });
}

async function openQuestion(hash: string): Promise<void> {
  const question = document.getElementById(hash.slice(1))?.closest<HTMLElement>(".fl-question");
  const quiz = question?.closest<Island>("fencelab-quiz");
  if (!question || !quiz?.querySelector(".fl-progress")) return;

  await quiz.wake();
  // Waking up has replaced the question's element.
  const id = question.dataset["item"];
  const wanted = quiz.querySelector(`[data-item="${id}"]`);
  if (wanted?.matches("[data-awake] .fl-other-question")) {
    afterButton(wanted);
    quiz.querySelector<HTMLElement>(`.fl-progress [value="${id}"]`)?.click();
  }
  scrollTo(quiz, MARGIN);
}

// Fits a self-test's question on the screen, or starts a result at its top.
function showScreen(quiz: Element): void {
  const question = quiz.querySelector(".fl-question:not(.fl-other-question)");
  const isCutOff = question !== null && question.getBoundingClientRect().bottom > innerHeight;
  if (isCutOff || quiz.getBoundingClientRect().top < 0) scrollTo(quiz, MARGIN);
  enter(question ? question.querySelector(".fl-title") : quiz.querySelector(".fl-result-head"));
}

// An opened card is about a screen high, and its figure isn't drawn yet. So the card's title moves up to make room.
function showCard(opened: Element): void {
  const card = opened.matches("[open]") && opened.querySelector(":scope > .fl-card");
  if (!card) return;
  const hidden = opened.getBoundingClientRect().bottom + MARGIN - innerHeight;
  if (hidden > 0) scrollBy(0, Math.min(hidden, opened.getBoundingClientRect().top - MARGIN));
}
