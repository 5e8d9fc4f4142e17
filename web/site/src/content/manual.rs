//! Reads the manual: the pages that `docs/README.md` lists below its headings.

mod page;

pub use page::{Block, ManualPage};

use crate::{
    content::{
        files::Root,
        prose::{Placed, outermost, plain},
    },
    problem::Problem,
};
use fencelab::wording::Lang;
use page::{Addresses, linked_file, parse};
use pulldown_cmark::{Event, Tag, TagEnd};
use std::path::Path;

/// The path of the list of pages, below the root of the English site.
pub const PATH: &str = "manual/";

/// The manual's only language.
pub const LANG: Lang = Lang::En;

/// The file of the list of pages, in the repository.
const INDEX: &str = "docs/README.md";

/// The manual's texts and pictures by their paths in the repository, for `fencelab learn`.
pub static FILES: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/manual.rs"));

pub struct Manual {
    /// The list of pages.
    pub index: ManualPage,
    pub parts: Vec<Part>,
}

/// The pages below one heading of the list.
pub struct Part {
    pub title: String,
    pub pages: Vec<ManualPage>,
}

/// A page as the list names it.
struct Listed {
    part: String,
    title: String,
    file: String,
}

impl Manual {
    /// Reads the manual of this repository, if it has one.
    pub fn read(root: &Root) -> Result<Option<Self>, Problem> {
        let index_file = root.join(INDEX);
        if !root.has(&index_file) {
            return Ok(None);
        }
        let listed = listed_pages(&parse(&root.text(&index_file)?));

        let mut addresses = Addresses::from([(INDEX.to_owned(), PATH.to_owned())]);
        addresses.extend(listed.iter().map(|page| (page.file.clone(), path_of(&page.file))));

        let mut parts = Vec::new();
        for pages in listed.chunk_by(|one, next| one.part == next.part) {
            let read = |page: &Listed| ManualPage::read(&page.file, &page.title, &addresses, root);
            parts.push(Part {
                title: pages[0].part.clone(),
                pages: pages.iter().map(read).collect::<Result<_, _>>()?,
            });
        }
        let index = ManualPage::read(INDEX, "Manual", &addresses, root)?;
        Ok(Some(Self { index, parts }))
    }

    /// All pages in the order of the list, which itself comes first.
    pub fn pages(&self) -> impl Iterator<Item = &ManualPage> {
        [&self.index].into_iter().chain(self.parts.iter().flat_map(|part| &part.pages))
    }
}

/// The link to one of the manual's paths from the root of either language.
pub fn from_home(path: &str) -> String {
    format!("../{}/{path}", LANG.as_tag())
}

/// The links with which the items of the index's lists begin.
fn listed_pages(events: &[Placed]) -> Vec<Listed> {
    let mut listed = Vec::new();
    let mut part = String::new();
    for block in outermost(events) {
        if matches!(block[0].1, Event::Start(Tag::Heading { .. })) {
            part = plain(block);
        }
        for item in block.split(|(_, event)| *event == Event::Start(Tag::Item)).skip(1) {
            let [(_, Event::Start(Tag::Link { dest_url, .. })), ..] = item else { continue };
            let label = item.split(|(_, event)| *event == Event::End(TagEnd::Link)).next();
            listed.push(Listed {
                part: part.clone(),
                title: plain(label.unwrap_or_default()),
                file: linked_file(dest_url, INDEX),
            });
        }
    }
    listed
}

/// A page goes by the name of its file, and a readme by that of its folder.
fn path_of(file: &str) -> String {
    let named = Path::new(file.trim_end_matches("/README.md"));
    let name = named.file_stem().unwrap_or_default().to_string_lossy();
    format!("{PATH}{}/", name.to_lowercase())
}
