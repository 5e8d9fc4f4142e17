//! The layout of a diagram: converts times to x and lanes to y. Pure arithmetic, in CSS pixels.

mod figure_axis;
pub mod names;
pub mod notes;
pub mod room;
mod skips;
pub mod strips;
#[cfg(test)]
mod tests;
pub(crate) mod wrap;

pub use figure_axis::FigureAxis;
pub use skips::Moment;
pub use strips::Strip;

use crate::story::{Captions, Lane, lane_of, lane_of_place, lanes_of};
use fencelab::{
    Run,
    ids::StoreId,
    sim::{Event, Place},
    time::Ms,
    timeline::{Parsed, spell_time},
};
use notes::{HEADING_LINE, HeadingLine, NoteBox};
use strips::Spacing;

/// The size of text.
pub const TEXT: f64 = 12.0;
/// The margin to the right of the time axis.
const MARGIN: f64 = 22.0;
/// The room after the last moment of an axis without a track, for what it leaves behind.
const TAIL: f64 = 62.0;
/// The room between the names and the beginning of the axis, for half a token.
const INDENT: f64 = 12.0;
/// The height of what's below the lanes of an editor: numbers, the track and the playhead.
const EDITOR_FOOT: f64 = 92.0;
/// The same for a program, which has no times to drag on a track.
const PROGRAM_FOOT: f64 = 50.0;
/// The same for a figure with a track.
const TRACK_FOOT: f64 = 74.0;
/// The same for a figure without one.
const FOOT: f64 = 22.0;
/// Higher lanes move closer together. What else belongs to a figure needs the rest of a screen.
const FIGURE_HEIGHT_MAX: f64 = 450.0;
const EXERCISE_HEIGHT_MAX: f64 = 330.0;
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
    /// The height available to an editor. If its lanes and track need more, the lanes move closer together.
    pub height: f64,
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
        Self { width, height: f64::INFINITY, left: 0.0, zoom: 1.0, all: false }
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
    /// The lanes from top to bottom.
    pub strips: Vec<Strip>,
    /// The title, the question and perhaps the captions. A figure has them outside its diagram.
    pub heading: Vec<HeadingLine>,
    /// The author's notes, in text order.
    pub notes: Vec<NoteBox>,
    /// Whether some locks, clients or rows have no lane.
    pub lacks_lanes: bool,
    /// The width of the column of names.
    pub names: f64,
    /// Whether there's room for a track below the axis.
    pub has_track: bool,
    /// Where the axis may skip time: the moments that it shows. Otherwise none.
    pub moments: Vec<Moment>,
    /// The x of the beginning of the time axis.
    pub left: f64,
    /// The y of the time axis.
    pub axis: f64,
    /// The end of the time axis.
    pub end: Ms,
    /// Where the diagram ends if drawing the whole axis would be too much.
    pub cut: Option<Ms>,
    /// Whether times are said in minutes.
    pub has_minutes: bool,
    /// The visible part.
    pub view: View,
}

/// The time axis of a figure.
#[derive(Clone, PartialEq, Debug)]
pub enum Axis {
    /// It's even up to this time, and has a track to drag on.
    WithTrack(Ms),
    /// It has these times, in order, and may skip some of the time between them.
    Moments(Vec<Ms>),
    /// The same for a question, whose last moment leaves nothing behind.
    OpenEnded(Vec<Ms>),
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
    pub fn new(parsed: &Parsed, run: &Run, view: View, end: Ms) -> Self {
        let text_width = view.width.max(WIDTH_MIN) - 4.0;
        let mut heading = notes::heading(parsed, text_width);
        // On paper and in a file, nobody can step through the captions.
        if view.all {
            heading.extend(notes::caption_list(&Captions::of(parsed, run), text_width));
        }
        let mut layout = Self::stacked(parsed, run, view, Spacing::Wide, heading, None);
        for spacing in [Spacing::Usual, Spacing::Tight] {
            if !view.all && layout.height + TRACK_FOOT > view.height {
                layout = Self::stacked(parsed, run, view, spacing, layout.heading, None);
            }
        }

        layout.width = width(run, view);
        layout.height += EDITOR_FOOT;
        // An empty timeline gets some time to add events in.
        layout.end = if run.events.is_empty() { EMPTY } else { end.max(Ms(1)) };
        layout.cut = run.events.get(view.most()).filter(|_| view.all).map(|event| event.at);
        layout
    }

