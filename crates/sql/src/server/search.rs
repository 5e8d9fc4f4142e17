//! Tries every order up to a number of pauses, those with fewer pauses and faults first. A server
//! has no states to go back to, so each order runs from the start.

use super::{
    ending::Ending,
    order::{Choice, Order},
    recorder::Recorder,
    runner::ServerRunner,
    settings::{Progress, ServerSettings},
};
use crate::{
    explain::{
        example::{Example, example},
        report::Deadlock,
    },
    rule::{
        action::{Action, Move},
        clock::Clock,
        engine::{Content, Engine, Found},
        judge::{FirstTry, Judge, Rule},
        limit::{Halt, Limit},
        serial::serials,
        shortest::shorten_waits,
        trace::{EventKind, Trace},
    },
};
use std::{
    collections::{BTreeMap, VecDeque},
    rc::Rc,
};

/// How often the workers race, if we can't pause inside some statement.
const RACES: u32 = 300;

/// How often an order that went wrong is run again until it's recorded going wrong. Workers that
/// wait for the same lock race for it.
const RECORDINGS_MAX: usize = 20;

/// An order is given by the places where it doesn't take the first choice. This is the last one.
struct Deviation {
    earlier: Option<Rc<Deviation>>,
    /// How many moves come before it.
    place: usize,
    next: Move,
}

type Deviations = Option<Rc<Deviation>>;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
struct Cost {
    /// Such orders come last, so that one of them is only shown if that pause is the cause.
    has_pause_inside: bool,
    pauses: u8,
    faults: u8,
    long_pauses: u8,
    pauses_before_commits: u8,
}

/// An order that has run.
struct Run {
    ending: Ending,
    way: Vec<Move>,
    /// Before each move.
    choices: Vec<Vec<Choice>>,
}

/// What has to stay the same while the pauses of an order that goes wrong get shorter.
#[derive(PartialEq)]
struct Outcome {
    violated: Option<Rule>,
    result: Found,
    first_tries: Vec<FirstTry>,
    succeeded: Vec<usize>,
}

pub(super) struct Search<'s, 'r> {
    pub(super) runner: ServerRunner<'r>,
    pub(super) judge: Judge,
    settings: &'s ServerSettings,
    queues: BTreeMap<Cost, VecDeque<Deviations>>,
    /// How many have been queued so far, and how many have run.
    known_orders: u32,
    pub(super) orders: u32,
    pub(super) races: u32,
    /// The most workers that have got to the end in one order, reapers aside.
    pub(super) most_successes: usize,
    /// Of the first order that has one.
    pub(super) deadlock: Option<Deadlock>,
}

impl<'s, 'r> Search<'s, 'r> {
    pub(super) fn new(
        mut runner: ServerRunner<'r>,
        settings: &'s ServerSettings,
    ) -> Result<Self, Halt> {
        let serials = serials(&mut runner)?;
        let mut judge = Judge::new(&runner, serials);
        judge.allows_polling = true;
        Ok(Self {
            judge,
            runner,
            settings,
            queues: BTreeMap::new(),
            known_orders: 0,
            orders: 0,
            races: 0,
            most_successes: 0,
            deadlock: None,
        })
    }

    fn set_clock(&mut self, clock: Clock) -> Result<(), Halt> {
        self.runner.clock = Some(clock);
        let serials = serials(&mut self.runner)?;
        self.judge.reset(&self.runner, serials);
        Ok(())
    }

    /// The first order that goes wrong.
    pub(super) fn run(
        &mut self,
        clock: Option<Clock>,
        show: &mut dyn FnMut(Progress),
    ) -> Result<Option<Example>, Halt> {
        if let Some(clock) = clock {
            self.set_clock(clock)?;
        }
        self.queues = BTreeMap::from([(Cost::default(), VecDeque::from([None]))]);
        self.known_orders = self.orders + 1;
        while let Some((cost, deviations)) = self.next_order() {
            let Run { ending, way, choices } =
                self.run_order(&|place| move_at(&deviations, place), None, true)?;
            self.orders += 1;
            self.most_successes = self.most_successes.max(self.judge.successes(&ending.succeeded));
            if let Some(rule) = ending.violation(&mut self.runner, &mut self.judge)? {
                if let Some(example) = self.confirm(way, rule)? {
                    return Ok(Some(example));
                }
                // Less counts now, and it may have hidden another violation.
                self.queues.entry(cost).or_default().push_front(deviations);
                self.orders -= 1;
                continue;
            }
            if let Some((victim, _)) = ending.deadlock.filter(|_| self.deadlock.is_none()) {
                let deadlock =
                    self.record_deadlock(way)?.unwrap_or(Deadlock { victim, events: Vec::new() });
                self.deadlock = Some(deadlock);
            }
            self.queue_alternatives(cost, &deviations, &choices);
            show(Progress { orders: self.orders, known_orders: self.known_orders });
        }
        if self.known_orders > self.orders {
            return Err(Halt::Limit(Limit::Orders, None));
        }
        Ok(None)
    }

