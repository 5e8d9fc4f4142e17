//! A score comes from the student's own finished answer. Where that's in doubt, the summary says so.

use crate::{
    answers::{RIGHT, START, WRONG, grade_prices},
    downloads::{self, right, zip},
    grade::{STOCK, put},
    support::{fencelab, folder},
};
use std::fs;

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases/scores");

const ROSTER: &str =
    "Student ID,Name,Email\n2026001,Ana Ruiz,ana@example.edu\n2026002,Bo Chen,bo@example.edu\n";

/// The column `score`, such as `1,,0`.
fn scores(table: &str) -> String {
    let rows = csv::Reader::from_reader(table.as_bytes()).into_records();
    rows.map(|row| row.expect("it's CSV")[5].to_owned()).collect::<Vec<_>>().join(",")
}

/// Ana's and Bo's scores, and the summary.
fn grade(name: &str, download: impl AsRef<[u8]>) -> (String, String) {
    let folder = folder(&format!("scores-{name}"));
    let roster = put(&folder, "class.csv", ROSTER);
    let download = put(&folder, name, download);
    let (_, table, summary) = fencelab(&["grade", "sql-price", &download, "--roster", &roster], "");
    (scores(&table), summary)
}

#[track_caller]
fn assert_scores(name: &str, texts: &[(String, &str)]) {
    let class = folder(&format!("scores-{name}"));
    for (number, (text, _)) in texts.iter().enumerate() {
        put(&class, &format!("{number:04}.txt"), text);
    }
    let (_, table, _) = fencelab(&["grade", "sql-price", &class.to_string_lossy()], "");
    let wanted: Vec<&str> = texts.iter().map(|(_, score)| *score).collect();
    assert_eq!(scores(&table), wanted.join(","), "{table}");
}

#[test]
fn a_column_about_a_classmate_identifies_nobody() {
    for (heading, cell) in [
        ("Who did you work with?", "Bo Chen"),
        ("Name of the person next to you", "Bo Chen"),
        ("和你讨论的同学姓名", "Bo Chen"),
        ("Remarks", "Thanks to Bo Chen"),
        ("Collaborator's email", "bo@example.edu"),
        ("讨论对象的学号", "2026002"),
    ] {
        for (id, wanted) in [("2026001", "1,"), ("202601", ","), ("", ",")] {
            let list = format!("{heading},Student ID,SQL\n{cell},{id},\"{RIGHT}\"\n");
            assert_eq!(grade("partner.csv", &list).0, wanted, "{list}");
        }
    }
}

#[test]
fn a_row_without_an_owner_is_not_listed_as_the_classmates() {
    let list = format!("Who did you work with?,Student ID,SQL\nBo Chen,202601,\"{RIGHT}\"\n");
    let (_, summary) = grade("no-owner.csv", list);
    assert!(summary.ends_with("  line 2 202601\n"), "{summary}");
}

#[test]
fn the_students_own_name_makes_up_for_a_mistyped_id() {
    for heading in ["What's your name?", "Name as on your card", "1、请输入您的姓名（必填）"]
    {
        let list = format!("学号,{heading},Who helped?,SQL\n202601,Ana Ruiz,Bo Chen,\"{RIGHT}\"\n");
        assert_eq!(grade("own-name.csv", &list).0, "1,", "{list}");
    }
}

#[test]
fn attempts_with_different_scores_are_named_with_both() {
    for (case, lang, line) in [
        (
            "better-later",
            "en",
            "Ana Ruiz (2026001): 1 for SQL (C3), which counts; 0 for SQL (C2)\n",
        ),
        (
            "worse-later",
            "zh",
            "张伟 (2026001)：SQL（必填） (D3)得0分，以这次为准；SQL（必填） (D2)得1分\n",
        ),
    ] {
        let [list, roster] = ["a.xlsx", "class.csv"].map(|name| format!("{CASES}/{case}/{name}"));
        let (_, summary) = grade_prices(&[&list, "--roster", &roster, "--lang", lang]);
        assert!(summary.contains(line), "{summary}");
    }

    let (_, summary) = grade_prices(&[&format!("{CASES}/better-later/a.xlsx")]);
    assert!(summary.contains("2026001: 0 for SQL (C2); 1 for SQL (C3)\n"), "{summary}");

    let files = zip(&[
        ("2026001.sql", &RIGHT),
        ("2026001_v2.sql", &"Sorry"),
        ("2026002/v1/given.sql", &START),
        ("2026002/v1/mine.sql", &RIGHT),
        ("2026002/v2/mine.sql", &RIGHT),
    ]);
    let (_, summary) = grade("attempts.zip", files);
    assert!(
        summary.ends_with("no score for 2026001_v2.sql, which counts; 1 for 2026001.sql\n"),
        "{summary}"
    );
}

