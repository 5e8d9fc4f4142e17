//! Corrections stay when a name is read in another encoding than before. The rows are those of release 887b4642.

use super::{TESTS, Table, stored_tables};
use crate::{answers::RIGHT, encodings::zip_with_names, grade::put, support::folder};
use std::fs;

const HEADER: &str = "who,result,why,id,name,score,stamp,graded\n";

/// Everybody hands this in, so a checksum alone doesn't say whose it is.
const ANSWER: &str = "SELECT 1;\n";
const STAMP: &str = "fail-5fa896b9";

#[test]
fn scores_entered_for_students_with_garbled_names_stay() {
    for (case, wanted) in [
        ("spanish", "Ana Núñez=0.1 Luis García=0.2 María López=0.3"),
        ("big5", "陳怡君=0.1 林志明=0.2 黃雅婷=0.3"),
    ] {
        let files = format!("{TESTS}/cases/encodings/{case}");
        for name in stored_tables(&format!("garbled-{case}")) {
            let table = Table(folder("corrected-garbled"));
            fs::copy(&name, table.path("grades.csv")).expect("it's there");
            for is_first_run in [true, false] {
                let said =
                    table.grade(&format!("{files}/hw"), &["--roster", &format!("{files}/r.csv")]);
                assert_eq!(table.scores(), wanted, "{said}");
                assert_eq!(said.contains("worth a look"), is_first_run, "{said}");
            }
        }
    }
}

#[test]
fn late_work_with_an_id_ends_a_score_beside_a_garbled_name() {
    let table = Table(folder("corrected-garbled-late"));
    fs::copy(&stored_tables("garbled-spanish")[0], table.path("grades.csv")).expect("it's there");
    put(&table.0, "hw/2026001.sql", RIGHT);
    table
        .grade(&table.path("hw"), &["--roster", &format!("{TESTS}/cases/encodings/spanish/r.csv")]);
    assert_eq!(table.scores(), "Ana Núñez=1 Luis García=0.2 María López=0.3");
}

/// 陳怡君 stays, 林志明 leaves, and 黃雅婷 is new.
#[test]
fn a_garbled_name_in_a_zip_keeps_its_correction_and_no_classmate_gets_one() {
    let table = Table(folder("corrected-garbled-zip"));
    let rows = [("朝┥", 0.1), ("狶в", 0.2)]
        .map(|(name, score)| format!("{name}.sql,fail,,,{name},{score},{STAMP},{name}.sql\n"));
    put(&table.0, "grades.csv", format!("{HEADER}{}", rows.concat()));

    let names = [b"\xb3\xaf\xa9\xc9\xa7g.sql", b"\xb6\xc0\xb6\xae\xb4@.sql"];
    let said = table.grade(&put(&table.0, "hw.zip", zip_with_names(&names, ANSWER)), &[]);
    assert_eq!(table.scores(), "陳怡君=0.1 黃雅婷=0", "{said}");
}

#[test]
fn a_score_entered_for_work_under_a_garbled_name_in_a_zip_stays() {
    let table = Table(folder("corrected-garbled-unfound"));
    let roster = put(&table.0, "r.csv", "Name\nAna Núñez\nLuis Ibáñez\nBo Chen\n");
    let rows = format!(
        "Ana Núñez,fail,,,Ana Núñez,0.1,unreadable-00000000,\n\
         Luis Ibáñez.sql,fail,,,Luis Ibáñez,0.2,{STAMP},Luis Ibáñez.sql\n\
         Bo Chen,fail,,,Bo Chen,0.3,unreadable-00000000,\n"
    );
    put(&table.0, "grades.csv", format!("{HEADER}{rows}"));

    let names: [&[u8]; 3] = [b"Ana N\xa3\xa4ez.sql", b"Luis Ib\xa0\xa4ez.sql", b"Bo Chen.sql"];
    let said = table
        .grade(&put(&table.0, "hw.zip", zip_with_names(&names, ANSWER)), &["--roster", &roster]);
    assert_eq!(
        table.scores(),
        "Ana Núñez=0.1 Luis Ibáñez=0.2 Bo Chen=0",
        "Bo's work is late: {said}"
    );
}

#[test]
fn a_correction_outlasts_a_roster_whose_name_matches_no_work() {
    let table = Table(folder("corrected-garbled-roster"));
    put(&table.0, "hw/Ana Núñez/price.sql", ANSWER);
    put(&table.0, "hw/Ana Núñez/notes.txt", "Done.");
    let grade = |name: &str| {
        let roster = put(&table.0, "r.csv", format!("Student ID,Name\n2026001,{name}\n"));
        table.grade(&table.path("hw"), &["--roster", &roster])
    };
    grade("Ana Núñez");
    table.correct(",Ana Núñez,0,", ",Ana Núñez,0.5,");

    for name in ["Ana N??ez", "Ana Núñez"] {
        let said = grade(name);
        assert_eq!(table.score_column(), ["0.5"], "{said}");
    }
}

/// A spreadsheet has saved the table in an encoding without Chinese. Two students have the same work.
#[test]
fn a_correction_of_unique_work_outlasts_a_name_that_is_lost() {
    let table = Table(folder("corrected-lost-names"));
    for (name, answer) in [("刘洋", "SELECT 2;\n"), ("李娜", ANSWER), ("王芳", ANSWER)] {
        put(&table.0, &format!("hw/{name}.sql"), answer);
    }
    table.grade(&table.path("hw"), &[]);
    let graded = fs::read_to_string(table.path("grades.csv")).expect("it's there");
    let lost = graded
        .replace(",0,fail-", ",0.5,fail-")
        .replace(|sign: char| ('一'..='龥').contains(&sign), "?");
    put(&table.0, "grades.csv", lost);

    let said = table.grade(&table.path("hw"), &[]);
    assert_eq!(table.scores(), "刘洋=0.5 李娜=0 王芳=0", "{said}");
}
