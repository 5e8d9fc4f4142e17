//! `explore` and `check` for SQL scripts (docs/sql.md).

mod table;

use crate::{Answer, UNREADABLE, explore, files};
use annotate_snippets::{Level, Origin, Renderer};
use fencelab::{say, wording::Lang};
use fencelab_sql::{Exercise, Mistake, Report, Script, Settings, Sqlite, json, wording};
use std::path::Path;

/// For each code of a mistake, a script that has it.
pub const EXAMPLES: [(&str, &str); 7] = [
    ("sql-format", "-- worker C: id\nUPDATE job SET done = 1"),
    ("sql-syntax", "UPDATE job SET done = 1 WHER id = :id"),
    ("sql-value", "UPDATE job SET done = 1 WHERE id = ?"),
    ("sql-name", "UPDATE job SET fence = :token"),
    ("sql-unsupported", "UPDATE job SET done = NOW()"),
    ("sql-error", "INSERT INTO job VALUES (1, 2, 3)"),
    (
        "sql-too-long",
        "SELECT 1; SELECT 2; SELECT 3; SELECT 4; SELECT 5; SELECT 6; SELECT 7; SELECT 8; SELECT 9; SELECT 10; SELECT 11;\n\
         SELECT 12; SELECT 13; SELECT 14; SELECT 15; SELECT 16; SELECT 17; SELECT 18; SELECT 19; SELECT 20; SELECT 21",
    ),
];

/// Whether a file is an SQL script. Standard input has no name, so a worker's line counts, too.
pub fn is_sql(file: &Path, text: &str) -> bool {
    let is_worker_line = |line: &str| {
        let comment = line.trim_start().strip_prefix("--").unwrap_or_default();
        comment.trim_start().starts_with("worker ")
    };
    files::extension(file) == "sql"
        || files::is_standard_input(file) && text.lines().any(is_worker_line)
}

/// Refuses an SQL script, for the commands that take none.
pub fn refuse(file: &Path, text: &str, lang: Lang) -> Result<(), String> {
    if !is_sql(file, text) {
        return Ok(());
    }
    let why = say!(lang,
        zh: "这是SQL脚本，只能用explore、check和grade",
        en: "this is an SQL script, which only `explore`, `check` and `grade` take");
    Err(files::about(file, &why, lang))
}

/// Checks an answer or, without one, the exercise's own script.
pub fn check(
    exercise: &Exercise,
    answer: Option<&Script>,
    settings: Settings,
) -> Result<Report, Mistake> {
    fencelab_sql::check(&mut Sqlite::new()?, exercise, answer, settings)
}

fn check_text(text: &str, settings: Settings) -> Result<Report, Mistake> {
    check(&Exercise::read(text), None, settings)
}

/// The answer, with an example if there is one.
pub fn explore(file: &Path, text: &str, settings: Settings, as_json: bool, lang: Lang) -> Answer {
    let report = match check_text(text, settings) {
        Ok(report) => report,
        Err(mistake) if as_json => {
            return Answer::new(json::unreadable(&mistake, lang), UNREADABLE);
        }
        Err(mistake) => {
            let all: Vec<_> = mistake.all().map(|one| diagnostic(one, file, lang)).collect();
            return Answer::new(all.join("\n"), UNREADABLE);
        }
    };
    let status = explore::status(report.answer);
    if as_json {
        return Answer::new(json::report(&report, lang), status);
    }
    let mut paragraphs = vec![wording::answer(&report, lang) + "\n"];
    if let Some(example) = &report.example {
        if !example.events.is_empty() {
            paragraphs.push(table::events(example, lang));
        }
        let titles = wording::result_titles(example, report.has_lock, lang);
        paragraphs.extend(titles.map(|titles| table::results(example, titles)));
        paragraphs.extend(wording::note(example, lang).map(|note| note + "\n"));
    }
    paragraphs.push(wording::rules(report.has_lock, lang) + "\n");
    Answer::new(paragraphs.join("\n"), status)
}

/// The exit status, and the answer on one line.
pub fn check_line(text: &str, settings: Settings, lang: Lang) -> (u8, String) {
    match check_text(text, settings) {
        Ok(report) => (explore::status(report.answer), wording::answer(&report, lang)),
        Err(mistake) => (UNREADABLE, on_one_line(&mistake, lang)),
    }
}

/// Each mistake's line, its cause and the way out.
pub fn on_one_line(mistake: &Mistake, lang: Lang) -> String {
    let mut all = Vec::new();
    for one in mistake.all() {
        let (line, message, help) = (one.line, one.message(lang), one.help(lang));
        all.push(say!(lang, zh: "第{line}行：{message}（{help}）", en: "line {line}: {message} ({help})"));
    }
    all.join(&say!(lang, zh: "；", en: "; ")).replace('\n', "␊")
}

/// One of the [`EXAMPLES`], with its mistake.
pub fn explain(script: &str, lang: Lang) -> String {
    let text = format!("CREATE TABLE job (id int, done int);\n-- worker A, B: id = 7\n{script};\n");
    let told = explore(Path::new("example.sql"), &text, Settings::default(), false, lang);
    format!("{text}\n{}", told.out)
}

fn diagnostic(mistake: &Mistake, file: &Path, lang: Lang) -> String {
    let (error, help) = match lang {
        Lang::Zh => (Level::ERROR.with_name("错误"), Level::HELP.with_name("帮助")),
        Lang::En => (Level::ERROR, Level::HELP),
    };
    let title = error.primary_title(mistake.message(lang)).id(mistake.code());
    let place = Origin::path(files::name(file)).line(mistake.line as usize);
    Renderer::plain().render(&[title.element(place).element(help.message(mistake.help(lang)))])
        + "\n"
}
