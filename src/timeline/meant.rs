//! Works out what the author of an unreadable text meant, so that each fix leads to that story.
//!
//! The parser only knows where a line stops making sense: in `0s Client 1 acquire`, that is long before the mistake.
//! Each stage here knows one habit. It repairs a copy of the text, and the next stage looks at that copy. So a
//! habit causes no further errors, and hides none.

mod mermaid;
mod names;
mod nodes;
mod phrases;
mod remarks;
mod schedule;
mod times_of_day;
mod tokens;
mod typed;
mod watchdog;

use super::{Diagnostic, Edit, Parsed, Problem, Severity, ast::Span, parse_as_typed};
use typed::{TypedLine, typed_lines};

/// A mistake whose meaning is clear.
struct Repair {
    problem: Problem,
    /// Where the mistake is shown.
    span: Span,
    /// They fix it in all places, and are in text order. There are none if it takes a decision.
    edits: Vec<Edit>,
}

impl Repair {
    /// Replaces the mistake itself.
    fn replacing(problem: Problem, span: Span, text: String) -> Self {
        Self { problem, span, edits: vec![Edit { span, text }] }
    }
}

type Stage = fn(&Parsed, &[TypedLine]) -> Vec<Repair>;

/// From the left of a line to its right.
const STAGES: [Stage; 9] = [
    mermaid::repairs,
    remarks::headings,
    times_of_day::repairs,
    nodes::repairs,
    // Before names, or `lock Raft terms from 1` would declare a lock with a long name.
    tokens::repairs,
    names::repairs,
    watchdog::repairs,
    phrases::repairs,
    remarks::notes,
];

/// The diagnostics of an unreadable text.
pub(super) fn diagnostics(parsed: &Parsed) -> Vec<Diagnostic> {
    let mut all = after_stages(parsed, &STAGES);
    all.sort_by_key(|found| (found.span.start, found.span.end, found.code() as u32));
    once_each(all, parsed)
}

/// For each of a program's errors, a better diagnostic if it's about a watchdog or another word for a token.
pub(crate) fn meant_in_program(scene: &Parsed, errors: &[Span]) -> Vec<Option<Diagnostic>> {
    let lines = typed_lines(scene);
    let diagnostics = errors.iter().map(|error| {
        let number = scene.line_of(error.start);
        let line = lines.iter().find(|line| line.number == number)?;
        let token = tokens::of_line(scene, line, *error).into_iter().next();
        let Repair { problem, span, edits } =
            token.or_else(|| watchdog::in_program(scene, &lines, line, *error))?;
        Some(Diagnostic {
            fix: joined(scene.text(), &edits),
            ..Diagnostic::new(problem, number, span)
        })
    });
    diagnostics.collect()
}

fn after_stages(parsed: &Parsed, mut stages: &[Stage]) -> Vec<Diagnostic> {
    if parsed.is_readable() {
        return parsed.diagnostics.clone();
    }
    let lines = typed_lines(parsed);
    while let [stage, later @ ..] = stages {
        let repairs = stage(parsed, &lines);
        if !repairs.is_empty() {
            return with_repairs(parsed, repairs, later);
        }
        stages = later;
    }
    parsed.diagnostics.clone()
}

/// The diagnostics of these repairs, and those that are left once they're made.
fn with_repairs(parsed: &Parsed, repairs: Vec<Repair>, later: &[Stage]) -> Vec<Diagnostic> {
    let text = parsed.text();
    let mut edits: Vec<Edit> = repairs.iter().flat_map(|repair| repair.edits.clone()).collect();
    edits.sort_by_key(|edit| edit.span);
    let repaired = match joined(text, &edits) {
        Some(whole) => whole.apply(text),
        None if edits.is_empty() => text.to_owned(),
        None => return after_stages(parsed, later),
    };
    let mut all = Vec::new();
    for Repair { problem, span, edits } in repairs {
        let found = Diagnostic::new(problem, parsed.line_of(span.start), span);
        all.push(Diagnostic { fix: joined(text, &edits), ..found });
    }
    for found in after_stages(&parse_as_typed(&repaired), later) {
        // A mistake in our own words shows once the fix is applied.
        let Some(span) = before_edits(found.span, &edits) else { continue };
        let line = parsed.line_of(span.start);
        if all.iter().any(|told| told.line == line && told.fix.is_none()) {
            continue;
        }
        let fix = found
            .fix
            .and_then(|fix| Some(Edit { span: before_edits(fix.span, &edits)?, text: fix.text }));
        all.push(Diagnostic { span, line, fix, ..found });
    }
    all
}

/// One edit that makes all of these, which are in text order. `None` if there are none, or if two overlap.
fn joined(text: &str, edits: &[Edit]) -> Option<Edit> {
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

/// Where a span of the edited text was before the edits. `None` if it begins or ends in new text.
fn before_edits(span: Span, edits: &[Edit]) -> Option<Span> {
    let start = byte_before_edits(span.start as usize, edits)?;
    Some(Span::new(start, byte_before_edits(span.end as usize, edits)?))
}

fn byte_before_edits(byte: usize, edits: &[Edit]) -> Option<usize> {
    let (mut old_end, mut new_end) = (0, 0);
    for edit in edits {
        let new_start = new_end + edit.span.start as usize - old_end;
        if byte <= new_start {
            break;
        }
        (old_end, new_end) = (edit.span.end as usize, new_start + edit.text.len());
    }
    Some(old_end + byte.checked_sub(new_end)?)
}

/// Keeps the first of the errors that are the same mistake. Its fix then covers them all.
fn once_each(all: Vec<Diagnostic>, parsed: &Parsed) -> Vec<Diagnostic> {
    let text = parsed.text();
    let mut kept: Vec<Diagnostic> = Vec::new();
    for found in all {
        let first = kept.iter_mut().find(|first| is_repetition(first, &found, parsed));
        match first {
            Some(first) => {
                let fixes: Vec<Edit> = first.fix.iter().cloned().chain(found.fix).collect();
                first.fix = joined(text, &fixes).or(first.fix.take());
            }
            None => kept.push(found),
        }
    }
    kept
}

fn is_repetition(first: &Diagnostic, later: &Diagnostic, parsed: &Parsed) -> bool {
    let words = |found: &Diagnostic| found.span.of(parsed.text());
    let is_label = |found: &Diagnostic| {
        let before = Span { end: found.span.start, ..parsed.whole_line(found.line) };
        before.of(parsed.text()).trim().is_empty()
    };
    let is_number = |found: &Diagnostic| words(found).starts_with(|c: char| c.is_ascii_digit());
    let is_same = first.problem == later.problem;
    match (&first.problem, &later.problem) {
        _ if later.severity != Severity::Error || words(later).is_empty() => false,
        (Problem::NoUnit { .. }, Problem::NoUnit { .. }) if is_label(first) && is_label(later) => {
            true
        }
        (Problem::MissingEquals { .. }, _) if is_number(first) && is_number(later) => is_same,
        _ => is_same && words(first) == words(later),
    }
}
