// Generated from Rust. To update it, run: UPDATE=1 cargo test --workspace --lib types::generate

/** A checked answer. docs/frames.md describes the fields. */
export type AnswerDetail = { lesson: string, question: string, kind: string, correct: boolean, confidence: 'guess' | '', option?: string, options?: Array<string>, belief?: string, text?: string, };

/** A timeline to change until it meets a goal. */
export type Change = {
    /** What the change is for. */ kind: ChangeKind,
    /** What the reader starts with. */ timeline: string,
    /** Names in the timeline, and what they are called here. */ names: Array<[string, string]>,
    /** What it has to show, as `expect` lines. */ goal: string,
    /** The first words of each line that has to stay unchanged. */ keep: Array<string>,
    /** Whether `keep` comes from the solution, and not from the author. Then it only tells which stored answers were right, and new ones are judged as those to a file are. */ is_keep_derived?: boolean,
    /** One timeline that meets the goal, with as few changes as possible. */ solution: string,
    /** A note on the smallest change. */ smallest: string,
    /** What the reader can drag and choose. */ controls: Controls,
    /** Whether it's a task on the three machines, where the reader makes up the steps. */ has_machines?: boolean, };

/** What the changed timeline has to show. */
export type ChangeKind = "break" | "fix" | "place";

/** An option to choose. */
export type Choice = {
    /** Its id within the question. */ id: string,
    /** What it says. */ text: string,
    /** What a reader is told who chose it. */ feedback: string,
    /** For a wrong option, the id of the belief that it states. */ belief: string | undefined,
    /** The figure that follows it, as `PAGE/NAME`. */ figure: string | undefined,
    /** Whether it's left out of any shuffling, and follows the other options. */ keeps_place?: boolean, };

/** Options to choose from. */
export type Choose = {
    /** What they are. */ kind: ChooseKind,
    /** The timeline that all options are about, without `expect` lines that would give the answer away. */ timeline: string | undefined,
    /** Names in the timelines, and what they are called here. */ names: Array<[string, string]>,
    /** What decides the answer, but isn't in the picture. */ facts: string,
    /** Whether the picture waits for the answer, because it would tell. */ hides_picture: boolean,
    /** One of them is right, unless the author has marked several. */ options: Array<ChooseOption>, };

/** What the options of a question are. */
export type ChooseKind = "answer" | "marked" | "happened" | "schedule" | "predict" | "scored-predict";

/** An option, with what makes it right or wrong. */
export type ChooseOption = {
    /** What the reader sees. */ choice: Choice,
    /** Whether it's right. */ key: Key,
    /** The timeline that it proposes. */ timeline: string | undefined,
    /** How that timeline differs from the others, where its picture doesn't show it. */ facts: string,
    /** For a wrong option, a timeline in which it fails. */ refute: string | undefined, };

/** What a colleague says about some code. */
export type Claim = {
    /** The colleague's words. */ says: string,
    /** The listing, without white space at its end. It may be empty. */ code: string,
    /** The colours of the listing, in both languages. */ colours: Colours,
    /** Whether the listing is anything but the SQL that ran. */ is_pseudocode: boolean,
    /** The figure that follows the right answer, as `PAGE/NAME`. */ figure: string | undefined,
    /** Without such a figure, an order of the proof, as a timeline. */ picture: string | undefined,
    /** What makes up for a wrong claim, if its author has written that. */ fix: Fix | undefined,
    /** One of them is right. */ options: Array<ClaimOption>, };

/** A verdict on a claim, with its reason. */
export type ClaimOption = {
    /** The reason. */ choice: Choice,
    /** Whether it says that the colleague is right. */ agrees: boolean,
    /** Whether the author has marked it. */ is_right: boolean, };

/** All lines of some listings, once each. */
export type Colours = Array<[string, string]>;

