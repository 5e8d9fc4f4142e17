//! Finds the title and the description that a page gives itself.

use super::{Placed, Prose, front_matter, marks, outermost, plain, sentences};
use crate::content::facts;
use fencelab::wording::Lang;
use pulldown_cmark::{Event, HeadingLevel, Tag, TagEnd};
use std::collections::BTreeMap;

/// Takes the page's title out of its events. That's a `#` heading at the very top, or else the front matter's `title`, or
/// else the first `#` heading.
pub fn take(events: &mut Vec<Placed>, prose: &Prose) -> Option<String> {
    let of_front_matter = front_matter::setting(&prose.front_matter, "title");
    let is_title = |part: &[Placed]| {
        matches!(part[0].1, Event::Start(Tag::Heading { level: HeadingLevel::H1, .. }))
    };
    let start: usize = outermost(events).take_while(|part| !is_title(part)).map(<[_]>::len).sum();
    if start > 0 && of_front_matter.is_some() {
        return of_front_matter;
    }
    let Some(length) = outermost(&events[start..]).next().map(<[_]>::len) else {
        return of_front_matter;
    };

    let heading: Vec<Placed> = events.drain(start..start + length).collect();
    let text = words(&heading).unwrap_or_default();
    let title = sentences::without_heading_attributes(&text).trim_end();
    if title.is_empty() { of_front_matter } else { Some(title.to_owned()) }
}

impl Prose {
    /// Its own title, with the facts from these timelines. Only a page that was parsed without a title has one.
    pub fn title(&self, timelines: &BTreeMap<String, String>, lang: Lang) -> Option<String> {
        Some(self.with_facts(self.title.as_ref()?, timelines, lang))
    }

    /// The front matter's `description`, or else the first paragraph that has words.
    pub fn description(&self, timelines: &BTreeMap<String, String>, lang: Lang) -> Option<String> {
        let parts = self.blocks.iter().flat_map(|block| outermost(block.events()));
        let mut paragraphs = parts.filter(|part| part[0].1 == Event::Start(Tag::Paragraph));
        let text = front_matter::setting(&self.front_matter, "description")
            .or_else(|| paragraphs.find_map(words))?;
        Some(self.with_facts(&text, timelines, lang))
    }

    /// The line where a title would go: the first below the front matter.
    pub fn first_line(&self) -> usize {
        self.front_matter.lines().count() + 1
    }

    /// A fact that can't be filled in is left out here, since the check reports it with its line.
    fn with_facts(&self, text: &str, timelines: &BTreeMap<String, String>, lang: Lang) -> String {
        let mut filled = String::new();
        for letter in text.chars() {
            match marks::mark_of(letter).and_then(|mark| self.marks.get(mark)) {
                Some(mark) => filled.extend(facts::told(&mark.asked, timelines, lang).ok()),
                None => filled.push(letter),
            }
        }
        filled
    }
}

/// The words of a heading or a paragraph, without those that describe its pictures. `None` if it has none.
fn words(events: &[Placed]) -> Option<String> {
    let mut outside_pictures = Vec::new();
    let mut depth = 0;
    for placed in events {
        match placed.1 {
            Event::Start(Tag::Image { .. }) => depth += 1,
            Event::End(TagEnd::Image) => depth -= 1,
            _ if depth == 0 => outside_pictures.push(placed.clone()),
            _ => {}
        }
    }
    let text = plain(&outside_pictures).trim().to_owned();
    (!text.is_empty()).then_some(text)
}
