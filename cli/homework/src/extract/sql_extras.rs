//! Finds what a script may have beside its answer: a copy of the exercise's tables, or another try.

use super::{
    snippet::{Certainty, Snippet},
    sql::{BYTES_MAX, NEW, OLD, VERBS_MAX, clash, has_word},
    starter_code::StarterCode,
};
use fencelab_sql::{Exercise, Scanner, Script, setup_and_script};
use std::ops::Range;

/// The script without the statements at its top that create and fill the exercise's tables. Its lines
/// keep their numbers. `None` if it has no such statements, or nothing else.
pub fn without_setup(code: &str, starter: StarterCode, exercise: &Exercise) -> Option<Snippet> {
    let tables = exercise.table_names();
    let given: Vec<String> = statement_spans(starter.text(), exercise)
        .into_iter()
        .take(exercise.setup.len())
        .flat_map(|span| starter.statements(&starter.text()[span]))
        .collect();

    let mut snippet = Snippet::whole(code);
    let mut has_table = false;
    for span in statement_spans(code, exercise) {
        let statement = starter.statements(&code[span.clone()]).concat();
        let mut words: Vec<&str> = statement.split([' ', '`', '"']).collect();
        words.retain(|word| !["", "if", "not", "exists"].contains(word));
        let is_our_table = words.get(2).is_some_and(|name| tables.iter().any(|own| own == name));
        match words[..] {
            _ if given.contains(&statement) => {}
            // The student's fix may be in their version of the table.
            ["create", "table", ..] if is_our_table => snippet.doubt(Certainty::Guess),
            ["drop", "table", ..] if is_our_table => {}
            ["insert", ..] if has_table && is_our_table && !statement.contains(" :") => {}
            ["alter" | "create" | "drop", ..] => continue,
            _ => break,
        }
        has_table = true;
        let blank = code[span.clone()].bytes().map(|byte| if byte == b'\n' { '\n' } else { ' ' });
        snippet.code.replace_range(span, &blank.collect::<String>());
    }

    let rest = starter.statements(&snippet.code);
    (!rest.is_empty() && rest != starter.statements(code)).then_some(snippet)
}

/// The halves of a script that may each be a try: both write the same, and a comment or an empty line sets them apart.
pub fn tries(code: &str, starter: StarterCode, exercise: &Exercise) -> Vec<String> {
    let code = setup_and_script(code).map_or(code.to_owned(), |[_, script]| script);
    let inner = Scanner::code(&code).unwrap_or_default();
    let has_caption = has_word(&code[..inner.start], OLD) || has_word(&code[inner.end..], NEW);

    let mut tries = Vec::new();
    for pair in statement_spans(&code, exercise).windows(2) {
        let gap = &code[pair[0].end..pair[1].start];
        let (above, below) = code.split_at(pair[1].start);
        // A comment such as `-- takes the lock` is part of the script, and no remark.
        let has_remark =
            !gap.trim().is_empty() && Script::read(above) == Script::read(&code[..pair[0].end]);
        let is_set_apart = has_caption || has_remark || gap.matches('\n').count() > 1;
        if is_set_apart && starter.can_read(above) && clash(above, below, starter) {
            tries.extend([below.to_owned(), above.to_owned()]);
        }
    }
    tries
}

/// The bytes of each statement, up to the first that can't be read.
fn statement_spans(code: &str, exercise: &Exercise) -> Vec<Range<usize>> {
    let Some(mut scanner) = Scanner::new(exercise).filter(|_| code.len() <= BYTES_MAX) else {
        return Vec::new();
    };
    let mut spans = Vec::new();
    let mut end = 0;
    for _ in 0..VERBS_MAX {
        let Some(gap) = Scanner::code_start(&code[end..]) else { break };
        let start = end + gap;
        if code[start..].starts_with(';') {
            end = start + 1;
            continue;
        }
        let Some(length) = scanner.statement_length(&code[start..]) else { break };
        end = start + length;
        spans.push(start..end);
    }
    spans
}
