//! The timeline language: parses a text, reports diagnostics, and edits the text in place.
//!
//! Parsing never fails. It returns what it could understand and a list of diagnostics. The text
//! stays the only state: a change in the diagram is an [`Edit`] of a few bytes of it.
//! The [crate's first example](crate) shows a timeline, and [`ast`] has everything that one can say.

mod alike;
pub mod ast;
mod cause;
mod claim;
mod complete;
mod crash;
mod cursor;
mod decode;
mod diagnostic;
mod duration;
mod edit;
mod expect;
mod figure;
mod format;
mod goal;
mod header;
mod lex;
pub mod limits;
mod meant;
mod names;
mod plain;
mod problem;
mod spelling;
mod statement;
mod suggest;
mod wanted;

pub use crate::compat::in_timeline::*;
pub use complete::{Completion, WORDS_MAX, complete};
pub(crate) use crash::{lasts_until_the_end, settle_crashes};
pub use decode::{DecodeError, decode};
pub use diagnostic::{Diagnostic, QUOTE_CHARS_MAX, Quote, Severity};
pub use duration::{parse_time, spell_time};
pub use edit::{Edit, set_policy, set_time};
pub(crate) use edit::{append, has_error};
pub use figure::{Drag, Figure, Note};
pub use format::format;
pub(crate) use lex::pieces;
pub use lex::{Piece, PieceKind, is_newline};
pub use names::spell_name;
pub use plain::with_plain_line_ends;
pub use problem::{Code, Problem};

/// The parts of this parser that programs are read with.
pub(crate) mod parts {
    pub(crate) use super::{
        Reader, SourceLine,
        cause::told,
        claim::is_claim,
        complete::complete_by,
        cursor::{Cursor, Unreadable, Word},
        diagnostic::fix_label,
        format::format_line,
        goal::{GOALS, comparison},
        lines,
        meant::meant_in_program,
        names::{Names, is_ordinal, unquoted},
        spelling::{folded, initial, is_invisible, keyword, spells},
        statement::{ACTIONS, WORK_OPTIONS, WRITE_OPTIONS, action_reader, is_subject, lock},
        suggest::nearest,
        too_much,
        wanted::Wanted,
    };
}

use crate::{store::Policy, time::Ms};
use ast::{Goal, Span, Timeline};
use cursor::{Cursor, Unreadable};
use figure::DragMark;
use limits::{DIAGNOSTICS_MAX, LINES_MAX, TEXT_BYTES_MAX};
use names::Names;
use plain::note;
use std::cell::{Cell, RefCell};
use wanted::Wanted;

/// A parsed text: its timeline, its diagnostics and its pieces.
#[derive(Clone, Debug)]
pub struct Parsed {
    /// What could be parsed. Lines with an error are left out.
    pub timeline: Timeline,
    /// The diagnostics, in text order.
    pub diagnostics: Vec<Diagnostic>,
    /// All pieces of the text, without gaps.
    pub pieces: Vec<Piece>,
    goals: Vec<Goal>,
    figure: Figure,
    /// The lines with an error, in order. A repeated mistake has only one diagnostic.
    unreadable_lines: Vec<u32>,
    text: String,
    line_starts: Vec<u32>,
    /// In text order: what turns each keyword, number and time into its plain spelling.
    respelled: Vec<Edit>,
}

/// Parsing the same text always gives the same result, so comparing the texts is enough.
impl PartialEq for Parsed {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

impl Eq for Parsed {}

impl Parsed {
    /// The text that was parsed.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Its `always` and `finally` lines, in text order.
    #[must_use]
    pub fn goals(&self) -> &[Goal] {
        &self.goals
    }

    /// Its title, its question, its notes, and what can be dragged.
    #[must_use]
    pub fn figure(&self) -> &Figure {
        &self.figure
    }

