//! Homework that isn't in UTF-8 is graded, keeps its names, and keeps its corrections.

use crate::{
    downloads::{patched, right, scores, zip},
    grade::{STOCK, put},
    support::{fencelab, folder},
};
use std::fs;

#[test]
fn a_name_in_a_zip_is_in_gbk_or_in_code_page_437() {
    let download = zip(&[
        ("2026001-NAME.tl", &right()),
        ("2026002-M?ller.tl", &right()),
        ("2026003-Jos?.tl", &right()),
    ]);
    let download = patched(download, b"NAME", b"\xc0\xee\xcb\xc4");
    let download = patched(download, b"M?ller", b"M\x81ller");
    let download = patched(download, b"Jos?", b"Jos\x82");
    let rows = scores(STOCK, "encodings.zip", download).0;
    assert_eq!(rows, ["2026001,李四,1", "2026002,Müller,1", "2026003,José,1"]);
}

/// The stamps are those that release 841fec2e gave these files.
#[test]
fn a_correction_stays_whichever_encoding_is_detected() {
    let files: [(&str, &[u8], &str); 4] = [
        ("gbk", b"\xcf\xc8\xc9\xcf\xb1\xa8", "195b3174"),
        ("western", b"don\x92t", "5aa0b39f"),
        (
            "cyrillic",
            b"\xf1\xed\xe0\xf7\xe0\xeb\xe0 \xef\xee\xe4\xed\xff\xf2\xfc \xf2\xee\xea\xe5\xed, \
              \xe0 \xef\xee\xf2\xee\xec \xf7\xe8\xf2\xe0\xf2\xfc",
            "01a38765",
        ),
        (
            "traditional",
            b"\xa5\xfd\xa4W\xb3\xf8\xc5v\xa7\xfa\xa1A\xa6A\xc5\xaa\xa8\xfa\xa1C",
            "ee88999e",
        ),
    ];
    let class = folder("encodings-class");
    let mut table = "who,result,why,id,name,score,stamp\n".to_owned();
    for (name, comment, stamp) in files {
        put(&class, &format!("{name}.sql"), [b"-- ", comment, b"\r\nSELECT 1;\r\n"].concat());
        table += &format!("{name}.sql,fail,,,{name},0.5,fail-{stamp}\n");
    }
    let table = put(&folder("encodings-table"), "grades.csv", table);

    fencelab(&["grade", "sql-price", &class.display().to_string(), "-o", &table], "");
    let table = fs::read_to_string(table).expect("it's there");
    for (name, _, stamp) in files {
        assert!(table.contains(&format!(",0.5,fail-{stamp},{name}.sql")), "{name}: {table}");
    }
}

/// Release 841fec2e garbled this list, and gave its rows these stamps.
#[test]
fn a_correction_stays_with_a_cell_that_is_now_read_right() {
    let class = folder("encodings-list");
    let list =
        put(&class, "list.csv", include_bytes!("../../../tests/cases/encodings/windows-1251.csv"));
    let table = "who,result,why,id,name,score,stamp\n\
        2026001 Èâàíîâ Ï¸òð,fail,,2026001,Èâàíîâ Ï¸òð,0.5,fail-7075555c\n\
        2026002 Ñìèðíîâà Àííà,fail,,2026002,Ñìèðíîâà Àííà,0.7,fail-ba799115\n";
    let table = put(&class, "grades.csv", table);

    fencelab(&["grade", "sql-price", &list, "-o", &table], "");
    let table = fs::read_to_string(table).expect("it's there");
    for row in ["2026001,Иванов Пётр,0.5,", "2026002,Смирнова Анна,0.7,"] {
        assert!(table.contains(row), "{table}");
    }
}
