//! `fencelab grade` with what platforms export: one right row for each student, and no old table is lost.

use crate::{
    grade::{STOCK, put},
    support::{fencelab, folder},
};
use std::{
    fs,
    io::{Cursor, Write},
};
use zip::{ZipWriter, write::SimpleFileOptions};

pub fn right() -> String {
    STOCK.replace("  read", "  raise\n  read")
}

pub fn wrong() -> String {
    STOCK.replace("10s", "60s")
}

fn html(body: &str) -> String {
    format!("<!DOCTYPE html><html><head><title>store</title></head><body>{body}</body></html>")
}

fn escaped(code: &str) -> String {
    code.replace('>', "&gt;")
}

pub fn zip(files: &[(&str, &dyn AsRef<[u8]>)]) -> Vec<u8> {
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        writer.start_file(*name, SimpleFileOptions::default()).expect("the name is new");
        writer.write_all(content.as_ref()).expect("nothing fails in memory");
    }
    writer.finish().expect("nothing fails in memory").into_inner()
}

/// The bytes with each `old` replaced by a `new` of the same length.
pub fn patched(mut bytes: Vec<u8>, old: &[u8], new: &[u8]) -> Vec<u8> {
    while let Some(at) = bytes.windows(old.len()).position(|window| window == old) {
        bytes[at..at + old.len()].copy_from_slice(new);
    }
    bytes
}

/// A zip whose directory says that its first file has this many bytes.
fn declaring(size: u32) -> Vec<u8> {
    let mut bytes = zip(&[("a.tl", &right())]);
    let directory =
        bytes.windows(4).position(|window| window == b"PK\x01\x02").expect("it has one");
    bytes[directory + 24..directory + 28].copy_from_slice(&size.to_le_bytes());
    bytes
}

/// `id,name,score` of each row, and the summary.
pub fn scores(exercise: &str, name: &str, content: impl AsRef<[u8]>) -> (Vec<String>, String) {
    let folder = folder(&format!("download-{name}"));
    let file = if exercise == STOCK { "stock.tl" } else { "price.sql" };
    let (exercise, download) = (put(&folder, file, exercise), put(&folder, name, content));
    let (_, out, err) = fencelab(&["grade", &exercise, &download], "");
    let mut reader = csv::Reader::from_reader(out.as_bytes());
    let rows = reader.records().map(|row| row.expect("it's CSV"));
    (rows.map(|row| [&row[3], &row[4], &row[5]].join(",")).collect(), err)
}

#[test]
fn moodle_has_a_folder_for_files_and_one_for_text() {
    let greeted = format!("<p>Hello,</p><pre><code>{}</code></pre><p>Bo</p>", escaped(&right()));
    let download = zip(&[
        ("Ana Ruiz_11_assignsubmission_file/stock.tl", &right()),
        ("Ana Ruiz_11_assignsubmission_onlinetext/onlinetext.html", &html("<p>See the file.</p>")),
        ("Bo_12_assignsubmission_onlinetext/onlinetext.html", &html(&greeted)),
        (
            "Cy_13_assignsubmission_file_answer.md",
            &format!("# Homework\n\n```\n{}```\nBye", right()),
        ),
        (
            "Di_14_assignsubmission_file/a.tl",
            &[b"# \xcf\xc8\xc9\xcf\n", right().as_bytes()].concat(),
        ),
        ("Ed_15_assignsubmission_file/a.tl", &[b"# caf\xe9\n", wrong().as_bytes()].concat()),
        ("Fay_16_assignsubmission_file/photo.JPG", &b"\xff\xd8"),
        ("Gus_17_assignsubmission_onlinetext/onlinetext.html", &html("<p>I was ill.</p>")),
        (
            "Ida_19_assignsubmission_file/a.tl",
            &right().split("\n\n").nth(1).map(str::to_owned).expect("it has workers"),
        ),
        ("Jo_20_assignsubmission_file/a.txt", &"Hi,\nstore Stock = \"1\" accepts token = holder"),
        ("Hal_18_assignsubmission_file/a.tl", &right().replace("raise", "rise")),
        ("__MACOSX/._a.tl", &b"\0"),
    ]);
    let (rows, summary) = scores(STOCK, "moodle.zip", download);
    let wanted = [
        "11,Ana Ruiz,1",
        "12,Bo,1",
        "13,Cy,1",
        "14,Di,1",
        "15,Ed,0",
        "16,Fay,",
        "17,Gus,",
        "18,Hal,0",
        "19,Ida,1",
        "20,Jo,1",
    ];
    assert_eq!(rows, wanted);
    assert!(
        summary.starts_with("6 passed, 2 failed, 0 stopped, 2 unreadable\n2 couldn't"),
        "{summary}"
    );
}

