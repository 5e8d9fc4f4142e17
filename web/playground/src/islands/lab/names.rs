//! Renames workers, locks, stores and values in a text, and finds the names that a reader has changed.

use fencelab::{
    program::Document,
    timeline::{Piece, PieceKind, spell_name},
};
use std::collections::BTreeSet;

/// Pairs of a name and the one that takes its place, each as it's spelled in a text.
pub type Renames = Vec<(String, String)>;

/// The names of `original` that are different in `text`. Names are matched by their order.
pub fn renames(original: &str, text: &str) -> Renames {
    let [before, after] =
        [original, text].map(|text| Document::parse(text).parsed().timeline.cast.clone());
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
#[must_use]
pub fn renamed(text: &str, renames: &Renames) -> String {
    let document = Document::parse(text);
    let pieces = document.parsed().pieces.iter().map(|piece| {
        let spelling = spelling(piece, text);
        let found = renames.iter().find(|(old, _)| Some(old) == spelling.as_ref());
        found.map_or(piece.span.of(text), |(_, new)| new.as_str())
    });
    pieces.collect()
}

/// A sentence about a text, with the same names replaced. "A" stays, because it begins English sentences.
pub fn renamed_in_prose(prose: &str, renames: &Renames) -> String {
    let is_in_word = |letter: char| letter.is_ascii_alphanumeric();
    let (mut result, mut rest) = (String::new(), prose);
    while let Some(letter) = rest.chars().next() {
        let found = renames.iter().filter(|(old, _)| old != "A").find_map(|(old, new)| {
            let after = rest.strip_prefix(old.as_str())?;
            // Chinese has no spaces between its words.
            let is_part =
                old.is_ascii() && (result.ends_with(is_in_word) || after.starts_with(is_in_word));
            (!is_part).then_some((new.trim_matches('"'), after))
        });
        let (piece, after) = found.unwrap_or_else(|| rest.split_at(letter.len_utf8()));
        result += piece;
        rest = after;
    }
    result
}

/// A word as it is, or a quoted one in straight quotes. `None` for any other piece.
fn spelling(piece: &Piece, text: &str) -> Option<String> {
    let mut letters = piece.span.of(text).chars();
    match piece.kind {
        PieceKind::Word => Some(letters.as_str().to_owned()),
        PieceKind::Quoted => {
            letters.next();
            letters.next_back();
            Some(format!("\"{}\"", letters.as_str()))
        }
        _ => None,
    }
}

fn spellings(document: &Document) -> impl Iterator<Item = String> {
    let text = document.parsed().text();
    document.parsed().pieces.iter().filter_map(move |piece| spelling(piece, text))
}

/// What a word of the reader's own choice stands for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum NameKind {
    Worker,
    Lock,
    Store,
    /// Anything in quotes that's of no other kind.
    Value,
    Title,
    Question,
    Note,
}

/// A word of a text that the reader may change.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Name {
    pub kind: NameKind,
    /// Without its quotes.
    pub text: String,
}

impl Name {
    fn spelled(&self) -> String {
        match self.kind {
            NameKind::Value | NameKind::Title | NameKind::Question | NameKind::Note => {
                format!("\"{}\"", self.text)
            }
            NameKind::Worker | NameKind::Lock | NameKind::Store => spell_name(&self.text),
        }
    }
}

/// The names that stand in a text, kind by kind. A lock or a store that the text only implies has none.
pub fn names_in(document: &Document) -> Vec<Name> {
    let cast = &document.parsed().timeline.cast;
    let kinds = [
        (NameKind::Worker, &cast.clients),
        (NameKind::Lock, &cast.locks),
        (NameKind::Store, &cast.stores),
    ];
    let named = kinds
        .into_iter()
        .flat_map(|(kind, names)| names.iter().map(move |text| Name { kind, text: text.clone() }));
    let words: Vec<String> = spellings(document).collect();
    let values = words
        .iter()
        .filter_map(|word| word.strip_prefix('"')?.strip_suffix('"'))
        .map(|text| Name { kind: kind_of_quoted(document, text), text: text.to_owned() });
    let mut unlisted: BTreeSet<String> = words.iter().cloned().collect();
    let mut names: Vec<Name> =
        named.chain(values).filter(|name| unlisted.remove(&name.spelled())).collect();
    names.sort_by_key(|name| name.kind);
    names
}

