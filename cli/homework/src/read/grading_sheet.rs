//! Reads the sheet that Moodle or Canvas exports for grading, which is the only one that it imports.

use super::{
    headings::is_total,
    table::{self, Table, filled_count, parse_number},
};
use fencelab::{say, wording::Lang};
use std::ops::Range;

/// How many rows an instructor may have put above the header.
const TITLE_ROWS_MAX: usize = 200;

/// A platform's sheet, with one assignment's column.
pub struct GradingSheet {
    /// The header comes first.
    pub rows: Vec<Vec<String>>,
    pub delimiter: u8,
    /// The column of the points. Those before it say who the student is.
    pub column: usize,
    pub points_max: f64,
    /// Whether its numbers have a decimal comma.
    has_comma: bool,
    /// The column of the ids that the platform's downloads have.
    pub id_column: usize,
    /// The place of the first student's row.
    pub first_student: usize,
}

impl GradingSheet {
    /// Reads a sheet. `title` picks one of Canvas' assignments.
    ///
    /// # Errors
    /// Says why it can't be filled in.
    pub fn new(table: &Table, title: Option<&str>, lang: Lang) -> Result<Self, String> {
        let mut headings = Vec::new();
        for &delimiter in &table.delimiters {
            let mut rows = rows(table, delimiter);
            if let Some((header, columns)) = canvas_header(&rows) {
                return of_canvas(rows.split_off(header), delimiter, columns, title, lang);
            }
            if let Some(header) = moodle_header(&rows) {
                if title.is_some() {
                    return Err(say!(lang,
                        zh: "--column只用于Canvas的成绩表。Moodle的评分表只有一份作业，请去掉这个参数",
                        en: "--column is only for Canvas' sheet. Moodle's has one assignment, so leave the flag out"));
                }
                return of_moodle(rows.split_off(header), delimiter, lang);
            }
            headings.extend(rows.into_iter().take(TITLE_ROWS_MAX + 1).flatten());
        }
        Err(missing_column(&headings, lang))
    }

    /// What a student's cell says that their id is.
    pub fn id(&self, row: usize, column: usize) -> &str {
        let cell = self.rows[row][column].trim();
        if column == self.id_column { participant(cell).unwrap_or(cell) } else { cell }
    }

    /// The student's name. Moodle's is beside the id.
    pub fn name(&self, row: usize) -> &str {
        &self.rows[row][usize::from(self.is_moodle())]
    }

    pub fn is_moodle(&self) -> bool {
        self.id_column == 0
    }

    pub fn student_rows(&self) -> Range<usize> {
        self.first_student..self.rows.len()
    }

    /// Moodle's "Feedback comments", in any language. Only it can follow the time of the grade.
    pub fn feedback_column(&self) -> Option<usize> {
        let last = self.rows[0].len() - 1;
        let follows_time = self.rows.iter().all(|row| !row[last - 1].is_empty());
        (self.is_moodle() && last > self.column + 2 && follows_time).then_some(last)
    }

    /// Points, as this sheet writes numbers.
    pub fn format_points(&self, points: f64) -> String {
        let text = format!("{points:.2}");
        if self.has_comma { text.replace('.', ",") } else { text }
    }
}

/// The rows that aren't empty or a total, all of one width.
fn rows(table: &Table, delimiter: u8) -> Vec<Vec<String>> {
    let mut rows: Vec<Vec<String>> = Vec::new();
    for record in &table.records {
        let row = record.split_at(delimiter);
        let is_canvas_maximum = row.first().is_some_and(|cell| cell.trim() == "Points Possible");
        if filled_count(&row) > 0 && (is_canvas_maximum || !is_total(&row)) {
            rows.push(row);
        }
    }
    table::pad(&mut rows, 0);
    rows
}

/// The place of Canvas' header, and those of its columns `ID` and `Section`.
fn canvas_header(rows: &[Vec<String>]) -> Option<(usize, [usize; 2])> {
    rows.iter().take(TITLE_ROWS_MAX + 1).enumerate().find_map(|(place, row)| {
        let id = row.iter().position(|cell| cell.trim() == "ID")?;
        let section = row.iter().position(|cell| cell.trim() == "Section")?;
        Some((place, [id, section]))
    })
}

/// The place of Moodle's header, which is right above the participants.
fn moodle_header(rows: &[Vec<String>]) -> Option<usize> {
    let below = rows.iter().rev().skip_while(|row| !is_participant(row));
    let not_yet_students = below.skip_while(|row| is_participant(row)).count();
    not_yet_students.checked_sub(1).filter(|header| *header <= TITLE_ROWS_MAX)
}

/// A title such as `Homework 3` has no name and no maximum beside it.
fn is_participant(row: &[String]) -> bool {
    participant(&row[0]).is_some() && filled_count(row) > 2
}

