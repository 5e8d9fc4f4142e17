// A lesson's session in an LMS: restores the student's answers, and saves each new one until the LMS has it.

import type { Tools } from "../page/notes";
import type { HostState } from "./host-state";
import { Interactions } from "./interactions";
import { EXIT, hasGoneOffline, isReachable, isStandIn, type Lms, SCORE, STATE, STATUS, type Values } from "./scorm-api";
import { Backup, isSameAttempt, type Unsent } from "./scorm-backup";
import { gradeNote, type Message } from "./scorm-note";
import type { Visit } from "./visit";

const RETRY_MS = 4_000;

const isStarted = (status: string): boolean => status !== "" && status !== "not attempted";
const isFinished = (status: string): boolean => ["completed", "passed", "failed"].includes(status);

// Calls `onChange` when another tab has changed the attempt. Returns what to call after each answer.
export function connectScorm(lms: Lms, state: HostState, onChange: () => void, visit: Visit, tools: Tools): () => void {
  const { attempt } = state;
  lms.initialize();
  const backup = new Backup(lms.get("cmi.core.student_id"), attempt.lesson);
  state.restore(lms.get(STATE));
  const say = gradeNote(tools);
  // The browser's "Back" may bring back a page whose session has ended.
  addEventListener("pageshow", ({ persisted }) => {
    if (persisted) location.reload();
  });
  if (lms.get("cmi.core.credit") === "no-credit" || ["review", "browse"].includes(lms.get("cmi.core.lesson_mode"))) {
    say("noCredit");
    // Moodle marks a lesson without a status as completed when its session ends, even in a preview.
    if (isStarted(lms.get(STATUS))) addEventListener("pagehide", () => lms.finish());
    return () => {};
  }
  // Around an embed, the interactions are those of the host's own questions.
  const interactions = visit.embedded === "" && lms.hasInteractions() ? new Interactions(attempt) : undefined;
  const session = new GradedSession(lms, state, interactions, backup, say);
  session.start();
  // Otherwise the tab with fewer answers would overwrite the other's score. The LMS's page in this tab has to hear of
  // them too, since it hands its own copy to a frame that is loaded again.
  backup.onOtherTab((unsent) => {
    if (!isSameAttempt(unsent, session.unsent)) return;
    const { hasGained, isBehind } = state.restore(unsent.state);
    if (hasGained || isBehind) session.save();
    onChange();
  });
  return () => session.save();
}

class GradedSession {
  // What the LMS had at the launch. The grade never falls below it, even if the state is damaged or the questions changed.
  readonly #launch: { score: string; status: string };
  // The credits that this grade stands for. None if the LMS has no grade, or only its stand-in.
  readonly #gradedCredits: string | undefined;
  // The last status that is known to have arrived.
  #status: string;
  // Counts answers and failures. Everything is saved once a commit has arrived with none of them in between.
  #version = 0;
  #savedVersion = 0;
  #retry: ReturnType<typeof setTimeout> | undefined;

  constructor(
    readonly lms: Lms,
    readonly state: HostState,
    readonly interactions: Interactions | undefined,
    readonly backup: Backup,
    readonly say: (message?: Message) => void,
  ) {
    this.#status = lms.get(STATUS);
    this.#launch = { score: lms.get(SCORE), status: this.#status };
    const hasGrade = this.#launch.score !== "" && isStarted(this.#status) && !isStandIn(lms.get(STATE));
    this.#gradedCredits = hasGrade ? JSON.stringify(state.attempt.credits) : undefined;
  }

  start(): void {
    const { lms, state, backup } = this;
    // A state is saved again for this version of the lesson, since the next one may have nothing in common with the last.
    const launchState = state.isForOtherVersion(lms.get(STATE)) ? lms.get(STATE) : state.text();
    lms.markSent({ [STATE]: launchState, [SCORE]: this.#launch.score, [STATUS]: this.#status });
    const isSamePlayer = backup.read()?.playerId === lms.playerId;
    this.#restoreBackup(isSamePlayer);
    void this.#reportEarlierAnswers(isSamePlayer);
    addEventListener("online", () => {
      if (this.#isUnsaved) this.save();
    });
    addEventListener("pagehide", () => {
      if (this.#isUnsaved || hasGoneOffline()) this.#backUp();
      lms.finish(this.#values());
    });
    void this.#send();
  }

  // Gives the LMS nothing while its server can't be reached: it would take the values for sent.
  save(): void {
    clearTimeout(this.#retry);
    const version = ++this.#version;
    this.#backUp();
    void isReachable().then((isThere) => {
      if (version !== this.#version) return;
      if (isThere) void this.#send();
      else this.#retryLater();
    });
  }

  get #isUnsaved(): boolean {
    return this.#version !== this.#savedVersion;
  }

  #restoreBackup(isSamePlayer: boolean): void {
    const unsent = this.backup.read();
    // If the LMS's record is gone, this is a new attempt, which starts empty.
    if (!unsent || (unsent.isStarted && !isStarted(this.#status))) return;
    this.state.restore(unsent.state);
    // Only this frame was loaded again, so the interface answers with what it was told, not with what its server has.
    if (isSamePlayer) this.lms.markUnsent(this.#values());
  }

  // They may never have arrived, and some LMSs start each session without the interactions of the last.
  async #reportEarlierAnswers(isSamePlayer: boolean): Promise<void> {
    if (!this.interactions) return;
    await this.interactions.loadWords();
    if (!this.interactions.hasFirstAnswers) return;

    if (isSamePlayer) {
      const values = this.interactions.values();
      this.lms.markSent(values);
      this.lms.markUnsent(values);
    }
    this.save();
  }

  async #send(): Promise<void> {
    const [version, values] = [this.#version, this.#values()];
    await this.lms.send(values, () => this.#retryLater());
    if (version !== this.#version) return;
    this.#savedVersion = version;
    this.#status = values[STATUS];
    this.backup.clear();
    this.say();
  }

  #retryLater(): void {
    this.#version += 1;
    // A finished lesson opens for review next time, and then the backup can't be sent.
    this.say(this.#backUp() && !isFinished(this.#status) ? "backedUp" : "unsaved");
    clearTimeout(this.#retry);
    this.#retry = setTimeout(() => this.save(), RETRY_MS);
  }

  #backUp(): boolean {
    return this.backup.write(this.unsent);
  }

  get unsent(): Unsent {
    const { tries, began } = this.state.attempt;
    return {
      state: this.state.text(),
      isStarted: isStarted(this.#status),
      playerId: this.lms.playerId,
      beganAt: tries.find(({ question, given }) => given !== null && began.includes(question))?.at,
    };
  }

  #values(): Values & { [STATUS]: string } {
    const { credits, newTries } = this.state.attempt;
    const { score, answered, complete } = this.state.attempt.score;
    // Only an answer changes a grade, even if the lesson has lost questions since.
    const isAsGraded = newTries.length === 0 && JSON.stringify(credits) === this.#gradedCredits;
    // Without a status, the LMS takes the lesson for completed as soon as it's closed.
    const reached = complete ? "completed" : "incomplete";
    const status = isAsGraded || isFinished(this.#launch.status) ? this.#launch.status : reached;
    const values = {
      ...this.interactions?.values(),
      [STATE]: this.state.text(),
      [EXIT]: "suspend",
      [STATUS]: status,
    };
    if (answered === 0) return values;
    const earned = isAsGraded ? 0 : Math.round(100 * score);
    const best = Math.max(earned, Number(this.#launch.score) || 0);
    return { "cmi.core.score.min": "0", "cmi.core.score.max": "100", [SCORE]: String(best), ...values };
  }
}
