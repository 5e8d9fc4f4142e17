//! Names the cause of a problem, for what people often write and the language can't mean.
//!
//! [`Problem`] is released and can't get more variants or fields, so it can't carry its cause. Instead, the code that
//! reports a problem fills it from a constant, and [`Cause::of`] compares with the same constant.

use super::token_words::means_token;
use crate::timeline::{
    grammar::{LOCK_FAULTS, Problem, STORE_FAULTS, fault_list},
    words::{UNSUPPORTED, WATCHDOG, find_keyword, fold, has_ambiguous_comma, spells},
};

/// The `arrow` of the problem that stands for a whole Mermaid diagram.
pub(super) const MERMAID_ARROW: &str = "->>";

/// The keyword that a remark needs.
pub(super) const NOTE_KEYWORD: &str = "note";

/// How the setting for a lock's nodes begins, as in `on 5 nodes`.
pub(super) const NODES_PREFIX: &str = "on ";

// What replaces another system's word for a token, depending on its place in the line.
pub(super) const TOKEN_KEYWORD: &str = "token";
pub(super) const TOKEN_SETTING: &str = "tokens";
pub(super) const TOKEN_OPTION: &str = "with token";
pub(super) const TOKEN_CLAIM: &str = "-> token";

const ENDLESS: [&str; 8] = ["forever", "never", "infinite", "inf", "none", "∞", "永久", "永远"];

/// Why a text has a problem. The fields are what the message quotes.
#[derive(Clone, Copy)]
pub(super) enum Cause<'p> {
    /// `Client 1 acquire`
    NameNeedsQuotes { word: &'p str },
    /// `title A late write`
    TextNeedsQuotes { word: &'p str },
    /// `A->>L: acquire`
    Mermaid,
    /// `note "GC"`, with nothing before it.
    NoteOnOwnLine,
    /// `A pause 15s (GC)`
    Remark { word: &'p str },
    /// `A renew every 10s`
    Watchdog { option: &'p str },
    /// `-> epoch=41`
    TokenSynonym { word: &'p str, known: &'p str },
    /// `lock L nodes 5`
    NodeList { word: &'p str },
    /// `L node 1 crash`, for a lock on one server.
    LockWithoutNodes,
    /// `S failover`
    StoreFailover,
    /// `A heal drag`
    NotDraggable,
    /// `A partition for 40s`
    UnwantedDuration,
    /// `A acquire if free`
    ControlFlow { word: &'p str },
    /// `1,500s`
    AmbiguousComma { word: &'p str },
    /// `14:03:20`
    TimeOfDay { word: &'p str },
    /// `A pause forever`
    EndlessTime { word: &'p str },
}

impl<'p> Cause<'p> {
    /// The cause of this problem, if it's a known one.
    pub(super) fn of(problem: &'p Problem) -> Option<Self> {
        match problem {
            Problem::BadDuration { word } => Self::of_bad_time(word),
            Problem::BadName { word } if needs_quotes(word) => Some(Self::NameNeedsQuotes { word }),
            Problem::WrongArrow { arrow } if &**arrow == MERMAID_ARROW => Some(Self::Mermaid),
            Problem::MissingAction { name, known }
                if &**name == NOTE_KEYWORD && known.is_empty() =>
            {
                Some(Self::NoteOnOwnLine)
            }
            Problem::UnknownStatement { word } => Self::of_unknown_statement(word),
            Problem::UnknownAction { word, known } => Self::of_unknown_action(word, known),
            Problem::UnknownSetting { word, known } => Self::of_unknown_setting(word, known),
            Problem::Leftover { text } => Self::of_leftover(text),
            _ => None,
        }
    }

    fn of_bad_time(word: &'p str) -> Option<Self> {
        let plain = fold(word);
        if has_ambiguous_comma(&plain) {
            Some(Self::AmbiguousComma { word })
        } else if plain.contains(':') {
            Some(Self::TimeOfDay { word })
        } else if find_keyword(word, &ENDLESS).is_some() {
            Some(Self::EndlessTime { word })
        } else {
            None
        }
    }

    fn of_unknown_statement(word: &'p str) -> Option<Self> {
        if find_keyword(word, &["title", "ask", NOTE_KEYWORD]).is_some() {
            return Some(Self::TextNeedsQuotes { word });
        }
        find_keyword(word, &UNSUPPORTED).map(|word| Self::ControlFlow { word })
    }

    fn of_unknown_action(word: &str, known: &str) -> Option<Self> {
        let is_failover = find_keyword(word, &["failover", "fail"]).is_some();
        if is_failover && known == fault_list(&STORE_FAULTS) {
            Some(Self::StoreFailover)
        } else if spells(word, "node") && known == fault_list(&LOCK_FAULTS) {
            Some(Self::LockWithoutNodes)
        } else {
            None
        }
    }

    fn of_unknown_setting(word: &'p str, known: &'p str) -> Option<Self> {
        match known {
            NOTE_KEYWORD => Some(Self::Remark { word }),
            TOKEN_KEYWORD | TOKEN_SETTING | TOKEN_OPTION | TOKEN_CLAIM if means_token(word) => {
                Some(Self::TokenSynonym { word, known })
            }
            _ if known.starts_with(WATCHDOG) => Some(Self::Watchdog { option: known }),
            _ if known.starts_with(NODES_PREFIX) => Some(Self::NodeList { word }),
            _ => Self::of_leftover(word),
        }
    }

    fn of_leftover(text: &str) -> Option<Self> {
        if text.split(' ').next() == Some("drag") {
            return Some(Self::NotDraggable);
        }

        let first = text.split_whitespace().next()?;
        match find_keyword(first, &UNSUPPORTED)? {
            "for" => Some(Self::UnwantedDuration),
            word => Some(Self::ControlFlow { word }),
        }
    }
}

/// Whether a name is only wrong for its spaces or signs.
fn needs_quotes(name: &str) -> bool {
    name.starts_with(char::is_alphanumeric)
        && name.contains(|c: char| c == ' ' || c.is_ascii_punctuation() && c != '-' && c != '_')
}
