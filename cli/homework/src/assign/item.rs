//! One file, cell or link that a student has handed in. Any of them may be the answer.

use crate::read::{
    checksum::crc,
    content::Content,
    headings::{FEEDBACK, has_any},
    html,
    upload::Upload,
};

/// What platforms and students put between their own words and a file's name.
const PREFIX_ENDS: [char; 4] = ['_', ' ', '-', '+'];

pub struct Item {
    /// For the table's column `graded`: a file's path, or a cell's heading and address.
    pub place: String,
    pub origin: Origin,
    pub content: Content,
}

pub enum Origin {
    File {
        /// Whether the file's name says whose it is, as `ruizana_201_9001_price.sql` does.
        has_prefix: bool,
    },
    Cell {
        /// Empty if the list has no header.
        heading: String,
        /// The column, as a spreadsheet names it.
        letter: String,
        role: CellRole,
    },
    /// A link, by itself or on a typed line. It has no name for `--answer`.
    Link,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum CellRole {
    /// It has code or a link, or it's where the student's response may belong.
    Response,
    /// It may be the question, or the answer key.
    Handout,
    /// A name, a time or a remark. It's graded only if `--answer` says so.
    Other,
}

impl Item {
    pub fn of_file(upload: Upload, has_prefix: bool) -> Self {
        let place = upload.path.join("/");
        Self { place, origin: Origin::File { has_prefix }, content: upload.content }
    }

    pub fn of_link(place: &str, text: &str) -> Self {
        Self { place: place.to_owned(), origin: Origin::Link, content: Content::text(text) }
    }

    /// A file's name, or a cell's column.
    pub fn name(&self) -> &str {
        match &self.origin {
            Origin::File { .. } => self.place.rsplit(['/', '\\']).next().unwrap_or_default(),
            Origin::Cell { heading, letter, .. } if heading.is_empty() => letter,
            Origin::Cell { heading, .. } => heading,
            Origin::Link => &self.place,
        }
    }

    /// What the student may have called this file before it got its prefix, the longest first.
    pub fn names_without_prefix(&self) -> Vec<&str> {
        if !matches!(self.origin, Origin::File { has_prefix: true }) {
            return Vec::new();
        }
        let name = self.name();
        name.match_indices(PREFIX_ENDS).map(|(at, _)| &name[at + 1..]).collect()
    }

    /// The name that classmates' files of the same kind have, too.
    pub fn short_name(&self) -> &str {
        self.names_without_prefix().pop().unwrap_or(self.name())
    }

    pub fn has_role(&self, wanted: CellRole) -> bool {
        matches!(self.origin, Origin::Cell { role, .. } if role == wanted)
    }

    /// Whether its name, or that of its folder within the student's, says that it's feedback or a key.
    pub fn is_named_as_feedback(&self) -> bool {
        let folder = self.place.rsplit('/').nth(1).unwrap_or_default();
        let is_in_folder = matches!(self.origin, Origin::File { has_prefix: false });
        has_any(self.name(), FEEDBACK) || is_in_folder && has_any(folder, FEEDBACK)
    }

    /// Whether it's from a text field. A file, in contrast, may have come from the instructor.
    pub fn is_typed(&self) -> bool {
        match self.origin {
            Origin::File { .. } => self.content.as_text().is_some_and(html::is_html),
            Origin::Cell { .. } | Origin::Link => true,
        }
    }
}

/// A number that changes when a student hands in something else. Names and order don't count, and
/// neither do copies: a second download has the same work again.
pub fn checksum<'i>(items: impl IntoIterator<Item = &'i Item>) -> u32 {
    let mut checksums = sorted_checksums(items);
    checksums.dedup();
    crc(checksums.as_flattened())
}

/// Whether any of them is more than an empty file, a name or a time.
pub fn has_work(items: &[Item]) -> bool {
    !sorted_checksums(items).is_empty()
}

/// The checksum in the stamps of release 334499e7.
pub fn checksum_with_copies<'i>(items: impl IntoIterator<Item = &'i Item>) -> u32 {
    crc(sorted_checksums(items).as_flattened())
}

fn sorted_checksums<'i>(items: impl IntoIterator<Item = &'i Item>) -> Vec<[u8; 4]> {
    let mut checksums = Vec::new();
    for item in items {
        let is_own = !item.has_role(CellRole::Other) && !item.has_role(CellRole::Handout);
        if is_own && !item.content.is_empty() {
            checksums.push(item.content.checksum.to_be_bytes());
        }
    }
    checksums.sort_unstable();
    checksums
}