/** The controls of an exercise. Its texts are `T`: in both languages, or in one. */
export type Controls = {
    /** The timeline that the reader starts with, and then one for each option. */ versions: Array<Version>,
    /** Whether a typed text counts only if the controls lead to it, too. */ closed: boolean,
    /** The end of an axis with room for all versions. */ end: Ms, };

/** What a question adds to the score so far. */
export type Credit = "unanswered" | "missed" | "lost" | "earned";

/** A number to drag. */
export type Drag = {
    /** Which number of the line. */ kind: HandleKind,
    /** The line, from 0. */ line: number,
    /** The highest value. */ most: Ms,
    /** The distance between two values. */ step: Ms,
    /** Whether what a client does at the end of its pause moves with that end, as it does in the solution. */ has_followers: boolean, };

/** Asks for a link, a snippet or a file. */
export type ExportRequest = {
    /** The text for a figure, unless the lab's has a mistake. */ figure?: string, trace?: string, format: string, name: string, text: string, pinned?: string, at?: Ms,
    /** What "Try every order" assumes, as the options of `explore`. */ assumptions: unknown,
    /** The order of the text's events that the picture shows, as a timeline. */ example?: string, };

/** A figure, at the moment when its editor is opened or closed. */
export type FigureState = {
    /** The text of its timeline. */ text: string,
    /** Whether the reader has edited that text, and not only used the figure's controls. */ isRetold: boolean,
    /** The slider's number. */ slider?: [kind: string, line: number],
    /** What the last editor had when it was closed, if a figure can't show that. */ typed?: string, };

/** What to change, and what that is good for. */
export type Fix = {
    /** The claim's whole listing with the change. Each line begins with `+`, `-` or a space. */ patch: string,
    /** Whether the changed listing is anything but the SQL that ran. */ is_pseudocode: boolean,
    /** What holds with the change. It may be less than the colleague has claimed. */ promise: string,
    /** What the change doesn't cover. It may be empty. */ limit: string,
    /** The address of tested code: `https://…`, or a path below the root of a language. */ link: string | undefined,
    /** The figure of the same accident with the change, as `PAGE/NAME`. */ figure: string | undefined,
    /** Without such a figure, an order of the proof, as a timeline. */ picture: string | undefined, };

/** A text of a question, and how it's shown. */
export type Formatted = {
    /** The text as the question has it. */ plain: string,
    /** What is shown in its place. */ passages: Array<Passage>, };

/** What a drag handle moves. */
export type HandleKind = "pause-end" | "start" | "gap" | "delay" | "copy" | "reply-delay" | "lease-end" | "lock-delay" | "store-gap" | "forward" | "job-end";

/** What decides whether an option is right. */
export type Key = { "expects": string }
  | { "marked": boolean }
  | { "confirmed": {
    /** As in `Self::Expects`. */ expects: string,
    /** The author's mark. */ is_right: boolean, } };

/** What a reader does with a question. JSON has it as `{ "claim": { … } }`. With the tag among the fields, serde would buffer each question, and an error couldn't name its field. */
export type Kind = { "choose": Choose }
  | { "claim": Claim }
  | { "change": Change }
  | { "order": Order };

/** A timestamp (since the start of the timeline) or a duration, in milliseconds. */
export type Ms = number;

/** Steps to put in order. An order is a list of places in `steps`. */
export type Order = {
    /** The lines above the steps. */ timeline: string,
    /** Names in the timeline, and what they are called here. */ names: Array<[string, string]>,
    /** What the run has to show, as `expect` lines. */ goal: string,
    /** The steps, in an order that doesn't meet the goal. */ steps: Array<Step>,
    /** What to think about after a wrong order. It may be empty. */ hint: string, };

