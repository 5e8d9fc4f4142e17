//! Tracks the areas in use in a diagram, so that labels overlap neither each other nor drag handles.

use super::rounded;
use std::{cell::RefCell, collections::HashMap};

/// A box, given by its centre and half its size.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Area {
    /// The x of the centre.
    pub x: f64,
    /// The y of the centre.
    pub y: f64,
    /// Half the width.
    pub across: f64,
    /// Half the height.
    pub along: f64,
}

impl Area {
    /// A box with this centre and half size.
    #[must_use]
    pub fn new(x: f64, y: f64, across: f64, along: f64) -> Self {
        Self { x, y, across, along }
    }

    /// A square box.
    #[must_use]
    pub fn around(x: f64, y: f64, reach: f64) -> Self {
        Self::new(x, y, reach, reach)
    }

    /// Small boxes that cover the line between two points.
    pub fn along_line((x1, y1): (f64, f64), (x2, y2): (f64, f64)) -> impl Iterator<Item = Self> {
        const PIECES: u8 = 12;
        let (across, along) = ((x2 - x1) / f64::from(PIECES), (y2 - y1) / f64::from(PIECES));
        (0..PIECES).map(move |piece| {
            let middle = f64::from(piece) + 0.5;
            let (x, y) = (x1 + across * middle, y1 + along * middle);
            Self::new(x, y, across.abs() / 2.0 + 1.0, along.abs() / 2.0)
        })
    }

    fn meets(&self, other: &Self) -> bool {
        (self.x - other.x).abs() < self.across + other.across
            && (self.y - other.y).abs() < self.along + other.along
    }
}

/// The size of a grid cell, in pixels.
const CELL: f64 = 64.0;
/// A cell with this many boxes counts as full: no text in it would be readable.
const FULL: usize = 32;
/// A text that collides with this many boxes is not drawn.
const TRIES_MAX: usize = 64;

/// The areas in use. It fills up during drawing, most important parts first.
///
/// A grid stores each box in the cells that it touches, so that a box is compared only with those nearby. Comparing
/// it with all others would take a minute for 10,000 events.
#[derive(Default, Debug)]
pub struct Room(RefCell<HashMap<(i64, i64), Vec<Area>>>);

/// The cells that a box touches. The centre of cell `n` is at `n * CELL`.
fn cells(area: &Area) -> impl Iterator<Item = (i64, i64)> + use<> {
    let cell = |pixels: f64| rounded(pixels / CELL);
    let Area { x, y, across, along } = *area;
    let rows = cell(y - along)..=cell(y + along);
    (cell(x - across)..=cell(x + across)).flat_map(move |x| rows.clone().map(move |y| (x, y)))
}

impl Room {
    /// Marks this area as used.
    pub fn take(&self, area: Area) {
        let mut taken = self.0.borrow_mut();
        for cell in cells(&area) {
            let there = taken.entry(cell).or_default();
            if there.len() < FULL && !there.contains(&area) {
                there.push(area);
            }
        }
    }

    /// A used area that this box overlaps, if any.
    #[must_use]
    pub fn blocker(&self, area: &Area) -> Option<Area> {
        let taken = self.0.borrow();
        cells(area).find_map(|cell| {
            let there = taken.get(&cell)?;
            let found = there.iter().find(|it| it.meets(area)).copied();
            #[expect(clippy::cast_precision_loss, reason = "a cell of a picture is near")]
            let whole = || Area::around(cell.0 as f64 * CELL, cell.1 as f64 * CELL, CELL / 2.0);
            found.or_else(|| (there.len() == FULL).then(whole))
        })
    }

    /// Finds the leftmost free place for a line of text around this y, between two x, and marks it as used.
    #[must_use]
    pub fn fit(&self, from: f64, until: f64, y: f64, width: f64) -> Option<f64> {
        const GAP: f64 = 5.0;
        let mut left = from;
        for _ in 0..TRIES_MAX {
            let area = Area::new(left + width / 2.0, y, width / 2.0, 6.0);
            if left + width > until {
                break;
            }
            match self.blocker(&area) {
                Some(other) => left = other.x + other.across + GAP,
                None => {
                    self.take(Area { across: area.across + GAP, ..area });
                    return Some(left);
                }
            }
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_goes_where_nothing_is_in_its_way() {
        let room = Room::default();
        room.take(Area::around(10.0, 50.0, 8.0));
        room.take(Area::around(80.0, 50.0, 8.0));
        assert_eq!(room.fit(0.0, 200.0, 50.0, 40.0), Some(23.0), "between the two");
        assert_eq!(
            room.fit(0.0, 200.0, 50.0, 40.0),
            Some(93.0),
            "what was written is in the way, too"
        );
        assert_eq!(room.fit(0.0, 135.0, 50.0, 40.0), None, "no room is left");
        assert_eq!(room.fit(0.0, 135.0, 64.0, 40.0), Some(0.0), "below all of it");
    }

    #[test]
    fn boxes_that_only_touch_do_not_meet() {
        let room = Room::default();
        room.take(Area::around(0.0, 0.0, 5.0));
        assert_eq!(room.blocker(&Area::around(9.0, 9.0, 5.0)), Some(Area::around(0.0, 0.0, 5.0)));
        assert_eq!(room.blocker(&Area::around(10.0, 0.0, 5.0)), None);
        assert_eq!(room.blocker(&Area::around(0.0, -10.0, 5.0)), None);
    }
    #[test]
    fn a_box_is_compared_with_few_others_however_many_are_taken() {
        let room = Room::default();
        for n in 0..10_000 {
            room.take(Area::around(f64::from(n) / 200.0, 50.0, 8.0));
        }
        assert!(room.0.borrow().values().all(|cell| cell.len() <= FULL));
        let beside = room.fit(0.0, 200.0, 50.0, 40.0);
        assert!(beside.is_some_and(|left| left > 57.0), "behind the last one: {beside:?}");
    }
}
