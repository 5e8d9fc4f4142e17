// Keeps an embed's answers in the browser, apart from those that were given on the site or in other embeds. So a question
// shows as answered only where the host was sent a score for it.

import { creditOf, type Try, triesAt, undatedTry } from "../attempt/attempt";
import { oneQuestionTasks } from "../course/one-question-quiz";
import { LEVEL, PREFIX, saysSolved } from "../page/kept";
import { type EmbedV1, entriesV1 } from "./embed-answers-v1";
import type { FrameAttempt } from "./frame-attempt";
import { type Entries, keysOf, type QuestionKeys, replaceStorage } from "./page-storage";
import { ownPlace } from "./place";

// Not below the prefix of progress, so that a progress file doesn't bring answers that the host never heard of.
const SCOPE_PREFIX = "fencelab:embed:";

interface EmbedQuestion extends QuestionKeys {
  // Whether only its first answer counts.
  isOnce: boolean;
}

export class EmbedAnswers implements Entries {
  readonly #questions: EmbedQuestion[];
  // What the keys of this embed's entries begin with. The rest of such a key is the entry's name.
  readonly #scope: string;
  // Stands in for the embed's entries until it saves its first one.
  readonly #inherited: Map<string, string>;
  // All that a self-test stores is one attempt, which mustn't get mixed with the site's.
  readonly #isSelfTest = document.querySelector(".fl-self-test") !== null;