/** An event, with its `detail`. The name of `SqlLink` is `fencelab-sql-link`, and so on. */
export type PageEvent = { "name": "answer", "detail": AnswerDetail }
  | { "name": "change", "detail": { text: string, outcome: string, } }
  | { "name": "step", "detail": { step: number | undefined, count: number, caption: string | undefined, } }
  | { "name": "change", "detail": SharedState }
  | { "name": "export", "detail": ExportRequest }
  | { "name": "open", "detail": string | undefined }
  | { "name": "edit", "detail": FigureState }
  | { "name": "edit-done", "detail": FigureState }
  | { "name": "editor-select" }
  | { "name": "editor-undo" }
  | { "name": "editor-update" }
  | { "name": "explore", "detail": string }
  | { "name": "search", "detail": { owner: unknown, asked: unknown, } }
  | { "name": "explorer-show" }
  | { "name": "explorer-fix", "detail": string }
  | { "name": "explorer-close" }
  | { "name": "quiz-screen" }
  | { "name": "interview-screen" }
  | { "name": "level-screen" }
  | { "name": "level-copy", "detail": string }
  | { "name": "level-lab", "detail": string }
  | { "name": "challenge-share", "detail": string }
  | { "name": "sql-check", "detail": { script: string, hear: (reply: unknown) => void, } }
  | { "name": "sql-news" }
  | { "name": "sql-draft", "detail": { change: 'loaded' | 'edited' | 'replaced' | 'opened' | 'left', isSaved: boolean,
    /** The script. */ text: string,
    /** How many faults can happen. */ faults: number,
    /** Whether no pause outlasts a lease. */ shortPauses: boolean, } }
  | { "name": "sql-open", "detail": SqlDraft }
  | { "name": "sql-edit", "detail": string }
  | { "name": "sql-link" }
  | { "name": "sql-back" }
  | { "name": "sql-download", "detail": string }
  | { "name": "sql-copy", "detail": string };

/** A part of a text that begins a new line. */
export type Passage = { "kind": "paragraph", spans: Array<Span>, }
  | { "kind": "quotation", spans: Array<Span>, }
  | { "kind": "list-item", marker: string, spans: Array<Span>, }
  | { "kind": "listing", code: string, }
  | { "kind": "table", rows: Array<Array<Array<Span>>>, source: string, };

/** One question. */
export type Question = {
    /** Answers are stored under it. */ id: string,
    /** The id of the misconception that it tests. */ misconception: string,
    /** The question. */ stem: string,
    /** Why the right answer is right. */ explain: string,
    /** Whether the review has stopped asking it. Embeds and started attempts still do. */ is_retired: boolean,
    /** Those of its texts that have more Markdown than backticks, in any language. */ formatted: Array<Formatted>,
    /** What the reader does. */ kind: Kind, };

/** What a link to the lab keeps. */
export type SharedState = { name: string, text: string, pinned?: string, at?: Ms,
    /** What "Try every order" assumes, as the options of `explore`. */ assumptions: unknown,
    /** The order of the text's events that the picture shows, as a timeline. */ example?: string, };

/** Words in one style. */
export type Span = {
    /** The words. */ text: string,
    /** Whether they stood between backticks. */ is_code: boolean,
    /** Whether they're bold. */ is_strong: boolean,
    /** Whether they're in italics. */ is_emphasised: boolean,
    /** Where they lead. That address runs no script. */ link: string | undefined,
    /** The address of a picture that is shown in their place. It's on the page's own site. */ picture: string | undefined, };

/** A script with its assumptions. It's stored as JSON, and web/loader/sql/draft.ts reads it, too. */
export type SqlDraft = {
    /** The script. */ text: string,
    /** How many faults can happen. */ faults: number,
    /** Whether no pause outlasts a lease. */ shortPauses: boolean, };

/** One step. */
export type Step = {
    /** Its id within the question. */ id: string,
    /** The step as a line of the timeline. */ line: string,
    /** The step in words. */ text: string, };

/** A timeline that the reader can choose. */
export type Version = {
    /** The change in words. Empty for the start. */ text: string,
    /** The timeline. */ timeline: string,
    /** The number to drag in it. */ drag: Drag | undefined,
    /** What to tell a reader for whom it doesn't work. */ feedback: string, };
