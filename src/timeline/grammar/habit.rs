//! What people often write and the language can't mean. Their messages are in `diagnostics/habits.rs`.

use super::quote::Quote;
use crate::timeline::words::{UNSUPPORTED, find_keyword, fold, has_ambiguous_comma};

const ENDLESS: [&str; 8] = ["forever", "never", "infinite", "inf", "none", "∞", "永久", "永远"];

/// A habit from prose or from another notation. Naming it helps more than saying which word didn't fit.
#[derive(Clone, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "the fields are what the messages name")]
pub enum Habit {
    /// `Client 1 acquire`
    NameNeedsQuotes { word: Quote },
    /// `title A late write`
    TextNeedsQuotes { word: Quote },
    /// `A->>L: acquire`
    Mermaid,
    /// `note "GC"`, with nothing before it.
    NoteOnOwnLine,
    /// `caption "…"`, with nothing before it.
    CaptionOnOwnLine,
    /// `lock L  caption "…"`
    CaptionWithoutEvent,
    /// `A acquire  caption ""`
    EmptyCaption,
    /// More captions than a picture can number.
    TooManyCaptions { most: usize },
    /// `A pause 15s (GC)`
    Remark { word: Quote },
    /// `A renew every 10s`
    Watchdog { option: String },
    /// `-> epoch=41`
    TokenSynonym { word: Quote, keyword: &'static str },
    /// `lock L nodes 5`
    NodeList { word: Quote },
    /// `L node 1 crash`, for a lock on one server.
    LockWithoutNodes,
    /// `S failover`
    StoreFailover,
    /// `A heal drag`
    NotDraggable,
    /// `A partition for 40s`
    UnwantedDuration,
    /// `A acquire if free`
    ControlFlow { word: &'static str },
    /// `1,500s`
    AmbiguousComma { word: Quote },
    /// `14:03:20`
    TimeOfDay { word: Quote },
    /// `A pause forever`
    EndlessTime { word: Quote },
    /// `if granted {`
    Braces,
    /// `read; release`
    TwoStatements,
    /// `left = read`
    Variable,
    /// `lock.acquire()`
    Method,
    /// `while denied:`
    Loop,
    /// `elif rejected:`
    ElseIf,
    /// `write Stock -1`
    StoreFirst,
    /// `worker A or B:`
    EitherWorker,
    /// `worker A acquire:`
    KeywordAsWorker,
}

impl Habit {
    /// The habit in a word that stands in place of a time.
    pub(super) fn of_bad_time(typed: &str) -> Option<Self> {
        let plain = fold(typed);
        let word = typed.into();
        if has_ambiguous_comma(&plain) {
            Some(Self::AmbiguousComma { word })
        } else if plain.contains(':') {
            Some(Self::TimeOfDay { word })
        } else {
            find_keyword(typed, &ENDLESS).map(|_| Self::EndlessTime { word })
        }
    }

    /// The habit in a word that doesn't belong in a statement.
    pub(super) fn of_stray_word(typed: &str) -> Option<Self> {
        if typed == "drag" {
            return Some(Self::NotDraggable);
        }
        match find_keyword(typed, &UNSUPPORTED)? {
            "for" => Some(Self::UnwantedDuration),
            word => Some(Self::ControlFlow { word }),
        }
    }
}
