//! Pairs the starts and ends of HTML elements and callouts, so that they nest with the Markdown around them.
//!
//! A page is cut into parts at its headings and directives. Every element ends within its part, whatever was typed.

use super::{Placed, Prose, blocks, slips};
use pulldown_cmark::{Event, HeadingLevel, Tag, TagEnd};

/// The name of a callout's element. No tag has it.
pub const CALLOUT: &str = ":::";

pub enum Piece {
    Event(Event<'static>),
    Open(Element),
    /// The end of the innermost element with this name.
    Close(String),
}

/// A piece, and its line in the file.
pub type PlacedPiece = (usize, Piece);

impl From<Event<'static>> for Piece {
    fn from(event: Event<'static>) -> Self {
        Self::Event(event)
    }
}

#[derive(Clone, Default)]
pub struct Element {
    pub name: String,
    pub start: Vec<Event<'static>>,
    pub end: Vec<Event<'static>>,
    /// Whether a missing end gets a warning.
    pub needs_end: bool,
    /// Whether what's in it is left out.
    pub is_hidden: bool,
}

impl Element {
    /// `HtmlBlock` writes nothing. It keeps the element in one piece for whoever counts starts and ends.
    fn new(name: &str, start: Event<'static>, end: Event<'static>) -> Self {
        Self {
            name: name.to_owned(),
            start: vec![Event::Start(Tag::HtmlBlock), start],
            end: vec![end, Event::End(TagEnd::HtmlBlock)],
            needs_end: true,
            is_hidden: false,
        }
    }

    pub fn block(name: &str, start: String, end: String) -> Self {
        Self::new(name, Event::Html(start.into()), Event::Html(end.into()))
    }

    pub fn inline(name: &str, start: String, end: String) -> Self {
        Self::new(name, Event::InlineHtml(start.into()), Event::InlineHtml(end.into()))
    }
}

struct OpenElement<'a> {
    element: &'a Element,
    line: usize,
    /// How many of Markdown's own elements are around it.
    depth: usize,
    /// How many events came before it.
    position: usize,
    /// Whether its end has been read. It still has to wait for what began inside it.
    has_ended: bool,
}

/// The events of these pieces, with an end for each start.
pub fn balanced(pieces: &[PlacedPiece], prose: &mut Prose) -> Vec<Placed> {
    let mut nest = Nest { events: Vec::new(), open: Vec::new(), depth: 0, prose };
    for (at, (line, piece)) in pieces.iter().enumerate() {
        match piece {
            Piece::Open(element) => nest.start(element, *line),
            Piece::Close(name) => nest.end(name, *line),
            Piece::Event(event) => {
                nest.end_before(&pieces[at..], *line);
                nest.push(event, *line);
            }
        }
        nest.close_while(*line, |open| open.has_ended);
    }
    nest.close_while(pieces.last().map_or(0, |(line, _)| *line), |_| true);
    nest.events
}

struct Nest<'a> {
    events: Vec<Placed>,
    open: Vec<OpenElement<'a>>,
    /// How many of Markdown's own elements are open.
    depth: usize,
    prose: &'a mut Prose,
}

impl<'a> Nest<'a> {
    fn start(&mut self, element: &'a Element, line: usize) {
        let position = self.events.len();
        self.open.push(OpenElement {
            element,
            line,
            depth: self.depth,
            position,
            has_ended: false,
        });
        self.events.extend(element.start.iter().map(|event| (line, event.clone())));
    }

    fn end(&mut self, name: &str, line: usize) {
        let is_its = |open: &OpenElement<'_>| open.element.name == name && !open.has_ended;
        let Some(at) = self.open.iter().rposition(is_its) else {
            // A callout that was ended early has its warning already.
            if name.starts_with(char::is_alphabetic) {
                self.prose.report(line, slips::stray_end(name));
            }
            return;
        };
        self.open[at].has_ended = true;
        let position = self.open[at].position;
        self.close_while(line, |open| open.position > position);
    }

    /// Ends the elements that can't contain the event that these pieces begin with.
    fn end_before(&mut self, rest: &[PlacedPiece], line: usize) {
        match rest {
            [(_, Piece::Event(Event::End(_))), ..] => self.close_while(line, |_| true),
            [(_, Piece::Event(Event::Start(Tag::Heading { level, .. }))), ..]
                if *level <= HeadingLevel::H2 =>
            {
                self.close_while(line, |open| !ends_in(&open.element.name, rest));
            }
            [
                (_, Piece::Event(Event::Start(Tag::Paragraph))),
                (_, Piece::Event(Event::Text(text))),
                ..,
            ] if blocks::directive_mark(text, self.prose).is_some() => {
                self.close_while(line, |_| true);
            }
            _ => {}
        }
    }

    fn push(&mut self, event: &Event<'static>, line: usize) {
        match event {
            Event::Start(_) => self.depth += 1,
            Event::End(_) => self.depth -= 1,
            _ => {}
        }
        let is_empty_paragraph = matches!(
            (self.events.last(), event),
            (Some((_, Event::Start(Tag::Paragraph))), Event::End(TagEnd::Paragraph))
        );
        if is_empty_paragraph {
            self.events.pop();
        } else {
            self.events.push((line, event.clone()));
        }
    }

    /// Closes elements from the inside out, as far as the innermost of Markdown's own.
    fn close_while(&mut self, line: usize, is_over: impl Fn(&OpenElement<'_>) -> bool) {
        let depth = self.depth;
        while let Some(open) = self.open.pop_if(|open| open.depth == depth && is_over(open)) {
            if open.element.needs_end && !open.has_ended {
                self.prose.report(open.line, slips::missing_end(&open.element.name, line));
            }
            if open.element.is_hidden {
                self.events.truncate(open.position);
            } else {
                self.events.extend(open.element.end.iter().map(|event| (line, event.clone())));
            }
        }
    }
}

/// Whether these pieces have the end of an element that began before them.
fn ends_in(name: &str, pieces: &[PlacedPiece]) -> bool {
    let mut inner = 0;
    for (_, piece) in pieces {
        match piece {
            Piece::Open(element) if element.name == name && element.needs_end => inner += 1,
            Piece::Close(closed) if closed == name && inner == 0 => return true,
            Piece::Close(closed) if closed == name => inner -= 1,
            _ => {}
        }
    }
    false
}
