//! How far the reader is in the interview, and how that is stored.

use fencelab_lesson::interview::Point;
use std::rc::Rc;
use yew::Reducible;

/// How long an answer should take.
pub const SECONDS: u32 = 30;

fencelab::words! {
    /// The screens of the interview.
    #[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
    pub enum Stage;

    #[default]
    Ask = "ask",
    Answer = "answer",
    Tick = "tick",
    FollowUp = "follow-up",
}

#[derive(Clone)]
pub enum Act {
    Go(Stage),
    Type(String),
    /// Ticks the point with this id, or takes its tick back.
    Tick(String),
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct State {
    pub stage: Stage,
    /// The ids of the points that the reader has made.
    pub ticked: Vec<String>,
    pub typed: String,
}

impl State {
    /// The stage, the ticked ids and what was typed, with tabs between them. A missed point that was added later stands
    /// among the ids as `!ID`, which shows that the reader was asked for it.
    pub fn to_text(&self, points: &[Point<String>]) -> String {
        let mut ids = self.ticked.clone();
        if self.stage == Stage::FollowUp {
            let later = self.missed(points).into_iter().filter(|point| point.added_later);
            ids.extend(later.map(missed_mark));
        }
        format!("{}\t{}\t{}", self.stage.as_text(), ids.join(" "), self.typed)
    }

    /// An answer that was complete before points were added stays complete. Version 0.1.1 wrote no `!ID`, so
    /// `is_in_review` has to tell whether a point was missed there.
    pub fn from_text(
        text: &str,
        points: &[Point<String>],
        is_in_review: impl Fn(&Point<String>) -> bool,
    ) -> Option<Self> {
        let (stage, rest) = text.split_once('\t')?;
        let (ids, typed) = rest.split_once('\t')?;
        let (marks, ticked): (Vec<_>, Vec<_>) = ids
            .split_whitespace()
            .map(str::to_owned)
            .partition(|id| points.iter().any(|point| missed_mark(point) == *id));
        let mut state = Self { stage: stage.parse().ok()?, ticked, typed: typed.to_owned() };

        let missed = state.missed(points);
        let was_complete = state.stage == Stage::FollowUp
            && marks.is_empty()
            && missed.iter().all(|point| point.added_later && !is_in_review(point));
        if was_complete {
            state.ticked.extend(missed.iter().map(|point| point.id.clone()));
        }
        Some(state)
    }

    pub fn missed<'p>(&self, points: &'p [Point<String>]) -> Vec<&'p Point<String>> {
        points.iter().filter(|point| !self.ticked.contains(&point.id)).collect()
    }

    /// The points whose follow-ups are asked: those that were missed or, after a whole answer, the last.
    pub fn followed_up<'p>(&self, points: &'p [Point<String>]) -> Vec<&'p Point<String>> {
        let missed = self.missed(points);
        if missed.is_empty() { points.last().into_iter().collect() } else { missed }
    }
}

fn missed_mark(point: &Point<String>) -> String {
    format!("!{}", point.id)
}

impl Reducible for State {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        let mut state = Rc::unwrap_or_clone(self);
        match act {
            Act::Go(Stage::Answer) => state = Self { stage: Stage::Answer, ..Self::default() },
            Act::Go(stage) => state.stage = stage,
            Act::Type(typed) => state.typed = typed,
            Act::Tick(id) if state.ticked.contains(&id) => {
                state.ticked.retain(|other| *other != id)
            }
            Act::Tick(id) => state.ticked.push(id),
        }
        Rc::new(state)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(ticks: &[&str]) -> Rc<State> {
        ticks.iter().fold(Rc::default(), |state, id| state.reduce(Act::Tick((*id).to_owned())))
    }

    fn points() -> [Point<String>; 3] {
        ["a", "b", "c"].map(|id| Point {
            id: id.to_owned(),
            text: String::new(),
            misconception: String::new(),
            follow_up: String::new(),
            follow_up_answer: String::new(),
            added_later: id == "c",
        })
    }

    #[test]
    fn a_later_point_is_missed_only_by_those_who_were_asked_for_it() {
        let points = points();
        let missed = |text: &str, is_in_review: bool| {
            State::from_text(text, &points, |_| is_in_review).expect(text).missed(&points).len()
        };
        assert_eq!(missed("follow-up\ta b\t", false), 0);
        assert_eq!(missed("follow-up\ta b\t", true), 1);
        assert_eq!(missed("tick\ta b\t", false), 1);

        let today = after(&["a", "b"]).reduce(Act::Go(Stage::FollowUp));
        assert_eq!(missed(&today.to_text(&points), false), 1);
    }

    #[test]
    fn what_was_missed_picks_the_follow_ups() {
        let points = points();
        let asked = |ticks| {
            after(ticks).followed_up(&points).iter().map(|point| &*point.id).collect::<String>()
        };
        assert_eq!(asked(&["b"]), "ac");
        assert_eq!(asked(&["a", "b", "c", "a"]), "a");
        assert_eq!(asked(&["a", "b", "c"]), "c");
    }

    #[test]
    fn any_typed_text_is_stored_whole() {
        let state = after(&["a", "b"]).reduce(Act::Type("one\ttwo\n三".to_owned()));
        assert_eq!(State::from_text(&state.to_text(&[]), &[], |_| false).as_ref(), Some(&*state));
        assert_eq!(State::from_text("nonsense", &[], |_| false), None);
    }
}
