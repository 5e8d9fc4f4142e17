//! Finds the line of a student's text at which the instructor's comment or answer key begins.

use super::prose::is_comment;
use crate::read::headings::{ADDRESSING, FEEDBACK, TEACHERS, has_any, is_teachers_remark, letters};

/// Below one of these labels, the text is the student's again.
const OWN_LABELS: [&str; 4] = ["my answer", "student answer", "学生答案", "我的答案"];

/// As a file's name or a heading, these could be the student's. Below the student's text, they're in doubt.
const OTHER_LABELS: [&str; 7] =
    ["comment", "comments", "评论", "解析", "答案解析", "参考解答", "参考代码"];

/// The place of the first such line that has code below it.
pub fn first_line(lines: &[&str], has_code: impl Fn(&str) -> bool) -> Option<usize> {
    // Students write `Correct answer:` too, so that counts only below other text.
    let top = lines.iter().position(|line| !line.trim().is_empty())?;

    let mut start = 0;
    for section in lines.chunk_by(|_, next| !OWN_LABELS.contains(&&*letters(label(next)))) {
        let found = (start..)
            .zip(section)
            .position(|(number, line)| is_remark_label(line) || number > top && is_key_label(line));
        if let Some(place) = found
            && has_code(&section[place..].join("\n"))
        {
            return Some(start + place);
        }
        start += section.len();
    }
    None
}

/// What's in front of a line's colon, or all of a heading.
pub fn label(line: &str) -> &str {
    line.split([':', '：', '】']).next().unwrap_or_default().trim_start_matches('【').trim()
}

/// An export may have lost its line breaks, so the label may stand anywhere in the line.
fn is_remark_label(line: &str) -> bool {
    let mut before_colons = line.rsplit([':', '：']).skip(1);
    is_teachers_remark(label(line)) || before_colons.any(is_teachers_remark)
}

/// `正确答案：`, `The correct answer is:` or `Instructor's solution:`.
fn is_key_label(line: &str) -> bool {
    let words = letters(label(line));
    let Some((_, rest)) = line.split_once([':', '：', '】']) else {
        return FEEDBACK.contains(&&*words) && !is_comment(line);
    };
    // A cover page has `Instructor: Dr. Lee`, or `指导教师：`.
    let is_by_teacher = has_any(&words, TEACHERS)
        && TEACHERS.iter().any(|teacher| {
            words.starts_with(teacher) || words.ends_with(teacher) && !rest.trim().is_empty()
        })
        && !is_name(rest.trim());
    let is_key = FEEDBACK
        .iter()
        .any(|key| words.trim_end_matches(" is").trim_end_matches(['是', '为']).ends_with(key))
        || OTHER_LABELS.contains(&&*words);
    (is_key && !is_comment(line) || is_by_teacher) && !has_any(&words, ADDRESSING)
}

fn is_name(text: &str) -> bool {
    (2..=3).contains(&text.chars().count())
        || text.contains(char::is_lowercase)
            && text.split_whitespace().all(|word| word.starts_with(char::is_uppercase))
}
