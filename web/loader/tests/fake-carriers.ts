// Each way of keeping an attempt, with our own code in the tab and a stand-in for the other side.
import { OtherTabs } from "../../npm/element/quiz/other-tabs";
import { QuizAttempt } from "../../npm/element/quiz/quiz-attempt";
import type { Credits } from "../attempt/attempt";
import { connectScorm } from "../frame/scorm";
import { INTERACTIONS, Lms, SCORE, type Values } from "../frame/scorm-api";
import { connectSplice } from "../frame/splice";
import { followChangedLessons } from "../page/changed-lessons";
import { answerKey, stored } from "../page/kept";
import type { Tools } from "../page/notes";
import { FakeFrame } from "./fake-frame";
import { answerEvent, isRight, quiz } from "./fake-quiz";
import type { FakeTab, FakeTabs } from "./fake-tabs";

// The texts of the questions. Each has the right option "a", the wrong option "b", and an id that goes by its place.
export type Lesson = string[];

export interface Page {
  answer(question: string, option: string): void;
  credits(): Credits;
  // The option that a page shows when it has just been opened.
  shown(question: string): string | undefined;
}

export interface World {
  tabs: FakeTabs;
  firstCounts: boolean;
  // Whether saves arrive.
  isOnline: boolean;
  // How an LMS loses them otherwise.
  failure: "down" | "refuses commits" | "drops commits";
}

export interface Carrier {
  open(tab: FakeTab, lesson: Lesson): Page;
  // What the other side takes for the score, if there is one.
  reported?: () => number;
  // The options in its report of first answers, in the order that the attempt began with.
  firstAnswers?: () => (string | undefined)[];
  // Whether an answer outlasts its tab without having been saved.
  keepsUnsaved: boolean;
}

const LESSON = "locks";

type Connect = (frame: FakeFrame) => (question: string) => void;

function framePage(lesson: Lesson, { firstCounts }: World, page: string | undefined, connect: Connect): Page {
  const current = lesson.map((words, index) => ({ id: `q${index + 1}`, words: [words] }));
  followChangedLessons({ [LESSON]: current });
  const ids = current.map(({ id }) => id);
  const questions = { current: ids, spare: [], once: firstCounts ? ids : [] };
  const frame = new FakeFrame(LESSON, questions, { ...(page && { page }), versions: { current, firstSeen: current } });
  frame.inBrowser?.followOtherTabs(frame.update);
  const report = connect(frame);
  return {
    answer(question, option) {
      localStorage.setItem(answerKey(LESSON, question), `${option}\t`);
      frame.record(question, option === "a", option === "a" ? "correct" : "wrong/b");
      report(question);
    },
    credits: () => frame.attempt.credits,
    shown: (question) => stored(answerKey(LESSON, question))?.split("\t")[0],
  };
}

export function inStorage(world: World): Carrier {
  return { open: (_, lesson) => framePage(lesson, world, `${LESSON}/`, () => () => {}), keepsUnsaved: true };
}

export function withSplice(world: World): Carrier {
  let kept: { score: number; state?: object } = { score: 0 };
  const open = (tab: FakeTab, lesson: Lesson): Page => {
    const parent = {
      postMessage({ subject, message_id, score, state }: typeof kept & { subject: string; message_id: string }) {
        if (!world.isOnline) return;
        if (subject === "SPLICE.reportScoreAndState") kept = { score, ...(state && { state }) };
        const data = { subject: "SPLICE.getState.response", message_id, state: kept.state };
        if (subject === "SPLICE.getState") tab.inbox.push(() => tab.emit("message", { source: parent, data }));
      },
    };
    tab.define({ parent });
    return framePage(lesson, world, `${LESSON}/`, (frame) => connectSplice(frame.host, frame.update));
  };
  return { open, reported: () => kept.score, keepsUnsaved: false };
}

// Like Moodle, the LMS's page has a copy of the record, and sends only what has changed since its last commit.
export function inLms(world: World): Carrier {
  const record: Values = { "cmi.core.student_id": "ada", [`${INTERACTIONS}_count`]: "0" };
  const launch = () => {
    const values = { ...record };
    let changed: Values = {};
    const commit = (): string => {
      if (world.isOnline) Object.assign(record, changed);
      changed = {};
      return String(world.isOnline || world.failure !== "refuses commits");
    };
    const API = {
      LMSInitialize: () => "true",
      LMSGetValue: (name: string) => values[name] ?? "",
      LMSSetValue(name: string, value: string) {
        if (values[name] !== value) changed[name] = value;
        values[name] = value;
        return "true";
      },
      LMSCommit: commit,
      LMSFinish: commit,
    };
    // Only resource timing tells of a commit that was dropped.
    const PerformanceObserver = class {
      constructor(readonly hear: (list: object) => void) {}
      observe() {
        const request = { name: `${origin}/commit`, startTime: 0, responseStatus: world.isOnline ? 200 : 0 };
        queueMicrotask(() => this.hear({ getEntries: () => [request] }));
      }
    };
    return { API, PerformanceObserver, performance: { timeOrigin: Date.now(), now: () => 0 } };
  };

  const open = (tab: FakeTab, lesson: Lesson): Page => {
    const status = (): number => (world.isOnline || world.failure !== "down" ? 200 : 503);
    tab.define({ origin: "https://lms.example", fetch: async () => ({ status: status() }) });
    const lms = new Lms(launch() as unknown as ConstructorParameters<typeof Lms>[0]);
    const visit = { embedded: "", isEmbedded: false, isScored: true, wayBack: "" };
    const tools = { langOf: () => "en" } as unknown as Tools;
    return framePage(lesson, world, undefined, (frame) => connectScorm(lms, frame.host, frame.update, visit, tools));
  };
  const OPTIONS: Values = { correct: "a", wrong: "b" };
  const firstAnswers = () => [0, 1, 2, 3].map((index) => OPTIONS[record[`${INTERACTIONS}${index}.result`] ?? ""]);
  return { open, firstAnswers, reported: () => Number(record[SCORE] ?? 0) / 100, keepsUnsaved: true };
}

// <fencelab-quiz>, on a page with the manual's script.
export function inElement({ tabs, firstCounts }: World): Carrier {
  let saved = "";
  const open = (tab: FakeTab, lesson: Lesson): Page => {
    tab.define({
      BroadcastChannel: class {
        addEventListener = addEventListener;
        postMessage = (data: object) => tabs.toOthers((other) => other.emit("message", { data }));
        close() {}
      },
    });
    const attempt = new QuizAttempt();
    attempt.restore(saved);
    attempt.open({ questions: quiz(...lesson.map((words) => `${words}: *right wrong`)), isRight });
    const save = (): void => {
      saved = attempt.state;
    };
    const otherTabs = new OtherTabs("week7", attempt, () => {}, save);
    // All tabs share this process, and each has to get the page's first place.
    otherTabs.close();
    otherTabs.tell(true);
    return {
      answer(question, option) {
        attempt.record(answerEvent(question, { option, correct: option === "a" }));
        otherTabs.tell();
        save();
      },
      credits: () => attempt.credits(firstCounts),
      shown: (id) => attempt.shown(firstCounts).find(({ question }) => question === id)?.options[0],
    };
  };
  return { open, keepsUnsaved: false };
}
