//! Formats a program: two spaces for each block, and within a line the spelling and spacing of timelines.

use super::{outline::Indent, parse::parse};
use crate::timeline::words::format_line;

/// Formats the text, and keeps its meaning and its comments. Formatting twice changes nothing more. A program with an
/// error stays as it is, since moving its other lines could change which block that line is in.
#[must_use]
pub fn format(text: &str) -> String {
    let parsed = parse(text);
    if parsed.program.is_none() {
        return text.to_owned();
    }
    let plain = parsed.scene.plain_text();
    let line =
        |(source, &depth)| Line { words: format_line(source), indent: Indent::of(source), depth };
    let lines: Vec<Line> = plain.split('\n').zip(&parsed.depths).map(line).collect();
    let mut out = Vec::new();
    let mut above = 0;
    // Each statement with the comments above it. Those at the end line up with the start of the text.
    for group in lines.split_inclusive(Line::is_code) {
        let Some(code) = group.iter().chain(&lines).find(|line| line.is_code()) else { continue };
        for line in group {
            let depth = if line.words.is_empty() {
                0
            } else if line.indent > code.indent {
                // A comment at the end of a block.
                code.depth.max(above)
            } else {
                code.depth
            };
            out.push("  ".repeat(depth) + &line.words);
        }
        above = code.depth;
    }
    out.join("\n")
}

struct Line {
    words: String,
    indent: Indent,
    depth: usize,
}

impl Line {
    fn is_code(&self) -> bool {
        !self.words.is_empty() && !self.words.starts_with('#')
    }
}
