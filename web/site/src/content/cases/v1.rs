//! Reads version 1 of `lab/cases.toml`, in which a case is one timeline.

use super::{Case, Design, Number, Numbers, Unit};
use fencelab::explore::Answer;
use fencelab_lesson::Words;
use serde::Deserialize;

#[derive(Deserialize)]
pub(super) struct File {
    pub(super) cases: Vec<TimelineCase>,
}

#[derive(Deserialize)]
pub(super) struct TimelineCase {
    id: String,
    title: Words,
    note: Words,
    helps: Words,
    /// `{lease}` stands for a number with its unit, and `{lease+1s}` for a time 1 s later.
    timeline: String,
    others: Vec<Other>,
    numbers: Vec<TimelineNumber>,
}

#[derive(Deserialize)]
struct Other {
    numbers: Numbers,
}

#[derive(Deserialize)]
struct TimelineNumber {
    name: String,
    label: Words,
    unit: Option<Unit>,
    default: Option<f64>,
    range: [f64; 2],
    /// The number may be left out. If it isn't, these words stand before it.
    optional: Option<String>,
}

impl TimelineCase {
    /// The timeline as it starts, or with one optional number the other way round.
    fn design(&self, switched: Option<&TimelineNumber>) -> Design {
        let mut pieces = self.timeline.split('{');
        let mut program = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            let converted = piece.split_once('}').and_then(|(place, rest)| {
                let number =
                    self.numbers.iter().find(|it| place.split('+').next() == Some(&it.name))?;
                let words = number.optional.as_deref().unwrap_or_default();
                let unit = if matches!(number.unit, Some(Unit::S)) { "s" } else { "" };
                let is_given =
                    number.default.is_some() != switched.is_some_and(|it| it.name == number.name);
                Some(if is_given {
                    format!("{words}{{{place}}}{unit}{rest}")
                } else {
                    rest.to_owned()
                })
            });
            program += &converted.unwrap_or_else(|| format!("{{{piece}"));
        }
        Design {
            label: switched.map_or(&self.title, |it| &it.label).clone(),
            note: self.helps.clone(),
            program,
            sql: None,
            short_pauses: false,
            fault: None,
            // Version 1 claims no answer, and nothing compares this one.
            answer: Answer::Stopped,
            shows: None,
            others: Vec::new(),
        }
    }
}

impl From<TimelineCase> for Case {
    fn from(case: TimelineCase) -> Self {
        let optional = case.numbers.iter().filter(|it| it.optional.is_some()).map(Some);
        let designs = [None].into_iter().chain(optional).map(|it| case.design(it)).collect();
        let TimelineCase { id, title, note, others, numbers, .. } = case;
        let number = |TimelineNumber { name, label, unit, default, range, .. }| {
            let tried = others.iter().find_map(|it| it.numbers.get(&name).copied());
            Number { name, label, unit, default: default.or(tried).unwrap_or(range[0]), range }
        };
        Self {
            id,
            title,
            note,
            designs,
            numbers: numbers.into_iter().map(number).collect(),
            zh_names: [].into(),
            is_timeline: true,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_released_case_opens_with_its_numbers() {
        let text = include_str!("../../../../../tests/stored/cases/b0b87db.toml");
        let file: File = toml::from_str(text).expect("it can be read");
        let cases: Vec<Case> = file.cases.into_iter().map(Case::from).collect();
        let texts: Vec<_> = cases
            .iter()
            .flat_map(|case| case.designs.iter().map(|it| case.text(it, &Numbers::new())))
            .collect();
        assert!(texts[0].contains("31s  B work 40s then release"), "{}", texts[0]);
        assert!(
            texts[1].contains("31s  B work 40s renewing every 10s then release"),
            "{}",
            texts[1]
        );
        assert!(texts.iter().all(|it| fencelab::timeline::parse(it).is_readable()), "{texts:?}");
    }
}
