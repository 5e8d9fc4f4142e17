//! The layout of a diagram: converts times to x and lanes to y. Pure arithmetic, in CSS pixels.

mod figure;
mod lanes;

pub use lanes::{JOB, Lane, lane_of, lane_of_place, lanes_of};

use fencelab::{
    Run,
    sim::{Event, Place},
    time::Ms,
    timeline::ast::Timeline,
};
use std::ops::Range;

/// The margin to the left and right of the time axis.
const MARGIN: f64 = 22.0;
/// The margin to the right of a figure, which has nothing to drag there.
const LITTLE: f64 = 8.0;
/// The height of the time axis.
pub const AXIS: f64 = 78.0;
/// The minimum width of a diagram; in a narrower place, it scrolls.
const WIDTH_MIN: f64 = 280.0;

/// The minimum width per event, in pixels. A diagram that needs more than its place scrolls.
const CROWDED: f64 = 8.0;
/// The maximum number of simultaneous events that count: more width wouldn't separate them.
const AT_ONCE: usize = 16;
/// How far outside the view things are still drawn, in pixels.
const BEYOND: f64 = 120.0;

/// The length after which every dash pattern repeats, in pixels.
const DASHES: f64 = 840.0;

/// The visible part of a diagram.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct View {
    /// The width available on the page.
    pub width: f64,
    /// How far the diagram is scrolled to the right.
    pub left: f64,
    /// The zoom factor that the reader has set.
    pub zoom: f64,
    /// Whether to draw everything, including what is scrolled out of view: for print and files.
    pub all: bool,
}

impl View {
    /// A view that isn't scrolled or zoomed.
    #[must_use]
    pub fn whole(width: f64) -> Self {
        Self { width, left: 0.0, zoom: 1.0, all: false }
    }

    /// The maximum number of events, leases, pauses, messages and values to draw, for each.
    #[must_use]
    pub fn most(&self) -> usize {
        DRAWN_MAX[usize::from(self.all)]
    }
}

/// The layout of one diagram.
#[derive(Clone, PartialEq, Debug)]
pub struct Layout {
    /// The total width.
    pub width: f64,
    /// The total height.
    pub height: f64,
    /// The lanes from top to bottom, each with the y of its line.
    pub lanes: Vec<(Lane, f64)>,
    /// The y of each lane's name.
    pub names: Vec<f64>,
    /// The top and bottom of each lane, with its name and all that it shows.
    pub strips: Vec<Range<f64>>,
    /// Whether some locks, clients or rows have no lane.
    pub lacks_lanes: bool,
    /// The height of leases, pauses and values.
    pub bar: f64,
    /// Whether a client's lane shows its lease as a line, to save height.
    pub is_low: bool,
    /// The x of the beginning of the time axis.
    pub left: f64,
    /// The y of the time axis.
    pub axis: f64,
    /// The end of the time axis.
    pub end: Ms,
    /// Where the diagram ends if drawing the whole axis would be too much.
    pub cut: Option<Ms>,
    /// The visible part.
    pub view: View,
}

/// The maximum number of events, leases, pauses, messages and values to draw, for each: in a scrolling view, and
/// in a diagram that is drawn whole.
const DRAWN_MAX: [usize; 2] = [600, 2_000];

/// The length of the axis of an empty timeline.
const EMPTY: Ms = Ms(30_000);

impl Layout {
    /// Lays out a diagram whose axis ends at `end`. Locks are on top and stores at the bottom, so that requests for
    /// a lock go up and writes go down.
    #[must_use]
    pub fn new(timeline: &Timeline, run: &Run, view: View, end: Ms) -> Self {
        let (all, lacks_lanes) = lanes_of(timeline, run);
        let (mut lanes, mut names, mut top) = (Vec::new(), Vec::new(), 0.0);
        let (mut strips, bar) = (Vec::new(), 18.0);
        for lane in all {
            let bottom = top + lane.height().max(lane.line() + lane.depth(timeline, bar));
            lanes.push((lane, top + lane.line()));
            names.push(top + 17.0);
            strips.push(top..bottom);
            top = bottom;
        }
        let width = width(run, view);
        // An empty timeline gets some time to add events in.
        let end = if run.events.is_empty() { EMPTY } else { end };
        let (height, axis, end) = (top + AXIS, top + 14.0, end.max(Ms(1)));
        let cut = run.events.get(view.most()).filter(|_| view.all).map(|event| event.at);
        let (is_low, left) = (false, MARGIN);
        Self {
            width,
            height,
            lanes,
            names,
            strips,
            lacks_lanes,
            bar,
            is_low,
            left,
            axis,
            end,
            cut,
            view,
        }
    }

