//! Collects what `check` finds, and gives it as text or as JSON (docs/commands.md has the shape).

use super::{
    folder::Exclusion,
    input::{Input, Kind},
};
use crate::{
    Answer, UNREADABLE, explore, files, json,
    message::{Message, Severity},
    output::Output,
};
use fencelab::{JSON_VERSION, say, wording::Lang};
use serde::Serialize;
use std::{collections::BTreeMap, path::Path};

/// For each reason to leave paths out, the text names this many. The JSON has them all.
const NAMES_MAX: usize = 5;

/// The results so far.
pub struct Log {
    pub lang: Lang,
    /// What goes to standard error with `--json` too, such as a database that is left on a server.
    pub err: Output,
    /// The messages as text, for standard output and standard error.
    text: Answer,
    status: u8,
    checked: Vec<CheckedPath>,
    skipped: Vec<String>,
    left_out: Vec<LeftOutPath>,
    messages: Vec<Message>,
}

#[derive(Serialize)]
struct LeftOutPath {
    path: String,
    why: Exclusion,
}

#[derive(Serialize)]
struct CheckedPath {
    path: String,
    kind: Kind,
    status: u8,
}

#[derive(Serialize)]
struct Json {
    version: u32,
    passed: bool,
    status: u8,
    checked: Vec<CheckedPath>,
    skipped: Vec<String>,
    left_out: Vec<LeftOutPath>,
    messages: Vec<Message>,
}

impl Log {
    pub fn new(lang: Lang) -> Self {
        Self {
            lang,
            err: Output::default(),
            text: Answer::new(String::new(), 0),
            status: 0,
            checked: Vec::new(),
            skipped: Vec::new(),
            left_out: Vec::new(),
            messages: Vec::new(),
        }
    }

    /// Adds a message for standard output.
    pub fn add(&mut self, message: Message) {
        self.text.out += message.text(self.lang);
        self.messages.push(message);
    }

    /// Adds a warning for standard error.
    pub fn warn(&mut self, message: Message) {
        self.warn_with_excerpts(message.text(self.lang), [message]);
    }

    /// Adds warnings that a person reads as these excerpts.
    pub fn warn_with_excerpts(
        &mut self,
        excerpts: Output,
        messages: impl IntoIterator<Item = Message>,
    ) {
        self.text.err += excerpts;
        self.messages.extend(messages);
    }

    /// Says why something wasn't checked, which fails the whole check.
    pub fn refuse(&mut self, message: Message) {
        let text = match &message.file {
            Some(file) => files::about(Path::new(file), &message.says, self.lang),
            None => format!("fencelab: {}\n", message.says),
        };
        self.text.err += Answer::failure(text).err;
        self.messages.push(message);
        self.status = worse(self.status, UNREADABLE);
    }

    /// Notes a page or an SQL file that has nothing of ours.
    pub fn skip(&mut self, file: &Path) {
        self.skipped.push(file.display().to_string());
    }

    /// Notes a file or a folder that wasn't looked into.
    pub fn leave_out(&mut self, path: &Path, why: Exclusion) {
        self.left_out.push(LeftOutPath { path: path.display().to_string(), why });
    }

    /// Stops counting the files that lessons use as left out.
    pub fn take_in_lesson_files(&mut self, is_used: impl Fn(&Path) -> bool) {
        self.left_out.retain(|own| own.why != Exclusion::Unused || !is_used(Path::new(&own.path)));
    }

    /// Notes how the check of an input ended.
    pub fn finish(&mut self, input: &Input, status: u8) {
        let path = input.path.display().to_string();
        self.checked.push(CheckedPath { path, kind: input.kind, status });
        self.status = worse(self.status, status);
    }

    pub fn has_failed(&self) -> bool {
        self.status != 0
    }

    /// Counts what wasn't looked into, if anything, and names the first few for each reason.
    pub fn name_left_out(&mut self) {
        let lang = self.lang;
        let count = self.left_out.len();
        if count == 0 {
            return;
        }
        let mut groups: BTreeMap<Exclusion, Vec<String>> = BTreeMap::new();
        for LeftOutPath { path, why } in &self.left_out {
            groups.entry(*why).or_default().push(files::name(Path::new(path)));
        }

        let mut lines = say!(lang,
            zh: "\n没有查看的文件和目录：{count}。要检查哪个，请直接写出它的路径。\n",
            en: "\nFiles and folders left out: {count}. To check one, name it.\n");
        for (why, mut names) in groups {
            let label = why.label(lang);
            let count = names.len();
            if count > NAMES_MAX {
                names.truncate(NAMES_MAX);
                names.push("…".to_owned());
            }
            let names = names.join(&say!(lang, zh: "、", en: ", "));
            lines += &say!(lang, zh: "  {label}（{count}）：{names}\n", en: "  {label} ({count}): {names}\n");
        }
        self.text.out += lines.as_str();
    }

    /// Adds a last line with the counts, since a mistake among a folder's many lines is easily missed.
    pub fn sum_up(&mut self) {
        let checked = self.checked.len();
        let errors = self.messages.iter().filter(|message| message.severity == Severity::Error);
        let errors = errors.count();
        let skipped = self.skipped.len();
        let line = say!(self.lang,
            zh: "\n已检查：{checked}，错误：{errors}，跳过的其他.md和.sql文件：{skipped}\n",
            en: "\nChecked: {checked}. Mistakes: {errors}. Other .md and .sql files skipped: {skipped}.\n");
        self.text.out += line.as_str();
    }

    pub fn into_answer(mut self, as_json: bool) -> Answer {
        // Most pages of a site have no block, but a check of nothing at all must not pass.
        if self.checked.is_empty() && !self.has_failed() {
            let why = say!(self.lang, zh: "什么也没有检查到", en: "nothing was checked");
            self.refuse(Message::new(Severity::Error, why));
        }

        let Self { err, mut text, status, checked, skipped, left_out, messages, .. } = self;
        if !as_json {
            text.err += err;
            return Answer { status, ..text };
        }
        let passed = status == 0;
        let all =
            Json { version: JSON_VERSION, passed, status, checked, skipped, left_out, messages };
        Answer { out: json::print(&all).into(), err, status }
    }
}

/// "Not proved" has the highest number, but must not hide a file that is broken.
pub fn worse(one: u8, other: u8) -> u8 {
    let unproved = explore::status(fencelab::explore::Answer::NothingToBreak);
    std::cmp::max_by_key(one, other, |status| (*status != 0, *status != unproved, *status))
}
