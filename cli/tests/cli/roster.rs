//! `fencelab grade --roster`: each student has one row, whatever the platform.

use crate::{
    answers::{RIGHT, WRONG, docx, grade_prices},
    downloads::zip,
    grade::put,
    support::{fencelab, finish, folder},
};
use std::{fs, process::Command};

const SOURCES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases/sources");

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases/rosters");

const ROSTER: &str = "Student ID,Name,Email
2026001,Ana Ruiz,aruiz@example.edu
2026002,Bo Chen,bo.c@example.edu
2026003,Cy Diaz,cdiaz@example.edu
";

/// Each row's score, with `-` for none, and the summary.
fn scores(roster: &str, name: &str, download: impl AsRef<[u8]>) -> (String, String) {
    let folder = folder(&format!("roster-{name}"));
    let (roster, download) = (put(&folder, "roster.csv", roster), put(&folder, name, download));
    let (rows, summary) = grade_prices(&[&download, "--roster", &roster]);
    let scores = rows.iter().filter_map(|row| row.split(',').nth(1));
    (scores.map(|score| if score.is_empty() { "-" } else { score }).collect(), summary)
}

#[test]
fn blackboard_has_a_text_and_files_for_each_attempt() {
    let [download, roster] =
        ["zip", "roster.csv"].map(|ending| format!("{SOURCES}/blackboard.{ending}"));
    let (rows, summary) = grade_prices(&[&download, "--roster", &roster]);
    let wanted = [
        "Ana Ruiz,1,HW3 Fencing_aruiz_attempt_2026-10-05-21-14-02_price.sql",
        "Bo Chen,0,HW3 Fencing_bchen2_attempt_2026-10-05-22-01-40_hw3.sql",
        "Cy Diaz,1,HW3 Fencing_cdiaz_attempt_2026-10-05-23-58-30_price.sql",
        "Di Egan,1,HW3 Fencing_degan_attempt_2026-10-05-19-30-00.txt",
        "Eve Fox,,",
    ];
    assert_eq!(rows, wanted);
    assert!(summary.contains("roster's students: Eve Fox (efox)."), "{summary}");
    assert!(summary.contains("latest attempt counts: Cy Diaz (cdiaz)."), "{summary}");

    // A registrar's list has no user names, but Blackboard's text has the student's name.
    let download = fs::read(download).expect("it's there");
    assert_eq!(scores("Name\nBo Chen\nCy Diaz\n", "blackboard.zip", download).0, "01");
}

#[test]
fn gradescope_names_its_students_in_an_index() {
    let yaml = "---\nsubmission_410001:\n  :submitters:\n  - :name: Bo Chen\n    :sid: '2026002'\n  \
                :score: 0.0\nsubmission_410002:\n  :submitters:\n  - :name: Ana\n    :email: aruiz@example.edu\n\
                submission_410003:\n  :submitters:\n  - :name: Cy Diaz\n  - :name: Ana Ruiz\n";
    let csv = "Name,Submission ID\nBo Chen,410001\nAna Ruiz,410002\nCy Diaz & Ana Ruiz,410003\n";
    for (extension, index) in [("yml", yaml), ("csv", csv)] {
        let download = zip(&[
            (&format!("export/submission_metadata.{extension}"), &index),
            ("export/submission_410001/price.sql", &WRONG),
            ("export/submission_410002/price.sql", &RIGHT),
            ("export/submission_410003/price.sql", &RIGHT),
        ]);
        let (scores, summary) = scores(ROSTER, "gradescope.zip", download);
        assert_eq!(scores, "10-", "{summary}");
        let pair = "submission_410003/price.sql: Ana Ruiz (2026001), Cy Diaz (2026003)\n";
        assert!(summary.contains(pair) && !summary.contains("metadata"), "{summary}");
    }
}

