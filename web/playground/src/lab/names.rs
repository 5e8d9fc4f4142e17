//! Keeps the names that the reader has given to a case's workers, locks and stores.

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

#[cfg(test)]
mod tests {
    use super::*;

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
