//! Reads files of `recipes/`, and what real servers answered to them.

use crate::{content::files::Root, problem::Problem};
use fencelab_lesson::{Words, bilingual};
use serde::Deserialize;
use std::path::Path;

/// A file of `recipes/`.
pub struct Recipe {
    /// Its path there: `redis/acquire.lua`.
    pub name: String,
    pub text: String,
    /// What its comments say, in each language.
    pub note: Option<Words>,
    /// The servers that it ran on, with their versions. Looked up only if it has a note.
    pub servers: Vec<String>,
}

/// What a server answered to `write` after an earlier token.
pub struct Results {
    /// Its name and version.
    pub server: String,
    /// The earlier token, the write's own, and the answer.
    pub rows: Vec<(String, String, String)>,
}

/// `recipes/notes.toml`
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NotesFile {
    note: Vec<Note>,
}

/// What the comments of some recipes say, in each language.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Note {
    recipes: Vec<String>,
    text: Words,
}

/// Reads a recipe.
pub fn read(name: &str, root: &Root) -> Result<Recipe, Problem> {
    let (text, note) = (file(name, root)?, note(name, root)?);
    let (folder, _) = name.split_once('/').unwrap_or_default();
    let servers = if note.is_some() { servers(folder, root)? } else { Vec::new() };
    Ok(Recipe { name: name.to_owned(), text, note, servers })
}

fn note(name: &str, root: &Root) -> Result<Option<Words>, Problem> {
    let path = root.join("recipes/notes.toml");
    if !root.has(&path) {
        return Ok(None);
    }
    let mut notes = root.data::<NotesFile>(&path)?.note.into_iter();
    Ok(notes.find(|note| note.recipes.iter().any(|it| it == name)).map(|note| note.text))
}

/// The servers that run the recipes of a folder, with their versions, from the table of answers.
pub fn servers(folder: &str, root: &Root) -> Result<Vec<String>, Problem> {
    let mut servers = table(&file("README.md", root)?).next().unwrap_or_default();
    // MySQL has no folder of its own.
    servers.retain(|it| it.replace("MySQL", "MariaDB").to_lowercase().starts_with(folder));
    Ok(servers)
}

/// The rows of the table of answers, beginning with its header.
fn table(readme: &str) -> impl Iterator<Item = Vec<String>> {
    let lines = readme.lines().skip_while(|line| !line.starts_with("| case |"));
    lines.map(|line| line.trim_matches('|').split('|').map(|it| it.trim().to_owned()).collect())
}

fn file(name: &str, root: &Root) -> Result<String, Problem> {
    root.text(&root.join(Path::new("recipes").join(name)))
}

/// Reads the answers of a system from the table in `recipes/README.md`, which the tests
/// with real servers write.
pub fn results(system: &str, root: &Root) -> Result<Results, Problem> {
    let readme = file("README.md", root)?;
    let mut lines = table(&readme);
    let names = lines.next().unwrap_or_default();
    let place = names.iter().position(|name| name.starts_with(system));
    let rows: Vec<_> = lines.filter_map(|row| case(&row, place?)).collect();
    let Some(version) = place.and_then(|place| names.get(place)).filter(|_| !rows.is_empty())
    else {
        return Err(Problem::new(bilingual!(
            zh: "recipes/README.md里没有{system}的结果",
            en: "recipes/README.md has no answers of {system}",
        )));
    };
    Ok(Results { server: version.clone(), rows })
}

/// Reads a row such as "`write` 42, then 41": the two tokens, and the answer.
fn case(row: &[String], place: usize) -> Option<(String, String, String)> {
    let (last, own) = row.first()?.strip_prefix("`write` ")?.split_once(", then ")?;
    let own = own.trim_end_matches(" again");
    let is_number = |text: &str| text.bytes().all(|it| it.is_ascii_digit());
    let is_case = is_number(last) && is_number(own);
    is_case.then(|| Some((last.to_owned(), own.to_owned(), row.get(place)?.clone())))?
}
