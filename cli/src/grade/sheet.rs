//! Reads the sheet that Moodle or Canvas exports for grading, which is the only one that it imports.

use super::records;
use fencelab::{say, wording::Lang};
use std::ops::Range;

/// A platform's sheet, with one assignment's column.
pub struct Sheet {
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

impl Sheet {
    /// Reads a sheet. `title` picks one of Canvas' assignments.
    ///
    /// # Errors
    /// Says why it can't be filled in.
    pub fn parse(text: &str, title: Option<&str>, lang: Lang) -> Result<Self, String> {
        let delimiter = records::delimiter(text.lines().next().unwrap_or_default());
        let mut builder = csv::ReaderBuilder::new();
        let mut reader = builder
            .has_headers(false)
            .flexible(true)
            .delimiter(delimiter)
            .from_reader(text.as_bytes());
        let cells = |record: csv::StringRecord| record.iter().map(str::to_owned).collect();
        let mut rows: Vec<Vec<String>> = reader.records().flatten().map(cells).collect();
        rows.retain(|row| row.iter().any(|cell| !cell.trim().is_empty()));
        let width = rows.iter().map(Vec::len).max().unwrap_or(0);
        rows.iter_mut().for_each(|row| row.resize(width, String::new()));
        let place = |heading: &str| rows.first()?.iter().position(|cell| cell == heading);
        if let (Some(id_column), Some(section)) = (place("ID"), place("Section")) {
            return of_canvas(rows, delimiter, [id_column, section], title, lang);
        }
        if rows.len() > 1 && rows[1..].iter().all(|row| participant(&row[0]).is_some()) {
            return of_moodle(rows, delimiter, lang);
        }
        Err(say!(lang,
            zh: "这不是Moodle的离线评分表，也不是Canvas导出的成绩册",
            en: "this is neither Moodle's offline grading worksheet nor Canvas' gradebook export"))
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

/// A number with a decimal point or a decimal comma.
pub fn number(cell: &str) -> Option<f64> {
    cell.trim().replace(',', ".").parse().ok().filter(|number: &f64| number.is_finite())
}

/// The number in "Participant 101", in any language.
fn participant(cell: &str) -> Option<&str> {
    let word = cell.trim_end_matches(|sign: char| sign.is_ascii_digit());
    let is_word =
        word.contains(char::is_alphabetic) && !word.contains(|sign: char| sign.is_ascii_digit());
    cell.strip_prefix(word).filter(|digits| is_word && !digits.is_empty())
}

/// Its headings are translated. But the grade is followed by the maximum, the last column with one number in all rows.
fn of_moodle(rows: Vec<Vec<String>>, delimiter: u8, lang: Lang) -> Result<Sheet, String> {
    let maximum = |column: usize| {
        let cell = &rows[1][column];
        let points = number(cell).filter(|_| rows[1..].iter().all(|row| row[column] == *cell))?;
        Some((column - 1, points, cell.contains(',')))
    };
    let found = (2..rows[0].len()).rev().find_map(maximum).filter(|(_, points, _)| *points > 0.0);
    let (column, points_max, has_comma) = found.ok_or_else(|| no_points(lang))?;
    Ok(Sheet { rows, delimiter, column, points_max, has_comma, id_column: 0, first_student: 1 })
}

/// Other assignments' columns are dropped: importing them would undo the grades given since the export.
fn of_canvas(
    mut rows: Vec<Vec<String>>,
    delimiter: u8,
    [id_column, section]: [usize; 2],
    title: Option<&str>,
    lang: Lang,
) -> Result<Sheet, String> {
    let chosen = assignment(&rows[0], title, lang)?;
    for row in &mut rows {
        let cell = row[chosen].clone();
        row.truncate(section + 1);
        row.push(cell);
    }
    let column = section + 1;
    let first_student = 1 + rows[1..].iter().take_while(|row| row[id_column].is_empty()).count();
    let mut above = rows[1..first_student].iter().map(|row| &row[column]);
    let found = above.find_map(|cell| Some((number(cell)?, cell.contains(','))));
    let (points_max, has_comma) =
        found.filter(|(points, _)| *points > 0.0).ok_or_else(|| no_points(lang))?;
    Ok(Sheet { rows, delimiter, column, points_max, has_comma, id_column, first_student })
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
        zh: "里面没有这份作业的满分。作业要按分数计分，不能用等级",
        en: "it doesn't say how many points the assignment has. It has to be graded in points, not on a scale")
}
