//! `fencelab grade` with `.xlsx` and `.xls` files. Each is named after the library that wrote it, and
//! also has a sheet of notes, a hidden sheet and an empty one.

use crate::{
    answers::{RIGHT, WRONG, grade_prices},
    downloads::{right, scores, wrong, zip},
    grade::{STOCK, put},
    support::{fencelab, folder},
};
use std::fs;

fn workbook(name: &str) -> String {
    format!("{}/../tests/cases/workbooks/{name}", env!("CARGO_MANIFEST_DIR"))
}

#[test]
fn ids_keep_their_digits_and_dates_their_order() {
    for writer in ["openpyxl.xlsx", "xlsxwriter.xlsx", "xlwt.xls"] {
        let [answers, roster] =
            ["answers", "roster"].map(|kind| workbook(&format!("{kind}.{writer}")));
        let (rows, summary) = grade_prices(&[&answers, "--roster", &roster]);
        assert_eq!(
            rows,
            ["林晓,1,Answer (E3)", "周敏,0,Answer (E6)", "王五,,"],
            "{writer}: {summary}"
        );
        assert!(summary.contains("林晓 (202601020304), 周敏 (202601020305)"), "{summary}");
        assert!(summary.contains("王五 (0088121)"), "{summary}");
    }
}

#[test]
fn a_table_that_is_unclear_or_too_large_is_refused_with_its_cause() {
    let folder = folder("workbook-refused");
    let answer = put(&folder, "Ana.sql", RIGHT);
    let large = " ".repeat(17 << 20);
    // This sheet is in no workbook, so only a check before parsing can find its last cell.
    let wide = r#"<c r="A1"><v>1</v></c>"#.repeat(100_000) + r#"<c r="XFD1"><v>1</v></c>"#;
    for (file, lang, why) in [
        (workbook("two-sheets.xlsx"), "en", "“Class”, “Old”. Hide"),
        (workbook("two-sheets.xlsx"), "zh", "工作表：“Class”、“Old”"),
        (workbook("far-cell.xlsx"), "en", "20000 rows, 1000 columns"),
        (workbook("far-cell.xls"), "zh", "最多20000行"),
        (put(&folder, "long.xls", "Ana\n".repeat(20_001)), "en", "20000 rows"),
        (put(&folder, "large.xls", &large), "en", "16 MiB"),
        (put(&folder, "packed.xlsx", zip(&[("a.xml", &large), ("b.xml", &"b")])), "en", "16 MiB"),
        (put(&folder, "damaged.xlsx", "PK\x03\x04"), "en", "is damaged"),
        (put(&folder, "rows.xls", "<tr><td>Ana</td></tr>".repeat(20_001)), "en", "20000 rows"),
        (
            put(&folder, "wide.xlsx", zip(&[("a.xml", &wide), ("b.xml", &"b")])),
            "en",
            "1000 columns",
        ),
        (
            put(
                &folder,
                "cells.xlsx",
                zip(&[("a.xml", &"<c/>".repeat(1_000_001)), ("b.xml", &"b")]),
            ),
            "en",
            "1000000 cells",
        ),
        (put(&folder, "page.xls", "<table></table>"), "en", "really a web page"),
    ] {
        // Release 334499e7 has these statuses.
        for (arguments, wanted) in
            [(&[&*file][..], 1), (&[&file, "--answer", "D"], 2), (&[&answer, "--roster", &file], 2)]
        {
            let (status, out, err) =
                fencelab(&[&["grade", "sql-price", "--lang", lang], arguments].concat(), "");
            assert_eq!(status, Some(wanted), "{arguments:?}: {out}");
            assert_eq!(out.is_empty(), wanted == 2, "{arguments:?}: {out}");
            assert!(err.contains(&file) && err.contains(why), "{err}");
        }
    }
}

#[test]
fn a_file_that_was_not_read_is_named_as_the_cause() {
    let folder = folder("workbook-unread");
    let roster = workbook("roster.xlwt.xls");
    let answers = fs::read(workbook("answers.xlwt.xls")).expect("it's there");
    for (download, name) in [
        (put(&folder, "all.zip", zip(&[("a.xls", &answers), ("notes.txt", &"")])), "a.xls"),
        (put(&folder, "a.ods", zip(&[("content.xml", &"")])), "a.ods"),
    ] {
        let (_, out, err) = fencelab(&["grade", "sql-price", &download, "--roster", &roster], "");
        assert_eq!(out.matches(&format!("{name}, which wasn't read")).count(), 3, "{out}");
        assert!(err.contains(&format!("{name} wasn't read")), "{err}");
    }
}

#[test]
fn a_workbook_is_a_list_or_an_index_wherever_a_csv_file_is() {
    let folder = folder("workbook-places");
    let roster = workbook("roster.xlwt.xls");
    let answers = fs::read(workbook("answers.openpyxl.xlsx")).expect("it's there");
    let zipped = put(&folder, "form.zip", zip(&[("a.xlsx", &answers)]));
    let named = put(&folder, "王五.xlsx", &answers);
    let notes = put(&folder, "notes.txt", "");
    for download in [zipped, named] {
        let (rows, summary) = grade_prices(&[&download, &notes, "--roster", &roster]);
        assert_eq!(rows, ["林晓,1,Answer (E3)", "周敏,0,Answer (E6)", "王五,,"], "{summary}");
    }

    put(&folder, "class/index.xls", "<table><tr><td>林晓<td>410001</table>");
    put(&folder, "class/410001/a.sql", RIGHT);
    let (rows, _) = grade_prices(&[&folder.join("class").to_string_lossy(), "--roster", &roster]);
    assert_eq!(rows[0], "林晓,1,410001/a.sql");
}

#[test]
fn html_and_text_saved_as_xls_are_read() {
    let folder = folder("workbook-html");
    let page = "<html><script>'<td>姓名'</script><table><tr><td colspan=3>名单</td></tr></table>\
                <TABLE><tr><th>班级<th>学号<th>姓&nbsp;名<tr><td rowspan=2>1班<td>0026001<td><b>林晓</b></tr>\
                <tr><td>\n 0026002 <td>周敏</TABLE>";
    let roster = put(&folder, "roster.xls", page);
    let answers = put(
        &folder,
        "answers.xls",
        format!("学号\t答案\n0026001\t\"{RIGHT}\"\n0026002\t\"{WRONG}\"\n"),
    );
    let (rows, summary) = grade_prices(&[&answers, "--roster", &roster]);
    assert_eq!(rows, ["林晓,1,答案 (B2)", "周敏,0,答案 (B3)"], "{summary}");
}

#[test]
fn indentation_that_an_html_table_hides_gives_no_zero() {
    let mut page = "<table><tr><th>Name<th>Answer".to_owned();
    for (name, code) in [
        ("Ana", right().replace("  ", "&nbsp;&nbsp;").replace('\n', "<br>\n    ")),
        ("Bo", wrong().replace('\n', "<br>")),
        ("Cy", right()),
        ("Di", right().replace('\n', "<br>\n")),
    ] {
        page += &format!("<tr><td>{name}</td><td>{code}</td></tr>");
    }
    assert_eq!(scores(STOCK, "page.xls", page).0, [",Ana,1", ",Bo,0", ",Cy,1", ",Di,"]);
}
