// What <fencelab-quiz> shows and scores after its `state` is restored, however the quiz has changed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { QuizAttempt } from "../../npm/element/quiz/quiz-attempt";
import { scoreOf } from "../attempt/attempt";
import type { Question } from "../generated";
import { optionsOf } from "../islands/question";
import { answerEvent, isRight, quiz } from "./fake-quiz";

const WHO = "Who?: lock *nobody store";
const WHEN = "When?: *late never";

// The state after these options of the first question. "?" is "I don't know".
function stateAfter(options: string, questions = quiz(WHO), earlier = ""): string {
  const attempt = restored(earlier, questions);
  for (const option of options) attempt.record(answerEvent("q1", option === "?" ? {} : { option }));
  return attempt.state;
}

function restored(state: string, questions = quiz(WHO)): QuizAttempt {
  const attempt = new QuizAttempt();
  assert.ok(attempt.restore(state));
  attempt.open({ questions, isRight });
  return attempt;
}

// The answers that are shown and the number that count as right, where the first answer counts and where the best does.
function opened(state: string, questions: Question[]): string[] {
  const attempt = restored(state, questions);
  return [true, false].map((firstCounts) => {
    const shown = attempt.shown(firstCounts);
    const { score, answered } = scoreOf(attempt.credits(firstCounts));
    assert.equal(answered, shown.length);
    return [
      ...shown.map(({ question, options }) => question + (options.sort().join("") || "?")),
      score * questions.length,
    ].join(" ");
  });
}

const NOTHING = ["0", "0"];

test("a restored question shows the answer that counts", () => {
  assert.deepEqual(opened(stateAfter("ab"), quiz(WHO)), ["q1a 0", "q1b 1"]);
  assert.deepEqual(opened(stateAfter("ba"), quiz(WHO)), ["q1b 1", "q1b 1"]);
  assert.deepEqual(opened(stateAfter("?aca"), quiz(WHO)), ["q1? 0", "q1a 0"]);
});

test("a corrected key takes a point away, and gives one", () => {
  const corrected = quiz("Who?: *lock nobody store");
  assert.deepEqual(opened(stateAfter("b"), corrected), ["q1b 0", "q1b 0"]);
  assert.deepEqual(opened(stateAfter("ab"), corrected), ["q1a 1", "q1a 1"]);
});

test("an answer follows its option and its question to another place", () => {
  assert.deepEqual(opened(stateAfter("b"), quiz(WHEN, "Who?: store lock *nobody")), ["q2c 1", "q2c 1"]);
});

test("an answer to another question is dropped, whatever its ids and options", () => {
  for (const other of [WHEN, "Who else?: lock *nobody store", "Who?: cron *nobody you"]) {
    for (const options of ["b", "?"]) assert.deepEqual(opened(stateAfter(options), quiz(other)), NOTHING, other);
  }
});

test("a claim is another question with other code or other words, and an option with another verdict", () => {
  const claim = (code: string, says: string, agrees: boolean): Question[] =>
    quiz(WHO).map((question) => {
      const options = optionsOf(question).map(({ choice }) => ({
        choice,
        agrees: choice.id === "b" && agrees,
        is_right: isRight(question, [choice.id]),
      }));
      return { ...question, kind: { claim: { code, says, options } } } as Question;
    });
  const state = stateAfter("b", claim("a < b", "Safe.", true));
  assert.deepEqual(opened(state, claim("a < b", "Safe.", true)), ["q1b 1", "q1b 1"]);
  assert.deepEqual(opened(state, claim("a <= b", "Safe.", true)), NOTHING);
  assert.deepEqual(opened(state, claim("a < b", "Unsafe.", true)), NOTHING);
  assert.deepEqual(opened(state, claim("a < b", "Safe.", false)), NOTHING);
});

test("questions with the same text keep their own answers", () => {
  const [one, other] = ["True?: *red green none", "True?: red *blue none"];
  assert.deepEqual(opened(stateAfter("a", quiz(one, other)), quiz(other, one)), ["q2a 1", "q2a 1"]);
  assert.deepEqual(opened(stateAfter("a", quiz(one, one)), quiz(one, one)), ["q1a 1", "q1a 1"]);
});

test("a replaced option takes only its own try with it, and a wrong first answer stays wrong", () => {
  const replaced = quiz("Who?: cron *nobody store");
  assert.deepEqual(opened(stateAfter("b"), replaced), ["q1b 1", "q1b 1"]);
  assert.deepEqual(opened(stateAfter("a"), replaced), NOTHING);
  assert.deepEqual(opened(stateAfter("b", replaced, stateAfter("a")), replaced), ["q1b 1", "q1b 1"]);
  assert.deepEqual(opened(stateAfter("ab"), replaced), ["q1? 0", "q1b 1"]);
});

test("an answer comes back with its question, even if the reader has answered another one meanwhile", () => {
  assert.deepEqual(opened(stateAfter("a", quiz(WHEN), stateAfter("a")), quiz(WHO, WHEN)), ["q1a q2a 1", "q1a q2a 1"]);
});

