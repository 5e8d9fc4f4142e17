//! Fills the scores into a copy of the platform's sheet. Grades that are already in it stay.

use super::{
    encoding,
    output::{copy_aside, names},
    records,
    sheet::{Sheet, number},
    table::{OTHER_FORMATS, Row},
};
use crate::files;
use fencelab::{printable::visible, say, wording::Lang};
use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
};

const BYTE_ORDER_MARK: &str = "\u{feff}";

/// A platform's sheet, and where its filled copy goes.
pub struct Gradebook {
    path: PathBuf,
    copy: PathBuf,
    sheet: Sheet,
    /// Canvas compares its first heading exactly, so the copy has a byte order mark only if the sheet has one.
    has_mark: bool,
}

impl Gradebook {
    /// Reads the sheet. `title` picks one of Canvas' assignments.
    ///
    /// # Errors
    /// Names the file, and says why it can't be filled in.
    pub fn read(path: &Path, title: Option<&str>, lang: Lang) -> Result<Self, String> {
        let refuse = |why: String| files::about(path, &why, lang);
        if OTHER_FORMATS.contains(&&*files::extension(path)) {
            return Err(refuse(say!(lang,
                zh: "--gradebook要用平台导出的CSV文件",
                en: "--gradebook needs the CSV file that the platform exports")));
        }
        let bytes = fs::read(path).map_err(|error| refuse(files::reason(&error, lang)))?;
        let text = encoding::decode(&bytes, lang).map_err(refuse)?;
        let sheet =
            Sheet::parse(text.trim_start_matches(BYTE_ORDER_MARK), title, lang).map_err(refuse)?;
        let has_mark = bytes.starts_with(BYTE_ORDER_MARK.as_bytes());
        Ok(Self { path: path.to_owned(), copy: path.with_extension("filled.csv"), sheet, has_mark })
    }

    /// The sheet and its copy, which are nobody's submissions.
    pub fn files(&self) -> [&Path; 2] {
        [&self.path, &self.copy]
    }

    /// Checks that it's the sheet of the students with these ids, and that the table goes elsewhere.
    ///
    /// # Errors
    /// Says that it isn't.
    pub fn check(&self, ids: &[&str], table: Option<&Path>, lang: Lang) -> Result<(), String> {
        let why = if table == Some(&self.copy) {
            say!(lang,
                zh: "-o用了这张表填好后的文件名，请换一个",
                en: "-o names the filled copy of this sheet; choose another name")
        } else if self.rows_by_id(ids).is_empty() {
            say!(lang,
                zh: "这些作业的id都不在里面。请确认它和作业来自同一门课的同一份作业",
                en: "it has none of the submissions' ids. Check that both are from the same course and assignment")
        } else {
            return Ok(());
        };
        Err(files::about(&self.path, &why, lang))
    }

    /// The sheet's row for each of these ids that it has. A form may have asked for the student number or the email
    /// address, so the ids are those of the column that has the most.
    fn rows_by_id(&self, ids: &[&str]) -> BTreeMap<String, usize> {
        let sheet = &self.sheet;
        let ids: Vec<String> = ids.iter().map(|id| id.to_lowercase()).collect();
        let in_column = |column: usize| {
            let rows = sheet.first_student..sheet.rows.len();
            let all = rows.map(|row| (sheet.id(row, column).to_lowercase(), row));
            all.filter(|(id, _)| !id.is_empty() && ids.contains(id)).collect::<BTreeMap<_, _>>()
        };
        // The platform's own ids are last, so that they win a tie.
        let columns = (0..sheet.column).chain([sheet.id_column]);
        columns.map(in_column).max_by_key(BTreeMap::len).unwrap_or_default()
    }

    /// Writes the copy, and says whose points aren't in it.
    ///
    /// # Errors
    /// Names the file that can't be written.
    pub fn fill(mut self, rows: &[Row], lang: Lang) -> Result<String, String> {
        let ids: Vec<&str> = rows.iter().map(|row| &*row.id).collect();
        let rows_by_id = self.rows_by_id(&ids);
        let [mut unknown, mut out_of_range, mut graded]: [Vec<String>; 3] = Default::default();
        let mut count = 0;
        for row in rows.iter().filter(|row| !row.score.is_empty()) {
            let is_unique = ids.iter().filter(|id| id.eq_ignore_ascii_case(&row.id)).count() == 1;
            let Some(&place) = rows_by_id.get(&row.id.to_lowercase()).filter(|_| is_unique) else {
                unknown.push(row.who.clone());
                continue;
            };
            let Some(score) = number(&row.score).filter(|score| (0.0..=1.0).contains(score)) else {
                out_of_range.push(row.who.clone());
                continue;
            };
            let points = self.sheet.format_points(score * self.sheet.points_max);
            let old = &self.sheet.rows[place][self.sheet.column];
            if old.trim().is_empty() || number(old) == number(&points) {
                self.sheet.rows[place][self.sheet.column] = points;
                count += 1;
            } else {
                graded.push(visible(self.sheet.name(place)).to_string());
            }
        }
        let about_old = self.save(lang)?;
        let copy = files::name(&self.copy);
        let points_max = self.sheet.points_max;
        let mut said = say!(lang,
            zh: "{copy}：填了{count}名学生的分数，满分{points_max}。请上传这个文件。\n",
            en: "{copy}: points for {count} of its students, out of {points_max}. Upload this file.\n");
        let remarks = [
            (
                unknown,
                say!(lang, zh: "没有填，因为表里没有这个id，或者id重复：", en: "Not filled in, because the id isn't in the sheet or isn't unique: "),
            ),
            (
                out_of_range,
                say!(lang, zh: "没有填，因为score不是0到1之间的数：", en: "Not filled in, because the score isn't a number from 0 to 1: "),
            ),
            (
                graded,
                say!(lang, zh: "表里已有不同的成绩，没有改动：", en: "The sheet has another grade already, which stays, for: "),
            ),
        ];
        for (whose, remark) in remarks.iter().filter(|(whose, _)| !whose.is_empty()) {
            let names = names(whose, lang);
            said += &say!(lang, zh: "{remark}{names}。\n", en: "{remark}{names}.\n");
        }
        Ok(said + &about_old)
    }

    /// Writes the copy, and says what became of an earlier one, which the instructor may have changed.
    fn save(&self, lang: Lang) -> Result<String, String> {
        let mark = if self.has_mark { BYTE_ORDER_MARK } else { "" };
        let text = [mark, &records::write(&self.sheet.rows, self.sheet.delimiter)].concat();
        let mut said = String::new();
        if fs::read(&self.copy).is_ok_and(|old| old != text.as_bytes()) {
            let old = copy_aside(&self.copy, lang)?;
            said = say!(lang, zh: "上次填的表另存为{old}。\n", en: "The sheet that was filled before is now {old}.\n");
        }
        files::write(&self.copy, &text, lang)?;
        Ok(said)
    }
}
