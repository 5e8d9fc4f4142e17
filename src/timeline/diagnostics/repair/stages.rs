//! Works out what the author of an unreadable text meant, so that each fix leads to that story.
//!
//! The parser only knows where a line stops making sense: in `0s Client 1 acquire`, that is long before the mistake.
//! Each stage here knows one habit. It repairs a copy of the text, and the next stage looks at that copy. So a
//! habit causes no further errors, and hides none.

use super::{
    fix::Repair,
    mermaid::repair_mermaid,
    names::repair_unquoted_names,
    nodes::repair_nodes,
    phrases::repair_phrases,
    remarks::{repair_headings, repair_remarks},
    times_of_day::repair_times_of_day,
    tokens::{repair_token_words, repair_token_words_in_line},
    typed::{TypedLine, typed_lines},
    watchdog::{repair_watchdog_in_program, repair_watchdogs},
};
use crate::timeline::{
    grammar::{Diagnostic, Parsed, parse_as_typed},
    words::{Edit, Span, merge_edits},
};

type Stage = fn(&Parsed, &[TypedLine]) -> Vec<Repair>;

/// From the left of a line to its right.
const STAGES: [Stage; 9] = [
    repair_mermaid,
    repair_headings,
    repair_times_of_day,
    repair_nodes,
    // Before names, or `lock Raft terms from 1` would declare a lock with a long name.
    repair_token_words,
    repair_unquoted_names,
    repair_watchdogs,
    repair_phrases,
    repair_remarks,
];

/// The diagnostics of a text with errors, after all stages have looked at it.
pub(crate) fn run_repairs(parsed: &Parsed) -> Vec<Diagnostic> {
    run_stages(parsed, &STAGES)
}

/// For each of a program's errors, a better diagnostic if it's about a watchdog or another word for a token.
pub(crate) fn repairs_in_program(scene: &Parsed, errors: &[Span]) -> Vec<Option<Diagnostic>> {
    let lines = typed_lines(scene);
    errors.iter().map(|error| repair_in_program(scene, &lines, *error)).collect()
}

fn repair_in_program(scene: &Parsed, lines: &[TypedLine], error: Span) -> Option<Diagnostic> {
    let number = scene.line_of(error.start);
    let line = lines.iter().find(|line| line.number == number)?;

    let token_repair = repair_token_words_in_line(scene, line, error).into_iter().next();
    let repair = token_repair.or_else(|| repair_watchdog_in_program(scene, lines, line, error))?;
    let fix = merge_edits(scene.text(), &repair.edits);
    Some(Diagnostic { fix, ..Diagnostic::new(repair.problem, number, repair.span) })
}

fn run_stages(parsed: &Parsed, mut stages: &[Stage]) -> Vec<Diagnostic> {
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
    let repaired = match merge_edits(text, &edits) {
        Some(whole) => whole.apply(text),
        None if edits.is_empty() => text.to_owned(),
        None => return run_stages(parsed, later),
    };

    let mut all = Vec::new();
    for Repair { problem, span, edits } in repairs {
        let found = Diagnostic::new(problem, parsed.line_of(span.start), span);
        all.push(Diagnostic { fix: merge_edits(text, &edits), ..found });
    }

    for found in run_stages(&parse_as_typed(&repaired), later) {
        // A mistake in our own words shows once the fix is applied.
        let Some(span) = before_edits(found.span, &edits) else { continue };
        let line = parsed.line_of(span.start);
        if all.iter().any(|earlier| earlier.line == line && earlier.fix.is_none()) {
            continue;
        }
        let fix = found
            .fix
            .and_then(|fix| Some(Edit { span: before_edits(fix.span, &edits)?, text: fix.text }));
        all.push(Diagnostic { span, line, fix, ..found });
    }
    all
}

/// Where a span of the edited text was before the edits. `None` if it begins or ends in new text.
fn before_edits(span: Span, edits: &[Edit]) -> Option<Span> {
    let start = byte_before_edits(span.start as usize, edits)?;
    Some(Span::new(start, byte_before_edits(span.end as usize, edits)?))
}

fn byte_before_edits(byte: usize, edits: &[Edit]) -> Option<usize> {
    let mut old_end = 0;
    let mut new_end = 0;
    for edit in edits {
        let new_start = new_end + edit.span.start as usize - old_end;
        if byte <= new_start {
            break;
        }
        old_end = edit.span.end as usize;
        new_end = new_start + edit.text.len();
    }
    Some(old_end + byte.checked_sub(new_end)?)
}
