//! What scripts get of a block.

use crate::printed::PrintedQuestion;
use fencelab::wording::Lang;
use fencelab_lesson::question::Question;
use fencelab_quiz::Mistake;
use serde::Serialize;

/// A block with mistakes has no questions.
#[derive(Default, Serialize)]
pub struct Reading {
    questions: Vec<Question<String>>,
    printed: Vec<PrintedQuestion>,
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
        let block = match fencelab_quiz::read(text) {
            Ok(block) => block,
            Err(mistakes) => return Self { mistakes: remarks(&mistakes, lang), ..Self::default() },
        };
        let questions: Vec<_> = block.questions.into_iter().map(|placed| placed.question).collect();
        let printed = (0..questions.len())
            .map(|place| PrintedQuestion::of(&questions, place, lang))
            .collect();
        Self { questions, printed, mistakes: Vec::new(), warnings: remarks(&block.warnings, lang) }
    }
}

fn remarks(found: &[Mistake], lang: Lang) -> Vec<Remark> {
    found
        .iter()
        .map(|mistake| Remark { line: mistake.line, message: mistake.message.to_lang(lang) })
        .collect()
}
