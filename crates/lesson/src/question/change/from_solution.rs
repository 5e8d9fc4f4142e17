//! Makes a whole exercise of a start, a goal and a solution: its kind, the lines that have to stay, and its controls.

use super::{
    exercise::{Change, ChangeKind},
    grade::TYPED_STATES_MAX,
    plan::{derived, explored},
};
use crate::{
    bilingual,
    grader::{
        Objection,
        orders::{Unproved, asks_for_harm, properties_to_explore, says_holds, unproved},
        step::What,
        story::Story,
    },
    text::Words,
    timeline::{
        expect::{final_claims, holds},
        lines::{Bare, differing},
    },
};
use fencelab::{
    explore::{Explorer, Options},
    sim::EventKind,
    timeline::{ast::FinalClaim, parse},
    wording::Lang,
};

/// What's wrong with the exercise that two timelines and a goal make.
pub enum SolutionFlaw {
    /// The start meets the goal.
    ThereAlready,
    /// The solution doesn't meet these goals, which are in words.
    Unmet(Vec<Words>),
    /// The solution meets the goal only in its own order. This says what another one leads to.
    FailsInAnotherOrder(Words),
    /// The grader would refuse the solution for another reason.
    Refused(Words),
    /// Not every order of the solution could be tried.
    TooLarge,
}

impl Change {
    /// The exercise in which `start` has to be changed until it meets `goal`, which is `expect` lines. It has a flaw unless
    /// the start misses the goal, and the solution would count as right.
    #[must_use]
    pub fn from_solution(start: &str, goal: &str, solution: &str) -> (Self, Option<SolutionFlaw>) {
        let claims = final_claims(start, goal);
        let story = Story::of_text(start);
        let kind = if claims.iter().any(asks_for_harm) {
            ChangeKind::Break
        } else if !says_holds(&claims) && Story::of_text(solution).is_retimed(&story) {
            ChangeKind::Place
        } else {
            ChangeKind::Fix
        };
        let mut change = Self {
            kind,
            timeline: start.to_owned(),
            goal: goal.to_owned(),
            solution: solution.to_owned(),
            ..Self::default()
        };
        change.keep = lines_to_keep(&change.in_lang(Lang::En), &story, &claims);
        let flaw = change.check_solution(&claims).err();
        let controls = explored(&change, derived(start, solution), TYPED_STATES_MAX);
        (Self { controls, ..change }, flaw)
    }

    /// Whether the goal is about every order, and not only about one run.
    #[must_use]
    pub fn is_about_every_order(&self) -> bool {
        properties_to_explore(&final_claims(&self.timeline, &self.goal)).next().is_some()
    }

    fn check_solution(&self, claims: &[FinalClaim]) -> Result<(), SolutionFlaw> {
        if holds(&self.timeline, &self.goal) == Ok(true) {
            return Err(SolutionFlaw::ThereAlready);
        }

        let [zh, en] =
            [Lang::Zh, Lang::En].map(|lang| self.in_lang(lang).grade(&self.solution, lang));
        if !en.is_met() {
            let unmet = zh.goals.into_iter().zip(en.goals).filter(|(_, en)| !en.is_met);
            let texts = unmet.map(|(zh, en)| Words { zh: zh.text, en: en.text });
            return Err(SolutionFlaw::Unmet(texts.collect()));
        }
        if let Some((zh, en)) = zh.objection.zip(en.objection) {
            let reason = Words { zh: zh.message(Lang::Zh), en: en.message(Lang::En) };
            return Err(match en {
                Objection::Unproved(_) => SolutionFlaw::FailsInAnotherOrder(reason),
                _ => SolutionFlaw::Refused(reason),
            });
        }

        if self.is_about_every_order()
            && accepts_a_write(&self.timeline)
            && !accepts_a_write(&self.solution)
        {
            let reason =
                bilingual!(zh: "没有一次写入被接受。", en: "No write is accepted any more.");
            return Err(SolutionFlaw::Refused(reason));
        }

        // The grader gives a reader's text the benefit of the doubt, but a solution has to be proved.
        let options = Options { states_max: TYPED_STATES_MAX, ..Options::default() };
        match unproved(&self.solution, claims, Explorer::new(options)) {
            None => Ok(()),
            Some(Unproved::Stopped(..)) => Err(SolutionFlaw::TooLarge),
            Some(Unproved::Happens(harm)) => {
                Err(SolutionFlaw::FailsInAnotherOrder(Words::of(|lang| {
                    Objection::in_another_order(harm, lang).message(lang)
                })))
            }
        }
    }
}

fn accepts_a_write(text: &str) -> bool {
    let events = fencelab::run(&parse(text).timeline).events;
    events.iter().any(|event| matches!(event.kind, EventKind::WriteAccepted { .. }))
}

/// Of the lines that the solution leaves alone, those that the task is about.
///
/// - To break a design, a reader may try any story, but has to keep the locks and the stores.
/// - To repair a story for every order, a reader may try any design, but has to keep the steps. Writes and reads
///   may gain a guard, if the grader can tell that they do the same work.
/// - Any other goal could be met by telling another story, so all of these lines stay.
fn lines_to_keep(change: &Change<String>, start: &Story, claims: &[FinalClaim]) -> Vec<String> {
    let is_step =
        |line: &Bare| start.parsed.timeline.lines.iter().any(|step| step.number == line.number);
    let keeps_work = change.keeps_work();
    let may_gain_guard = |line: &Bare| {
        keeps_work
            && start.steps_of(line).any(|step| matches!(step.what, What::Write(_) | What::Read(_)))
    };
    let has_to_stay = |line: &&Bare| {
        if claims.iter().any(asks_for_harm) {
            !is_step(line)
        } else if properties_to_explore(claims).next().is_some() {
            is_step(line) && !may_gain_guard(line)
        } else {
            true
        }
    };

    let [changed, _] = differing(&change.timeline, &change.solution);
    let kept = start.lines.iter().filter(has_to_stay).map(|line| line.text.clone());
    kept.filter(|text| !changed.iter().any(|line| line.begins(text))).collect()
}
