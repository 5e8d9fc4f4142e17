//! Turns the paragraphs of Word and HTML into lines of text. A program's indentation has a meaning,
//! so we also record where it comes from formatting, and not from what the student typed.

use std::collections::BTreeSet;

/// Word measures in twips. Its indent button adds 420 or 720, which become two or three spaces.
pub const TWIPS_PER_SPACE: usize = 210;

/// Half an inch.
pub const DEFAULT_TAB_TWIPS: usize = 720;

/// Wider than any page.
const INDENT_TWIPS_MAX: usize = 20_000;

/// What moves a line to the right, apart from its own text.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct LineFormat {
    pub twips: usize,
    /// The styles, list levels and tab stops whose width we don't know.
    pub style: String,
}

#[derive(Default)]
pub struct FormattedLine {
    pub text: String,
    pub format: LineFormat,
    /// Whether a browser would show other spaces or line breaks than the text has.
    pub is_reflowed: bool,
}

/// The lines of a converted document. Plain text has none.
#[derive(Default)]
pub struct Layout {
    pub lines: Vec<FormattedLine>,
}

/// Where the indentation of some lines comes from.
#[derive(PartialEq, Eq, Debug)]
pub enum Indentation {
    Typed,
    Converted,
    /// Which line is deeper depends on widths that we don't know, such as that of a space.
    Estimated,
}

impl Layout {
    /// For a text whose spaces may not be those that the student typed.
    pub fn reflowed(text: &str) -> Self {
        let lines = text.lines().map(|line| FormattedLine {
            text: line.to_owned(),
            format: LineFormat::default(),
            is_reflowed: true,
        });
        Self { lines: lines.collect() }
    }

    /// Beside indented paragraphs, leading tabs become spaces too, so that lines which look aligned are aligned.
    pub fn text(&self, tab_twips: usize) -> String {
        let has_indents = self.lines.iter().any(|line| line.format.twips > 0);
        let mut lines = Vec::new();
        for line in &self.lines {
            let rest =
                if has_indents { line.text.trim_start_matches([' ', '\t']) } else { &line.text };
            let mut twips = line.format.twips;
            for blank in line.text[..line.text.len() - rest.len()].chars() {
                twips +=
                    if blank == '\t' { tab_twips - twips % tab_twips } else { TWIPS_PER_SPACE };
            }
            lines.push(" ".repeat(twips.min(INDENT_TWIPS_MAX) / TWIPS_PER_SPACE) + rest);
        }
        lines.join("\n")
    }

    /// `code` is a part of the text.
    pub fn indentation_of(&self, code: &str) -> Indentation {
        let wanted: BTreeSet<&str> =
            code.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
        let lines: Vec<_> =
            self.lines.iter().filter(|line| wanted.contains(line.text.trim())).collect();
        let has_spaces = lines
            .iter()
            .any(|line| line.text.trim_start_matches('\t').starts_with(char::is_whitespace));
        let has_tabs = lines.iter().any(|line| line.text.trim_start_matches(' ').starts_with('\t'));
        let indents: BTreeSet<usize> = lines.iter().map(|line| line.format.twips).collect();
        let rounded: BTreeSet<usize> =
            indents.iter().map(|twips| twips / TWIPS_PER_SPACE).collect();
        let styles_differ = lines.iter().any(|line| line.format.style != lines[0].format.style);

        if styles_differ
            || rounded.len() < indents.len()
            || has_spaces && (indents.len() > 1 || has_tabs)
        {
            Indentation::Estimated
        } else if lines.iter().any(|line| line.is_reflowed || line.format != LineFormat::default())
        {
            Indentation::Converted
        } else {
            Indentation::Typed
        }
    }
}
