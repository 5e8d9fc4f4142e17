//! `fencelab grade` with `.xlsx` and `.xls` files. Each is named after the library that wrote it, and
//! also has a sheet of notes, a hidden sheet and an empty one.

use crate::{
    answers::{RIGHT, grade_prices},
    downloads::zip,
    grade::put,
    support::{fencelab, folder},
};
use std::fs;

fn workbook(name: &str) -> String {
    format!("{}/../tests/cases/workbooks/{name}", env!("CARGO_MANIFEST_DIR"))
}

#[test]
fn ids_keep_their_digits_and_dates_their_order() {
    for (writer, padded_id) in
        [("openpyxl.xlsx", "0088121"), ("xlsxwriter.xlsx", "0088121"), ("xlwt.xls", "88121")]
    {
        let [answers, roster] =
            ["answers", "roster"].map(|kind| workbook(&format!("{kind}.{writer}")));
        let (rows, summary) = grade_prices(&[&answers, "--roster", &roster]);
        assert_eq!(
            rows,
            ["林晓,1,Answer (E3)", "周敏,0,Answer (E6)", "王五,,"],
            "{writer}: {summary}"
        );
        assert!(summary.contains("林晓 (202601020304), 周敏 (202601020305)"), "{summary}");
        assert!(summary.contains(&format!("王五 ({padded_id})")), "{summary}");
    }
}

#[test]
fn a_table_that_is_unclear_or_too_large_is_refused_with_its_cause() {
    let folder = folder("workbook-refused");
    let answer = put(&folder, "Ana.sql", RIGHT);
    let large = " ".repeat(17 << 20);
    for (file, lang, why) in [
        (workbook("two-sheets.xlsx"), "en", "“Class”, “Old”. Hide"),
        (workbook("two-sheets.xlsx"), "zh", "工作表：“Class”、“Old”"),
        (workbook("far-cell.xlsx"), "en", "20000 rows, 1000 columns"),
        (workbook("far-cell.xls"), "zh", "最多20000行"),
        (put(&folder, "long.xls", "Ana\n".repeat(20_001)), "en", "20000 rows"),
        (put(&folder, "large.xls", &large), "en", "16 MiB"),
        (put(&folder, "packed.xlsx", zip(&[("a.xml", &large), ("b.xml", &"b")])), "en", "16 MiB"),
        (put(&folder, "page.xls", "<table></table>"), "en", "really a web page"),
    ] {
        for arguments in [&[&*file][..], &[&answer, "--roster", &file]] {
            let (status, out, err) =
                fencelab(&[&["grade", "sql-price", "--lang", lang], arguments].concat(), "");
            assert!(status == Some(2) && out.is_empty(), "{arguments:?}: {out}");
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
        (put(&folder, "all.zip", zip(&[("a.xls", &answers)])), "a.xls"),
        (put(&folder, "a.ods", zip(&[("content.xml", &"")])), "a.ods"),
    ] {
        let (_, out, err) = fencelab(&["grade", "sql-price", &download, "--roster", &roster], "");
        assert_eq!(out.matches(&format!("{name}, which wasn't read")).count(), 3, "{out}");
        assert!(err.contains(&format!("{name} wasn't read")), "{err}");
    }
}
