//! Texts in both languages, or in one.

use fencelab::wording::Lang;
use serde::Serialize;

/// A text in both languages, or in one.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct Words {
    /// In Chinese.
    pub zh: String,
    /// In English.
    pub en: String,
}

/// Formats a sentence in both languages, as [`Words`]: `bilingual!(zh: "…{x}…", en: "…{x}…")`.
#[macro_export]
macro_rules! bilingual {
    (zh: $zh:literal, en: $en:literal $(,)?) => {
        $crate::Words { zh: format!($zh), en: format!($en) }
    };
}

impl Words {
    /// What a function says in each language.
    pub fn of(say: impl Fn(Lang) -> String) -> Self {
        Self { zh: say(Lang::Zh), en: say(Lang::En) }
    }

    /// A text that is only there in this language.
    #[must_use]
    pub fn only(lang: Lang, text: &str) -> Self {
        Self::of(|own| if own == lang { text.to_owned() } else { String::new() })
    }

    /// A text that is the same in both languages, such as a timeline.
    #[must_use]
    pub fn alike(text: &str) -> Self {
        Self::of(|_| text.to_owned())
    }

    /// In this language or, if it isn't there, in the other one.
    #[must_use]
    pub fn in_lang(&self, lang: Lang) -> &str {
        let [own, other] = match lang {
            Lang::Zh => [&self.zh, &self.en],
            Lang::En => [&self.en, &self.zh],
        };
        if own.is_empty() { other } else { own }
    }

    /// [`Self::in_lang`], as a text of its own.
    #[must_use]
    pub fn to_lang(&self, lang: Lang) -> String {
        self.in_lang(lang).to_owned()
    }

    /// The first of these languages that it lacks. Where there's only one, a text doesn't have to say its language.
    #[must_use]
    pub fn missing(&self, langs: &[Lang]) -> Option<Lang> {
        let is_missing = |lang: &Lang| match (langs, lang) {
            ([_], _) => self.in_lang(*lang).trim().is_empty(),
            (_, Lang::Zh) => self.zh.trim().is_empty(),
            (_, Lang::En) => self.en.trim().is_empty(),
        };
        langs.iter().copied().find(is_missing)
    }
}

/// The parts of a text, and whether each is code: what stands between two backticks.
pub fn code_spans(mut text: &str) -> impl Iterator<Item = (&str, bool)> {
    std::iter::from_fn(move || {
        let pair =
            text.split_once('`').and_then(|(before, rest)| Some((before, rest.split_once('`')?)));
        let (part, rest) = match pair {
            Some(("", (code, rest))) => ((code, true), rest),
            Some((before, _)) => ((before, false), &text[before.len()..]),
            None if text.is_empty() => return None,
            None => ((text, false), ""),
        };
        text = rest;
        Some(part)
    })
}

/// As lessons have it: `"…"`, or `{ zh = "…", en = "…" }`. A plain text is read as English, so use [`Words::in_lang`].
mod read {
    use super::{Lang, Words};
    use serde::{
        Deserialize, Deserializer,
        de::{Error, MapAccess, Visitor, value::MapAccessDeserializer},
    };
    use std::fmt::{Formatter, Result as Written};

    #[derive(Default, Deserialize)]
    #[serde(default, deny_unknown_fields)]
    struct Both {
        zh: String,
        en: String,
    }

    struct Text;

    impl<'de> Visitor<'de> for Text {
        type Value = Words;

        fn expecting(&self, out: &mut Formatter<'_>) -> Written {
            out.write_str("a text, or { zh = \"…\", en = \"…\" }")
        }

        fn visit_str<E: Error>(self, text: &str) -> Result<Words, E> {
            Ok(Words::only(Lang::En, text))
        }

        fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Words, A::Error> {
            let Both { zh, en } = Both::deserialize(MapAccessDeserializer::new(map))?;
            Ok(Words { zh, en })
        }
    }

    impl<'de> Deserialize<'de> for Words {
        fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
            from.deserialize_any(Text)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn code_stands_between_two_backticks() {
        let parts: Vec<_> = code_spans("`a` b `c``d` e`f").collect();
        assert_eq!(parts, [("a", true), (" b ", false), ("c", true), ("d", true), (" e`f", false)]);
    }

    #[test]
    fn a_text_in_one_language_is_enough_where_there_is_one() {
        let plain = Words::only(Lang::En, "a");
        assert_eq!(Lang::ALL.map(|lang| plain.in_lang(lang)), ["a", "a"]);
        assert_eq!(plain.missing(&[Lang::Zh]), None, "it doesn't say its language");
        assert_eq!(plain.missing(&Lang::ALL), Some(Lang::Zh));
        let both = Words { zh: "b".to_owned(), ..plain };
        assert_eq!(Lang::ALL.map(|lang| both.in_lang(lang)), ["b", "a"]);
        assert_eq!(both.missing(&Lang::ALL), None);
        assert_eq!(Words::default().missing(&[Lang::En]), Some(Lang::En));
    }
}
