//! The script on the page, its assumptions, and the reader's draft while another script is shown.

use super::CheckSqlData;
use crate::sql::check::{Check, CheckAct};
use fencelab_lesson::record::SqlDraft;
use std::rc::Rc;
use yew::Reducible;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Assumptions {
    /// One crash or lost answer can happen.
    pub has_fault: bool,
    pub short_pauses: bool,
}

/// Where the script on the page is from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Origin {
    Draft,
    Link,
    /// A sample that is shown like a link, so that it doesn't replace the reader's work.
    Sample,
}

fencelab::words! {
    /// How the script on the page has come about, which tells the page where to keep it.
    #[derive(Clone, Copy, PartialEq, Eq, Debug)]
    pub enum Change;

    Loaded = "loaded",
    Edited = "edited",
    Replaced = "replaced",
    Opened = "opened",
    Left = "left",
}

#[derive(Clone)]
pub enum Act {
    Check(CheckAct),
    Assume(Assumptions),
    OpenSample(String),
    /// Makes a stored draft this tab's script.
    OpenDraft(SqlDraft),
    /// Goes back to the reader's draft.
    Leave,
}

#[derive(Clone)]
pub struct State {
    pub data: Rc<CheckSqlData>,
    pub check: Check,
    pub assumptions: Assumptions,
    pub origin: Origin,
    /// The reader's draft, while the script has another origin.
    pub own: Option<SqlDraft>,
    /// Counts acts.
    pub turn: u32,
    /// What the last act has done to the script or its assumptions.
    pub change: Option<Change>,
    /// The last act has ended a check.
    pub has_news: bool,
}

impl State {
    /// A link's script is checked at once.
    pub fn new(data: Rc<CheckSqlData>, own: Option<SqlDraft>) -> Self {
        let mut state = Self {
            data,
            check: Check::default(),
            assumptions: Assumptions::default(),
            origin: Origin::Draft,
            own: None,
            turn: 0,
            change: Some(Change::Loaded),
            has_news: false,
        };
        if let Some(linked) = state.data.linked.clone() {
            state.origin = Origin::Link;
            state.own = own;
            state.show(linked);
            state.check.apply(CheckAct::Start);
        } else {
            state.show(own.unwrap_or_else(|| {
                sample(state.data.samples.first().cloned().unwrap_or_default())
            }));
        }
        state
    }

    pub fn draft(&self) -> SqlDraft {
        SqlDraft {
            text: self.check.script.clone(),
            faults: self.assumptions.has_fault.into(),
            short_pauses: self.assumptions.short_pauses,
        }
    }

    fn show(&mut self, SqlDraft { text, faults, short_pauses }: SqlDraft) {
        self.check.replace(text);
        self.assumptions = Assumptions { has_fault: faults > 0, short_pauses };
    }

    /// It becomes the draft only if the reader has written nothing there.
    fn open_sample(&mut self, text: String) {
        if self.origin == Origin::Draft && !self.has_own_text() {
            self.change = Some(Change::Replaced);
        } else {
            if self.origin == Origin::Draft {
                self.own = Some(self.draft());
            }
            self.origin = Origin::Sample;
            self.change = Some(Change::Opened);
        }
        self.show(sample(text));
    }

    fn open_draft(&mut self, draft: SqlDraft) {
        let change = if self.origin == Origin::Draft { Change::Replaced } else { Change::Left };
        self.change = Some(change);
        self.origin = Origin::Draft;
        self.own = None;
        self.show(draft);
    }

    fn has_own_text(&self) -> bool {
        let script = &self.check.script;
        !script.trim().is_empty() && self.data.samples.iter().all(|sample| sample != script)
    }
}

fn sample(text: String) -> SqlDraft {
    SqlDraft { text, ..SqlDraft::default() }
}

impl Reducible for State {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        let mut state = Rc::unwrap_or_clone(self);
        state.turn += 1;
        state.change = None;
        state.has_news = false;
        match act {
            Act::Check(act) => {
                state.change = matches!(act, CheckAct::Edit(_)).then_some(Change::Edited);
                state.has_news = state.check.apply(act);
            }
            Act::Assume(assumptions) => {
                state.assumptions = assumptions;
                state.check.outdate();
                state.change = Some(Change::Edited);
            }
            Act::OpenSample(text) => state.open_sample(text),
            Act::OpenDraft(draft) => state.open_draft(draft),
            Act::Leave => {
                if let Some(own) = state.own.take() {
                    state.open_draft(own);
                }
            }
        }
        Rc::new(state)
    }
}
