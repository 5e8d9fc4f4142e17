//! Saves the table without losing what an instructor has changed in the old one.

use super::{
    corrections::{self, Corrections},
    grade_table::{self, GradeRow, SavedTable},
};
use crate::{
    assign::Class,
    listing::first_few,
    read::{guesses::Guesses, table::parse_number},
};
use fencelab::{say, wording::Lang};
use fencelab_files as files;
use std::{collections::BTreeSet, fs, path::Path};

/// Checks that writing there destroys nothing but earlier grades.
///
/// # Errors
/// Names the file, and says why it's the wrong one.
pub fn check_output(path: &Path, lang: Lang) -> Result<(), String> {
    let is_free = !path.is_file() || path.metadata().is_ok_and(|file| file.len() == 0);
    let why = if !is_free && grade_table::read(path).is_none() {
        say!(lang,
            zh: "这个文件已经存在，而且不是成绩表，所以没有覆盖。请换一个文件名",
            en: "this file exists and isn't a table of grades, so it stays as it is; choose another name")
    } else if grade_table::OTHER_FORMATS.contains(&&*files::extension(path)) {
        say!(lang,
            zh: "grade只能写CSV，请用.csv结尾的文件名。Excel可以打开",
            en: "grade writes only CSV; choose a name that ends in .csv, which Excel opens")
    } else {
        return Ok(());
    };
    Err(files::about(path, &why, lang))
}

/// What became of the table that was there before.
#[derive(Default)]
pub struct OldTable {
    pub corrections: Corrections,
    /// For the summary.
    pub said: String,
}

/// Writes the table, with the corrections of the old one.
///
/// # Errors
/// Names the file that can't be written. The old table is still there.
pub fn with_corrections(
    path: &Path,
    rows: &mut [GradeRow],
    class: &Class,
    guesses: &mut Guesses,
    lang: Lang,
) -> Result<OldTable, String> {
    let mut about_old = OldTable::default();
    let mut saved_rows = rows.to_vec();
    if let Some(old) = path.is_file().then(|| grade_table::read(path)).flatten() {
        guesses.add_file(path, old.guess);
        about_old.corrections = corrections::carry_over(&old.rows, rows, class);
        saved_rows = [rows, &about_old.corrections.waiting[..]].concat();
        about_old.said = about_corrections(&about_old.corrections, lang);
        about_old.said += &about_bad_scores(rows, lang);
        about_old.said += &back_up(path, &old, &saved_rows, lang)?;
    }
    // Without the byte order mark, Excel assumes the system's legacy encoding.
    files::write(path, &["\u{feff}", &grade_table::csv(&saved_rows)].concat(), lang)?;
    Ok(about_old)
}

