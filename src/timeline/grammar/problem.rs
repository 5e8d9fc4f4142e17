//! Every problem that a timeline or a program can have, with its code. Their messages are in `diagnostics/`.

use super::{habit::Habit, name_kind::NameKind, quote::Quote};
use crate::{time::Ms, timeline::ast::IgnoredFault};

macro_rules! problems {
    (
        $($(#[$doc:meta])* $name:ident $({ $($field:ident: $type:ty),* })? = $code:literal,)*
        ;
        $($mistake:ident = $mistake_code:literal,)*
    ) => {
        crate::word::words! {
            /// The code of a [`Problem`], which `fencelab explain` takes.
            #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
            #[expect(missing_docs, reason = "`fencelab explain` describes each")]
            pub enum Code;

            $($name = $code,)*
            $($mistake = $mistake_code,)*
        }

        /// What is wrong in a text.
        #[derive(Clone, PartialEq, Eq, Debug)]
        #[expect(missing_docs, reason = "the fields are what the messages name")]
        pub enum Problem {
            $($(#[$doc])* $name $({ $($field: $type),* })?,)*
            /// A warning: the name at the span differs from `name` only in case, width or Unicode form.
            LookalikeName { name: Quote },
            /// Something that people often write.
            Habit(Habit),
            /// A mistake that only a program can have, or a pitfall, at this word.
            Mistake(Mistake, Quote),
        }

        /// A mistake that the grammar of timelines can't see: one in a program, or a pitfall in a valid text.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        #[expect(missing_docs, reason = "`fencelab explain` describes each")]
        pub enum Mistake {
            $($mistake,)*
        }

        impl Problem {
            /// Its code.
            #[must_use]
            pub fn code(&self) -> Code {
                match self {
                    $(Self::$name { .. } => Code::$name,)*
                    Self::LookalikeName { .. } => Code::NameTaken,
                    Self::Habit(habit) => habit.code(),
                    $(Self::Mistake(Mistake::$mistake, _) => Code::$mistake,)*
                }
            }
        }
    };
}

problems! {
    /// The line doesn't start with a client, but with a typo of a keyword.
    UnknownStatement { word: Quote } = "unknown-statement",
    /// The statement has a subject and nothing else. For a client, `known` is empty.
    MissingAction { name: Quote, known: Quote } = "missing-action",
    /// No such action.
    UnknownAction { word: Quote, known: Quote } = "unknown-action",
    /// A name is missing.
    MissingName { kind: NameKind } = "missing-name",
    /// Not a valid name.
    BadName { word: Quote } = "bad-name",
    /// The name belongs to something of another kind.
    NameTaken { name: Quote, kind: NameKind } = "name-taken",
    /// Declared twice.
    DeclaredTwice { name: Quote } = "declared-twice",
    /// A setting or option is given twice.
    GivenTwice { word: Quote } = "given-twice",
    /// Not a setting for this kind of line.
    UnknownSetting { word: Quote, known: Quote } = "unknown-setting",
    /// Not a store policy.
    UnknownPolicy { text: Quote } = "unknown-policy",
    /// Not a token source.
    UnknownTokenSource { word: Quote } = "unknown-token-source",
    /// A duration is missing.
    MissingDuration { example: &'static str } = "missing-duration",
    /// A time without a unit.
    NoUnit { number: Quote } = "no-unit",
    /// Not a valid time.
    BadDuration { word: Quote } = "bad-duration",
    /// Longer than a day.
    DurationTooLong { word: Quote } = "duration-too-long",
    /// Not a whole number.
    BadNumber { word: Quote } = "bad-number",
    /// A number that is too large.
    NumberTooLarge { number: Quote, most: String } = "number-too-large",
    /// Not a valid clock rate.
    BadRate { word: Quote } = "bad-rate",
    /// A lease of zero length.
    ZeroLease { word: Quote } = "zero-lease",
    /// A client that would renew all the time.
    ZeroInterval { word: Quote } = "zero-interval",
    /// Not a valid number of bits for a counter.
    BadWidth { word: Quote } = "bad-width",
    /// A half of a half, or a store that forwards to a store that forwards.
    Chained { name: Quote } = "chained",
    /// A setting or fault of one server, for a lock on several nodes.
    NotOnNodes { word: Quote } = "not-on-nodes",
    /// An expectation implies a write, but the line has no client to send it.
    WhichClient = "which-client",
    /// No such lock.
    UnknownLock { name: Quote, known: Quote } = "unknown-lock",
    /// No such store.
    UnknownStore { name: Quote, known: Quote } = "unknown-store",
    /// The text declares no lock. `line` is the line to add.
    NoLock { line: String } = "no-lock",
    /// The text declares no store. `line` is the line to add.
    NoStore { line: String } = "no-store",
    /// There are several locks, and the line names none.
    WhichLock { known: Quote } = "which-lock",
    /// There are several stores, and the line names none.
    WhichStore { known: Quote } = "which-store",
    /// A value in quotes is missing.
    MissingValue = "missing-value",
    /// A value without quotes, or with a `"` in it.
    WrongQuotes = "wrong-quotes",
    /// The closing quote is missing.
    UnclosedQuote = "unclosed-quote",
    /// `check` and `renew` before a write need `then write`.
    MissingThenWrite { word: Quote } = "missing-then-write",
    /// Text that doesn't belong here.
    Leftover { text: Quote } = "leftover",
    /// No such expectation. `known` is empty if any of them can follow.
    UnknownClaim { word: Quote, known: Quote } = "unknown-claim",
    /// An `=` is missing.
    MissingEquals { example: Quote } = "missing-equals",
    /// An expectation without an arrow or a comma before it.
    MissingArrow { word: Quote } = "missing-arrow",
    /// An arrow that this language doesn't have.
    WrongArrow { arrow: Quote } = "wrong-arrow",
    /// Nothing follows the arrow or comma.
    MissingClaim = "missing-claim",
    /// No such reason for a denial by the lock service or a rejection by a store.
    UnknownReason { word: Quote, known: Quote, by_store: bool } = "unknown-reason",
    /// `expect` isn't followed by a property, store, client or lock.
    UnknownExpectation { word: Quote } = "unknown-expectation",
    /// `expect` doesn't say what to expect.
    IncompleteExpectation { about: Quote, known: Quote } = "incomplete-expectation",
    /// A store keeps a lock, but its policy doesn't ask who holds it.
    UnusedLock = "unused-lock",
    /// A time earlier than the line above.
    OutOfOrder { time: Ms, above: Ms } = "out-of-order",
    /// The text is too long; `most` is in bytes.
    TextTooLong { most: usize } = "text-too-long",
    /// The text has too many lines.
    TooManyLines { most: usize } = "too-many-lines",
    /// A name is too long; `most` is in characters.
    NameTooLong { most: usize } = "name-too-long",
    /// Too many names of one kind.
    TooManyNames { most: usize } = "too-many-names",
    /// A warning: `word` differs from `name` by a slip, and so is a second client, row or task.
    MisspeltName { word: Quote, name: Quote, kind: NameKind } = "misspelt-name",
    /// `lock expires`, in place of `lease expires`.
    LockExpires = "lock-expires",
    /// An option such as `lost` or `delay`, for a step that always arrives at once.
    ArrivesAtOnce { word: Quote } = "arrives-at-once",
    /// `allow` isn't followed by the name of a harm. `word` is empty if nothing follows.
    UnknownHarm { word: Quote } = "unknown-harm",
    /// `allow` names a property that does no harm by itself.
    AllowedCause { cause: &'static str } = "allowed-cause",
    /// An `allow` line has a second name.
    SeveralHarms = "several-harms",
    /// A pitfall: a client has trouble, and never acts.
    IdleClient { name: Quote } = "idle-client",
    /// A pitfall: the simulator ignores this fault of the client, lock or store `name`.
    IgnoredFault { fault: IgnoredFault, name: Quote } = "ignored-fault",
    ;
    NoWorker = "no-worker",
    OutsideWorker = "outside-worker",
    InsideWorker = "inside-worker",
    MissingColon = "missing-colon",
    EmptyBlock = "empty-block",
    BadIndent = "bad-indent",
    MixedIndent = "mixed-indent",
    InlineBlock = "inline-block",
    StrayElse = "stray-else",
    StrayBreak = "stray-break",
    UnknownCondition = "unknown-condition",
    TimeInProgram = "time-in-program",
    FaultInProgram = "fault-in-program",
    ExpectationInProgram = "expectation-in-program",
    NameInFront = "name-in-front",
    ThenWrite = "then-write",
    OptionOfTimelines = "option-of-timelines",
    NoRead = "no-read",
    NoWrite = "no-write",
    ImpossibleAnswer = "impossible-answer",
    NeverDenied = "never-denied",
    NeverRuns = "never-runs",
    UnwrittenGoal = "unwritten-goal",
    TooManyWorkers = "too-many-workers",
    TooDeep = "too-deep",
    TooManySteps = "too-many-steps",
    TooManyRenewals = "too-many-renewals",
    NoVersionSent = "no-version-sent",
    ReadNotUsed = "read-not-used",
    FailoverLosesNothing = "failover-loses-nothing",
    RevokeFreesNothing = "revoke-frees-nothing",
    DragChangesNothing = "drag-changes-nothing",
    BlindWrite = "blind-write",
    WatchdogNeverRenews = "watchdog-never-renews",
}

impl Habit {
    /// A habit shares the code of the problem that it explains.
    fn code(&self) -> Code {
        match self {
            Self::NameNeedsQuotes { .. } | Self::KeywordAsWorker => Code::BadName,
            Self::TextNeedsQuotes { .. } => Code::UnknownStatement,
            Self::Mermaid => Code::WrongArrow,
            Self::NoteOnOwnLine | Self::CaptionOnOwnLine => Code::MissingAction,
            Self::EmptyCaption => Code::MissingValue,
            Self::CaptionWithoutEvent | Self::TooManyCaptions { .. } => Code::Leftover,
            Self::Remark { .. }
            | Self::Watchdog { .. }
            | Self::TokenSynonym { .. }
            | Self::NodeList { .. }
            | Self::UnwantedDuration
            | Self::ControlFlow { .. } => Code::UnknownSetting,
            Self::LockWithoutNodes
            | Self::StoreFailover
            | Self::Variable
            | Self::Method
            | Self::Loop
            | Self::ElseIf => Code::UnknownAction,
            Self::NotDraggable | Self::Braces | Self::TwoStatements | Self::EitherWorker => {
                Code::Leftover
            }
            Self::AmbiguousComma { .. } | Self::TimeOfDay { .. } | Self::EndlessTime { .. } => {
                Code::BadDuration
            }
            Self::StoreFirst => Code::WrongQuotes,
        }
    }
}

impl From<Habit> for Problem {
    fn from(habit: Habit) -> Self {
        Self::Habit(habit)
    }
}
