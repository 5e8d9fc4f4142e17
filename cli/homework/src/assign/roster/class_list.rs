//! Reads the class list, as a platform, a registrar or the instructor has written it. Headings may
//! be in any language or missing, so a column's cells also say what it is.

use super::{
    blocks,
    header::{header, is_known, is_plain_heading},
    remarks,
};
use crate::{
    assign::cells::{
        has_id, is_address, is_participant, is_usable_id, looks_like_name, looks_like_number,
        looks_like_username, plain_id, unformatted_number,
    },
    assign::student::{IdSource, Student},
    read::{
        checksum::StampEncoding,
        guesses::Guesses,
        headings::{self, IDS, has_any, is_first_name, is_name_part},
        table::{self, Record},
        workbook::{self, Worksheet},
    },
    words::is_chinese,
};
use fencelab::{printable::visible, say, wording::Lang};
use fencelab_files as files;
use std::{
    collections::{BTreeMap, BTreeSet},
    fs::File,
    path::Path,
};

/// Names that platforms leave out of their files.
const UNUSED_NAMES: &[&str] = &["middle", "nickname", "phonetic", "preferred"];

/// Canvas lists the account with which an instructor tries their own course.
const TEST_STUDENT: &str = "Student, Test";

/// A student of the class.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Member {
    /// Student numbers, user names and email addresses, the surest first.
    pub ids: Vec<String>,
    /// Each is a whole name. A list may have it twice, as in Chinese and in pinyin.
    pub names: Vec<String>,
    /// In a list that's printed in blocks, the row that the student shares with others.
    pub printed_row: Option<usize>,
    /// Whether a spreadsheet has rounded one of the ids, which is then not among `ids`.
    pub has_rounded_id: bool,
}

impl Member {
    pub fn id(&self) -> &str {
        self.ids.first().map_or("", String::as_str)
    }

    pub fn name(&self) -> &str {
        self.names.first().map_or("", String::as_str)
    }

    pub fn title(&self) -> String {
        Student::new(self.id(), self.name(), IdSource::Roster).title()
    }
}

/// # Errors
/// Names the file, and says why it's no class list.
pub fn read(path: &Path, guesses: &mut Guesses, lang: Lang) -> Result<Vec<Member>, String> {
    let refuse = |why: String| files::about(path, &why, lang);
    let bytes = File::open(path).and_then(workbook::load);
    let bytes = bytes.map_err(|error| refuse(files::reason(&error, lang)))?;
    guesses.add_file(path, workbook::stamp_encoding(&bytes).map(StampEncoding::guess));

    let mut sheets = workbook::read(&bytes, lang).map_err(refuse)?;
    sheets.retain(|sheet| !sheet.table.records.is_empty());
    if sheets.len() > 1 && sheets.iter().any(has_students) {
        sheets.retain(has_students);
    }
    let sheet = workbook::only_sheet(sheets, lang).map_err(refuse)?;
    members(&sheet.map(|sheet| sheet.table.records).unwrap_or_default(), lang).map_err(refuse)
}

/// Whether a sheet has ids, or names below a heading. A sheet of notes has neither.
fn has_students(sheet: &Worksheet) -> bool {
    let list = ClassList::new(&sheet.table.records);
    let has_heading = list.headings.iter().any(|heading| is_plain_heading(heading));
    let has_ids =
        list.id_columns().iter().any(|column| list.cells(*column).into_iter().any(has_id));
    !list.rows.is_empty() && (has_heading || has_ids)
}

