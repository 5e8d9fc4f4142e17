//! Makes the controls of an exercise: from what its author offers, or else from its solution.

use super::{
    controls::{Controls, Drag, Version, axis_end, handles_of, moved_with_followers},
    exercise::{Change, ChangeKind},
};
use crate::{
    text::Words,
    timeline::{
        expect::holds,
        fact::handle,
        lines::{Bare, differing, lines_changed},
    },
};
use fencelab::{
    edit::{
        drag::{Handle, HandleKind},
        insert,
    },
    ids::StoreId,
    say,
    store::Policy,
    time::Ms,
    timeline::{parse, set_policy},
    wording::{self, Lang},
};
use serde::Deserialize;

/// A number to drag, in the statement that begins with these words.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Dragged {
    /// When it starts.
    Start(String),
    /// The length that's written in it.
    Length(String),
}

/// An option, as an author writes it.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Offer {
    /// The change in words.
    pub text: Words,
    /// Pieces of the timeline, each with what replaces it.
    pub replace: Vec<[String; 2]>,
    /// A new line, with its time.
    pub add: Option<String>,
    /// The number to drag once it's chosen.
    pub drag: Option<Dragged>,
    /// What to tell a reader for whom it doesn't work.
    pub feedback: Words,
}

/// The controls of an exercise.
///
/// # Errors
/// When the timeline lacks what `drag` or an option names: says what, in both languages.
pub fn plan(
    change: &Change,
    drag: Option<Dragged>,
    options: Vec<Offer>,
) -> Result<Controls<Words>, Words> {
    let start = &change.timeline;
    let is_offered = drag.is_some() || !options.is_empty();
    let versions = if is_offered {
        let offers = std::iter::once(Offer { drag, ..Offer::default() }).chain(options);
        offers.map(|offer| offered(start, &change.solution, offer)).collect::<Result<_, _>>()?
    } else {
        derived(start, &change.goal, &change.solution)
    };
    // One run proves that a design breaks, whoever thought of it. It can't prove a fix.
    let closed = is_offered && change.kind != ChangeKind::Break;
    Ok(Controls { closed, ..with_axis(versions) })
}

/// Open controls, with an axis that has room for each version.
pub(super) fn with_axis(versions: Vec<Version<Words>>) -> Controls<Words> {
    let end = versions.iter().flat_map(Version::timelines).map(|text| end_of(&text)).max();
    Controls { versions, closed: false, end: end.unwrap_or_default() }
}

fn offered(start: &str, solution: &str, offer: Offer) -> Result<Version<Words>, Words> {
    let mut timeline = start.to_owned();
    for [old, new] in &offer.replace {
        if timeline.matches(old).count() != 1 {
            return Err(Words::of(|lang| {
                say!(lang,
                zh: "replace：“{old}”要在时间线里正好出现一次",
                en: "replace: `{old}` has to be in the timeline exactly once")
            }));
        }
        timeline = timeline.replace(old, new);
    }
    if let Some(line) = &offer.add {
        timeline = added(&timeline, line).ok_or_else(|| {
            Words::of(|lang| {
                say!(lang,
            zh: "add：“{line}”要以时刻开头，例如5s",
            en: "add: `{line}` has to begin with a time, such as 5s")
            })
        })?;
    }
    let handle = match &offer.drag {
        None => None,
        Some(Dragged::Length(statement)) => Some(handle(&timeline, statement)?),
        Some(Dragged::Start(statement)) => start_of(&timeline, handle(&timeline, statement)?.line),
    };
    let drag = handle.map(|handle| range(&timeline, &handle, solution));
    Ok(Version { text: offer.text, timeline, drag, feedback: offer.feedback })
}

fn start_of(text: &str, line: u32) -> Option<Handle> {
    handles_of(text)
        .into_iter()
        .find(|handle| handle.line == line && handle.kind == HandleKind::Start)
}

fn added(text: &str, line: &str) -> Option<String> {
    let (time, statement) = line.split_once(' ')?;
    let parsed = parse(text);
    let run = fencelab::run(&parsed.timeline);
    Some(insert(&parsed, &run, statement.trim(), time.parse().ok()?).apply(text))
}

