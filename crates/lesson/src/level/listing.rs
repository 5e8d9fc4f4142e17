//! The pointers of a listing: `#@ read` or `//@ read` at the end of a line says which step of the program it is.

use super::{Language, terms::Mistake};
use diffy::{DiffOptions, HunkRange};
use fencelab::{
    program::{Instruction, Program},
    say,
};
use std::ops::Range;

/// A line without its pointer, and the words of that.
fn split(line: &str) -> (&str, Vec<&str>) {
    let found = ["#@", "//@"].into_iter().find_map(|sign| line.rsplit_once(sign));
    let (code, pointer) = found.unwrap_or((line, ""));
    (code.trim_end(), pointer.split_whitespace().collect())
}

/// The code as readers see it.
pub(super) fn code(pointed: &str) -> String {
    pointed.trim_end().lines().flat_map(|line| [split(line).0, "\n"]).collect()
}

/// Helper files as one file. The imports that Python files begin with move to its top, once each.
pub(super) fn joined(files: &[&str], language: Language) -> String {
    let is_import = |line: &str| {
        let is_whole = !line.contains(['(', '\\']);
        language == Language::Python
            && is_whole
            && (line.starts_with("import ") || line.starts_with("from "))
    };
    let mut imports = Vec::new();
    let mut parts = Vec::new();
    for file in files {
        let mut lines = file.split_inclusive('\n').peekable();
        while let Some(line) = lines.next_if(|line| is_import(line) || line.trim().is_empty()) {
            imports.extend(Some(line.trim_end()).filter(|line| !line.is_empty()));
        }
        parts.push(lines.collect::<String>());
    }
    // `from __future__` has to be first.
    imports.sort_by_key(|line| (!line.contains("__future__"), line.starts_with("from "), *line));
    imports.dedup();
    if !imports.is_empty() {
        parts.insert(0, imports.join("\n") + "\n");
    }
    parts.join("\n\n")
}

/// One place where two texts differ, as ranges of line numbers. One of the ranges may be empty.
struct Change {
    removed: Range<usize>,
    added: Range<usize>,
}

fn changes(old: &str, new: &str) -> Vec<Change> {
    // As in a unified diff, a hunk counts lines from 1, and an empty range names the line before it.
    fn from_zero(lines: HunkRange) -> Range<usize> {
        let start = if lines.is_empty() { lines.start() } else { lines.start() - 1 };
        start..start + lines.len()
    }

    let patch = DiffOptions::new().set_context_len(0).create_patch(old, new);
    let hunks = patch.hunks().iter();
    hunks
        .map(|hunk| Change {
            removed: from_zero(hunk.old_range()),
            added: from_zero(hunk.new_range()),
        })
        .collect()
}

/// The changed lines. Where lines are only added or only removed, the next line shows the place.
pub(super) fn diff(old: &str, new: &str) -> String {
    let old_lines: Vec<_> = old.split_inclusive('\n').collect();
    let new_lines: Vec<_> = new.split_inclusive('\n').collect();

    let mut shown = String::new();
    for Change { removed, added } in changes(old, new) {
        let needs_place = removed.is_empty() || added.is_empty();
        let next_line = old_lines.get(removed.end);
        shown.extend(old_lines[removed].iter().map(|line| format!("-{line}")));
        shown.extend(new_lines[added].iter().map(|line| format!("+{line}")));
        if needs_place && let Some(line) = next_line {
            shown.push_str(&format!(" {line}"));
        }
    }
    shown
}