fn kind_of_quoted(document: &Document, text: &str) -> NameKind {
    let figure = document.parsed().figure();
    if figure.title.as_deref() == Some(text) {
        NameKind::Title
    } else if figure.ask.as_deref() == Some(text) {
        NameKind::Question
    } else if figure.notes.iter().any(|note| note.text == text)
        || figure.captions.iter().any(|caption| caption.text == text)
    {
        NameKind::Note
    } else {
        NameKind::Value
    }
}

/// The text with one name replaced. `None` if the text already has the new name, or would tell another story with it.
pub fn try_rename(document: &Document, old: &Name, new: &str) -> Option<String> {
    let new = Name { kind: old.kind, text: new.to_owned() };
    let result = renamed(document.parsed().text(), &vec![(old.spelled(), new.spelled())]);
    let after = Document::parse(&result);
    let expected =
        names_in(document).into_iter().map(|it| if it == *old { new.clone() } else { it });
    let is_same_story = after.is_readable() && expected.eq(names_in(&after));
    let spelled = new.spelled();
    let is_free = new == *old || spellings(document).all(|word| word != spelled);
    (!new.text.is_empty() && is_free && is_same_story).then_some(result)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rename(text: &str, old: &str, kind: NameKind, new: &str) -> Option<String> {
        try_rename(&Document::parse(text), &Name { kind, text: old.to_owned() }, new)
    }

    #[test]
    fn a_new_name_replaces_every_use_unless_it_would_change_the_story() {
        let text =
            "lock L  lease 10s\nstore S\nclient A\n0s A acquire\n1s A write \"A\"\n2s B read\n";
        let with = |name| rename(text, "A", NameKind::Worker, name);
        assert_eq!(with("对账机1"), Some(text.replace(" A", " 对账机1")));
        assert_eq!(with("Job 1"), Some(text.replace(" A", " \"Job 1\"")));
        assert_eq!(with("A").as_deref(), Some(text));
        for refused in ["", "B", "S", "a\"b"] {
            assert_eq!(with(refused), None, "{refused}");
        }
    }

    #[test]
    fn a_value_is_renamed_in_any_quotes_and_never_into_another_value() {
        let text = "store S\n0s A write “old”\n1s B write \"new\"\n2s B write \"old\" # old\n";
        let with = |value| rename(text, "old", NameKind::Value, value);
        let expected =
            "store S\n0s A write \"已退款\"\n1s B write \"new\"\n2s B write \"已退款\" # old\n";
        assert_eq!(with("已退款").as_deref(), Some(expected));
        assert!(with("100").is_some() && with("B").is_some());
        for refused in ["", "new", "a\"b"] {
            assert_eq!(with(refused), None, "{refused}");
        }
    }

    #[test]
    fn each_name_that_stands_in_the_text_is_listed_once() {
        let text = "store S\n0s \"Job 1\" acquire\n1s \"Job 1\" write \"x\"\n2s B write \"x\"\n";
        let names = names_in(&Document::parse(text));
        let names: Vec<_> = names.iter().map(|name| (name.kind, name.text.as_str())).collect();
        let (worker, store, value) = (NameKind::Worker, NameKind::Store, NameKind::Value);
        assert_eq!(names, [(worker, "Job 1"), (worker, "B"), (store, "S"), (value, "x")]);
    }

    #[test]
    fn a_title_a_question_and_a_note_are_no_values() {
        use NameKind::{Note, Question, Store, Title, Value, Worker};
        let text =
            "title \"T\"\nask \"Q\"\nstore S\n0s A write \"x\" note \"N\"\n1s A write \"y\"\n";
        let kinds: Vec<_> = names_in(&Document::parse(text)).iter().map(|name| name.kind).collect();
        assert_eq!(kinds, [Worker, Store, Value, Value, Title, Question, Note]);
        assert_eq!(rename(text, "T", Title, "Mine"), Some(text.replace('T', "Mine")));
    }

    #[test]
    fn a_note_gets_the_new_names_as_whole_words() {
        let renames = [("Db", "\"My db\""), ("A", "Web"), ("B", "乙"), ("次数", "积分")];
        let renames = renames.map(|(old, new)| (old.to_owned(), new.to_owned())).to_vec();
        let note = renamed_in_prose("A pause hits B, But Db记录B的次数。", &renames);
        assert_eq!(note, "A pause hits 乙, But My db记录乙的积分。");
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
