//! Writes an order with its times as a timeline.

use super::times::{Order, Timing};
use crate::{
    explore::{
        model::{Kind, Mishap, Pending},
        print::Printer,
        scenario::{Op, given, travel_of},
        timers::{Beat, Rank, Timer, timers},
    },
    order,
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
    beat: usize,
    statement: Statement,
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
            (0..self.order.beats.len()).flat_map(|it| self.lines(it)).collect();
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
                    it.at == ends
                        && it.beat >= pause.until
                        && matches!(it.statement, Statement::Do(who, _) if who == client)
                };
                // A partition wouldn't wait with its read.
                let may_wait = self.unanswered_read(pause.until).is_none();
                if may_wait && (always_paused || self.times[pause.until - 1] < ends) {
                    lines.iter_mut().filter(is_next).for_each(|it| it.at = waits);
                }
                since = may_wait.then_some((at, ends));
                let statement = Statement::Do(client, Action::Pause(given(pause.paused)));
                lines.push(Line { at, beat: pause.after, statement });
            }
        }
        lines.extend(self.deadlocked());
        order::by_key(&mut lines, |it| u64::from(it.at.0) << 32 | it.beat as u64);
        let width = lines.iter().map(|it| it.at.to_string().len()).max().unwrap_or(0);
        let mut text = self.scene() + "\n";
        for Line { at, beat, statement } in lines {
            let note = match &statement {
                Statement::Do(_, action) if is_raise(action) => self.note(beat),
                _ => "",
            };
            text += &format!(
                "{:width$}  {}{note}\n",
                at.to_string(),
                Printer(&scenario.timeline).statement(&statement)
            );
        }
        text.extend((0..self.order.beats.len()).filter_map(|it| self.check(it)));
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
    fn find(&self, from: usize, is_it: impl Fn(&Beat) -> bool) -> usize {
        let beats = self.order.beats;
        (from..beats.len()).find(|it| is_it(&beats[*it])).unwrap_or(beats.len())
    }

    fn lines(&self, index: usize) -> Vec<Line> {
        let (scenario, beat) = (self.order.world.rules.scenario, &self.order.beats[index]);
        let line = |statement| Line { at: self.times[index], beat: index, statement };
        let (mut lines, after) =
            self.slow(index).map_or((Vec::new(), None), |(on, off)| (vec![on], Some(off)));
        match (beat.made.kind, beat.made.step) {
            (Kind::Pass(lock, _), _) if beat.by_clock => {
                let lease =
                    scenario.timeline.locks[scenario.timeline.whole(lock).index()].lease.value;
                let fault = LockFault::Clock { by_ms: lease.0.cast_signed() };
                lines.push(line(Statement::LockFault(lock, fault, Span::default())));
            }
            (Kind::Step, Some(step)) if self.check(index).is_none() => {
                let read = self.unanswered_read(index);
                // A fenced read has a raise in its place.
                if read.is_none() || scenario.steps[step].action().is_some_and(is_raise) {
                    lines.push(line(self.statement(index, step)));
                }
                lines.extend(read.into_iter().flatten().map(line));
            }
            (Kind::Fault(step), _) => {
                lines.push(line(self.statement(index, step)));
                let missed = beat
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
        let beat = self.order.beats.get(index).filter(|beat| beat.made.loses_answer)?;
        let step = world.actor(&beat.before, beat.made.actor?).next_step(world.rules.scenario)?;
        let Statement::Do(client, Action::Read { store, .. }) = step.statement else { return None };
        let cut = ClientFault::Partition { from: vec![Peer::Store(store)], keeps_messages: false };
        let heal = Statement::ClientFault(client, ClientFault::Heal);
        Some([Statement::ClientFault(client, cut), step.statement.clone(), heal])
    }

    /// A comment for a lost answer that changes nothing in a timeline, only what the worker does next.
    fn note(&self, index: usize) -> &'static str {
        if self.order.beats[index].made.loses_answer { "  # reply lost" } else { "" }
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
        let Order { world, beats } = self.order;
        // The move with which such a task of this step happens. `None` if there never is one.
        let when = |is_it: fn(&Pending) -> bool| {
            let is_own = |it: &Pending| it.line() == step && is_it(it);
            let found = self.find(index, |it| it.task.as_ref().is_some_and(is_own));
            let is_left = world
                .actor(&beats.last()?.after, beats[index].made.actor?)
                .pending
                .iter()
                .any(is_own);
            (found < beats.len() || is_left).then_some(found)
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
        match beats.get(arrives).map(|it| it.made.kind) {
            Some(Kind::Pending(_, Some(Mishap::ReplyLost))) => travel.reply_lost = true,
            Some(Kind::Pending(_, Some(Mishap::Lost))) => {
                (travel.lost, travel.reply_lost, travel.delay) = (true, false, None)
            }
            _ => {}
        }
    }

    /// If a gateway forwards a write that takes longer than usual: the lines that make its store slow for just that one.
    fn slow(&self, index: usize) -> Option<(Line, Line)> {
        let (world, beat) = (self.order.world, &self.order.beats[index]);
        let forwarded =
            beat.events.iter().find(|it| matches!(it.kind, EventKind::WriteForwarded { .. }))?;
        let request = forwarded.kind.request()?;
        let timer = Timer::Forward((beat.made.step?, request.copy, request.store));
        let (_, after) = timers(world, &beat.after).into_iter().find(|it| it.0 == timer)?;
        let arrives = self.times[index].plus(after);
        let by = self.times[self.find(index, |it| it.ends == Some(timer))].minus(arrives);
        let line = |at, by| Line {
            at,
            beat: index,
            statement: Statement::StoreFault(request.store, StoreFault::Slow { by }),
        };
        // At one moment, messages come before lines.
        let lead = if after == Ms::ZERO && beat.rank == Rank::Line {
            0
        } else {
            (self.timing.unit.0 / 2).max(1)
        };
        (by > Ms::ZERO).then(|| (line(arrives.minus(Ms(lead)), by), line(arrives, Ms::ZERO)))
    }

    /// A `check`, or a `try acquire` that is turned away, as an expectation about the holder.
    fn check(&self, index: usize) -> Option<String> {
        let (world, beat) = (self.order.world, &self.order.beats[index]);
        let (scenario, cast) = (world.rules.scenario, &world.rules.scenario.timeline.cast);
        let actor =
            beat.made.actor.filter(|_| beat.made.kind == Kind::Step && beat.events.is_empty())?;
        let lock = match world.actor(&beat.before, actor).next_op(scenario)? {
            Op::Check(lock) => lock,
            _ => scenario.steps[beat.made.step?].acquires()?,
        };
        let holder = world.service(&beat.before).part.leases.holder(Ms::ZERO, lock);
        let holder = holder
            .map_or("free".to_owned(), |it| ["holder = ", cast.client(it.holder).raw()].concat());
        let (at, note) = (self.times[index], self.note(index));
        Some(format!("expect {} {holder} at {at}{note}\n", cast.lock(lock).raw()))
    }

    /// A request that is denied is no move. Clients in a deadlock make theirs at the end.
    fn deadlocked(&self) -> Vec<Line> {
        let (Order { world, beats }, scenario) = (self.order, self.order.world.rules.scenario);
        let asks = |actor| {
            let state = &beats.last().filter(|it| world.is_deadlocked(&it.after, actor))?.after;
            let actor = Some(world.actor(state, actor)).filter(|it| it.queued.is_empty())?;
            Some(Line {
                at: self.times[beats.len() - 1],
                beat: beats.len(),
                statement: actor.next_step(scenario)?.statement.clone(),
            })
        };
        (0..scenario.scripts.len()).filter_map(asks).collect()
    }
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