#[test]
fn brightspace_has_a_folder_for_each_attempt() {
    let download = zip(&[
        ("index.html", &"<p>Ana Ruiz, Bo Chen</p>"),
        ("881-77 - Ana Ruiz - Oct 5, 2026 1159 AM/price.sql", &WRONG),
        ("881-77 - Ana Ruiz - Oct 5, 2026 214 PM/price.sql", &RIGHT),
        ("882-77 - Bo Chen - Oct 12, 2026 905 AM - price.sql", &WRONG),
        ("882-77 - Bo Chen - Oct 9, 2026 905 PM - price.sql", &RIGHT),
        ("883-77 - Cy Gomez - Oct 5, 2026 214 PM/price.sql", &RIGHT),
    ]);
    let (scores, summary) = scores(ROSTER, "brightspace.zip", download);
    assert_eq!(scores, "10-");
    assert!(
        summary.contains("\n  883-77 - Cy Gomez - Oct 5, 2026 214 PM/price.sql\n"),
        "{summary}"
    );
}

#[test]
fn wechat_has_whatever_students_call_their_files() {
    let roster = "序号,学号,姓名\n1,2026001,张三\n2,2026002,李四\n3,2026003,张伟\n4,2026004,张伟\n5,2026005,王五\n";
    let download = zip(&[
        ("2026-10/张三.sql", &WRONG),
        ("2026-10/张三(1).sql", &RIGHT),
        ("2026-10/计科1班李四作业3.docx", &docx(&["老师好：", WRONG])),
        ("2026-10/2026004张伟.txt", &RIGHT),
        ("2026-10/张伟.sql", &WRONG),
        ("2026-10/王五-初稿.sql", &WRONG),
        ("2026-10/王五-改.sql", &RIGHT),
        ("2026-10/作业.sql", &RIGHT),
    ]);
    // The class's monitor has collected them.
    let (scores, summary) = scores(roster, "王五的作业.zip", download);
    assert_eq!(scores, "10-1-", "{summary}");
    assert!(!summary.contains("No work was found"), "one 张伟's file is only unclear: {summary}");
    assert!(summary.contains("  2026-10/作业.sql\n"), "{summary}");
    assert!(summary.contains("张伟.sql: 张伟 (2026003), 张伟 (2026004)\n"), "{summary}");
}

#[test]
fn a_namesake_with_another_number_is_somebody_else() {
    let download = zip(&[
        ("Ana Ruiz_1_assignsubmission_file/a.sql", &RIGHT),
        ("Bo Chen_2_assignsubmission_file/a.sql", &WRONG),
        ("Cy Diaz_9_assignsubmission_file/a.sql", &RIGHT),
    ]);
    let worksheet = "Identifier,Full name\nParticipant 1,Ana Ruiz\nParticipant 2,Bo Chen\nParticipant 3,Cy Diaz\n";
    assert_eq!(scores(worksheet, "namesake.zip", &download).0, "10-");
    assert_eq!(scores(ROSTER, "namesake.zip", &download).0, "101", "these aren't Moodle's numbers");
}

#[test]
fn a_forms_latest_response_counts_and_a_partner_gets_nothing() {
    let list = format!(
        "Timestamp,Email,Name,Partner's name,Answer\n\
         2026/10/05 9:00,aruiz@example.edu,Ana,Cy Diaz,\"{RIGHT}\"\n\
         2026/10/04 21:00,aruiz@example.edu,Ana,,\"{WRONG}\"\n\
         2026/10/05 9:30,me@example.org,chen bo,,\"{WRONG}\"\n"
    );
    assert_eq!(scores(ROSTER, "form.csv", list).0, "10-");
}

