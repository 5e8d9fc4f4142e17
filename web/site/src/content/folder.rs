//! A lesson's folder, and the timelines that `lesson.toml` names in it.

use crate::{
    content::{comments::only_sources, files::Root},
    problem::Problem,
};
use fencelab::{
    timeline::{self, Diagnostic, Severity},
    wording::Lang,
};
use fencelab_lesson::{Words, bilingual};
use std::path::{Path, PathBuf};

/// A lesson's folder. File names in `lesson.toml` are relative to it.
pub struct Folder<'a> {
    pub path: PathBuf,
    pub root: &'a Root,
    /// The languages of the site.
    pub langs: &'a [Lang],
}

impl Folder<'_> {
    /// The lesson's own file.
    pub fn file(&self) -> PathBuf {
        self.path.join("lesson.toml")
    }

    /// The path of a file. `/…` starts at the root, any other name at this folder.
    pub fn path(&self, name: &str) -> PathBuf {
        let name = name.replace('\\', "/");
        match name.strip_prefix('/') {
            Some(name) => self.root.join(name),
            None => self.path.join(name),
        }
    }

    /// The text of a file.
    pub fn text(&self, name: &str) -> Result<String, Problem> {
        self.root.text(&self.path(name))
    }

    /// The text of a timeline. If its name starts with `/`, it's read without its comments.
    pub fn timeline(&self, name: &str) -> Result<String, Problem> {
        if name.contains(char::is_control) {
            return Err(Problem::new(bilingual!(
                zh: "{name:?}里的反斜杠被TOML当成了控制字符：改写成/",
                en: "TOML has read a backslash in {name:?} as a control character: write `/` instead",
            ))
            .at(self.file().display()));
        }
        let text = timeline(self.root, &self.path(name))?;
        Ok(if name.starts_with('/') { only_sources(&text) } else { text })
    }
}

/// The text of a timeline that can be parsed. Otherwise, its errors, with file and line.
pub fn timeline(root: &Root, path: &Path) -> Result<String, Problem> {
    let text = timeline::with_plain_line_ends(&root.text(path)?);
    let parsed = timeline::parse(&text);
    let errors = parsed.diagnostics.iter().filter(|found| found.severity == Severity::Error);
    Problem::refuse(
        errors.map(|error| mistake(error).at(format!("{}:{}", path.display(), error.line + 1))),
    )?;
    Ok(text)
}

/// A mistake in a timeline, and what to do about it.
pub fn mistake(found: &Diagnostic) -> Problem {
    let told = |lang| format!("{}: {}", found.message(lang), found.help(lang));
    Problem::new(Words::of(told)).warning_if(found.severity == Severity::Warning)
}
