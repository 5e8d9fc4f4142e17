//! SCORM 1.2 packages: a lesson with all that it needs, in one file for a learning management system.

use crate::{
    content::{
        book::Book,
        lesson::Lesson,
        level::{self, Filed},
    },
    output::bundle::{Bundle, Part},
    problem::Problem,
    render::{island_data, notices, package::manifest},
};
use fencelab::wording::Lang;
use std::io::{Cursor, Seek, Write};
use zip::{ZipArchive, ZipWriter, result::ZipResult, write::SimpleFileOptions};

/// The package of a lesson. `page` is its page, with the assets' folder beside it.
pub fn package(
    lesson: &Lesson,
    book: &Book,
    page: &str,
    bundle: &Bundle,
    lang: Lang,
) -> Result<Vec<u8>, Problem> {
    let mut files = vec![("index.html".to_owned(), page.as_bytes().to_vec())];
    for file in island_data::files(lesson, book, lang) {
        files.push((file.name(), file.json(lesson, book, lang)?.into_bytes()));
    }
    files
        .extend(lesson.attachments_in(lang).map(|(name, file)| (name.clone(), file.bytes.clone())));
    let names = files.iter().map(|(name, _)| name.as_str());
    let shown = level::shown_in(lesson, &book.levels, lang);
    let has_challenge =
        shown.chain(level::former_of(lesson, &book.levels, lang)).any(Filed::is_challenge);
    let parts: &[Part] = if has_challenge { &[Part::Common, Part::Sql] } else { &[Part::Common] };
    let assets = parts.iter().flat_map(|part| bundle.page_files(*part));
    let names = names.chain(assets.map(|(name, _)| name)).chain([notices::FILE]);
    let manifest = manifest(lesson, names, lang).into_string();
    files.push(("imsmanifest.xml".to_owned(), manifest.into_bytes()));
    let mut assets = Vec::new();
    for &part in parts {
        let zip = || zip_assets(bundle, part).map_err(|why| why.to_string());
        assets
            .push(bundle.zipped[part as usize].get_or_init(zip).as_deref().map_err(String::clone)?);
    }
    packed(&assets, &files).map_err(|error| Problem::from(error.to_string()).at(&lesson.id))
}

fn zip_assets(bundle: &Bundle, part: Part) -> ZipResult<Vec<u8>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in bundle.page_files(part) {
        put(&mut archive, name, bytes)?;
    }
    if part == Part::Common {
        put(&mut archive, notices::FILE, notices::TEXT.as_bytes())?;
    }
    Ok(archive.finish()?.into_inner())
}

fn packed(assets: &[&[u8]], files: &[(String, Vec<u8>)]) -> ZipResult<Vec<u8>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for zipped in assets {
        archive.merge_archive(ZipArchive::new(Cursor::new(zipped))?)?;
    }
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