#[test]
fn the_gradebook_is_filled_by_the_rosters_students() {
    let real = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases/moodle/class");
    let folder = folder("roster-gradebook");
    let sheet = put(&folder, "sheet.csv", fs::read(format!("{real}.csv")).expect("it's there"));
    let arguments = ["grade", "sql-price", &format!("{real}.zip"), "--gradebook", &sheet];
    let filled = [&[][..], &["--roster", &sheet]].map(|more| {
        let (_, _, err) = fencelab(&[&arguments, more].concat(), "");
        assert!(err.contains("points for 15 of its students"), "{err}");
        fs::read_to_string(folder.join("sheet.filled.csv")).expect("it's written")
    });
    assert_eq!(filled[0], filled[1]);
}

#[test]
fn a_roster_that_cannot_be_read_stops_the_command() {
    let folder = folder("roster-refused");
    let answer = put(&folder, "Ana Ruiz.sql", RIGHT);
    for (text, lang, why) in [
        ("Grade,Group\n9,A\n", "en", "needs a column “Student ID”, “Email” or “Name”"),
        ("Grade,Group\n9,A\n", "zh", "缺少“学号”“邮箱”或“姓名”"),
        ("PK\x03\x04", "en", "needs a CSV file"),
    ] {
        let roster = put(&folder, "list.xls", text);
        let (status, out, err) =
            fencelab(&["grade", "sql-price", &answer, "--roster", &roster, "--lang", lang], "");
        assert!(status == Some(2) && out.is_empty() && err.contains(why), "{err}");
    }
}

#[test]
fn each_case_gives_its_scores() {
    let mut cases: Vec<_> = fs::read_dir(CASES).expect("it's there").flatten().collect();
    let more = fs::read_dir(format!("{CASES}/../scores")).expect("it's there").flatten();
    cases.extend(more.filter(|case| case.path().join("scores").exists()));
    assert!(cases.len() >= 18);
    for case in cases.iter().map(fs::DirEntry::path) {
        let [arguments, wanted] =
            ["arguments", "scores"].map(|name| fs::read_to_string(case.join(name)).expect(name));
        let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab"));
        command.current_dir(&case).arg("grade").args(arguments.split_whitespace());
        let (_, out, err) = finish(&mut command, "");

        let rows = csv::Reader::from_reader(out.as_bytes()).into_records();
        let scores: Vec<String> = rows.map(|row| row.expect("it's CSV")[5].to_owned()).collect();
        assert_eq!(scores.join(","), wanted.trim(), "{}: {out}{err}", case.display());
    }
}

#[test]
fn one_students_id_beside_anothers_name_replaces_nobodys_score() {
    for (ana, bo) in [("2026001", "2026002"), ("11", "12")] {
        for (headings, gap) in [("Name", ' '), ("姓  名", ' '), ("Vorname,Nachname", ',')] {
            let roster = format!("Student ID,Name\n{ana},Ana Ruiz\n{bo},Bo Chen\n");
            let list = format!(
                "Timestamp,Student ID,{headings},Answer\n\
                 2026/10/05 9:00,{ana},Ana{gap}Ruiz,\"{RIGHT}\"\n\
                 2026/10/05 9:10,{bo},Bo{gap}Chen,\"{RIGHT}\"\n\
                 2026/10/05 9:20,{ana},Bo{gap}Chen,\"{WRONG}\"\n"
            );
            let (scores, summary) = scores(&roster, "conflict.csv", &list);
            assert_eq!(scores, "11", "{list}");
            assert!(summary.contains("match more than one student"), "{summary}");
        }
    }
}

#[test]
fn canvas_file_numbers_order_downloads_but_not_the_files_of_one() {
    let download = zip(&[
        ("a/ruizana_201_9107_price-1.sql", &WRONG),
        ("b/ruizana_201_9001_price.sql", &RIGHT),
        ("a/chenbo_202_9002_one.sql", &WRONG),
        ("a/chenbo_202_9003_two.sql", &RIGHT),
        ("b/chenbo_202_9002_one.sql", &WRONG),
        ("b/chenbo_202_9003_two.sql", &RIGHT),
        ("a/diazcy_LATE_203_text.html", &RIGHT),
        ("b/diazcy_203_text.html", &WRONG),
    ]);
    assert_eq!(scores(ROSTER, "canvas.zip", download).0, "0-1");
}

