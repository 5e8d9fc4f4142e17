//! `fencelab grade --answer`: a score comes from the student's answer, and from no other text.

use crate::{
    downloads::zip,
    grade::put,
    support::{fencelab, folder},
};

const SOURCES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases/sources");

pub const START: &str = "UPDATE product SET price = :price WHERE id = :id;";
pub const RIGHT: &str =
    "UPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token;";
pub const WRONG: &str = "UPDATE product SET price = :price WHERE id = :id AND fence < :token;";

/// `name,score,graded` of each row, and the summary.
pub fn grade_prices(arguments: &[&str]) -> (Vec<String>, String) {
    let (_, out, err) = fencelab(&[&["grade", "sql-price"], arguments].concat(), "");
    let mut reader = csv::Reader::from_reader(out.as_bytes());
    let rows = reader.records().map(|row| row.expect("it's CSV"));
    (rows.map(|row| [&row[4], &row[5], &row[7]].join(",")).collect(), err)
}

pub fn docx(paragraphs: &[&str]) -> Vec<u8> {
    let mut xml = "<w:document><w:body>".to_owned();
    for text in paragraphs {
        xml += &format!("<w:p><w:r><w:t>{}</w:t></w:r></w:p>", html_escape::encode_text(text));
    }
    zip(&[("word/document.xml", &format!("{xml}</w:body></w:document>"))])
}

/// Grades without `--answer`, and then with the first one that the summary prints.
#[track_caller]
fn assert_needs_flag(submissions: &str, without: &[&str], with: &[&str]) {
    let (rows, summary) = grade_prices(&[submissions]);
    assert_eq!(rows, without, "{summary}");
    let value = summary.split_once("\n  --answer ").expect(&summary).1.lines().next();
    let value = value.expect("it has a value").trim_matches('"');
    assert_eq!(grade_prices(&[submissions, "--answer", value]).0, with, "{value}");
}

#[test]
fn where_files_or_cells_disagree_the_summary_prints_the_flag() {
    assert_needs_flag(&format!("{SOURCES}/key-column.csv"), &["Egan Di,,"], &["Egan Di,,"]);
    assert_needs_flag(
        &format!("{SOURCES}/readme-example"),
        &["hw3-ana,,", "hw3-bo,0,hw3-bo/price.sql"],
        &["hw3-ana,0,hw3-ana/price.sql", "hw3-bo,0,hw3-bo/price.sql"],
    );
    assert_needs_flag(
        &format!("{SOURCES}/schema"),
        &["hw3-ana,,", "hw3-bo,0,hw3-bo/price.sql"],
        &["hw3-ana,1,hw3-ana/price.sql", "hw3-bo,0,hw3-bo/price.sql"],
    );
    assert_needs_flag(
        &format!("{SOURCES}/docx-beside-old.zip"),
        &["diazcy,,"],
        &["diazcy,1,diazcy_203_9004_HW3_final.docx"],
    );
}

#[test]
fn a_quizs_question_and_key_give_nobody_a_score() {
    let list = format!(
        "Name,Frage 1,Antwort 1,Richtige Antwort 1\nAna,\"{START}\",\"{RIGHT}\",\"{RIGHT}\"\n\
         Bo,\"{START}\",\"{WRONG}\",\"{RIGHT}\"\nCy,\"{START}\",-,\"{RIGHT}\"\n\
         Di,\"{START}\",\"{START}\",\"{RIGHT}\"\nOverall average,,,\n"
    );
    let list = put(&folder("answers-quiz"), "quiz.csv", list);
    assert_needs_flag(
        &list,
        &["Ana,1,Antwort 1 (C2)", "Bo,,", "Cy,,", "Di,,"],
        &["Ana,1,Antwort 1 (C2)", "Bo,0,Antwort 1 (C3)", "Cy,,", "Di,0,Antwort 1 (C5)"],
    );
    assert_eq!(grade_prices(&[&list, "--answer", "c"]).0[1], "Bo,0,Antwort 1 (C3)");
}

#[test]
fn a_key_may_differ_for_each_student() {
    let other_key = RIGHT.replace('<', "<=");
    let list = format!(
        "Nimi,Vastaus,Malli\n2026001,\"{RIGHT}\",\"{other_key}\"\n2026002,\"{WRONG}\",\"{RIGHT}\"\n2026003,,\"{RIGHT}\"\n"
    );
    let list = put(&folder("answers-keys"), "quiz.csv", list);
    assert_needs_flag(
        &list,
        &[",1,Vastaus (B2)", ",,", ",,"],
        &[",1,Vastaus (B2)", ",0,Vastaus (B3)", ",,"],
    );
}

