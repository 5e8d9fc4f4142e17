//! Draws a watermark as a level of water. Heights go by rank: 41, 42 and 1,042 are evenly spaced.

use crate::{
    layout::{
        Layout, Strip, TEXT,
        room::Area,
        strips::{self, ABOVE_WATER, BELOW_WATER, LEVEL},
        text_width,
    },
    paint::{
        Canvas,
        frame::lanes,
        labels::{label, words},
        shape::{Shape, group, line, rect},
    },
    story::{self, Lane, Reveal, Story, lane_of},
};
use fencelab::{
    ids::StoreId,
    say,
    sim::{Change, EventId},
    store::{Policy, Start},
    time::Ms,
    token::Token,
    verdict::Property,
};

/// The water of a row, or of all rows of a store.
pub struct Tank {
    store: StoreId,
    is_shared: bool,
    pub strip: Strip,
    /// Each change of the watermark.
    levels: Vec<Level>,
    /// The tokens in view, in ascending order.
    ranks: Vec<Token>,
}

struct Level {
    from: Ms,
    /// `None` is no water at all.
    token: Option<Token>,
    /// The event that set it, unless the store starts with it.
    since: Option<EventId>,
}

impl Tank {
    pub fn is_for(&self, lane: Lane) -> bool {
        lane == self.strip.lane
            || self.is_shared && matches!(lane, Lane::Row(store, _) if store == self.store)
    }

    /// The height of a token.
    pub fn y(&self, token: Token) -> f64 {
        let (top, bottom) = self.strip.tank();
        let (highest, lowest) = (top + ABOVE_WATER, bottom - BELOW_WATER);
        let steps = count(self.ranks.len().saturating_sub(1)).max(1.0);
        let rank = count(self.ranks.partition_point(|lower| *lower < token));
        lowest - rank.min(steps) * ((lowest - highest) / steps).min(LEVEL)
    }

    #[cfg(test)]
    pub fn level_before(&self, event: EventId) -> Option<Token> {
        self.levels.iter().rfind(|level| level.since < Some(event))?.token
    }

    fn set(&mut self, level: Level) {
        if self.levels.last().and_then(|last| last.token) != level.token {
            self.levels.push(level);
        }
    }
}

fn count(number: usize) -> f64 {
    f64::from(u32::try_from(number).unwrap_or(u32::MAX))
}

/// The tanks that have water. While a run plays, they know what will come, so that no height changes.
pub fn tanks(story: &Story, layout: &Layout, reveal: Reveal) -> Vec<Tank> {
    let mut tanks = empty_tanks(story, layout);
    if tanks.is_empty() {
        return tanks;
    }
    let run = &story.run;
    let events = if reveal.is_question() { reveal.split(run).0 } else { &run.events };
    for event in events {
        for change in &event.changes {
            let Change::Row { store, row, state, .. } = *change else { continue };
            if let Some(tank) = tanks.iter_mut().find(|tank| tank.is_for(Lane::Row(store, row))) {
                tank.set(Level { from: event.at, token: state.watermark, since: Some(event.id) });
            }
        }
        if layout.is_near(event.at)
            && let Some(tank) = tanks.iter_mut().find(|tank| tank.is_for(lane_of(&event.kind)))
        {
            tank.ranks.extend(event.kind.token());
        }
    }
    let levels_max = layout.view.most() / tanks.len();
    for tank in &mut tanks {
        keep_those_in_view(&mut tank.levels, layout);
        tank.levels.truncate(levels_max);
        tank.ranks.extend(tank.levels.iter().filter_map(|level| level.token));
        tank.ranks.sort_unstable();
        tank.ranks.dedup();
    }
    tanks
}

fn empty_tanks(story: &Story, layout: &Layout) -> Vec<Tank> {
    let timeline = story.timeline();
    let mut tanks: Vec<Tank> = Vec::new();
    for &strip in &layout.strips {
        let Lane::Row(store, _) = strip.lane else { continue };
        if !strips::has_water(timeline, store) || tanks.iter().any(|tank| tank.is_for(strip.lane)) {
            continue;
        }
        let is_shared = strips::shares_water(timeline, store);
        let mut tank = Tank { store, is_shared, strip, levels: Vec::new(), ranks: Vec::new() };
        if let Start::Seen(token) = timeline.stores[store.index()].start {
            tank.set(Level { from: Ms::ZERO, token: Some(token), since: None });
        }
        tanks.push(tank);
    }
    tanks
}

fn keep_those_in_view(levels: &mut Vec<Level>, layout: &Layout) {
    let first_later = levels.partition_point(|level| !layout.is_seen(0.0, layout.x(level.from)));
    levels.drain(..first_later.saturating_sub(1));
    levels.retain(|level| layout.is_seen(layout.x(level.from), f64::MAX));
}

/// All water, and each store's rule.
pub fn view(canvas: &Canvas) -> Shape {
    let water = group().with_all(canvas.tanks.iter().map(|tank| water(canvas, tank)));
    let rules = canvas.layout.strips.iter().filter_map(|strip| rule(canvas, strip));
    water.with(group().with_all(rules))
}

