//! Finds what a text puts at risk. "No order goes wrong" says something only about a problem that its workers could cause.

use super::problem::Problem;
use crate::{
    explore::{
        model::World,
        scenario::{Scenario, Step},
    },
    ids::{ClientId, LockId, RowId, StoreId, Value},
    program::Op,
    run::Run,
    sim::EventKind,
    store::Policy,
    timeline::ast::{
        Action, AskKind, ClientFault, Comparison, Goal, Job, Property, ReadHow, Statement,
        TokenChoice, Travel, Write,
    },
};
use std::iter::successors;

/// What could go wrong in a text, if its locks and stores checked nothing.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Risks {
    /// The problems for which two workers meet, or a request is repeated.
    pub problems: Vec<Problem>,
    /// The line of a goal that no choice of the text's writes would meet, from 0.
    pub impossible_goal: Option<u32>,
    /// The line of a read that changes nothing about what its worker does, from 0.
    pub unused_read: Option<u32>,
    /// A client that writes, but whose writes no order has accepted.
    pub rejected_writer: Option<ClientId>,
}

/// The world has been searched. `run` is the text's own.
pub(crate) fn risks(world: &World, run: &Run) -> Risks {
    let scenario = world.rules.scenario;
    let work = Work::of(scenario, run, world.rules.options.faults > 0);
    let mut writers = work.writes.iter().filter(|sent| !sent.travel.lost).map(|sent| sent.client);
    let goals = &scenario.timeline.goals;
    let properties = Property::ALL.into_iter().map(Problem::Property);
    let all = properties.chain((0..goals.len()).map(Problem::Goal));
    let all = all.chain([Problem::Deadlock, Problem::ForeignRelease]);
    Risks {
        problems: all.filter(|problem| work.risks(*problem)).collect(),
        impossible_goal: goals.iter().find(|goal| !work.may_meet(goal)).map(|goal| goal.line),
        rejected_writer: writers.find(|client| !world.coverage.has_written(scenario, *client)),
        unused_read: unused_read(scenario),
    }
}

/// Whether anything could keep a text from meeting a goal: writes that meet, or a store that may reject one that is needed.
pub(crate) fn goals_test_something(scenario: &Scenario, run: &Run, adds_faults: bool) -> bool {
    let work = Work::of(scenario, run, adds_faults);
    scenario.timeline.goals.iter().enumerate().any(|(place, goal)| {
        let needs_write = !work.meets(goal, work.start(goal.store, goal.row));
        let may_be_rejected = work.writes_to(goal.store, goal.row).any(|write| work.checks(write));
        work.risks(Problem::Goal(place)) || (needs_write && may_be_rejected)
    })
}

/// A write, its retry or its copy.
#[derive(Clone, Copy)]
struct Sent<'s> {
    client: ClientId,
    write: &'s Write,
    travel: Travel,
    is_repeat: bool,
}

/// What the clients of a text send, each in its own order.
struct Work<'s> {
    scenario: &'s Scenario,
    /// The search may lose any write, or its answer.
    adds_faults: bool,
    writes: Vec<Sent<'s>>,
    actions: Vec<(ClientId, &'s Action)>,
}

impl<'s> Work<'s> {
    fn of(scenario: &'s Scenario, run: &Run, adds_faults: bool) -> Self {
        let mut work = Self { scenario, adds_faults, writes: Vec::new(), actions: Vec::new() };
        // A partition stays where it is among its client's lines, so what it cuts off never arrives.
        let lost =
            run.events.iter().filter(|event| matches!(event.kind, EventKind::WriteLost { .. }));
        let lost_lines: Vec<u32> = lost.filter_map(|event| event.line).collect();

        for script in &scenario.scripts {
            let mut is_down = false;
            for op in &script.code {
                is_down &= *op != Op::Restart;
                let Some(step) = op.statement().map(|index| &scenario.steps[index]) else {
                    continue;
                };
                is_down |= matches!(step.client_fault(), Some(ClientFault::Crash { .. }));
                let is_lost = is_down || (!scenario.is_program && lost_lines.contains(&step.line));
                work.add(step, is_lost);
                for implied in &step.implied {
                    work.add(&scenario.steps[*implied], is_lost);
                }
            }
        }
        work
    }

