//! Where things are in a sketch. Each moment gets a column of the same width, so that on a phone two steps a second
//! apart stay apart after a pause of a minute.

use super::story::{Bar, Step};
use crate::draw::layout::Lane;
use fencelab::{order, time::Ms};

/// The width of every sketch, which fits a phone. The style sheet scales it.
pub const WIDTH: f64 = 320.0;
/// The space after the last column.
const TAIL: f64 = 22.0;
/// The space above the first lane and below the last.
const MARGIN: f64 = 10.0;

pub struct Grid {
    pub lanes: Vec<Lane>,
    /// The distance between two lanes.
    pub pitch: f64,
    /// The x of the first column.
    pub left: f64,
    /// Each has a time. Steps that go the same way at one time get a column each.
    pub columns: Vec<(Ms, u32)>,
}

impl Grid {
    pub fn new(lanes: Vec<Lane>, pitch: f64, left: f64, steps: &[Step], bars: &[Bar]) -> Self {
        let mut columns: Vec<_> = (0..steps.len()).flat_map(|place| ends(steps, place)).collect();
        let last = columns.iter().map(|(at, _)| *at).max();
        let of_bars = bars.iter().flat_map(|bar| [bar.from, bar.until]);
        columns.extend(of_bars.filter(|at| Some(*at) < last).map(|at| (at, 0)));
        order::unique(&mut columns, |(at, turn)| order::pair(at.0, *turn));
        Self { lanes, pitch, left, columns }
    }

    /// The x of a column. What comes after the last one is at the right edge.
    pub fn x(&self, column: (Ms, u32)) -> f64 {
        let place = self.columns.iter().position(|it| *it >= column);
        let each = (WIDTH - TAIL - self.left) / (count(self.columns.len()) - 1.0).max(1.0);
        place.map_or(WIDTH - 1.0, |place| self.left + each * count(place))
    }

    /// The y of a lane. A row without a lane uses its store's first.
    pub fn y(&self, lane: Lane) -> f64 {
        let own = self.lanes.iter().position(|it| *it == lane);
        let place = own.or_else(|| self.lanes.iter().position(|it| it.place() == lane.place()));
        MARGIN + self.pitch * count(place.unwrap_or(0))
    }

    /// Where the lanes end, and the times begin.
    pub fn bottom(&self) -> f64 {
        2.0 * MARGIN + self.pitch * count(self.lanes.len().saturating_sub(1))
    }
}

/// The columns in which a step begins and ends.
pub fn ends(steps: &[Step], place: usize) -> [(Ms, u32); 2] {
    let Step { from, to, .. } = steps[place];
    let is_up = |lane| matches!(lane, Lane::Lock(_));
    let turn = steps[..place]
        .iter()
        .map(|it| u32::from(it.to.1 == to.1 && is_up(it.to.0) == is_up(to.0)))
        .sum();
    [(from.1, if from.1 == to.1 { turn } else { 0 }), (to.1, turn)]
}

fn count(number: usize) -> f64 {
    f64::from(u32::try_from(number).unwrap_or(u32::MAX))
}
