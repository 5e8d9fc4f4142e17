//! Finds the line of a student's text at which the instructor's comment or answer key begins.

use super::prose::is_comment;
use crate::read::headings::{FEEDBACK, RESPONSES, TEACHERS, has_any, is_teachers_remark, letters};

/// Below one of these labels, the text is the student's again.
const OWN_LABELS: [&str; 4] = ["my answer", "student answer", "学生答案", "我的答案"];

/// The place of the first such line that has code below it.
pub fn first_line(lines: &[&str], has_code: impl Fn(&str) -> bool) -> Option<usize> {
    // Students write `Correct answer:` too, so that counts only below their own part.
    let first_key = lines.iter().position(|line| is_key_label(line));
    let has_own_part = first_key.is_some_and(|key| {
        let above = lines[..key].join("\n");
        has_any(&above, RESPONSES) || has_code(&above)
    });

    let mut start = 0;
    for section in lines.chunk_by(|_, next| !OWN_LABELS.contains(&&*letters(label(next)))) {
        let found = section.iter().position(|line| {
            is_remark_label(line) || (has_own_part || start > 0) && is_key_label(line)
        });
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
    let label = letters(label(line));
    let label = label.trim_start_matches("the ").trim_end_matches(" is").trim_end_matches('是');
    let author = ["solution", "answer", "答案"].iter().find_map(|word| label.strip_suffix(word));
    let author = author.unwrap_or(label).trim_end_matches([' ', '的']).trim_end_matches(" s");
    let is_known = FEEDBACK.contains(&label)
        || TEACHERS.contains(&author)
        || ["comment", "comments", "评论", "解析", "答案解析"].contains(&label);
    is_known && !is_comment(line)
}
