//! Reads a whole block.

use crate::{
    beliefs::misspelt,
    draft::{Draft, sections},
    limits::{BYTES_MAX, QUESTIONS_MAX},
    markdown::{self, Node, typed::cleaned},
    mistake::{Mistake, MistakeKind},
    proof::Prover,
    question::{PlacedQuestion, question},
};
use fencelab::wording::Lang;
use fencelab_lesson::{bilingual, question::all_right};

/// A block that readers can be shown.
#[derive(Clone, Debug)]
pub struct QuizBlock {
    /// In their order.
    pub questions: Vec<PlacedQuestion>,
    /// What its author may not have meant.
    pub warnings: Vec<Mistake>,
}

impl QuizBlock {
    /// Why some keys or fixes aren't proved. That fails a check, while a build only warns of it.
    #[must_use]
    pub fn unproved(&self) -> Vec<Mistake> {
        self.questions.iter().flat_map(|placed| placed.unproved.clone()).collect()
    }
}

/// Reads the text between the fences of a `fencelab-quiz` block, and runs its proofs. What we add to its questions, such
/// as the labels of buttons, is in `lang`.
///
/// # Errors
/// The first mistake of each question, unless they're all [unproved](QuizBlock::unproved) ones.
pub fn read(text: &str, lang: Lang) -> Result<QuizBlock, Vec<Mistake>> {
    let mut block = read_for_lesson(text, lang)?;
    for placed in &mut block.questions {
        let line = placed.option_lines.first().copied().unwrap_or(placed.line);
        let unproved = |message| Mistake { line, message, kind: MistakeKind::Unproved };
        placed.unproved.extend(all_right(&placed.question).map(unproved));
    }

    let mistakes: Vec<_> = block.questions.iter().filter_map(misspelt_belief).collect();
    if mistakes.is_empty() { Ok(block) } else { Err(mistakes) }
}

/// [`read`] without a look at the beliefs' ids, or at whether every option is right. A lesson checks both for all its
/// questions.
///
/// # Errors
/// As [`read`]. A proof that can't be parsed gives all its errors.
pub fn read_for_lesson(text: &str, lang: Lang) -> Result<QuizBlock, Vec<Mistake>> {
    let mut warnings = Vec::new();
    let sections = checked_sections(text, &mut warnings).map_err(|mistake| vec![mistake])?;

    let mut prover = Prover::for_block();
    let mut questions = Vec::new();
    let mut mistakes = Vec::new();
    for (number, nodes) in (1..).zip(sections) {
        let read = Draft::read(nodes, &mut warnings)
            .map_err(Vec::from)
            .and_then(|draft| question(draft, number, lang, &mut prover));
        match read.and_then(|placed| Ok(with_unique_id(placed, &questions)?)) {
            Ok(placed) => {
                mistakes.extend_from_slice(&placed.unproved);
                questions.push(placed);
            }
            Err(found) => mistakes.extend(found),
        }
        if prover.has_hit_limit {
            break;
        }
    }
    if mistakes.iter().any(|mistake| mistake.kind.stops_build()) {
        return Err(mistakes);
    }
    Ok(QuizBlock { questions, warnings })
}

/// The nodes of each question, if the block is within its limits.
fn checked_sections(text: &str, warnings: &mut Vec<Mistake>) -> Result<Vec<Vec<Node>>, Mistake> {
    if text.len() > BYTES_MAX {
        return Err(Mistake::new(
            1,
            bilingual!(
                zh: "一个代码块最多{BYTES_MAX}字节：请拆成几个",
                en: "a block can have at most {BYTES_MAX} bytes: split it",
            ),
        ));
    }
    let sections = sections(markdown::parse(&cleaned(text), warnings)?);
    if sections.is_empty() {
        return Err(Mistake::new(1, bilingual!(zh: "这个测验是空的", en: "this quiz is empty")));
    }
    if let Some(nodes) = sections.get(QUESTIONS_MAX) {
        return Err(Mistake::new(
            nodes[0].line,
            bilingual!(
                zh: "一个代码块最多{QUESTIONS_MAX}道题：请拆成几个",
                en: "a block can have at most {QUESTIONS_MAX} questions: split it",
            ),
        ));
    }
    Ok(sections)
}

fn with_unique_id(
    placed: PlacedQuestion,
    earlier: &[PlacedQuestion],
) -> Result<PlacedQuestion, Mistake> {
    let id = &placed.question.id;
    if earlier.iter().all(|other| other.question.id != *id) {
        return Ok(placed);
    }
    Err(Mistake::new(
        placed.line,
        bilingual!(
            zh: "已经有一道题的id是`{id}`：请在标题后面用`{{#…}}`换一个",
            en: "another question has the id `{id}`: choose one of its own with `{{#…}}` after the heading",
        ),
    ))
}

fn misspelt_belief(placed: &PlacedQuestion) -> Option<Mistake> {
    let mut options = placed.question.choices().into_iter().zip(&placed.option_lines);
    options.find_map(|(choice, line)| {
        let id = choice.belief.as_ref()?;
        let known = misspelt(id)?;
        Some(Mistake::new(
            *line,
            bilingual!(
                zh: "没有叫`{id}`的误区，是不是`{known}`？",
                en: "there is no belief `{id}`. Do you mean `{known}`?",
            ),
        ))
    })
}