    fn add(&mut self, step: &'s Step, is_lost: bool) {
        let Statement::Do(client, action) = &step.statement else { return };
        if !is_lost {
            self.actions.push((*client, action));
        }

        let last = self.writes.last().filter(|last| last.client == *client);
        let mut sent = match (step.write(), action, last) {
            (Some(write), ..) => {
                Sent { client: *client, write, travel: write.travel, is_repeat: false }
            }
            (None, Action::Retry(travel), Some(last)) => {
                Sent { travel: *travel, is_repeat: true, ..*last }
            }
            _ => return,
        };
        sent.travel.lost |= is_lost;
        self.writes.push(sent);
        if sent.travel.copy.is_some() {
            self.writes.push(Sent { is_repeat: true, ..sent });
        }
    }

    fn risks(&self, problem: Problem) -> bool {
        match problem {
            Problem::Property(property) => self.risks_property(property),
            Problem::Goal(place) => {
                let goal = &self.scenario.timeline.goals[place];
                self.races().any(|[one, _]| self.reaches(one.write, goal.store, goal.row))
                    && self.values(goal).into_iter().any(|value| !self.meets(goal, value))
            }
            Problem::Deadlock => self.rivals_for_locks().any(|(clients, lock)| {
                self.rivals_for_locks().any(|(others, other)| others == clients && other != lock)
            }),
            Problem::Starved => false,
            Problem::ForeignRelease => self.rivals_for_locks().any(|([client, _], _)| {
                self.actions.iter().any(|(own, action)| *own == client && releases(action))
            }),
        }
    }

    fn risks_property(&self, property: Property) -> bool {
        let mut races = self.races();
        match property {
            Property::AcknowledgedWriteLost => races.any(|race| self.shows_loss(race)),
            Property::EffectDoubled => races.any(|[one, other]| is_same_request(one, other)),
            Property::Oversold => races.any(|[one, _]| {
                let Write { store, row, .. } = *one.write;
                // Only a store's own subtraction counts as overselling.
                let subtracts =
                    |write: &Write| write.adds && !write.from_read && write.value.number() < 0;
                self.writes_to(store, row).any(subtracts)
                    && self.bounds(store, row).iter().any(|[lowest, _]| *lowest < 0)
            }),
            Property::PartialEffect => races.any(|[one, _]| {
                let place = |write: &Write| (write.store, write.row);
                let mut others = self.writes.iter().map(|other| other.write);
                one.write.task.is_some()
                    && (self.checks(one.write) || self.adds_faults)
                    && others.any(|other| {
                        other.task == one.write.task && place(other) != place(one.write)
                    })
            }),
            Property::JobRanTwice => self.has_rival_jobs(),
            Property::StaleReadServed => self.actions.iter().any(|(client, action)| {
                let Action::Read { store, row, how: ReadHow::Cache, .. } = action else {
                    return false;
                };
                let mut others = self.writes.iter().filter(|sent| sent.client != *client);
                others.any(|sent| self.reaches(sent.write, *store, *row))
            }),
            Property::NonHolderWriteAccepted => races.any(|race| self.shares_lock(race)),
            Property::RightfulHolderRefused => {
                races.any(|race| self.shares_lock(race) && self.checks(race[0].write))
            }
            Property::TokensRegressed => races.any(|race| {
                let has_token = |sent: &&Sent| {
                    self.has_tokens(sent.write.lock) && sent.write.token != TokenChoice::Absent
                };
                self.shares_lock(race) && race.iter().all(has_token)
            }),
            Property::GrantOrderBroken => {
                self.rivals_for_locks().any(|(_, lock)| self.has_tokens(lock))
            }
            Property::TwoBelieveTheyHold => self.rivals_for_locks().next().is_some(),
        }
    }

