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
        self.map(|words| words.to_lang(lang))
    }

    /// All its texts.
    #[must_use]
    pub fn words(&self) -> Vec<&Words> {
        let mut all = Vec::new();
        self.map(|words| all.push(words));
        all
    }

    fn map<'a, New>(&'a self, mut convert: impl FnMut(&'a Words) -> New) -> Interview<New> {
        let points = self.points.iter().map(|point| Point {
            id: point.id.clone(),
            text: convert(&point.text),
            misconception: point.misconception.clone(),
            follow_up: convert(&point.follow_up),
            follow_up_answer: convert(&point.follow_up_answer),
            added_later: point.added_later,
        });
        Interview {
            points: points.collect(),
            question: convert(&self.question),
            answer: convert(&self.answer),
        }
    }
}