#[test]
fn an_unfinished_attempt_replaces_no_finished_one() {
    for (headings, first, second, wanted) in [
        ("Timestamp,Status", "Finished", "In progress", "1,"),
        ("时间,状态", "已提交", "未提交", "1,"),
        ("时间,状态", "已提交", "已保存", "1,"),
        ("开始时间,完成时间", "2026-10-09 9:30", "-", "1,"),
        ("提交时间,批阅时间", "2026-10-09 9:30", "-", "0,"),
        ("提交时间,批阅状态", "已完成", "未完成", "0,"),
    ] {
        let list = format!(
            "学号,{headings},SQL\n2026001,2026-10-09 9:00,{first},\"{RIGHT}\"\n\
             2026001,2026-10-10 9:00,{second},\"{WRONG}\"\n"
        );
        let (scores, summary) = grade("unfinished.csv", list);
        assert_eq!(scores, wanted, "{headings}");
        assert!(summary.contains("different scores"), "{summary}");
    }
}

#[test]
fn one_date_says_how_to_read_its_column() {
    for (date, wanted) in [("13/10", "1,0"), ("10/13", "0,0"), ("10/10", ",0")] {
        let list = format!(
            "Timestamp,Student ID,SQL\n12/10/2026 9:00,2026001,\"{WRONG}\"\n\
             {date}/2026 9:00,2026002,\"{WRONG}\"\n02/11/2026 9:00,2026001,\"{RIGHT}\"\n"
        );
        assert_eq!(grade("dates.csv", list).0, wanted, "{date}");
    }
}

#[test]
fn a_right_answer_beside_another_try_is_no_zero() {
    assert_scores(
        "tries",
        &[
            (format!("{START}\n\n{RIGHT}"), ""),
            (format!("> {START}\n{RIGHT}"), ""),
            (format!("-- 原题\n{START}\n{RIGHT}"), ""),
            (format!("{START} /* vorher */\n{RIGHT}"), ""),
            (format!("{RIGHT}\n# It was:\n{START}"), ""),
            (format!("{START}\n-- 2\n{WRONG}\n-- 3\n{RIGHT}"), ""),
            (format!("-- Before\n{START}\n-- After\n{WRONG}"), "0"),
            (format!("{RIGHT} -- 0 rows is fine\n{START}"), "0"),
            (format!("{RIGHT}\n-- Tidy up\nUPDATE product SET fence = 0;"), "0"),
        ],
    );

    for text in [format!("{START}\n{RIGHT}"), format!("{RIGHT}\n{START}")] {
        let (scores, summary) = grade("2026001.sql", text);
        assert!(scores == "0," && summary.contains("only meant to quote it"), "{summary}");
    }

    let program = format!("# Before\n{STOCK}\n# After\n{}", right());
    assert_eq!(downloads::scores(STOCK, "Tries.tl", program).0, [",Tries,"]);
}

#[test]
fn a_teachers_comment_earns_no_score() {
    assert_scores(
        "comments",
        &[
            (format!("不会\n【王老师点评】\n{RIGHT}"), ""),
            (format!("学生答案：不会 教师批语：{RIGHT}"), ""),
            (format!("-- No idea\n-- Teacher's comment:\n{RIGHT}"), ""),
            (format!("Sorry\n\nFeedback from Dr. Lee\n{RIGHT}"), ""),
            (format!("Answer: none\nThe correct answer is: {RIGHT}"), ""),
            (format!("Answer: none\nInstructor's solution:\n{RIGHT}"), ""),
            (format!("{WRONG}\n教师批语：再想想"), "0"),
            (format!("{RIGHT}\nTA comment: better than\n{WRONG}"), "1"),
            (format!("教师评语：\n学生答案：\n{RIGHT}"), "1"),
            (format!("不会\n老师说：\n{RIGHT}"), ""),
            (format!("不会\n王老师：应该这样写\n{RIGHT}"), ""),
            (format!("No idea\n-- Teacher: should be\n{RIGHT}"), ""),
            (format!("作业3\n指导教师：王明\n{RIGHT}"), "1"),
            (format!("Homework 3\nInstructor: Dr. Lee\n{RIGHT}"), "1"),
            (format!("老师：\n{RIGHT}"), "1"),
            (format!("Fixed after the teacher's feedback:\n{RIGHT}"), "1"),
        ],
    );

    for name in ["教师批语", "Teacher comments", "Feedback"] {
        let list = format!("Student ID,SQL,{name}\n2026001,Sorry,\"{RIGHT}\"\n2026002,Sorry,\n");
        assert_eq!(grade("comment.csv", list).0, ",", "{name}");
        let files = zip(&[("2026001/a.txt", &"Sorry"), (&format!("2026001/{name}.txt"), &RIGHT)]);
        assert_eq!(grade("comment.zip", files).0, ",", "{name}");
    }
}

