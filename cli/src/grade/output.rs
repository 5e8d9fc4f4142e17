//! Saves the table without losing what an instructor has changed in the old one, and sums it up.

use super::{
    result::Grade,
    student::{self, Source, Student},
    table::{self, Row, Saved},
};
use crate::files;
use fencelab::{say, wording::Lang};
use std::{fs, path::Path};

/// How many students a sentence names.
const NAMES_MAX: usize = 10;

/// Checks that writing there destroys nothing but earlier grades.
///
/// # Errors
/// Names the file, and says why it's the wrong one.
pub fn check(path: &Path, lang: Lang) -> Result<(), String> {
    let is_free = !path.is_file() || path.metadata().is_ok_and(|file| file.len() == 0);
    let why = if !is_free && table::read(path).is_none() {
        say!(lang,
            zh: "这个文件已经存在，而且不是成绩表，所以没有覆盖。请换一个文件名",
            en: "this file exists and isn't a table of grades, so it stays as it is; choose another name")
    } else if table::OTHER_FORMATS.contains(&&*files::extension(path)) {
        say!(lang,
            zh: "grade只能写CSV，请用.csv结尾的文件名。Excel可以打开",
            en: "grade writes only CSV; choose a name that ends in .csv, which Excel opens")
    } else {
        return Ok(());
    };
    Err(files::about(path, &why, lang))
}

/// Writes the table, and says what became of the old one.
///
/// # Errors
/// Names the file that can't be written. The old table is still there.
pub fn save(path: &Path, rows: &mut [Row], lang: Lang) -> Result<String, String> {
    let mut said = String::new();
    if let Some(old) = path.is_file().then(|| table::read(path)).flatten() {
        let corrected = keep_corrections(rows, &old.rows);
        if !corrected.is_empty() {
            let names = names(&corrected, lang);
            said += &say!(lang,
                zh: "保留了你在旧表里改过的result和score：{names}。\n",
                en: "Your corrections of result and score were kept for: {names}.\n");
        }
        said += &back_up(path, &old, rows, lang)?;
    }
    // Without the byte order mark, Excel assumes the system's legacy encoding.
    files::write(path, &["\u{feff}", &table::csv(rows)].concat(), lang)?;
    Ok(said)
}

/// The same reason always gives the same result and score. So where they differ, the instructor has changed them.
/// Returns whose they are.
fn keep_corrections(rows: &mut [Row], old_rows: &[Row]) -> Vec<String> {
    let mut corrected = Vec::new();
    for row in rows {
        let mut same = old_rows.iter().filter(|old| old.who == row.who && old.why == row.why);
        let (Some(old), None) = (same.next(), same.next()) else { continue };
        if old.result != row.result || !old.score.is_empty() && old.score != row.score {
            let score = match &*old.result.to_lowercase() {
                // Only the result was changed.
                "pass" if old.score == row.score => "1",
                "fail" if old.score == row.score => "0",
                _ => &old.score,
            };
            score.clone_into(&mut row.score);
            row.result.clone_from(&old.result);
            corrected.push(row.who.clone());
        }
    }
    corrected
}

/// Copies the old table if it has anything that the new one hasn't, and says so.
fn back_up(path: &Path, old: &Saved, rows: &[Row], lang: Lang) -> Result<String, String> {
    if old.rows.iter().all(|old| rows.contains(old)) && !old.has_other_cells {
        return Ok(String::new());
    }
    let is_kept = |old: &Row| {
        rows.iter().any(|row| {
            row.who == old.who
                && row.result == old.result
                && (row.score == old.score || row.why == old.why)
        })
    };
    let changed: Vec<String> =
        old.rows.iter().filter(|old| !is_kept(old)).map(|old| old.who.clone()).collect();
    let copy = copy_aside(path, lang)?;
    let names = names(&changed, lang);
    let mut said = say!(lang, zh: "旧表另存为{copy}。", en: "The old table is now {copy}.");
    if !changed.is_empty() {
        said += &say!(lang, zh: "这些行的成绩和新表不同，你改过的分数没有保留：{names}。", en: " These rows differ from the new one: {names}. Any corrections in them weren't kept.");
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

/// Counts the grades, and names the rows that have no score.
pub fn summary(grades: &[Grade], rows: &[Row], lang: Lang) -> String {
    let count = |is: fn(&Grade) -> bool| grades.iter().filter(|grade| is(grade)).count();
    let passed = count(|grade| matches!(grade, Grade::Pass(_)));
    let failed = count(|grade| matches!(grade, Grade::Fail(_)));
    let stopped = count(|grade| matches!(grade, Grade::Stopped(_)));
    let unread = count(|grade| matches!(grade, Grade::Unread(_)));
    let counts = say!(lang,
        zh: "{passed}份通过，{failed}份未通过，{stopped}份提前停止，{unread}份读不了\n",
        en: "{passed} passed, {failed} failed, {stopped} stopped, {unread} unreadable\n");
    let unscored: Vec<String> =
        rows.iter().filter(|row| row.score.is_empty()).map(|row| row.who.clone()).collect();
    if unscored.is_empty() {
        return counts;
    }
    let (count, names) = (unscored.len(), names(&unscored, lang));
    counts
        + &say!(lang,
        zh: "{count}份没法判断，没有给分，请人工查看：{names}。\n",
        en: "{count} couldn't be judged and got no score. Look at them yourself: {names}.\n")
}

/// Names the rows that may be several students', and those that may be one student's.
pub fn unclear_owners(students: &[&Student], rows: &[Row], lang: Lang) -> String {
    let mut said = String::new();
    let shared = students.iter().zip(rows).filter(|(it, _)| it.source == Source::SeveralIds);
    let shared: Vec<String> = shared.map(|(_, row)| row.who.clone()).collect();
    if !shared.is_empty() {
        let names = names(&shared, lang);
        said += &say!(lang,
            zh: "名字里有几个号码，看不出是谁的作业，所以没有填id：{names}。\n",
            en: "These have several numbers that could be a student's, so they got no id: {names}.\n");
    }
    for group in student::lookalikes(students) {
        let whose: Vec<String> = group.iter().map(|place| rows[*place].who.clone()).collect();
        let names = names(&whose, lang);
        said += &say!(lang,
            zh: "看不出是不是同一名学生，所以各占一行：{names}。\n",
            en: "These may be one student's, but got a row each: {names}.\n");
    }
    said
}

/// The first few of these students, in a sentence.
pub fn names(all: &[String], lang: Lang) -> String {
    let first = all[..all.len().min(NAMES_MAX)].join(&say!(lang, zh: "、", en: ", "));
    match all.len().saturating_sub(NAMES_MAX) {
        0 => first,
        more => say!(lang, zh: "{first}，还有{more}份", en: "{first} and {more} more"),
    }
}
