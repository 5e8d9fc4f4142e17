//! Draws a story: lanes, bars, and an arrow with a label for each step.

use super::{
    grid::{Grid, WIDTH, ends},
    story::{Bar, Reply, Step, Story},
    words,
};
use crate::{
    draw::{
        layout::{Lane, lanes_of},
        room::{Area, Room},
        shape::px,
    },
    ui::list::each,
};
use fencelab::{order, wording};
use yew::prelude::*;

/// Half the height of a bar, and the radius of a mark.
const HALF: f64 = 8.0;
/// The height of a line of text.
const LINE: f64 = 14.0;

/// `pitch` is the distance between two lanes.
pub fn view(story: &Story, pitch: f64) -> Html {
    let (steps, bars) = (story.steps(), story.bars());
    let (lanes, _) = lanes_of(story.timeline, story.run);
    let names = lanes.iter().flat_map(|lane| name(story, *lane));
    let left = names.map(|it| width(&it)).fold(0.0, f64::max).min(WIDTH / 3.0) + HALF + 4.0;
    let pen = Pen { grid: Grid::new(lanes, pitch, left, &steps, &bars), room: Room::default() };
    let grid = &pen.grid;
    let lines = (0..steps.len()).map(|place| {
        let ([from, to], step) = (ends(&steps, place), &steps[place]);
        (step, [grid.x(from), grid.y(step.from.0), grid.x(to), grid.y(step.to.0)])
    });
    let mut lines: Vec<_> = lines.collect();
    // Earlier parts get the space. A grant shows without its label, so that comes last.
    let lanes = each(grid.lanes.iter().map(|lane| pen.lane(story, *lane)));
    let arrows = each(lines.iter().map(|(step, line)| pen.arrow(step, *line)));
    let captions = each(bars.iter().filter_map(|bar| pen.caption(bar)));
    // One label is enough for a row of renewals.
    lines.dedup_by_key(|(step, _)| (step.from.0, step.to.0, step.label.clone()));
    let is_grant = |step: &Step| bars.iter().any(|bar| (bar.lane, bar.from) == step.to);
    order::by_key(&mut lines, |(step, _)| u64::from(is_grant(step)));
    let labels = each(lines.iter().map(|(step, line)| pen.label(step, *line)));
    let deciding = story.deciding.and_then(|id| story.run.event(id));
    let open = deciding.map_or(WIDTH, |event| grid.x((event.at, 0)) - HALF - 2.0);
    html! {
        <svg class="fl-sketch" viewBox={["0 0 ", &px(WIDTH), " ", &px(grid.bottom() + LINE)].concat()}
            role="img" aria-label={in_words(story, &steps, &bars)}>
            <rect class="fl-sketch-future" x={px(open)} width={px(WIDTH - open)} height={px(grid.bottom())} rx="4" />
            <g class="fl-sketch-lanes">{ lanes }</g>
            <g class="fl-sketch-times">{ pen.times() }</g>
            <g>{ each(bars.iter().map(|bar| pen.bar(bar))) }</g>
            <g>{ arrows }</g>
            <g class="fl-sketch-labels">{ captions }{ labels }</g>
        </svg>
    }
}

/// About how wide a text is at the 11 px of the style sheet, in a wide font.
fn width(text: &str) -> f64 {
    let width = |sign: char| match sign {
        ' ' | '.' | '-' | 'f' | 'i' | 'j' | 'l' | 'r' | 't' => 4.0,
        'm' | 'w' | 'M' | 'W' => 10.0,
        '\u{2E80}'.. => 11.0,
        _ => 7.0,
    };
    text.chars().map(width).sum()
}

/// The name of a lane, in one line or two.
fn name(story: &Story, lane: Lane) -> Vec<String> {
    let cast = &story.timeline.cast;
    match lane {
        Lane::Client(client) => vec![cast.client(client).to_string()],
        Lane::Row(store, row) if row.0 > 0 => {
            vec![cast.store(store).to_string(), cast.row(row).to_string()]
        }
        Lane::Row(store, _) if cast.store(store).raw().len() > 1 => {
            vec![cast.store(store).to_string()]
        }
        Lane::Lock(_) | Lane::Row(..) => vec![wording::place(lane.place(), cast, story.lang)],
    }
}

/// The same story, for screen readers.
fn in_words(story: &Story, steps: &[Step], bars: &[Bar]) -> String {
    let name = |lane| name(story, lane).join(" ");
    let steps = steps.iter().map(|Step { from, to, label, reply, .. }| {
        let goal = if from.0 == to.0 { String::new() } else { [" → ", &name(to.0)].concat() };
        (*from, [&**label, &goal, &words::reply(*reply, story.lang)].concat())
    });
    let bars = bars.iter().map(|bar| match bar.lane {
        Lane::Lock(_) => ((bar.lane, bar.from), words::lease(&bar.label, bar.until, story.lang)),
        _ => ((bar.lane, bar.from), bar.label.clone()),
    });
    let mut all: Vec<_> = steps.chain(bars).collect();
    order::by_key(&mut all, |((_, at), _)| u64::from(at.0));
    let all = all.iter().map(|((lane, at), what)| format!("{at} {}: {what}", name(*lane)));
    all.collect::<Vec<_>>().join("; ")
}

fn text(text: &str, x: f64, y: f64) -> Html {
    html! { <text x={px(x)} y={px(y + 4.0)}>{ text.to_owned() }</text> }
}

/// A text on a thick line in the color of the ground, so that no arrow runs through it.
fn on_ground(words: &str, x: f64, y: f64) -> Html {
    let half = width(words) / 2.0 - 2.0;
    html! { <>{ line([x - half, y, x + half, y]) }{ text(words, x, y) }</> }
}