test("ticks are right if all of them are, by today's keys", () => {
  const two = quiz("Which?: *lock nobody *store");
  const ticked = (...tries: string[]): string => {
    const attempt = restored("", two);
    for (const ids of tries) attempt.record(answerEvent("q1", { options: [...ids] }));
    return attempt.state;
  };
  assert.deepEqual(opened(ticked("a", "abc", "ca"), two), ["q1a 0", "q1ac 1"]);
  assert.deepEqual(opened(ticked("ac"), quiz("Which?: *store *lock nobody")), ["q1ab 1", "q1ab 1"]);
  assert.deepEqual(opened(ticked("ac"), quiz("Which?: *lock *nobody *store")), ["q1ac 0", "q1ac 0"]);
  assert.deepEqual(opened(ticked("ac"), quiz("Which?: *lock nobody *cron")), NOTHING);
});

test("an exercise keeps the text that solved it, stays open after a miss, and is new with another goal", () => {
  const exercise = (goal: string): Question[] => [
    {
      id: "q1",
      stem: "Fix it.",
      kind: { change: { timeline: "start", goal } },
    } as Question,
  ];
  const after = (texts: string[], goal = "safe"): unknown[] => {
    const attempt = restored("", exercise("safe"));
    for (const text of texts) attempt.record(answerEvent("q1", { correct: text === "solved", text }));
    const again = restored(attempt.state, exercise(goal));
    const scores = [true, false].map((firstCounts) => scoreOf(again.credits(firstCounts)).score);
    return [...scores, ...again.shown(true).map(({ text }) => text ?? "given up")];
  };
  assert.deepEqual(after(["solved"]), [1, 1, "solved"]);
  assert.deepEqual(after(["other"]), [0, 0]);
  assert.deepEqual(after(["other", "solved"]), [0, 1, "solved"]);
  assert.deepEqual(after(["start"]), [0, 0, "given up"]);
  assert.deepEqual(after(["solved"], "safer"), [0, 0]);
});

test("a damaged state is refused, and changes nothing", () => {
  const state = stateAfter("b");
  const attempt = restored(state);
  const damaged = [state.slice(0, -3), "null", "[]", state.replace(":2", ":3"), state.replace("tries", "trees")];
  for (const text of [...damaged, state.replace(/\[\{.*/, "[null]}")]) assert.equal(attempt.restore(text), false, text);
  assert.equal(attempt.state, state);
});

test("an older state takes no answer back, but `null` and another attempt's state do", () => {
  const attempt = restored("");
  const unbegun = attempt.state;
  attempt.record(answerEvent("q1", { option: "a" }));
  attempt.restore(unbegun);
  assert.deepEqual(attempt.credits(true), { q1: "lost" });

  attempt.restore(stateAfter("b"));
  assert.deepEqual(attempt.credits(true), { q1: "earned" });
  attempt.restore("");
  assert.deepEqual(attempt.credits(true), { q1: "unanswered" });
});

test("a tab doesn't follow another page's attempt, one from before it was opened, or one that no page keeps", (context) => {
  let now = 1_000;
  context.mock.method(Date, "now", () => ++now);
  const [answering, sameQuiz, otherPage] = [restored(""), restored(""), restored("")];
  const unkept = new QuizAttempt();
  unkept.open({ questions: quiz(WHO), isRight });
  answering.record(answerEvent("q1", { option: "a" }));
  const startedAgain = restored(answering.state);
  startedAgain.restore("");

  const tabs = [sameQuiz, otherPage, restored(""), startedAgain, unkept];
  for (const tab of tabs) tab.follow(answering.copy, tab !== otherPage);
  assert.deepEqual(
    tabs.map(({ hasBegun }) => hasBegun),
    [true, false, false, false, false],
  );
});

// Pages have stored such texts, so this one never changes.
const STORED =
  '{"version":2,"seed":"x","answers":[{"id":"q1","words":"rv2dg0","options":["bornfe","rdzrze","10fwqqo"],"tries":["bornfe","rdzrze"]}]}';

test("a stored state of version 2 opens", () => {
  assert.deepEqual(opened(STORED, quiz(WHO)), ["q1a 0", "q1b 1"]);
});

const stateV1 = (option: string | null, firstCorrect: boolean, everCorrect: boolean): string =>
  JSON.stringify({ version: 1, seed: "x", answers: [{ question: "q1", option, firstCorrect, everCorrect }] });

test("a state of version 1 keeps its last answer and its score, also after a retry", () => {
  for (const [state, expected] of [
    [stateV1("b", true, true), ["q1b 1", "q1b 1"]],
    [stateV1("a", true, true), ["q1a 1", "q1a 1"]],
    [stateV1("b", false, true), ["q1b 0", "q1b 1"]],
    [stateV1("a", false, true), ["q1a 0", "q1a 1"]],
    [stateV1("a", false, false), ["q1a 0", "q1a 0"]],
    [stateV1(null, false, false), ["q1? 0", "q1? 0"]],
  ] as const) {
    assert.deepEqual(opened(state, quiz(WHO)), expected, state);
    const points = (results: readonly string[]): unknown[] => results.map((result) => result.at(-1));
    assert.deepEqual(points(opened(stateAfter("c", quiz(WHO), state), quiz(WHO))), points(expected), state);
  }
});

test("a state of version 1 is scored anew where it contradicts the quiz", () => {
  assert.deepEqual(opened(stateV1("b", false, false), quiz(WHO)), ["q1b 1", "q1b 1"]);
  assert.deepEqual(opened(stateV1("c", true, true), quiz(WHEN)), NOTHING);
});