fn members(records: &[Record], lang: Lang) -> Result<Vec<Member>, String> {
    let table = ClassList::new(records);
    let id_columns = table.id_columns();
    if let Some(row) = table.row_of_two_students(&id_columns) {
        let row = visible(&row.join(","));
        return Err(say!(lang,
            zh: "名单的一行里好像有两名学生：{row}。请改成每行一人，或者给每一栏都写上“学号”和“姓名”表头",
            en: "a row of the class list seems to have two students: {row}. Give each student a row, \
                 or give each block the headings “Student ID” and “Name”"));
    }
    let name_columns = table.name_columns(&id_columns);
    if id_columns.is_empty() && name_columns.is_empty() && !table.rows.is_empty() {
        let first_row = visible(&table.first_row);
        return Err(say!(lang,
            zh: "名单里缺少“学号”“邮箱”或“姓名”这一列，至少要有其中一列。它的第一行是：{first_row}",
            en: "the class list needs a column “Student ID”, “Email” or “Name”, and has none of them. \
                 Its first row is: {first_row}"));
    }
    let mut members = Vec::new();
    let mut seen = BTreeSet::new();
    for row in &table.rows {
        let cells = id_columns.iter().map(|column| &*row[*column]);
        let mut ids: Vec<String> = cells.clone().map(plain_id).collect();
        let has_rounded_id = ids.iter().any(|id| id.contains("E+"));
        // Some schools' numbers really have dots, and then files may have them too.
        ids.extend(cells.filter(|cell| unformatted_number(cell).is_some()).map(str::to_owned));
        ids.retain(|id| is_usable_id(id));
        let mut names: Vec<String> =
            name_columns.iter().map(|parts| whole_name(row, parts)).collect();
        names.retain(|name| !name.is_empty());
        let mut own_columns = id_columns.iter().chain(name_columns.iter().flatten());
        let printed_row =
            own_columns.find_map(|column| table.printed_rows.get(&row[*column]).copied());
        let member = Member { ids, names, printed_row, has_rounded_id };
        // A student in two sections is listed twice. Without an id, it may be a namesake.
        let is_repeated = !member.ids.is_empty() && !seen.insert(member.clone());
        let is_blank = member.ids.is_empty() && member.names.is_empty();
        if !is_repeated && !is_blank && member.name() != TEST_STUDENT {
            members.push(member);
        }
    }
    if members.is_empty() {
        return Err(say!(lang, zh: "名单里没有学生", en: "the class list has no students"));
    }
    Ok(members)
}

/// A heading for each column, perhaps empty, and rows of that width.
struct ClassList {
    headings: Vec<String>,
    rows: Vec<Vec<String>>,
    /// In a list that's printed in blocks, the row that each id or name comes from.
    printed_rows: BTreeMap<String, usize>,
    /// For a message.
    first_row: String,
}

impl ClassList {
    fn new(records: &[Record]) -> Self {
        let header = header(records);
        let mut headings = header.map(|place| records[place].cells.clone()).unwrap_or_default();
        let mut rows = Vec::new();
        for record in &records[header.map_or(0, |place| place + 1)..] {
            let delimiter = header.map_or(record.delimiter, |place| records[place].delimiter);
            let cells = record.split_at(delimiter);
            if !headings::is_total(&cells) && cells != headings {
                rows.push(cells.iter().map(|cell| cell.trim().to_owned()).collect::<Vec<_>>());
            }
        }
        remarks::drop_signature_lines(&mut rows, &headings);
        let mut printed_rows = BTreeMap::new();
        if let Some(blocks) = blocks::side_by_side(&headings) {
            table::pad(&mut rows, headings.len());
            printed_rows = blocks::rows_by_cell(&rows, &headings);
            rows = blocks::stacked(&rows, &headings, &blocks);
            headings.truncate(blocks[0].end);
            // The last block may have room for these below its students.
            rows.retain(|row| !headings::is_total(row));
            remarks::drop_signature_lines(&mut rows, &headings);
        }
        remarks::drop_remarks(&mut rows);

        let width = table::pad(&mut rows, headings.len());
        headings.resize(width, String::new());
        let first_row = records.first().map(|record| record.text.clone()).unwrap_or_default();
        Self { headings, rows, printed_rows, first_row }
    }

