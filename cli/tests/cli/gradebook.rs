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
fn moodles_worksheet_changes_only_in_empty_grades_and_feedback() {
    let class = Class::new("moodle", MOODLE);
    let (_, said) = class.grade("class.zip", &[]);
    let wanted = MOODLE
        .replace("ana@example.org,Submitted,", "ana@example.org,Submitted,20.00")
        .replace("bo@example.org,Submitted,", "bo@example.org,Submitted,0.00");
    let filled = class.read("sheet.filled.csv");
    let feedback = &filled.split_once("</p>\",-,").expect("Ana is there").1;
    let feedback = feedback.lines().next().expect("her row ends");
    assert!(feedback.contains("Safe in every order") && feedback.contains("Stock &gt;= 0"));
    assert_eq!(filled.replace(feedback, ""), wanted);
    assert_eq!(class.read("sheet.csv"), MOODLE);
    for part in
        ["2 of its students. Full marks are 20", "in the sheet: zoe_99", "which stays, for: Di."]
    {
        assert!(said.contains(part), "{said}");
    }

    let corrected = class
        .read("grades.csv")
        .replace(",13,cy,,", ",13,cy,0.25,")
        .replace(",12,bo,0", ",12,bo,8");
    put(&class.0, "grades.csv", corrected);
    let (_, said) = class.grade("class.zip", &[]);
    assert!(class.read("sheet.filled.csv").contains("Submitted,5.00,20.00,Yes,-,,-,\n"));
    assert!(said.contains("from 0 to 1: bo_12"), "{said}");
    assert_eq!(class.read("sheet.filled.old-1.csv"), filled);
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
";
    class.grade("class.zip", &["--column", "stock"]);
    assert_eq!(class.read("sheet.filled.csv"), wanted);
    put(&class.0, "form.csv", format!("学号,答案\n2026002,\"{}\"\n", right().replace('"', "\"\"")));
    class.grade("form.csv", &["--column", "Stock (8)"]);
    assert!(class.read("sheet.filled.csv").ends_with(",5.00\nBo,12,2026002,bo,A,5.00\n"));
    assert!(!class.read("sheet.filled.csv").contains("Ana"), "an empty cell would erase her grade");
}

#[test]
fn a_title_a_total_and_excels_first_line_stay_out_of_the_copy() {
    let moodle = MOODLE.trim_start_matches('\u{feff}');
    for (sheet, more) in [(moodle, &[][..]), (CANVAS, &["--column", "Stock"])] {
        let plain = Class::new("plain", sheet);
        plain.grade("class.zip", more);
        for dressed in [
            format!("sep=,\n{sheet}"),
            format!("Homework 3\nCourse:,Databases\n\n{sheet}"),
            format!("Homework 3,,,\n{sheet}Total,5,,,15.00\n"),
            format!("{sheet},,,平均分,15.00\nExported on 5 October\n"),
        ] {
            let class = Class::new("dressed", &dressed);
            let (_, said) = class.grade("class.zip", more);
            assert!(said.contains("Upload this file"), "{dressed}: {said}");
            assert_eq!(class.read("sheet.filled.csv"), plain.read("sheet.filled.csv"), "{dressed}");
        }
    }
}

#[test]
fn a_sheet_that_does_not_fit_is_refused_and_nothing_is_written() {
    for (sheet, more, why) in [
        (CANVAS.to_owned(), &[][..], "--column:\n  Stock 2 (7)\n  Stock (8)"),
        (CANVAS.to_owned(), &["--column", "Essay", "--lang", "zh"], "请用--column"),
        (MOODLE.replace("Participant 1", "Participant 7"), &[], "none of the submissions' ids"),
        (MOODLE.replace("20.00", "\"No,Yes\""), &[], "not on a scale"),
        ("Name,Grade\nAna,\n".to_owned(), &[], "neither Moodle's"),
        (String::new(), &[], "no first column “Identifier”"),
        (CANVAS.replace("Section", "Part"), &[], "column “Section” is missing"),
        (MOODLE.replace("20.00", ""), &[], "column “Maximum grade”"),
    ] {
        let class = Class::new("refused", &sheet);
        let (status, said) = class.grade("class.zip", more);
        assert!(status == Some(2) && said.contains(why), "{why}: {said}");
        assert_eq!(fs::read_dir(&class.0).expect("it's there").count(), 3);
    }
}

const REAL: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases/moodle");

/// The share of the points for each participant, after grading this file into a real worksheet.
fn shares(name: &str, submissions: &str) -> Vec<(String, String)> {
    let worksheet = fs::read(format!("{REAL}/{name}.csv")).expect("it's there");
    let sheet = put(&folder(&format!("real-{submissions}")), "sheet.csv", worksheet);
    let submissions = format!("{REAL}/{submissions}");
    let (_, _, err) = fencelab(&["grade", "sql-price", &submissions, "--gradebook", &sheet], "");
    let mut filled =
        csv::Reader::from_path(sheet.replace("sheet.csv", "sheet.filled.csv")).expect(&err);
    let headings = filled.headers().expect("it has them").clone();
    let column = headings.iter().position(|heading| heading == "Grade").expect("it has one");
    let rows = filled.records().map(|row| row.expect("it's CSV"));
    rows.map(|row| {
        let share = row[column].parse().map(|points: f64| (points / 10.0).to_string());
        (row[0].replace("Participant ", ""), share.unwrap_or("empty".into()))
    })
    .collect()
}

