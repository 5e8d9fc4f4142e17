//! Homework that isn't in UTF-8 is graded, keeps its names, and keeps its corrections.

use crate::{
    answers::RIGHT,
    downloads::{patched, right, scores, zip},
    grade::{STOCK, put},
    support::{fencelab, fencelab_in, folder},
};
use std::{fs, path::Path};

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases/encodings");

#[test]
fn a_class_list_finds_everybodys_work_and_its_encoding_is_named_once() {
    for (name, encoding) in [("big5", "Big5"), ("gbk", "GBK"), ("spanish", "windows-1252")] {
        let case = Path::new(CASES).join(name);
        let [arguments, wanted] =
            ["arguments", "scores"].map(|file| fs::read_to_string(case.join(file)).expect(file));
        for lang in ["zh", "en"] {
            let (_, table, summary) =
                fencelab_in(&case, &format!("grade {} --lang {lang}", arguments.trim()));
            let rows = csv::Reader::from_reader(table.as_bytes()).into_records();
            let scores: Vec<String> =
                rows.map(|row| row.expect("it's CSV")[5].to_owned()).collect();
            assert_eq!(scores.join(","), wanted.trim(), "{name}");
            assert_eq!(summary.matches(encoding).count(), 1, "{summary}");
        }
    }
}

#[test]
fn one_line_names_the_encoding_of_many_students_files() {
    let class = folder("encodings-many");
    for student in 0..12 {
        put(
            &class,
            &format!("{student}.sql"),
            [b"-- \xcf\xc8\xc9\xcf\xb1\xa8\n", RIGHT.as_bytes()].concat(),
        );
    }
    let (_, _, summary) = fencelab_in(&class, "grade sql-price .");
    assert!(summary.matches("GBK").count() == 1 && summary.contains("and 2 more)"), "{summary}");
}

#[test]
fn the_names_in_a_zip_are_in_gbk_big5_or_code_page_437() {
    type RawAndRead<'a> = (&'a [u8], &'a str);
    let table: [(&str, &[RawAndRead<'_>]); 3] = [
        ("GBK", &[(b"\xc0\xee\xcb\xc4", "李四")]),
        ("Big5", &[(b"\xb3\xaf\xa9\xc9\xa7g", "陳怡君"), (b"\xb3\x5c\xa7\xd3\xa9\xfa", "許志明")]),
        ("IBM437", &[(b"M\x81ller", "Müller"), (b"Jos\x82", "José"), (b"N\xa3\xa4ez", "Núñez")]),
    ];
    for (encoding, names) in table {
        let mut files = Vec::new();
        let mut wanted = Vec::new();
        for (id, (bytes, name)) in (2_026_001..).zip(names) {
            files.push([format!("{id}-").as_bytes(), bytes, b".tl"].concat());
            wanted.push(format!("{id},{name},1"));
        }
        let (rows, summary) = scores(STOCK, "encodings.zip", zip_with_names(&files, &right()));
        assert_eq!(rows, wanted);
        assert!(summary.contains(&format!("{encoding} (file names in ")), "{summary}");
    }
}

/// A zip whose files have these bytes as names, and all the same text.
pub fn zip_with_names(names: &[impl AsRef<[u8]>], text: &str) -> Vec<u8> {
    let stand_ins: Vec<String> = ('A'..)
        .zip(names)
        .map(|(letter, name)| letter.to_string().repeat(name.as_ref().len()))
        .collect();
    let files: Vec<(&str, &dyn AsRef<[u8]>)> =
        stand_ins.iter().map(|name| (name.as_str(), &text as &dyn AsRef<[u8]>)).collect();
    let mut bytes = zip(&files);
    for (stand_in, name) in stand_ins.iter().zip(names) {
        bytes = patched(bytes, stand_in.as_bytes(), name.as_ref());
    }
    bytes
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
