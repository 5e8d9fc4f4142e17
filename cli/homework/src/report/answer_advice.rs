//! Works out which `--answer` would give a score to the students whose answer isn't clear.

use crate::{
    assign::{
        item::{CellRole, Item, Origin},
        submission::Submission,
    },
    extract::answer_flag::AnswerFlag,
    judge::choice::Choice,
    listing::first_few,
    read::{headings::has_any, upload::stem},
};
use fencelab::{printable::visible, say, wording::Lang};
use fencelab_files as files;
use std::{cmp::Reverse, collections::BTreeSet, path::Path};

/// How many values a sentence names.
const VALUES_MAX: usize = 4;

/// The values are taken from the first few students. Each is tried on the whole class.
const STUDENTS_MAX: usize = 10;

/// A file that is the same for all students is the instructor's, if at least this many have it.
const SAME_FOR_ALL_MIN: usize = 4;

/// A file with one of these words after the answer's name is no later version of it.
const NO_REVISIONS: &[&str] = &[
    "backup", "bak", "draft", "example", "old", "orig", "original", "schema", "setup", "starter",
    "template", "test", "tests", "旧", "原", "初稿", "草稿", "示例", "测试",
];

/// What to say about `--answer`. Empty if nobody needs it.
pub fn sentences(
    class: &[Submission],
    choices: &[Choice],
    flag: &AnswerFlag,
    lang: Lang,
) -> String {
    let about_columns =
        if flag.is_given() { String::new() } else { several_columns(choices, lang) };
    about_unclear(class, choices, flag, lang) + &about_columns
}

fn about_unclear(
    class: &[Submission],
    choices: &[Choice],
    flag: &AnswerFlag,
    lang: Lang,
) -> String {
    let count = choices.iter().filter(|choice| !choice.rivals.is_empty()).count();
    if count == 0 {
        return String::new();
    }
    let mut values = ranked_values(class, choices);
    values.retain(|value| !flag.spells_out(value));
    if values.is_empty() {
        return say!(lang,
            zh: "有{count}名学生看不出哪一份是答案，也没有适合全班的--answer。请删掉不算的文件或行，或者在成绩表里自己填分。\n",
            en: "For {count} of the students, it isn't clear which work is the answer, and no --answer fits the whole class. \
                 Remove the files or rows that don't count, or enter their scores in the table yourself.\n");
    }
    let flags = values.iter().take(VALUES_MAX).map(|value| format!("--answer {}", quoted(value)));
    let flags = flags.collect::<Vec<_>>().join(&say!(lang, zh: "\n  或者 ", en: "\n  or "));
    say!(lang,
        zh: "有{count}名学生看不出哪个文件或哪一列是答案。请指定答案在哪里，再运行一次：\n  {flags}\n",
        en: "For {count} of the students, it isn't clear which file or column is the answer. \
             Run the command again with the right one:\n  {flags}\n")
}

/// A form may take the answer in either of two columns, but the second may also have remarks.
fn several_columns(choices: &[Choice], lang: Lang) -> String {
    let columns: BTreeSet<&str> = choices.iter().filter_map(|choice| choice.column).collect();
    if columns.len() < 2 {
        return String::new();
    }
    let names = first_few(&columns.into_iter().map(quoted).collect::<Vec<_>>(), lang);
    say!(lang,
        zh: "分数来自不止一列：{names}。如果只有一列是学生的答案，请用--answer指定。\n",
        en: "The scores come from more than one column: {names}. If only one has the students' answers, name it with --answer.\n")
}

/// The likeliest first. A handout's name would give everybody its score, so that isn't among them.
fn ranked_values(class: &[Submission], choices: &[Choice]) -> Vec<String> {
    let unclear = class.iter().zip(choices).filter(|(_, choice)| !choice.rivals.is_empty());
    let mut ranked = BTreeSet::new();
    for (student, choice) in unclear.take(STUDENTS_MAX) {
        for rival in choice.rivals.iter().filter(|rival| !rival.is_handout) {
            if choice.rivals.iter().any(|other| may_be_revised_by(rival.item, other.item)) {
                continue;
            }
            let Some((count, value)) = best_value(rival.item, student, class) else { continue };
            let is_among_prose = rival.reading.is_among_prose();
            ranked.insert((Reverse(count), is_among_prose, value));
        }
    }
    let mut values: Vec<String> = Vec::new();
    for (.., value) in ranked {
        if !values.contains(&value) {
            values.push(value);
        }
    }
    values
}

/// `price_fixed.sql` may be a later version of `price.sql`, so that name could pick the wrong one.
fn may_be_revised_by(item: &Item, other: &Item) -> bool {
    let [name, other] = [item, other].map(|item| stem(item.name()).to_lowercase());
    let Some(ending) = other.strip_prefix(&name).filter(|ending| !ending.is_empty()) else {
        return false;
    };
    matches!(item.origin, Origin::File { .. }) && !has_any(ending, NO_REVISIONS)
}

/// The value that picks only this work of its student, and for how many students it picks one file
/// or cell. That has to be at least half of those who have handed in something.
fn best_value(item: &Item, student: &Submission, class: &[Submission]) -> Option<(usize, String)> {
    let mut best: Option<(usize, String)> = None;
    for value in values(item) {
        let flag = AnswerFlag::new(std::slice::from_ref(&value));
        let selected = flag.select(&student.items);
        if selected.iter().filter(|other| !other.is_named_as_feedback()).count() > 1 {
            continue;
        }
        let picks =
            class.iter().map(|other| flag.select(&other.items)).filter(|own| own.len() == 1);
        let checksums: Vec<u32> = picks.map(|own| own[0].content.checksum).collect();
        let count = checksums.len();
        if count >= SAME_FOR_ALL_MIN && BTreeSet::from_iter(checksums).len() == 1 {
            continue;
        }
        if best.as_ref().is_none_or(|(most, _)| count > *most) {
            best = Some((count, value));
        }
    }
    let present = class.iter().filter(|other| !other.items.is_empty()).count();
    best.filter(|(count, _)| 2 * count >= present)
}

/// The ways to name a file or a cell, the plainest first.
fn values(item: &Item) -> Vec<String> {
    let name = item.name();
    let by_extension = format!("*.{}", files::extension(Path::new(name)));
    match item.origin {
        Origin::File { has_prefix: true } => {
            let own_names = item.names_without_prefix().into_iter().rev().take(3);
            [by_extension].into_iter().chain(own_names.map(str::to_owned)).collect()
        }
        Origin::File { has_prefix: false } => {
            let folder = item.place.rsplit('/').nth(1).unwrap_or_default();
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
