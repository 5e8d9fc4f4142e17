//! `fencelab grade` gives each student one row, or says what it couldn't tell apart.

use crate::{
    downloads::{right, scores, wrong, zip},
    grade::{STOCK, put},
    support::{fencelab, folder},
};

#[test]
fn a_date_a_course_or_a_class_merges_nobody() {
    for (number, pattern) in [
        "NAME_20261005_hw1.tl",
        "20261005-NAME.tl",
        "CS10086 NAME hw.tl",
        "NAME-202601班-作业.tl",
        "cs_101_2026_NAME.tl",
        "NAME_101_2026_hw.tl",
        "hw_20261005/NAME.tl",
        "NAME_20261005/stock.tl",
    ]
    .into_iter()
    .enumerate()
    {
        let files = ["li", "li_wei", "bo"].map(|name| pattern.replace("NAME", name));
        let download = zip(&[(&files[0], &right()), (&files[1], &right()), (&files[2], &wrong())]);
        let (rows, _) = scores(STOCK, &format!("merged-{number}.zip"), download);
        assert!(rows.iter().all(|row| row.starts_with(',')), "{pattern}: {rows:?}");
        let scores: String = rows.iter().filter_map(|row| row.rsplit(',').next()).collect();
        assert_eq!(scores, "011", "{pattern}: {rows:?}");

        // The same from a shell's `*`.
        let folder = folder("students-arguments");
        let exercise = put(&folder, "stock.tl", STOCK);
        let [one, two, three] = files.map(|file| put(&folder, &file, right()));
        let (_, out, _) = fencelab(&["grade", &exercise, &one, &two, &three], "");
        assert_eq!(out.matches(",pass,").count(), 3, "{pattern}: {out}");
    }
}

#[test]
fn a_list_is_merged_only_by_a_students_own_id() {
    let right = right().replace('"', "\"\"");
    for (number, (header, cells, ids)) in [
        ("Course ID,Name", ["CS10086,Li", "CS10086,Li Wei", "CS10086,Bo"], "||"),
        ("ID,Remark", ["10086,a", "10086,b", "10086,c"], "||"),
        ("Class ID,Email", ["1,a@x.org", "2,b@x.org", "1,c@x.org"], "a@x.org|b@x.org|c@x.org"),
        ("学号,姓名", ["无,张伟", "无,张伟", "26001,李四"], "无|无|26001"),
        ("学号,姓名", ["2.6E+11,张伟", "2.6E+11,张伟", "1,李四"], "2.6E+11|2.6E+11|1"),
        ("ID number,Email", [",a@x.org", ",b@x.org", ",a@x.org"], "a@x.org|b@x.org"),
        ("学号,姓名", ["26001,张伟", "26002,张伟", "26001,张伟"], "26001|26002"),
    ]
    .into_iter()
    .enumerate()
    {
        let lines = cells.map(|cells| format!("{cells},\"{right}\"\n")).concat();
        let list = format!("{header},Answer\n{lines}");
        let (rows, _) = scores(STOCK, &format!("merged-{number}.csv"), list);
        let found: Vec<_> = rows.iter().filter_map(|row| row.split(',').next()).collect();
        assert_eq!(found.join("|"), ids, "{header}");
    }
}

#[test]
fn what_may_be_one_student_or_several_is_named() {
    let download = zip(&[
        ("26001-张三.tl", &wrong()),
        ("26001-张三(1).tl", &right()),
        ("26002-李四.png", &"photo"),
        ("26002-李四.tl", &right()),
        ("monday/ana.tl", &right()),
        ("monday/bo.tl", &right()),
        ("zoe/answer.tl", &right()),
        ("zoe/stock.tl", &STOCK),
    ]);
    let (rows, summary) = scores(STOCK, "unclear.zip", download);
    assert_eq!(rows, ["26001,张三,1", "26001,张三,0", "26002,李四,1", ",monday,", ",zoe,1"]);
    assert!(summary.contains("Look at them yourself: monday."), "{summary}");
    assert!(summary.contains("a row each: 26001-张三(1).tl, 26001-张三.tl."), "{summary}");
}

#[test]
fn a_second_response_under_a_forms_own_number_is_named() {
    let right = right().replace('"', "\"\"");
    let list = format!("ID,Name,Answer\n1,Ana,\"{right}\"\n2,Bo,\"{right}\"\n3,Ana,\"{right}\"\n");
    let (_, summary) = scores(STOCK, "counted.csv", list);
    assert!(summary.contains("a row each: 1 Ana, 3 Ana."), "{summary}");
}

#[test]
fn no_student_hides_in_a_folder_or_in_a_pairs_file() {
    let download = zip(&[
        ("1班/26001张三.tl", &right()),
        ("1班/26002李四.png", &"photo"),
        ("26003王五_26004赵六.tl", &right()),
        ("late/cy.tl", &right()),
        ("zoe/IMG_12345.png", &"photo"),
        ("zoe/IMG_12346.png", &"photo"),
        ("zoe/answer.tl", &right()),
    ]);
    let (rows, summary) = scores(STOCK, "hidden.zip", download);
    assert_eq!(rows, [",1班,", ",26003王五_26004赵六,1", ",late,", ",zoe,1"]);
    assert!(summary.contains("Look at them yourself: 1班, late."), "{summary}");
    assert!(summary.contains("got no id: 26003王五_26004赵六.tl."), "{summary}");
}

#[test]
fn a_photo_in_a_folder_of_a_day_or_a_section_hides_nobody() {
    let download = zip(&[
        ("Friday Okoro/stock.tl", &right()),
        ("Friday Okoro/output.png", &"photo"),
        ("Prof Li/Cy/stock.tl", &right()),
        ("Prof Li/Di/stock.jpg", &"photo"),
        ("Section B/ed.tl", &wrong()),
        ("monday/ana.tl", &right()),
        ("monday/bo.jpg", &"photo"),
    ]);
    let (rows, _) = scores(STOCK, "batches.zip", download);
    assert_eq!(rows, [",Friday Okoro,1", ",Prof Li,", ",Section B,", ",monday,"]);
}

#[test]
fn two_downloads_with_numbers_in_their_names_are_two_classes() {
    let folder = folder("students-classes");
    let class = zip(&[("ana.tl", &right()), ("bo.tl", &right())]);
    let moodle = zip(&[("Cy_7_assignsubmission_file/a.tl", &right())]);
    let [one, two] = [("class-202601.zip", class), ("DB-Homework-48213.zip", moodle)]
        .map(|(name, download)| put(&folder, name, download));
    let (_, out, _) = fencelab(&["grade", &put(&folder, "stock.tl", STOCK), &one, &two], "");
    assert!(out.lines().count() == 4 && out.contains(",7,Cy,1,"), "{out}");
}
