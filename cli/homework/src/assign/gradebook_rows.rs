//! Finds a submission's rows in a platform's sheet: its student's, or those of its team.

use super::{
    matching::{NameIndex, Owner, StudentIndex, Students},
    roster::Roster,
    student::{IdSource, Student},
};
use crate::{
    read::grading_sheet::GradingSheet,
    words::{self, is_chinese, is_same_name},
};
use std::collections::BTreeSet;

/// Why points aren't filled in.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Unfilled {
    UnknownId,
    RepeatedId,
    UnknownGroup,
    OtherName,
    BadScore,
    OtherGrade,
}

/// The rows of the sheet for one student or team.
pub type GradebookRows = Result<Vec<usize>, Unfilled>;

/// The row of each of a roster's `count` students. A row is matched as their work is.
pub fn by_roster(sheet: &GradingSheet, roster: &Roster, count: usize) -> Vec<GradebookRows> {
    let mut all: Vec<GradebookRows> = vec![Err(Unfilled::UnknownId); count];
    for row in sheet.student_rows() {
        if let Owner::One(student) = roster.owner(&sheet.rows[row][..sheet.column]) {
            let is_first = all[student] == Err(Unfilled::UnknownId);
            all[student] = if is_first { Ok(vec![row]) } else { Err(Unfilled::RepeatedId) };
        }
    }
    all
}

/// Without a roster: the rows for each of these students or teams, by their ids in the download.
pub fn by_ids(sheet: &GradingSheet, students: &[&Student]) -> Vec<GradebookRows> {
    let groups = group_column(sheet, students).map(|column| (column, rows_by_name(sheet, column)));
    let rows_by_id = rows_by_id(sheet, students);
    let names = SheetNames::new(sheet);
    let mut namesakes = StudentIndex::default();
    for (place, student) in students.iter().enumerate() {
        namesakes.add(&student.name, place);
    }

    let mut all = Vec::new();
    for student in students {
        // A group's id may be some participant's, too.
        if let Some((column, groups)) = &groups
            && student.source == IdSource::Moodle
        {
            let members: Vec<usize> = groups.all(&as_folder(&student.name)).collect();
            // The groups `A/B` and `AB` get the same folder.
            let spellings: BTreeSet<_> =
                members.iter().map(|row| &sheet.rows[*row][*column]).collect();
            let is_unique = spellings.len() == 1 && namesakes.count(&student.name) == 1;
            all.push(if is_unique { Ok(members) } else { Err(Unfilled::UnknownGroup) });
            continue;
        }
        all.push(match rows_by_id.owner(&student.id.to_lowercase()) {
            Owner::One(row) if contradicts(student, sheet, row, &names) => Err(Unfilled::OtherName),
            Owner::One(row) => Ok(vec![row]),
            Owner::Several(_) => Err(Unfilled::RepeatedId),
            Owner::Nobody => Err(Unfilled::UnknownId),
        });
    }
    all
}

/// The column of groups, if Moodle's folders have their names. Headings are translated, so the cells have to tell.
fn group_column(sheet: &GradingSheet, students: &[&Student]) -> Option<usize> {
    let folders = students.iter().filter(|student| student.source == IdSource::Moodle);
    let names: Vec<String> = folders.map(|folder| as_folder(&folder.name)).collect();
    let mut counts = Vec::new();
    for column in 0..sheet.column {
        let rows = rows_by_name(sheet, column);
        counts.push(names.iter().filter(|name| rows.count(name) > 0).count());
    }
    let best = (2..sheet.column).max_by_key(|column| counts[*column])?;
    // Teams of one may be named after their students. Their column is the last before the grade.
    let fits_better =
        counts[best] > counts[1] || counts[best] == counts[1] && best + 1 == sheet.column;
    (sheet.is_moodle() && counts[best] > 0 && fits_better).then_some(best)
}

fn rows_by_name(sheet: &GradingSheet, column: usize) -> StudentIndex {
    let mut rows = StudentIndex::default();
    for row in sheet.student_rows() {
        rows.add(&as_folder(&sheet.rows[row][column]), row);
    }
    rows
}

/// A name as Moodle writes it in a download.
fn as_folder(name: &str) -> String {
    let name =
        words::composed(name).replace(|sign| "&<>\"`|':\\/".contains(sign), "").replace('_', " ");
    name.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// The rows for each of these students' ids. A form may have asked for the student number or the
/// email address, so the ids are those of the column that has the most.
fn rows_by_id(sheet: &GradingSheet, students: &[&Student]) -> StudentIndex {
    let ids: BTreeSet<String> = students.iter().map(|student| student.id.to_lowercase()).collect();
    let in_column = |column: usize| {
        let mut rows = StudentIndex::default();
        for row in sheet.student_rows() {
            // A worksheet that is graded itself has "Participant 49" for an id.
            let spellings =
                [sheet.id(row, column), &sheet.rows[row][column]].map(str::to_lowercase);
            if let Some(id) = spellings.into_iter().find(|id| !id.is_empty() && ids.contains(id)) {
                rows.add(&id, row);
            }
        }
        rows
    };
    // The platform's own ids are last, so that they win a tie.
    let columns = (0..sheet.column).chain([sheet.id_column]);
    columns.map(in_column).max_by_key(StudentIndex::key_count).unwrap_or_default()
}

/// Whether the row is somebody else's, although it has this student's id.
fn contradicts(student: &Student, sheet: &GradingSheet, row: usize, names: &SheetNames) -> bool {
    let name = &student.name;
    // With anonymous grading, Moodle's name for everybody is "Participant".
    let own_names = [sheet.name(row), sheet.rows[row][0].trim_end_matches(char::is_numeric)];
    if own_names.iter().any(|own| is_same_name(name, own)) {
        return false;
    }
    let is_comparable = name.contains(is_chinese) == sheet.name(row).contains(is_chinese);
    match student.source {
        IdSource::Moodle | IdSource::Counter => true,
        IdSource::Canvas if is_comparable => true,
        _ => {
            // Students type nicknames and pinyin, so only a classmate's name counts against the id.
            let named = names.rows_named_by(student);
            !named.is_empty() && !named.contains(&row)
        }
    }
}

/// A sheet's rows by their students' names.
#[derive(Default)]
struct SheetNames {
    by_words: NameIndex,
    by_letters: StudentIndex,
    /// A Chinese name may stand anywhere in a text, without spaces around it.
    chinese: StudentIndex,
    chinese_lengths: BTreeSet<usize>,
}

impl SheetNames {
    fn new(sheet: &GradingSheet) -> Self {
        let mut names = Self::default();
        for row in sheet.student_rows() {
            let name = sheet.name(row);
            names.by_words.add(words::name_words(name), row);
            names.by_letters.add(&words::sorted_letters(name), row);
            if name.contains(is_chinese) {
                names.chinese.add(name, row);
                names.chinese_lengths.insert(name.len());
            }
        }
        names
    }

    /// The rows whose name is in this student's file name, or in their line of a list.
    fn rows_named_by(&self, student: &Student) -> Students {
        let mut rows = Students::new();
        for text in [&student.name, &student.beside_id] {
            if words::personal(text).is_empty() {
                continue;
            }
            rows.extend(self.by_words.overlapping(&words::name_words(text)));
            rows.extend(self.by_letters.all(&words::sorted_letters(text)));
            for length in &self.chinese_lengths {
                let parts = (0..text.len()).filter_map(|start| text.get(start..start + length));
                rows.extend(parts.flat_map(|part| self.chinese.all(part)));
            }
        }
        rows
    }
}