    /// The same layout, with the width that another run would have.
    #[must_use]
    pub fn as_wide_as(self, run: &Run) -> Self {
        Self { width: width(run, self.view), ..self }
    }

    /// The x of a time. What never ends runs out of the diagram.
    #[must_use]
    pub fn x(&self, at: Ms) -> f64 {
        if at == Ms::FOREVER {
            return self.width + MARGIN;
        }
        self.left + f64::from(at.0) / f64::from(self.end.0) * self.length_of_axis()
    }

    fn length_of_axis(&self) -> f64 {
        self.width - self.left - if self.is_low { LITTLE } else { MARGIN }
    }

    /// The right end of the diagram.
    #[must_use]
    pub fn right(&self) -> f64 {
        let place = self.view.width.max(WIDTH_MIN);
        self.cut.map_or(self.width, |cut| (self.x(cut) + MARGIN).max(place).min(self.width))
    }

    /// Whether something between these two x is in view, or close to it.
    #[must_use]
    pub fn is_seen(&self, from: f64, to: f64) -> bool {
        let View { left, width, all, .. } = self.view;
        match all {
            true => from <= self.right(),
            false => from <= left + width.max(WIDTH_MIN) + BEYOND && to >= left - BEYOND,
        }
    }

    /// Shortens a shape between these two x to roughly its visible part: browsers take long to draw dashes for
    /// 100,000 pixels. The visible dashes stay where they are.
    #[must_use]
    pub fn trimmed(&self, from: f64, to: f64) -> (f64, f64) {
        let View { left, width, all, .. } = self.view;
        let (left, right) = match all {
            true => (0.0, self.right()),
            false => (left - BEYOND, left + width.max(WIDTH_MIN) + BEYOND),
        };
        let hidden = ((left - from) / DASHES).floor().max(0.0);
        (from + hidden * DASHES, to.min(right + BEYOND))
    }

    /// The same for a slanted line from one point to another, later one.
    #[must_use]
    pub fn trimmed_line(&self, [x1, y1, x2, y2]: [f64; 4]) -> [f64; 4] {
        let (from, to) = self.trimmed(x1, x2);
        let y = |x: f64| y1 + (y2 - y1) * (x - x1) / (x2 - x1);
        let (above, below) =
            (if from > x1 { y(from) } else { y1 }, if to < x2 { y(to) } else { y2 });
        [from, above, to, below]
    }

    /// Whether this time is in view, or close to it.
    #[must_use]
    pub fn is_near(&self, at: Ms) -> bool {
        let x = self.x(at);
        self.is_seen(x, x)
    }

    /// Whether the diagram is wider than its place.
    #[must_use]
    pub fn scrolls(&self) -> bool {
        self.width > self.view.width.max(WIDTH_MIN) + 0.5
    }

    /// The time at this x, in milliseconds; it may lie outside the diagram.
    #[must_use]
    pub fn time(&self, x: f64) -> i64 {
        let ms = (x - self.left) / self.length_of_axis() * f64::from(self.end.0);
        rounded(ms)
    }

    /// Converts pixels to a duration.
    #[must_use]
    pub fn length(&self, pixels: f64) -> Ms {
        let ms = self.time(self.left + pixels);
        Ms(u32::try_from(ms).unwrap_or(0))
    }

    /// The lane at this y, if any.
    #[must_use]
    pub fn lane_at(&self, y: f64) -> Option<Lane> {
        let mut lanes = self.lanes.iter().zip(&self.strips);
        lanes.find(|(_, strip)| strip.contains(&y)).map(|((lane, _), _)| *lane)
    }

    /// The y of a lane's line. A row without a lane uses that of its store's first row; any other lane that isn't
    /// drawn uses the axis.
    #[must_use]
    pub fn y(&self, lane: Lane) -> f64 {
        self.find(lane).unwrap_or(self.axis)
    }

    /// The same, or `None` if the lane isn't drawn.
    #[must_use]
    pub fn find(&self, lane: Lane) -> Option<f64> {
        let y = |is_it: &dyn Fn(Lane) -> bool| {
            self.lanes.iter().find(|(it, _)| is_it(*it)).map(|(_, y)| *y)
        };
        let same_store =
            |it| matches!((it, lane), (Lane::Row(it, _), Lane::Row(store, _)) if it == store);
        y(&|it| it == lane).or_else(|| y(&same_store))
    }

