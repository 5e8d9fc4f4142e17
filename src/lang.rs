//! The two interface languages, and macros that write a sentence in both at once.

use crate::UnknownWord;
use std::str::FromStr;

/// A language of the interface.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "lowercase"))]
pub enum Lang {
    /// Chinese (simplified).
    Zh,
    /// English.
    En,
}

impl Lang {
    /// Both languages.
    pub const ALL: [Self; 2] = [Self::Zh, Self::En];

    /// The language to use when this one is requested: itself, unless only the other one is
    /// compiled in.
    #[must_use]
    #[inline]
    #[doc(hidden)]
    pub fn spoken(self) -> Self {
        match (cfg!(feature = "zh"), cfg!(feature = "en")) {
            (true, false) => Self::Zh,
            (false, true) => Self::En,
            _ => self,
        }
    }

    /// `zh` or `en`.
    #[must_use]
    pub fn as_tag(self) -> &'static str {
        match self {
            Self::Zh => "zh",
            Self::En => "en",
        }
    }
}

/// Parses a language tag by its first part: `zh-CN` and `zh_CN.UTF-8` are Chinese.
impl FromStr for Lang {
    type Err = UnknownWord;

    fn from_str(tag: &str) -> Result<Self, UnknownWord> {
        let first = tag.split(['-', '_', '.']).next().unwrap_or_default();
        let found = Self::ALL.into_iter().find(|lang| first.eq_ignore_ascii_case(lang.as_tag()));
        found.ok_or(UnknownWord { known: &["zh", "en"] })
    }
}

/// Formats a sentence in one of the two languages: `say!(lang, zh: "…{x}…", en: "…{x}…")`. Exported for
/// Fencelab's other crates.
#[doc(hidden)]
#[macro_export]
macro_rules! say {
    ($lang:expr, zh: $zh:literal, en: $en:literal $(,)?) => {
        match $lang.spoken() {
            $crate::wording::Lang::Zh => format!($zh),
            $crate::wording::Lang::En => format!($en),
        }
    };
}
pub(crate) use say;

/// Picks a fixed text in one of the two languages: `pick!(lang, zh: "…", en: "…")`. Exported for
/// Fencelab's other crates.
#[doc(hidden)]
#[macro_export]
macro_rules! pick {
    ($lang:expr, zh: $zh:literal, en: $en:literal $(,)?) => {
        match $lang.spoken() {
            $crate::wording::Lang::Zh => $zh,
            $crate::wording::Lang::En => $en,
        }
    };
}
pub(crate) use pick;
