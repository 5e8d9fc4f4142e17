// Keeps an embed's answers in the browser, apart from those that were given on the site or in other embeds. So a question
// shows as answered only where the host was sent a score for it.

import { earlierTasks } from "../course/earlier-quiz";
import { LEVEL, PREFIX, saysSolved } from "../page/kept";
import { firstAnswer } from "./first-answers";
import { type Entries, keysOf, type QuestionKeys, replaceStorage } from "./page-storage";

// The ids of the questions that a page shows, and of those that it can show as well.
interface Available {
  current: string[];
  spare: string[];
}

// Not below the prefix of progress, so that a progress file doesn't bring answers that the host never heard of.
const SCOPE_PREFIX = "fencelab:embed:";

const firstAnswerCounts = (): boolean => document.querySelector("[data-attempts=first]") !== null;

export class EmbedAnswers implements Entries {
  // The questions that the attempt in this browser began with.
  readonly began: string[];
  private readonly questions: QuestionKeys[];

  private constructor(
    private readonly storage: Storage,
    // What the keys of this embed's entries begin with.
    private readonly scope: string,
    private readonly lesson: string,
    { current, spare }: Available,
    // Whether the embed is a lesson's whole page. No other had several questions when attempts weren't listed.
    isLesson: boolean,
  ) {
    const began = this.#listedQuestions() ?? (isLesson ? this.#unlistedQuestions(lesson, { current, spare }) : current);
    // If none of them is left, the lesson is a new one.
    this.began = began.some((id) => current.includes(id) || spare.includes(id)) ? began : current;
    this.questions = this.began.map((question) => keysOf(lesson, question));
  }

  // Puts the embed's answers in place of the page's storage. Returns nothing if storage is blocked.
  static install(page: string, lesson: string, questions: Available): EmbedAnswers | undefined {
    // Not every browser names the host.
    const host = location.ancestorOrigins?.[0] ?? "";
    const scope = `${SCOPE_PREFIX}${JSON.stringify([host, page, lesson, firstAnswerCounts()])}:`;
    try {
      // Some web views have `null` in place of storage.
      if (!localStorage) return undefined;
      const answers = new EmbedAnswers(localStorage, scope, lesson, questions, !page.startsWith("embed/"));
      replaceStorage(answers);
      return answers;
    } catch {
      return undefined;
    }
  }

  #listedQuestions(): string[] | undefined {
    return this.#own("questions")?.split("\t");
  }

  // Up to 6db2e749, an attempt didn't list its questions.
  #unlistedQuestions(lesson: string, { current, spare }: Available): string[] {
    const isBegun = (id: string): boolean => this.#isBegun(lesson, id);
    if (![...current, ...spare].some(isBegun)) return current;
    return earlierTasks(lesson) ?? [...current, ...spare.filter(isBegun)];
  }

  // "Try again" deletes an answer, but leaves the first answer and an exercise's text.
  #isBegun(lesson: string, question: string): boolean {
    const { answer, beside } = keysOf(lesson, question);
    if (this.wasRight(question) || this.#own(answer) !== undefined || this.#own(beside) !== undefined) return true;

    // All embeds share their first answers.
    const hasFirstAnswer = firstAnswerCounts() && firstAnswer(lesson, question) !== undefined;
    return hasFirstAnswer && !this.#isBegunInOtherEmbed(question, answer);
  }

  #isBegunInOtherEmbed(question: string, answerKey: string): boolean {
    const keys = Object.keys(this.storage).filter((key) => key.startsWith(SCOPE_PREFIX) && !key.startsWith(this.scope));
    const lists = keys.filter((key) => key.endsWith(":questions"));
    const isListed = lists.some((key) => this.#onSite(key)?.split("\t").includes(question));
    return isListed || keys.some((key) => key.endsWith(answerKey));
  }

  get hidesAnswers(): boolean {
    return this.questions.some((question) => this.#isAnsweredOnlyElsewhere(question));
  }

  wasRight(question: string): boolean {
    return this.storage.getItem(`${this.scope}right:${question}`) !== null;
  }

  // An earlier release has marked only right answers, and a level's entry may be no answer yet.
  wasAnswered(question: string): boolean {
    const { answer } = keysOf(this.lesson, question);
    const isStored = !answer.startsWith(PREFIX + LEVEL) && this.#own(answer) !== undefined;
    return isStored || this.wasRight(question) || this.#own(`wrong:${question}`) !== undefined;
  }

  keepRight(question: string): void {
    this.#mark(`right:${question}`);
  }

  // "Try again" deletes the answer itself.
  keepWrong(question: string): void {
    this.#mark(`wrong:${question}`);
  }

  #mark(name: string): void {
    try {
      this.storage.setItem(this.scope + name, "");
    } catch {
      // Storage is full: the attempt remembers the answer while the page is open.
    }
  }

  // Unfinished work from the site, such as half a script, goes on in the embed.
  get(key: string): string | undefined {
    const question = this.#questionOf(key);
    if (!question) return this.#onSite(key);
    return this.#own(key) ?? (this.#isAnsweredOnlyElsewhere(question) ? undefined : this.#onSite(key));
  }

  set(key: string, value: string): void {
    this.#listQuestionsBeforeChanging(key);
    for (const target of this.#targets(key)) this.storage.setItem(target, value);
  }

  delete(key: string): void {
    if (this.#own(key) !== undefined) this.#listQuestionsBeforeChanging(key);
    for (const target of this.#targets(key)) this.storage.removeItem(target);
  }

  #listQuestionsBeforeChanging(key: string): void {
    if (this.#questionOf(key)) this.storage.setItem(`${this.scope}questions`, this.began.join("\t"));
  }

  keys(): string[] {
    const own = this.questions.flatMap(({ answer, beside }) => [answer, beside]);
    return [...new Set([...Object.keys(this.storage), ...own])].filter((key) => this.get(key) !== undefined);
  }

  // Work in the embed also counts for the reader's progress on the site, but never replaces what was done there.
  #targets(key: string): string[] {
    const question = this.#questionOf(key);
    if (!question) return [key];

    // The mark lasts, because the embed's answer may come to equal the site's.
    const apart = `${this.scope}apart:${question.answer}`;
    const onSite = this.#onSite(key);
    if (onSite !== undefined && onSite !== this.get(key)) this.storage.setItem(apart, "");
    return this.storage.getItem(apart) === null ? [this.scope + key, key] : [this.scope + key];
  }

  #isAnsweredOnlyElsewhere({ answer }: QuestionKeys): boolean {
    const onSite = this.#onSite(answer);
    if (onSite === undefined || this.#own(answer) !== undefined) return false;
    return answer.startsWith(PREFIX + LEVEL) ? saysSolved(onSite) : true;
  }

  #questionOf(key: string): QuestionKeys | undefined {
    return this.questions.find(({ answer, beside }) => key === answer || key === beside);
  }

  #own(key: string): string | undefined {
    return this.storage.getItem(this.scope + key) ?? undefined;
  }

  #onSite(key: string): string | undefined {
    return this.storage.getItem(key) ?? undefined;
  }
}
