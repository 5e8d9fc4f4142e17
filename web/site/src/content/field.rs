//! Field notes: what a real system can use as a fencing token, and where to check it.

use crate::{
    content::{figure::Figure, files::Root, lesson::Source},
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_diagram::controls::Setup;
use fencelab_lesson::{Words, bilingual};
use serde::Deserialize;
use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
};

/// A field note about one system.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Note {
    pub id: String,
    pub name: Words,
    /// What an engineer who uses it has to know.
    pub lead: Words,
    token: Words,
    checked: Words,
    scope: Words,
    restore: Words,
    equal: Words,
    mistake: Words,
    /// Rows that couldn't be confirmed by a primary source.
    pub unverified: Vec<String>,
    /// A timeline that shows the usual mistake. In the file, its path is relative to the repository
    /// root.
    timeline: Option<PathBuf>,
    /// The question, the control and the names of that timeline's figure.
    #[serde(default)]
    pub figure: Figure,
    #[serde(rename = "link")]
    pub links: Vec<Source>,
    #[serde(skip)]
    pub timeline_text: Option<String>,
}

/// The rows of a note: key, heading in both languages, text.
type Row<'a> = (&'static str, Words, &'a Words);

impl Note {
    /// The path of its page, below the root of a language.
    pub fn path(&self) -> String {
        format!("field/{}/", self.id)
    }

    pub fn rows(&self) -> [Row<'_>; 6] {
        [
            ("token", bilingual!(zh: "什么能当令牌", en: "What can be the token"), &self.token),
            (
                "checked",
                bilingual!(
                    zh: "在哪里校验，和写入是不是同一步",
                    en: "Where it's checked, and whether in the same step",
                ),
                &self.checked,
            ),
            ("scope", bilingual!(zh: "范围", en: "Scope"), &self.scope),
            (
                "restore",
                bilingual!(
                    zh: "恢复或主从切换后，会不会倒退",
                    en: "Can it go backward after a restore or failover?",
                ),
                &self.restore,
            ),
            ("equal", bilingual!(zh: "令牌相等时", en: "What an equal token means"), &self.equal),
            ("mistake", bilingual!(zh: "常见错误", en: "Common mistakes"), &self.mistake),
        ]
    }

    /// What its figure lets the reader change. `text` is that of its timeline.
    pub fn setup(&self, text: &str, lang: Lang) -> Result<Setup, Problem> {
        let setup = self.figure.setup(text, &BTreeMap::new(), lang);
        setup.map_err(|problem| problem.at(format!("field/{}.toml (figure)", self.id)))
    }

    /// Rows that are listed as unverified, but don't exist.
    pub fn unknown_rows(&self) -> impl Iterator<Item = &String> {
        let is_row = |key: &String| self.rows().iter().any(|(row, _, _)| row == key);
        self.unverified.iter().filter(move |key| !is_row(key))
    }

    /// All texts of the note.
    pub fn words(&self) -> Vec<&Words> {
        let rows = self.rows().into_iter().map(|(_, _, words)| words);
        [&self.name, &self.lead].into_iter().chain(rows).chain(self.figure.words()).collect()
    }
}

/// Reads all notes in a folder, sorted by name. The folder may be missing.
pub fn read_all(folder: &Path, root: &Root) -> Result<Vec<Note>, Problem> {
    let mut files = root.list(folder)?;
    files.retain(|path| path.extension().is_some_and(|it| it == "toml"));
    files.iter().map(|file| read(file, root)).collect()
}

fn read(file: &Path, root: &Root) -> Result<Note, Problem> {
    let mut note: Note = root.data(file)?;
    if file.file_stem().is_none_or(|name| name.to_string_lossy() != note.id) {
        return Err(Problem::new(Words {
            zh: "id要和文件同名".to_owned(),
            en: format!("id is `{}`, not the file's name: make them the same", note.id),
        })
        .at(file.display()));
    }
    let timeline = note.timeline.as_ref().map(|it| root.text(&root.join(it)));
    note.timeline_text = timeline.transpose()?;
    Ok(note)
}