#[test]
fn a_form_may_take_the_answer_in_either_of_two_columns() {
    let list = format!("Name,Code,Or paste it here\nAna,\"{RIGHT}\",\nBo,,\"{WRONG}\"\n");
    let list = put(&folder("answers-either"), "form.csv", list);
    assert_eq!(grade_prices(&[&list]).0, ["Ana,1,Code (B2)", "Bo,0,Or paste it here (C3)"]);
}

#[test]
fn a_handout_is_nobodys_answer() {
    let readme = format!("A fix looks like this:\n\n```sql\n{RIGHT}\n```\n");
    let class = zip(&[
        ("ana/README.md", &readme),
        ("ana/price.sql", &RIGHT),
        ("bo/README.md", &readme),
        ("cy/README.md", &readme),
        ("cy/price.sql", &RIGHT.replace("UPDATE", "UPDTE")),
        ("di/example.sql", &RIGHT),
        ("di/price.sql", &START),
    ]);
    let (rows, _) = grade_prices(&[&put(&folder("answers-handout"), "class.zip", class)]);
    assert_eq!(rows, ["ana,1,ana/price.sql", "bo,,", "cy,,", "di,,"]);
}

#[test]
fn only_a_document_takes_a_failing_files_score_away() {
    let class = zip(&[
        ("ana/price.sql", &WRONG),
        ("ana/final.pdf", &"%PDF"),
        ("bo/price.sql", &WRONG),
        ("bo/shot.png", &"photo"),
        ("bo/notes.md", &"See https://example.org/notes for more."),
        ("cy/price.sql", &RIGHT),
        ("cy/report.pdf", &"%PDF"),
        ("di/new.sql", &RIGHT),
        ("di/price.sql", &RIGHT.replace('<', "<=")),
    ]);
    let class = put(&folder("answers-document"), "class.zip", class);
    let (bo, cy) = ("bo,0,bo/price.sql", "cy,1,cy/price.sql");
    assert_needs_flag(
        &class,
        &["ana,,", bo, cy, "di,1,di/new.sql, di/price.sql"],
        &["ana,0,ana/price.sql", bo, cy, "di,1,di/price.sql"],
    );
}

#[test]
fn a_name_is_found_behind_a_platforms_prefix_but_not_within_another_name() {
    let class = zip(&[
        ("ana_21_901_Price.sql", &RIGHT),
        ("ana_21_902_schema.sql", &WRONG),
        ("bo_22_903_price-1.sql", &WRONG),
        ("cy/old_price.sql", &RIGHT),
        ("di/src/price (2).sql", &RIGHT),
    ]);
    let class = put(&folder("answers-prefix"), "class.zip", class);
    let (rows, _) = grade_prices(&[&class, "--answer", "price.sql"]);
    let wanted = [
        "ana,1,ana_21_901_Price.sql",
        "bo,0,bo_22_903_price-1.sql",
        "cy,,",
        "di,1,di/src/price (2).sql",
    ];
    assert_eq!(rows, wanted);

    let (status, out, err) = fencelab(&["grade", "sql-price", &class, "--answer", "prize.sql"], "");
    assert!(status == Some(2) && out.is_empty() && err.contains("old_price.sql"), "{err}");
}

#[test]
fn a_word_document_is_read_and_its_pictures_are_not_guessed() {
    let picture = "<w:document><w:p><w:r><w:t>UPDATE product SET price = :price WHERE id = :id;</w:t>\
                   <a:blip/></w:r></w:p></w:document>";
    let class = zip(&[
        ("ana.docx", &docx(&["Fix this statement:", START, "Your answer:", RIGHT])),
        ("bo.docx", &docx(&[WRONG])),
        ("cy.docx", &zip(&[("word/document.xml", &picture)])),
        ("di.docx", &"damaged"),
    ]);
    let (rows, _) = grade_prices(&[&put(&folder("answers-word"), "class.zip", class)]);
    assert_eq!(rows, ["ana,1,ana.docx", "bo,0,bo.docx", "cy,,", "di,,"]);
}