    /// Whether this piece only says something about the [figure](Self::figure), and so nothing about the run.
    #[must_use]
    pub fn is_about_figure(&self, piece: &Piece) -> bool {
        let spans = &self.figure.spans;
        let next = spans.partition_point(|span| span.end <= piece.span.start);
        spans.get(next).is_some_and(|span| span.start <= piece.span.start)
    }

    /// Whether the timeline can be run: there are no errors. There may be warnings.
    #[must_use]
    pub fn is_readable(&self) -> bool {
        self.diagnostics.iter().all(|diagnostic| diagnostic.severity == Severity::Warning)
    }

    /// Joins the pieces back into the text, byte for byte.
    #[must_use]
    pub fn print(&self) -> String {
        self.pieces.iter().map(|piece| piece.span.of(&self.text)).collect()
    }

    /// The text with the plain spelling of each keyword, number, time, sign and line end, line for line. It means the
    /// same, and has the same names, values and comments.
    #[must_use]
    pub fn plain_text(&self) -> String {
        plain::respell(&self.text, &self.pieces, &self.respelled, "")
    }

    /// The number of the line that holds this byte, from 0.
    #[must_use]
    pub fn line_of(&self, byte: u32) -> u32 {
        let after = self.line_starts.partition_point(|start| *start <= byte);
        u32::try_from(after.saturating_sub(1)).unwrap_or(u32::MAX)
    }

    /// The span of a line with its line ending. Lines count from 0.
    #[must_use]
    pub fn whole_line(&self, line: u32) -> Span {
        let end = Span::new(0, self.text.len()).end;
        let start_of = |line| self.line_starts.get(line).copied().unwrap_or(end);
        Span { start: start_of(line as usize), end: start_of(line as usize + 1) }
    }
}

/// How long after the previous line a line starts, unless the text has a `step` line.
const STEP: Ms = Ms(1_000);

/// Parses a text.
#[must_use]
pub fn parse(text: &str) -> Parsed {
    let mut parsed = parse_as_typed(text);
    if !parsed.is_readable() {
        parsed.diagnostics = meant::diagnostics(&parsed);
    }
    parsed
}

/// The same, except that each error is where its line stops making sense: nothing works out what was meant. A
/// WebAssembly module whose texts are already checked is smaller with this.
#[must_use]
pub fn parse_as_typed(text: &str) -> Parsed {
    let pieces = pieces(text);
    let mut lines = lines(&pieces);
    let mut reader = Reader::new(text);
    if let Some(too_much) = too_much(text, &lines) {
        reader.diagnostics.push(too_much);
    } else {
        reader.read(&mut lines, None);
    }
    reader.finish(pieces, &lines)
}

/// One line of the text: its pieces without blanks and comments, and its first byte.
#[derive(Default)]
pub(crate) struct SourceLine {
    pub(crate) start: u32,
    pub(crate) pieces: Vec<Piece>,
    respelled: RefCell<Vec<Edit>>,
    drag_marks: RefCell<Vec<DragMark>>,
    has_minutes: Cell<bool>,
}

impl SourceLine {
    /// Notes that the pieces in this span mean this text.
    pub(crate) fn respell(&self, span: Span, text: &str) {
        note(&self.respelled, span, text);
    }