  private constructor(
    private readonly storage: Storage,
    page: string,
    private readonly attempt: FrameAttempt,
  ) {
    const { lesson } = attempt;
    const { current, spare } = attempt.questions;
    // Not every browser names the host.
    const host = location.ancestorOrigins?.[0] ?? "";
    const embed: EmbedV1 = [host, page, lesson, document.querySelector("[data-attempts=first]") !== null];
    this.#scope = `${SCOPE_PREFIX}${JSON.stringify([...embed, ownPlace()])}:`;
    this.#inherited = entriesV1(storage, embed);

    // Only a lesson's whole page had several questions when attempts weren't listed.
    const listed = this.#own("questions")?.split("\t");
    attempt.beginWith(listed ?? (page.startsWith("embed/") ? current : this.#unlistedQuestions(current, spare)));
    this.#questions = attempt.began.map((id) => ({ ...keysOf(lesson, id), isOnce: attempt.isOnce(id) }));
  }

  // Puts the embed's answers in place of the page's storage. Returns nothing if storage is blocked.
  static install(page: string, attempt: FrameAttempt): EmbedAnswers | undefined {
    try {
      // Some web views have `null` in place of storage.
      if (!localStorage) return undefined;
      const answers = new EmbedAnswers(localStorage, page, attempt);
      replaceStorage(answers);
      return answers;
    } catch {
      return undefined;
    }
  }

  // Has islands hear of this embed's work in another tab, and not of work on the site or in other embeds.
  followOtherTabs(onChange: () => void): void {
    let isForwarding = false;
    const filter = (event: StorageEvent): void => {
      const { key, newValue } = event;
      if (key === null || isForwarding) return;
      if (this.#questionOf(key)) event.stopImmediatePropagation();
      if (!key.startsWith(this.#scope)) return;

      isForwarding = true;
      dispatchEvent(new StorageEvent("storage", { key: key.slice(this.#scope.length), newValue }));
      isForwarding = false;
      onChange();
    };
    addEventListener("storage", filter, { capture: true });
    // A page that "Back" brings has missed those events.
    addEventListener("pageshow", onChange);
  }

  // Up to 6db2e749, an attempt didn't list its questions.
  #unlistedQuestions(current: string[], spare: string[]): string[] {
    const isBegun = (id: string): boolean => this.#isBegun(id);
    if (![...current, ...spare].some(isBegun)) return current;
    return oneQuestionTasks(this.attempt.lesson) ?? [...current, ...spare.filter(isBegun)];
  }

  // In an attempt of that age, "Try again" has deleted the answer, but left the first answer and an exercise's text.
  #isBegun(question: string): boolean {
    const { answer, beside } = keysOf(this.attempt.lesson, question);
    const names = [answer, beside, `right:${question}`, `first:${question}`];
    return names.some((name) => this.#own(name) !== undefined);
  }

  get hidesAnswers(): boolean {
    return this.#questions.some((question) => this.#isAnsweredOnlyElsewhere(question));
  }

  // Gives the attempt the stored tries, and stores its new ones.
  exchangeTries(): void {
    const { attempt } = this;
    if (attempt.isWithHost) return;
    attempt.merge(attempt.began.flatMap((question) => this.#storedTries(question)));

    const answered = attempt.began.filter((question) => triesAt(attempt.newTries, question).length > 0);
    attempt.isStored = answered.map((question) => this.#storeTries(question)).every(Boolean);
  }

  // `first:` is "true" or "false", a tab and the time. `right:` and `wrong:` say that there was such a try.
  #storedTries(question: string): Try[] {
    const isOnce = this.attempt.isOnce(question);
    const [first, at = 0] = this.#own(`first:${question}`)?.split("\t") ?? [];
    if (isOnce && first) return [{ question, at: Number(at), isRight: first === "true", given: null }];

    // An earlier release has marked only right answers. But an island saves a first answer before that is marked, and a
    // level's entry may be no answer yet.
    const isRight = this.#own(`right:${question}`) !== undefined;
    const { answer } = keysOf(this.attempt.lesson, question);
    const isUnmarked = !isOnce && !answer.startsWith(PREFIX + LEVEL) && this.#own(answer) !== undefined;
    const isAnswered = isRight || isUnmarked || this.#own(`wrong:${question}`) !== undefined;
    return isAnswered ? [undatedTry(question, isRight)] : [];
  }

  // The marks outlast the answer itself, which "Take it again" deletes. Returns whether they're stored.
  #storeTries(question: string): boolean {
    const { tries } = this.attempt;
    const isOnce = this.attempt.isOnce(question);
    const [first] = triesAt(tries, question);
    if (isOnce && first && !this.#mark(`first:${question}`, `${first.isRight}\t${first.at}`)) return false;
    return this.#mark(`${creditOf(tries, question, isOnce) === "earned" ? "right" : "wrong"}:${question}`);
  }

  #mark(name: string, value = ""): boolean {
    if (this.#own(name) === value) return true;
    try {
      this.#begin();
      this.storage.setItem(this.#scope + name, value);
      return true;
    } catch {
      // Storage is full: the attempt remembers the answer while the page is open.
      return false;
    }
  }

  // Unfinished work from the site, such as half a script, goes on in the embed. Where the first answer counts, such
  // work may already be past that answer.
  get(key: string): string | undefined {
    const question = this.#questionOf(key);
    if (!question) return this.#onSite(key);
    const isHidden = question.isOnce || this.#isAnsweredOnlyElsewhere(question);
    return this.#own(key) ?? (isHidden ? undefined : this.#onSite(key));
  }

  set(key: string, value: string): void {
    if (this.#questionOf(key)) this.#begin();
    for (const target of this.#targets(key)) this.storage.setItem(target, value);
  }

  delete(key: string): void {
    if (this.#own(key) !== undefined) this.#begin();
    for (const target of this.#targets(key)) this.storage.removeItem(target);
  }

  keys(): string[] {
    const names = this.#hasBegun ? this.#storedNames() : this.#inherited.keys();
    const onSite = Object.keys(this.storage).filter((key) => !key.startsWith(SCOPE_PREFIX));
    return [...new Set([...onSite, ...names])].filter((key) => this.get(key) !== undefined);
  }

  #storedNames(): string[] {
    const keys = Object.keys(this.storage).filter((key) => key.startsWith(this.#scope));
    return keys.map((key) => key.slice(this.#scope.length));
  }

  // The list of questions goes last, so that the inherited entries stay in use if storage fills up halfway.
  #begin(): void {
    if (!this.#hasBegun) {
      for (const [name, value] of this.#inherited) {
        if (name !== "questions") this.storage.setItem(this.#scope + name, value);
      }
    }
    this.storage.setItem(`${this.#scope}questions`, this.attempt.began.join("\t"));
  }

  get #hasBegun(): boolean {
    return this.storage.getItem(`${this.#scope}questions`) !== null;
  }

  // Work in the embed also counts for the reader's progress on the site, but never replaces what was done there.
  #targets(key: string): string[] {
    const question = this.#questionOf(key);
    if (!question) return [key];

    // The mark lasts, because the embed's answer may come to equal the site's.
    const apart = `apart:${question.answer}`;
    const differs = this.#differsFromSite(key);
    if (differs) this.#mark(apart);
    return differs || this.#own(apart) !== undefined ? [this.#scope + key] : [this.#scope + key, key];
  }

  #differsFromSite(key: string): boolean {
    const differs = (name: string): boolean => this.#onSite(name) !== this.get(name);
    if (!this.#isSelfTest) return this.#onSite(key) !== undefined && differs(key);
    return [...Object.keys(this.storage), ...this.#storedNames()].some(
      (name) => this.#isOfSelfTest(name) && differs(name),
    );
  }

  #isAnsweredOnlyElsewhere({ answer, isOnce }: EmbedQuestion): boolean {
    const onSite = this.#onSite(answer);
    if (onSite === undefined || this.#own(answer) !== undefined) return false;
    return answer.startsWith(PREFIX + LEVEL) && !isOnce ? saysSolved(onSite) : true;
  }

  // A self-test's first question stands for the whole test.
  #questionOf(key: string): EmbedQuestion | undefined {
    if (this.#isOfSelfTest(key)) return this.#questions[0];
    return this.#questions.find(({ answer, beside }) => key === answer || key === beside);
  }

  #isOfSelfTest(key: string): boolean {
    return this.#isSelfTest && key.startsWith(`${PREFIX}${this.attempt.lesson}:`);
  }

  #own(name: string): string | undefined {
    if (!this.#hasBegun) return this.#inherited.get(name);
    return this.storage.getItem(this.#scope + name) ?? undefined;
  }

  #onSite(key: string): string | undefined {
    return this.storage.getItem(key) ?? undefined;
  }
}