    /// Finds blocks that their headings don't tell apart. The first row has a student in each block.
    fn row_of_two_students(&self, id_columns: &[usize]) -> Option<&Vec<String>> {
        let name_count = self
            .headings
            .iter()
            .filter(|heading| headings::is_name(heading) && !is_name_part(heading))
            .count();
        let may_have_blocks =
            name_count > 1 || !self.headings.iter().any(|heading| headings::is_name(heading));
        let row = self.rows.first()?;
        let numbers = id_columns.iter().filter(|column| {
            is_number_column(&self.headings[**column]) && !row[**column].is_empty()
        });
        let mut by_heading = BTreeMap::new();
        for &column in numbers {
            let first = *by_heading.entry(&self.headings[column]).or_insert(column);
            if row[first] != row[column] {
                return Some(row);
            }
        }
        (may_have_blocks && blocks::has_two_students(row, id_columns)).then_some(row)
    }

    /// The cells of a column that aren't empty.
    fn cells(&self, column: usize) -> Vec<&str> {
        self.rows.iter().map(|row| &*row[column]).filter(|cell| !cell.is_empty()).collect()
    }

    /// The columns that could say who a student is: most of their cells differ.
    fn personal_columns(&self) -> Vec<usize> {
        let mut columns: Vec<usize> = (0..self.headings.len()).collect();
        columns.retain(|column| {
            let heading = &self.headings[*column];
            let cells = self.cells(*column);
            let differs = 2 * BTreeSet::from_iter(&cells).len() > cells.len();
            (differs || is_number_column(heading)) && !headings::is_about_others(heading)
        });
        columns
    }

    /// The surest first: a student number, a platform's id, and then a user name or an address.
    fn id_columns(&self) -> Vec<usize> {
        let mut ranked = Vec::new();
        for column in self.personal_columns() {
            let cells = self.cells(column);
            let named_rank = IDS.iter().position(|words| has_any(&self.headings[column], words));
            let is_counter =
                (1_usize..).zip(&cells).all(|(number, cell)| *cell == number.to_string());
            let rank = match named_rank {
                Some(_) if is_counter && !is_number_column(&self.headings[column]) => continue,
                Some(rank) => rank,
                None if cells.iter().all(|cell| looks_like_number(cell)) => IDS.len(),
                None if cells.iter().all(|cell| is_address(cell)) => IDS.len() + 1,
                None if cells.iter().all(|cell| is_participant(cell, cells[0])) => IDS.len() + 2,
                None if self.is_unnamed() && cells.iter().all(|cell| looks_like_username(cell)) => {
                    IDS.len() + 2
                }
                None => continue,
            };
            ranked.push((rank, column));
        }
        ranked.sort_unstable();
        ranked.into_iter().map(|(_, column)| column).collect()
    }

    /// Whether no heading is one that we know.
    fn is_unnamed(&self) -> bool {
        !self.headings.iter().any(|heading| is_known(heading))
    }

    /// For each whole name, the columns that make it up.
    fn name_columns(&self, id_columns: &[usize]) -> Vec<Vec<usize>> {
        let mut parts = Vec::new();
        let mut wholes = Vec::new();
        for (column, heading) in self.headings.iter().enumerate() {
            if has_any(heading, UNUSED_NAMES) || id_columns.contains(&column) {
                continue;
            }
            if is_name_part(heading) {
                parts.push(column);
            } else if headings::is_name(heading) {
                wholes.push(column);
            }
        }
        // Beside `Vorname`, `Name` is the last name.
        if parts.len() == 1 {
            parts.append(&mut wholes);
        }
        if parts.is_empty() && wholes.is_empty() && self.may_have_unnamed_names(id_columns) {
            parts = self.personal_columns();
            parts.retain(|column| !id_columns.contains(column));
            parts.retain(|column| self.cells(*column).iter().all(|cell| looks_like_name(cell)));
            // Two such columns are a first and a last name. In Chinese, the second is a major or a gender.
            let is_in_chinese =
                parts.first().is_some_and(|first| self.cells(*first).concat().contains(is_chinese));
            parts.truncate(if is_in_chinese { 1 } else { 2 });
        }
        let mut all: Vec<Vec<usize>> = wholes.into_iter().map(|column| vec![column]).collect();
        if !parts.is_empty() {
            parts.sort_by_key(|column| !is_first_name(&self.headings[*column]));
            all.push(parts);
        }
        all
    }

