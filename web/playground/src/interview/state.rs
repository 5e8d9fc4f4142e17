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
    /// The stage, the ticked ids and what was typed, with tabs between them.
    pub fn to_text(&self) -> String {
        format!("{}\t{}\t{}", self.stage.as_text(), self.ticked.join(" "), self.typed)
    }

    pub fn from_text(text: &str) -> Option<Self> {
        let (stage, rest) = text.split_once('\t')?;
        let (ticked, typed) = rest.split_once('\t')?;
        let ticked = ticked.split_whitespace().map(str::to_owned).collect();
        Some(Self { stage: stage.parse().ok()?, ticked, typed: typed.to_owned() })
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

    #[test]
    fn what_was_missed_picks_the_follow_ups() {
        let points = ["a", "b", "c"].map(|id| Point {
            id: id.to_owned(),
            text: String::new(),
            misconception: String::new(),
            follow_up: String::new(),
            follow_up_answer: String::new(),
        });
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
        assert_eq!(State::from_text(&state.to_text()).as_ref(), Some(&*state));
        assert_eq!(State::from_text("nonsense"), None);
    }
}