#[test]
fn a_spare_column_may_take_the_token_but_one_that_matters_may_not() {
    let exercise = format!("{SOURCES}/spare-column/exercise.sql");
    let answer = format!("{SOURCES}/spare-column/answer.sql");
    assert_eq!(fencelab(&["grade", &exercise, &answer], "").0, Some(0));
    for cheat in [
        "UPDATE shard SET owner = CONCAT(:token), epoch = :token WHERE id = :id AND epoch < :token;",
        "UPDATE shard SET epoch = :token WHERE id = :id AND epoch < :token;",
        "UPDATE shard SET owner = :owner, epoch = :token WHERE id = :id;",
    ] {
        let (status, out, _) = fencelab(&["grade", &exercise, "-"], cheat);
        assert_eq!(status, Some(1), "{cheat}: {out}");
    }
}

#[test]
fn the_instructors_feedback_gives_no_score() {
    let class = zip(&[
        ("ana/Submission attachment(s)/price.sql", &WRONG),
        ("ana/Feedback Attachment(s)/price.sql", &RIGHT),
        ("bo/Feedback Attachment(s)/price.sql", &RIGHT),
        ("cy_参考答案.sql", &RIGHT),
    ]);
    let folder = folder("answers-feedback");
    let roster = put(&folder, "roster.csv", "Username\nana\nbo\ncy\n");
    let class = put(&folder, "class.zip", class);
    assert_eq!(grade_prices(&[&class, "--roster", &roster]).0, [",,", ",,", ",,"]);
    let (rows, _) = grade_prices(&[&class, "--roster", &roster, "--answer", "*.sql"]);
    assert_eq!(rows, [",0,ana/Submission attachment(s)/price.sql", ",,", ",,"]);

    let list = format!(
        "姓名,作业,老师评语,备注\n张三,\"{WRONG}\",,\n李四,,\"未交。应该是：{RIGHT}\",\n王五,,,\"{RIGHT}\"\n"
    );
    let (rows, summary) = grade_prices(&[&put(&folder, "list.csv", list)]);
    assert_eq!(rows, ["张三,0,作业 (B2)", "李四,,", "王五,1,备注 (D4)"]);
    assert!(summary.contains("more than one column: 作业, 备注."), "{summary}");
}

#[test]
fn no_flag_is_suggested_that_fits_few_students_or_picks_an_old_version() {
    let class = zip(&[
        ("ana/draft.sql", &WRONG),
        ("ana/last.sql", &RIGHT),
        ("bo/mine.sql", &RIGHT),
        ("cy/price.sql", &RIGHT),
        ("di/price.sql", &WRONG),
        ("di/price_fixed.sql", &RIGHT),
    ]);
    let (_, summary) = grade_prices(&[&put(&folder("answers-no-flag"), "class.zip", class)]);
    assert!(summary.contains("no --answer fits the whole class"), "{summary}");
}

#[test]
fn a_file_that_was_not_graded_is_named_unless_the_whole_class_has_it() {
    let class = zip(&[
        ("ana/price.sql", &START),
        ("ana/schema.sql", &WRONG),
        ("ana/solution.sql", &RIGHT),
        ("bo/final.pdf", &"%PDF"),
        ("bo/price.sql", &RIGHT),
        ("bo/schema.sql", &WRONG),
    ]);
    let class = put(&folder("answers-left-out"), "class.zip", class);
    let (_, summary) = grade_prices(&[&class, "--answer", "price.sql"]);
    assert!(summary.ends_with("real answer: ana/solution.sql, bo/final.pdf.\n"), "{summary}");
}

#[test]
fn the_key_in_a_students_export_gives_no_score() {
    let export = |answer: &str| {
        format!("1.修改语句：{START}\n学生答案：\n{answer}\n正确答案：\n{RIGHT}\n批语：\n")
    };
    let class = zip(&[
        ("ana.txt", &export(RIGHT)),
        ("bo.txt", &export(WRONG)),
        ("cy.txt", &export("")),
        ("di.txt", &format!("正确答案：\n{RIGHT}")),
    ]);
    let (rows, _) = grade_prices(&[&put(&folder("answers-key"), "class.zip", class)]);
    assert_eq!(rows, ["ana,1,ana.txt", "bo,,bo.txt", "cy,,cy.txt", "di,1,di.txt"]);
}
