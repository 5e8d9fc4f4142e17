// Scrolling and focus after a question's buttons, on the site and in <fencelab-quiz>.

import { focusOn, scrollTo } from "../page/view";

export const MARGIN = 8;
// About the height of a figure with its sentence. The figure itself is drawn only after the page has scrolled.
const FIGURE_HEIGHT = 460;
const ADDED_LINES_HEIGHT = 100;

// Call this before the quiz hears of the click.
export function followClick(target: Element): void {
  const question = target.closest(":is(.fl-buttons, .fl-to-next) button")?.closest(".fl-question");
  if (question && !question.closest("[data-slides]")) afterButton(question);

  const card = target.closest(".fl-card-switch > button")?.closest(".fl-card");
  if (card) showSide(card);
}

// A slow device may draw what a button does several frames after the click.
export function afterButton(question: Element): void {
  const pictureTop = question.querySelector(".fl-guess-picture")?.getBoundingClientRect().top;
  const wasShown = !question.matches(".fl-other-question");
  const changes = new MutationObserver(() => {
    changes.disconnect();
    if (question.matches(".fl-other-question")) showStart(question.nextElementSibling ?? question);
    else if (wasShown && question.querySelector(".fl-feedback")) showResult(question, pictureTop);
    else showStart(question);
  });
  changes.observe(question, { attributeFilter: ["class"] });
  const feedback = question.querySelector(".fl-feedback-part");
  if (feedback) changes.observe(feedback, { childList: true });
}

// A fix has more lines than the code, so its promise may come to lie below the screen.
function showSide(card: Element): void {
  const { top, bottom } = (card.closest("details") ?? card).getBoundingClientRect();
  const hidden = bottom + ADDED_LINES_HEIGHT - innerHeight;
  if (hidden > 0 && top > MARGIN) scrollBy(0, Math.min(hidden, top - MARGIN));
}

function showStart(question: Element): void {
  const quiz = question.closest(".fl-quiz") ?? question;
  if (quiz.getBoundingClientRect().top < 0) scrollTo(quiz, MARGIN);
  enter(question.querySelector(".fl-title"));
  question.dispatchEvent(new CustomEvent("fencelab-question-start"));
}

// Keeps the reader's choice in view, and as much of what follows as fits. `pictureTop` is where a guess had its picture.
function showResult(question: Element, pictureTop: number | undefined): void {
  const feedback = question.querySelector<HTMLElement>(".fl-feedback-part");
  if (!feedback) return;
  const first = question.querySelector(".fl-choice.fl-on") ?? feedback;
  const figureTop = question.querySelector(".fl-alive > *")?.getBoundingClientRect().top;
  const bottom = figureTop === undefined ? feedback.getBoundingClientRect().bottom : figureTop + FIGURE_HEIGHT;
  const covered = document.querySelector(".fl-note-grade")?.clientHeight ?? 0;

  const keepsPicture = pictureTop === undefined || figureTop === undefined ? 0 : figureTop - pictureTop;
  const least = bottom + MARGIN + covered - innerHeight;
  const most = first.getBoundingClientRect().top - MARGIN;
  scrollBy(0, Math.min(most, Math.max(keepsPicture, least)));
  enter(feedback);
}

// The Tab key goes on from here.
export function enter(part: HTMLElement | null): void {
  part?.setAttribute("tabindex", "-1");
  focusOn(part);
}
