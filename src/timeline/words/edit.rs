//! An edit replaces one span of the text, and keeps every other byte.

use super::span::Span;

/// Replaces a span of the text.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Edit {
    /// The span to replace. An empty span inserts.
    pub span: Span,
    /// The new text.
    pub text: String,
}

impl Edit {
    /// Applies the edit and returns the new text. A span that doesn't fit this text changes
    /// nothing.
    #[must_use]
    pub fn apply(&self, text: &str) -> String {
        let start = self.span.start as usize;
        let end = self.span.end as usize;
        match (text.get(..start), text.get(end..)) {
            (Some(before), Some(after)) if start <= end => [before, &self.text, after].concat(),
            _ => text.to_owned(),
        }
    }
}

/// One edit that makes all of these, which are in text order. `None` if there are none, or if two overlap.
pub(crate) fn merge_edits(text: &str, edits: &[Edit]) -> Option<Edit> {
    let (first, rest) = edits.split_first()?;
    let mut whole = first.clone();
    for edit in rest {
        if edit.span.start < whole.span.end {
            return None;
        }
        whole.text += Span { start: whole.span.end, end: edit.span.start }.of(text);
        whole.text += &edit.text;
        whole.span.end = edit.span.end;
    }
    Some(whole)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_edit_of_another_text_changes_nothing() {
        for (start, end) in [(1, 2), (2, 1), (0, 9)] {
            let edit = Edit { span: Span::new(start, end), text: "x".to_owned() };
            assert_eq!(edit.apply("é"), "é");
        }
    }
}
