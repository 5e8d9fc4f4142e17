//! Settings of locks and stores, with the text edit for each choice.

use crate::{
    ids::{LockId, StoreId},
    lease::{Minting, Queue, Reentry},
    sim::Place,
    store::{Policy, Scope, Start},
    time::Ms,
    timeline::{
        ast::{Claim, LockSpec, Span, StoreSpec, Timeline},
        editor::append_to_line,
        grammar::Parsed,
        words::Edit,
    },
    token::{Token, TokenSource},
};

/// A setting with all its choices.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OptionGroup {
    /// The lock or store that it belongs to.
    pub place: Place,
    /// The setting.
    pub kind: OptionKind,
    /// Its choices. One of them is chosen.
    pub choices: Vec<Choice>,
}

/// One choice of a setting.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Choice {
    /// The choice.
    pub way: Way,
    /// Whether the text has it now.
    pub chosen: bool,
    /// The edit that chooses it. For the current choice, it changes nothing.
    pub edit: Edit,
}

/// The settings.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum OptionKind {
    /// Where a lock's fencing tokens come from.
    Tokens,
    /// When tokens are minted.
    Minting,
    /// How soon the lock can be granted after a lease expires.
    LockDelay,
    /// What happens to a client that asks for a held lock.
    Queue,
    /// What happens when the holder acquires its lock again.
    Reentry,
    /// What a store checks.
    Policy,
    /// What one watermark covers.
    Scope,
    /// Whether a restart loses the watermarks.
    Memory,
    /// Whether check and write are one step.
    Steps,
}

