//! Tests of blocks, most of which change the example of `docs/quiz-blocks.md`.

mod format;
mod kinds;
mod proofs;

use crate::{Mistake, QuizBlock, page::code_blocks};
use fencelab::wording::Lang;
use fencelab_lesson::question::{Claim, Kind, Question};

/// Reads a block as a check does, which fails unless all is proved.
fn read(text: &str) -> Result<QuizBlock, Vec<Mistake>> {
    let block = crate::read(text, Lang::En)?;
    let unproved = block.unproved();
    if unproved.is_empty() { Ok(block) } else { Err(unproved) }
}

/// The manual's quiz, and the lines that add its fix.
fn manual_quiz() -> [String; 2] {
    let examples = code_blocks(include_str!("../../../../docs/quiz-blocks.md"));
    let with = |words| &examples.iter().find(|block| block.text.contains(words)).expect(words).text;
    [code_blocks(with("~~~fencelab-quiz")).remove(0).text, with("```diff").clone()]
}

/// Replaces each piece wherever it stands.
fn changed(text: &str, changes: &[(&str, &str)]) -> String {
    changes.iter().fold(text.to_owned(), |text, (piece, by)| {
        assert!(text.contains(piece), "{piece}");
        text.replace(piece, by)
    })
}

fn claim_with(changes: &[(&str, &str)]) -> String {
    changed(&manual_quiz()[0], changes)
}

fn question(text: &str) -> Question<String> {
    let mut block = read(text).map_err(|mistakes| told(&mistakes)).expect(text);
    assert_eq!(told(&block.warnings), "");
    block.questions.remove(0).question
}

fn claim(text: &str) -> Claim<String> {
    let claim = match question(text).kind {
        Kind::Claim(claim) => Some(claim),
        _ => None,
    };
    claim.expect("a claim")
}

fn told(mistakes: &[Mistake]) -> String {
    assert!(mistakes.iter().all(|mistake| !mistake.message.zh.is_empty()));
    mistakes
        .iter()
        .map(|Mistake { line, message, .. }| format!("{line}: {}\n", message.en))
        .collect()
}

/// Asserts that the block's one mistake says this, in the first line that has `place`.
fn assert_mistake(text: &str, place: &str, words: &str) {
    let found = read(text).expect_err(text);
    let mistakes = told(&found);
    let line = text.lines().position(|line| line.contains(place)).expect(place) + 1;
    let is_there = mistakes.starts_with(&format!("{line}: ")) && mistakes.contains(words);
    assert!(is_there && found.len() == 1, "{line}: {words}\n{mistakes}\n{text}");
}