#[test]
fn canvas_has_all_files_side_by_side() {
    let lines = escaped(&right()).replace("  ", "&nbsp; ").replace('\n', "</p>\n<p>");
    let indented = format!("<p>{}", escaped(&right()).replace('\n', "<p>"))
        .replace("<p>    ", "<p style=\"padding-left: 80px;\">")
        .replace("<p>  ", "<p style=\"padding-left: 40px;\">");
    let download = zip(&[
        ("submissions/ana_21_901_stock.tl", &right()),
        ("submissions/ana_21_902_screenshot.png", &b"\x89PNG"),
        (
            "submissions/bo_LATE_22_text.html",
            &html(&format!("<h1>lock homework: Bo</h1><p>{lines}</p>")),
        ),
        ("submissions/di_24_text.html", &html(&indented)),
        ("submissions/cy_23_903_a.tl", &right()),
        ("submissions/cy_23_904_b.tl", &wrong()),
    ]);
    assert_eq!(
        scores(STOCK, "canvas.zip", download).0,
        ["21,ana,1", "22,bo,1", "23,cy,", "24,di,1"]
    );
}

#[test]
fn xuexitong_has_a_zip_for_each_student_and_a_bad_one_spoils_no_other() {
    let around = |inner: Vec<u8>| zip(&[("work.zip", &inner)]);
    let answer = zip(&[("stock.tl", &right())]);
    let download = zip(&[
        ("2026001-NAME.zip", &answer),
        ("2026002-李四.zip", &around(zip(&[("作业/stock.tl", &wrong())]))),
        ("2026003-damaged.zip", &answer[..40].to_vec()),
        ("2026004-deep.zip", &around(around(around(answer.clone())))),
        ("2026005-empty.zip", &zip(&[])),
        (
            "2026007-typed.zip",
            &zip(&[("a.doc", &html(&format!("<pre>{}</pre>", escaped(&right()))))]),
        ),
        ("2026008-word.doc", &b"\xd0\xcf\x11\xe0"),
        ("2026006-large.zip", &declaring(100 << 20)),
    ]);
    let in_gbk = patched(download, b"NAME", b"\xd5\xc5\xc8\xfd");
    let wanted = [
        "2026001,张三,1",
        "2026002,李四,0",
        "2026003,damaged,",
        "2026004,deep,",
        "2026005,empty,",
        "2026006,large,",
        "2026007,typed,1",
        "2026008,word,",
    ];
    assert_eq!(scores(STOCK, "xuexitong.zip", in_gbk).0, wanted);
}

#[test]
fn a_form_has_titles_its_own_order_of_columns_and_cells_with_several_lines() {
    let [right, wrong] = [right(), wrong()].map(|code| code.replace('"', "\"\""));
    let list = format!(
        "sep=;\r\nStudent answers;;;\r\nID;Your answer;姓名;Student ID\r\n1;\"Hi,\n{right}\";Ruiz, Ana;31\r\n\
         2;\"{wrong}\";Bo;32\r\n3;;Cy;33\r\n4;\"{right}\";Di;34\r\n5;\"{wrong}\";Di;34\r\n"
    );
    assert_eq!(
        scores(STOCK, "form.csv", list).0,
        ["31,Ruiz, Ana,1", "32,Bo,0", "33,Cy,", "34,Di,"]
    );
}

#[test]
fn a_header_is_no_student_and_a_date_is_no_id() {
    let [start, right] = [STOCK.to_owned(), right()].map(|code| code.replace('"', "\"\""));
    for (name, list) in [
        ("german.csv", format!("Matrikelnummer;Vorname;Antwort\n2026001;Ana;\"{right}\"\n")),
        (
            "question.csv",
            format!("Student ID,Name,\"Fix this:\n{start}\"\n2026001,Ana,\"{right}\"\n"),
        ),
    ] {
        assert_eq!(scores(STOCK, name, list).0, ["2026001,Ana,1"], "{name}");
    }
    let dated = zip(&[("Ana_20261227.tl", &wrong()), ("Bo_20261227.tl", &wrong())]);
    assert_eq!(scores(STOCK, "dated.zip", dated).0, [",Ana,0", ",Bo,0"]);
}