fn class(bar: &Bar) -> &'static str {
    if let Lane::Lock(_) = bar.lane { "fl-sketch-lease" } else { "fl-sketch-pause" }
}

fn line(ends: [f64; 4]) -> Html {
    let [x1, y1, x2, y2] = ends.map(px);
    html! { <line {x1} {y1} {x2} {y2} /> }
}

struct Pen {
    grid: Grid,
    room: Room,
}

impl Pen {
    /// Writes a text with its middle here, if nothing else is there.
    fn write(&self, words: &str, x: f64, y: f64) -> Option<Html> {
        let half = width(words) / 2.0;
        let area = Area::new(x, y, half + 1.5, 5.0);
        let is_inside = half <= x && x + half <= WIDTH && y > 0.0;
        (is_inside && self.room.blocker(&area).is_none()).then(|| {
            self.room.take(area);
            on_ground(words, x, y)
        })
    }

    fn lane(&self, story: &Story, lane: Lane) -> Html {
        let (y, lines) = (self.grid.y(lane), name(story, lane));
        let places = [if lines.len() > 1 { y - 6.0 } else { y }, y + 6.0];
        let lines = lines.iter().zip(places).map(|(name, y)| {
            let half = width(name) / 2.0;
            self.room.take(Area::new(half, y, half, 5.0));
            text(name, 0.0, y)
        });
        html! { <g>{ line([self.grid.left, y, WIDTH, y]) }{ each(lines) }</g> }
    }

    /// From the right, since the last times matter most.
    fn times(&self) -> Html {
        let columns = self.grid.columns.iter().rev().filter(|(_, turn)| *turn == 0);
        let y = self.grid.bottom() + LINE / 2.0;
        each(columns.filter_map(|it| self.write(&it.0.to_string(), self.grid.x(*it), y)))
    }

    fn bar(&self, bar: &Bar) -> Html {
        let [x, right] = [bar.from, bar.until].map(|at| self.grid.x((at, 0)));
        let y = px(self.grid.y(bar.lane) - HALF);
        html! { <rect class={if bar.is_open { "fl-sketch-lease fl-sketch-open" } else { class(bar) }} x={px(x)} {y} width={px(right - x)} height={px(2.0 * HALF)} rx="3" /> }
    }

    fn caption(&self, bar: &Bar) -> Option<Html> {
        let [x, right] = [bar.from, bar.until].map(|at| self.grid.x((at, 0)));
        let y = self.grid.y(bar.lane);
        [&bar.label, &bar.short].into_iter().find_map(|label| {
            let x = self.room.fit(x + 3.0, right - 1.0, y, width(label))? + width(label) / 2.0;
            Some(html! { <g class={class(bar)}>{ on_ground(label, x, y) }</g> })
        })
    }

    fn arrow(&self, step: &Step, [x1, y1, x2, y2]: [f64; 4]) -> Html {
        let y2 = if step.reply == Reply::Lost { y2 - LINE.copysign(y2 - y1) } else { y2 };
        let (reply, shape) = match (step.reply, step.to.0) {
            // The bar shows what the lock service did.
            (Reply::Yes, Lane::Lock(_)) => ("granted", "m0 8l3 6h-6z"),
            (Reply::Yes, _) => ("yes", "m-4 0l3 3l5 -6"),
            (Reply::Replayed, _) => ("replayed", "m-3 -2h6m0 4h-6"),
            (Reply::No, _) => ("no", "m-3 -3l6 6m0 -6l-6 6"),
            (Reply::Lost, _) => ("lost", "m-3 -3l6 6m0 -6l-6 6"),
            (Reply::Harm, _) => ("harm", "m0 -4v4m0 3.5v.5"),
            (Reply::Open, _) => ("open", "m-2.5 -2a2.5 2.5 0 1 1 2.5 2.5v.8m0 2.9v.1"),
            (Reply::Unasked, _) => ("fault", "m0 -6l6 6l-6 6l-6 -6z"),
        };
        let tip = if reply == "granted" { y2 + HALF } else { y2 };
        if tip == y2 {
            self.room.take(Area::around(x2, y2, HALF - 1.0));
        }
        html! {
            <g data-reply={reply}>
                { line([x1, y1, x2, tip]) }
                <circle class="fl-sketch-start" cx={px(x1)} cy={px(y1)} r="2.5" />
                <circle cx={px(x2)} cy={px(y2)} r={px(HALF)} />
                <path d={["M", &px(x2), " ", &px(y2), shape].concat()} />
            </g>
        }
    }

    /// On its arrow and near where that begins, or else on the other side of its lane.
    fn label(&self, step: &Step, [x1, y1, x2, y2]: [f64; 4]) -> Html {
        let near = (HALF + LINE / 2.0).copysign(y2 - y1);
        let (pitch, length) = (self.grid.pitch, (y2 - y1).abs());
        let (second, beyond) = (near + (LINE - 1.0).copysign(near), near + pitch.copysign(near));
        let has_two_rows = second.abs() < pitch - HALF;
        let mut ways = vec![near];
        ways.extend(has_two_rows.then_some(second));
        ways.extend((length > pitch).then_some(beyond));
        ways.push(-near);
        ways.extend(has_two_rows.then_some(-second));
        ways.retain(|way| y1 + way < self.grid.bottom());
        for aside in [0.0, -0.5, 0.5, -1.0, 1.0] {
            for label in [&step.label, &step.short] {
                let half = width(label) / 2.0;
                for way in &ways {
                    let x = if y1 == y2 { x1 } else { x1 + (x2 - x1) * (way / (y2 - y1)).max(0.0) };
                    let x = (x + aside * half).min(WIDTH - half - 1.0);
                    if let Some(written) = self.write(label, x, y1 + way) {
                        return written;
                    }
                }
            }
        }
        html! { <g /> }
    }
}
