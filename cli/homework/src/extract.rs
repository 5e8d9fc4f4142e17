//! Stage 3: which text is the answer. Takes the code out of each file, cell or link.

pub mod answer_flag;
pub mod candidate;
mod feedback;
mod program;
mod prose;
pub mod reading;
pub mod snippet;
pub mod sql;
pub mod sql_extras;
pub mod starter_code;

use crate::{
    assign::{Class, detector::AnswerDetector},
    read::link,
};
use answer_flag::AnswerFlag;
use candidate::Candidate;
use fencelab::wording::Lang;
use starter_code::StarterCode;

/// What may be each student's answer.
pub struct Answers<'c> {
    pub class: &'c Class,
    /// For each of the class's submissions.
    pub candidates: Vec<Vec<Candidate<'c>>>,
    /// For each replaced attempt, in the order of the submissions.
    pub replaced: Vec<Vec<Candidate<'c>>>,
    pub extractor: &'c Extractor<'c>,
}

/// Finds the answers to one exercise.
pub struct Extractor<'e> {
    pub starter: StarterCode<'e>,
    pub flag: AnswerFlag,
    pub lang: Lang,
}

impl Extractor<'_> {
    /// # Errors
    /// Says that `--answer` names nothing.
    pub fn answers<'c>(&'c self, class: &'c Class) -> Result<Answers<'c>, String> {
        self.flag.check(&class.submissions, self.lang)?;
        let candidates =
            candidate::candidates(&class.submissions, &self.flag, self.starter, self.lang);
        let attempts = class.submissions.iter().flat_map(|submission| &submission.replaced);
        let replaced = candidate::candidates(attempts, &self.flag, self.starter, self.lang);
        Ok(Answers { class, candidates, replaced, extractor: self })
    }
}

impl AnswerDetector for Extractor<'_> {
    fn has_code(&self, text: &str) -> bool {
        !reading::snippets(text, self.starter).is_empty()
    }

    fn has_attempt(&self, text: &str) -> bool {
        if link::find(text).next().is_some() {
            return true;
        }
        let snippets = reading::snippets(text, self.starter);
        snippets.iter().any(|snippet| !self.starter.is_same(&snippet.code))
    }

    fn is_answer_name(&self, name: &str) -> bool {
        self.flag.spells_out(name)
    }
}
