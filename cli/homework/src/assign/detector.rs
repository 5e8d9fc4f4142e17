//! What this stage has to know about answers. It tells a header from a student's row, and a class's
//! folder from one student's, by where the answers are.

use crate::read::link;

/// Recognises answers in the exercise's language.
pub trait AnswerDetector {
    /// Whether a text has code, even with errors.
    fn has_code(&self, text: &str) -> bool;

    /// Whether a text has a link, or code that isn't the exercise's own.
    fn has_attempt(&self, text: &str) -> bool;

    /// Whether `--answer` gives this very name, without wildcards.
    fn is_answer_name(&self, name: &str) -> bool;

    /// Whether a cell has a web address, or code of more than one word.
    fn has_link_or_code(&self, cell: &str) -> bool {
        link::has_address(cell) || cell.trim().contains(char::is_whitespace) && self.has_code(cell)
    }
}