#[test]
fn a_copy_of_the_exercises_tables_is_no_part_of_the_answer() {
    let table =
        "CREATE TABLE product (id int PRIMARY KEY, price int, fence bigint NOT NULL DEFAULT 0);";
    let rows = "INSERT INTO product VALUES (1, 2, 0);";
    assert_scores(
        "tables",
        &[
            (format!("DROP TABLE IF EXISTS product;\n{table}\n{rows}\n{RIGHT}"), "1"),
            (format!("建表：\n{table}\n{rows}\n答案：\n{RIGHT}"), "1"),
            (format!("{table}\n{rows}\n{WRONG}"), "0"),
            (format!("{table}\nINSERT INTO product VALUES (:id, :price, 0);\n{RIGHT}"), "0"),
            (format!("CREATE TABLE `product` (id int UNIQUE);\n{WRONG}"), ""),
            (format!("{table}\n{rows}"), ""),
        ],
    );
}

#[test]
fn a_kept_score_without_any_work_is_named() {
    let [old, download, roster] = ["week1-corrected.csv", "b.zip", "class.csv"]
        .map(|name| format!("{CASES}/next-week/{name}"));
    let table = put(&folder("scores-next-week"), "grades.csv", fs::read(old).expect("it's there"));
    let (_, summary, _) =
        fencelab(&["grade", "sql-null", &download, "--roster", &roster, "-o", &table], "");
    assert_eq!(scores(&fs::read_to_string(table).expect("it's there")), "1,1");
    assert!(summary.contains("a kept score without any work: Ana Ruiz (2026001)."), "{summary}");
}

/// Release 6db2e749 wrote these tables, and each score was then corrected to 0.5.
#[test]
fn a_correction_stays_where_another_attempt_or_text_counts_now() {
    let cases: Vec<_> = fs::read_dir(CASES)
        .expect("it's there")
        .flatten()
        .map(|case| case.path())
        .filter(|case| case.join("corrected.csv").exists())
        .collect();
    assert!(cases.len() >= 5);
    for case in cases {
        let path = |name: &str| case.join(name).display().to_string();
        let arguments = fs::read_to_string(path("arguments")).expect("it's there");
        let download = path(arguments.split(' ').nth(1).expect("it names a download"));
        for (old, flags) in [
            ("corrected.csv", &["--roster", &path("class.csv")][..]),
            ("corrected-no-roster.csv", &[]),
        ] {
            let table =
                put(&folder("scores-corrected"), "grades.csv", fs::read(path(old)).expect(old));
            for _ in 0..2 {
                let (_, summary, _) = fencelab(
                    &[&["grade", "sql-price", &download, "-o", &table], flags].concat(),
                    "",
                );
                let scores = scores(&fs::read_to_string(&table).expect("it's there"));
                assert!(scores.split(',').all(|score| score == "0.5"), "{}: {summary}", path(old));
                assert!(
                    summary.contains("were kept") && !summary.contains("weren't kept"),
                    "{summary}"
                );
            }
        }
    }
}

#[test]
fn different_corrections_of_rows_that_are_now_one_both_stay() {
    let old = fs::read_to_string(format!("{CASES}/two-partners/corrected-no-roster.csv"));
    let old = old.expect("it's there").replacen(",0.5,", ",0.2,", 1);
    let table = put(&folder("scores-joined"), "grades.csv", old);
    for _ in 0..2 {
        fencelab(&["grade", "sql-price", &format!("{CASES}/two-partners/a.csv"), "-o", &table], "");
        assert_eq!(scores(&fs::read_to_string(&table).expect("it's there")), "0.2,0.5");
    }
}
