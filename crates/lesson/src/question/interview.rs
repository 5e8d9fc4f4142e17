//! An interview question: the reader answers in their own words, and then ticks off the points that they made.

use crate::text::Words;
use fencelab::wording::Lang;
use serde::{Deserialize, Serialize};

/// An interview question. Its texts are [`Words`] in a lesson, and strings in a page.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Interview<Text> {
    /// What the interviewer asks.
    pub question: Text,
    /// An answer that makes all points.
    pub answer: Text,
    /// What a good answer has.
    pub points: Vec<Point<Text>>,
}

/// Something that a good answer has.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Point<Text> {
    /// Its name in storage.
    pub id: String,
    /// The point, in a sentence.
    pub text: Text,
    /// The review card that comes back if the point is missed.
    pub misconception: String,
    /// What the interviewer asks if the point is missed.
    pub follow_up: Text,
    /// The answer to that.
    pub follow_up_answer: Text,
    /// Whether the interview was published without this point. An answer that made all other points then stays complete.
    #[serde(default)]
    pub added_later: bool,
}

impl Interview<Words> {
    /// Its texts in one language.
    #[must_use]
    pub fn in_lang(&self, lang: Lang) -> Interview<String> {
        let text = |words: &Words| words.to_lang(lang);
        let points = self.points.iter().map(|point| Point {
            id: point.id.clone(),
            text: text(&point.text),
            misconception: point.misconception.clone(),
            follow_up: text(&point.follow_up),
            follow_up_answer: text(&point.follow_up_answer),
            added_later: point.added_later,
        });
        Interview {
            question: text(&self.question),
            answer: text(&self.answer),
            points: points.collect(),
        }
    }

    /// All its texts.
    pub fn words(&self) -> impl Iterator<Item = &Words> {
        let points = self.points.iter();
        let points =
            points.flat_map(|point| [&point.text, &point.follow_up, &point.follow_up_answer]);
        [&self.question, &self.answer].into_iter().chain(points)
    }
}