    /// The pairs of writes that both arrive at one row, and of which the second doesn't simply follow the first.
    fn races(&self) -> impl Iterator<Item = [&Sent<'s>; 2]> {
        pairs(&self.writes).filter(|[one, other]| {
            let is_unsure = self.adds_faults || one.travel.delay.is_some() || one.travel.reply_lost;
            let last_store = self.stores_passed(other.write).last().unwrap_or(other.write.store);
            !one.travel.lost
                && !other.travel.lost
                && self.reaches(one.write, last_store, other.write.row)
                && (one.client != other.client || is_unsure || is_same_request(one, other))
        })
    }

    /// A value that's simply replaced counts as lost only by the order of one lock's grants.
    fn shows_loss(&self, race @ [one, other]: [&Sent; 2]) -> bool {
        let policy = self.scenario.timeline.stores[one.write.store.index()].policy.value;
        self.shares_lock(race)
            || (one.write.from_read || other.write.from_read)
            || (one.write.adds && other.write.adds)
            || policy == Policy::Absent
    }

    fn shares_lock(&self, [one, other]: [&Sent; 2]) -> bool {
        let lock = self.scenario.timeline.whole(one.write.lock);
        [one, other].iter().all(|sent| {
            self.scenario.timeline.whole(sent.write.lock) == lock
                && self.acquires().any(|asked| asked == (sent.client, lock))
        })
    }

    /// Whether a store could reject this write.
    fn checks(&self, write: &Write) -> bool {
        let policy = |store: StoreId| self.scenario.timeline.stores[store.index()].policy.value;
        write.min.is_some() || self.stores_passed(write).any(|store| policy(store) != Policy::Any)
    }

    /// A lock on several nodes has none.
    fn has_tokens(&self, lock: LockId) -> bool {
        self.scenario.timeline.locks.get(lock.index()).is_some_and(|lock| lock.nodes == 0)
    }

    fn acquires(&self) -> impl Iterator<Item = (ClientId, LockId)> {
        self.actions.iter().filter_map(|(client, action)| match action {
            Action::Ask(ask) if ask.kind == AskKind::Acquire && !ask.travel.lost => {
                Some((*client, self.scenario.timeline.whole(ask.lock)))
            }
            _ => None,
        })
    }

    /// Each two clients that ask for one lock, in both orders.
    fn rivals_for_locks(&self) -> impl Iterator<Item = ([ClientId; 2], LockId)> {
        self.acquires().flat_map(|(client, lock)| {
            let rivals = self.acquires().filter(move |asked| asked.0 != client && asked.1 == lock);
            rivals.map(move |(rival, _)| ([client, rival], lock))
        })
    }

    /// Two jobs are the same by their name. Without one, they're rivals under one lock.
    fn has_rival_jobs(&self) -> bool {
        let jobs = self.actions.iter().filter_map(|(client, action)| match action {
            Action::Work(job) => Some((*client, job)),
            _ => None,
        });
        let lock = |job: &Job| job.lock.map(|lock| self.scenario.timeline.whole(lock));
        pairs(&Vec::from_iter(jobs)).any(|[(client, one), (rival, other)]| {
            match (one.task, other.task) {
                (Some(name), Some(other_name)) => name == other_name,
                _ => client != rival && lock(one).is_some() && lock(one) == lock(other),
            }
        })
    }

    /// Its own store, and those behind a gateway.
    fn stores_passed(&self, write: &Write) -> impl Iterator<Item = StoreId> {
        let stores = &self.scenario.timeline.stores;
        let behind = |store: &StoreId| Some(stores[store.index()].forwards?.to);
        successors(Some(write.store), behind).take(stores.len())
    }

    fn reaches(&self, write: &Write, store: StoreId, row: RowId) -> bool {
        write.row == row && self.stores_passed(write).any(|passed| passed == store)
    }

    fn writes_to(&self, store: StoreId, row: RowId) -> impl Iterator<Item = &Write> {
        self.writes
            .iter()
            .map(|sent| sent.write)
            .filter(move |write| self.reaches(write, store, row))
    }

