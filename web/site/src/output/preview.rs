//! A site that isn't written: each file is made when a browser asks for it, so a saved change costs only the pages that are
//! open.

use crate::{
    content::{book::Book, borrow},
    output::{
        bundle::WORKER,
        catalog::{Catalog, Plan},
        worker,
    },
    problem::Problem,
    render::{body::body, package::Medium, page::VERSION},
};
use std::{
    path::{Path, PathBuf},
    time::SystemTime,
};

/// The lessons and the bundle as they were last read.
pub struct Preview {
    lessons: PathBuf,
    book: Book,
    plan: Plan,
    read_at: SystemTime,
}

impl Preview {
    /// Reads the lessons. `plan` has to be `live` for open pages to reload.
    ///
    /// # Errors
    /// When the lessons can't be read.
    pub fn read(lessons: &Path, plan: Plan) -> Result<Self, Problem> {
        let book = borrow::read_complete(lessons, plan.author)?;
        Ok(Self { lessons: lessons.to_owned(), book, plan, read_at: SystemTime::now() })
    }

    /// Takes a new plan, and follows the changes of these source files. If they're only prose, nothing else is read.
    ///
    /// # Errors
    /// When the lessons can't be read, or one with a changed file can't be shown. Open pages don't reload then.
    pub fn update(&mut self, changed: &[&Path], plan: Plan) -> Result<(), Problem> {
        let is_current = changed.iter().all(|file| self.book.reread_prose(file));
        if !is_current {
            self.book = borrow::read_complete(&self.lessons, plan.author)?;
        }
        self.plan = plan;
        // Its page may not be open, and then nothing else would find the mistake.
        for (_, lesson) in self.book.prose() {
            if changed.iter().any(|file| file.parent() == lesson.file.parent()) {
                for lang in &self.book.langs {
                    body(lesson, &self.book, Medium::Site, *lang)?;
                }
            }
        }
        self.read_at = SystemTime::now();
        Ok(())
    }

    /// The content of the file with this path below the site, or `None` if there's no such file.
    ///
    /// # Errors
    /// When a lesson asks for something that can't be shown.
    pub fn file(&self, name: &str) -> Result<Option<Vec<u8>>, Problem> {
        if name == VERSION {
            return Ok(Some(format!("{:?}", self.read_at).into_bytes()));
        }
        let catalog = Catalog::new(&self.book, &self.plan);
        if name == WORKER {
            return Ok(Some(worker::for_live_site(&self.plan.bundle, &catalog.site).into_bytes()));
        }
        let folder = name.split('/').next();
        let files = match self.book.langs.iter().find(|lang| folder == Some(lang.as_tag())) {
            Some(lang) => catalog.in_lang(*lang)?,
            None => catalog.shared(),
        };
        let file = files.iter().rfind(|file| file.name == name);
        file.map(|file| (file.make)()).transpose()
    }
}
