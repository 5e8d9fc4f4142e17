//! A card of the review: its fields in one line, with tabs between them.

use super::{Store, key};

/// The position of a question on the ladder.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Ladder {
    /// The step, from 0.
    pub step: u8,
    /// When it is asked again, in minutes since 1970.
    pub due: u32,
    /// The last answer was wrong, although the learner was certain. Only earlier releases asked that.
    pub sure_and_wrong: bool,
}

/// What is stored about one topic.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoredCard {
    /// When it's due.
    pub ladder: Ladder,
    /// The id of the last question.
    pub last: String,
    /// Whether the reader has been right, and not by a guess, since the last wrong answer.
    pub is_known: bool,
    /// The wrong option that the reader chose last. Up to 841fec2e, it could also be a missed point of an interview.
    pub mistake: Option<String>,
    /// The wrong options since the topic was last known, oldest first. Its belief is named if one of them states it.
    pub picks: Vec<String>,
}

/// What cards and pages call an option of a question.
#[must_use]
pub fn pick_id(question: &str, option: &str) -> String {
    format!("{question}/{option}")
}

/// The question and the option in a [`pick_id`].
#[must_use]
pub fn parts_of_pick(pick: &str) -> Option<(&str, &str)> {
    pick.split_once('/')
}

impl StoredCard {
    pub(crate) fn new(ladder: Ladder) -> Self {
        Self { ladder, last: String::new(), is_known: false, mistake: None, picks: Vec::new() }
    }

    /// Cards of earlier releases end after `last`, `is_known` or `mistake`.
    pub(crate) fn load(store: &impl Store, topic: &str) -> Option<Self> {
        let text = store.load(&key::card(topic))?;
        let mut fields = text.split('\t');
        let due = fields.next()?.parse().ok()?;
        let step = fields.next()?.parse().ok()?;
        let sure_and_wrong = fields.next()? == "1";
        let last = fields.next()?.to_owned();
        // Only knowing takes a card up a step.
        let is_known = fields.next() == Some("1") || step > 0;
        let mistake = fields.next().filter(|field| !field.is_empty()).map(str::to_owned);

        let mut picks: Vec<String> = fields.map(str::to_owned).collect();
        if picks.is_empty()
            && let Some(option) = &mistake
        {
            picks.push(pick_id(&last, option));
        }
        Some(Self { ladder: Ladder { step, due, sure_and_wrong }, last, is_known, mistake, picks })
    }

    pub(crate) fn save(&self, store: &impl Store, topic: &str) -> bool {
        let Ladder { due, step, sure_and_wrong } = self.ladder;
        let text = format!(
            "{due}\t{step}\t{}\t{}\t{}\t{}\t{}",
            u8::from(sure_and_wrong),
            self.last,
            u8::from(self.is_known),
            self.mistake.as_deref().unwrap_or_default(),
            self.picks.join("\t"),
        );
        store.save(&key::card(topic), text.trim_end_matches('\t'))
    }

    pub(crate) fn add_pick(&mut self, question: &str, option: &str) {
        let pick = pick_id(question, option);
        self.picks.retain(|earlier| *earlier != pick);
        self.picks.push(pick);
    }

    /// The questions of the picks that are among `options`, oldest first.
    pub(crate) fn questions_among(&self, options: &[String]) -> Vec<String> {
        let picks = self.picks.iter().filter(|pick| options.contains(pick));
        picks.filter_map(|pick| Some(parts_of_pick(pick)?.0.to_owned())).collect()
    }
}
