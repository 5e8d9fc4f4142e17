//! The reader's way through a challenge: its screens, hints and progress.

use super::ChallengeData;
use crate::sql::{
    check::{Check, CheckAct},
    reply::Reply,
};
use fencelab::explore::Answer;
use fencelab_lesson::record::{ChallengeProgress, Move};
use std::rc::Rc;
use yew::Reducible;

fencelab::words! {
    /// The screens of a challenge.
    #[derive(Clone, Copy, PartialEq, Eq, Debug)]
    pub enum Stage;

    Edit = "edit",
    Replay = "replay",
    Done = "done",
}

#[derive(Clone)]
pub enum Act {
    Check(CheckAct),
    EndReplay,
    /// Shows the next hint, then a solution, and then none.
    Hint,
    /// Goes back to the challenge's script, or undoes that.
    Restart,
    LeaveLink,
}

#[derive(Clone)]
pub struct State {
    pub data: Rc<ChallengeData>,
    pub stage: Stage,
    pub check: Check,
    /// The reader's draft, while the script is that of a link. A link changes no progress or score.
    pub own_script: Option<String>,
    /// The draft before a restart, until the next edit.
    pub discarded: Option<String>,
    pub hints: usize,
    pub is_solved: bool,
    /// It was solved before the page was opened, and the reader has neither checked nor restarted since.
    pub is_resumed: bool,
    /// Counts acts.
    pub turn: u32,
    /// Whether the last act has brought a right or a wrong answer.
    pub answer: Option<bool>,
    /// What the last act means for the star.
    pub made: Option<Move>,
    /// The last act has changed the reader's draft or solved the challenge. Saving at other acts would undo another tab's work.
    pub needs_saving: bool,
    /// The last act has brought something that the page has to show.
    pub has_news: bool,
}

impl State {
    pub fn new(data: Rc<ChallengeData>, stored: Option<ChallengeProgress>) -> Self {
        let is_solved = stored.as_ref().is_some_and(|stored| stored.is_solved);
        let draft = stored.map_or_else(|| data.challenge.script.clone(), |stored| stored.script);
        Self {
            stage: Stage::Edit,
            own_script: data.linked.as_ref().map(|_| draft.clone()),
            check: Check::new(data.linked.clone().unwrap_or(draft)),
            discarded: None,
            hints: 0,
            is_solved,
            is_resumed: is_solved,
            turn: 0,
            answer: None,
            made: None,
            needs_saving: false,
            has_news: false,
            data,
        }
    }

    pub fn progress(&self) -> ChallengeProgress {
        ChallengeProgress { script: self.check.script.clone(), is_solved: self.is_solved }
    }

    fn apply_to_check(&mut self, act: CheckAct) {
        match &act {
            CheckAct::Edit(_) => self.note_edit(),
            CheckAct::Start => {
                self.is_resumed = false;
                self.stage = Stage::Edit;
            }
            CheckAct::Stop | CheckAct::Hear(_) | CheckAct::Replay(_) => {}
        }
        self.has_news = self.check.apply(act);
        if self.has_news
            && let Some(verdict) = self.check.verdict.clone()
        {
            self.hear(&verdict);
        }
    }

    fn note_edit(&mut self) {
        self.stage = Stage::Edit;
        self.discarded = None;
        self.needs_saving = self.own_script.is_none();
    }

    fn hear(&mut self, verdict: &Reply) {
        self.stage = if verdict.is_safe() {
            Stage::Done
        } else if verdict.example().is_some() {
            Stage::Replay
        } else {
            Stage::Edit
        };
        // Checking the given script is how a reader sees its bug.
        let is_given = self.check.script == self.data.challenge.script;
        let is_broken = verdict.report().is_some_and(|report| report.answer == Answer::Broken);
        if self.own_script.is_none() && !is_given && (verdict.is_safe() || is_broken) {
            self.answer = Some(verdict.is_safe());
            self.made = Some(if verdict.is_safe() { Move::Solve } else { Move::WrongAnswer });
            self.is_solved |= verdict.is_safe();
            self.needs_saving = verdict.is_safe();
        }
    }

    fn restart(&mut self) {
        self.is_resumed = false;
        let discarded = self.discarded.take();
        self.note_edit();
        if let Some(draft) = discarded {
            self.check.replace(draft);
        } else {
            self.discarded = Some(self.check.script.clone());
            self.check.replace(self.data.challenge.script.clone());
            self.made = self.is_solved.then_some(Move::PlayAgain);
            self.hints = 0;
        }
    }

    /// Whether the reader has won, now or earlier. A link's script wins nothing.
    pub fn shows_win(&self) -> bool {
        self.own_script.is_none() && (self.stage == Stage::Done || self.is_resumed)
    }
}

impl Reducible for State {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        let mut state = Rc::unwrap_or_clone(self);
        state.turn += 1;
        state.answer = None;
        state.made = None;
        state.needs_saving = false;
        state.has_news = !matches!(act, Act::Hint);
        match act {
            Act::Check(act) => state.apply_to_check(act),
            Act::EndReplay => state.stage = Stage::Edit,
            Act::Hint if state.hints > state.data.challenge.hints.len() => state.hints = 0,
            Act::Hint => {
                state.hints += 1;
                state.made = Some(Move::Hint);
            }
            Act::Restart => state.restart(),
            Act::LeaveLink => {
                state.note_edit();
                let draft = state.own_script.take().unwrap_or_default();
                state.check.replace(draft);
            }
        }
        Rc::new(state)
    }
}
