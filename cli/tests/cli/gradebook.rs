//! `fencelab grade --gradebook`: the platform's own sheet comes back with the points, and no grade in it is lost.

use crate::{
    downloads::{right, wrong, zip},
    grade::{STOCK, put},
    support::{fencelab, folder},
};
use std::{fs, path::PathBuf};

const MOODLE: &str =
    "\u{feff}Identifier,Full name,Email address,Status,Grade,Maximum Grade,Grade can be changed,\
Last modified (submission),Online text,Last modified (grade),Feedback comments
Participant 11,Ana Ruiz,ana@example.org,Submitted,,20.00,Yes,-,\"<p>a, \"\"b\"\"\nc</p>\",-,
Participant 12,Bo,bo@example.org,Submitted,,20.00,Yes,-,,-,- see me
Participant 13,Cy,cy@example.org,Submitted,,20.00,Yes,-,,-,
Participant 14,Di,di@example.org,Submitted,15.00,20.00,Yes,-,,-,
Participant 15,Ed,ed@example.org,No submission,,20.00,Yes,-,,-,
";

const CANVAS: &str =
    "Student,ID,SIS User ID,SIS Login ID,Section,Stock 2 (7),Stock (8),Current Score
,,,,,,Manual Posting,
    Points Possible,,,,,10.00,5.00,(read only)
\"Ruiz, Ana\",11,2026001,ana,A,9.00,,90
Bo,12,2026002,bo,A,8.00,,80
Di,14,2026004,di,A,7.00,EX,70
";

/// A folder with the exercise, the sheet and a download: Ana is right, Bo and Di are wrong, Cy has a photo, and Zoe is in no sheet.
struct Class(PathBuf);

impl Class {
    fn new(name: &str, sheet: &str) -> Self {
        let folder = folder(&format!("gradebook-{name}"));
        put(&folder, "stock.tl", STOCK);
        put(&folder, "sheet.csv", sheet);
        let download = zip(&[
            ("ana_11_901_a.tl", &right()),
            ("bo_12_902_a.tl", &wrong()),
            ("cy_13_903_a.jpg", &"photo"),
            ("di_14_904_a.tl", &wrong()),
            ("zoe_99_905_a.tl", &right()),
        ]);
        put(&folder, "class.zip", download);
        Self(folder)
    }

    fn grade(&self, submissions: &str, more: &[&str]) -> (Option<i32>, String) {
        let [exercise, submissions, table, sheet] =
            ["stock.tl", submissions, "grades.csv", "sheet.csv"]
                .map(|name| self.0.join(name).display().to_string());
        let arguments = ["grade", &exercise, &submissions, "-o", &table, "--gradebook", &sheet];
        let (status, out, err) = fencelab(&[&arguments, more].concat(), "");
        (status, out + &err)
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join(name)).expect("it's there")
    }
}

#[test]
fn moodles_worksheet_changes_only_in_empty_grades() {
    let class = Class::new("moodle", MOODLE);
    let (_, said) = class.grade("class.zip", &[]);
    let wanted = MOODLE
        .replace("ana@example.org,Submitted,", "ana@example.org,Submitted,20.00")
        .replace("bo@example.org,Submitted,", "bo@example.org,Submitted,0.00");
    assert_eq!(class.read("sheet.filled.csv"), wanted);
    assert_eq!(class.read("sheet.csv"), MOODLE);
    for part in ["2 of its students, out of 20", "unique: zoe_99", "which stays, for: Di."] {
        assert!(said.contains(part), "{said}");
    }

    let corrected = class
        .read("grades.csv")
        .replace(",13,cy,\n", ",13,cy,0.25\n")
        .replace(",12,bo,0", ",12,bo,8");
    put(&class.0, "grades.csv", corrected);
    let (_, said) = class.grade("class.zip", &[]);
    assert!(class.read("sheet.filled.csv").contains("cy@example.org,Submitted,5.00,"));
    assert!(said.contains("from 0 to 1: bo_12"), "{said}");
    assert_eq!(class.read("sheet.filled.old-1.csv"), wanted);
}

#[test]
fn a_worksheet_may_be_in_any_language() {
    for (name, sheet, filled) in [
        (
            "zh",
            "编号,姓名,学号,成绩,最高分\n参与者11,张三,2026001,,100.00\n",
            "2026001,100.00,100.00\n",
        ),
        ("de", "ID;Name;Bewertung;Bestwertung\r\nTeilnehmer/in11;Ana;;7,50\r\n", "Ana;7,50;7,50\n"),
    ] {
        let class = Class::new(name, sheet);
        let (_, said) = class.grade("class.zip", &[]);
        assert!(class.read("sheet.filled.csv").ends_with(filled), "{said}");
    }
}

#[test]
fn canvas_gets_only_the_one_assignment_back_and_a_form_may_have_other_ids() {
    let class = Class::new("canvas", CANVAS);
    let wanted = "Student,ID,SIS User ID,SIS Login ID,Section,Stock (8)
,,,,,Manual Posting
    Points Possible,,,,,5.00
\"Ruiz, Ana\",11,2026001,ana,A,5.00
Bo,12,2026002,bo,A,0.00
Di,14,2026004,di,A,EX
";
    class.grade("class.zip", &["--column", "stock"]);
    assert_eq!(class.read("sheet.filled.csv"), wanted);
    put(&class.0, "form.csv", format!("学号,答案\n2026002,\"{}\"\n", right().replace('"', "\"\"")));
    class.grade("form.csv", &["--column", "Stock (8)"]);
    assert!(class.read("sheet.filled.csv").contains("ana,A,\nBo,12,2026002,bo,A,5.00\n"));
}

#[test]
fn a_sheet_that_does_not_fit_is_refused_and_nothing_is_written() {
    for (sheet, more, why) in [
        (CANVAS.to_owned(), &[][..], "--column:\n  Stock 2 (7)\n  Stock (8)"),
        (CANVAS.to_owned(), &["--column", "Essay", "--lang", "zh"], "请用--column"),
        (MOODLE.replace("Participant 1", "Participant 7"), &[], "none of the submissions' ids"),
        (MOODLE.replace("20.00", "\"No,Yes\""), &[], "not on a scale"),
        ("Name,Grade\nAna,\n".to_owned(), &[], "neither Moodle's"),
        (String::new(), &[], "neither Moodle's"),
    ] {
        let class = Class::new("refused", &sheet);
        let (status, said) = class.grade("class.zip", more);
        assert!(status == Some(2) && said.contains(why), "{why}: {said}");
        assert_eq!(fs::read_dir(&class.0).expect("it's there").count(), 3);
    }
}
