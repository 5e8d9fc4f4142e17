import { edit, flips, handles, run, setTime } from "fencelab";

const text = `
lock  L  lease 10s  tokens from 41
store S  accepts token > seen

t0  A acquire      -> lease=10s, token=41
t1  A pause 30s
t2  lease expires
t3  B acquire      -> token=42 -> storage accepts
t4  A resumes      -> token=41 -> storage rejects
`;

const { passed, outcome, events } = run(text);
console.log(passed, outcome.kind); // true late-refused
console.log(outcome.sentence.en);
for (const { at, sentence } of events) console.log(at, sentence.zh);

// What can be dragged, and where the outcome changes.
const pause = handles(text).findIndex(({ kind }) => kind === "pause-end");
console.log(flips(text, pause).map(({ value, after }) => [value, after.kind]));
// [ [ 9000, 'let-in' ], [ 10001, 'late-refused' ] ]

// An edit changes one number in the text. All other characters stay.
const shorter = edit(text, setTime(text, handles(text)[pause].span, 5_000));
console.log(run(shorter).outcome.kind); // in-order
