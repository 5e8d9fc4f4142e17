//! Fills the scores into a copy of the platform's sheet. Grades that are already in it stay.

use super::{
    corrections::Corrections,
    grade_table::{GradeRow, OTHER_FORMATS},
    save::copy_aside,
};
use crate::{
    assign::{
        Class,
        gradebook_rows::{GradebookRows, Unfilled},
        student::IdSource,
    },
    listing::first_few,
    read::{
        grading_sheet::GradingSheet,
        guesses::Guesses,
        table::{self, Table, parse_number},
    },
};
use fencelab::{printable::visible, say, wording::Lang};
use fencelab_files as files;
use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
};

const BYTE_ORDER_MARK: &str = "\u{feff}";

/// A platform's sheet, and where its filled copy goes.
pub struct Gradebook {
    path: PathBuf,
    copy: PathBuf,
    sheet: GradingSheet,
    /// Canvas compares its first heading exactly, so the copy has a byte order mark only if the sheet has one.
    has_mark: bool,
    /// Where each submission's points go, once the class is known.
    places: Vec<GradebookRows>,
}

impl Gradebook {
    /// Reads the sheet. `title` picks one of Canvas' assignments.
    ///
    /// # Errors
    /// Names the file, and says why it can't be filled in.
    pub fn read(
        path: &Path,
        title: Option<&str>,
        guesses: &mut Guesses,
        lang: Lang,
    ) -> Result<Self, String> {
        let refuse = |why: String| files::about(path, &why, lang);
        if OTHER_FORMATS.contains(&&*files::extension(path)) {
            return Err(refuse(say!(lang,
                zh: "--gradebook要用平台导出的CSV文件",
                en: "--gradebook needs the CSV file that the platform exports")));
        }
        let bytes = fs::read(path).map_err(|error| refuse(files::reason(&error, lang)))?;
        let decoded = fencelab_decode::decode(&bytes);
        guesses.add_file(path, decoded.guess());
        let text = decoded.undamaged().map_err(|error| refuse(error.message(lang)))?;
        let table = Table::parse(text.trim_start_matches(BYTE_ORDER_MARK));
        let sheet = GradingSheet::new(&table, title, lang).map_err(refuse)?;
        let has_mark = bytes.starts_with(BYTE_ORDER_MARK.as_bytes());
        Ok(Self {
            path: path.to_owned(),
            copy: path.with_extension("filled.csv"),
            sheet,
            has_mark,
            places: Vec::new(),
        })
    }

    /// The sheet and its copy, which are nobody's submissions.
    pub fn files(&self) -> [&Path; 2] {
        [&self.path, &self.copy]
    }

    /// Finds each student's rows, and checks that the table goes elsewhere.
    ///
    /// # Errors
    /// Says that it isn't the sheet of these students.
    pub fn for_class(
        self,
        class: &Class,
        table: Option<&Path>,
        lang: Lang,
    ) -> Result<Self, String> {
        let places = class.rows_in(&self.sheet);
        let students = class.students();
        let why = if table == Some(&self.copy) {
            say!(lang,
                zh: "-o用了这张表填好后的文件名，请换一个",
                en: "-o names the filled copy of this sheet; choose another name")
        } else if places.iter().any(Result::is_ok) {
            return Ok(Self { places, ..self });
        } else if class.roster.is_some() {
            say!(lang,
                zh: "名单里的学生都不在里面。请确认它和名单来自同一门课",
                en: "it has none of the roster's students. Check that both are from the same course")
        } else if students.iter().any(|student| student.source == IdSource::CanvasAnonymous) {
            say!(lang,
                zh: "作业是匿名下载的，Canvas的成绩册里没有匿名id。请去掉--gradebook，在SpeedGrader里录入分数，或者关掉匿名评分后重新下载",
                en: "the download is anonymous, and Canvas' gradebook doesn't have those ids. Grade without \
                     --gradebook and enter the points in SpeedGrader, or turn off anonymous grading and download again")
        } else if students.iter().any(|student| student.source == IdSource::Counter) {
            say!(lang,
                zh: "名单里的id只是答卷的序号。请给名单加一列学号或邮箱",
                en: "the list's ids only count its responses. Give it a column of student numbers or email addresses")
        } else if places.contains(&Err(Unfilled::OtherName)) {
            say!(lang,
                zh: "同一个id在里面是另一个名字。请确认它和作业来自同一份作业。小组作业的评分表要有小组这一列",
                en: "it has other names for the submissions' ids. Check that both are from the same assignment. \
                     The sheet of a group assignment needs its column of groups")
        } else {
            say!(lang,
                zh: "这些作业的id都不在里面。请确认它和作业来自同一门课的同一份作业",
                en: "it has none of the submissions' ids. Check that both are from the same course and assignment")
        };
        Err(files::about(&self.path, &why, lang))
    }

