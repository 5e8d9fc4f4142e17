//! Writes an order with its times as a timeline.

use super::times::{Order, Timing};
use crate::{
    explore::{
        model::{Actor, Kind, Mishap, Pending, Rules, World},
        print::Printer,
        scenario::{given, travel_of},
        search::Model,
        timers::{Delivery, Timer, running_timers},
        transition::{Rank, Transition},
    },
    ids::{ClientId, KeyId, LockId},
    program::{
        LockView, Op, Reply,
        stand_in::{self, CHECK, TRY_ACQUIRE},
    },
    sim::{EventKind, Task},
    time::Ms,
    timeline::{
        ast::{Action, ClientFault, LockFault, Peer, Span, Statement, StoreFault},
        parse,
    },
};

/// A line of the timeline, and the move that it belongs to.
struct Line {
    at: Ms,
    transition: usize,
    says: Says,
}

enum Says {
    /// With a comment, unless that's empty.
    Statement(Statement, String),
    /// The whole line, for what a worker does that a timeline's client can't.
    Text(String),
}

impl Line {
    fn new(at: Ms, transition: usize, statement: Statement) -> Self {
        Self { at, transition, says: Says::Statement(statement, String::new()) }
    }

    fn is_action_of(&self, client: ClientId) -> bool {
        matches!(self.says, Says::Statement(Statement::Do(subject, _), _) if subject == client)
    }
}

/// An order with its times.
pub(super) struct Writer<'w> {
    pub(super) order: &'w Order<'w>,
    /// One for each move, and then the end: when what is still on its way arrives.
    pub(super) times: Vec<Ms>,
    pub(super) timing: Timing,
}