    fn next_order(&mut self) -> Option<(Cost, Deviations)> {
        self.queues.iter_mut().find_map(|(cost, queue)| Some((*cost, queue.pop_front()?)))
    }

    /// `wanted` has the move for a place, unless that's the first choice.
    fn run_order(
        &mut self,
        wanted: &dyn Fn(usize) -> Option<Move>,
        recorder: Option<&mut Recorder<'r>>,
        with_retries: bool,
    ) -> Result<Run, Halt> {
        let mut order = Order::start(&mut self.runner, self.settings, recorder)?;
        let mut way = Vec::new();
        let mut all_choices = Vec::new();
        loop {
            let choices = order.choices(&self.judge);
            let Some(first) = choices.first() else { break };
            // After a race for a lock, it may be another order than we meant. That's an order, too.
            let chosen = wanted(way.len())
                .filter(|next| choices.iter().any(|choice| is_same_choice(choice.next, *next)));
            let next = chosen.unwrap_or(first.next);
            if matches!(next.action, Action::RunAgain(_)) && !with_retries {
                break;
            }
            order.perform(next, wanted(way.len() + 1).is_none())?;
            way.push(next);
            all_choices.push(choices);
        }
        Ok(Run { ending: order.end()?, way, choices: all_choices })
    }

    fn run_way(
        &mut self,
        way: &[Move],
        recorder: Option<&mut Recorder<'r>>,
        with_retries: bool,
    ) -> Result<Ending, Halt> {
        Ok(self.run_order(&|place| way.get(place).copied(), recorder, with_retries)?.ending)
    }

    /// Queues each order that begins like this one, and deviates once more.
    fn queue_alternatives(&mut self, cost: Cost, earlier: &Deviations, choices: &[Vec<Choice>]) {
        let first_place = earlier.as_ref().map_or(0, |last| last.place + 1);
        for (place, choices) in choices.iter().enumerate().skip(first_place) {
            for &Choice { next, is_pause, is_before_commit } in &choices[1..] {
                let is_long = next.wait.is_some() && !matches!(next.action, Action::RunAgain(_));
                let is_inside = matches!(next.action, Action::PauseInside(_));
                let cost = Cost {
                    has_pause_inside: cost.has_pause_inside || is_inside,
                    pauses: cost.pauses + u8::from(is_pause) + u8::from(is_inside),
                    faults: cost.faults + u8::from(next.action.is_fault()),
                    long_pauses: cost.long_pauses + u8::from(is_long),
                    pauses_before_commits: cost.pauses_before_commits + u8::from(is_before_commit),
                };
                if cost.pauses > self.settings.pauses {
                    continue;
                }
                self.known_orders = self.known_orders.saturating_add(1);
                if self.known_orders <= self.settings.assumptions.states_max {
                    let deviation = Deviation { earlier: earlier.clone(), place, next };
                    self.queues.entry(cost).or_default().push_back(Some(Rc::new(deviation)));
                }
            }
        }
    }

    /// Records an order that has gone wrong, with its shortest pauses. `None` if a column has turned
    /// out to vary by itself.
    fn confirm(&mut self, mut way: Vec<Move>, rule: Rule) -> Result<Option<Example>, Halt> {
        let with_retries = rule != Rule::FirstTries;
        if way.iter().any(|next| next.wait.is_some()) {
            let outcome = self.outcome(&way, with_retries)?;
            if outcome.violated == Some(rule) {
                shorten_waits(&mut way, &mut |shorter| {
                    Ok(self.outcome(shorter, with_retries)? == outcome)
                })?;
            }
        }
        let mut found = None;
        for _ in 0..RECORDINGS_MAX {
            let mut recorder = Recorder::new(self.runner.exercise, self.runner.plan);
            let ending = self.run_way(&way, Some(&mut recorder), with_retries)?;
            if ending.violation(&mut self.runner, &mut self.judge)? == Some(rule) {
                found = Some(trace_of(recorder, ending));
                break;
            }
        }
        // This comes last, so that it sees any tick of a clock between the runs that were compared.
        if self.learn_what_varies()? {
            return Ok(None);
        }
        let trace = found.ok_or(Halt::Limit(Limit::Unrepeatable, None))?;
        example(&mut self.runner, &mut self.judge, trace, rule).map(Some)
    }

