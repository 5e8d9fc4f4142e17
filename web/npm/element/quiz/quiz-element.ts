// The element. Like <fencelab-timeline>, it only reads its own content, and draws in a shadow root.

import type { FencelabFailure } from "fencelab/element";
import type { FencelabAnswer, FencelabQuiz, FencelabScore } from "fencelab/quiz";
import type { Island } from "fencelab-quiz/quiz.js";
import css from "fencelab-quiz/style.txt";
import { scoreOf } from "../../../loader/attempt/attempt";
import { showCredits } from "../../../loader/attempt/screen";
import { unknownValue, warnOfAttribute } from "../../../loader/frame/options";
import { setStatus } from "../../../loader/frame/status";
import { themeOf } from "../../../loader/frame/theme";
import type { AnswerDetail, Question } from "../../../loader/generated";
import { followClick } from "../../../loader/islands/question-steps";
import { withSeededOptions } from "../../../loader/islands/seeded-order";
import { isChineseTag } from "../attributes";
import { isElement, textOf, unindented } from "../content";
import { make } from "../dom";
import { fitLabels } from "../font";
import { type Mistake, mistakeNote } from "../mistakes";
import { loadModule } from "../module";
import { PastedBlock } from "../pasted";
import { adoptProperty, Base, CAN_DRAW, fillRoot, languageOf } from "../shadow";
import { ShadowStyle } from "../style";
import { OtherTabs } from "./other-tabs";
import { withPagesPictures } from "./pictures";
import { QuizAttempt } from "./quiz-attempt";
import { asMistake, type Reading } from "./reading";
import { wordsIn } from "./words";

// In this script, the bundler puts the quiz's module in place of the element's.
type QuizModule = typeof import("fencelab-quiz/quiz.js");

const STYLE = new ShadowStyle(css, "fl-page");

// Any other tag in the element's content has swallowed a part of the text, such as the `<String>` of `List<String>`.
const FOREIGN_TAG = ":not(script, pre, pre > code, pre span)";

export class QuizElement extends Base implements Pick<FencelabQuiz, "text" | "state" | "score"> {
  static observedAttributes = ["text", "lang", "theme", "seed", "order", "attempts", "id"];

  readonly #root = this.attachShadow({ mode: "open" });
  readonly #page = make("div", "fl-page");
  // Shows the questions that a Markdown plugin has put into the element, until the quiz works.
  readonly #printed = make("slot");
  readonly #attempt = new QuizAttempt();
  readonly #pasted = new PastedBlock(this);
  #island: Island | undefined;
  // What a script has set, if anything.
  #assignedText: string | undefined;
  // The text that the attempt's answers belong to. A restored state belongs to whichever text is read next.
  #answeredText: string | undefined;
  // All that the quiz was drawn from.
  #drawnFrom: string | undefined;
  // Its questions, once those are read.
  #questions: Question[] | undefined;
  #otherTabs: OtherTabs | undefined;
  #updateTimer: ReturnType<typeof setTimeout> | undefined;

