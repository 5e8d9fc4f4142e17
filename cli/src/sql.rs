//! `explore` and `check` for SQL scripts (docs/sql.md).

pub mod server;
mod table;

use crate::{
    Answer, UNREADABLE, explore, files,
    message::{Message, Severity},
    output::Output,
};
use annotate_snippets::{Group, Level, Origin};
use fencelab::{printable::visible, say, wording::Lang};
use fencelab_sql::{
    EventKind, Exercise, Mistake, Report, Script, Settings, Sqlite, is_script, json,
    server::NoReport,
    wording::{self, Summary},
};
use server::Server;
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
        || files::is_standard_input(file) && (text.lines().any(is_worker_line) || is_script(text))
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

/// Where and how a whole file is checked.
#[derive(Clone, Copy, Default)]
pub struct Checker<'s> {
    settings: Settings,
    /// Without one, SQLite runs it.
    server: Option<&'s Server>,
}

/// What came of a whole file.
enum Checked {
    Report(Box<Report>),
    Mistake(Mistake),
    /// Why the server couldn't be asked.
    Refusal(String),
}

impl<'s> Checker<'s> {
    pub fn new(settings: Settings, flags: &server::Flags, server: Option<&'s Server>) -> Self {
        Self { settings: Settings { denies_deadlock: flags.denies_deadlock(), ..settings }, server }
    }

    /// Adds to `err` what is left on the server.
    fn check(self, text: &str, err: &mut Output, lang: Lang) -> Checked {
        let Some(server) = self.server else {
            let report = check(&Exercise::read(text), None, self.settings);
            return report.map(Box::new).map_or_else(Checked::Mistake, Checked::Report);
        };
        let outcome = server.check(text, self.settings, lang);
        if let Some(statements) = &outcome.left_behind {
            *err += server.left_behind(statements, lang).as_str();
        }
        match outcome.report {
            Ok(report) => Checked::Report(Box::new(report)),
            Err(NoReport::Mistake(mistake)) => Checked::Mistake(mistake),
            Err(NoReport::Server(error)) => Checked::Refusal(server.refusal(&error, lang)),
            Err(NoReport::Unconfined(exposure)) => {
                Checked::Refusal(server.unconfined(&exposure, lang))
            }
        }
    }

    /// The answer, with an example if there is one.
    pub fn explore(self, file: &Path, text: &str, as_json: bool, lang: Lang) -> Answer {
        let mut err = Output::default();
        let checked = self.check(text, &mut err, lang);
        let mut out = Output::default();
        match &checked {
            Checked::Report(report) if as_json => out = json::report(report, lang).into(),
            Checked::Report(report) => out = paragraphs(report, lang).join("\n").into(),
            Checked::Mistake(mistake) if as_json => out = json::unreadable(mistake, lang).into(),
            Checked::Mistake(mistake) => {
                for (index, one) in mistake.all().enumerate() {
                    if index > 0 {
                        out += "\n";
                    }
                    out.push_diagnostic(diagnostic(one, file, lang));
                }
            }
            Checked::Refusal(why) => err += Answer::failure(format!("fencelab: {why}\n")).err,
        }
        if !as_json && let Some(offer) = self.offer_server(&checked, "explore", file, lang) {
            out += "\n";
            out += offer.text(lang);
        }
        Answer { out, err, status: self.status(&checked) }
    }

    /// The exit status, and the answer on one line or else each mistake. Adds to `err` what is left on the server.
    pub fn messages(
        self,
        file: &Path,
        text: &str,
        err: &mut Output,
        lang: Lang,
    ) -> (u8, Vec<Message>) {
        let checked = self.check(text, err, lang);
        let status = self.status(&checked);
        let of_mistake = |mistake: &Mistake| Message {
            code: Some(mistake.code()),
            help: Some(mistake.help(lang)),
            ..Message::new(Severity::Error, mistake.message(lang)).at(file, mistake.line)
        };
        let offer =
            self.offer_server(&checked, "check", file, lang).map(|offer| offer.in_file(file));
        let says = match checked {
            // The offer comes first, since a server needs none of the rewrites that the mistakes ask for.
            Checked::Mistake(mistake) => {
                return (status, offer.into_iter().chain(mistake.all().map(of_mistake)).collect());
            }
            Checked::Report(report) => wording::answer(&report, lang),
            Checked::Refusal(why) => why,
        };
        let answer = Message::of_status(status, says).in_file(file);
        (status, [answer].into_iter().chain(offer).collect())
    }

