//! One mistake, warning or result, with its file and line.

use crate::output::{ERROR, Output, WARNING};
use fencelab::{pick, printable::visible, wording::Lang};
use fencelab_site::Problem;
use serde::Serialize;
use std::path::Path;

/// Whether a message makes a check fail.
#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Severity {
    Error,
    Warning,
    Info,
}

/// An entry of `messages` in `check --json`.
#[derive(Serialize)]
pub struct Message {
    pub severity: Severity,
    pub file: Option<String>,
    /// From 1.
    pub line: Option<u32>,
    /// The question or key in a TOML file.
    pub item: Option<String>,
    /// What `fencelab explain` takes.
    pub code: Option<&'static str>,
    pub says: String,
    pub help: Option<String>,
}

impl Message {
    /// A message about no file in particular.
    pub fn new(severity: Severity, says: impl Into<String>) -> Self {
        let says = says.into();
        Self { severity, file: None, line: None, item: None, code: None, says, help: None }
    }

    /// The answer of a check with this exit status.
    pub fn of_status(status: u8, says: impl Into<String>) -> Self {
        Self::new(if status == 0 { Severity::Info } else { Severity::Error }, says)
    }

    /// An error or a warning about lessons.
    pub fn of_problem(problem: &Problem, lang: Lang) -> Self {
        let severity = if problem.is_warning() { Severity::Warning } else { Severity::Error };
        let location = problem.location();
        Self {
            file: location.file.map(str::to_owned),
            line: location.line,
            item: location.item.map(str::to_owned),
            ..Self::new(severity, problem.message(lang))
        }
    }

    pub fn in_file(self, file: &Path) -> Self {
        Self { file: Some(file.display().to_string()), ..self }
    }

    /// `line` counts from 1.
    pub fn at(self, file: &Path, line: impl TryInto<u32>) -> Self {
        Self { line: line.try_into().ok(), ..self.in_file(file) }
    }

    /// `FILE:LINE: what it says`, which editors and CI logs turn into a link.
    pub fn text(&self, lang: Lang) -> Output {
        let mut out = Output::default();
        let start = self.place().map(|place| place + ": ").unwrap_or_default();
        match self.severity {
            Severity::Error => {
                out.push_styled(ERROR, &(start + pick!(lang, zh: "错误：", en: "error: ")));
            }
            Severity::Warning => {
                out.push_styled(WARNING, &(start + pick!(lang, zh: "警告：", en: "warning: ")));
            }
            Severity::Info => out += start.as_str(),
        }
        out += visible(&self.says).as_str();
        out += "\n";
        if let Some(help) = &self.help {
            out += pick!(lang, zh: "  帮助：", en: "  help: ");
            out += visible(&help.replace('\n', "\n    ")).as_str();
            out += "\n";
        }
        out
    }

    fn place(&self) -> Option<String> {
        let mut place = crate::files::name(Path::new(self.file.as_ref()?));
        if let Some(line) = self.line {
            place += &format!(":{line}");
        }
        if let Some(item) = &self.item {
            place += &format!(" ({})", visible(item));
        }
        Some(place)
    }
}

/// One line for each problem in lessons. What only lacks a proof is a warning here, and an error for `check`.
pub fn list(problems: impl IntoIterator<Item = Problem>, lang: Lang) -> Output {
    let mut out = Output::default();
    let mut has_unproved = false;
    for problem in problems.into_iter().flat_map(Problem::into_all) {
        let mut message = Message::of_problem(&problem, lang);
        if !problem.is_warning() && !problem.stops_build() {
            has_unproved = true;
            message.severity = Severity::Warning;
            message.says.insert_str(0, pick!(lang, zh: "未经证明：", en: "not proved: "));
        }
        out += message.text(lang);
    }
    if has_unproved {
        out += pick!(lang,
            zh: "“未经证明”的题仍会发布，但改好之前，fencelab check不会通过。\n\
                 如果题目有改法，改法不配图；运行中会出错的改法不显示。\n",
            en: "A question that's “not proved” is still published, but `fencelab check` fails until you've mended it.\n\
                 If it has a fix, readers get no picture of that, and don't see a fix that goes wrong.\n");
    }
    out
}
