//! Parses a whole text, by handing each line to the function for its kind.

use super::{
    allowance::parse_allowance,
    cursor::Cursor,
    error::{Diagnostic, ParseError, Severity, sort_diagnostics},
    expect::parse_expect,
    figure::{caption_errors, is_figure_line, parse_figure_line, take_drag_marks, take_remarks},
    goal::parse_goal,
    header::{is_header_line, parse_header},
    no_effect::find_no_effect,
    parsed::Parsed,
    problem::Problem,
    recorder::CompletionRecorder,
    statement::{is_allowance, is_goal, lock_expiry, opening_keyword, parse_statement_line},
    symbols::SymbolTable,
    warnings::{out_of_order, unused_lock},
};
use crate::{
    ids::ClientId,
    time::Ms,
    timeline::{
        ast::{Allowance, Expect, Goal, Line, Timeline, figure::Figure, settle_lengths},
        limits::{DIAGNOSTICS_MAX, LINES_MAX, TEXT_BYTES_MAX},
        words::{ALLOW, Piece, SourceLine, Span, lex, source_lines, spells},
    },
};

/// How long after the previous line a line starts, unless the text has a `step` line.
const DEFAULT_STEP: Ms = Ms(1_000);

/// Like [`parse`](crate::timeline::parse), except that each error is where its line stops making sense: nothing works
/// out what was meant. A WebAssembly module whose texts are already checked is smaller with this.
#[must_use]
pub fn parse_as_typed(text: &str) -> Parsed {
    let pieces = lex(text);
    let mut lines = source_lines(&pieces);

    let mut parser = Parser::new(text);
    match size_error(text, &lines) {
        Some(error) => parser.diagnostics.push(error),
        None => parser.parse_timeline(&mut lines, None),
    }
    parser.finish(pieces, &lines)
}

/// What has been parsed so far.
pub(crate) struct Parser<'t> {
    text: &'t str,
    pub(crate) names: SymbolTable,
    step: Option<Ms>,
    statements: Vec<Line>,
    expects: Vec<Expect>,
    goals: Vec<Goal>,
    allowed: Vec<Allowance>,
    /// For a program, the clients that its `worker` lines name.
    pub(crate) workers: Vec<ClientId>,
    figure: Figure,
    diagnostics: Vec<Diagnostic>,
}

impl<'t> Parser<'t> {
    pub(crate) fn new(text: &'t str) -> Self {
        Self {
            text,
            names: SymbolTable::new(),
            step: None,
            statements: Vec::new(),
            expects: Vec::new(),
            goals: Vec::new(),
            allowed: Vec::new(),
            workers: Vec::new(),
            figure: Figure::default(),
            diagnostics: Vec::new(),
        }
    }

    /// Parses the lines in three passes: the header lines, which may be anywhere; the statements; and
    /// the goals and `expect` lines, which may name any row or client in the statements.
    pub(crate) fn parse_timeline(
        &mut self,
        lines: &mut [SourceLine],
        completing: Option<&CompletionRecorder>,
    ) {
        take_remarks(self.text, lines, &mut self.figure);
        let cursors = (0..)
            .zip(&*lines)
            .map(|(number, line)| Cursor::new(self.text, line, number, completing));
        let rest = self.parse_headers(cursors.collect(), true);

        let mut statements = Vec::new();
        let mut expects = Vec::new();
        let mut goals = Vec::new();
        let mut allowed = Vec::new();
        for mut cursor in rest {
            if is_figure_line(&cursor) {
                if let Err(error) = parse_figure_line(&mut cursor, &mut self.figure) {
                    self.report(error);
                }
            } else if opening_keyword(&cursor, &self.names) == Some("expect") {
                expects.push(cursor);
            } else if is_goal(&cursor, &self.names) {
                goals.push(cursor);
            } else if is_allowance(&cursor, &self.names) {
                allowed.push(cursor);
            } else {
                statements.push(cursor);
            }
        }

        let mut numbers: Vec<u32> =
            statements.iter().chain(&expects).map(|cursor| cursor.peek().line).collect();
        numbers.sort_unstable();
        for error in caption_errors(&self.figure.captions, &numbers) {
            if !self.has_too_many_errors() {
                self.diagnostics.push(error);
            }
        }

        self.statements = self.parse_each(statements, parse_statement_line);
        self.expects = self.parse_each(expects, parse_expect);
        self.goals = self.parse_each(goals, parse_goal);
        self.allowed = self.parse_each(allowed, parse_allowance);
    }

