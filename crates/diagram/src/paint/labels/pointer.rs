//! A pointer: a hairline from a dot to its label. It passes through no other label.

use crate::{
    layout::room::{Area, Room},
    paint::{
        Canvas,
        shape::{Shape, line},
    },
};

/// The two ends of a pointer.
#[derive(Clone, Copy)]
pub struct Pointer {
    from: (f64, f64),
    to: (f64, f64),
}

impl Pointer {
    /// From a dot to the nearest part of its words.
    pub fn new((x, y): (f64, f64), words: &Area) -> Self {
        let reach = (words.across - 4.0).max(0.0);
        let side = (words.y - y).signum();
        let to = (x.clamp(words.x - reach, words.x + reach), words.y - side * (words.along - 1.0));
        Self { from: (x, y + side * 4.0), to }
    }

    /// Whether it misses all labels that are written so far.
    pub fn is_clear(self, canvas: &Canvas) -> bool {
        let mut pieces = Area::along_line(self.from, self.to);
        pieces.all(|piece| canvas.letter_room.blocker(&piece).is_none())
    }

    /// Marks its way as used.
    pub fn take(self, room: &Room) {
        for piece in Area::along_line(self.from, self.to) {
            room.take(piece);
        }
    }

    pub fn view(self) -> Shape {
        line(self.from.0, self.from.1, self.to.0, self.to.1).class("fl-pointer")
    }
}
