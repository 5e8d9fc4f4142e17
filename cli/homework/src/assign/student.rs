//! A student's id and name.

use fencelab::printable::visible;

/// Where an id and a name come from.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub enum IdSource {
    Moodle,
    Canvas,
    /// Canvas makes up these ids for anonymous grading.
    CanvasAnonymous,
    /// A list's columns.
    Columns,
    /// A list's columns, where the ids are 1, 2, 3 and so on. They may only count a form's responses.
    Counter,
    /// A name with numbers of which any could be the id, such as a pair's. It gets none.
    SeveralIds,
    /// The class list of `--roster`.
    Roster,
    /// The same, for a student of whom we've found no work.
    Absent,
    /// Whatever the student or the instructor has called the file.
    #[default]
    FileName,
}

/// The id and the name may be empty.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct Student {
    pub id: String,
    pub name: String,
    pub source: IdSource,
    /// What else a file's name has beside the id. Any part of it may be the student's name.
    pub beside_id: String,
}

impl Student {
    pub fn new(id: &str, name: &str, source: IdSource) -> Self {
        Self { id: id.to_owned(), name: name.to_owned(), source, beside_id: String::new() }
    }

    /// `Ana Ruiz (aruiz)`, for sentences.
    pub fn title(&self) -> String {
        visible(&match (&*self.name, &*self.id) {
            ("", only) | (only, "") => only.to_owned(),
            (name, id) => format!("{name} ({id})"),
        })
    }

    pub fn is_numbered(&self) -> bool {
        !self.id.is_empty() || self.source == IdSource::SeveralIds
    }

    pub fn is_from_platform(&self) -> bool {
        matches!(self.source, IdSource::Moodle | IdSource::Canvas | IdSource::CanvasAnonymous)
    }
}