  constructor() {
    super();
    if (!CAN_DRAW) return;
    fillRoot(this.#root, this.#page, this.#applyTheme);
    this.#page.addEventListener("fencelab-answer", this.#reportAnswer);
    // Before the quiz hears of the click, and replaces the button.
    this.#page.addEventListener("click", ({ target }) => isElement(target) && followClick(target), { capture: true });
    // While a page is being parsed, an element gets its content after it has been connected.
    new MutationObserver(this.#updateSoon).observe(this, { childList: true, characterData: true, subtree: true });
  }

  get text(): string {
    return unindented(this.#assignedText ?? textOf(this));
  }

  set text(text: string | null | undefined) {
    this.#assignedText = text?.toString();
    this.#updateSoon();
  }

  get state(): string {
    return this.#attempt.state;
  }

  set state(state: string | null | undefined) {
    this.#restore(state, Date.now());
  }

  #restore(state: string | null | undefined, readAt: number): void {
    const before = this.state;
    if (!this.#attempt.restore(String(state ?? ""), readAt)) {
      console.warn(`<fencelab-quiz>: ${wordsIn(this.#isChinese).badState}`, state);
    }
    // A framework may hand back what it has just been told.
    if (this.state === before) return;
    this.#answeredText = undefined;
    this.#drawnFrom = undefined;
    this.#updateSoon();
  }

  get score(): FencelabScore | undefined {
    return this.#questions && scoreOf(this.#attempt.credits(this.#firstCounts));
  }

  connectedCallback(): void {
    adoptProperty(this, "text");
    // On a slow connection, the page has read its state long before this script has arrived.
    if (Object.hasOwn(this, "state")) {
      const early = this.state;
      Reflect.deleteProperty(this, "state");
      this.#restore(early, performance.timeOrigin);
    }
    addEventListener("fencelab-panic", this.#showPanic);
    this.#joinOtherTabs();
    if (this.#drawnFrom === undefined && this.hasAttribute("text")) this.#root.append(this.#printed);
    this.#applyTheme();
    this.#updateSoon();
  }

  disconnectedCallback(): void {
    removeEventListener("fencelab-panic", this.#showPanic);
    this.#joinOtherTabs();
    this.#updateSoon();
  }

  attributeChangedCallback(name: string, _old: string | null, value: string | null): void {
    if (name === "theme" || name === "attempts") warnOfAttribute(this, name, this.#isChinese);

    if (name === "theme") this.#applyTheme();
    else if (name === "attempts") this.#applyAttempts();
    else if (name === "text") this.text = value;
    else if (name === "id") this.#joinOtherTabs();
    else this.#updateSoon();
  }

  #applyAttempts(): void {
    this.#page.dataset["attempts"] = this.#firstCounts ? "first" : "best";
    this.#showCredits();
    if (this.#drawnFrom !== undefined) this.#updateSoon();
  }

  // A pasted block may bring the quiz's id along. A removed element leaves the other tabs.
  #joinOtherTabs(): void {
    this.#otherTabs?.close();
    this.#otherTabs =
      CAN_DRAW && this.isConnected
        ? new OtherTabs(this.id, this.#attempt, this.#mountAgain, this.#reportScore)
        : undefined;
  }

  get #isChinese(): boolean {
    return isChineseTag(languageOf(this));
  }

  get #firstCounts(): boolean {
    return this.getAttribute("attempts")?.toLowerCase() === "first";
  }

  // An attempt that has begun under a misspelt value keeps its best answers.
  get #attemptsMistake(): string | undefined {
    const value = this.getAttribute("attempts")?.toLowerCase() ?? null;
    return this.#attempt.hasBegun ? undefined : unknownValue("attempts", value, this.#isChinese);
  }

  get #inputs(): string {
    const { text, isConnected } = this;
    const order = [this.getAttribute("seed"), this.getAttribute("order")];
    return JSON.stringify([text, this.#isChinese, order, isConnected, this.#attemptsMistake]);
  }

  // Each quiz is checked in a task of its own, so that many of them don't freeze the page together.
  readonly #updateSoon = (): void => {
    if (!CAN_DRAW) return;
    if (this.#inputs !== this.#drawnFrom) setStatus(this, "loading");
    loadModule().then(
      (module) => {
        clearTimeout(this.#updateTimer);
        this.#updateTimer = setTimeout(() => this.#update(module as QuizModule));
      },
      (error: unknown) => {
        console.error(error);
        setTimeout(() => this.#fail("cannot-load", [[wordsIn(this.#isChinese).cannotLoad, "", ""]]));
      },
    );
  };

  // A removed element frees its quiz, but keeps the reader's answers.
  #update(module: QuizModule): void {
    const document = this.ownerDocument;
    // Until the page is parsed, the element may have only half of its text.
    if (document.readyState === "loading") {
      document.addEventListener("DOMContentLoaded", this.#updateSoon);
      return;
    }

    if (this.isConnected) this.#pasted.read(module, this.text);
    if (this.#inputs !== this.#drawnFrom) {
      this.#drawnFrom = this.#inputs;
      this.#island?.destroy();
      this.#island = undefined;
      this.#page.replaceChildren();
      if (this.isConnected && this.text !== "") this.#draw(module);
    }

    if (!this.#island) return;
    if (this.#page.querySelector(".fl-quiz")) setStatus(this, "ready");
    // Yew is still busy.
    else this.#updateSoon();
  }

  #draw(module: QuizModule): void {
    const text = this.#pasted.inside(this.text);
    const isChinese = this.#isChinese;
    this.#printed.remove();
    this.#questions = undefined;
    if (this.#assignedText === undefined && this.querySelector(FOREIGN_TAG)) {
      this.#fail("mistakes", [[wordsIn(isChinese).hasTags, "", ""]]);
      return;
    }

    const wrongFences = this.#pasted.mistakes(isChinese);
    if (wrongFences.length > 0) {
      this.#fail("mistakes", wrongFences);
      return;
    }

    const { questions, mistakes, warnings }: Reading = module.read_quiz(text, isChinese);
    for (const warning of warnings) console.warn(`<fencelab-quiz>: ${asMistake(warning, text, isChinese).join("\n")}`);
    if (mistakes.length > 0) {
      this.#fail(
        "mistakes",
        mistakes.map((mistake) => asMistake(mistake, text, isChinese)),
      );
      return;
    }

    this.#attempt.open({ questions, isRight: module.is_right_answer }, (this.#answeredText ?? text) === text);
    this.#answeredText = text;
    // Some pages restore a begun attempt only when they hear that the quiz is ready.
    if (this.#attemptsMistake && !this.#attempt.isKept) setStatus(this, "ready");
    const misspelt = this.#attemptsMistake;
    if (misspelt) {
      this.#fail("mistakes", [[misspelt, "", ""]]);
      return;
    }

    this.#questions = questions;
    this.#mount(module, questions);
    this.#otherTabs?.tell(true);
  }

  #mount(module: QuizModule, questions: Question[]): void {
    const answers = this.#attempt.shown(this.#firstCounts);
    const shown = withPagesPictures(questions.map(this.#shuffled), this);
    const props = { isChinese: this.#isChinese, questions: shown, answers, page: this.#page };
    this.#showCredits();
    this.#island = module.mount_quiz(this.#page.appendChild(make("div")), props);
    // The page's font may still be on its way.
    void this.ownerDocument.fonts.ready.then(() => fitLabels(this.#page));
  }

  #showCredits(): void {
    if (CAN_DRAW) showCredits(this.#page, this.#attempt.credits(this.#firstCounts));
  }

  // The option's words count too, or else all quizzes with the same seed would move their options alike.
  readonly #shuffled = (question: Question): Question => {
    if (this.getAttribute("order")?.toLowerCase() === "written") return question;
    const seed = this.getAttribute("seed") || this.#attempt.seed;
    return withSeededOptions(question, ({ id, text }) => `${id}/${text}`, seed);
  };

  #fail(reason: FencelabFailure["reason"], mistakes: Mistake[]): void {
    this.#page.lang = this.#isChinese ? "zh" : "en";
    this.#page.replaceChildren(...mistakes.map(mistakeNote));
    setStatus(this, { reason, message: mistakes.map(([message]) => message).join("\n") });
  }

  readonly #showPanic = (): void => {
    this.#island = undefined;
    this.#fail("stopped", [[wordsIn(this.#isChinese).stopped, "", ""]]);
  };

  readonly #applyTheme = (): void => {
    if (!CAN_DRAW) return;
    const theme = themeOf(this);
    STYLE.apply(this.#root, theme);
    // The browser draws the radio buttons and the checkboxes.
    this.#page.style.colorScheme = theme;
  };

  readonly #reportAnswer = ({ detail: answer }: CustomEvent<AnswerDetail>): void => {
    this.#attempt.record(answer);
    this.#showCredits();
    this.#otherTabs?.tell();
    const { score } = this;
    this.dispatchEvent(new CustomEvent<FencelabAnswer>("answer", { detail: answer, bubbles: true }));
    this.#reportScore(score);
  };

  readonly #reportScore = (detail = this.score): void => {
    this.dispatchEvent(new CustomEvent("score", { detail, bubbles: true }));
  };

  // Shows another tab's answers. The status stays `ready`, since the page has nothing to restore.
  readonly #mountAgain = async (): Promise<void> => {
    const module = (await loadModule()) as QuizModule;
    if (!this.#island || !this.#questions) return;
    this.#island.destroy();
    this.#page.replaceChildren();
    this.#mount(module, this.#questions);
  };
}
