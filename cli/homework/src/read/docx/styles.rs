//! How far a Word document's paragraph styles indent their lines.

use super::attributes::{attribute, length};
use crate::read::layout::TWIPS_PER_SPACE;
use quick_xml::{
    Reader,
    events::{BytesStart, Event},
};
use std::collections::BTreeMap;

/// Styles could be based on each other in a circle.
const ANCESTORS_MAX: usize = 20;

/// In twips. What's `None` is inherited.
#[derive(Clone, Copy, Default)]
pub struct Indent {
    left: Option<usize>,
    /// Added to `left`. Negative for a hanging indent.
    first_line: Option<isize>,
}

impl Indent {
    /// Reads an `ind` element.
    pub fn of(element: &BytesStart) -> Self {
        let ahead = twips(element, "firstLine").map(|twips| twips as isize);
        let hanging = twips(element, "hanging").map(|twips| -(twips as isize));
        Self {
            left: twips(element, "left").max(twips(element, "start")),
            first_line: ahead.into_iter().chain(hanging).reduce(isize::saturating_add),
        }
    }

    pub fn or(self, inherited: Self) -> Self {
        Self {
            left: self.left.or(inherited.left),
            first_line: self.first_line.or(inherited.first_line),
        }
    }

    pub fn of_first_line(self) -> usize {
        self.of_other_lines().saturating_add_signed(self.first_line.unwrap_or(0))
    }

    pub fn of_other_lines(self) -> usize {
        self.left.unwrap_or(0)
    }
}

/// Chinese Word may give an indent only in hundredths of a character.
fn twips(element: &BytesStart, name: &str) -> Option<usize> {
    let hundredths = length(element, &format!("{name}Chars"));
    length(element, name).or(hundredths.map(|hundredths| hundredths * TWIPS_PER_SPACE / 100))
}

#[derive(Default)]
struct Style {
    parent: Option<String>,
    indent: Indent,
    has_list_or_tab_stops: bool,
}

/// By their ids.
#[derive(Default)]
pub struct Styles(BTreeMap<String, Style>);

impl Styles {
    pub fn parse(xml: &str) -> Option<Self> {
        let mut reader = Reader::from_str(xml);
        let mut styles: Vec<(String, Style)> = Vec::new();
        loop {
            let element = match reader.read_event().ok()? {
                Event::Start(element) | Event::Empty(element) => element,
                Event::Eof => return Some(Self(styles.into_iter().collect())),
                _ => continue,
            };
            match (element.local_name().as_ref(), styles.last_mut()) {
                ("style", _) => styles.push((attribute(&element, "styleId")?, Style::default())),
                ("basedOn", Some((_, style))) => style.parent = attribute(&element, "val"),
                ("ind", Some((_, style))) => style.indent = Indent::of(&element).or(style.indent),
                ("numPr" | "tabs", Some((_, style))) => style.has_list_or_tab_stops = true,
                _ => {}
            }
        }
    }

    /// `None` if we can't measure it.
    pub fn indent(&self, id: &str) -> Option<Indent> {
        let mut indent = Indent::default();
        let mut style = self.0.get(id)?;
        for _ in 0..ANCESTORS_MAX {
            if style.has_list_or_tab_stops {
                return None;
            }
            indent = indent.or(style.indent);
            let Some(parent) = &style.parent else { return Some(indent) };
            style = self.0.get(parent)?;
        }
        None
    }
}
