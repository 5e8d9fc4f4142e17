//! Warns about names that differ only in case, width or Unicode form. Clients, rows and tasks need no declaration, so
//! `a` for `A` would silently be a second one.

use super::{error::Diagnostic, name_kind::NameKind, problem::Problem};
use crate::timeline::{
    limits::DIAGNOSTICS_MAX,
    words::{Word, fold, unquoted},
};

/// The names so far, and the warnings about them.
#[derive(Default)]
pub(super) struct Lookalikes {
    names: Vec<Name>,
    pub(super) warnings: Vec<Diagnostic>,
}

struct Name {
    kind: NameKind,
    text: String,
    letters: Vec<u32>,
}

impl Name {
    fn looks_like(&self, other: &Self) -> bool {
        // Clients, locks and stores all start lines, so they can be mistaken for each other.
        let starts_lines = |kind| !matches!(kind, NameKind::Row | NameKind::Task);
        self.letters.len() == other.letters.len()
            && self.letters.iter().zip(&other.letters).all(|(a, b)| is_same(*a, *b))
            && (self.kind == other.kind || starts_lines(self.kind) && starts_lines(other.kind))
    }
}

impl Lookalikes {
    /// Compares a new name with the others. Changing a declaration to an earlier name would be an error, so that
    /// has no fix.
    pub(super) fn add(&mut self, kind: NameKind, word: Word, is_declared: bool) {
        let name = Name { kind, text: word.text.to_owned(), letters: letters(unquoted(word.text)) };
        if self.warnings.len() < DIAGNOSTICS_MAX
            && let Some(earlier) = self.names.iter().find(|earlier| earlier.looks_like(&name))
        {
            let problem = Problem::NameTaken {
                name: earlier.text.as_str().into(),
                kind: earlier.kind.as_text(),
            };
            let fix = (earlier.kind == kind && !is_declared).then(|| earlier.text.clone());
            let warning = Diagnostic::warning(problem, word.line, word.span);
            self.warnings.push(warning.with_fix_if_any(word.span, fix));
        }
        self.names.push(name);
    }
}

/// The sum of a letter's combining accents is kept from this bit on.
const ACCENTS: u32 = 21;

/// One number for each letter with its accents, in lowercase and half-width. Unicode's tables are too large to download
/// with each figure, so this goes by the regular parts of its layout.
fn letters(name: &str) -> Vec<u32> {
    let mut letters: Vec<u32> = Vec::new();
    for c in fold(name).chars().map(u32::from) {
        match (letters.last_mut(), c) {
            (Some(last), 0x300..=0x36F) => *last = last.wrapping_add((c - 0x2FF) << ACCENTS),
            // A voiced kana comes right after its plain one.
            (Some(last), 0x3099..=0x309A) => *last = last.wrapping_add(c - 0x3098),
            // A Korean syllable is computed from its consonant, its vowel and its ending.
            (Some(last @ 0x1100..=0x1112), 0x1161..=0x1175) => {
                *last = 0xAC00 + ((*last - 0x1100) * 21 + c - 0x1161) * 28;
            }
            (Some(last @ 0xAC00..=0xD7A3), 0x11A8..=0x11C2) => *last += c - 0x11A7,
            // Capitals in Latin, Greek and Cyrillic.
            (_, 0xC0..=0xDE | 0x391..=0x3AB | 0x410..=0x42F) => letters.push(c + 32),
            (_, 0x400..=0x40F) => letters.push(c + 80),
            (_, 0x100..=0x137 | 0x14A..=0x177 | 0x1E00..=0x1EFF) => letters.push(c | 1),
            (_, 0x139..=0x148 | 0x179..=0x17E | 0x1CD..=0x1DC) => letters.push(c + c % 2),
            _ => letters.push(c),
        }
    }
    letters
}

/// A letter with combining accents counts as any accented letter of its script. That only matters in a text that
/// mixes both forms.
fn is_same(a: u32, b: u32) -> bool {
    let single = a.min(b);
    let combined = a.max(b);
    let base = combined % (1 << ACCENTS);
    let is_accented = match single {
        0xE0..=0x24F | 0x1E00..=0x1EFF => base < 0x250,
        0x386..=0x390 | 0x3AC..=0x3B0 | 0x3CA..=0x3CE | 0x439 | 0x450..=0x45E => base >= 0x370,
        _ => false,
    };
    a == b || is_accented && base != combined && base != single
}