    /// Lays out a figure: as wide as its place, and low enough for a screen. The `reserved` store has room for water
    /// whatever it checks.
    #[must_use]
    pub fn of_figure(
        parsed: &Parsed,
        run: &Run,
        width: f64,
        axis: &Axis,
        reserved: Option<StoreId>,
    ) -> Self {
        Self::fitted(parsed, run, (width, FIGURE_HEIGHT_MAX), axis, reserved)
    }

    /// The same for an exercise or a level, which shares the screen with its goal, controls and result.
    #[must_use]
    pub fn of_exercise(parsed: &Parsed, run: &Run, width: f64, axis: &Axis) -> Self {
        Self::fitted(parsed, run, (width, EXERCISE_HEIGHT_MAX), axis, None)
    }

    /// Lays out the picture beside the three machines: low, with an even axis, and as wide as its events need.
    #[must_use]
    pub fn of_machines(parsed: &Parsed, run: &Run, view: View, end: Ms) -> Self {
        let layout = Self::stacked(parsed, run, view, Spacing::Tight, Vec::new(), None);
        Self { width: width(run, view), end, ..layout.without_track() }
    }

    fn fitted(
        parsed: &Parsed,
        run: &Run,
        (width, height_max): (f64, f64),
        axis: &Axis,
        reserved: Option<StoreId>,
    ) -> Self {
        let view = View::whole(width);
        let mut layout = Self::stacked(parsed, run, view, Spacing::Usual, Vec::new(), reserved);
        if layout.height > height_max {
            layout = Self::stacked(parsed, run, view, Spacing::Tight, Vec::new(), reserved);
        }
        match axis {
            Axis::WithTrack(end) => {
                layout.height += TRACK_FOOT;
                layout.end = Ms(1).max(*end);
            }
            Axis::Moments(times) | Axis::OpenEnded(times) => {
                let needs_tail = matches!(axis, Axis::Moments(_)) || has_crowded_end(times);
                let tail = if needs_tail { TAIL } else { MARGIN };
                layout.height += FOOT;
                layout.has_track = false;
                layout.end = times.last().map_or(EMPTY, |last| last.plus(Ms(1)));
                layout.moments = skips::place(times, width - layout.left - tail);
            }
        }
        layout
    }

    /// The lanes, with nothing below them.
    fn stacked(
        parsed: &Parsed,
        run: &Run,
        view: View,
        spacing: Spacing,
        heading: Vec<HeadingLine>,
        reserved: Option<StoreId>,
    ) -> Self {
        let timeline = &parsed.timeline;
        let (lanes, lacks_lanes) = lanes_of(timeline, run);
        let names = names::width(&timeline.cast, &lanes, view.width);
        let place = view.width.max(WIDTH_MIN);
        let notes = notes::boxes(parsed, &lanes, place);
        let top = heading.iter().map(|_| HEADING_LINE).sum::<f64>()
            + if heading.is_empty() { 0.0 } else { 6.0 };
        let extras = strips::Extras { top, notes: &notes, reserved };
        let strips = strips::stack(&lanes, timeline, spacing, &extras);
        let axis = strips.last().map_or(0.0, |strip| strip.bottom + strip.fault_room()) + 5.0;
        Self {
            width: view.width,
            height: axis,
            strips,
            heading,
            notes,
            lacks_lanes,
            names,
            has_track: true,
            moments: Vec::new(),
            left: names + INDENT,
            axis,
            end: EMPTY,
            cut: None,
            has_minutes: parsed.figure().has_minutes,
            view,
        }
    }

    /// The same layout, for a picture in which nothing can be dragged or played.
    #[must_use]
    pub fn without_track(self) -> Self {
        Self { has_track: false, height: self.height_without_track(), ..self }
    }

    /// The same layout, for the run of a program, or an explorer's example, in an editor.
    #[must_use]
    pub fn with_playhead_only(self) -> Self {
        Self { has_track: false, height: self.axis + PROGRAM_FOOT, ..self }
    }

    /// The height down to the numbers of the axis.
    #[must_use]
    pub fn height_without_track(&self) -> f64 {
        self.axis + FOOT
    }

