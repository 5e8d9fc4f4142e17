//! SCORM 1.2 packages: a lesson with all that it needs, in one file for a learning management system.

use crate::{
    book::Book, files::unreadable, island, lesson::Lesson, page::html_lang, problem::Problem,
};
use fencelab::wording::Lang;
use maud::{Markup, PreEscaped, html};
use std::{
    io::{Cursor, Seek, Write},
    path::Path,
};
use zip::{ZipArchive, ZipWriter, result::ZipResult, write::SimpleFileOptions};

/// Which answer to a question with choices counts. A package has no settings, so there's one for each.
#[derive(Clone, Copy)]
pub enum Attempts {
    First,
    Best,
}

impl Attempts {
    pub const ALL: [Self; 2] = [Self::First, Self::Best];

    /// Its name for scripts and style sheets.
    pub fn as_text(self) -> &'static str {
        match self {
            Self::First => "first",
            Self::Best => "best",
        }
    }

    /// The path of a lesson's package, below the root of a language.
    pub fn path(self, lesson: &Lesson) -> String {
        match self {
            Self::First => format!("scorm/{}.first-attempt.zip", lesson.id),
            Self::Best => format!("scorm/{}.zip", lesson.id),
        }
    }
}

/// The scripts, modules and styles of a language, compressed once for all its lessons.
pub struct Assets {
    archive: Vec<u8>,
    names: Vec<String>,
}

impl Assets {
    /// Reads them from a site that has them already. `names` are paths below it.
    pub fn read(site: &Path, names: &[String]) -> Result<Self, Problem> {
        let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
        for name in names {
            let file = site.join(name);
            let bytes = std::fs::read(&file).map_err(|error| unreadable(&file, &error))?;
            put(&mut archive, name, &bytes).map_err(|error| error.to_string())?;
        }
        let archive = archive.finish().map_err(|error| error.to_string())?.into_inner();
        Ok(Self { archive, names: names.to_vec() })
    }
}

/// The package of a lesson. `page` is its page, with the assets' folder beside it.
pub fn package(
    lesson: &Lesson,
    book: &Book,
    page: &str,
    assets: &Assets,
    lang: Lang,
) -> Result<Vec<u8>, Problem> {
    let mut files = vec![("index.html".to_owned(), page.to_owned())];
    for (name, data) in island::files(lesson, book, lang)? {
        files.push((name, data.to_string()));
    }
    let names = files.iter().map(|(name, _)| name).chain(&assets.names);
    let manifest = manifest(lesson, names, lang).into_string();
    files.push(("imsmanifest.xml".to_owned(), manifest));
    packed(assets, &files).map_err(|error| Problem::from(error.to_string()).at(&lesson.id))
}

fn packed(assets: &Assets, files: &[(String, String)]) -> ZipResult<Vec<u8>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    archive.merge_archive(ZipArchive::new(Cursor::new(&assets.archive))?)?;
    for (name, text) in files {
        put(&mut archive, name, text.as_bytes())?;
    }
    Ok(archive.finish()?.into_inner())
}

fn put(archive: &mut ZipWriter<impl Write + Seek>, name: &str, bytes: &[u8]) -> ZipResult<()> {
    archive.start_file(name, SimpleFileOptions::default())?;
    archive.write_all(bytes)?;
    Ok(())
}

/// What tells the system that this is one lesson with one page.
fn manifest<'a>(lesson: &Lesson, names: impl Iterator<Item = &'a String>, lang: Lang) -> Markup {
    let id = format!("fencelab-{}-{}", lesson.id, html_lang(lang));
    let title = lesson.title.in_lang(lang);
    html! {
        (PreEscaped("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"))
        manifest identifier=(id) version="1.0" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
            xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2" {
            metadata { schema { "ADL SCORM" } schemaversion { "1.2" } }
            organizations default="lessons" {
                organization identifier="lessons" {
                    title { (title) }
                    item identifier="lesson" identifierref="page" { title { (title) } }
                }
            }
            resources {
                resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html" {
                    @for name in names { file href=(name) {} }
                }
            }
        }
    }
}

/// The page's links to other pages, which aren't in the package: with the address of this language's pages they lead
/// there, otherwise their text is left.
pub fn without_neighbours(body: &str, address: Option<&str>) -> String {
    const LINK: &str = "<a href=\"../";
    let mut parts = body.split(LINK);
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match (address, part.split_once('>')) {
            (Some(address), _) => out += &format!("<a href=\"{address}{part}"),
            (None, Some((_, text))) => out += &text.replacen("</a>", "", 1),
            (None, None) => out += part,
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_to_other_pages_lead_to_the_site_or_are_text() {
        let body =
            "a <a href=\"../b/\">c <b>d</b></a> <a href=\"#e\">f</a> <a href=\"../g/\">h</a>.";
        assert_eq!(
            without_neighbours(body, Some("https://host/en/")),
            "a <a href=\"https://host/en/b/\">c <b>d</b></a> <a href=\"#e\">f</a> <a href=\"https://host/en/g/\">h</a>."
        );
        assert_eq!(without_neighbours(body, None), "a c <b>d</b> <a href=\"#e\">f</a> h.");
    }
}
