//! Grading again keeps an instructor's corrections, also those in the tables of earlier releases.

mod garbled;
mod seeded;

use crate::{
    answers::{RIGHT, WRONG},
    grade::put,
    support::{fencelab, folder},
};
use std::{fs, path::PathBuf};

const TESTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests");

/// A folder with a table of grades.
struct Table(PathBuf);

impl Table {
    fn path(&self, name: &str) -> String {
        self.0.join(name).display().to_string()
    }

    /// Returns the summary.
    fn grade(&self, class: &str, more: &[&str]) -> String {
        let arguments = ["grade", "sql-price", class, "-o", &self.path("grades.csv")];
        let (_, out, err) = fencelab(&[&arguments, more].concat(), "");
        out + &err
    }

    fn text(&self) -> String {
        fs::read_to_string(self.path("grades.csv")).expect("it's there")
    }

    fn correct(&self, old: &str, new: &str) {
        assert!(self.text().contains(old), "{old}: {}", self.text());
        put(&self.0, "grades.csv", self.text().replace(old, new));
    }

    fn records(&self) -> Vec<csv::StringRecord> {
        let text = self.text();
        let mut reader = csv::Reader::from_reader(text.as_bytes());
        reader.records().map(|row| row.expect("it's CSV")).collect()
    }

    fn score_column(&self) -> Vec<String> {
        self.records().iter().map(|row| row[5].to_owned()).collect()
    }

    /// `Ana=1 Bo=0`
    fn scores(&self) -> String {
        let rows = self.records().into_iter();
        rows.map(|row| format!("{}={}", &row[4], &row[5])).collect::<Vec<_>>().join(" ")
    }
}

#[test]
fn a_correction_stays_with_the_work_that_it_was_for() {
    let table = Table(folder("corrected-work"));
    let class = table.path("");
    put(&table.0, "Ana.jpg", "photo");
    put(&table.0, "Bo.sql", WRONG);
    put(&table.0, "Cy.sql", WRONG);
    table.grade(&class, &[]);
    table.correct(",Ana,,", ",Ana,0.5,");
    table.correct(",Bo,0,", ",Bo,0.2,");
    table.correct("Cy.sql,fail", "Cy.sql,pass");
    let said = table.grade(&class, &[]);
    assert!(
        said.contains("kept for: Ana.jpg, Bo.sql, Cy.sql.") && !said.contains("no score"),
        "{said}"
    );
    assert_eq!(table.scores(), "Ana=0.5 Bo=0.2 Cy=1", "Cy's score follows the result");
    let settled = table.text();
    assert!(!table.grade(&class, &[]).contains("old table") && table.text() == settled);

    let roster = put(&folder("corrected-roster"), "roster.csv", "Name\nAna\nBo\nCy\n");
    table.grade(&class, &["--lang", "zh", "--answer", "*.sql", "--roster", &roster]);
    assert_eq!(table.scores(), "Ana=0.5 Bo=0.2 Cy=1");

    // We say the same about the new work as about the old.
    put(&table.0, "Ana.jpg", "another photo");
    put(&table.0, "Bo.sql", format!("-- second try\n{WRONG}"));
    let before = table.text();
    let said = table.grade(&class, &[]);
    assert!(said.contains("has changed or is gone: Ana.jpg, Bo.sql."), "{said}");
    assert_eq!(table.scores(), "Ana= Bo=0 Cy=1");
    assert_eq!(fs::read_to_string(table.path("grades.old-3.csv")).expect("it's there"), before);

    // As Excel saves it in much of Europe, with a column of the instructor's.
    put(
        &table.0,
        "grades.csv",
        "who;result;why;id;name;score;note\r\nAna.jpg;fail;x;;Ana;;ill\r\n",
    );
    let said = table.grade(&class, &[]);
    assert!(said.contains("grades.old-4.csv") && said.contains("columns that you added"), "{said}");
    assert_eq!(table.scores(), "Ana= Bo=0 Cy=0", "the copies are no submissions");
}

#[test]
fn a_sheet_without_a_lost_correction_is_not_ready_to_upload() {
    let table = Table(folder("corrected-upload"));
    let sheet =
        "Identifier,Full name,Status,Grade,Maximum Grade\nParticipant 7,Ana,Submitted,,10\n";
    let flags = ["--gradebook", &put(&table.0, "sheet.csv", sheet)];
    let (class, file) = (table.path("class"), "class/Ana_7_assignsubmission_file/a.sql");
    put(&table.0, file, WRONG);
    table.grade(&class, &flags);
    table.correct(",Ana,0,", ",Ana,0.5,");
    assert!(table.grade(&class, &flags).contains("Upload this file"));
    put(&table.0, file, RIGHT);
    let said = table.grade(&class, &flags);
    assert!(!said.contains("Upload this file") && said.contains("Don't upload it yet"), "{said}");
}

