//! What is wrong in lessons, where, and what to do about it, in both languages.

use fencelab::wording::Lang;
use fencelab_lesson::Words;
use std::fmt::{Display, Formatter, Result};

/// One problem.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Problem {
    /// The file and the line, as far as they are known.
    place: String,
    message: Words,
    is_warning: bool,
}

impl Problem {
    /// A problem whose place is added by [`Self::at`].
    pub fn new(message: Words) -> Self {
        message.into()
    }

    /// Something that may not be meant, or that breaks a rule of style. It stops only this project's own lessons.
    pub(crate) fn warning(message: Words) -> Self {
        Self::new(message).warning_if(true)
    }

    pub(crate) fn warning_if(self, is_warning: bool) -> Self {
        Self { is_warning, ..self }
    }

    /// Whether a site can be built in spite of it.
    #[must_use]
    pub fn is_warning(&self) -> bool {
        self.is_warning
    }

    /// Names a file in the message, so that the place can be where that file is asked for.
    pub(crate) fn about(self, name: &str) -> Self {
        let told = |lang| format!("{name}: {}", self.message.in_lang(lang));
        Self::new(Words::of(told))
    }

    /// Puts these words in front of its message.
    pub(crate) fn after(mut self, start: &Words) -> Self {
        self.message = Words::of(|lang| start.to_lang(lang) + self.message.in_lang(lang));
        self
    }

    /// Adds the place, unless it's already known better.
    #[must_use]
    pub fn at(mut self, place: impl Display) -> Self {
        if self.place.is_empty() {
            self.place = place.to_string();
        }
        self
    }

    /// The message in one language, behind its place.
    #[must_use]
    pub fn in_lang(&self, lang: Lang) -> String {
        let kind = match (self.is_warning, lang) {
            (false, _) => "",
            (true, Lang::Zh) => "警告：",
            (true, Lang::En) => "warning: ",
        };
        self.told(&[kind, self.message.in_lang(lang)].concat())
    }

    fn told(&self, message: &str) -> String {
        match self.place.as_str() {
            "" => message.to_owned(),
            place => format!("{place}: {message}"),
        }
    }
}

impl Display for Problem {
    fn fmt(&self, out: &mut Formatter<'_>) -> Result {
        let Words { zh, en } = &self.message;
        let both = if zh.is_empty() { en.clone() } else { format!("{en} / {zh}") };
        out.write_str(&self.told(&both))
    }
}

impl From<Words> for Problem {
    fn from(message: Words) -> Self {
        Self { place: String::new(), message, is_warning: false }
    }
}

impl From<String> for Problem {
    fn from(message: String) -> Self {
        Words::only(Lang::En, &message).into()
    }
}

impl From<Problem> for String {
    fn from(problem: Problem) -> Self {
        problem.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab_lesson::bilingual;

    #[test]
    fn the_first_place_is_the_best_one() {
        let problem = Problem::new(bilingual!(zh: "甲", en: "a")).at("x:1").at("y");
        assert_eq!(problem.to_string(), "x:1: a / 甲");
        assert_eq!(Lang::ALL.map(|lang| problem.in_lang(lang)), ["x:1: 甲", "x:1: a"]);
        assert_eq!(Problem::from("a".to_owned()).to_string(), "a");
    }
}