    /// Hides a piece from the parser. In the plain spelling, this text takes its place.
    pub(crate) fn read_over(&mut self, place: usize, text: &str) {
        let piece = self.pieces.remove(place);
        self.respell(piece.span, text);
    }
}

pub(crate) fn lines(pieces: &[Piece]) -> Vec<SourceLine> {
    let mut lines = vec![SourceLine::default()];
    for piece in pieces {
        match piece.kind {
            PieceKind::Newline => {
                lines.push(SourceLine { start: piece.span.end, ..SourceLine::default() });
            }
            PieceKind::Space | PieceKind::Comment => {}
            _ => {
                if let Some(line) = lines.last_mut() {
                    line.pieces.push(*piece);
                }
            }
        }
    }
    lines
}

pub(crate) fn too_much(text: &str, lines: &[SourceLine]) -> Option<Diagnostic> {
    let problem = if text.len() > TEXT_BYTES_MAX {
        Problem::TextTooLong { most: TEXT_BYTES_MAX }
    } else if lines.len() > LINES_MAX {
        Problem::TooManyLines { most: LINES_MAX }
    } else {
        return None;
    };
    Some(Diagnostic::new(problem, 0, Span::default()))
}

/// What has been parsed so far.
pub(crate) struct Reader<'t> {
    text: &'t str,
    pub(crate) names: Names,
    step: Option<Ms>,
    statements: Vec<ast::Line>,
    expects: Vec<ast::Expect>,
    goals: Vec<Goal>,
    figure: Figure,
    diagnostics: Vec<Diagnostic>,
}

impl<'t> Reader<'t> {
    pub(crate) fn new(text: &'t str) -> Self {
        Self {
            text,
            names: Names::new(),
            step: None,
            statements: Vec::new(),
            expects: Vec::new(),
            goals: Vec::new(),
            figure: Figure::default(),
            diagnostics: Vec::new(),
        }
    }

    /// Parses the lines in three passes: the header lines, which may be anywhere; the schedule; and
    /// the goals and `expect` lines, which may name any row or client in the schedule.
    ///
    /// `asked` is the line to complete, and the recorder for its completions.
    fn read(&mut self, lines: &mut [SourceLine], asked: Option<(u32, &Wanted)>) {
        self.figure.take_notes(self.text, lines);
        let all =
            (0..).zip(&*lines).map(|(number, line)| Cursor::new(self.text, line, number, asked));
        let rest = self.headers(all.collect(), true);
        let (mut statements, mut expects, mut goals) = (Vec::new(), Vec::new(), Vec::new());
        for mut cursor in rest {
            if let Some(result) = self.figure.line(&mut cursor) {
                self.note(result);
                continue;
            }
            match statement::opening(&cursor, &self.names) {
                Some("expect") => expects.push(cursor),
                _ if goal::is_goal(&cursor, &self.names) => goals.push(cursor),
                _ => statements.push(cursor),
            }
        }
        self.statements = self.each(statements, statement::line);
        self.expects = self.each(expects, expect::line);
        self.goals = self.each(goals, goal::line);
    }

    /// Parses lines that are all header lines or goals.
    pub(crate) fn read_scene(&mut self, lines: Vec<Cursor>) {
        let goals = self.headers(lines, false);
        self.goals = self.each(goals, goal::line);
    }

