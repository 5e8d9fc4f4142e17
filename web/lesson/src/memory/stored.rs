//! A card as it's stored: its fields in one line, with tabs between them. web/loader/page/kept.ts reads it, too.

use crate::review::Card;

/// What is stored about one topic.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoredCard {
    /// When it's due.
    pub ladder: Card,
    /// The id of the last question.
    pub last: String,
    /// Whether the reader has been right, and not by a guess, since the last wrong answer.
    pub is_known: bool,
    /// The wrong option that the reader chose last, or the point that an interview answer left out.
    pub mistake: Option<String>,
    /// The wrong options since the topic was last known, oldest first. Its belief is named if one of them states it.
    pub picks: Vec<String>,
}

/// What cards and pages call an option of a question.
#[must_use]
pub fn pick_id(question: &str, option: &str) -> String {
    format!("{question}/{option}")
}

impl StoredCard {
    pub(super) fn new(ladder: Card) -> Self {
        Self { ladder, last: String::new(), is_known: false, mistake: None, picks: Vec::new() }
    }

    /// Cards of earlier releases end after `last`, `is_known` or `mistake`.
    pub(super) fn from_text(text: &str) -> Option<Self> {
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
        Some(Self { ladder: Card { step, due, sure_and_wrong }, last, is_known, mistake, picks })
    }

    pub(super) fn to_text(&self) -> String {
        let Card { due, step, sure_and_wrong } = self.ladder;
        format!(
            "{due}\t{step}\t{}\t{}\t{}\t{}\t{}",
            u8::from(sure_and_wrong),
            self.last,
            u8::from(self.is_known),
            self.mistake.as_deref().unwrap_or_default(),
            self.picks.join("\t"),
        )
        .trim_end_matches('\t')
        .to_owned()
    }

    pub(super) fn add_pick(&mut self, question: &str, option: &str) {
        let pick = pick_id(question, option);
        self.picks.retain(|earlier| *earlier != pick);
        self.picks.push(pick);
    }

    /// The questions of the picks that are among `options`, oldest first.
    pub(super) fn questions_among(&self, options: &[String]) -> Vec<String> {
        let picks = self.picks.iter().filter(|pick| options.contains(pick));
        picks.filter_map(|pick| pick.split('/').next()).map(str::to_owned).collect()
    }
}