    fn start(&self, store: StoreId, row: RowId) -> Option<Value> {
        let data = &self.scenario.timeline.stores[store.index()].data;
        data.iter().find(|(own, _)| *own == row).map(|(_, value)| *value)
    }

    /// For each value that a row may be given: the lowest and the highest number that one or more additions make of it.
    fn bounds(&self, store: StoreId, row: RowId) -> Vec<[i64; 2]> {
        let (additions, others): (Vec<&Write>, Vec<&Write>) =
            self.writes_to(store, row).partition(|write| write.adds);
        let mut amounts: Vec<i64> = additions.iter().map(|write| write.value.number()).collect();
        amounts.sort_unstable();
        let (Some(smallest), Some(largest)) = (amounts.first(), amounts.last()) else {
            return Vec::new();
        };

        let sum = |first: i64, rest: &[i64], sign: i64| {
            let helping = rest.iter().filter(|amount| amount.signum() == sign);
            helping.fold(first, |sum, amount| sum.saturating_add(*amount))
        };
        let changes =
            [sum(*smallest, &amounts[1..], -1), sum(*largest, &amounts[..amounts.len() - 1], 1)];
        let bases = others
            .iter()
            .map(|write| write.value)
            .chain([self.start(store, row).unwrap_or_default()]);
        bases.map(|base| changes.map(|change| base.number().saturating_add(change))).collect()
    }

    /// The values that decide a goal, of all that one or more writes could leave in its row.
    fn values(&self, goal: &Goal) -> Vec<Option<Value>> {
        let given = self.writes_to(goal.store, goal.row).filter(|write| !write.adds);
        let mut values: Vec<_> = given.map(|write| Some(write.value)).collect();
        for [lowest, highest] in self.bounds(goal.store, goal.row) {
            let closest = match goal.comparison {
                Comparison::Number { number, .. } => number.clamp(lowest, highest),
                Comparison::Text { .. } => lowest,
            };
            values.extend([lowest, closest, highest].map(|number| Some(Value::Number(number))));
        }
        let steps = &self.scenario.steps[..self.scenario.own_steps];
        if steps.iter().any(|step| matches!(step.statement, Statement::StoreFault(..))) {
            values.extend([None, self.start(goal.store, goal.row)]);
        }
        values
    }

    fn meets(&self, goal: &Goal, value: Option<Value>) -> bool {
        goal.comparison.holds(value, &self.scenario.timeline.cast)
    }

    fn may_meet(&self, goal: &Goal) -> bool {
        self.meets(goal, self.start(goal.store, goal.row))
            || (!goal.always && self.values(goal).into_iter().any(|value| self.meets(goal, value)))
    }
}

/// Each item with each later one.
fn pairs<T>(items: &[T]) -> impl Iterator<Item = [&T; 2]> {
    let numbered = items.iter().enumerate();
    numbered.flat_map(move |(place, one)| items[place + 1..].iter().map(move |other| [one, other]))
}

fn is_same_request(one: &Sent, later: &Sent) -> bool {
    let is_repeat = later.is_repeat && one.client == later.client;
    is_repeat || (one.write.key.is_some() && one.write.key == later.write.key)
}

fn releases(action: &Action) -> bool {
    match action {
        Action::Ask(ask) => [AskKind::Release, AskKind::ReleaseUnchecked].contains(&ask.kind),
        Action::Work(job) => job.release.is_some(),
        _ => false,
    }
}

/// The line of the first plain read that changes nothing about what its client does. Before a write with `min`, the store's
/// own check stands in for the client's.
fn unused_read(scenario: &Scenario) -> Option<u32> {
    let has_limit = |step: &&Step| step.write().is_some_and(|write| write.min.is_some());
    let unused = scenario.reads().find(|usage| {
        let is_plain =
            matches!(usage.read.action(), Some(Action::Read { how: ReadHow::Plain, .. }));
        let is_used = usage.is_tested || usage.is_passed_on || usage.writes.iter().any(has_limit);
        is_plain && !is_used
    });
    Some(unused?.read.line)
}
