//! Works out which `--answer` would give a score to the students whose answer isn't clear.

use super::{
    answer_flag::AnswerFlag,
    choice::{Candidate, Choice},
    student::HandedIn,
    work::{CellRole, Origin, Work},
};
use crate::files;
use fencelab::{printable::visible, say, wording::Lang};
use std::{cmp::Reverse, collections::BTreeSet, path::Path};

/// How many values a sentence names.
const VALUES_MAX: usize = 4;

/// The values are taken from the first few students. Each is tried on the whole class.
const STUDENTS_MAX: usize = 10;

/// A sentence with the likeliest `--answer` first. Empty if nobody needs one.
pub fn sentence(class: &[HandedIn], choices: &[Choice], lang: Lang) -> String {
    let unclear: Vec<&Choice> = choices.iter().filter(|own| !own.rivals.is_empty()).collect();
    let mut ranked = BTreeSet::new();
    for choice in unclear.iter().take(STUDENTS_MAX) {
        // Naming an answer key would give everybody full marks.
        let has_own = choice.rivals.iter().any(|rival| !rival.is_handout);
        for rival in choice.rivals.iter().filter(|rival| !rival.is_handout || !has_own) {
            let Some((count, value)) = best_value(rival, &choice.rivals, class) else { continue };
            let is_among_prose = rival.reading.piece().is_some() && !rival.reading.is_whole();
            ranked.insert((rival.is_handout, Reverse(count), is_among_prose, value));
        }
    }
    let mut flags: Vec<String> = Vec::new();
    for (.., value) in ranked {
        let flag = format!("--answer {}", quoted(&value));
        if !flags.contains(&flag) && flags.len() < VALUES_MAX {
            flags.push(flag);
        }
    }
    if flags.is_empty() {
        return String::new();
    }
    let count = unclear.len();
    let flags = flags.join(&say!(lang, zh: "\n  或者 ", en: "\n  or "));
    say!(lang,
        zh: "有{count}名学生看不出哪个文件或哪一列是答案。请指定答案在哪里，再运行一次：\n  {flags}\n",
        en: "For {count} of the students, it isn't clear which file or column is the answer. \
             Run the command again with the right one:\n  {flags}\n")
}

/// The value that picks this rival and none of the others, and for how many students it picks one
/// file or cell.
fn best_value(
    rival: &Candidate,
    rivals: &[&Candidate],
    class: &[HandedIn],
) -> Option<(usize, String)> {
    let mut best: Option<(usize, String)> = None;
    for value in values(rival.work) {
        let flag = AnswerFlag::new(std::slice::from_ref(&value));
        if rivals.iter().filter(|other| flag.names(other.work)).count() > 1 {
            continue;
        }
        let count = class.iter().filter(|student| flag.select(&student.works).len() == 1).count();
        if best.as_ref().is_none_or(|(most, _)| count > *most) {
            best = Some((count, value));
        }
    }
    best
}

/// The ways to name a file or a cell, the plainest first.
fn values(work: &Work) -> Vec<String> {
    let name = work.name();
    let by_extension = format!("*.{}", files::extension(Path::new(name)));
    match work.origin {
        Origin::File { has_prefix: true } => {
            let own_names = work.names_without_prefix().into_iter().rev().take(3);
            [by_extension].into_iter().chain(own_names.map(str::to_owned)).collect()
        }
        Origin::File { has_prefix: false } => {
            let folder = work.place.rsplit('/').nth(1).unwrap_or_default();
            vec![name.to_owned(), by_extension, format!("{folder}/{name}")]
        }
        Origin::Cell { role: CellRole::Other, .. } | Origin::Link => Vec::new(),
        // A form's heading may be a whole question.
        Origin::Cell { ref letter, .. } if name.chars().count() > 40 || name.contains('\n') => {
            vec![letter.clone()]
        }
        Origin::Cell { .. } => vec![name.to_owned()],
    }
}

/// As it can be pasted into any shell. A student chooses a file's name, so each sign that a shell
/// could act on becomes the wildcard `?`.
fn quoted(value: &str) -> String {
    let value = visible(value);
    if value.chars().all(|sign| sign.is_alphanumeric() || "._-/".contains(sign)) {
        return value;
    }
    let harmless =
        value.replace(|sign: char| !sign.is_alphanumeric() && !"._-/ *".contains(sign), "?");
    format!("\"{harmless}\"")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_name_becomes_a_command() {
        assert_eq!(quoted("答案.sql"), "答案.sql");
        assert_eq!(quoted("Response 1"), "\"Response 1\"");
        assert_eq!(quoted("$(rm x)\"`!%.sql"), "\"??rm x?????.sql\"");
    }
}
