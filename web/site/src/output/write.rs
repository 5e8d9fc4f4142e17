//! Builds a site: writes all its files to a folder.

use crate::{
    content::{borrow, course, manual},
    output::{
        catalog::{Catalog, File, Plan},
        file::{put, write},
        folder, worker,
    },
    problem::Problem,
    render::page::VERSION,
};
use std::{
    path::{Path, PathBuf},
    thread,
    time::SystemTime,
};

/// Builds the site in `out`. The old one stays until the new one is complete.
///
/// # Errors
/// When the lessons can't be read or shown, a file can't be written, or `out` contains the lessons or a file
/// that's in the way.
pub fn build(lessons: &Path, out: &Path, plan: &Plan) -> Result<(), Problem> {
    folder::check_apart(lessons, out)?;
    folder::replace(out, |new| {
        // The lessons are read after the wait for other builds, so the last build to finish has their latest version.
        let book = borrow::read_complete(lessons, plan.author)?;
        let catalog = Catalog::new(&book, plan);
        write_languages(&catalog, new)?;
        write_files(catalog.shared(), new)?;
        worker::write(new, &plan.bundle, &catalog.site)?;
        if plan.live {
            put(&new.join(VERSION), &format!("{:?}", SystemTime::now()))?;
        }
        Ok(())
    })
}

/// Writes the sources of this project's course and manual to `folder`. Returns the folder of its lessons.
///
/// # Errors
/// When a file can't be written.
pub fn unpack_course(folder: &Path) -> Result<PathBuf, Problem> {
    course::files().iter().try_for_each(|(name, text)| put(&folder.join(name), text))?;
    manual::FILES.iter().try_for_each(|(name, bytes)| write(&folder.join(name), bytes))?;
    Ok(folder.join("lessons"))
}

/// Writes the folder of each language, at the same time.
fn write_languages(catalog: &Catalog<'_>, out: &Path) -> Result<(), Problem> {
    thread::scope(|scope| {
        let start = |lang| scope.spawn(move || write_files(catalog.in_lang(lang)?, out));
        let writers: Vec<_> = catalog.site.langs.iter().copied().map(start).collect();
        writers.into_iter().try_for_each(|writer| writer.join().expect("writing does not panic"))
    })
}

fn write_files(files: Vec<File<'_>>, out: &Path) -> Result<(), Problem> {
    for File { name, make } in files {
        write(&out.join(name), &make()?)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests;
