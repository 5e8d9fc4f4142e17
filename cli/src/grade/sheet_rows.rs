//! Finds a submission's rows in a platform's sheet: its student's, or those of its team.

use super::{
    roster::{Owner, Roster},
    sheet::Sheet,
    student::{Source, Student},
    words::{self, is_chinese, is_same_name},
};
use fencelab::{say, wording::Lang};
use std::collections::BTreeMap;

/// Why points aren't filled in.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Miss {
    UnknownId,
    RepeatedId,
    UnknownGroup,
    OtherName,
    BadScore,
    OtherGrade,
}

impl Miss {
    pub fn sentence(self, names: &str, lang: Lang) -> String {
        match self {
            Self::UnknownId => say!(lang,
                zh: "没有填，因为表里没有这个id：{names}。\n",
                en: "Not filled in, because the id isn't in the sheet: {names}.\n"),
            Self::RepeatedId => say!(lang,
                zh: "没有填，因为几份作业或表里的几行用了同一个id：{names}。\n",
                en: "Not filled in, because several submissions or rows have the id: {names}.\n"),
            Self::UnknownGroup => say!(lang,
                zh: "没有填，因为表里没有这个小组，或者小组重名：{names}。\n",
                en: "Not filled in, because the group isn't in the sheet or its name isn't unique: {names}.\n"),
            Self::OtherName => say!(lang,
                zh: "没有填，因为这个id在表里是另一个名字：{names}。\n",
                en: "Not filled in, because the sheet has another name for the id: {names}.\n"),
            Self::BadScore => say!(lang,
                zh: "没有填，因为score不是0到1之间的数：{names}。\n",
                en: "Not filled in, because the score isn't a number from 0 to 1: {names}.\n"),
            Self::OtherGrade => say!(lang,
                zh: "表里已有不同的成绩，没有改动：{names}。\n",
                en: "The sheet has another grade already, which stays, for: {names}.\n"),
        }
    }
}

/// The rows of the sheet for one student or team.
pub type Places = Result<Vec<usize>, Miss>;

/// The row of each of a roster's `count` students. A row is matched as their work is.
pub fn by_roster(sheet: &Sheet, roster: &Roster, count: usize) -> Vec<Places> {
    let mut all: Vec<Places> = vec![Err(Miss::UnknownId); count];
    for row in sheet.student_rows() {
        if let Owner::One(student) = roster.owner(&sheet.rows[row][..sheet.column]) {
            let is_first = all[student] == Err(Miss::UnknownId);
            all[student] = if is_first { Ok(vec![row]) } else { Err(Miss::RepeatedId) };
        }
    }
    all
}

/// Without a roster: the rows for each of these students or teams, by their ids in the download.
pub fn by_ids(sheet: &Sheet, students: &[&Student]) -> Vec<Places> {
    let groups = group_column(sheet, students).map(|column| groups(sheet, column));
    let rows_by_id = rows_by_id(sheet, students);
    let mut all = Vec::new();
    for student in students {
        // A group's id may be some participant's, too.
        if let Some(groups) = groups.as_ref().filter(|_| student.source == Source::Moodle) {
            let members = groups.get(&as_folder(&student.name)).cloned();
            let namesakes = students.iter().filter(|other| other.name == student.name).count();
            all.push(members.filter(|_| namesakes == 1).ok_or(Miss::UnknownGroup));
            continue;
        }
        all.push(match rows_by_id.get(&student.id.to_lowercase()).map(Vec::as_slice) {
            Some(&[row]) if contradicts(student, sheet, row) => Err(Miss::OtherName),
            Some(&[row]) => Ok(vec![row]),
            Some(_) => Err(Miss::RepeatedId),
            None => Err(Miss::UnknownId),
        });
    }
    all
}

/// The column of groups, if Moodle's folders have their names. Headings are translated, so the cells have to tell.
fn group_column(sheet: &Sheet, students: &[&Student]) -> Option<usize> {
    let folders = students.iter().filter(|student| student.source == Source::Moodle);
    let names: Vec<String> = folders.map(|folder| as_folder(&folder.name)).collect();
    let mut counts = Vec::new();
    for column in 0..sheet.column {
        let rows = rows_by_name(sheet, column);
        counts.push(names.iter().filter(|name| rows.contains_key(*name)).count());
    }
    let best = (2..sheet.column).max_by_key(|column| counts[*column])?;
    // Teams of one may be named after their students. Their column is the last before the grade.
    let fits_better =
        counts[best] > counts[1] || counts[best] == counts[1] && best + 1 == sheet.column;
    (sheet.is_moodle() && counts[best] > 0 && fits_better).then_some(best)
}

/// The members of each group, unless its folder could be another group's: `A/B` and `AB`.
fn groups(sheet: &Sheet, column: usize) -> BTreeMap<String, Vec<usize>> {
    let mut groups = rows_by_name(sheet, column);
    let name = |row: usize| &sheet.rows[row][column];
    groups.retain(|_, rows| rows.iter().all(|row| name(*row) == name(rows[0])));
    groups
}

fn rows_by_name(sheet: &Sheet, column: usize) -> BTreeMap<String, Vec<usize>> {
    let mut rows: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for row in sheet.student_rows() {
        rows.entry(as_folder(&sheet.rows[row][column])).or_default().push(row);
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
fn rows_by_id(sheet: &Sheet, students: &[&Student]) -> BTreeMap<String, Vec<usize>> {
    let ids: Vec<String> = students.iter().map(|student| student.id.to_lowercase()).collect();
    let in_column = |column: usize| {
        let mut rows: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for row in sheet.student_rows() {
            // A worksheet that is graded itself has "Participant 49" for an id.
            let spellings =
                [sheet.id(row, column), &sheet.rows[row][column]].map(str::to_lowercase);
            if let Some(id) = spellings.into_iter().find(|id| !id.is_empty() && ids.contains(id)) {
                rows.entry(id).or_default().push(row);
            }
        }
        rows
    };
    // The platform's own ids are last, so that they win a tie.
    let columns = (0..sheet.column).chain([sheet.id_column]);
    columns.map(in_column).max_by_key(BTreeMap::len).unwrap_or_default()
}

/// Whether the row is somebody else's, although it has this student's id.
fn contradicts(student: &Student, sheet: &Sheet, row: usize) -> bool {
    let name = &student.name;
    // With anonymous grading, Moodle's name for everybody is "Participant".
    let own_names = [sheet.name(row), sheet.rows[row][0].trim_end_matches(char::is_numeric)];
    if own_names.iter().any(|own| is_same_name(name, own)) {
        return false;
    }
    let is_comparable = name.contains(is_chinese) == sheet.name(row).contains(is_chinese);
    match student.source {
        Source::Moodle | Source::Counter => true,
        Source::Canvas if is_comparable => true,
        _ if names(student, sheet.name(row)) => false,
        // Students type nicknames and pinyin.
        _ => sheet.student_rows().any(|other| names(student, sheet.name(other))),
    }
}

/// Whether a file's name or a list's line has this name in it.
fn names(student: &Student, name: &str) -> bool {
    let mut parts = [&student.name, &student.beside_id].into_iter();
    parts.any(|part| {
        let is_within = name.contains(is_chinese) && part.contains(name);
        !words::personal(part).is_empty() && (is_within || is_same_name(part, name))
    })
}