fn about_corrections(
    Corrections { kept, without_work, unsure, regraded, renamed, lost, emptied, .. }: &Corrections,
    lang: Lang,
) -> String {
    let mut said = String::new();
    if !kept.is_empty() {
        let names = first_few(kept, lang);
        said += &say!(lang,
            zh: "保留了你在旧表里改过的result和score：{names}。\n",
            en: "Your corrections of result and score were kept for: {names}.\n");
    }
    if !unsure.is_empty() {
        let names = first_few(unsure, lang);
        said += &say!(lang,
            zh: "其中这几份，我们这次给的分和上次不同。如果学生后来重交过，请再看一下：{names}。\n",
            en: "For some of those, our own score has changed. If they've handed in new work, look at it: {names}.\n");
    }
    if !regraded.is_empty() {
        let names = regraded.join(&say!(lang, zh: "、", en: ", "));
        said += &say!(lang,
            zh: "其中这几份，这次评的是另一次提交，或者我们给的分变了，建议再看一下：{names}。\n",
            en: "Some of those are worth a look, because another attempt counts now, or our own score has changed: {names}.\n");
    }
    for (old, new) in renamed {
        said += &say!(lang,
            zh: "“{old}”的作业没变，位置也没变，现在叫“{new}”。如果不是同一个学生，请删掉那一行，再评一次。\n",
            en: "The work of \"{old}\" is unchanged and in its place, but is now named \"{new}\". \
                 If that's another student, delete the row and grade again.\n");
    }
    if !without_work.is_empty() {
        let names = without_work.join(&say!(lang, zh: "、", en: ", "));
        said += &say!(lang,
            zh: "这些学生没有找到作业，但保留了你填的分数：{names}。如果那是另一道题的分数，请删掉那一行，或者用-o另写一张表。\n",
            en: "These students have a kept score without any work: {names}. \
                 If it's from another exercise, delete the row, or name a new table with -o.\n");
    }
    if !lost.is_empty() {
        let names = lost.join(&say!(lang, zh: "、", en: ", "));
        said += &say!(lang,
            zh: "这些作业已经变了或者不在了，所以你改过的分数没有保留：{names}。\n",
            en: "Your corrections weren't kept where the work has changed or is gone: {names}.\n");
    }
    if !emptied.is_empty() {
        let names = emptied.join(&say!(lang, zh: "、", en: ", "));
        said += &say!(lang,
            zh: "你清空的score已重新评分：{names}。想暂不给分，请清空score，同时把result改成hold。\n",
            en: "The scores that you emptied were graded again: {names}. To withhold a score, empty it and change its result to “hold”.\n");
    }
    said
}

/// An instructor may have entered points in place of a score.
fn about_bad_scores(rows: &[GradeRow], lang: Lang) -> String {
    let mut whose = Vec::new();
    for row in rows.iter().filter(|row| !row.score.is_empty()) {
        if !parse_number(&row.score).is_some_and(|score| (0.0..=1.0).contains(&score)) {
            whose.push(row.who.clone());
        }
    }
    if whose.is_empty() {
        return String::new();
    }
    let names = first_few(&whose, lang);
    say!(lang, zh: "这些score不是0到1之间的数：{names}。\n", en: "These scores aren't numbers from 0 to 1: {names}.\n")
}

/// Copies the old table if it has anything that the new one hasn't, and says so.
fn back_up(path: &Path, old: &SavedTable, rows: &[GradeRow], lang: Lang) -> Result<String, String> {
    let new_rows = BTreeSet::from_iter(rows);
    let changed: Vec<&GradeRow> = old.rows.iter().filter(|old| !new_rows.contains(old)).collect();
    if changed.is_empty() && !old.has_other_cells {
        return Ok(String::new());
    }
    let copy = copy_aside(path, lang)?;
    let mut said = say!(lang, zh: "旧表另存为{copy}。", en: "The old table is now {copy}.");
    let new_scores: BTreeSet<_> = rows.iter().map(|row| (&row.who, &row.score)).collect();
    let mut rescored = Vec::new();
    for old in changed.into_iter().filter(|old| !old.score.is_empty()) {
        if !new_scores.contains(&(&old.who, &old.score)) {
            rescored.push(old.who.clone());
        }
    }
    if !rescored.is_empty() {
        let names = first_few(&rescored, lang);
        said += &say!(lang, zh: "这些行的成绩和新表不同：{names}。", en: " These rows differ from the new one: {names}.");
    }
    if old.has_other_cells {
        said +=
            &say!(lang, zh: "你加的列只在旧表里。", en: " Only it has the columns that you added.");
    }
    Ok(said + "\n")
}

/// Copies `grades.csv` to `grades.old-1.csv`, or the next number that's free. Returns that name.
///
/// # Errors
/// Names the file that can't be written.
pub fn copy_aside(path: &Path, lang: Lang) -> Result<String, String> {
    let mut names = (1..u32::MAX).map(|number| path.with_extension(format!("old-{number}.csv")));
    let copy = names.find(|name| name.symlink_metadata().is_err()).unwrap_or_default();
    fs::copy(path, &copy)
        .map_err(|error| files::about(&copy, &files::reason(&error, lang), lang))?;
    Ok(files::name(&copy))
}
