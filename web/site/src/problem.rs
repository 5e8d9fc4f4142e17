//! What is wrong in lessons, where, and what to do about it, in both languages.

use fencelab::wording::Lang;
use fencelab_lesson::Words;
use std::{
    fmt::{self, Display, Formatter},
    mem::take,
    path::Path,
};

/// One problem, and those that were found together with it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Problem {
    /// The file and the line, as far as they are known.
    place: String,
    message: Words,
    severity: Severity,
    /// The problems that were found together with this one. The list is flat: their own `later` is empty.
    later: Vec<Problem>,
}

/// What a problem keeps an author from doing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Severity {
    Warning,
    /// Fails a check, but doesn't stop a build.
    Unproved,
    Error,
}

/// Where a problem is.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Location<'a> {
    /// The file or folder.
    pub file: Option<&'a str>,
    /// From 1.
    pub line: Option<u32>,
    /// The question or key in a TOML file, such as `check/late`.
    pub item: Option<&'a str>,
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

    pub(crate) fn warning_if(mut self, is_warning: bool) -> Self {
        let severity = if is_warning { Severity::Warning } else { Severity::Error };
        self.change_each(|problem| problem.severity = severity);
        self
    }

    /// Marks something that lacks a proof, although no run contradicts an answer key. Checks get stricter from release to
    /// release, and a lesson that an earlier one has built has to keep building.
    pub(crate) fn unproved_if(mut self, is_unproved: bool) -> Self {
        if is_unproved {
            self.change_each(|problem| problem.severity = Severity::Unproved);
        }
        self
    }

    /// Adds problems that were found together with this one.
    pub(crate) fn followed_by(mut self, others: impl IntoIterator<Item = Self>) -> Self {
        for other in others.into_iter().flat_map(Self::into_all) {
            // Several questions may use the same broken file.
            let is_same =
                |known: &Self| known.place == other.place && known.message == other.message;
            if !is_same(&self) && !self.later.iter().any(is_same) {
                self.later.push(other);
            }
        }
        self
    }

    /// Fails with all these problems, if there is one.
    pub(crate) fn refuse(problems: impl IntoIterator<Item = Self>) -> Result<(), Self> {
        let mut problems = problems.into_iter();
        match problems.next() {
            Some(first) => Err(first.followed_by(problems)),
            None => Ok(()),
        }
    }

    /// Collects all values or else all problems, where `collect` would stop at the first problem.
    pub(crate) fn gather<T>(
        results: impl IntoIterator<Item = Result<T, Self>>,
    ) -> Result<Vec<T>, Self> {
        let mut problems = Vec::new();
        let values = results.into_iter().filter_map(|result| keep(result, &mut problems)).collect();
        Self::refuse(problems)?;
        Ok(values)
    }

    /// This problem and those that were found together with it, one by one.
    pub fn into_all(mut self) -> impl Iterator<Item = Self> {
        let later = take(&mut self.later);
        [self].into_iter().chain(later)
    }

    fn change_each(&mut self, change: impl Fn(&mut Self)) {
        change(self);
        self.later.iter_mut().for_each(change);
    }

    /// Whether a check passes in spite of it.
    #[must_use]
    pub fn is_warning(&self) -> bool {
        self.severity == Severity::Warning
    }

    /// Whether no site can be built because of it.
    #[must_use]
    pub fn stops_build(&self) -> bool {
        self.severity == Severity::Error
    }

    /// Names a file in the message, so that the place can be where that file is asked for.
    pub(crate) fn about(mut self, name: &str) -> Self {
        self.change_each(|problem| problem.place.clear());
        self.warning_if(false).after(&Words::of(|_| format!("{name}: ")))
    }

    /// Puts these words in front of its message.
    pub(crate) fn after(mut self, start: &Words) -> Self {
        self.change_each(|problem| {
            problem.message = Words::of(|lang| start.to_lang(lang) + problem.message.in_lang(lang));
        });
        self
    }

    /// Adds the place, unless it's already known better.
    #[must_use]
    pub fn at(mut self, place: impl Display) -> Self {
        self.change_each(|problem| {
            if problem.place.is_empty() {
                problem.place = place.to_string();
            }
        });
        self
    }

    /// The parts of its place, which is `FILE`, `FILE:LINE`, or either with ` (ITEM)` behind it.
    #[must_use]
    pub fn location(&self) -> Location<'_> {
        let place = self.place.as_str();
        // A file's name may have brackets too, as in `lessons (1)/en.md`.
        let with_item = place.match_indices(" (").find_map(|(start, opening)| {
            let item = place[start + opening.len()..].strip_suffix(')')?;
            let location = Location::of_line(&place[..start]);
            let is_file = location.line.is_some() || Path::new(location.file?).is_file();
            is_file.then_some(Location { item: Some(item), ..location })
        });
        with_item.unwrap_or_else(|| Location::of_line(place))
    }

    /// The message in one language, without its place.
    #[must_use]
    pub fn message(&self, lang: Lang) -> &str {
        self.message.in_lang(lang)
    }

    /// The message in one language, behind its place. Each later problem has a line of its own.
    #[must_use]
    pub fn in_lang(&self, lang: Lang) -> String {
        let kind = match (self.is_warning(), lang) {
            (false, _) => "",
            (true, Lang::Zh) => "警告：",
            (true, Lang::En) => "warning: ",
        };
        let mut lines = vec![self.told(&[kind, self.message.in_lang(lang)].concat())];
        lines.extend(self.later.iter().map(|problem| problem.in_lang(lang)));
        lines.join("\n")
    }

    fn told(&self, message: &str) -> String {
        match self.place.as_str() {
            "" => message.to_owned(),
            place => format!("{place}: {message}"),
        }
    }
}

/// Returns the value, or adds the problem to the others, so that reading can go on.
pub fn keep<T>(result: Result<T, Problem>, problems: &mut Vec<Problem>) -> Option<T> {
    result.map_err(|problem| problems.push(problem)).ok()
}

impl<'a> Location<'a> {
    fn of_line(place: &'a str) -> Self {
        if let Some((file, line)) = place.rsplit_once(':')
            && let Ok(line) = line.parse()
        {
            return Self { file: Some(file), line: Some(line), item: None };
        }
        Self { file: (!place.is_empty()).then_some(place), line: None, item: None }
    }
}

impl Display for Problem {
    fn fmt(&self, out: &mut Formatter<'_>) -> fmt::Result {
        let Words { zh, en } = &self.message;
        let both = if zh.is_empty() { en.clone() } else { format!("{en} / {zh}") };
        out.write_str(&self.told(&both))?;
        self.later.iter().try_for_each(|problem| write!(out, "\n{problem}"))
    }
}

impl From<Words> for Problem {
    fn from(message: Words) -> Self {
        Self { place: String::new(), message, severity: Severity::Error, later: Vec::new() }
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
