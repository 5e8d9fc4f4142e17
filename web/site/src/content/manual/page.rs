//! Reads one page of the manual. Its Markdown is written for GitHub, so its links name files, and its examples are only code.

use crate::{
    content::{
        attachment::{self, Attachments},
        files::Root,
        link::{self, Target},
        prose::{Placed, outermost, plain, slug},
    },
    problem::Problem,
};
use fencelab_lesson::bilingual;
use fencelab_quiz::page::{QUIZ, TIMELINE, code_blocks};
use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag};
use std::collections::BTreeMap;

/// The path of each page below the root of the language, by its file in the repository.
pub type Addresses = BTreeMap<String, String>;

pub struct ManualPage {
    /// Its path in the repository.
    pub file: String,
    /// Its path below the root of the language: `manual/tutorial/`.
    pub path: String,
    pub title: String,
    pub blocks: Vec<Block>,
    pub pictures: Attachments,
}

/// A part of a page. An example's code is followed by what it makes, with the line of its fence.
pub enum Block {
    /// One paragraph, heading, list, table or piece of code.
    Markdown(Vec<Placed>),
    Timeline {
        line: usize,
        text: String,
        /// Whether the word `machines` follows its language.
        has_machines: bool,
    },
    Quiz {
        line: usize,
        text: String,
    },
}

/// A heading below the page's title.
pub struct Section<'a> {
    pub level: HeadingLevel,
    pub id: &'a str,
    pub title: String,
}

impl ManualPage {
    pub fn read(
        file: &str,
        title: &str,
        addresses: &Addresses,
        root: &Root,
    ) -> Result<Self, Problem> {
        let mut page = Self {
            file: file.to_owned(),
            path: addresses[file].clone(),
            title: title.to_owned(),
            blocks: Vec::new(),
            pictures: Attachments::new(),
        };

        for events in outermost(&parse(&root.text(&root.join(file))?)) {
            if page.leaves_out(events) {
                continue;
            }
            let mut events = events.to_vec();
            page.name_heading(&mut events);
            for (line, event) in &mut events {
                page.adapt(event, addresses, root).map_err(|why| why.at(page.place(*line)))?;
            }
            let example = example(&events);
            page.blocks.push(Block::Markdown(events));
            page.blocks.extend(example);
        }
        Ok(page)
    }

    /// A line of its file, for messages.
    pub fn place(&self, line: usize) -> String {
        format!("{}:{line}", self.file)
    }

    /// The relative link from this page to a path below the root of the language.
    pub fn link_to(&self, path: &str) -> String {
        "../".repeat(self.path.matches('/').count()) + path
    }

    /// The words of its first paragraph.
    pub fn description(&self) -> String {
        let is_paragraph = |events: &&[Placed]| events[0].1 == Event::Start(Tag::Paragraph);
        let first = self.markdown().find(is_paragraph);
        plain(first.unwrap_or_default()).trim().to_owned()
    }

    pub fn markdown(&self) -> impl Iterator<Item = &[Placed]> {
        self.blocks.iter().filter_map(|block| match block {
            Block::Markdown(events) => Some(events.as_slice()),
            Block::Timeline { .. } | Block::Quiz { .. } => None,
        })
    }

    pub fn sections(&self) -> impl Iterator<Item = Section<'_>> {
        self.markdown().filter_map(|events| match &events[0].1 {
            Event::Start(Tag::Heading { level, id: Some(id), .. }) => {
                Some(Section { level: *level, id, title: plain(events) })
            }
            _ => None,
        })
    }

    /// The site writes the title itself, and has the live figure in place of the picture below a timeline.
    fn leaves_out(&self, events: &[Placed]) -> bool {
        match events {
            [(_, Event::Start(Tag::Heading { level: HeadingLevel::H1, .. })), ..] => true,
            [(_, Event::Start(Tag::HtmlBlock)), (_, Event::Html(html)), ..] => {
                html.starts_with("<!--")
            }
            [(_, Event::Start(Tag::Paragraph)), (_, Event::Start(Tag::Image { .. })), ..] => {
                matches!(self.blocks.last(), Some(Block::Timeline { .. }))
            }
            _ => false,
        }
    }

    /// Gives a heading the anchor that it has on GitHub.
    fn name_heading(&self, events: &mut [Placed]) {
        let words = plain(events);
        let Event::Start(Tag::Heading { id, .. }) = &mut events[0].1 else { return };

        let plain_anchor = slug(&words);
        let mut anchor = plain_anchor.clone();
        let mut number = 0;
        while self.sections().any(|section| section.id == anchor) {
            number += 1;
            anchor = format!("{plain_anchor}-{number}");
        }
        *id = Some(anchor.into());
    }

    /// Gives a link or a picture its address in the site.
    fn adapt(
        &mut self,
        event: &mut Event<'static>,
        addresses: &Addresses,
        root: &Root,
    ) -> Result<(), Problem> {
        match event {
            Event::Start(Tag::Link { dest_url, .. }) => {
                *dest_url = self.address(dest_url, addresses).into();
            }
            Event::Start(Tag::Image { dest_url, .. }) => {
                let file = linked_file(dest_url, &self.file);
                *dest_url = attachment::picture(&file, root, &mut self.pictures)?.into();
            }
            Event::Html(_) | Event::InlineHtml(_) => {
                return Err(Problem::new(bilingual!(
                    zh: "手册里不能写HTML：请放在反引号里",
                    en: "the manual has no HTML: put this between backticks",
                )));
            }
            _ => {}
        }
        Ok(())
    }

    /// Empty for a file of the repository that the site doesn't have, so that only the link's text stays.
    fn address(&self, to: &str, addresses: &Addresses) -> String {
        if link::target(to) != Target::Relative || to.starts_with('#') {
            return to.to_owned();
        }
        let anchor = to.find('#').map_or("", |start| &to[start..]);
        let path = addresses.get(&linked_file(to, &self.file));
        path.map(|path| self.link_to(path) + anchor).unwrap_or_default()
    }
}

pub fn parse(text: &str) -> Vec<Placed> {
    let line_ends: Vec<_> = text.match_indices('\n').map(|(offset, _)| offset).collect();
    let line_of = |offset| line_ends.partition_point(|end| *end < offset) + 1;
    let events = Parser::new_ext(text, Options::ENABLE_TABLES).into_offset_iter();
    events.map(|(event, range)| (line_of(range.start), event.into_static())).collect()
}

/// The path in the repository that a link in the file `from` leads to.
pub fn linked_file(to: &str, from: &str) -> String {
    let folder = from.rsplit_once('/').map_or("", |(folder, _)| folder);
    link::page(to, folder).unwrap_or_default().trim_end_matches('/').to_owned()
}

/// What this code makes, if it's a timeline, or Markdown with one block of ours.
fn example(events: &[Placed]) -> Option<Block> {
    let (line, Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language)))) = &events[0] else {
        return None;
    };
    if **language == *TIMELINE {
        return Some(Block::Timeline { line: *line, text: plain(events), has_machines: false });
    }
    if &**language != "markdown" {
        return None;
    }

    let [inner] = <[_; 1]>::try_from(code_blocks(&plain(events))).ok()?;
    let line = line + inner.line;
    match inner.fence.language.as_str() {
        TIMELINE => {
            let has_machines = inner.fence.words.iter().any(|word| word.name == "machines");
            Some(Block::Timeline { line, text: inner.text, has_machines })
        }
        QUIZ => Some(Block::Quiz { line, text: inner.text }),
        _ => None,
    }
}