/// Release 334499e7 wrote these stamps.
#[test]
fn a_correction_stays_where_the_same_work_is_now_read_better() {
    for (case, row) in [
        ("html", "Cy.html,fail,,,Cy,0.5,fail-3524e018"),
        ("word-tabs", "tab-key.docx,fail,,,tab-key,0.5,fail-6fac9a18"),
        ("word-online", "online.docx,fail,,,online,0.5,unreadable-8d6fe302"),
        (
            "second-download",
            "quillmara_201_9001_price.sql,fail,,2026001,Mara Quill,0.5,unreadable-705c7ef2",
        ),
    ] {
        let table = format!("who,result,why,id,name,score,stamp\n{row}\n");
        let table = put(&folder("roster-corrected"), "grades.csv", table);
        let arguments = fs::read_to_string(format!("{CASES}/{case}/arguments")).expect(case);
        let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab"));
        command.current_dir(format!("{CASES}/{case}")).args(["grade", "-o", &table]);
        let (_, out, _) = finish(command.args(arguments.split_whitespace()), "");
        assert!(fs::read_to_string(table).expect(case).contains(",0.5,pass-"), "{case}: {out}");
    }
}

#[test]
fn an_id_beside_an_unknown_name_is_reported_and_a_classmates_replaces_no_score() {
    let list = format!(
        "Timestamp,Student ID,Name,Answer\n\
         2026/10/05 9:00,2026001,Ana,\"{RIGHT}\"\n\
         2026/10/05 9:10,2026001,Bob Chen,\"{WRONG}\"\n\
         2026/10/05 9:15,2026003,Cy Diaz,\"{WRONG}\"\n\
         2026/10/05 9:20,2026003,Cyrus,\"{RIGHT}\"\n"
    );
    let (of_rows, summary) = scores(ROSTER, "mistyped.csv", list);
    assert_eq!(of_rows, "1-1");
    assert!(summary.contains("Bob Chen: not graded, because Ana Ruiz"), "{summary}");
    assert!(summary.contains("Cyrus: taken as the work of Cy Diaz"), "{summary}");

    let files =
        zip(&[("Ana Ruiz.sql", &RIGHT), ("Bo Chen.sql", &RIGHT), ("2026003 Zed.sql", &RIGHT)]);
    let (_, summary) = scores(ROSTER, "mistyped.zip", files);
    assert!(summary.contains("Zed.sql: taken as the work of Cy Diaz"), "{summary}");
}

#[test]
fn the_time_of_handing_in_counts_and_other_times_have_to_agree() {
    let folder = folder("roster-times");
    let roster = put(&folder, "roster.csv", ROSTER);
    for (headings, wanted) in [
        ("Start time,Completion time,Email", ",Ana Ruiz,1,"),
        ("开始时间,完成时间,电子邮件", ",Ana Ruiz,1,"),
        ("提交时间,批阅时间,邮箱", ",Ana Ruiz,0,"),
        ("Alku,Loppu,Sähköposti", "their times don't say which is the latest"),
    ] {
        let list = format!(
            "ID,{headings},Answer\n\
             1,2026/10/05 10:00,2026/10/05 11:00,aruiz@example.edu,\"{WRONG}\"\n\
             2,2026/10/05 9:00,2026/10/05 14:00,aruiz@example.edu,\"{RIGHT}\"\n"
        );
        let list = put(&folder, "form.csv", list);
        let (_, out, _) = fencelab(&["grade", "sql-price", &list, "--roster", &roster], "");
        assert!(out.contains(wanted), "{headings}: {out}");
    }
}

#[test]
fn rounded_ids_are_named_as_the_cause() {
    let (_, summary) = scores("学号,姓名\n2.02601E+11,林晓\n", "202601020304.sql", RIGHT);
    assert!(summary.contains("ids stored as text"), "{summary}");
}
