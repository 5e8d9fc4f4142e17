// A frame's attempt with its carriers, wired as in frame/score.ts.
import { triesAt } from "../attempt/attempt";
import { EmbedAnswers } from "../frame/embed-answers";
import { FrameAttempt, type Questions } from "../frame/frame-attempt";
import { HostState, type Versions } from "../frame/host-state";

export class FakeFrame {
  readonly attempt: FrameAttempt;
  readonly host: HostState;
  readonly inBrowser: EmbedAnswers | undefined;

  // Without a `page`, the browser keeps nothing, as in an LMS.
  constructor(lesson: string, questions: Questions, { page, versions }: { page?: string; versions?: Versions } = {}) {
    this.attempt = new FrameAttempt(lesson, questions);
    this.host = new HostState(this.attempt, versions);
    this.inBrowser = page === undefined ? undefined : EmbedAnswers.install(page, this.attempt);
    this.update();
  }

  readonly update = (): void => this.inBrowser?.exchangeTries();

  record(question: string, isRight: boolean, code: string): void {
    this.attempt.record(question, isRight, code);
    this.update();
  }

  restore(state: string): void {
    this.host.restore(state);
  }

  state(): string {
    return this.host.text();
  }

  get asked(): string[] {
    return this.attempt.asked;
  }

  get summary() {
    return this.attempt.score;
  }

  // What a host is told: nothing before the first answer that counts.
  get score(): number | undefined {
    return this.summary.answered > 0 ? this.summary.score : undefined;
  }

  // What an LMS's report gets, the oldest first.
  get firstAnswers(): Map<string, { isRight: boolean; code: string }> {
    const { tries, began } = this.attempt;
    const first = tries.filter(
      (tried) => began.includes(tried.question) && tried === triesAt(tries, tried.question)[0],
    );
    return new Map(
      first.flatMap(({ question, isRight, given }) => (given ? [[question, { isRight, code: given }]] : [])),
    );
  }
}