macro_rules! ways {
    ($($(#[$doc:meta])* $way:ident = $id:literal,)*) => {
        /// A choice of a setting.
        #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
        pub enum Way {
            $($(#[$doc])* $way,)*
            /// The store checks this.
            Checks(Policy),
        }

        impl Way {
            /// A word for this choice that is the same in every version. For a policy, the word in
            /// the timeline language.
            #[must_use]
            pub fn id(self) -> &'static str {
                match self {
                    $(Self::$way => $id,)*
                    Self::Checks(policy) => policy.as_text(),
                }
            }
        }
    };
}

ways! {
    /// Tokens come from a counter of this lock.
    Counter = "counter",
    /// Tokens come from a counter shared by all locks with this setting.
    Global = "global",
    /// Tokens come from a database sequence.
    Sequence = "sequence",
    /// Tokens come from a database sequence that hands out numbers before logging them.
    Unlogged = "unlogged",
    /// Tokens are indexes in a consensus log.
    Log = "log",
    /// Tokens are unique, but have no order.
    Uuid = "uuid",
    /// Tokens come from the client's clock.
    ClientTime = "client-time",
    /// Tokens are minted with the grant.
    WithGrant = "with-grant",
    /// Tokens are minted in a separate step.
    Later = "later",
    /// After a lease expires, the lock can be granted at once.
    AtOnce = "at-once",
    /// After a lease expires, the lock isn't granted to anyone for a while.
    Delayed = "delayed",
    /// A client that asks for a held lock is denied.
    NoQueue = "no-queue",
    /// A client that asks for a held lock is queued.
    InLine = "in-line",
    /// A client that asks for a held lock is queued, and gets its token on joining.
    EarlyTokens = "early-tokens",
    /// A client that asks for a held lock is queued, and later told that it holds the lock, even if
    /// it lost its place.
    Unchecked = "unchecked",
    /// Combines `early-tokens` and `unchecked`.
    EarlyUnchecked = "early-tokens-unchecked",
    /// A holder that acquires again is denied.
    Refuse = "refuse",
    /// A holder that acquires again keeps its token.
    SameToken = "same-token",
    /// A holder that acquires again gets a new token.
    NewToken = "new-token",
    /// Each row has its own watermark.
    PerRow = "per-row",
    /// The whole store has one watermark.
    Shared = "shared",
    /// Each row has one watermark per lock.
    PerLock = "per-lock",
    /// Watermarks are stored with the rows.
    Kept = "kept",
    /// Watermarks are only in memory.
    Volatile = "volatile",
    /// Check and write are one step.
    OneStep = "one-step",
    /// The write follows some time after the check.
    TwoSteps = "two-steps",
}

/// All settings, in the order of the text, locks first. Half of a lock takes its settings from the
/// whole lock; a lock on several nodes and an unreadable line have none.
#[must_use]
pub fn options(parsed: &Parsed) -> Vec<OptionGroup> {
    let mut all = Vec::new();
    let timeline = &parsed.timeline;
    for (lock, spec) in (0..).map(LockId).zip(&timeline.locks) {
        let line = SceneLine { parsed, place: Place::Lock(lock), number: spec.line };
        if spec.half_of.is_none() && spec.nodes == 0 && !parsed.has_error(spec.line) {
            all.push(tokens(&line, spec, timeline));
            all.extend(grants(&line, spec));
        }
    }
    for (store, spec) in (0..).map(StoreId).zip(&timeline.stores) {
        let line = SceneLine { parsed, place: Place::Store(store), number: spec.line };
        if !parsed.has_error(spec.line) {
            all.push(policy(&line, spec));
            if spec.policy.value.keeps_token() {
                all.extend(watermark(&line, spec));
            }
            all.push(steps(&line, spec));
        }
    }
    all
}

/// A lock or store line, whose settings can be changed.
struct SceneLine<'p> {
    parsed: &'p Parsed,
    place: Place,
    number: u32,
}

impl SceneLine<'_> {
    /// A setting written at `span`, with the text for each choice. Defaults have empty text.
    fn option(
        &self,
        kind: OptionKind,
        span: Span,
        chosen: Way,
        ways: &[(Way, &str)],
    ) -> OptionGroup {
        let choice = |&(way, words): &(Way, &str)| {
            let chosen = way == chosen;
            let words = if chosen { span.of(self.parsed.text()) } else { words };
            Choice { way, chosen, edit: self.say(span, words) }
        };
        OptionGroup { place: self.place, kind, choices: ways.iter().map(choice).collect() }
    }

    /// Puts these words at `span`, or at the end of the line if the setting isn't written yet.
    fn say(&self, span: Span, words: &str) -> Edit {
        match (span == Span::default(), words.is_empty()) {
            (true, false) => append_to_line(self.parsed, self.number, words),
            (false, true) => {
                let before = Span { start: 0, end: span.start }.of(self.parsed.text());
                let span = Span { start: Span::new(0, before.trim_end().len()).end, ..span };
                Edit { span, text: String::new() }
            }
            _ => Edit { span, text: words.to_owned() },
        }
    }
}

/// Where tokens come from. Every choice keeps the first number, if one is known.
fn tokens(line: &SceneLine, spec: &LockSpec, timeline: &Timeline) -> OptionGroup {
    let (chosen, first) = match spec.tokens.value {
        TokenSource::PerKey(first) => (Way::Counter, Some(first)),
        TokenSource::Global(first) => (Way::Global, Some(first)),
        TokenSource::Sequence { first, ahead: 0 } => (Way::Unlogged, Some(first)),
        TokenSource::Sequence { first, .. } => (Way::Sequence, Some(first)),
        TokenSource::Log(first) => (Way::Log, Some(first)),
        TokenSource::Uuid => (Way::Uuid, None),
        TokenSource::ClientTime => (Way::ClientTime, None),
    };
    let first = first.or_else(|| first_expected(timeline)).unwrap_or(Token(1));
    let from = |source: &str| format!("tokens {source}from {first}");
    let sequence = from("sequence ");
    let unlogged = [&sequence, " unlogged"].concat();
    line.option(
        OptionKind::Tokens,
        spec.spans.tokens,
        chosen,
        &[
            (Way::Counter, &from("")),
            (Way::Global, &from("global ")),
            (Way::Sequence, &sequence),
            (Way::Unlogged, &unlogged),
            (Way::Log, &from("log ")),
            (Way::Uuid, "tokens uuid"),
            (Way::ClientTime, "tokens client-time"),
        ],
    )
}

/// The lowest token that the text expects: probably the start of the counter it was written for.
fn first_expected(timeline: &Timeline) -> Option<Token> {
    let claims = timeline.lines.iter().flat_map(|line| &line.expected);
    claims
        .filter_map(|expected| match expected.kind {
            Claim::Token(token) => Some(token),
            _ => None,
        })
        .min()
}

/// When the lock is granted, to which client, and with what token.
fn grants(line: &SceneLine, spec: &LockSpec) -> [OptionGroup; 4] {
    let spans = spec.spans;
    let minting = match spec.minting {
        Minting::WithGrant => Way::WithGrant,
        Minting::Later => Way::Later,
    };
    let waits = spec.lock_delay.is_some_and(|delay| delay.value > Ms::ZERO);
    let queue = match spec.queue {
        None => Way::NoQueue,
        Some(Queue { mints_on_joining: false, trusts_lapsed: false }) => Way::InLine,
        Some(Queue { mints_on_joining: true, trusts_lapsed: false }) => Way::EarlyTokens,
        Some(Queue { mints_on_joining: false, trusts_lapsed: true }) => Way::Unchecked,
        Some(Queue { mints_on_joining: true, trusts_lapsed: true }) => Way::EarlyUnchecked,
    };
    let reentry = match spec.reentry {
        Reentry::Refuse => Way::Refuse,
        Reentry::SameToken => Way::SameToken,
        Reentry::NewToken => Way::NewToken,
    };
    [
        line.option(
            OptionKind::Minting,
            spans.minting,
            minting,
            &[(Way::WithGrant, ""), (Way::Later, "minted later")],
        ),
        line.option(
            OptionKind::LockDelay,
            spans.lock_delay,
            if waits { Way::Delayed } else { Way::AtOnce },
            &[(Way::AtOnce, ""), (Way::Delayed, "lock-delay 15s")],
        ),
        line.option(
            OptionKind::Queue,
            spans.queue,
            queue,
            &[
                (Way::NoQueue, ""),
                (Way::InLine, "queue"),
                (Way::EarlyTokens, "queue early-tokens"),
                (Way::Unchecked, "queue unchecked"),
                (Way::EarlyUnchecked, "queue early-tokens unchecked"),
            ],
        ),
        line.option(
            OptionKind::Reentry,
            spans.reentry,
            reentry,
            &[
                (Way::Refuse, ""),
                (Way::SameToken, "reentry same-token"),
                (Way::NewToken, "reentry new-token"),
            ],
        ),
    ]
}

fn policy(line: &SceneLine, spec: &StoreSpec) -> OptionGroup {
    let accepts = Policy::ALL.map(|policy| (policy, ["accepts ", policy.as_text()].concat()));
    let ways = accepts.each_ref().map(|(policy, words)| (Way::Checks(*policy), words.as_str()));
    let chosen = Way::Checks(spec.policy.value);
    line.option(OptionKind::Policy, spec.spans.policy, chosen, &ways)
}

/// What a watermark covers, and where it's stored. Both settings follow one keyword, with its first
/// value.
fn watermark(line: &SceneLine, spec: &StoreSpec) -> [OptionGroup; 2] {
    let words = |scope: Scope, volatile: bool| {
        let start = match spec.start {
            Start::Nothing => String::new(),
            Start::Null => " null".to_owned(),
            Start::Seen(token) => format!(" from {token}"),
        };
        let scope = match scope {
            Scope::Row => "",
            Scope::Shared => " shared",
            Scope::Lock => " per-lock",
        };
        let said = [start.as_str(), scope, if volatile { " volatile" } else { "" }].concat();
        if said.is_empty() { said } else { ["watermark", &said].concat() }
    };
    let scope = match spec.scope {
        Scope::Row => Way::PerRow,
        Scope::Shared => Way::Shared,
        Scope::Lock => Way::PerLock,
    };
    let span = spec.spans.watermark;
    [
        line.option(
            OptionKind::Scope,
            span,
            scope,
            &[
                (Way::PerRow, &words(Scope::Row, spec.volatile)),
                (Way::Shared, &words(Scope::Shared, spec.volatile)),
                (Way::PerLock, &words(Scope::Lock, spec.volatile)),
            ],
        ),
        line.option(
            OptionKind::Memory,
            span,
            if spec.volatile { Way::Volatile } else { Way::Kept },
            &[(Way::Kept, &words(spec.scope, false)), (Way::Volatile, &words(spec.scope, true))],
        ),
    ]
}

fn steps(line: &SceneLine, spec: &StoreSpec) -> OptionGroup {
    let chosen = if spec.gap.is_some() { Way::TwoSteps } else { Way::OneStep };
    line.option(
        OptionKind::Steps,
        spec.spans.gap,
        chosen,
        &[(Way::OneStep, ""), (Way::TwoSteps, "gap 2s")],
    )
}
