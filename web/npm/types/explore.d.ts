// Generated from Rust. To update it, run: UPDATE=1 cargo test --workspace --lib types::generate

/** An order in which something goes wrong. */
export type Example = {
    /** The order, as a timeline: `run` comes to the same verdict. */ text: string, problem: Property | "goal" | "deadlock" | "starved",
    /** The name of the problem. */ name: Words,
    /** What goes wrong in this order. */ sentence: Words, };

/** The answer to "Can it still go wrong?" */
export type ExploreAnswer = "broken" | "safe" | "stopped" | "nothing-to-break";

/** Why a text in which nothing goes wrong isn't called safe. */
export type ExploreReason = "no-late-write" | "open" | "deadlock" | "starved" | "fence-lost" | "unwritten-goal" | "misspelt-name" | "idle-client" | "ignored-fault" | "unused-read" | "not-modelled";

/** What came of trying every order. */
export type Explored = {
    /** The version of this format. It goes up when a field is removed, renamed or changes its meaning. */ version: 2,
    /** Only `"safe"` is a proof. */ answer: ExploreAnswer,
    /** Why the answer is `"nothing-to-break"`. */ reason: ExploreReason | undefined, sentence: Words,
    /** The number of orders that were tried. `Number.MAX_SAFE_INTEGER` stands for itself and all above. */ orders: number,
    /** The number of different states. */ states: number,
    /** Every order was tried. If not, more may go wrong than was found. */ complete: boolean,
    /** What makes it broken: a missed goal or else each kind of harm that the text doesn't allow. The first example needs the least bad luck: if possible, no pause and no fault. Of the others, the worst comes first. */ broken: Array<Example>,
    /** The harm that isn't in `broken`: what the text allows, what comes on top of a missed goal, and a timeline's clients that wait in vain. */ harm: Array<Example>,
    /** For a broken timeline, the order that works and differs least: one step happens earlier or later. */ near: NearOrder | undefined,
    /** If asked for, a change of the text after which it's safe in every order, such as a token check, `min 0` or an idempotency key. A timeline becomes a program if the change needs a condition. `undefined` if none was found. */ fix: TextChange | undefined,
    /** If nothing can go wrong only as long as no write is computed from a read: the text in which they are. */ fromRead: TextChange | undefined,
    /** If the timeline leaves something open: the same as a program, with a comment where something is missing. */ program: TextChange | undefined,
    /** Causes, such as tokens that go backward. They do no harm by themselves. */ possible: Array<Example>,
    /** What the answer relies on. */ assumed: Array<Words>,
    /** Those of `assumed` that say where less than everything was tried. */ bounds: Array<Words>,
    /** Which faults were tried, and which weren't. */ faults: Words,
    /** The kinds of fault that were tried. */ faultKinds: Array<FaultKind>,
    /** It's broken, but only if a pause or a message outlasts a lease. */ needsLongPause: boolean,
    /** What can happen under each policy of the first store, if asked for. */ policies: Array<PolicyResult>,
    /** The worst of `broken`, however much bad luck it needs. */ worst: Example | undefined,
    /** The sentence for a learner: a safe one without faults has no count of states. */ shortSentence: Words, };

/** A kind of fault that isn't in the text. */
export type FaultKind = "crash" | "reply-lost" | "request-lost" | "duplicate" | "failover" | "restart";

/** An order that works. */
export type NearOrder = { sentence: Words,
    /** The order, as a timeline. */ text: string,
    /** The step that differs, without its times. */ step: string,
    /** It happens earlier than in the example. Otherwise, it happens later. */ isEarlier: boolean, };

/** What can happen under one policy of a store. */
export type PolicyResult = { store: StoreId, policy: Policy, name: Words, text: string,
    /** The writes carry what this policy compares. */ fits: boolean, answer: ExploreAnswer, broken: Array<Example>, worst: Example | undefined, };

/** A changed text, and what has changed. */
export type TextChange = { text: string, sentence: Words, };