    /// The y of an event.
    #[must_use]
    pub fn event_y(&self, event: &Event) -> f64 {
        self.y(lane_of(&event.kind))
    }

    /// The y of a place; a store uses its first row.
    #[must_use]
    pub fn place_y(&self, place: Place) -> f64 {
        self.y(lane_of_place(place))
    }

    /// The times to number on the axis: round ones in view, at least `spacing` pixels apart.
    #[must_use]
    pub fn ticks(&self, spacing: f64) -> Vec<Ms> {
        let step = self.round_step(spacing);
        let ticks = (0..=self.end.0 / step).map(|n| Ms(n * step));
        ticks.filter(|tick| self.is_near(*tick)).collect()
    }

    /// The shortest round duration that is at least this many pixels wide.
    #[must_use]
    pub fn round_step(&self, pixels: f64) -> u32 {
        const STEPS: [u32; 17] = [
            10, 50, 100, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 30_000, 60_000, 300_000,
            600_000, 1_800_000, 3_600_000, 14_400_000, 28_800_000,
        ];
        let least = self.length(pixels).0.max(1);
        STEPS.into_iter().find(|step| *step >= least).unwrap_or(28_800_000)
    }
}

/// The total width of a run's diagram.
fn width(run: &Run, view: View) -> f64 {
    let place = view.width.max(WIDTH_MIN);
    (place * (least_zoom(run, place) * view.zoom).max(1.0)).round()
}

/// How many times wider than its place a diagram must be to keep its events apart.
fn least_zoom(run: &Run, width: f64) -> f64 {
    let moments = run.events.chunk_by(|one, next| one.at == next.at);
    let events: usize = moments.map(|events| events.len().min(AT_ONCE)).sum();
    let events = u32::try_from(events).unwrap_or(u32::MAX);
    (f64::from(events) * CROWDED / width).max(1.0)
}

/// Estimates the width of a text: a Chinese character is as wide as it is high, a Latin one two thirds of that
/// (bold, in a wide font). Punctuation that both scripts share may come from either font.
#[must_use]
pub fn text_width(text: &str, size: f64) -> f64 {
    let is_wide = |c: char| u32::from(c) >= 0x2E80 || matches!(c, '“' | '”' | '·');
    let ems: f64 = text.chars().map(|c| if is_wide(c) { 1.0 } else { 0.66 }).sum();
    ems * size
}

/// Rounds to the nearest integer; NaN becomes zero.
#[expect(clippy::cast_possible_truncation, reason = "clamped to what an i64 holds exactly")]
pub(crate) fn rounded(value: f64) -> i64 {
    within(value, -1e12, 1e12).round() as i64
}

/// Converts to the nearest valid time.
pub(crate) fn whole(ms: i64) -> Ms {
    Ms(u32::try_from(ms.clamp(0, i64::from(Ms::MAX.0))).unwrap_or(0))
}

