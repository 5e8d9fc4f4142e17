//! Lists what a fix or a solution changes in a proof. We can't read an author's own `diff`, so they compare the two.

use fencelab::timeline::{PieceKind, parse};
use fencelab_lesson::Words;

/// A sentence, and below it the lines that `after` removes from a timeline or a program, and those that it adds.
pub(super) fn with_changes(sentence: &Words, before: &str, after: &str) -> Words {
    with_diff(sentence, &lines(before, without_comment), &lines(after, without_comment))
}

/// [`with_changes`] for two SQL scripts, whose comments name the workers.
pub(super) fn with_script_changes(sentence: &Words, before: &str, after: &str) -> Words {
    with_diff(sentence, &lines(before, str::trim_end), &lines(after, str::trim_end))
}

fn without_comment(line: &str) -> &str {
    let pieces = parse(line).pieces;
    let comment = pieces.iter().find(|piece| piece.kind == PieceKind::Comment);
    comment.map_or(line, |comment| &line[..comment.span.start as usize])
}

/// The lines that have any code, with single spaces. They keep their indentation, which gives a program its blocks.
fn lines(text: &str, code_of: fn(&str) -> &str) -> Vec<String> {
    let codes = text.lines().map(code_of).filter(|code| !code.trim().is_empty());
    let spaced = codes.map(|code| {
        let indentation = &code[..code.len() - code.trim_start().len()];
        format!("{indentation}{}", Vec::from_iter(code.split_whitespace()).join(" "))
    });
    spaced.collect()
}

/// Lists what is outside the longest common subsequence, so that a line that has only moved shows, too.
fn with_diff(sentence: &Words, before: &[String], after: &[String]) -> Words {
    // `common[old][new]` is that subsequence's length for `before[old..]` and `after[new..]`.
    let mut common = vec![vec![0_usize; after.len() + 1]; before.len() + 1];
    for old in (0..before.len()).rev() {
        for new in (0..after.len()).rev() {
            common[old][new] = if before[old] == after[new] {
                common[old + 1][new + 1] + 1
            } else {
                common[old + 1][new].max(common[old][new + 1])
            };
        }
    }

    let mut diff = String::new();
    let mut old = 0;
    let mut new = 0;
    while old < before.len() || new < after.len() {
        if before.get(old) == after.get(new) {
            old += 1;
            new += 1;
        } else if old < before.len() && common[old + 1][new] == common[old][new] {
            diff += &format!("\n    - {}", before[old]);
            old += 1;
        } else {
            diff += &format!("\n    + {}", after[new]);
            new += 1;
        }
    }
    Words::of(|lang| format!("{}{diff}", sentence.in_lang(lang)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_that_has_moved_or_left_its_block_is_a_change() {
        let changes = |before, after| with_changes(&Words::default(), before, after).en;
        assert_eq!(changes("read\nraise\nwrite", "raise\nread\nwrite"), "\n    - read\n    + read");
        assert_eq!(
            changes("if granted:\n  write", "if granted:\nwrite"),
            "\n    -   write\n    + write"
        );
        assert_eq!(changes("A write \"#1\"", "A  write \"#1\"  # late\n\n"), "");
        assert_eq!(changes("A write \"#1\"", ""), "\n    - A write \"#1\"");
    }
}
