//! Measures the time and the memory for grading classes of growing size, and for refusing a roster
//! that's too large. Each measurement has a process of its own, so that its peak memory is its own.

use fencelab::wording::Lang;
use fencelab_homework::{Exercise, GradeKind, Options, SqlAssignment};
use std::{
    env,
    error::Error,
    fs::{self, File},
    io::Write,
    path::Path,
    process::Command,
    time::Instant,
};
use zip::{ZipWriter, write::SimpleFileOptions};

type Outcome = Result<(), Box<dyn Error>>;

const EXERCISE: &str = include_str!("../../../tests/cases/rosters/html/exercise.sql");

/// Equal texts are judged once. With only so many, the time is the grader's and not the SQL checker's.
const DIFFERENT_ANSWERS: usize = 20;

fn main() -> Outcome {
    let arguments: Vec<String> = env::args().skip(1).collect();
    if let [flag, download, roster @ ..] = &arguments[..]
        && flag == "--measure"
    {
        return measure(download, roster.first().map(Path::new));
    }

    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("class");
    fs::create_dir_all(&folder)?;
    env::set_current_dir(folder)?;
    for size in [750, 1_500, 3_000] {
        println!("{size} students");
        write_class(size)?;
        spawn(&["canvas.zip"])?;
        spawn(&["canvas.zip", "roster.csv"])?;
        spawn(&["answers.xlsx", "roster.xlsx"])?;
    }

    println!("beyond the limits");
    let row = "2026001,Ana Ruiz,aruiz@example.edu\r\n";
    fs::write("72-mb.csv", row.repeat(2_000_000))?;
    fs::write("400000-rows.csv", row.repeat(400_000))?;
    write_workbook("30000-rows.xlsx", &row.repeat(30_000), ',')?;
    for roster in ["72-mb.csv", "400000-rows.csv", "30000-rows.xlsx"] {
        spawn(&["canvas.zip", roster])?;
    }
    Ok(())
}

fn spawn(files: &[&str]) -> Outcome {
    let output = Command::new(env::current_exe()?).arg("--measure").args(files).output()?;
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    print!("  {:28}{}", files.join(" "), String::from_utf8(output.stdout)?);
    Ok(())
}

fn measure(download: &str, roster: Option<&Path>) -> Outcome {
    let script = Box::new(fencelab_sql::Exercise::read(EXERCISE));
    let assignment = SqlAssignment::new(EXERCISE.to_owned(), script, Default::default(), Lang::En)?;
    let options = Options {
        exercise: Path::new("exercise.sql"),
        submissions: &[download.into()],
        output: None,
        roster,
        answer_names: &[],
        gradebook: Some(Path::new("gradebook.csv")),
        gradebook_column: None,
    };

    let start = Instant::now();
    let report = fencelab_homework::grade(&Exercise::Sql(assignment), &options, Lang::En);
    let seconds = start.elapsed().as_secs_f64();

    let result = match report {
        Ok(report) => format!(
            "{} passed",
            report.kinds.iter().filter(|kind| **kind == GradeKind::Pass).count()
        ),
        Err(why) => why,
    };
    // Only Linux has this file.
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).unwrap_or("unknown");
    println!("{seconds:6.2} s  {:>10}  {}", peak.trim(), result.trim());
    Ok(())
}

/// Every second student has the right answer.
fn write_class(size: usize) -> Outcome {
    let mut roster = "Student ID,Name\n".to_owned();
    let mut answers = "Timestamp\tStudent ID\tName\tAnswer\n".to_owned();
    let mut gradebook = "Student,ID,Section,Prices (1)\nPoints Possible,,,10\n".to_owned();
    let mut files = Vec::new();
    for student in 0..size {
        let id = 2_026_000 + student;
        let name: String =
            id.to_string().bytes().map(|digit| char::from(digit - b'0' + b'a')).collect();
        let raise = if student % 2 == 0 { ", fence = :token" } else { "" };
        let answer = format!(
            "/* {} */ ALTER TABLE product ADD fence bigint NOT NULL DEFAULT 0; \
             UPDATE product SET price = :price{raise} WHERE id = :id AND fence < :token;",
            student % DIFFERENT_ANSWERS
        );
        roster += &format!("{id},Ana {name}\n");
        answers += &format!("2026/10/05 2:00 PM\t{id}\tAna {name}\t{answer}\n");
        gradebook += &format!("Ana {name},{id},A,\n");
        files.push((format!("{name}ana_{id}_9{id}_price.sql"), answer));
    }

    fs::write("roster.csv", &roster)?;
    fs::write("gradebook.csv", gradebook)?;
    write_workbook("roster.xlsx", &roster, ',')?;
    write_workbook("answers.xlsx", &answers, '\t')?;
    write_zip("canvas.zip", &files)
}

fn write_workbook(path: &str, table: &str, delimiter: char) -> Outcome {
    let mut rows = String::new();
    for line in table.lines() {
        rows += "<row>";
        for cell in line.split(delimiter).map(html_escape::encode_text) {
            rows += &format!("<c t='inlineStr'><is><t>{cell}</t></is></c>");
        }
        rows += "</row>";
    }
    let sheets = "<sheets><sheet name='Class' sheetId='1' r:id='rId1'/></sheets>";
    write_zip(
        path,
        &[
            ("_rels/.rels", relationship("officeDocument", "xl/workbook.xml")),
            ("xl/_rels/workbook.xml.rels", relationship("worksheet", "worksheets/sheet1.xml")),
            ("xl/workbook.xml", format!("<workbook>{sheets}</workbook>")),
            (
                "xl/worksheets/sheet1.xml",
                format!("<worksheet><sheetData>{rows}</sheetData></worksheet>"),
            ),
        ],
    )
}

fn relationship(kind: &str, target: &str) -> String {
    let kind =
        format!("http://schemas.openxmlformats.org/officeDocument/2006/relationships/{kind}");
    format!(
        "<Relationships><Relationship Id='rId1' Type='{kind}' Target='{target}'/></Relationships>"
    )
}

fn write_zip(path: &str, files: &[(impl AsRef<str>, String)]) -> Outcome {
    let mut writer = ZipWriter::new(File::create(path)?);
    for (name, text) in files {
        writer.start_file(name.as_ref(), SimpleFileOptions::default())?;
        writer.write_all(text.as_bytes())?;
    }
    writer.finish()?;
    Ok(())
}
