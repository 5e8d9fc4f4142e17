//! Renames workers, locks and stores in a text, and finds the names that a reader has changed.

use fencelab::{
    program::Document,
    timeline::{PieceKind, spell_name},
};

/// Pairs of a name and the one that takes its place, each as it's spelled in a text.
pub type Renames = Vec<(String, String)>;

/// The names of `original` that are different in `text`. Names are matched by their order.
pub fn renames(original: &str, text: &str) -> Renames {
    let [before, after] = [original, text].map(|text| Document::parse(text).parsed.timeline.cast);
    let kinds = [
        (before.clients, after.clients),
        (before.locks, after.locks),
        (before.stores, after.stores),
    ];
    let alike = kinds.into_iter().filter(|(before, after)| before.len() == after.len());
    let pairs = alike.flat_map(|(before, after)| before.into_iter().zip(after));
    pairs
        .filter(|(old, new)| old != new)
        .map(|(old, new)| (spell_name(&old), spell_name(&new)))
        .collect()
}

/// The same pairs, the other way round.
pub fn reversed(renames: &Renames) -> Renames {
    renames.iter().map(|(old, new)| (new.clone(), old.clone())).collect()
}

/// The text with these names replaced. Its comments stay as they are.
pub fn renamed(text: &str, renames: &Renames) -> String {
    let document = Document::parse(text);
    let pieces = document.parsed.pieces.iter().map(|piece| {
        let word = piece.span.of(text);
        let is_name = matches!(piece.kind, PieceKind::Word | PieceKind::Quoted);
        let found = renames.iter().find(|(old, _)| is_name && old == word);
        found.map_or(word, |(_, new)| new.as_str())
    });
    pieces.collect()
}

/// The text with one name replaced. `None` if the text already has the new name as a word, or couldn't be read with it.
pub fn try_rename(document: &Document, old: &str, new: &str) -> Option<String> {
    let (text, spelled) = (document.parsed.text(), spell_name(new));
    let is_used = document.parsed.pieces.iter().any(|piece| piece.span.of(text) == spelled);
    if new.is_empty() || (is_used && new != old) {
        return None;
    }
    let text = renamed(text, &vec![(spell_name(old), spelled)]);
    let result = Document::parse(&text);
    let cast = &result.parsed.timeline.cast;
    let has_name =
        [&cast.clients, &cast.locks, &cast.stores].into_iter().flatten().any(|it| it == new);
    (result.is_readable() && has_name).then_some(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_name_replaces_every_use_unless_it_would_change_the_story() {
        let text =
            "lock L  lease 10s\nstore S\nclient A\n0s A acquire\n1s A write \"A\"\n2s B read\n";
        let with = |name| try_rename(&Document::parse(text), "A", name);
        assert_eq!(with("对账机1"), Some(text.replace(" A", " 对账机1")));
        assert_eq!(with("Job 1"), Some(text.replace(" A", " \"Job 1\"")));
        assert_eq!(with("A").as_deref(), Some(text));
        for refused in ["", "B", "S", "a\"b"] {
            assert_eq!(with(refused), None, "{refused}");
        }
    }

    #[test]
    fn names_are_found_and_put_into_another_design() {
        let design =
            "# A case\nstore Stock = \"1\"\n\nworker A, B:\n  write -1\n\nalways Stock >= 0\n";
        let own = design.replace("Stock", "库存").replace("A, B", "\"Job 1\", B");
        let found = renames(design, &own);
        assert_eq!(renamed(design, &found), own);
        assert_eq!(renamed(&own, &reversed(&found)), design);
        assert_eq!(renames(design, &design.replace("A, B", "X, Y, Z")), []);
    }
}