    /// Names `--on` for this subcommand, if a server could settle what SQLite can't.
    fn offer_server(
        self,
        checked: &Checked,
        subcommand: &str,
        file: &Path,
        lang: Lang,
    ) -> Option<Message> {
        if self.server.is_some() || !checked.needs_server() {
            return None;
        }
        let says = say!(lang,
            zh: "加上`--on`，你自己的测试服务器可以原样执行这个脚本（MySQL和MariaDB写mysql://root@127.0.0.1:3306）。",
            en: "With `--on`, your own test server runs this script as it is (for MySQL and MariaDB, mysql://root@127.0.0.1:3306).");
        let name = if files::is_standard_input(file) { "-".to_owned() } else { files::name(file) };
        let command = format!("fencelab {subcommand} {name} --on postgresql://localhost/postgres");
        Some(Message { help: Some(command), ..Message::new(Severity::Info, says) })
    }

    fn status(self, checked: &Checked) -> u8 {
        match checked {
            Checked::Report(report) => explore::status(report.answer),
            Checked::Refusal(_) if self.server.is_some_and(Server::is_interrupted) => {
                explore::STOPPED
            }
            Checked::Mistake(_) | Checked::Refusal(_) => UNREADABLE,
        }
    }
}

impl Checked {
    fn needs_server(&self) -> bool {
        match self {
            Self::Report(report) => {
                report.doubt.as_ref().is_some_and(|doubt| doubt.kind.server_could_settle())
            }
            Self::Mistake(mistake) => mistake.all().any(Mistake::is_dialect),
            Self::Refusal(_) => false,
        }
    }
}

fn paragraphs(report: &Report, lang: Lang) -> Vec<String> {
    let Summary { verdict, points } = wording::summary(report, lang);
    let list: String = points.iter().map(|point| format!("- {}\n", point.says)).collect();
    let mut paragraphs = vec![format!("{verdict}\n{list}")];
    if let Some(deadlock) = report.server.as_ref().and_then(|run| run.deadlock.as_ref())
        && !deadlock.events.is_empty()
    {
        let title = say!(lang, zh: "死锁的顺序：", en: "The order that deadlocks:");
        paragraphs.push(format!("{title}\n{}", table::events(&deadlock.events, lang)));
    }
    let Some(example) = &report.example else { return paragraphs };
    if !example.events.is_empty() {
        paragraphs.push(table::events(&example.events, lang));
    }
    let titles = wording::result_titles(example, report.lock, lang);
    paragraphs.extend(titles.map(|titles| table::results(example, titles)));
    paragraphs.extend(wording::note(example, lang).map(|note| note + "\n"));
    // They say why a worker is rejected, and what it does then.
    if example.events.iter().any(|event| matches!(event.kind, EventKind::Rejected { .. })) {
        paragraphs.push(wording::rules_of(report, lang) + "\n");
    }
    paragraphs
}

/// One of the [`EXAMPLES`], with its mistake.
pub fn explain(script: &str, lang: Lang) -> Output {
    let text = format!("CREATE TABLE job (id int, done int);\n-- worker A, B: id = 7\n{script};\n");
    let told = Checker::default().explore(Path::new("example.sql"), &text, false, lang);
    let mut out = Output::from(text + "\n");
    out += told.out;
    out
}

fn diagnostic(mistake: &Mistake, file: &Path, lang: Lang) -> Group<'static> {
    let (error, help) = match lang {
        Lang::Zh => (Level::ERROR.with_name("错误"), Level::HELP.with_name("帮助")),
        Lang::En => (Level::ERROR, Level::HELP),
    };
    let title = error.primary_title(visible(&mistake.message(lang))).id(mistake.code());
    let place = Origin::path(files::name(file)).line(mistake.line as usize);
    title.element(place).element(help.message(visible(&mistake.help(lang))))
}
