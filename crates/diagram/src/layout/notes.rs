//! Makes room for the author's own words: a heading above the lanes, and each note above the lane of its line. That
//! goes by the text alone, so that lanes hold still during a drag.

use super::wrap::wrap;
use crate::story::{Captions, Lane};
use fencelab::{
    ids::{ClientId, LockId, StoreId},
    printable::visible,
    sim::Place,
    timeline::{
        Parsed,
        ast::{Statement, Timeline},
    },
};

/// The distance between two lines of a note.
pub const NOTE_LINE: f64 = 15.0;
/// The same in a heading.
pub const HEADING_LINE: f64 = 19.0;
/// A title's letters are this many times as wide as others.
const TITLE_SCALE: f64 = 1.2;
/// The gap above and below the notes of a lane.
const GAP: f64 = 5.0;
/// The gap between the words of a note and the top or bottom of its box.
pub const PADDING: f64 = 2.0;
/// The height of the tip with which a box points at its event.
const POINTER: f64 = 5.0;
/// A phone has room for this. Wider screens get no more, so that a figure is as high as its poster everywhere.
const WIDTH_MAX: f64 = 296.0;
const LINES_MAX: usize = 6;
/// The room for a step's number, in front of its caption.
pub const NUMBER_WIDTH: f64 = 24.0;
/// A heading's regular letters are this many times as wide as others.
const CAPTION_SCALE: f64 = 1.1;
/// Each of this many notes of a lane has a row of its own. Further ones share those rows.
const ROWS_MAX: usize = 8;

/// A note, broken into lines.
#[derive(Clone, PartialEq, Debug)]
pub struct NoteBox {
    /// The line of the text that it's on, from 0.
    pub line: u32,
    /// The lane above which it stands.
    pub lane: Lane,
    /// Its lines of words.
    pub words: Vec<String>,
    /// How far its first line is below the top of that lane's notes.
    pub offset: f64,
}

/// A line above the lanes.
#[derive(Clone, PartialEq, Debug)]
pub struct HeadingLine {
    /// What it says.
    pub words: String,
    /// What it's a part of.
    pub part: HeadingPart,
}

/// What a line above the lanes belongs to.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum HeadingPart {
    /// The text's `title`.
    Title,
    /// The text's `ask`.
    Question,
    /// A caption. Its first line has the number of its step.
    Caption(Option<u32>),
}

/// The title and the question, in lines of this width.
pub(super) fn heading(parsed: &Parsed, width: f64) -> Vec<HeadingLine> {
    let figure = parsed.figure();
    let mut lines = Vec::new();
    for (text, part) in [(&figure.title, HeadingPart::Title), (&figure.ask, HeadingPart::Question)]
    {
        let width = if part == HeadingPart::Title { width / TITLE_SCALE } else { width };
        let wrapped = wrap(&visible(text.as_deref().unwrap_or_default()), width, LINES_MAX);
        lines.extend(wrapped.into_iter().map(|words| HeadingLine { words, part }));
    }
    lines
}

/// The numbered list of the captions, in lines of this width.
pub(super) fn caption_list(captions: &Captions, width: f64) -> Vec<HeadingLine> {
    let width = (width - NUMBER_WIDTH) / CAPTION_SCALE;
    let mut lines = Vec::new();
    for (number, text) in (1..).zip(&captions.texts) {
        for (place, words) in wrap(text, width, usize::MAX).into_iter().enumerate() {
            let part = HeadingPart::Caption((place == 0).then_some(number));
            lines.push(HeadingLine { words, part });
        }
    }
    lines
}

/// All notes that have a lane, in lines of this width.
pub(super) fn boxes(parsed: &Parsed, lanes: &[Lane], width: f64) -> Vec<NoteBox> {
    let mut all = Vec::new();
    for note in &parsed.figure().notes {
        let place = place_of_line(parsed, note.line);
        let own = lanes.iter().find(|lane| Some(lane.place()) == place);
        let Some(&lane) = own.or(lanes.last()) else { continue };
        let words = wrap(&visible(&note.text), width.min(WIDTH_MAX), LINES_MAX);
        all.push(NoteBox { line: note.line, lane, words, offset: 0.0 });
    }
    for lane in lanes {
        let mut own: Vec<_> = all.iter_mut().filter(|note| note.lane == *lane).collect();
        let mut offset = GAP;
        for row in 0..ROWS_MAX {
            let mut height: f64 = 0.0;
            for note in own.iter_mut().skip(row).step_by(ROWS_MAX) {
                note.offset = offset;
                height = height.max(note.height() + POINTER + 1.0);
            }
            offset += height;
        }
    }
    all
}

impl NoteBox {
    /// The height of its box.
    #[must_use]
    pub fn height(&self) -> f64 {
        self.words.iter().map(|_| NOTE_LINE).sum::<f64>() + 2.0 * PADDING
    }
}

/// The room that the notes of a lane need.
#[must_use]
pub fn height(notes: &[NoteBox], lane: Lane) -> f64 {
    let own = notes.iter().filter(|note| note.lane == lane);
    own.map(|note| note.offset + note.height() + GAP).fold(0.0, f64::max)
}

/// The client, lock or store that a line is about, if it's about one.
fn place_of_line(parsed: &Parsed, number: u32) -> Option<Place> {
    let Timeline { lines, locks, stores, cast, .. } = &parsed.timeline;
    if let Ok(place) = lines.binary_search_by_key(&number, |line| line.number) {
        return Some(match lines[place].statement {
            Statement::LockFault(lock, ..) => Place::Lock(lock),
            Statement::StoreFault(store, _) => Place::Store(store),
            Statement::LeaseExpires(_) => Place::Lock(LockId(0)),
            ref statement => Place::Client(statement.subject()?),
        });
    }
    let lock = (0..).zip(locks).find(|(_, spec)| spec.line == number);
    let store = (0..).zip(stores).find(|(_, spec)| spec.line == number);
    let typed = parsed.whole_line(number).of(parsed.text());
    let (_, rest) = typed.trim_start().split_once(' ')?;
    let name = rest.trim_start().trim_start_matches('"');
    let clients = (0..).zip(&cast.clients).filter(|(_, client)| name.starts_with(*client));
    let client = clients.max_by_key(|(_, client)| client.len());
    (lock.map(|(id, _)| Place::Lock(LockId(id))))
        .or(store.map(|(id, _)| Place::Store(StoreId(id))))
        .or(client.map(|(id, _)| Place::Client(ClientId(id))))
}