    /// A time or a length as the diagram says it. It has minutes if the text has.
    #[must_use]
    pub fn spell(&self, time: Ms) -> String {
        if self.has_minutes { spell_time(time) } else { time.to_string() }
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
        if !self.moments.is_empty() {
            return (self.left + skips::offset(&self.moments, at)).min(self.width + MARGIN);
        }
        self.left + f64::from(at.0) / f64::from(self.end.0) * self.length_of_axis()
    }

    fn length_of_axis(&self) -> f64 {
        self.width - self.left - MARGIN
    }

    /// The right end of the diagram.
    #[must_use]
    pub fn right(&self) -> f64 {
        let place = self.view.width.max(WIDTH_MIN);
        self.cut.map_or(self.width, |cut| (self.x(cut) + MARGIN).max(place).min(self.width))
    }

    /// The x at which lanes and bars end.
    #[must_use]
    pub fn edge(&self) -> f64 {
        self.right() - 2.0
    }

    /// The x from which on nothing is hidden by the names, which stay in view.
    #[must_use]
    pub fn first_seen(&self) -> f64 {
        self.view.left + self.names
    }

    /// The x of the right edge of the view.
    #[must_use]
    pub fn last_seen(&self) -> f64 {
        if self.view.all { self.right() } else { self.view.left + self.view.width.max(WIDTH_MIN) }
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

    /// The y of a lane's line. A row without a lane uses that of its store's first row; any other lane that isn't
    /// drawn uses the axis.
    #[must_use]
    pub fn y(&self, lane: Lane) -> f64 {
        self.find(lane).unwrap_or(self.axis)
    }

    /// The same, or `None` if the lane isn't drawn.
    #[must_use]
    pub fn find(&self, lane: Lane) -> Option<f64> {
        self.strip(lane).map(|strip| strip.y)
    }

    /// The strip of a lane. A row without one uses that of its store's first row.
    #[must_use]
    pub fn strip(&self, lane: Lane) -> Option<&Strip> {
        let own = self.strips.iter().find(|strip| strip.lane == lane);
        own.or_else(|| self.first_strip(lane.place()))
    }

    /// The strip of a place; for a store, that of its first row.
    #[must_use]
    pub fn first_strip(&self, place: Place) -> Option<&Strip> {
        self.strips.iter().find(|strip| strip.lane.place() == place)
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
        const STEPS: [u32; 22] = [
            1, 2, 5, 10, 20, 50, 100, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 30_000, 60_000,
            120_000, 300_000, 600_000, 1_800_000, 3_600_000, 14_400_000, 28_800_000,
        ];
        let least = self.length(pixels).0.max(1);
        STEPS.into_iter().find(|step| *step >= least).unwrap_or(28_800_000)
    }
}

/// Whether three moments share the last eighth of the time, so that their words need room to the right.
fn has_crowded_end(times: &[Ms]) -> bool {
    let [first, .., third_last, _, last] = *times else { return false };
    last.minus(third_last).0 <= last.minus(first).0 / 8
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

/// Estimates the width of a text, in bold and in a wide font. Punctuation that both scripts share may come from either font.
#[must_use]
pub fn text_width(text: &str, size: f64) -> f64 {
    let ems = text.chars().map(|sign| match sign {
        ' ' | '\u{a0}' | '.' | ',' | ':' | '\'' | 'i' | 'j' | 'l' => 0.36,
        'f' | 'r' | 't' | '-' => 0.48,
        'm' | 'w' | 'M' | 'W' | '“' | '”' | '·' | '…' | '\u{2e80}'.. => 1.0,
        'A'..='Z' | '<' | '>' | '=' | '+' | '≥' => 0.78,
        _ => 0.68,
    });
    ems.sum::<f64>() * size
}

/// Rounds to the nearest integer; NaN becomes zero.
#[expect(clippy::cast_possible_truncation, reason = "the cast saturates")]
#[must_use]
pub fn rounded(value: f64) -> i64 {
    const LIMIT: i64 = 1_000_000_000_000;
    (value.round() as i64).clamp(-LIMIT, LIMIT)
}

/// Converts to the nearest valid time.
#[must_use]
pub fn whole(ms: i64) -> Ms {
    Ms(u32::try_from(ms.clamp(0, i64::from(Ms::MAX.0))).unwrap_or(0))
}