    fn outcome(&mut self, way: &[Move], with_retries: bool) -> Result<Outcome, Halt> {
        let ending = self.run_way(way, None, with_retries)?;
        Ok(Outcome {
            violated: ending.violation(&mut self.runner, &mut self.judge)?,
            result: self.runner.result(ending.content)?,
            first_tries: ending.first_tries,
            succeeded: ending.succeeded,
        })
    }

    fn learn_what_varies(&mut self) -> Result<bool, Halt> {
        let has_learned = self.runner.learn_what_varies()?;
        if has_learned {
            let serials = serials(&mut self.runner)?;
            self.judge.reset(&self.runner, serials);
        }
        Ok(has_learned)
    }

    /// `None` if that order has no deadlock when it's run again.
    fn record_deadlock(&mut self, mut way: Vec<Move>) -> Result<Option<Deadlock>, Halt> {
        shorten_waits(&mut way, &mut |shorter| {
            Ok(self.run_way(shorter, None, false)?.deadlock.is_some())
        })?;
        for _ in 0..RECORDINGS_MAX {
            let mut recorder = Recorder::new(self.runner.exercise, self.runner.plan);
            let ending = self.run_way(&way, Some(&mut recorder), false)?;
            if let Some(deadlock) = deadlock_of(&recorder, &ending) {
                return Ok(Some(deadlock));
            }
        }
        Ok(None)
    }

    /// The first race that goes wrong. No race can be repeated, so each one is recorded.
    pub(super) fn race(&mut self, first_line: u32) -> Result<Option<Example>, Halt> {
        self.runner.tables.add_jitter()?;
        while self.races < RACES {
            let mut recorder = Recorder::new(self.runner.exercise, self.runner.plan);
            let mut order = Order::start(&mut self.runner, self.settings, Some(&mut recorder))?;
            order.race(self.races as usize)?;
            while let Some(retry) = order.choices(&self.judge).first() {
                order.perform(retry.next, false)?;
            }
            let ending = order.end()?;
            self.races += 1;
            self.deadlock = self.deadlock.take().or_else(|| deadlock_of(&recorder, &ending));
            let Some(rule) = ending.violation(&mut self.runner, &mut self.judge)? else { continue };
            // A routine's outcome doesn't say whether it has ended a job, and a race hides its rows.
            let is_right_without_end = !ending.job_ends.is_empty()
                && ending
                    .without_job_ends()
                    .violation(&mut self.runner, &mut self.judge)?
                    .is_none();
            if is_right_without_end || self.learn_what_varies()? {
                continue;
            }
            let before_retries = ending.before_retries.filter(|_| rule == Rule::FirstTries);
            let mut trace = trace_of(recorder, ending);
            if let Some(content) = before_retries {
                drop_retries(&mut trace, content);
            }
            trace.race_line = Some(first_line);
            return example(&mut self.runner, &mut self.judge, trace, rule).map(Some);
        }
        Ok(None)
    }
}

/// A wait may have been shortened.
fn is_same_choice(one: Move, other: Move) -> bool {
    one.action == other.action && one.wait.is_some() == other.wait.is_some()
}

fn move_at(mut deviations: &Deviations, place: usize) -> Option<Move> {
    while let Some(deviation) = deviations {
        if deviation.place == place {
            return Some(deviation.next);
        }
        deviations = &deviation.earlier;
    }
    None
}

fn trace_of(recorder: Recorder, Ending { content, first_tries, succeeded, .. }: Ending) -> Trace {
    Trace { content, first_tries, succeeded, ..recorder.trace }
}

fn deadlock_of(recorder: &Recorder, ending: &Ending) -> Option<Deadlock> {
    let (victim, events) = ending.deadlock.clone()?;
    Some(Deadlock { victim, events: recorder.trace.events[..events].to_vec() })
}

/// `content` is what the first tries have left.
fn drop_retries(trace: &mut Trace, content: Content) {
    let retry = trace
        .events
        .iter()
        .position(|event| matches!(event.kind, EventKind::Started { is_again: true, .. }));
    trace.events.truncate(retry.unwrap_or(usize::MAX));
    trace.events.pop_if(|event| matches!(event.kind, EventKind::Delayed(_)));
    trace.executed.retain(|executed| !executed.is_retry);
    trace.succeeded.retain(|worker| {
        trace.first_tries.iter().any(|own| own.worker == *worker && own.has_succeeded)
    });
    trace.content = content;
}
