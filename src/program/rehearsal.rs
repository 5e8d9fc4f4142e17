//! Simulates a timeline while it's being written, so that each statement can depend on the answers so far.
//!
//! The simulator works out when a line starts as soon as it can, but reads what the line does only when it runs. So
//! each statement waits for an extra client, the timer, whose pause is filled in once the statement's time is known.
//! No statement needs a run from the start.

use super::code::Reply;
use crate::{
    ids::{ClientId, Value},
    lease::Denied,
    sim::{
        Cause, Change, EVENTS_MAX, Event, EventId, EventKind, LineFacts, Moment, Recorder,
        Simulation, State,
    },
    time::Ms,
    timeline::ast::{Action, ClientSpec, Line, Span, Spanned, Statement, Timeline, When},
};
use std::cell::RefCell;

/// For each statement: the timer's pause, the wait for its end, and the statement itself.
const LINES_EACH: usize = 3;

pub(super) struct Rehearsal {
    timeline: Timeline,
    timer: ClientId,
}

/// The simulation right before a statement.
pub(super) struct Cue {
    pub(super) at: Ms,
    pub(super) moment: Moment,
    state: State<()>,
    events: usize,
    /// The timer's next pause. The statement is the line above.
    pause: usize,
}

/// How a statement ended.
pub(super) struct Answer {
    /// When the worker can go on.
    pub(super) at: Ms,
    /// `None` if no request was sent.
    pub(super) reply: Option<Reply>,
    /// What a read returned.
    pub(super) value: Option<Value>,
    pub(super) denied: Option<Denied>,
    pub(super) was_queued: bool,
    pub(super) moment: Moment,
}

impl Rehearsal {
    /// With the names and settings of this timeline, and room for so many statements.
    pub(super) fn new(scene: &Timeline, statements: usize) -> (Self, Cue) {
        let mut timeline = scene.clone();
        let timer = ClientId(u32::try_from(timeline.clients.len()).unwrap_or(u32::MAX));
        timeline.clients.push(ClientSpec::default());
        timeline.cast.clients.push(String::new());
        let line = |statement| Line {
            number: 0,
            span: Span::default(),
            when: When::After(unwritten(Ms::ZERO)),
            statement,
            expected: Vec::new(),
        };
        let forever = Statement::Do(timer, Action::Pause(unwritten(Ms::MAX)));
        // The timer has nothing to retry, so this holds a statement's place and changes nothing.
        let each = [forever, Statement::Resumes(timer), Self::nothing(timer)].map(line);
        timeline.lines = each.into_iter().cycle().take((statements + 1) * LINES_EACH).collect();
        let state = Simulation::new(&timeline, ()).state().clone();
        let start = Cue { at: Ms::ZERO, moment: Moment::default(), state, events: 0, pause: 0 };
        (Self { timeline, timer }, start)
    }

    fn nothing(timer: ClientId) -> Statement {
        Statement::Do(timer, Action::Retry(Default::default()))
    }

    /// Runs the statement at `last`, and all that happens until the next one is due. `None` if the run is cut short.
    pub(super) fn next(&mut self, last: &Cue, at: Ms) -> Option<Cue> {
        let pause = Action::Pause(unwritten(at.minus(last.at)));
        self.timeline.lines[last.pause].statement = Statement::Do(self.timer, pause);
        let heard = self.listen(last);
        let state = self.run(last, &heard, |_| false)?.state().clone();
        let Heard { moment, events, .. } = heard.into_inner();
        Some(Cue { at, moment, state, events, pause: last.pause + LINES_EACH })
    }

