//! Shows files of `recipes/`, and what real servers answered to them.

use crate::{book::Book, code, content::to_html, page::pick, problem::Problem};
use fencelab::wording::Lang;
use fencelab_lesson::Words;
use maud::{Markup, PreEscaped, html};
use serde::Deserialize;
use std::path::Path;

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

/// A recipe with the servers that it ran on, its call, and its note. Its comments are in one language
/// only, but they hold its conditions, so they're left out only where a note replaces them.
pub fn text(name: &str, book: &Book, lang: Lang) -> Result<Markup, Problem> {
    let text = file(name, book)?;
    let language = name.rsplit('.').next().unwrap_or_default();
    let code = |text: &str| code::block(text.trim(), language);
    let Some(note) = note(name, book)? else { return Ok(code(&text)) };
    let (comments, lines): (Vec<_>, Vec<_>) =
        text.lines().partition(|line| line.starts_with("--") || line.starts_with('#'));
    let call = comments.iter().find_map(|line| Some(line.split_once(" Call: ")?.1));
    let (folder, file_name) = name.split_once('/').unwrap_or_default();
    let servers = servers(folder, book)?.join(pick(lang, "、", " and "));
    Ok(html! {
        p.recipe-name {
            span translate="no" { (file_name) } " · " (pick(lang, "实测：", "run on ")) (servers)
        }
        (code(&lines.join("\n")))
        @if let Some(call) = call { (code::block(call.trim(), "sh")) }
        (PreEscaped(to_html(note.in_lang(lang), &mut 0)))
    })
}

fn note(name: &str, book: &Book) -> Result<Option<Words>, Problem> {
    let path = book.root.join("recipes/notes.toml");
    if !path.exists() {
        return Ok(None);
    }
    let mut notes = book.root.data::<NotesFile>(&path)?.note.into_iter();
    Ok(notes.find(|note| note.recipes.iter().any(|it| it == name)).map(|note| note.text))
}

/// The servers that run the recipes of a folder, with their versions, from the table of answers.
fn servers(folder: &str, book: &Book) -> Result<Vec<String>, Problem> {
    let mut servers = table(&file("README.md", book)?).next().unwrap_or_default();
    // MySQL has no folder of its own.
    servers.retain(|it| it.replace("MySQL", "MariaDB").to_lowercase().starts_with(folder));
    Ok(servers)
}

/// The rows of the table of answers, beginning with its header.
fn table(readme: &str) -> impl Iterator<Item = Vec<String>> {
    let lines = readme.lines().skip_while(|line| !line.starts_with("| case |"));
    lines.map(|line| line.trim_matches('|').split('|').map(|it| it.trim().to_owned()).collect())
}

fn file(name: &str, book: &Book) -> Result<String, Problem> {
    book.root.text(&book.root.join(Path::new("recipes").join(name)))
}

/// What a system answered to `write` after an earlier token, from the table in `recipes/README.md`, which the tests
/// with real servers write.
pub fn results(system: &str, book: &Book, lang: Lang) -> Result<Markup, Problem> {
    let readme = file("README.md", book)?;
    let mut lines = table(&readme);
    let names = lines.next().unwrap_or_default();
    let place = names.iter().position(|name| name.starts_with(system));
    let rows: Vec<_> = lines.filter_map(|row| case(&row, place?)).collect();
    let Some(version) = place.and_then(|place| names.get(place)).filter(|_| !rows.is_empty())
    else {
        return Err(Problem::new(
            format!("recipes/README.md has no answers of {system}"),
            format!("recipes/README.md里没有{system}的结果"),
        ));
    };
    Ok(html! {
        div.wide.table tabindex="0" {
            table {
                caption { (pick(lang, "实测：", "As answered by ")) (version) }
                thead { tr {
                    th scope="col" { (pick(lang, "写过的令牌", "Last token")) }
                    th scope="col" { (pick(lang, "这次的令牌", "Your token")) }
                    th scope="col" { (pick(lang, "结果", "Your write")) }
                } }
                tbody {
                    @for (last, own, answer) in &rows {
                        tr { td { (last) } td { (own) } td { (told(answer, lang)) } }
                    }
                }
            }
        }
    })
}

/// Reads a row such as "`write` 42, then 41": the two tokens, and the answer.
fn case(row: &[String], place: usize) -> Option<(String, String, String)> {
    let (last, own) = row.first()?.strip_prefix("`write` ")?.split_once(", then ")?;
    let own = own.trim_end_matches(" again");
    let is_number = |text: &str| text.bytes().all(|it| it.is_ascii_digit());
    let is_case = is_number(last) && is_number(own);
    is_case.then(|| Some((last.to_owned(), own.to_owned(), row.get(place)?.clone())))?
}

fn told(answer: &str, lang: Lang) -> &str {
    match answer {
        "accepted" => pick(lang, "接受", "accepted"),
        "stale" => pick(lang, "拒绝：令牌过时", "rejected: stale"),
        "duplicate" => pick(lang, "拒绝：这个令牌用过了", "rejected: this token was used"),
        other => other,
    }
}

#[cfg(test)]
mod tests;