/// The paths of the corrected tables in a folder of `tests/stored/grade-tables/`.
fn stored_tables(kind: &str) -> Vec<String> {
    let entries = fs::read_dir(format!("{TESTS}/stored/grade-tables/{kind}")).expect("it's there");
    let paths: Vec<_> = entries.flatten().map(|entry| entry.path().display().to_string()).collect();
    assert!(!paths.is_empty(), "{kind} has no table");
    paths
}

/// Jo, Kim and Mo have no correction. Cy's, Di's, Ida's and Lu's rows look as if we had written them.
#[test]
fn unstamped_tables_keep_every_correction() {
    let class = format!("{TESTS}/stored/homework/64b823dc/class");
    let wanted = "Ana=1 Bo=0 Cy=1 Di=0 Ed=0 Fay=0.5 Gus=0.8 Hal=1 Ida=1 Jo=1 Kim=0 Lu=0 Mo=";
    for name in stored_tables("unstamped") {
        let table = Table(folder("corrected-released"));
        fs::copy(&name, table.path("grades.csv")).expect("it's there");
        for _ in 0..2 {
            let said = table.grade(&class, &[]);
            assert_eq!(table.scores(), wanted, "{name}");
            assert!(said.contains("Hal.sql, Ida.txt, Lu.sql.\n"), "{name}: {said}");
        }
    }
    let case = format!("{TESTS}/cases/released/corrected");
    let table = Table(folder("corrected-case"));
    fs::copy(format!("{case}/grades.csv"), table.path("grades.csv")).expect("it's there");
    table.grade(&format!("{case}/subs"), &[]);
    assert_eq!(table.scores(), "Ana Ruiz=1 Bo Chen=0");
}

#[test]
fn an_earlier_releases_own_grade_is_no_correction() {
    let table = Table(folder("corrected-none"));
    put(&table.0, "class/Ana.sql", RIGHT);
    put(&table.0, "class/Bo.sql", WRONG);
    put(&table.0, "class/Cy.sql", RIGHT);
    let old = "who,result,why\nAna.sql,fail,It can go wrong: …\nBo.sql,pass,Safe whatever the pauses\n\
               Cy.sql,fail,Safe whatever the pauses\n";
    put(&table.0, "grades.csv", old);
    let said = table.grade(&table.path("class"), &[]);
    assert_eq!(table.scores(), "Ana=1 Bo=0 Cy=0");
    assert!(
        said.contains("kept for: Cy.sql.") && said.contains("from the new one: Bo.sql."),
        "{said}"
    );
}

#[test]
fn namesakes_without_ids_keep_their_corrections() {
    let table = Table(folder("corrected-namesakes"));
    put(&table.0, "class/张伟.sql", RIGHT);
    let flags = ["--roster", &put(&table.0, "roster.csv", "姓名\n张伟\n张伟\n")];
    table.grade(&table.path("class"), &flags);
    put(&table.0, "grades.csv", table.text().replacen(",张伟,,", ",张伟,1,", 1));
    table.grade(&table.path("class"), &flags);
    assert_eq!(table.scores(), "张伟=1 张伟=");
}

/// Since 334499e7, a row's `stamp` says which work was graded. Today's stamp of the same work has to match it.
#[test]
fn stamped_tables_keep_every_correction() {
    let class = format!("{TESTS}/stored/homework/64b823dc/class");
    let wanted = "Ana=1 Bo=0 Cy=1 Di=1 Ed=0 Fay=0.5 Gus=0.8 Hal=0 Ida= Jo=1 Kim=0 Lu= Mo=";
    for name in stored_tables("stamped") {
        let table = Table(folder("corrected-stamped"));
        fs::copy(&name, table.path("grades.csv")).expect("it's there");
        let said = table.grade(&class, &[]);
        assert_eq!(table.scores(), wanted, "{name}: {said}");
    }
}

#[test]
fn the_released_table_of_a_workbook_keeps_every_correction() {
    let answers = format!("{TESTS}/stored/homework/6db2e749/answers.xlsx");
    let roster = format!("{TESTS}/stored/homework/6db2e749/roster.xlsx");
    for name in stored_tables("workbook") {
        let table = Table(folder("corrected-released-workbook"));
        fs::copy(&name, table.path("grades.csv")).expect("it's there");
        let said = table.grade(&answers, &["--roster", &roster]);
        assert_eq!(table.scores(), "林晓=1 周敏=0.5 王五=0.2", "{name}: {said}");
    }
}