/// The number or the store's check that the solution changes. Any other change has to be typed.
pub(super) fn derived(start: &str, goal: &str, solution: &str) -> Vec<Version<Words>> {
    let [gone, _] = differing(start, solution);
    let is_changed = |handle: &Handle| gone.first().is_some_and(|line| line.number == handle.line);
    let with_slider = |handle: Option<&Handle>| Version {
        timeline: start.to_owned(),
        drag: handle.map(|handle| range(start, handle, solution)),
        ..Version::default()
    };
    // A paused client's lines wait for it, so a solution may move them although the longer pause is enough.
    let is_pause_enough = |handle: &Handle| {
        handle.kind == HandleKind::PauseEnd
            && is_retimed(start, solution)
            && with_slider(Some(handle))
                .timelines()
                .iter()
                .any(|text| holds(text, goal) == Ok(true))
    };
    let handle = handles_of(start)
        .into_iter()
        .filter(is_changed)
        .find(|handle| solved_at(start, handle, solution).is_some() || is_pause_enough(handle));
    let mut versions = vec![with_slider(handle.as_ref())];
    let parsed = parse(start);
    for (store, spec) in (0..).map(StoreId).zip(&parsed.timeline.stores) {
        let with = |policy| set_policy(&parsed, store, policy).map(|edit| edit.apply(start));
        let others = Policy::ALL.into_iter().filter(|policy| *policy != spec.policy.value);
        let solves =
            |policy: &Policy| with(*policy).is_some_and(|text| lines_changed(&text, solution) == 0);
        let Some(right) = others.clone().find(solves) else { continue };
        let shown = [right, Policy::Any, Policy::Greater, Policy::KeyOnce, Policy::Version];
        versions.extend(others.filter(|policy| shown.contains(policy)).filter_map(|policy| {
            let text = Words::of(|lang: Lang| {
                let name = parsed.timeline.cast.store(store);
                let check = wording::policy(policy, lang);
                say!(lang, zh: "{name}：{check}", en: "{name}: {check}")
            });
            Some(Version { text, timeline: with(policy)?, ..Version::default() })
        }));
    }
    versions
}

/// Whether two texts differ in no more than times and lengths.
pub(super) fn is_retimed(start: &str, solution: &str) -> bool {
    let [gone, added] = differing(start, solution).map(|lines| {
        let mut untimed: Vec<_> = lines.iter().map(Bare::untimed).collect();
        untimed.sort();
        untimed
    });
    gone == added
}

/// The value of a handle that turns a text into the solution, alone or with the lines that follow it.
fn solved_at(text: &str, handle: &Handle, solution: &str) -> Option<Ms> {
    // A dragged length has to be written, or `Controls::find` wouldn't know its line again.
    if !handle.is_written() && handle.kind != HandleKind::Start {
        return None;
    }
    let [_, added] = differing(text, solution);
    let is_changed = |other: &Handle| {
        other.kind == handle.kind && added.iter().any(|line| line.number == other.line)
    };
    let mut values = handles_of(solution).into_iter().filter(is_changed).map(|other| other.value);
    values.find(|value| {
        let alone = handle.edit(text, *value).apply(text);
        let with_followers = moved_with_followers(text, handle, *value);
        lines_changed(&alone, solution) == 0 || lines_changed(&with_followers, solution) == 0
    })
}

/// A finger can tell this many positions apart on a phone.
const POSITIONS: u32 = 60;

/// Lets a handle go a little further than anything happens, in steps that lead to the solution.
fn range(text: &str, handle: &Handle, solution: &str) -> Drag {
    const STEPS: [u32; 9] = [10, 100, 500, 1_000, 2_000, 10_000, 60_000, 600_000, 3_600_000];
    let end = end_of(text).max(end_of(solution));
    let solved = solved_at(text, handle, solution);
    let has_followers = solved.is_some() && lines_changed(text, solution) > 1;
    let solved = solved.unwrap_or(handle.value);
    let step = STEPS.into_iter().find(|step| end.0 / step <= POSITIONS).unwrap_or(end.0);
    // Finer steps, within reason: each is run when the site is built.
    let mut candidates = STEPS.into_iter().filter(|finer| (step / 100..=step).contains(finer));
    let step = candidates.rfind(|finer| solved.0.is_multiple_of(*finer)).unwrap_or(step);
    // The end of a pause moves with its start.
    let is_bar = |other: &Handle| {
        (handle.kind, other.kind, other.line)
            == (HandleKind::Start, HandleKind::PauseEnd, handle.line)
    };
    let bar = handles_of(text).into_iter().find(is_bar).map_or(Ms::ZERO, |pause| pause.value);
    let most = end.minus(handle.anchor).minus(bar).max(handle.value).max(solved);
    let most = Ms(most.0.max(1).next_multiple_of(step));
    Drag { kind: handle.kind, line: handle.line, most, step: Ms(step), has_followers }
}

fn end_of(text: &str) -> Ms {
    axis_end(&fencelab::run(&parse(text).timeline))
}