    /// Writes the copy, and says whose points aren't in it. Each student has one of `rows`.
    ///
    /// # Errors
    /// Names the file that can't be written.
    pub fn fill(
        mut self,
        rows: &[GradeRow],
        corrections: &Corrections,
        lang: Lang,
    ) -> Result<String, String> {
        let scored: Vec<usize> =
            (0..rows.len()).filter(|row| !rows[*row].score.is_empty()).collect();
        let places = std::mem::take(&mut self.places);
        let mut claims: BTreeMap<&GradebookRows, usize> = BTreeMap::new();
        for &index in &scored {
            *claims.entry(&places[index]).or_default() += 1;
        }
        let corrected = BTreeSet::from_iter(&corrections.kept);

        let mut left_out: BTreeMap<Unfilled, Vec<String>> = BTreeMap::new();
        let mut filled = BTreeSet::new();
        for &index in &scored {
            let row = &rows[index];
            let is_unique = claims[&places[index]] == 1;
            let score = parse_number(&row.score).filter(|score| (0.0..=1.0).contains(score));
            let target = match (&places[index], score) {
                (Err(cause), _) => Err(*cause),
                (Ok(_), _) if !is_unique => Err(Unfilled::RepeatedId),
                (Ok(_), None) => Err(Unfilled::BadScore),
                (Ok(members), Some(score)) => Ok((members, score)),
            };
            let (members, score) = match target {
                Ok(target) => target,
                Err(cause) => {
                    left_out.entry(cause).or_default().push(row.who.clone());
                    continue;
                }
            };
            // Our reason would contradict a correction.
            let feedback = if corrected.contains(&row.who) { "" } else { &row.why };
            for &member in members {
                if self.fill_row(member, score, feedback) {
                    filled.insert(member);
                } else {
                    let name = visible(self.sheet.name(member)).to_string();
                    left_out.entry(Unfilled::OtherGrade).or_default().push(name);
                }
            }
        }
        let about_old = self.save(&filled, lang)?;
        let copy = files::name(&self.copy);
        let count = filled.len();
        let points_max = self.sheet.points_max;
        let mut said = say!(lang,
            zh: "{copy}：填了{count}名学生的分数，满分{points_max}。",
            en: "{copy}: points for {count} of its students. Full marks are {points_max}.");
        said += &if corrections.lost.is_empty() {
            say!(lang, zh: "请上传这个文件。\n", en: " Upload this file.\n")
        } else {
            say!(lang,
                zh: "先不要上传：里面没有上面那些没保留的分数。请在成绩表里重新核对，再运行一次。\n",
                en: " Don't upload it yet: it lacks the corrections that weren't kept. Check those rows of the table, and run the command again.\n")
        };
        for (cause, whose) in left_out {
            said += &about_unfilled(cause, &first_few(&whose, lang), lang);
        }
        Ok(said + &about_old)
    }

    /// Returns whether it could: another grade stays.
    fn fill_row(&mut self, place: usize, score: f64, feedback: &str) -> bool {
        let points = self.sheet.format_points(score * self.sheet.points_max);
        let feedback_column = self.sheet.feedback_column();
        let row = &mut self.sheet.rows[place];
        let old = &mut row[self.sheet.column];
        if !old.trim().is_empty() && parse_number(old) != parse_number(&points) {
            return false;
        }
        *old = points;
        if let Some(column) = feedback_column.filter(|column| row[*column].is_empty()) {
            // Moodle shows the cell as HTML, and a reason may quote the student.
            row[column] = html_escape::encode_text(feedback).into_owned();
        }
        true
    }

    /// Writes the copy, and says what became of an earlier one, which the instructor may have changed.
    fn save(&self, filled: &BTreeSet<usize>, lang: Lang) -> Result<String, String> {
        let mark = if self.has_mark { BYTE_ORDER_MARK } else { "" };
        let sheet = &self.sheet;
        // Canvas takes an empty cell for "erase this grade".
        let is_kept = |place: &usize| {
            sheet.is_moodle() || *place < sheet.first_student || filled.contains(place)
        };
        let rows = (0..sheet.rows.len()).filter(is_kept).map(|place| &sheet.rows[place]);
        let text = [mark, &table::write(rows, sheet.delimiter)].concat();
        let mut said = String::new();
        if fs::read(&self.copy).is_ok_and(|old| old != text.as_bytes()) {
            let old = copy_aside(&self.copy, lang)?;
            said = say!(lang, zh: "上次填的表另存为{old}。\n", en: "The sheet that was filled before is now {old}.\n");
        }
        files::write(&self.copy, &text, lang)?;
        Ok(said)
    }
}

fn about_unfilled(cause: Unfilled, names: &str, lang: Lang) -> String {
    match cause {
        Unfilled::UnknownId => say!(lang,
            zh: "没有填，因为表里没有这个id：{names}。\n",
            en: "Not filled in, because the id isn't in the sheet: {names}.\n"),
        Unfilled::RepeatedId => say!(lang,
            zh: "没有填，因为几份作业或表里的几行用了同一个id：{names}。\n",
            en: "Not filled in, because several submissions or rows have the id: {names}.\n"),
        Unfilled::UnknownGroup => say!(lang,
            zh: "没有填，因为表里没有这个小组，或者小组重名：{names}。\n",
            en: "Not filled in, because the group isn't in the sheet or its name isn't unique: {names}.\n"),
        Unfilled::OtherName => say!(lang,
            zh: "没有填，因为这个id在表里是另一个名字：{names}。\n",
            en: "Not filled in, because the sheet has another name for the id: {names}.\n"),
        Unfilled::BadScore => say!(lang,
            zh: "没有填，因为score不是0到1之间的数：{names}。\n",
            en: "Not filled in, because the score isn't a number from 0 to 1: {names}.\n"),
        Unfilled::OtherGrade => say!(lang,
            zh: "表里已有不同的成绩，没有改动：{names}。\n",
            en: "The sheet has another grade already, which stays, for: {names}.\n"),
    }
}
