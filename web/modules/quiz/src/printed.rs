//! What the Markdown plugins show of a question without scripts. Nothing in it tells the answer.

use fencelab::wording::Lang;
use fencelab_lesson::{
    Passage, Span, code_spans,
    question::{Choice, Kind, Question},
};
use fencelab_playground::quiz::{title, untold, verdict, words};
use serde::Serialize;

#[derive(Serialize)]
pub struct PrintedQuestion {
    title: String,
    /// With a claim's listing, or the timeline and what else decides the answer.
    stem: Vec<Passage>,
    /// The colleague's words, if it's a claim.
    says: Vec<Passage>,
    has_boxes: bool,
    options: Vec<PrintedOption>,
}

#[derive(Serialize)]
struct PrintedOption {
    /// Empty unless the question is a claim.
    verdict: &'static str,
    text: Vec<Passage>,
}

impl PrintedQuestion {
    pub fn of(questions: &[Question<String>], place: usize, lang: Lang) -> Self {
        let question = &questions[place];
        let claim = match &question.kind {
            Kind::Claim(claim) => Some(claim),
            Kind::Choose(_) | Kind::Change(_) | Kind::Order(_) => None,
        };
        let option = |choice: &Choice<String>| PrintedOption {
            verdict: claim
                .and_then(|claim| claim.option(choice))
                .map_or("", |own| verdict(own.agrees, lang)),
            text: passages(question, &choice.text),
        };

        let mut stem = passages(question, &question.stem);
        stem.extend(facts(question, lang));
        Self {
            title: title(questions, place, lang),
            stem,
            says: claim.map(|claim| passages(question, &claim.says)).unwrap_or_default(),
            has_boxes: question.has_several_answers(),
            options: question.choices().into_iter().map(option).collect(),
        }
    }
}

/// What the live question shows between its text and its options.
fn facts(question: &Question<String>, lang: Lang) -> Vec<Passage> {
    let mut facts = Vec::new();
    match &question.kind {
        Kind::Claim(claim) if !claim.code.is_empty() => {
            facts.push(Passage::Listing { code: claim.code.clone() });
        }
        Kind::Choose(choose) => facts.extend(passages(question, &choose.facts)),
        Kind::Change(change) => {
            let goals = change.goals(&change.timeline, lang).into_iter();
            facts.extend(goals.map(|goal| Passage::ListItem {
                marker: words(lang).goal.to_owned(),
                spans: vec![Span { text: goal.text, ..Span::default() }],
            }));
        }
        Kind::Claim(_) | Kind::Order(_) => {}
    }
    facts.extend(question.timeline().map(|text| Passage::Listing { code: untold(text) }));
    if question.has_several_answers() {
        facts.extend(passages(question, words(lang).tick_all));
    }
    facts
}

fn passages(question: &Question<String>, plain: &str) -> Vec<Passage> {
    if let Some(formatted) = question.format_of(plain) {
        return formatted.to_vec();
    }
    if plain.is_empty() {
        return Vec::new();
    }
    let spans = code_spans(plain).map(|(text, is_code)| Span {
        text: text.to_owned(),
        is_code,
        ..Span::default()
    });
    vec![Passage::Paragraph { spans: spans.collect() }]
}