/// All lines of two listings, each after a `-` if only `old` has it, a `+` if only `new` has it, or else a space.
#[must_use]
pub fn whole_diff(old: &str, new: &str) -> String {
    let old: String = old.lines().flat_map(|line| [line.trim_end(), "\n"]).collect();
    let new: String = new.lines().flat_map(|line| [line.trim_end(), "\n"]).collect();
    let old_lines: Vec<_> = old.split_inclusive('\n').collect();
    let new_lines: Vec<_> = new.split_inclusive('\n').collect();

    let mut shown = String::new();
    let mut next = 0;
    for Change { removed, added } in changes(&old, &new) {
        shown.extend(old_lines[next..removed.start].iter().map(|line| format!(" {line}")));
        next = removed.end;
        shown.extend(old_lines[removed].iter().map(|line| format!("-{line}")));
        shown.extend(new_lines[added].iter().map(|line| format!("+{line}")));
    }
    shown.extend(old_lines[next..].iter().map(|line| format!(" {line}")));
    shown
}

/// The lines of `old` that `new` replaces or removes, or puts others in front of. Indentation doesn't count.
pub(super) fn changed_lines(old: &str, new: &str) -> Vec<usize> {
    let line_count = old.lines().count();
    let mut lines = Vec::new();
    for Change { removed, .. } in changes(&with_trimmed_lines(old), &with_trimmed_lines(new)) {
        if !removed.is_empty() {
            lines.extend(removed);
        } else if removed.start < line_count {
            lines.push(removed.start);
        }
    }
    lines
}

fn with_trimmed_lines(code: &str) -> String {
    code.lines().flat_map(|line| [line.trim(), "\n"]).collect()
}

/// The lines that contain a piece of text.
pub(super) fn lines_with(code: &str, piece: &str) -> Vec<usize> {
    let lines = code.lines().enumerate();
    lines.filter(|(_, text)| text.contains(piece)).map(|(number, _)| number).collect()
}

/// Finds the line of each step: the one whose pointer has most of its first words. Equal pointers take turns, and the
/// last stands for all further steps.
pub(super) fn steps(
    pointed: &str,
    program: &Program,
    language: Language,
) -> Result<Vec<[u32; 2]>, Mistake> {
    let pointers = (0..).zip(pointed.lines().map(|line| split(line).1));
    let pointers: Vec<(u32, Vec<&str>)> = pointers.filter(|it| !it.1.is_empty()).collect();
    let mut steps: Vec<[u32; 2]> = Vec::new();
    for worker in &program.workers {
        let mut taken = Vec::new();
        for (step, text) in worker.code.iter().filter_map(statement) {
            if steps.iter().any(|it| it[0] == step) {
                continue;
            }
            let words: Vec<&str> = text.split_whitespace().collect();
            let fitting = pointers.iter().filter(|it| words.starts_with(&it.1));
            let longest = fitting.clone().map(|it| it.1.len()).max();
            let mut lines = fitting.filter(|it| Some(it.1.len()) == longest).map(|it| it.0);
            let Some(line) = lines.clone().find(|it| !taken.contains(it)).or(lines.next_back())
            else {
                let sign = if language == Language::Python { "#@" } else { "//@" };
                return Err(Mistake::new(language.as_text(), |lang| {
                    say!(lang,
                    zh: "没有哪一行代码对应“{text}”：在那一行末尾写上{sign} {text}",
                    en: "no line of the code stands for `{text}`: end one with `{sign} {text}`")
                }));
            };
            taken.push(line);
            steps.push([step, line]);
        }
    }
    let Some((_, words)) = pointers.iter().find(|it| steps.iter().all(|step| step[1] != it.0))
    else {
        return Ok(steps);
    };
    let words = words.join(" ");
    Err(Mistake::new(language.as_text(), |lang| {
        say!(lang,
        zh: "程序里没有对应“{words}”的步骤：改正它，或者删掉",
        en: "the program has no step left for `{words}`: correct that pointer, or remove it")
    }))
}

/// The line and the text of an instruction that is a step.
fn statement(instruction: &Instruction) -> Option<(u32, String)> {
    match instruction {
        Instruction::Do { line, text, tries: true } => Some((*line, format!("try {text}"))),
        Instruction::Do { line, text, .. } | Instruction::Wait { line, text, .. } => {
            Some((*line, text.clone()))
        }
        Instruction::Check { line, .. } => Some((*line, "check".to_owned())),
        _ => None,
    }
}