/// Says which column the sheet would need. `headings` are the cells of its first rows.
fn missing_column(headings: &[String], lang: Lang) -> String {
    let has = |wanted: &str| headings.iter().any(|heading| heading == wanted);
    let missing = if has("ID") && !has("Section") {
        say!(lang, zh: "缺少Canvas的“Section”这一列", en: "Canvas' column “Section” is missing")
    } else if has("Section") {
        say!(lang, zh: "缺少Canvas的“ID”这一列", en: "Canvas' column “ID” is missing")
    } else {
        say!(lang,
            zh: "Moodle的第一列应该是“Identifier”（如“Participant 101”），Canvas的应该有“ID”和“Section”两列",
            en: "it has no first column “Identifier”, with cells such as “Participant 101” (Moodle), \
                 and no columns “ID” and “Section” (Canvas)")
    };
    say!(lang,
        zh: "这不是Moodle的离线评分表，也不是Canvas导出的成绩册：{missing}",
        en: "this is neither Moodle's offline grading worksheet nor Canvas' gradebook export: {missing}")
}

/// The number in "Participant 101", in any language.
pub fn participant(cell: &str) -> Option<&str> {
    let word = cell.trim_end_matches(|sign: char| sign.is_ascii_digit());
    let is_word =
        word.contains(char::is_alphabetic) && !word.contains(|sign: char| sign.is_ascii_digit());
    cell.strip_prefix(word).filter(|digits| is_word && !digits.is_empty())
}

/// Its headings are translated. But the grade is followed by the maximum, the last column with one number in all rows.
fn of_moodle(
    mut rows: Vec<Vec<String>>,
    delimiter: u8,
    lang: Lang,
) -> Result<GradingSheet, String> {
    // Moodle wouldn't import a remark below the last student.
    rows.truncate(1 + rows[1..].iter().take_while(|row| is_participant(row)).count());
    let maximum = |column: usize| {
        let cell = &rows[1][column];
        let points =
            parse_number(cell).filter(|_| rows[1..].iter().all(|row| row[column] == *cell))?;
        Some((column - 1, points, cell.contains(',')))
    };
    let found = (2..rows[0].len()).rev().find_map(maximum).filter(|(_, points, _)| *points > 0.0);
    let (column, points_max, has_comma) = found.ok_or_else(|| no_points(lang))?;
    Ok(GradingSheet {
        rows,
        delimiter,
        column,
        points_max,
        has_comma,
        id_column: 0,
        first_student: 1,
    })
}

/// Other assignments' columns are dropped: importing them would undo the grades given since the export.
fn of_canvas(
    mut rows: Vec<Vec<String>>,
    delimiter: u8,
    [id_column, section]: [usize; 2],
    title: Option<&str>,
    lang: Lang,
) -> Result<GradingSheet, String> {
    let chosen = assignment(&rows[0], title, lang)?;
    for row in &mut rows {
        let cell = row[chosen].clone();
        row.truncate(section + 1);
        row.push(cell);
    }
    let column = section + 1;
    let first_student = 1 + rows[1..].iter().take_while(|row| row[id_column].is_empty()).count();
    let mut above = rows[1..first_student].iter().map(|row| &row[column]);
    let found = above.find_map(|cell| Some((parse_number(cell)?, cell.contains(','))));
    let (points_max, has_comma) =
        found.filter(|(points, _)| *points > 0.0).ok_or_else(|| no_points(lang))?;
    Ok(GradingSheet { rows, delimiter, column, points_max, has_comma, id_column, first_student })
}

/// The column of the one assignment, `Title (123)`, that `title` names.
fn assignment(headings: &[String], title: Option<&str>, lang: Lang) -> Result<usize, String> {
    let own_title = |column: usize| {
        let (title, id) = headings[column].strip_suffix(')')?.rsplit_once(" (")?;
        id.parse::<u64>().is_ok().then(|| title.to_lowercase())
    };
    let all: Vec<usize> =
        (0..headings.len()).filter(|column| own_title(*column).is_some()).collect();
    let wanted = title.unwrap_or_default().trim().to_lowercase();
    let mut fitting = all.clone();
    fitting.retain(|column| headings[*column].to_lowercase().contains(&wanted));
    if fitting.len() > 1 {
        fitting.retain(|column| own_title(*column).as_ref() == Some(&wanted));
    }
    if let [column] = fitting[..] {
        return Ok(column);
    }
    if all.is_empty() {
        return Err(say!(lang,
            zh: "里面没有作业。请先发布作业，再导出成绩册",
            en: "it has no assignment; publish yours, and export the gradebook again"));
    }
    let list: String = all.iter().flat_map(|column| ["\n  ", &headings[*column]]).collect();
    let list = fencelab::printable::visible(&list);
    Err(say!(lang,
        zh: "请用--column指定其中一份作业：{list}",
        en: "name one of its assignments with --column:{list}"))
}

fn no_points(lang: Lang) -> String {
    say!(lang,
        zh: "里面没有这份作业的满分：缺少Moodle的“最高成绩”（Maximum grade）列，或者Canvas的“Points Possible”行。作业要按分数计分，不能用等级",
        en: "it doesn't say how many points the assignment has: Moodle's column “Maximum grade”, or Canvas' row \
             “Points Possible”, is missing or has no number. The assignment has to be graded in points, not on a scale")
}