impl Writer<'_> {
    /// With `always_paused`, no client looks at its clock before the end.
    pub(super) fn text(&self, always_paused: bool) -> String {
        let scenario = self.order.world.rules.scenario;
        let mut lines: Vec<Line> =
            (0..self.order.transitions.len()).flat_map(|it| self.lines(it)).collect();
        for client in (0..scenario.scripts.len()).filter_map(|it| scenario.client(it)) {
            let mut since = None;
            for pause in
                self.order.pauses(client.index(), &self.times, self.timing.unit, always_paused)
            {
                // What a client does after a pause waits for its end, wherever somebody drags that.
                let ends = pause.from.plus(pause.paused);
                let at = since
                    .filter(|(_, until)| always_paused && *until == pause.from)
                    .map_or(pause.from, |(at, _)| at);
                let waits = if always_paused { at } else { at.plus(self.timing.unit).min(ends) };
                let is_next = |it: &&mut Line| {
                    it.at == ends && it.transition >= pause.until && it.is_action_of(client)
                };
                // A partition wouldn't wait with its read.
                let may_wait = self.unanswered_read(pause.until).is_none();
                if may_wait && (always_paused || self.times[pause.until - 1] < ends) {
                    lines.iter_mut().filter(is_next).for_each(|it| it.at = waits);
                }
                since = may_wait.then_some((at, ends));
                let statement = Statement::Do(client, Action::Pause(given(pause.paused)));
                lines.push(Line::new(at, pause.after, statement));
            }
        }
        lines.extend(self.waiting_in_vain());
        lines.sort_by_key(|line| (line.at, line.transition));
        let width = lines.iter().map(|it| it.at.to_string().len()).max().unwrap_or(0);
        let mut text = self.scene() + "\n";
        for Line { at, says, .. } in lines {
            text += &match says {
                Says::Text(line) => line,
                Says::Statement(statement, comment) => {
                    let statement = Printer(scenario).statement(&statement);
                    let sign = if comment.is_empty() { "" } else { "  # " };
                    format!("{:width$}  {statement}{sign}{comment}", at.to_string())
                }
            };
            text.push('\n');
        }
        text
    }

    fn scene(&self) -> String {
        let mut scene = self.order.world.rules.scenario.scene.clone();
        if let Some(gap) = self.timing.gap {
            for Span { start, end } in
                parse(&scene).timeline.stores.iter().rev().filter_map(|it| Some(it.gap?.span))
            {
                scene.replace_range(start as usize..end as usize, &gap.to_string());
            }
        }
        scene
    }

    /// The first move from this one on that is like this, or else the end.
    fn find(&self, from: usize, is_it: impl Fn(&Transition) -> bool) -> usize {
        let transitions = self.order.transitions;
        (from..transitions.len()).find(|it| is_it(&transitions[*it])).unwrap_or(transitions.len())
    }

    fn lines(&self, index: usize) -> Vec<Line> {
        let (scenario, transition) =
            (self.order.world.rules.scenario, &self.order.transitions[index]);
        let at = self.times[index];
        let line = |statement| Line::new(at, index, statement);
        let (mut lines, after) =
            self.slow(index).map_or((Vec::new(), None), |(on, off)| (vec![on], Some(off)));
        match (transition.made.kind, transition.made.step) {
            (Kind::Pass(lock, _), _) if transition.by_clock => {
                let lease =
                    scenario.timeline.locks[scenario.timeline.whole(lock).index()].lease.value;
                let fault = LockFault::Clock { by_ms: lease.0.cast_signed() };
                let statement = Statement::LockFault(lock, fault, Span::default());
                let says = Says::Statement(statement, self.skipped_time(transition, lock));
                lines.push(Line { at, transition: index, says });
            }
            (Kind::Step, _) if transition.events.is_empty() => {
                let text = self.without_event(index);
                lines.extend(text.map(|text| Line {
                    at,
                    transition: index,
                    says: Says::Text(text),
                }));
            }
            (Kind::Step, Some(step)) => {
                let read = self.unanswered_read(index);
                // A fenced read has a raise in its place.
                if read.is_none() || scenario.steps[step].action().is_some_and(is_raise) {
                    let says =
                        Says::Statement(self.statement(index, step), self.comment(index, step));
                    lines.push(Line { at, transition: index, says });
                }
                lines.extend(read.into_iter().flatten().map(line));
            }
            (Kind::Fault(step), _) => {
                lines.push(line(self.statement(index, step)));
                let missed = transition
                    .events
                    .iter()
                    .filter(|it| matches!(it.kind, EventKind::StepLost { task: Some(_), .. }));
                lines.extend(missed.filter_map(|it| {
                    Some(line(scenario.steps[it.line? as usize].statement.clone()))
                }));
            }
            _ => {}
        }
        lines.extend(after);
        lines
    }

    /// If this move is a read whose answer gets lost: the lines that say so. A timeline needs a partition for that.
    fn unanswered_read(&self, index: usize) -> Option<[Statement; 3]> {
        let world = self.order.world;
        let transition =
            self.order.transitions.get(index).filter(|transition| transition.made.loses_answer)?;
        let step = world
            .actor(&transition.before, transition.made.actor?)
            .next_step(world.rules.scenario)?;
        let Statement::Do(client, Action::Read { store, .. }) = step.statement else { return None };
        let cut = ClientFault::Partition { from: vec![Peer::Store(store)], keeps_messages: false };
        let heal = Statement::ClientFault(client, ClientFault::Heal);
        Some([Statement::ClientFault(client, cut), step.statement.clone(), heal])
    }

    /// What setting the lock's clock stands for, unless clocks are meant to differ.
    fn skipped_time(&self, transition: &Transition, lock: LockId) -> String {
        let world = self.order.world;
        let Rules { scenario, options, .. } = world.rules;
        if options.short_pauses && !options.clocks_agree {
            return String::new();
        }
        let lease = Printer(scenario).length(scenario.timeline.locks[lock.index()].lease);
        let is_paused =
            |actor: &&Actor| !actor.is_over(scenario) && actor.wants(scenario).is_none();
        match holder(world, transition, lock)
            .filter(is_paused)
            .and_then(|actor| scenario.client(actor.index))
        {
            Some(client) => {
                format!("= {} pause {lease}", scenario.timeline.cast.client(client).raw())
            }
            None => format!("= wait {lease}"),
        }
    }

    /// Whether another step of this order has the same key.
    fn is_shared(&self, key: KeyId, step: usize) -> bool {
        let steps = &self.order.world.rules.scenario.steps;
        let mut others = self
            .order
            .transitions
            .iter()
            .filter_map(|transition| transition.made.step)
            .filter(|other| *other != step);
        others.any(|other| steps[other].write().is_some_and(|write| write.key == Some(key)))
    }

    /// What a step means to its worker, if the timeline's line doesn't say that.
    fn comment(&self, index: usize, step: usize) -> String {
        let Order { world, transitions } = self.order;
        let (scenario, transition) = (world.rules.scenario, &transitions[index]);
        let step = &scenario.steps[step];
        let is_denied = transition.has(|kind| Reply::of(kind) == Some(Reply::Denied));
        let client = transition.made.actor.and_then(|actor| scenario.client(actor));
        match (step.action(), client) {
            (Some(Action::Raise { .. }), _) if transition.made.loses_answer => {
                "reply lost".to_owned()
            }
            (None, Some(client)) if transition.made.loses_answer => {
                format!("{} mint: reply lost", scenario.timeline.cast.client(client).raw())
            }
            _ if scenario.is_program && step.acquires().is_some() && !step.insists && is_denied => {
                "try acquire: denied".to_owned()
            }
            _ => String::new(),
        }
    }

    /// The statement of a step that begins with this move, with the times of the order.
    fn statement(&self, index: usize, step: usize) -> Statement {
        let mut statement = self.order.world.rules.scenario.steps[step].statement.clone();
        let since = |earlier: usize| self.times[index].minus(self.times[earlier]);
        match &mut statement {
            Statement::Do(_, action) => self.time_action(index, step, action),
            Statement::ClientFault(client, ClientFault::Crash { length, .. }) => {
                let back = self.find(index, |it| {
                    it.has(|kind| kind == EventKind::Restarted { client: *client })
                });
                length.value = self.times[back].minus(self.times[index]);
            }
            Statement::LockFault(lock, LockFault::Failover { losing, .. }, _)
                if !self.timing.keeps_lag || *losing == Ms::ZERO =>
            {
                let lost = self.order.first_lost(index, *lock);
                *losing = if lost == index {
                    Ms::ZERO
                } else {
                    since(lost).plus(self.timing.unit.max(Ms(1)))
                };
            }
            _ => {}
        }
        statement
    }

    fn time_action(&self, index: usize, step: usize, action: &mut Action) {
        let Order { world, transitions } = self.order;
        // The move with which such a task of this step happens. `None` if there never is one.
        let when = |is_it: fn(&Pending) -> bool| {
            let is_own = |it: &Pending| it.line() == step && is_it(it);
            let found = self.find(index, |it| it.task.as_ref().is_some_and(is_own));
            let is_left = world
                .actor(&transitions.last()?.after, transitions[index].made.actor?)
                .pending
                .iter()
                .any(is_own);
            (found < transitions.len() || is_left).then_some(found)
        };
        let between = |from: usize, to: usize| {
            Some(self.times[to].minus(self.times[from])).filter(|it| *it > Ms::ZERO).map(given)
        };
        let sent = when(|it| matches!(it, Task::GuardedWrite(..))).unwrap_or(index);
        let arrives = when(|it| is_copy(it) == Some(false)).unwrap_or(sent);
        match action {
            Action::CheckThenWrite(it) | Action::RenewThenWrite(it) => {
                it.gap = between(index, sent)
            }
            // The explorer's own key is only there to show a retry.
            Action::Write(write) => {
                let retry_keys = &world.rules.scenario.retry_keys;
                write.key =
                    write.key.filter(|key| !retry_keys.contains(key) || self.is_shared(*key, step));
            }
            Action::Ask(ask) => {
                ask.reply_delay =
                    when(|it| matches!(it, Task::Answer { .. })).and_then(|it| between(arrives, it))
            }
            _ => {}
        }
        let Some(travel) = travel_of(action) else { return };
        travel.delay = between(sent, arrives);
        travel.copy = when(|it| is_copy(it) == Some(true))
            .and_then(|it| between(arrives, it))
            .or(travel.copy);
        match transitions.get(arrives).map(|it| it.made.kind) {
            Some(Kind::Pending(_, Some(Mishap::ReplyLost))) => travel.reply_lost = true,
            Some(Kind::Pending(_, Some(Mishap::Lost))) => {
                (travel.lost, travel.reply_lost, travel.delay) = (true, false, None)
            }
            _ => {}
        }
    }

    /// If a gateway forwards a write that takes longer than usual: the lines that make its store slow for just that one.
    fn slow(&self, index: usize) -> Option<(Line, Line)> {
        let (world, transition) = (self.order.world, &self.order.transitions[index]);
        let forwarded = transition
            .events
            .iter()
            .find(|it| matches!(it.kind, EventKind::WriteForwarded { .. }))?;
        let request = forwarded.kind.request()?;
        let timer = Timer::Forward(Delivery::new(transition.made.step?, request));
        let running = running_timers(world, &transition.after);
        let after = running.iter().find(|other| other.timer == timer)?.length;
        let arrives = self.times[index].plus(after);
        let by = self.times[self.find(index, |it| it.ends == Some(timer))].minus(arrives);
        let line = |at, by| {
            Line::new(at, index, Statement::StoreFault(request.store, StoreFault::Slow { by }))
        };
        // At one moment, messages come before lines.
        let lead = if after == Ms::ZERO && transition.rank == Rank::Line {
            0
        } else {
            (self.timing.unit.0 / 2).max(1)
        };
        (by > Ms::ZERO).then(|| (line(arrives.minus(Ms(lead)), by), line(arrives, Ms::ZERO)))
    }

    /// The line for an instruction that the simulator doesn't run: a comment for a `wait`, and an expectation about the
    /// holder for a `check`, or for a request that is turned away.
    fn without_event(&self, index: usize) -> Option<String> {
        let (world, transition) = (self.order.world, &self.order.transitions[index]);
        let (scenario, at) = (world.rules.scenario, self.times[index]);
        let (actor, cast) =
            (world.actor(&transition.before, transition.made.actor?), &scenario.timeline.cast);
        let name = cast.client(scenario.client(actor.index)?).raw();
        let op = actor.next_op(scenario)?;
        let step = op.statement().map(|step| &scenario.steps[step]);
        if let Some(Action::Pause(length)) = step.and_then(|step| step.action()) {
            let length = Printer(scenario).length(*length);
            return (!actor.sleeps).then(|| format!("# {at} {name} wait {length}"));
        }
        let (lock, request) = match op {
            Op::Check(lock) => (lock, CHECK),
            Op::Try(_) => (step?.acquires()?, TRY_ACQUIRE),
            _ => (step?.acquires()?, "acquire"),
        };
        let locks =
            LockView { leases: &world.service(&transition.before).part.leases, now: Ms::ZERO };
        let reply = match op {
            _ if transition.made.loses_answer => Reply::Unanswered,
            Op::Check(_) => locks.check(&actor.client.machine, lock),
            _ => Reply::Denied,
        };
        let comment = stand_in::comment(name, request, reply);
        Some(format!("{}  # {comment}", locks.expect_holder(lock, at, cast)))
    }

    /// A request that is denied is no move. Clients that wait in vain make theirs at the end.
    fn waiting_in_vain(&self) -> Vec<Line> {
        let Order { world, transitions } = self.order;
        let scenario = world.rules.scenario;
        let state = transitions.last().map_or_else(|| world.start(), |last| last.after.clone());
        let end = self.times[transitions.len().saturating_sub(1)];
        let actors = 0..scenario.scripts.len();
        let is_stuck = actors.clone().all(|index| {
            world.waits_without_end(&state, index) || world.actor(&state, index).is_over(scenario)
        });
        let mut lines = Vec::new();
        for index in actors {
            let actor = world.actor(&state, index);
            let Some(step) = actor.next_step(scenario).filter(|_| actor.queued.is_empty()) else {
                continue;
            };
            let times = if world.is_deadlocked(&state, index) {
                vec![end]
            } else if is_stuck {
                // A client that asks only once may have given up.
                vec![end.plus(Ms(1_000)), end.plus(Ms(2_000))]
            } else {
                Vec::new()
            };
            lines.extend(
                times
                    .into_iter()
                    .map(|at| Line::new(at, transitions.len(), step.statement.clone())),
            );
        }
        lines
    }
}

/// Who holds the lock before this move.
pub(super) fn holder<'w>(
    world: &'w World,
    transition: &Transition,
    lock: LockId,
) -> Option<&'w Actor> {
    let grant = world.service(&transition.before).part.leases.holder(Ms::ZERO, lock)?;
    Some(world.actor(&transition.before, grant.holder.index()))
}

fn is_raise(action: &Action) -> bool {
    matches!(action, Action::Raise { .. })
}

/// For a client's request: whether it's the copy.
fn is_copy(task: &Pending) -> Option<bool> {
    match task {
        Task::Arrive { request, .. } if !request.forwarded => Some(request.copy),
        Task::Ask(request) => Some(request.copy),
        _ => None,
    }
}