/// The download has day-first dates, an unfinished attempt, a partner's name, repeated tables, a comment and two tries.
#[test]
fn the_released_tables_of_several_attempts_keep_every_correction() {
    let attempts = format!("{TESTS}/stored/homework/346db866/attempts.csv");
    let roster = format!("{TESTS}/stored/homework/346db866/roster.csv");
    let named =
        "Ana Ruiz=0.1 Bo Chen=0.2 Cy Park=0.3 Di Wu=0.4 Ed Moss=0.5 Fay Lin=0.6 Gus Orr=0.7";
    for (kind, flags, wanted) in [
        ("attempts-with-roster", &["--roster", roster.as_str()][..], named),
        ("attempts-without-roster", &[][..], "=0.1 =0.2 =0.3 =0.4 =0.5 =0.6"),
    ] {
        for name in stored_tables(kind) {
            let table = Table(folder("corrected-released-attempts"));
            fs::copy(&name, table.path("grades.csv")).expect("it's there");
            let said = table.grade(&attempts, flags);
            assert_eq!(table.scores(), wanted, "{name}: {said}");
        }
    }
}

/// Release 334499e7 wrote each case's table, and its first row was then corrected to 0.5.
fn released_case(name: &str, test: &str) -> Table {
    let table = Table(folder(test));
    for file in ["grades.csv", "answers.csv", "roster.csv"] {
        fs::copy(format!("{TESTS}/cases/regraded/{name}/{file}"), table.path(file)).expect(file);
    }
    table
}

#[test]
fn a_correction_stays_where_our_own_fix_counts_other_work() {
    for (case, wanted) in [
        ("afternoon", "Ana=0.5 Bo="),
        ("unknown-time", "Ana=0.5 Bo="),
        ("start-time", "Ana=0.5 Bo="),
        ("other-id", "Ana=0.5 Bo="),
        ("two-blocks", "Ana=0.5 Bo=0"),
    ] {
        let table = released_case(case, "corrected-fixed");
        for is_first_run in [true, false] {
            let said =
                table.grade(&table.path("answers.csv"), &["--roster", &table.path("roster.csv")]);
            assert_eq!(table.scores(), wanted, "{case}: {said}");
            assert_eq!(said.contains("worth a look"), is_first_run, "{case}: {said}");
        }
    }
}

#[test]
fn a_new_attempt_still_ends_a_correction_of_the_released_command() {
    let table = released_case("afternoon", "corrected-newer");
    let old = fs::read_to_string(table.path("answers.csv")).expect("it's there");
    let list =
        put(&table.0, "answers.csv", format!("{old}2026/10/06 9:00 a.m.,11,Ana,\"{RIGHT}\"\n"));
    let said = table.grade(&list, &["--roster", &table.path("roster.csv")]);
    assert_eq!(table.scores(), "Ana=1 Bo=");
    assert!(said.contains("weren't kept"), "{said}");
}

#[test]
fn a_score_entered_for_a_workbook_that_the_release_could_not_read_stays() {
    let table = Table(folder("corrected-workbook"));
    let case = format!("{TESTS}/cases/rosters/workbook");
    let old = "who,result,why,id,name,score,stamp\nMara Quill (2026001),fail,,2026001,Mara Quill,0.5,unreadable-00000000\n";
    put(&table.0, "grades.csv", old);
    let said = table.grade(&format!("{case}/a.xlsx"), &["--roster", &format!("{case}/r.csv")]);
    assert!(
        table.scores().starts_with("Mara Quill=0.5") && said.contains("worth a look"),
        "{said}"
    );
}

#[test]
fn further_downloads_of_the_same_work_keep_a_correction() {
    let table = released_case("copies", "corrected-copies");
    let list = table.path("answers.csv");
    let roster = table.path("roster.csv");
    for more in [&[][..], &[&*list], &[&list, &list], &[]] {
        let said = table.grade(&list, &[more, &["--roster", &roster]].concat());
        assert_eq!(table.scores(), "Ana=0.5 Bo=", "{said}");
        assert!(!said.contains("worth a look"), "{said}");
    }

    table.grade(&list, &[&list]);
    assert_eq!(table.scores(), "Ana=0.5 Ana=0", "without a roster, each download has a row");
}

#[test]
fn a_correction_outlasts_a_run_with_a_damaged_workbook() {
    let roster = format!("{TESTS}/cases/regraded/copies/roster.csv");
    for flags in [&[][..], &["--roster", &roster]] {
        let table = released_case("copies", "corrected-damaged");
        let damaged = put(&table.0, "answers.xlsx", "PK\x03\x04");
        for list in [&damaged, &damaged, &table.path("answers.csv")] {
            let said = table.grade(list, flags);
            assert!(table.scores().contains("Ana=0.5"), "{flags:?}: {said}");
        }
    }
}

