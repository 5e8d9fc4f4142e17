//! Proves that a scored task on the three machines can be solved, and takes some steps.

use super::{
    claim::Proof,
    prover::Prover,
    run::{ExerciseFlaw, explained, no_goal, split_goal},
    text::{check_readable, first_warning},
    verdict::Flaw,
};
use fencelab::{
    edit::taps::{without_expects, without_steps},
    program::Document,
    timeline::parse,
};
use fencelab_lesson::{bilingual, question::Change};

impl Prover<'_> {
    /// The task whose goals are the `expect` lines of its start, and why it isn't proved.
    pub(crate) fn prove_task(
        &mut self,
        start: &str,
        solution: &str,
    ) -> Result<(Change, Vec<ExerciseFlaw>), ExerciseFlaw> {
        let whole_start = Document::of_timeline(start);
        check_readable(&whole_start).map_err(ExerciseFlaw::Start)?;
        let (_, goal) = split_goal(start);
        if goal.is_empty() {
            return Err(no_goal());
        }
        let board = without_expects(whole_start.parsed());
        // Only its size counts. A start's steps are the beginning of a story, so its warnings are about what isn't there yet.
        self.check_text(&Proof { text: board.clone(), ..Proof::default() })
            .map_err(ExerciseFlaw::Start)?;
        let slip = self.check_timeline(solution).map_err(ExerciseFlaw::Solution)?;

        let solved = without_expects(&parse(solution));
        let slip = slip.or_else(|| first_warning(&Document::parse(&format!("{solved}{goal}"))));
        let (change, flaw) = Change::task(&board, &goal, &solved);
        let mut flaws = Vec::from_iter(slip.map(ExerciseFlaw::Solution));
        flaws.extend(flaw.map(|flaw| explained(flaw, &change)).or_else(|| takes_no_step(&change)));
        Ok((change, flaws))
    }
}

/// A reader may clear the steps, and nothing goes wrong in an empty story.
fn takes_no_step(task: &Change) -> Option<ExerciseFlaw> {
    let mut empty =
        [&task.timeline, &task.solution].into_iter().map(|text| without_steps(&parse(text)));
    empty.any(|text| task.grade(&text).is_pass()).then(|| {
        ExerciseFlaw::Start(Flaw::refuted(bilingual!(
            zh: "不做任何一步也能达到目标：请再加一行`expect`，写出必须发生的事，例如`expect A rejected`",
            en: "a story without any steps meets these goals: add an `expect` line about something that has to happen, such as `expect A rejected`",
        )))
    })
}
