//! The layout of a figure: as wide as its place, and low enough for a screen.

use super::{Lane, Layout, View, lanes::lanes_of, text_width};
use fencelab::{Run, time::Ms, timeline::ast::Timeline};

/// A place that is narrower has the names of lanes above their lines instead of beside them.
const NARROW: f64 = 560.0;
/// The space beside the axis, for the names of lanes and the switch.
const NAMES: std::ops::RangeInclusive<f64> = 130.0..=160.0;
/// The height of all lanes together, at most. What else belongs to a figure needs the rest of a screen.
const LANES_MAX: f64 = 400.0;
/// The height of a lane, at least: a bar, and some air.
const LANE_MIN: f64 = 34.0;

/// The heights of a picture's parts.
#[derive(Clone, Copy)]
struct Heights {
    /// Of a lane without jobs, at most.
    lane: f64,
    /// Of a bar, at most.
    bar: f64,
    /// Of the space below the lanes.
    foot: f64,
}

/// Its foot has outcomes, and the numbers of the axis.
const FIGURE: Heights = Heights { lane: 66.0, bar: 22.0, foot: 50.0 };
/// Its foot has only the numbers.
const EXERCISE: Heights = Heights { lane: 50.0, bar: 18.0, foot: 28.0 };

impl Layout {
    /// Lays out a figure in a place of this width, with these names of lanes.
    #[must_use]
    pub fn of_figure(
        timeline: &Timeline,
        run: &Run,
        end: Ms,
        width: f64,
        name: impl Fn(Lane) -> String,
    ) -> Self {
        Self::low(FIGURE, timeline, run, end, width, &name)
    }

    /// The same for an exercise, which shares the screen with its goal, controls and result.
    #[must_use]
    pub fn of_exercise(
        timeline: &Timeline,
        run: &Run,
        end: Ms,
        width: f64,
        name: impl Fn(Lane) -> String,
    ) -> Self {
        Self::low(EXERCISE, timeline, run, end, width, &name)
    }

    fn low(
        heights: Heights,
        timeline: &Timeline,
        run: &Run,
        end: Ms,
        width: f64,
        name: &dyn Fn(Lane) -> String,
    ) -> Self {
        let (all, lacks_lanes) = lanes_of(timeline, run);
        let count = u32::try_from(all.len().max(1)).unwrap_or(u32::MAX);
        let each = super::within(LANES_MAX / f64::from(count), LANE_MIN, heights.lane).round();
        let bar = if each < 44.0 { 16.0 } else { heights.bar };
        let is_narrow = width < NARROW;
        let wide = all.iter().map(|lane| text_width(&name(*lane), 12.0)).fold(0.0, f64::max);
        let beside = super::within(wide + 16.0, *NAMES.start(), *NAMES.end());
        let (left, below) =
            if is_narrow { (12.0, bar / 2.0 + 8.0) } else { (beside, (each * 0.46).round()) };
        let (mut lanes, mut names, mut top) = (Vec::new(), Vec::new(), 0.0);
        let mut strips = Vec::new();
        for lane in &all {
            let line = top + each - below;
            lanes.push((*lane, line));
            names.push(if is_narrow { top + 14.0 } else { line + 4.0 });
            let bottom = line + lane.depth(timeline, bar).max(below);
            strips.push(top..bottom);
            top = bottom;
        }
        Self {
            width,
            height: top + heights.foot,
            lanes,
            names,
            strips,
            lacks_lanes,
            bar,
            is_low: true,
            left,
            axis: top,
            end: end.max(Ms(1)),
            cut: None,
            view: View::whole(width),
        }
    }
}
