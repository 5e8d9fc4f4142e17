//! Warns about names that differ only in case, width or Unicode form, or by a slip. Clients, rows and tasks need no
//! declaration, so `a` for `A`, or `wroker1` for `worker1`, would silently be a second one.

use super::{error::Diagnostic, name_kind::NameKind, problem::Problem};
use crate::{
    ids::ClientId,
    timeline::{
        ast::{Action, AskKind, Line, Misspelling, Statement},
        limits::DIAGNOSTICS_MAX,
        words::{NameParts, Span, Word, fold, unquoted},
    },
};

/// The names so far.
#[derive(Default)]
pub(super) struct Lookalikes {
    names: Vec<Name>,
}

struct Name {
    kind: NameKind,
    /// Its id among the names of its kind.
    id: u32,
    text: String,
    /// Where it stands first.
    line: u32,
    span: Span,
    letters: Vec<u32>,
    parts: NameParts,
    uses: usize,
    is_declared: bool,
    /// It's a client that sends a request or does a job, and isn't only paused, crashed or cut off.
    acts: bool,
    acquires: bool,
}

impl Name {
    fn looks_like(&self, other: &Self) -> bool {
        // Clients, locks and stores all start lines, so they can be mistaken for each other.
        let starts_lines = |kind| !matches!(kind, NameKind::Row | NameKind::Task);
        self.letters.len() == other.letters.len()
            && self.letters.iter().zip(&other.letters).all(|(a, b)| is_same(*a, *b))
            && (self.kind == other.kind || starts_lines(self.kind) && starts_lines(other.kind))
    }

    /// Whether the author may have meant one name for both. Two that each ask for a lock are two clients.
    fn may_be(&self, other: &Self) -> bool {
        let is_deliberate = |name: &Self| name.is_declared || name.acquires;
        self.kind == other.kind && !(is_deliberate(self) && is_deliberate(other))
    }

    /// A client that does nothing itself has no effect on the story, so any name near it was probably meant.
    fn is_slip_of(&self, other: &Self) -> bool {
        let has_one_idle = self.is_idle() != other.is_idle();
        self.may_be(other)
            && (self.parts.is_slip_of(&other.parts)
                || has_one_idle && self.parts.is_near(&other.parts))
    }

    fn is_idle(&self) -> bool {
        self.kind == NameKind::Client && !self.acts && !self.is_declared
    }

    fn warning(&self, problem: Problem) -> Diagnostic {
        Diagnostic::new(problem, self.line, self.span).into_warning()
    }

    fn in_place_of(&self, meant: &Self) -> Misspelling {
        Misspelling { typed: self.text.clone(), meant: meant.text.clone() }
    }
}

impl Lookalikes {
    /// Adds a new name.
    pub(super) fn add(&mut self, kind: NameKind, id: u32, word: Word, is_declared: bool) {
        self.names.push(Name {
            kind,
            id,
            text: word.text.to_owned(),
            line: word.line,
            span: word.span,
            letters: letters(unquoted(word.text)),
            parts: NameParts::of(unquoted(word.text)),
            uses: 1,
            is_declared,
            acts: false,
            acquires: false,
        });
    }

    /// Counts another use of a name.
    pub(super) fn count_use(&mut self, kind: NameKind, id: u32) {
        if let Some(name) = self.find(kind, id) {
            name.uses += 1;
        }
    }

    /// The line and the span of a client's declaration, or else of its first use.
    pub(super) fn first_mention(&self, client: ClientId) -> Option<(u32, Span)> {
        let is_client = |name: &&Name| name.kind == NameKind::Client && name.id == client.0;
        self.names.iter().find(is_client).map(|name| (name.line, name.span))
    }

    fn note_action(&mut self, client: ClientId, action: &Action) {
        if let Some(name) = self.find(NameKind::Client, client.0) {
            name.acts |= !matches!(action, Action::Pause(_));
            name.acquires |= matches!(action, Action::Ask(ask) if ask.kind == AskKind::Acquire);
        }
    }

    fn find(&mut self, kind: NameKind, id: u32) -> Option<&mut Name> {
        self.names.iter_mut().find(|name| name.id == id && name.kind == kind)
    }

    /// Returns the warnings, and the first misspelling among them.
    pub(super) fn finish(&mut self, lines: &[Line]) -> (Vec<Diagnostic>, Option<Misspelling>) {
        for line in lines {
            if let Statement::Do(client, action) = &line.statement {
                self.note_action(*client, action);
            }
        }

        let mut warnings = Vec::new();
        let mut misspellings = Vec::new();
        for (place, name) in self.names.iter().enumerate() {
            if warnings.len() == DIAGNOSTICS_MAX {
                break;
            }
            let earlier = &self.names[..place];
            if let Some(other) = earlier.iter().find(|other| other.looks_like(name)) {
                warnings.push(case_warning(name, other));
                misspellings.extend(other.may_be(name).then(|| name.in_place_of(other)));
            } else if let Some(other) = earlier.iter().find(|other| other.is_slip_of(name)) {
                let is_later_right = self.weight(name) > self.weight(other);
                let (typed, meant) = if is_later_right { (other, name) } else { (name, other) };
                warnings.push(slip_warning(typed, meant));
                misspellings.push(typed.in_place_of(meant));
            }
        }
        (warnings, misspellings.into_iter().next())
    }

    /// How much speaks for a spelling: a declaration, a request, and then its uses. Those of `worker2` count for `worker1`, too.
    fn weight(&self, name: &Name) -> (bool, bool, usize) {
        let is_sibling =
            |other: &&Name| other.kind == name.kind && other.parts.is_sibling_of(&name.parts);
        let uses: usize = self.names.iter().filter(is_sibling).map(|other| other.uses).sum();
        (name.is_declared, !name.is_idle(), uses + name.uses)
    }
}

/// Changing a declaration to an earlier name would be an error, so that has no fix.
fn case_warning(name: &Name, earlier: &Name) -> Diagnostic {
    let problem = Problem::LookalikeName { name: earlier.text.as_str().into() };
    let fix = (earlier.kind == name.kind && !name.is_declared).then(|| earlier.text.clone());
    name.warning(problem).with_fix_if_any(name.span, fix)
}

fn slip_warning(typed: &Name, meant: &Name) -> Diagnostic {
    let problem = Problem::MisspeltName {
        word: typed.text.as_str().into(),
        name: meant.text.as_str().into(),
        kind: typed.kind,
    };
    typed.warning(problem).with_fix(typed.span, meant.text.clone())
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