#[test]
fn an_emptied_or_impossible_score_is_named() {
    let table = Table(folder("corrected-emptied"));
    for name in ["Ana", "Bo", "Cy"] {
        put(&table.0, &format!("class/{name}.sql"), RIGHT);
    }
    table.grade(&table.path("class"), &[]);
    table.correct(",Ana,1,", ",Ana,,");
    table.correct(",Bo,1,", ",Bo,8,");
    table.correct(",Cy,1,", ",Cy,,");
    table.correct("Cy.sql,pass", "Cy.sql,hold");

    let said = table.grade(&table.path("class"), &[]);
    assert_eq!(table.scores(), "Ana=1 Bo=8 Cy=");
    assert!(said.contains("graded again: Ana.sql.") && said.contains("0 to 1: Bo.sql."), "{said}");
}

fn copy_of_case(name: &str) -> Table {
    let table = Table(folder(&format!("corrected-{name}")));
    let case = format!("{TESTS}/cases/released/{name}");
    for file in fs::read_dir(case).expect("it's there").flatten() {
        fs::copy(file.path(), table.0.join(file.file_name())).expect("it's a file");
    }
    table
}

/// Release 6db2e749 left midnight out of its names for the rows.
#[test]
fn the_released_table_of_a_workbook_with_dates_keeps_every_correction() {
    let table = copy_of_case("dated-workbook");
    let said = table.grade(&table.path("r.xlsx"), &[]);
    assert_eq!(table.score_column(), ["0.15", "0.25", "0.35"], "{said}");
}

/// Release 6db2e749 would have taken the new row for the partner's.
#[test]
fn new_work_that_names_a_partner_ends_a_correction_of_the_released_command() {
    for has_roster in [true, false] {
        let table = copy_of_case("new-work");
        let roster = ["--roster", &table.path("class.csv")];
        let said = table.grade(&table.path("week2.csv"), if has_roster { &roster } else { &[] });
        assert_eq!(table.score_column(), [if has_roster { "1" } else { "" }, "0"], "{said}");
        assert!(said.contains("weren't kept"), "{said}");
    }
}

#[test]
fn late_work_that_names_a_partner_ends_a_score_for_missing_work() {
    let table = Table(folder("corrected-late-partner"));
    let flags =
        ["--roster", &put(&table.0, "class.csv", "Student ID,Name\n11,Ana Ruiz\n12,Bo Chen\n")];
    let on_time =
        format!("Student ID,Name,Who did you work with?,Answer\n12,Bo Chen,,\"{WRONG}\"\n");
    table.grade(&put(&table.0, "a.csv", &on_time), &flags);
    table.correct(",Ana Ruiz,,", ",Ana Ruiz,0,");

    let late = format!("{on_time}11,Ana Ruiz,Bo Chen,\"{RIGHT}\"\n");
    let said = table.grade(&put(&table.0, "a.csv", late), &flags);
    assert_eq!(table.scores(), "Ana Ruiz=1 Bo Chen=0", "{said}");
}

#[test]
fn a_classmate_who_moves_into_a_rows_place_does_not_get_its_correction() {
    let table = Table(folder("corrected-moved"));
    let list = |rows: &[(&str, &str)]| {
        let rows: Vec<_> = rows.iter().map(|(name, code)| format!("{name},\"{code}\"\n")).collect();
        put(&table.0, "a.csv", format!("Name,Answer\n{}", rows.concat()))
    };
    table.grade(&list(&[("Ana", WRONG), ("Bo", WRONG), ("Cy", RIGHT), ("Di", WRONG)]), &[]);
    table.correct(",Ana,0,", ",Ana,0.5,");
    table.correct(",Di,0,", ",Di,0.2,");

    table.grade(&list(&[("Bo", WRONG), ("Cy", RIGHT), ("Di", RIGHT), ("Ed", WRONG)]), &[]);
    assert_eq!(table.scores(), "Bo=0 Cy=1 Di=1 Ed=0");
}

#[test]
fn a_classmate_with_the_same_answer_in_the_same_row_gets_no_correction_unnoticed() {
    for (heading, old, new, score) in [
        ("Student ID,Name", "11,Ana Ruiz", "16,Flo Xu", "0"),
        ("Name", "Ana Ruiz", "Flo Xu", "0.5"),
    ] {
        let table = Table(folder("corrected-replaced"));
        let form =
            |who: &str| put(&table.0, "a.csv", format!("{heading},Answer\n{who},\"{WRONG}\"\n"));
        table.grade(&form(old), &[]);
        table.correct(",Ana Ruiz,0,", ",Ana Ruiz,0.5,");

        let said = table.grade(&form(new), &[]);
        assert_eq!(table.score_column(), [score], "{said}");
        assert_eq!(said.contains("is now named \"Flo Xu\""), score == "0.5", "{said}");
    }
}