    /// Beside ids, or by themselves, words are names. In any other table they could be anything.
    fn may_have_unnamed_names(&self, id_columns: &[usize]) -> bool {
        !id_columns.is_empty() || self.headings.len() == 1
    }
}

/// Whether a heading plainly says "student number". Under another one, 1, 2, 3 only counts the rows.
fn is_number_column(heading: &str) -> bool {
    has_any(heading, IDS[0])
}

/// `columns` begin with the first name. In Chinese, that comes last.
fn whole_name(row: &[String], columns: &[usize]) -> String {
    if let [first, last] = columns
        && row[*first].chars().chain(row[*last].chars()).all(is_chinese)
    {
        return format!("{}{}", row[*last], row[*first]);
    }
    let words = columns.iter().flat_map(|column| row[*column].split_whitespace());
    words.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::read::table::Table;

    fn parse(text: &str, lang: Lang) -> Result<Vec<Member>, String> {
        members(&Table::parse(text).records, lang)
    }

    fn titles(text: &str) -> String {
        let members = parse(text, Lang::En).expect(text);
        members.iter().map(Member::title).collect::<Vec<_>>().join("|")
    }

    #[test]
    fn any_platforms_list_is_read() {
        for (text, students) in [
            (
                "Student,ID,SIS User ID,SIS Login ID,Section,HW3 (12345)\n,,,,,Manual Posting\n    \
                 Points Possible,,,,,10.00\n\"Ruiz, Ana\",201,2026001,aruiz,A,9\nBo Chen,202,,bchen,A,8\n\"Student, Test\",9,,a1,A,",
                "Ruiz, Ana (2026001)|Bo Chen (202)",
            ),
            (
                "OrgDefinedId,Username,Last Name,First Name,Email,End-of-Line Indicator\n\
                 #0088121,#aruiz,Ruiz,Ana,a@x.edu,#\n#0088122,#lruiz,Ruiz,Luis,l@x.edu,#",
                "Ana Ruiz (0088121)|Luis Ruiz (0088122)",
            ),
            (
                "Last Name\tFirst Name\tUsername\tLast Access\nSum\tJo\tjsum\t2026-10-05",
                "Jo Sum (jsum)",
            ),
            ("Name,SID,Email,Role\nAna Ruiz,,a@x.edu,Student", "Ana Ruiz (a@x.edu)"),
            (
                "2026级学生名单,,,\n序号,学号/工号,姓名,任课教师姓名\n1,2026001,张三,王五\n2,2026002,张三,王五\n合计,2人,,",
                "张三 (2026001)|张三 (2026002)",
            ),
            (
                "sep=;\nName;Student ID\nRuiz, Ana;31\nRuiz, Ana;31\nTotal;1\nExported on 5 October;",
                "Ruiz, Ana (31)",
            ),
            ("Matrikelnummer;Name;Vorname\n2026001;Müller;Jan", "Jan Müller (2026001)"),
            (
                "Numero,Nimi\n2026001,Aino Virta\n2026002,Eero Koski",
                "Aino Virta (2026001)|Eero Koski (2026002)",
            ),
            (
                "2026001,Ana Ruiz,Student\n2026002,Bo Chen,Student",
                "Ana Ruiz (2026001)|Bo Chen (2026002)",
            ),
            (
                "Student list\n2026001,Ana Ruiz\n2026002,Bo Chen",
                "Ana Ruiz (2026001)|Bo Chen (2026002)",
            ),
            (
                "Last Name,First Name,Email,HW3\nDate,,,\"Oct 5, 2026\"\nPoints,,,10\n张,伟,w@x.edu,",
                "张伟 (w@x.edu)",
            ),
            ("aruiz,Ruiz,Ana\nbchen,Chen,Bo", "Ruiz Ana (aruiz)|Chen Bo (bchen)"),
            ("Etternavn;Fornavn;Brukernavn\nBerg;Ola;oberg", "Berg Ola (oberg)"),
            (
                "Kennung,Name\nTeilnehmer/in7,Bo\nTeilnehmer/in8,Bo",
                "Bo (Teilnehmer/in7)|Bo (Teilnehmer/in8)",
            ),
            ("ID,Name\n1,Ana Ruiz\n2,Bo Chen", "Ana Ruiz|Bo Chen"),
            ("张三\n李四\n张三", "张三|李四|张三"),
        ] {
            assert_eq!(titles(text), students, "{text}");
        }
    }

    #[test]
    fn a_printed_list_has_the_same_students() {
        let title = "Term,Fall\nInstructor,lee@x.edu\n".repeat(30);
        for text in [
            "序号,学号,姓名,序号,学号,姓名\n1,26001,林晓,3,26003,王五\n2,26002,周敏,4,,",
            "序号,学号,姓名,,序号,学号,姓名\n1,26001,林晓,,2,26002,周敏\n3,26003,王五",
            "学号,姓名,学号,姓名,姓名,学号\n26001,林晓,26002,周敏,王五,26003",
            "学　号,姓 名,备注,学号,姓名\n26001,林晓,,26003,王五\n26002,周敏,,教师签字：,李四",
            "学号,姓名\n26001,林晓\n26002,周敏\n26003,王五\nSignature ____,Date ____\n制表人：李四,2026-10-05",
            "学号,姓名\n26001,林晓\n26002,周敏\n26003,王五\n教师签字：,____\n教研室主任,陈明",
            "组,学号,姓名\n甲：,26001,林晓\n,26002,周敏\n,26003,王五\n李四,,日期：",
            "学号,姓名,Email 1,Email 2\n26001,林晓,a@x.edu,b@x.edu\n26002,周敏,,\n26003,王五,,",
        ] {
            for text in [text, &format!("{title}{text}")] {
                assert_eq!(titles(text), "林晓 (26001)|周敏 (26002)|王五 (26003)", "{text}");
            }
        }
    }

    #[test]
    fn blocks_without_the_same_headings_are_refused() {
        for header in [
            "",
            "Numero,Nimi,Numero,Nimi\n",
            "学号,姓名,Student ID,Name\n",
            "学号,姓名,学号,备注\n",
        ] {
            let list = parse(&format!("{header}26001,Ana Ruiz,26002,Bo Chen"), Lang::En);
            assert!(list.is_err_and(|why| why.contains("two students")), "{header}");
        }
    }

    #[test]
    fn a_numbers_format_does_not_change_an_id() {
        for id in [
            "2026001.0",
            "2026001,00",
            "2,026,001",
            "2.026.001,00",
            "2\u{a0}026\u{a0}001",
            "2.026001E+06",
        ] {
            assert_eq!(titles(&format!("Student ID\tName\n{id}\tAna Ruiz")), "Ana Ruiz (2026001)");
        }
        for lost in ["2.03E+06", "#DIV/0!"] {
            assert_eq!(titles(&format!("Student ID,Name\n{lost},Ana Ruiz")), "Ana Ruiz");
        }
        assert_eq!(titles("Student ID,Name\n26.000,Ana Ruiz"), "Ana Ruiz (26000)");
    }

    #[test]
    fn the_missing_column_is_named() {
        let why = parse("Grade,Group\n9,A\n8,B", Lang::En).err().expect("it has no students");
        assert!(why.contains("“Student ID”, “Email” or “Name”") && why.ends_with("Grade,Group"));
        assert!(parse("Name,Email\n", Lang::En).is_err_and(|why| why.contains("no students")));
    }
}
