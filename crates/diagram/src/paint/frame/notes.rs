//! Draws the author's own words: the heading, and each note with a line to its event.

use crate::{
    layout::{
        TEXT,
        notes::{self, HEADING_LINE, HeadingPart, NOTE_LINE, NUMBER_WIDTH, NoteBox, PADDING},
        room::Area,
        strips::BAR,
        text_width,
    },
    paint::{
        Canvas, coloured,
        shape::{Shape, group, line, path, rect, text},
    },
    story::{Lane, Reveal},
};
use fencelab::time::Ms;

/// The gap between the words of a note and the sides of its box.
const SIDE: f64 = 5.0;
/// How far from the end of its box a note's tip is, if there's room.
const INSET: f64 = 10.0;

/// The title, the question and the list of captions, which stay in view.
pub fn heading(canvas: &Canvas) -> Shape {
    let left = canvas.layout.view.left + 2.0;
    let mut y = -4.0;
    let mut lines = group();
    for heading in &canvas.layout.heading {
        y += HEADING_LINE;
        let (x, class) = match heading.part {
            HeadingPart::Title => (left, "fl-svg-title"),
            HeadingPart::Question => (left, "fl-svg-ask"),
            HeadingPart::Caption(_) => (left + NUMBER_WIDTH, "fl-svg-ask"),
        };
        if let HeadingPart::Caption(Some(number)) = heading.part {
            lines = lines.with(text(left, y).class(class).says(format!("{number}.")));
        }
        lines = lines.with(text(x, y).class(class).says(heading.words.clone()));
    }
    lines
}

/// The lines to the events, which lie behind all else, and the boxes.
pub fn view(canvas: &Canvas) -> [Shape; 2] {
    let (mut leaders, mut words) = (group(), group());
    for note in &canvas.layout.notes {
        if canvas.outdated_from.is_some_and(|line| note.line >= line) {
            continue;
        }
        if let Some([leader, own]) = draw(canvas, note) {
            leaders = leaders.with(leader);
            words = words.with(own);
        }
    }
    [leaders, words]
}

/// When the event of a note happens. A line that a pause holds up has its note where it runs.
fn time(canvas: &Canvas, note: &NoteBox) -> Ms {
    let (timeline, run) = (canvas.story.timeline(), canvas.run);
    let Ok(place) = timeline.lines.binary_search_by_key(&note.line, |line| line.number) else {
        let expects = timeline.expects.iter().map(|expect| expect.number);
        let goals = canvas.story.parsed.timeline.goal_and_allow_lines();
        let is_about_end = expects.chain(goals).any(|line| line == note.line);
        return if is_about_end { canvas.story.story_end() } else { Ms::ZERO };
    };
    let start = run.starts.get(place).copied().unwrap_or_default();
    let later = &run.events[run.events.partition_point(|event| event.at < start)..];
    let mut near = later.iter().take(canvas.layout.view.most());
    near.find(|event| event.line == Some(note.line)).map_or(start, |event| event.at)
}

fn draw(canvas: &Canvas, note: &NoteBox) -> Option<[Shape; 2]> {
    let (layout, at) = (canvas.layout, time(canvas, note));
    let is_told = match canvas.reveal {
        Reveal::All => true,
        Reveal::SoFar(frame) => at <= frame.now,
        Reveal::Before(_) => at < canvas.reveal.known_until(canvas.run),
    };
    let x = layout.x(at).min(layout.edge() - SIDE);
    if !is_told || x < layout.first_seen() || x > layout.last_seen() {
        return None;
    }
    let strip = layout.strip(note.lane)?;
    let top = strip.top - notes::height(&layout.notes, note.lane) + note.offset;
    let left = place(canvas, note, x, top)?;
    let mut y = top + PADDING - 4.0;
    let words = note.words.iter().map(|words| {
        y += NOTE_LINE;
        text(left + SIDE, y).says(words.clone())
    });
    let (client, end) = match note.lane {
        Lane::Client(client) => (Some(client), strip.y),
        Lane::Lock(_) | Lane::Row(..) => (None, strip.y - BAR / 2.0),
    };
    let bottom = top + note.height();
    canvas.room.take(Area::new(x, f64::midpoint(strip.top, end), 1.0, (end - strip.top) / 2.0));
    let leader = coloured(canvas.cast, client).with(line(x, bottom, x, end).class("fl-leader"));
    let own = coloured(canvas.cast, client)
        .class("fl-svg-note")
        .with(rect(left, top, width(note), note.height()).px("rx", 4.0))
        .with(path(x, bottom, "m-4 0l4 5l4 -5z"))
        .with_all(words);
    Some([leader, own])
}

fn width(note: &NoteBox) -> f64 {
    // The estimate is for bold letters. Regular Latin ones are narrower.
    let width = |words: &String| text_width(words, TEXT) * if words.is_ascii() { 0.9 } else { 1.0 };
    note.words.iter().map(width).fold(0.0, f64::max) + 2.0 * SIDE
}

/// The left end of a note's box, which lies over its event. An arrow may have to pass behind it, but no other note.
fn place(canvas: &Canvas, note: &NoteBox, x: f64, top: f64) -> Option<f64> {
    let layout = canvas.layout;
    let (width, half_height) = (width(note), note.height() / 2.0);
    let (least, most) = (layout.view.left + 2.0, layout.edge().min(layout.last_seen()) - width);
    let area = |left: f64| {
        Area::new(left + width / 2.0, top + half_height, width / 2.0, half_height - 1.0)
    };
    let beside =
        [x - INSET, x + INSET - width].into_iter().filter(|left| (least..=most).contains(left));
    let places: Vec<f64> = beside.chain([(x - width / 2.0).min(most).max(least)]).collect();
    let free = places.iter().find(|left| canvas.room.blocker(&area(**left)).is_none());
    let crossed = || places.iter().find(|left| canvas.word_room.blocker(&area(**left)).is_none());
    let Some(&left) = free.or_else(crossed) else {
        canvas.unsaid.set(canvas.unsaid.get() + 1);
        return None;
    };
    canvas.room.take(area(left));
    canvas.word_room.take(area(left));
    Some(left)
}
