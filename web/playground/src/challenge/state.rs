//! What the reader has written, and what the checker has said about it.

use super::{ChallengeData, verdict::Verdict};
use crate::ui::stars::Move;
use std::{mem::replace, rc::Rc};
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
    Edit(String),
    Check,
    Stop,
    Hear(Rc<Verdict>),
    /// Shows this many events of the order that breaks it.
    Replay(usize),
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
    pub script: String,
    /// The reader's draft, while the script is that of a link. A link changes no progress or score.
    pub own_script: Option<String>,
    /// The draft before a restart, until the next edit.
    pub discarded: Option<String>,
    pub is_checking: bool,
    pub verdict: Option<Rc<Verdict>>,
    /// The script has changed since the verdict.
    pub is_outdated: bool,
    pub replayed: usize,
    pub hints: usize,
    is_solved: bool,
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
    /// `stored` is a text of [`Self::progress_over`].
    pub fn new(data: Rc<ChallengeData>, stored: Option<&str>) -> Self {
        let draft = stored.and_then(|stored| stored.split_once('\t')).map(|(_, draft)| draft);
        let draft = draft.unwrap_or(&data.challenge.script).to_owned();
        Self {
            stage: Stage::Edit,
            own_script: data.linked.as_ref().map(|_| draft.clone()),
            script: data.linked.clone().unwrap_or(draft),
            discarded: None,
            is_checking: false,
            verdict: None,
            is_outdated: false,
            replayed: 0,
            hints: 0,
            is_solved: stored.is_some_and(says_solved),
            is_resumed: stored.is_some_and(says_solved),
            turn: 0,
            answer: None,
            made: None,
            needs_saving: false,
            has_news: false,
            data,
        }
    }

    /// `solved` or `started`, a tab, and the draft. `stored` is the text that it replaces: another tab may have solved it.
    pub fn progress_over(&self, stored: Option<&str>) -> String {
        let is_solved = self.is_solved || stored.is_some_and(says_solved);
        format!("{}\t{}", if is_solved { "solved" } else { "started" }, self.script)
    }

    /// Returns the script that it replaces.
    fn edit(&mut self, script: String) -> String {
        // Why it was wrong helps with the fix, but "safe" must never stand beside another script.
        self.verdict.take_if(|verdict| verdict.is_safe());
        self.is_outdated = true;
        self.is_checking = false;
        self.stage = Stage::Edit;
        self.discarded = None;
        self.needs_saving = self.own_script.is_none();
        replace(&mut self.script, script)
    }

    fn hear(&mut self, verdict: Rc<Verdict>) {
        self.stage = if verdict.is_safe() {
            Stage::Done
        } else if verdict.example.is_some() {
            Stage::Replay
        } else {
            Stage::Edit
        };
        // Checking the given script is how a reader sees its bug.
        let is_attempt = self.own_script.is_none() && self.script != self.data.challenge.script;
        if is_attempt && self.stage != Stage::Edit {
            self.answer = Some(verdict.is_safe());
            self.made = Some(if verdict.is_safe() { Move::Solve } else { Move::WrongAnswer });
            self.is_solved |= verdict.is_safe();
            self.needs_saving = verdict.is_safe();
        }
        self.verdict = Some(verdict);
        self.is_checking = false;
        self.is_outdated = false;
        self.replayed = 0;
    }

    fn restart(&mut self) {
        self.is_resumed = false;
        if let Some(draft) = self.discarded.take() {
            self.edit(draft);
        } else {
            let draft = self.edit(self.data.challenge.script.clone());
            self.discarded = Some(draft);
            self.made = self.is_solved.then_some(Move::PlayAgain);
            self.hints = 0;
        }
        self.verdict = None;
    }

    /// Whether the reader has won, now or earlier. A link's script wins nothing.
    pub fn shows_win(&self) -> bool {
        self.own_script.is_none() && (self.stage == Stage::Done || self.is_resumed)
    }

    /// Whether a button would do nothing, because there's no event to show.
    pub fn is_pointless(&self, act: &Act) -> bool {
        matches!(act, Act::Replay(shown) if *shown == self.replayed || *shown > self.events())
    }

    fn events(&self) -> usize {
        let example = self.verdict.as_ref().and_then(|verdict| verdict.example.as_ref());
        example.map_or(0, |example| example.events.len())
    }
}

fn says_solved(progress: &str) -> bool {
    progress.starts_with("solved\t")
}

impl Reducible for State {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        let mut state = Rc::unwrap_or_clone(self);
        state.turn += 1;
        state.answer = None;
        state.made = None;
        state.needs_saving = false;
        state.has_news = !matches!(act, Act::Edit(_) | Act::Check | Act::Replay(_) | Act::Hint);
        match act {
            Act::Edit(script) => {
                state.edit(script);
            }
            Act::Check => {
                state.is_checking = true;
                state.is_resumed = false;
                state.verdict = None;
                state.stage = Stage::Edit;
            }
            Act::Stop => state.is_checking = false,
            Act::Hear(verdict) if state.is_checking => state.hear(verdict),
            // It's about an earlier script.
            Act::Hear(_) => state.has_news = false,
            Act::Replay(shown) => state.replayed = shown.min(state.events()),
            Act::EndReplay => state.stage = Stage::Edit,
            Act::Hint if state.hints > state.data.challenge.hints.len() => state.hints = 0,
            Act::Hint => {
                state.hints += 1;
                state.made = Some(Move::Hint);
            }
            Act::Restart => state.restart(),
            Act::LeaveLink => {
                state.edit(state.own_script.clone().unwrap_or_default());
                state.own_script = None;
                state.verdict = None;
            }
        }
        Rc::new(state)
    }
}