/// Like `f64::clamp`, whose panic message would add the formatting of floats to each module: 7 KB after brotli.
pub fn within(value: f64, least: f64, most: f64) -> f64 {
    if value < least {
        least
    } else if value > most {
        most
    } else {
        value
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab::{
        ids::{ClientId, LockId, RowId, StoreId},
        timeline::parse,
    };

    fn seed(width: f64) -> Layout {
        let parsed = parse(include_str!("../../../../tests/timelines/ok/seed.tl"));
        let run = fencelab::run(&parsed.timeline);
        Layout::new(&parsed.timeline, &run, View::whole(width), Ms(31_000))
    }

    #[test]
    fn time_and_place_are_each_others_inverse() {
        let layout = seed(720.0);
        for ms in [0, 1_000, 9_999, 31_000] {
            assert_eq!(layout.time(layout.x(Ms(ms))), i64::from(ms));
        }
        assert!(layout.time(0.0) < 0, "the margin lies before the beginning");
    }

    #[test]
    fn lanes_go_from_the_lock_over_the_clients_to_the_store() {
        let lanes: Vec<Lane> = seed(720.0).lanes.iter().map(|(lane, _)| *lane).collect();
        assert_eq!(
            lanes,
            [
                Lane::Lock(LockId(0)),
                Lane::Client(ClientId(0)),
                Lane::Client(ClientId(1)),
                Lane::Row(StoreId(0), RowId(0)),
            ]
        );
    }

    #[test]
    fn numbers_on_the_axis_never_collide() {
        for width in [280.0, 390.0, 720.0, 1_200.0] {
            let layout = seed(width);
            let ticks = layout.ticks(52.0);
            assert!(ticks.len() >= 3, "{width}: {ticks:?}");
            let xs: Vec<f64> = ticks.iter().map(|tick| layout.x(*tick)).collect();
            assert!(xs.windows(2).all(|pair| pair[1] - pair[0] >= 51.9), "{width}: {ticks:?}");
        }
    }

    #[test]
    fn a_crowded_picture_is_wider_than_its_place_and_only_what_is_near_is_seen() {
        let lines: String = (0..500).map(|n| format!("{n}s A acquire\n")).collect();
        let parsed = parse(&format!("lock L lease 500ms\n{lines}"));
        let run = fencelab::run(&parsed.timeline);
        let view = View { left: 2_000.0, ..View::whole(720.0) };
        let layout = Layout::new(&parsed.timeline, &run, view, run.end);
        assert!(layout.scrolls() && layout.width > 5_000.0, "{}", layout.width);
        assert!(!layout.is_near(Ms::ZERO) && !layout.is_near(run.end));
        assert!(layout.ticks(52.0).len() < 25, "numbers out of view are not drawn");
        assert!(!seed(720.0).scrolls() && seed(720.0).is_near(Ms(31_000)));
    }

    #[test]
    fn a_picture_is_no_wider_for_what_happens_at_one_moment() {
        let parsed = parse(&format!("lock L\n{}", "0s L restore\n0s A acquire\n".repeat(500)));
        let run = fencelab::run(&parsed.timeline);
        assert!(run.events.len() > 1_000);
        assert!(!Layout::new(&parsed.timeline, &run, View::whole(720.0), run.end).scrolls());
    }

    #[test]
    fn of_a_shape_that_goes_on_beyond_the_view_little_more_is_drawn_than_is_seen() {
        let text = "lock L lease 24h\n0s A acquire\n";
        let parsed = parse(text);
        let run = fencelab::run(&parsed.timeline);
        let view = View { left: 50_000.0, zoom: 200.0, ..View::whole(720.0) };
        let layout = Layout::new(&parsed.timeline, &run, view, run.end);
        let (from, to) = layout.trimmed(22.0, 140_000.0);
        assert!(from < 49_880.0 && 50_840.0 < to && to - from < 2_000.0, "{from} to {to}");
        assert_eq!((from - 22.0) % 7.0, 0.0, "the dashes do not move when it is scrolled");
        assert_eq!(layout.trimmed(50_100.0, 50_200.0), (50_100.0, 50_200.0));
        let [x1, y1, x2, y2] = layout.trimmed_line([0.0, 0.0, 100_000.0, 100.0]);
        assert!((y1 - x1 / 1_000.0).abs() < 0.01 && (y2 - x2 / 1_000.0).abs() < 0.01);
    }

    #[test]
    fn a_place_in_the_picture_is_in_the_lane_that_is_drawn_there() {
        let layout = seed(720.0);
        for (lane, y) in &layout.lanes {
            assert_eq!(layout.lane_at(*y), Some(*lane));
        }
        assert_eq!(layout.lane_at(layout.axis + 20.0), None);
        assert_eq!(layout.lane_at(-1.0), None);
    }

    #[test]
    fn a_lane_holds_its_name_and_its_jobs() {
        let timeline = parse("lock L\nA acquire\nA work 5s\nB acquire\n").timeline;
        let run = fencelab::run(&timeline);
        let figure = |width| Layout::of_figure(&timeline, &run, run.end, width, |_| String::new());
        let editor = Layout::new(&timeline, &run, View::whole(720.0), run.end);
        for layout in [figure(360.0), figure(900.0), editor] {
            for ((lane, _), name) in layout.lanes.iter().zip(&layout.names) {
                assert_eq!(layout.lane_at(name - 12.0), Some(*lane));
            }
            let worker = Lane::Client(ClientId(0));
            let below_job = layout.y(worker) + layout.bar / 2.0 + JOB + 6.0;
            assert_eq!(layout.lane_at(below_job), Some(worker));
        }
    }

    #[test]
    fn a_chinese_character_is_wider_than_a_latin_one() {
        assert!(text_width("暂停", 10.0) > text_width("ab", 10.0));
        assert!(text_width("“", 10.0) > text_width("'", 10.0), "a Chinese font may draw it");
    }
}
