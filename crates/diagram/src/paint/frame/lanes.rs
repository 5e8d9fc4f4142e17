//! Draws the lanes while nothing happens in them: their names, lines and tanks.

use crate::{
    layout::{Strip, TEXT, names, room::Area, strips::BAR, text_width},
    paint::{
        Canvas, coloured,
        shape::{Shape, group, line, rect, text},
    },
    story::Lane,
    words::words,
};

/// The distance between two lines of a name.
const LINE: f64 = 15.5;

/// What lies behind everything else. In a question, that shows from where on the results are open.
pub fn grounds(canvas: &Canvas) -> Shape {
    let layout = canvas.layout;
    let (left, right) = layout.trimmed(layout.names + 2.0, layout.edge());
    let grounds = layout.strips.iter().map(|strip| match strip.lane {
        Lane::Lock(_) | Lane::Client(_) => line(left, strip.y, right, strip.y).class("fl-line"),
        Lane::Row(..) => {
            let (top, _) = strip.tank();
            let height = strip.y + BAR / 2.0 + 2.0 - top;
            rect(left, top, right - left, height).px("rx", 6.0).class("fl-tank")
        }
    });
    group().with_all(grounds)
}

/// The column of names, which stays in view. It also says when parts of the run aren't drawn.
pub fn names(canvas: &Canvas) -> Shape {
    let layout = canvas.layout;
    let cover = rect(layout.view.left, 0.0, layout.names, layout.height).class("fl-cover");
    group()
        .with_all((layout.view.left > 0.0).then_some(cover))
        .with_all(layout.strips.iter().map(|strip| name(canvas, strip)))
        .with_all(canvas.drawn.is_part.then(|| part_notice(canvas)))
}

fn part_notice(canvas: &Canvas) -> Shape {
    let words = words(canvas.lang).only_a_part;
    let half = text_width(words, TEXT) / 2.0;
    let x = canvas.layout.first_seen() + 4.0;
    let y = canvas.layout.strips.first().map_or(0.0, |strip| strip.bottom) - 8.0;
    canvas.room.take(Area::new(x + half, y, half, 7.0));
    text(x, y + 4.0).class("fl-name fl-part").says(words)
}

fn name(canvas: &Canvas, strip: &Strip) -> Shape {
    let (layout, y) = (canvas.layout, strip.y);
    let name = names::name(canvas.cast, strip.lane, canvas.lang);
    let Lane::Client(client) = strip.lane else {
        return in_column(canvas, &name, y);
    };
    let width = (text_width(&name, TEXT) + 10.0).max(BAR);
    if width > layout.names {
        return coloured(canvas.cast, Some(client)).with(in_column(canvas, &name, y));
    }
    let x = layout.view.left + 2.0;
    coloured(canvas.cast, Some(client))
        .class("fl-badge")
        .with(rect(x, y - BAR / 2.0, width, BAR).px("rx", 6.0))
        .with(text(x + width / 2.0, y + 4.0).class("fl-name").says(name))
}

/// Words in the column of names, around this y.
pub fn in_column(canvas: &Canvas, name: &str, y: f64) -> Shape {
    lines_in_column(canvas, names::wrap(name, canvas.layout.names), y)
}

/// Lines that already fit the column of names, around this y.
pub fn lines_in_column(canvas: &Canvas, lines: Vec<String>, y: f64) -> Shape {
    let height: f64 = lines.iter().skip(1).map(|_| LINE).sum();
    let mut y = (y - height / 2.0).max(10.0) + 4.0;
    let mut shape = group();
    for words in lines {
        shape = shape.with(text(canvas.layout.view.left + 2.0, y).class("fl-name").says(words));
        y += LINE;
    }
    shape
}
