//! What scripts get of a block.

use crate::printed::PrintedQuestion;
use fencelab::wording::Lang;
use fencelab_lesson::{Passage, question::Question};
use fencelab_quiz::Mistake;
use serde::Serialize;
use std::collections::BTreeSet;

/// A block with mistakes has no questions.
#[derive(Default, Serialize)]
pub struct Reading {
    questions: Vec<Question<String>>,
    printed: Vec<PrintedQuestion>,
    /// The addresses of all pictures.
    pictures: BTreeSet<String>,
    mistakes: Vec<Remark>,
    warnings: Vec<Remark>,
}

#[derive(Serialize)]
struct Remark {
    line: usize,
    message: String,
}

impl Reading {
    pub fn of(text: &str, lang: Lang) -> Self {
        let block = match fencelab_quiz::read(text, lang) {
            Ok(block) => block,
            Err(mistakes) => return Self { mistakes: remarks(&mistakes, lang), ..Self::default() },
        };
        let warnings = remarks(&[block.unproved(), block.warnings].concat(), lang);
        let questions: Vec<_> = block.questions.into_iter().map(|placed| placed.question).collect();
        let printed = (0..questions.len())
            .map(|place| PrintedQuestion::of(&questions, place, lang))
            .collect();
        let texts = questions.iter().flat_map(|question| &question.formatted);
        let spans = texts.flat_map(|text| &text.passages).flat_map(Passage::spans);
        let pictures = spans.filter_map(|span| span.picture.clone()).collect();
        Self { questions, printed, pictures, mistakes: Vec::new(), warnings }
    }
}

fn remarks(found: &[Mistake], lang: Lang) -> Vec<Remark> {
    found
        .iter()
        .map(|mistake| Remark { line: mistake.line, message: mistake.message.to_lang(lang) })
        .collect()
}