    /// Puts a statement at the cue, and looks ahead to its end. `None` if it has none, or the run is cut short.
    pub(super) fn put(&mut self, cue: &Cue, client: ClientId, action: &Action) -> Option<Answer> {
        self.timeline.lines[cue.pause - 1].statement = Statement::Do(client, action.clone());
        let heard = self.listen(cue);
        let is_job = matches!(action, Action::Work(_));
        // A job's renewals aren't answers to the worker.
        let reply = |heard: &Heard| heard.reply.filter(|_| !is_job);
        let is_over = |heard: &Heard| heard.is_over || reply(heard).is_some();
        self.run(cue, &heard, is_over)?;
        let heard = Some(heard.into_inner()).filter(is_over)?;
        let way_back = match action {
            Action::Ask(ask) if !heard.was_queued => ask.reply_delay,
            _ => None,
        };
        Some(Answer {
            at: heard.now.plus(way_back.map_or(Ms::ZERO, |delay| delay.value)),
            reply: reply(&heard),
            value: heard.value,
            denied: heard.denied,
            was_queued: heard.was_queued,
            moment: heard.moment,
        })
    }

    /// Takes back the statement at the cue.
    pub(super) fn clear(&mut self, cue: &Cue) {
        self.timeline.lines[cue.pause - 1].statement = Self::nothing(self.timer);
    }

    fn listen(&self, cue: &Cue) -> RefCell<Heard> {
        RefCell::new(Heard {
            timer: self.timer,
            line: cue.pause.checked_sub(1),
            moment: cue.moment.clone(),
            events: cue.events,
            ..Heard::default()
        })
    }

    /// Runs from the cue until the timer resumes, or until it's enough.
    fn run<'r>(
        &'r self,
        cue: &Cue,
        heard: &'r RefCell<Heard>,
        is_enough: impl Fn(&Heard) -> bool,
    ) -> Option<Simulation<'r, &'r RefCell<Heard>>> {
        let mut simulation = Simulation::from_state(&self.timeline, cue.state.clone(), heard);
        while !heard.borrow().is_due && !is_enough(&heard.borrow()) {
            if heard.borrow().events >= EVENTS_MAX {
                return None;
            }
            simulation.choose(0);
        }
        Some(simulation)
    }
}

fn unwritten(value: Ms) -> Spanned<Ms> {
    Spanned { value, span: Span::default() }
}

/// What has happened since a cue.
#[derive(Default)]
struct Heard {
    timer: ClientId,
    /// The line of the cue's statement.
    line: Option<usize>,
    now: Ms,
    moment: Moment,
    events: usize,
    /// The timer has resumed.
    is_due: bool,
    /// The statement has ended without a reply.
    is_over: bool,
    reply: Option<Reply>,
    value: Option<Value>,
    denied: Option<Denied>,
    was_queued: bool,
}

impl Heard {
    fn note(&mut self, kind: EventKind) {
        use EventKind as E;
        self.reply = Reply::of(kind).or(self.reply);
        self.denied = kind.denied().or(self.denied);
        match kind {
            E::ReadServed { value, .. } => self.value = value,
            E::Queued { .. } => self.was_queued = true,
            E::JobEnded { .. } | E::JobSkipped { .. } | E::NothingToRetry { .. } => {
                self.is_over = true
            }
            _ => {}
        }
    }
}

impl Recorder for &RefCell<Heard> {
    type Id = ();

    fn record(
        &mut self,
        at: Ms,
        line: Option<usize>,
        by: Option<ClientId>,
        kind: EventKind,
        _: &[Cause<()>],
        changes: Vec<Change>,
    ) {
        let mut heard = self.borrow_mut();
        if by == Some(heard.timer) {
            heard.is_due |= matches!(kind, EventKind::Resumed { .. });
            return;
        }
        heard.now = at;
        heard.events += 1;
        heard.moment.apply(&Event {
            id: EventId(0),
            at,
            line: None,
            kind,
            causes: Vec::new(),
            changes,
        });
        if line == heard.line {
            heard.note(kind);
        }
    }

    /// Refuses, so that a client's new belief comes as an event of its own. A run doesn't count that one.
    fn amend(&mut self, (): (), _: Ms, change: Change) -> bool {
        self.borrow_mut().events -= usize::from(matches!(change, Change::Belief { .. }));
        false
    }

    fn facts(&mut self, _: usize) -> Option<&mut LineFacts<()>> {
        None
    }
}