    /// Parses the lines that a program has outside its workers: header lines, goals and `allow` lines.
    pub(crate) fn parse_scene(&mut self, lines: Vec<Cursor>) {
        let rest = self.parse_headers(lines, false);
        let (allowed, goals) = rest.into_iter().partition(|line| spells(line.peek().text, ALLOW));
        self.goals = self.parse_each(goals, parse_goal);
        self.allowed = self.parse_each(allowed, parse_allowance);
    }

    /// Parses the header lines, and returns the others.
    fn parse_headers<'l>(
        &mut self,
        lines: Vec<Cursor<'l>>,
        has_statements: bool,
    ) -> Vec<Cursor<'l>> {
        let mut rest = Vec::new();
        let mut has_story_begun = false;
        for mut cursor in lines {
            if self.has_too_many_errors() {
                return Vec::new();
            }
            if cursor.at_end() && !cursor.is_completing() {
                continue;
            }

            // Among statements, `Lock` may be a name.
            let is_name = has_statements && opening_keyword(&cursor, &self.names).is_none();
            // Only above the story does `lock expires` declare a lock with that name.
            let is_expiry = has_story_begun && lock_expiry(&cursor, &self.names).is_some();
            if is_name || is_expiry || !is_header_line(&cursor) {
                has_story_begun |= has_statements && !is_figure_line(&cursor);
                rest.push(cursor);
            } else if let Err(error) = parse_header(&mut cursor, &mut self.names, &mut self.step) {
                self.report(error);
            }
        }

        for error in self.names.resolve_links() {
            self.report(error);
        }
        rest
    }

    /// Parses lines of one kind, and leaves out those with an error.
    fn parse_each<T>(
        &mut self,
        lines: Vec<Cursor>,
        parse_line: fn(&mut Cursor, &mut SymbolTable) -> Result<T, ParseError>,
    ) -> Vec<T> {
        let mut parsed = Vec::new();
        for mut cursor in lines {
            if self.has_too_many_errors() {
                break;
            }
            match parse_line(&mut cursor, &mut self.names) {
                Ok(line) => parsed.push(line),
                Err(error) => self.report(error),
            }
        }
        parsed
    }

    /// Adds the warnings, and returns all that was parsed.
    pub(crate) fn finish(mut self, pieces: Vec<Piece>, lines: &[SourceLine]) -> Parsed {
        let mut figure = self.figure;
        let drag_warnings = take_drag_marks(lines, &mut figure);
        figure.spans.sort_unstable_by_key(|span| span.start);
        figure.has_minutes = lines.iter().any(|line| line.has_minutes.get());

        let mut diagnostics = self.diagnostics;
        diagnostics.extend(drag_warnings);
        diagnostics.extend(out_of_order(&self.statements));
        diagnostics.extend(self.names.stores.iter().filter_map(unused_lock));
        let (lookalikes, misspelling) = self.names.lookalikes.finish(&self.statements);
        diagnostics.extend(lookalikes);
        sort_diagnostics(&mut diagnostics);
        let errors = diagnostics.iter().filter(|found| found.severity == Severity::Error);
        let unreadable_lines = errors.map(|error| error.line).collect();

        let mut timeline = Timeline {
            cast: self.names.cast,
            clients: self.names.clients,
            locks: self.names.locks,
            stores: self.names.stores,
            step: self.step.unwrap_or(DEFAULT_STEP),
            lines: self.statements,
            expects: self.expects,
            goals: self.goals,
            allowed: self.allowed,
            misspelling,
            no_effect: Vec::new(),
        };
        settle_lengths(&mut timeline);
        timeline.no_effect = find_no_effect(&timeline, &self.names.lookalikes, &self.workers);

        let mut respelled = Vec::new();
        for line in lines {
            respelled.extend_from_slice(&line.respelled.borrow());
        }

        Parsed {
            timeline,
            diagnostics,
            pieces,
            figure,
            unreadable_lines,
            text: self.text.to_owned(),
            line_starts: lines.iter().map(|line| line.start).collect(),
            respelled,
        }
    }

    fn has_too_many_errors(&self) -> bool {
        self.diagnostics.len() >= DIAGNOSTICS_MAX
    }

    fn report(&mut self, error: ParseError) {
        if let ParseError::Diagnostic(diagnostic) = error {
            self.diagnostics.push(*diagnostic);
        }
    }
}

pub(crate) fn size_error(text: &str, lines: &[SourceLine]) -> Option<Diagnostic> {
    let problem = if text.len() > TEXT_BYTES_MAX {
        Problem::TextTooLong { most: TEXT_BYTES_MAX }
    } else if lines.len() > LINES_MAX {
        Problem::TooManyLines { most: LINES_MAX }
    } else {
        return None;
    };
    Some(Diagnostic::new(problem, 0, Span::default()))
}