    /// Parses the header lines, and returns the others. Among statements, `Lock` may be a name.
    fn headers<'l>(&mut self, lines: Vec<Cursor<'l>>, has_statements: bool) -> Vec<Cursor<'l>> {
        let mut rest = Vec::new();
        for mut cursor in lines {
            if self.is_enough() {
                return Vec::new();
            }
            let is_name = has_statements && statement::opening(&cursor, &self.names).is_none();
            let read = match is_name {
                true => None,
                false => header::line(&mut cursor, &mut self.names, &mut self.step),
            };
            match read {
                Some(result) => self.note(result),
                None if cursor.is_done() && !cursor.is_asked() => None,
                None => {
                    rest.push(cursor);
                    None
                }
            };
        }
        for unreadable in self.names.resolve_links() {
            self.note::<()>(Err(unreadable));
        }
        rest
    }

    /// Adds the warnings, and returns all that was parsed.
    pub(crate) fn finish(self, pieces: Vec<Piece>, lines: &[SourceLine]) -> Parsed {
        let line_starts = lines.iter().map(|line| line.start).collect();
        let Self { text, names, step, statements, expects, goals, mut figure, mut diagnostics } =
            self;
        diagnostics.extend(take_drag_marks(lines, &mut figure));
        figure.spans.sort_unstable_by_key(|span| span.start);
        figure.has_minutes = lines.iter().any(|line| line.has_minutes.get());
        diagnostics.extend(out_of_order(&statements));
        diagnostics.extend(names.stores.iter().filter_map(unused_lock));
        diagnostics.extend(names.alike.warnings);
        let mut respelled = Vec::new();
        lines.iter().for_each(|line| respelled.extend_from_slice(&line.respelled.borrow()));
        diagnostics.sort_by_key(|found| (found.span.start, found.span.end, found.code() as u32));
        let Names { cast, clients, locks, stores, .. } = names;
        let step = step.unwrap_or(STEP);
        let mut timeline =
            Timeline { cast, clients, locks, stores, step, lines: statements, expects };
        settle_crashes(&mut timeline);
        let errors = diagnostics.iter().filter(|found| found.severity == Severity::Error);
        let unreadable_lines = errors.map(|error| error.line).collect();
        Parsed {
            timeline,
            diagnostics,
            pieces,
            goals,
            figure,
            unreadable_lines,
            text: text.to_owned(),
            line_starts,
            respelled,
        }
    }

    fn each<T>(
        &mut self,
        cursors: Vec<Cursor>,
        read: fn(&mut Cursor, &mut Names) -> Result<T, Unreadable>,
    ) -> Vec<T> {
        let mut all = Vec::new();
        for mut cursor in cursors {
            if self.is_enough() {
                break;
            }
            let result = read(&mut cursor, &mut self.names);
            all.extend(self.note(result));
        }
        all
    }

    /// Whether there are too many diagnostics to go on.
    fn is_enough(&self) -> bool {
        self.diagnostics.len() >= DIAGNOSTICS_MAX
    }

    /// Keeps the diagnostic of a line that couldn't be parsed.
    fn note<T>(&mut self, result: Result<T, Unreadable>) -> Option<T> {
        match result {
            Ok(read) => Some(read),
            Err(Unreadable::Because(diagnostic)) => {
                self.diagnostics.push(*diagnostic);
                None
            }
            Err(Unreadable::AlreadyTold) => None,
        }
    }
}

/// A figure has one slider, so the first `drag` counts. Returns a warning about each further one.
fn take_drag_marks(lines: &[SourceLine], figure: &mut Figure) -> Vec<Diagnostic> {
    let mut warnings = Vec::new();
    for (number, line) in (0..).zip(lines) {
        for mark in &*line.drag_marks.borrow() {
            figure.spans.push(mark.keyword);
            if figure.drag.is_none() {
                figure.drag = Some(Drag::Time(mark.time));
            } else if warnings.len() < DIAGNOSTICS_MAX {
                let twice = Problem::GivenTwice { word: "drag".into() };
                warnings.push(Diagnostic::warning(twice, number, mark.keyword));
            }
        }
    }
    warnings
}

/// Warns about a lock in a store that doesn't compare with it. It's allowed, so that an editor can try
/// other policies.
fn unused_lock(store: &ast::StoreSpec) -> Option<Diagnostic> {
    let keeps = store.keeps.filter(|_| store.policy.value != Policy::Holder)?;
    Some(Diagnostic::warning(Problem::UnusedLock, store.line, keeps.span))
}

/// Warns about times that go backward. They're allowed, since each line has its own time, but are
/// often a typo.
fn out_of_order(lines: &[ast::Line]) -> Vec<Diagnostic> {
    let mut latest: Option<Ms> = None;
    let mut warnings = Vec::new();
    for line in lines {
        let Some(at) = statement::time(line) else { continue };
        if let Some(before) = latest.filter(|before| at.value < *before) {
            if warnings.len() == DIAGNOSTICS_MAX {
                break;
            }
            let problem = Problem::OutOfOrder { time: at.value, above: before };
            warnings.push(Diagnostic::warning(problem, line.number, at.span));
        }
        latest = latest.max(Some(at.value));
    }
    warnings
}
