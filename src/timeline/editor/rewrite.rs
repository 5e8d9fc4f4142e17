//! Changes one time or setting in a text, and keeps every other byte.

use crate::{
    ids::StoreId,
    store::Policy,
    time::Ms,
    timeline::{
        grammar::Parsed,
        words::{Edit, Piece, PieceKind, Span},
    },
};

/// Changes a timestamp or duration in place. It keeps its unit if the new number is whole in that
/// unit (`30s` becomes `5s`), and takes the shortest form otherwise.
#[must_use]
pub fn set_time(text: &str, span: Span, to: Ms) -> Edit {
    let unit = span.of(text).trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
    let scale = match unit {
        "ms" => Some(1),
        "m" => Some(60_000),
        "h" => Some(3_600_000),
        _ => None,
    };
    let whole = scale.filter(|scale| to.0.is_multiple_of(*scale));
    let text = whole.map_or_else(|| to.to_string(), |scale| format!("{}{unit}", to.0 / scale));
    Edit { span, text }
}

/// Changes the policy of a store, adding `accepts` if its line has none. `None` if the store
/// doesn't exist or its line couldn't be parsed.
#[must_use]
pub fn set_policy(parsed: &Parsed, store: StoreId, policy: Policy) -> Option<Edit> {
    let spec = parsed.timeline.stores.get(store.index())?;
    let span = spec.policy.span;
    if span != Span::default() {
        return Some(Edit { span, text: policy.as_text().to_owned() });
    }
    if parsed.has_error(spec.line) {
        return None;
    }
    Some(append_to_line(parsed, spec.line, &format!("accepts {}", policy.as_text())))
}

/// Appends words to a line, before its comment.
pub(crate) fn append_to_line(parsed: &Parsed, line: u32, words: &str) -> Edit {
    let whole = parsed.whole_line(line);
    let means_nothing = [PieceKind::Space, PieceKind::Comment, PieceKind::Newline];
    let says = |piece: &&Piece| {
        (whole.start..whole.end).contains(&piece.span.start) && !means_nothing.contains(&piece.kind)
    };
    let end = parsed.pieces.iter().rfind(says).map_or(whole.start, |last| last.span.end);
    Edit { span: Span { start: end, end }, text: format!("  {words}") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::timeline::diagnostics::parse;

    fn after(text: &str, number: &str, to: u32) -> String {
        let start = text.find(number).expect("the number is in the text");
        set_time(text, Span::new(start, start + number.len()), Ms(to)).apply(text)
    }

    #[test]
    fn a_number_keeps_its_unit_where_it_can() {
        assert_eq!(after("A pause 30s  # gc", "30s", 5_000), "A pause 5s  # gc");
        assert_eq!(after("A pause 1500ms", "1500ms", 900), "A pause 900ms");
        assert_eq!(after("A pause 1500ms", "1500ms", 2_000), "A pause 2000ms");
        assert_eq!(after("A pause 2m", "2m", 60_000), "A pause 1m");
        assert_eq!(after("A pause 2m", "2m", 61_500), "A pause 61.5s");
        assert_eq!(after("A pause 2m", "2m", 0), "A pause 0m");
    }

    #[test]
    fn a_policy_is_changed_where_it_stands() {
        let after = |text: &str| {
            let edit = set_policy(&parse(text), StoreId(0), Policy::Holder)?;
            Some(edit.apply(text))
        };
        let changed = "store S  accepts token = holder  # x".to_owned();
        assert_eq!(after("store S  accepts any  # x"), Some(changed));
        let added = "store S  gap 2s  accepts token = holder  # x".to_owned();
        assert_eq!(after("store S  gap 2s  # x"), Some(added));
        assert_eq!(after("store S"), Some("store S  accepts token = holder".to_owned()));
        assert_eq!(after("store S  accepts nothing"), None);
        assert_eq!(after("lock L"), None);
    }
}