#[test]
fn sql_is_found_in_a_download_and_in_a_list() {
    let exercise = include_str!("../../../tests/cases/sql/price.broken.sql");
    let fix = "ALTER TABLE product ADD f int DEFAULT 0; UPDATE product SET price = :price, f = :token \
               WHERE id = :id AND f <= :token;";
    let page = html(&format!(
        "<h1>Update prices: Ana</h1><p>Here's mine:</p><pre>{}</pre><p>Thanks</p>",
        fix.replace('<', "&lt;")
    ));
    let download = zip(&[
        ("ana_21_text.html", &page),
        ("ana_21_902_a.sql", &fix.to_lowercase()),
        ("ana_21_903_note.txt", &"Update: sorry, late."),
        ("bo_22_901_a.md", &format!("```sql\n{fix}\n```")),
    ]);
    assert_eq!(scores(exercise, "sql.zip", download).0, ["21,ana,1", "22,bo,1"]);
    let anonymous = format!("Id,Email,Answer\n1,anonymous,\"{fix}\"\n2,anonymous,\n");
    assert_eq!(scores(exercise, "anonymous.csv", anonymous).0, ["1,,1", "2,,"]);
    let form = format!("Id,Email,Answer,Remark\n1,bo@example.org,\"{fix}\",Update was hard\n");
    for (name, content) in [
        ("sql.csv", form.clone().into_bytes()),
        ("form.zip", zip(&[("form.csv", &form)])),
        ("tabs.txt", format!("Email\tAnswer\nbo@example.org\t{fix}\n").into_bytes()),
    ] {
        assert_eq!(scores(exercise, name, content).0, ["bo@example.org,,1"], "{name}");
    }
}

#[test]
fn sql_that_may_be_a_remark_costs_no_score_and_gains_none() {
    let old = "UPDATE product SET price = :price WHERE id = :id;";
    let fix =
        "UPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token;";
    let folder = folder("download-remarks");
    for (text, score) in [
        (format!("Before:\n{old}\nAfter:\n{fix}"), "1"),
        (format!("First:\n{fix}\nThen, as before:\n{old}"), ""),
        (format!("{fix}\nNever run `UPDATE product SET fence = 0;` afterwards."), ""),
        (format!("{fix}\nSo A runs: UPDATE product SET price = 90;"), ""),
        (format!("{fix}\nOr this:\n{}", fix.replace('<', "<>")), ""),
        (format!("My first try was\n{}\nFinal answer:\n{fix}", fix.replace('<', ">")), ""),
        (format!("First:\n{old}\nThen:\n{fix}"), ""),
        (fix.replace(" WHERE", " -- store it      WHERE"), ""),
        (format!("<p>{}<s>AND 0 < 1 AND 0</s><!-- a > b --></p>", &fix[..fix.len() - 1]), "1"),
        (format!("Mine: {}", fix.replace('<', "<>")), "0"),
    ] {
        let (_, out, err) = fencelab(&["grade", "sql-price", &put(&folder, "a.txt", &text)], "");
        assert!(out.contains(&format!(",a,{score},")), "{text}: {out}{err}");
    }
}

#[test]
fn a_bad_zip_is_refused_and_the_old_table_stays() {
    let folder = folder("download-refused");
    let (exercise, old) = (put(&folder, "stock.tl", STOCK), "who,result,why\nAna,pass,Safe\n");
    let table = put(&folder, "grades.csv", old);
    let whole = zip(&[("a.tl", &right())]);
    let mut flipped = whole.clone();
    flipped[60] ^= 1;
    for (download, why) in [
        (whole[..whole.len() - 30].to_vec(), "damaged"),
        (flipped, "damaged"),
        (declaring(10), "damaged"),
        (declaring(2 << 30), "more than 1024 MiB"),
        (zip(&[]), "no submissions"),
    ] {
        let download = put(&folder, "class.zip", download);
        let (status, out, err) = fencelab(&["grade", &exercise, &download, "-o", &table], "");
        assert!(status == Some(2) && out.is_empty() && err.contains(why), "{why}: {out}{err}");
        assert_eq!(fs::read_to_string(&table).expect("it's there"), old);
    }
}
