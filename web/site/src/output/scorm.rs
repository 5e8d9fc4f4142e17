//! SCORM 1.2 packages: a lesson with all that it needs, in one file for a learning management system.

use crate::{
    content::{book::Book, files::unreadable, lesson::Lesson},
    problem::Problem,
    render::{island, package::manifest},
};
use fencelab::wording::Lang;
use std::{
    io::{Cursor, Seek, Write},
    path::Path,
};
use zip::{ZipArchive, ZipWriter, result::ZipResult, write::SimpleFileOptions};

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
    let mut files = vec![("index.html".to_owned(), page.as_bytes().to_vec())];
    for (name, data) in island::files(lesson, book, lang)? {
        files.push((name, data.to_string().into_bytes()));
    }
    files
        .extend(lesson.attachments_in(lang).map(|(name, file)| (name.clone(), file.bytes.clone())));
    let names = files.iter().map(|(name, _)| name).chain(&assets.names);
    let manifest = manifest(lesson, names, lang).into_string();
    files.push(("imsmanifest.xml".to_owned(), manifest.into_bytes()));
    packed(assets, &files).map_err(|error| Problem::from(error.to_string()).at(&lesson.id))
}

fn packed(assets: &Assets, files: &[(String, Vec<u8>)]) -> ZipResult<Vec<u8>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    archive.merge_archive(ZipArchive::new(Cursor::new(&assets.archive))?)?;
    for (name, bytes) in files {
        put(&mut archive, name, bytes)?;
    }
    Ok(archive.finish()?.into_inner())
}

fn put(archive: &mut ZipWriter<impl Write + Seek>, name: &str, bytes: &[u8]) -> ZipResult<()> {
    archive.start_file(name, SimpleFileOptions::default())?;
    archive.write_all(bytes)?;
    Ok(())
}