#[test]
fn a_real_moodles_students_and_teams_get_their_own_points() {
    for name in ["class", "teams"] {
        let labels = fs::read_to_string(format!("{REAL}/{name}.scores.csv")).expect("it's there");
        let allowed = |participant: &str| {
            let label =
                labels.lines().find_map(|line| line.strip_prefix(&format!("{participant},")));
            label.unwrap_or("empty")
        };
        for (participant, share) in shares(name, &format!("{name}.zip")) {
            assert!(allowed(&participant).contains(&share), "{name} {participant}: {share}");
        }
        let typed = shares(name, &format!("{name}.csv"));
        let scored: Vec<_> = typed.iter().filter(|(_, share)| share != "empty").collect();
        assert!(scored.len() >= 6, "{typed:?}");
        for (participant, share) in scored {
            assert!(allowed(participant).contains(share), "{name}.csv {participant}: {share}");
        }
    }
}

#[test]
fn a_row_with_another_name_is_never_filled() {
    let class = Class::new("names", MOODLE);
    let download = zip(&[
        ("Ruiz Ana_11_assignsubmission_file/a.tl", &right()),
        ("Bob_12_assignsubmission_file/a.tl", &right()),
        ("Team C_13_assignsubmission_file/a.tl", &right()),
    ]);
    put(&class.0, "moodle.zip", download);
    let (_, said) = class.grade("moodle.zip", &[]);
    assert!(said.contains("points for 1 of") && said.contains("name for the id: Bob_12"), "{said}");
    let form =
        format!("ID,Name,Answer\n12,Cy,\"{0}\"\n13,小西,\"{0}\"\n", right().replace('"', "\"\""));
    put(&class.0, "form.csv", form);
    let (_, said) = class.grade("form.csv", &[]);
    assert!(said.contains("points for 1 of") && said.contains("for the id: 12 Cy."), "{said}");
    for (file, why) in [
        ("Team A_11_assignsubmission_file/a.tl", "needs its column of groups"),
        ("anon_Xy3Zq_9001_a.tl", "the download is anonymous"),
    ] {
        put(&class.0, "other.zip", zip(&[(file, &right())]));
        let (status, said) = class.grade("other.zip", &[]);
        assert!(status == Some(2) && said.contains(why), "{said}");
    }
}

#[test]
fn a_mistyped_id_is_noticed_wherever_the_name_stands() {
    let sheet = "编号,姓名,学号,成绩,最高分\n参与者1,张三,26001,,5\n参与者2,李四,26002,,5\n参与者3,王五,26003,,5\n";
    let class = Class::new("mistyped", sheet);
    for name in ["李四(26003).tl", "李四_26003_第三次作业.tl", "李四的答案26003终稿.tl"]
    {
        put(&class.0, "own.zip", zip(&[("26001.tl", &right()), (name, &right())]));
        let (_, said) = class.grade("own.zip", &[]);
        assert!(said.contains(&format!("another name for the id: {name}")), "{said}");
    }
}

#[test]
fn a_forms_counter_fills_only_a_row_with_the_same_name() {
    let class = Class::new("counter", &MOODLE.replace("Participant 1", "Participant "));
    let form = format!(
        "ID,Name,Answer\n1,Ana,\"{0}\"\n2,,\"{0}\"\n3,Zoe,\"{0}\"\n",
        right().replace('"', "\"\"")
    );
    put(&class.0, "form.csv", form);
    let (_, said) = class.grade("form.csv", &[]);
    assert!(said.contains("points for 1 of") && said.contains("the id: 2, 3 Zoe."), "{said}");
}

#[test]
fn a_team_is_found_by_its_name_in_any_language() {
    let sheet = "ID,Name,Status,Gruppe,Bewertung,Bestwertung\nTeilnehmer/in1,Ana,x,R&D: Zoë_1,,5\n\
                 Teilnehmer/in2,Bo,x,B,,5\nTeilnehmer/in3,Cy,x,R&D: Zoë_1,,5\n\
                 Teilnehmer/in4,Di,x,A/B,,5\nTeilnehmer/in5,Ed,x,AB,,5\n";
    let class = Class::new("teams", sheet);
    let download = zip(&[
        ("RD Zoe\u{308} 1_2_assignsubmission_file/a.tl", &right()),
        ("AB_3_assignsubmission_file/a.tl", &right()),
        ("Gone_1_assignsubmission_file/a.tl", &wrong()),
    ]);
    put(&class.0, "teams.zip", download);
    let (_, said) = class.grade("teams.zip", &[]);
    assert_eq!(class.read("sheet.filled.csv"), sheet.replace("_1,,", "_1,5.00,"));
    assert!(said.contains("the group isn't in the sheet"), "{said}");
}