fn water(canvas: &Canvas, tank: &Tank) -> Shape {
    let (_, bottom) = tank.strip.tank();
    let stretches = stretches(canvas, tank);
    // The widest has room for the word.
    let wet = stretches.iter().filter(|(token, _)| token.is_some());
    let widest = wet.map(|(_, (left, right))| right - left).fold(0.0, f64::max);
    let mut shapes = Vec::new();
    let mut labels = Vec::new();
    let mut has_word = false;
    for (token, (left, right)) in stretches {
        let Some(token) = token else {
            let texts = words::no_watermark(canvas.lang);
            labels.extend(label::within(canvas, &texts, (left + 6.0, right), bottom - 12.0));
            continue;
        };
        let y = tank.y(token);
        shapes.push(rect(left, y, right - left, bottom - y));
        shapes.push(line(left, y, right, y));
        let level = words::token(token, canvas.story.timeline());
        let texts = if right - left < widest || has_word {
            Vec::new()
        } else {
            words::watermark(&level, tank.is_shared, canvas.lang)
        };
        let with_word = number(canvas, &texts, (left, right), y);
        has_word |= with_word.is_some();
        labels.extend(with_word.or_else(|| number(canvas, &[level], (left, right), y)));
        // No words may lie across the surface.
        let half = (right - left) / 2.0;
        canvas.room.take(Area::new(left + half, y, half, 1.0));
    }
    // Where no level has room for the word, it stands in the column of names.
    if !has_word && !shapes.is_empty() {
        let y = tank.strip.tank().0 + ABOVE_WATER;
        labels.push(lanes::in_column(canvas, &words::water(canvas.lang), y));
    }
    group().class("fl-water").with_all(shapes).with(group().with_all(labels))
}

/// Whether a level's surface runs through this area.
pub fn is_on_surface(canvas: &Canvas, area: &Area) -> bool {
    canvas.tanks.iter().any(|tank| {
        stretches(canvas, tank).into_iter().any(|(token, (left, right))| {
            let is_level = token.is_some_and(|token| (tank.y(token) - area.y).abs() < area.along);
            is_level && left < area.x + area.across && area.x - area.across < right
        })
    })
}

/// The levels that are told, each with its left and its right end. The latest comes first.
fn stretches(canvas: &Canvas, tank: &Tank) -> Vec<(Option<Token>, (f64, f64))> {
    let layout = canvas.layout;
    let mut right = layout.x(canvas.reveal.known_until(canvas.run)).min(layout.edge());
    let mut stretches = Vec::new();
    for level in tank.levels.iter().rev() {
        let left = layout.x(level.from);
        if level.since.is_none_or(|event| canvas.reveal.tells(event)) && left < right {
            stretches.push((level.token, layout.trimmed(left, right)));
            right = left;
        }
    }
    stretches
}

/// At the right end of a level, or wherever else there's room: on the water, or in it.
fn number(canvas: &Canvas, texts: &[String], (left, right): (f64, f64), y: f64) -> Option<Shape> {
    let right = right.min(canvas.layout.last_seen());
    for words in texts {
        let at_end = (right - text_width(words, TEXT) - 5.0).max(left + 2.0);
        for (from, y) in
            [(at_end, y - 9.0), (left + 2.0, y - 9.0), (at_end, y + 10.0), (left + 2.0, y + 10.0)]
        {
            let texts = std::slice::from_ref(words);
            if let Some(text) = label::within(canvas, texts, (from, right - 2.0), y) {
                return Some(text);
            }
        }
    }
    None
}

/// What a store checks, in a corner of its first tank. A question says that in its own words.
fn rule(canvas: &Canvas, strip: &Strip) -> Option<Shape> {
    let Lane::Row(store, _) = strip.lane else { return None };
    let policy = story::policy(canvas.story.timeline(), store);
    let is_first = canvas.layout.first_strip(strip.lane.place()) == Some(strip);
    let has_tokens = canvas.story.draws_tokens && !canvas.story.timeline().locks.is_empty();
    let is_worth_saying = policy != Policy::Any || has_tokens;
    if !is_first || !is_worth_saying || canvas.reveal.is_question() {
        return None;
    }
    let keeps_lock =
        canvas.story.timeline().stores.get(store.index()).is_some_and(|spec| spec.keeps.is_some());
    let texts = if policy == Policy::Holder && keeps_lock {
        vec![say!(canvas.lang, zh: "只接受锁的持有者", en: "accepts only the holder")]
    } else {
        let needs_formula = canvas.story.draws_formulas
            || policy.is_fence() && canvas.story.has_equal_tokens(store);
        let compares_size = matches!(policy, Policy::Greater | Policy::GreaterOrEqual);
        if compares_size && !needs_formula && has_unordered_tokens(canvas) {
            words::rule_by_size(canvas.story.timeline(), canvas.lang)
        } else {
            words::rule(policy, needs_formula, canvas.lang)
        }
    };
    let place = (canvas.layout.names + 8.0, canvas.layout.edge() - 4.0);
    Some(label::within(canvas, &texts, place, strip.tank().0 + 11.0)?.class("fl-rule"))
}

/// Whether a later holder has a lower token, or only luck prevents that.
fn has_unordered_tokens(canvas: &Canvas) -> bool {
    let mut verdicts = canvas.run.verdicts.iter();
    story::has_uuids(canvas.story.timeline())
        || verdicts.any(|verdict| {
            verdict.property == Property::GrantOrderBroken && !verdict.violations.is_empty()
        })
}
