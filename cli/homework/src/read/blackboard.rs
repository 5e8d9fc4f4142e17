//! Reads the `.txt` file that Blackboard adds to each attempt. A typed answer is in there, between
//! the student's name and their comments.

/// Name, assignment and date. The grade and other lines may follow.
const HEADER_LINES_MIN: usize = 3;

const NO_ANSWER: &str = "There is no student submission text data for this assignment.";

pub struct Receipt {
    /// `Ana Ruiz (aruiz)`
    pub sender: String,
    /// HTML, or plain text. Empty if the student has only attached files.
    pub answer: String,
}

/// `None` for any other text.
pub fn read(text: &str) -> Option<Receipt> {
    let (header, rest) = text.split_once("\n\nSubmission Field:\n")?;
    let sender = header.lines().next()?.strip_prefix("Name: ")?;
    if header.lines().count() < HEADER_LINES_MIN {
        return None;
    }
    let (answer, _) = rest.rsplit_once("\nComments:\n")?;
    let answer = if answer.trim() == NO_ANSWER { "" } else { answer.trim_end() };
    Some(Receipt { sender: sender.to_owned(), answer: answer.to_owned() })
}
