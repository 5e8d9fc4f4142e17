//! What can happen next in a program: who goes on, when the lease expires, and which faults strike.
//!
//! A worker waits for each answer, so a request and its answer are one action. Only a duplicate
//! stays in flight, at most until its worker's next request to that store.

use super::{
    Condition, Instruction, Program, Reply, STORES, Value, Write,
    history::{HARMS, Harm, History},
    store::{Answer, Grant, Request, Row, Store},
};
use stateright::{Model, Property};

/// The names of the properties about goals, in the order of the text.
pub const GOALS: [&str; 2] = ["first goal", "second goal"];

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct Worker {
    /// The place of its next instruction.
    place: usize,
    grant: Grant,
    reply: Option<Reply>,
    /// What its last read returned.
    value: Value,
    /// What it last read from each store, or sent to it. A sum that the store computed doesn't count.
    rows: [Row; STORES],
    /// Its last write, if it may retry it.
    last: Option<Request>,
    failed: Option<Failed>,
}

/// An addition that the worker doesn't know to be done.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Failed {
    store: u8,
    amount: Value,
    /// The place of its first attempt.
    first: usize,
    /// Where the worker would have gone on after a yes. The same addition before that place is another attempt.
    until: usize,
}

impl Worker {
    /// A worker that has finished or crashed. What it knew no longer matters.
    fn done() -> Self {
        Self { place: usize::MAX, ..Self::default() }
    }
}

/// A state of the program.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct State {
    workers: Vec<Worker>,
    /// The valid grant.
    held: Grant,
    /// The worker that got the latest grant. It may never have heard of that.
    holder: usize,
    latest: Grant,
    /// The last token that the lock service remembers.
    counter: u8,
    stores: [Store; STORES],
    /// One for each store, if harm is judged.
    histories: Vec<History>,
    duplicates: Vec<Request>,
    faults: u8,
    harm: Harm,
}

impl State {
    fn is_held(&self, grant: Grant) -> bool {
        grant.number != 0 && grant == self.held
    }

    fn is_holder(&self, worker: usize) -> bool {
        self.held.number != 0 && self.holder == worker
    }
}

/// What becomes of a request. Only a write can be lost or orphaned.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    Answered,
    Lost,
    ReplyLost,
    /// It arrives after its worker has crashed.
    Orphaned,
}

/// Something that can happen next.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Action {
    Step { worker: usize, fate: Fate, twice: bool },
    DuplicateArrives(usize),
    Expire,
    Crash(usize),
    Failover,
    LockRestart,
    StoreRestart(usize),
}

impl Action {
    fn faults(self) -> u8 {
        match self {
            Self::Step { fate, twice, .. } => u8::from(fate != Fate::Answered) + u8::from(twice),
            Self::DuplicateArrives(_) | Self::Expire => 0,
            Self::Crash(_) | Self::Failover | Self::LockRestart | Self::StoreRestart(_) => 1,
        }
    }
}

impl Program {
    fn next(&self, state: &State, worker: usize) -> Option<Instruction> {
        self.workers[worker].get(state.workers[worker].place).copied()
    }

    fn is_over(&self, state: &State) -> bool {
        state.duplicates.is_empty()
            && (0..self.workers.len()).all(|it| self.next(state, it).is_none())
    }

    fn meets(&self, goal: usize, state: &State) -> bool {
        let goal = self.goals[goal];
        goal.comparison.holds(state.stores[goal.store].row.value)
            || !(goal.always || self.is_over(state))
    }

    fn is_blocked(&self, state: &State, worker: usize, next: Instruction) -> bool {
        let store = match (next, state.workers[worker].last) {
            (Instruction::Acquire, _) => return state.held.number != 0,
            (Instruction::Raise(store) | Instruction::Read { store, .. }, _) => store,
            (Instruction::Write(write), _) | (Instruction::Retry, Some(Request { write, .. })) => {
                write.store.into()
            }
            _ => return false,
        };
        state.duplicates.iter().any(|it| (it.worker, it.write.store.into()) == (worker, store))
    }

    /// Follows conditions and jumps, which nobody else can see.
    fn settle(&self, worker: usize, mut me: Worker) -> Worker {
        let code = &self.workers[worker];
        loop {
            me.place = match code.get(me.place) {
                None => return Worker::done(),
                Some(Instruction::Jump(to)) => *to,
                Some(Instruction::Unless(condition, to)) => {
                    let holds = match condition {
                        Condition::Reply(reply) => me.reply == Some(*reply),
                        Condition::Empty => me.value == Value::Empty,
                        Condition::Value(comparison) => comparison.holds(me.value),
                    };
                    if holds { me.place + 1 } else { *to }
                }
                Some(_) => return still_needed(me, &code[me.place..]),
            };
        }
    }

    fn step(&self, state: &mut State, worker: usize, fate: Fate, twice: bool) -> Option<()> {
        let before = state.workers[worker];
        let mut me = before;
        let next = self.next(state, worker)?;
        let holds = state.is_held(me.grant);
        let is_holder = state.is_holder(worker);
        let of_lock = |yes| Some(if yes { Reply::Granted } else { Reply::Denied });
        let of_store = |yes| Some(if yes { Reply::Accepted } else { Reply::Rejected });
        match next {
            Instruction::Acquire | Instruction::TryAcquire => {
                me.reply = of_lock(state.held.number == 0);
                if state.held.number == 0 {
                    state.counter += 1;
                    state.latest = Grant { number: state.latest.number + 1, token: state.counter };
                    (state.held, me.grant) = (state.latest, state.latest);
                    state.holder = worker;
                }
            }
            Instruction::Check => me.reply = of_lock(holds),
            Instruction::Release => {
                me.reply = of_lock(holds);
                if holds {
                    state.held = Grant::default();
                }
            }
            Instruction::Raise(store) => {
                let accepted = state.stores[store].raise(self.stores[store], me.grant.token);
                (me.reply, state.harm.refused) = (of_store(accepted), is_holder && !accepted);
            }
            Instruction::Read { store, fenced } => {
                let it = &mut state.stores[store];
                let accepted =
                    !fenced || it.fenced_read(self.stores[store], me.grant.token, state.held);
                (me.reply, state.harm.refused) = (of_store(accepted), is_holder && !accepted);
                me.value = Value::Empty;
                if accepted {
                    (me.value, me.rows[store]) = (it.row.value, it.row);
                }
            }
            Instruction::Write(write) => {
                me.last = Some(request(worker, &me, write));
                self.send(state, &mut me, fate, twice);
                me.failed = self.failed(worker, me, write).or(me.failed);
            }
            Instruction::Retry => {
                self.send(state, &mut me, fate, twice);
                me.failed = None;
            }
            Instruction::StartJob => {
                let works = |it| matches!(self.next(state, it), Some(Instruction::EndJob));
                state.harm.ran_twice = (0..self.workers.len()).any(works);
            }
            Instruction::EndJob | Instruction::Unless(..) | Instruction::Jump(_) => {}
        }
        if fate == Fate::ReplyLost && !matches!(next, Instruction::Write(_) | Instruction::Retry) {
            me = Worker { reply: Some(Reply::Unanswered), ..before };
            if matches!(next, Instruction::Read { .. }) {
                me.value = Value::Empty;
            }
        }
        let asks_again = fate == Fate::ReplyLost && matches!(next, Instruction::Acquire);
        me.place += usize::from(!asks_again);
        state.workers[worker] =
            if fate == Fate::Orphaned { Worker::done() } else { self.settle(worker, me) };
        Some(())
    }

    /// The write that the worker has just sent, if it's an addition that may be tried again.
    fn failed(&self, worker: usize, me: Worker, write: Write) -> Option<Failed> {
        let told_yes = Worker { place: me.place + 1, reply: Some(Reply::Accepted), ..me };
        let until = self.settle(worker, told_yes).place;
        let failed =
            Failed { store: write.store, amount: write.value, first: me.last?.first, until };
        (write.adds && write.key.is_none() && me.reply != told_yes.reply).then_some(failed)
    }

    /// Sends the worker's last write.
    fn send(&self, state: &mut State, me: &mut Worker, fate: Fate, twice: bool) {
        let Some(request) = me.last else { return };
        me.reply = Some(Reply::Unanswered);
        if fate == Fate::Lost {
            return;
        }
        state.duplicates.extend(twice.then_some(request));
        // A write that names no grant counts as the holder's, if its worker is that.
        let by_holder = match request.grant.number {
            0 => state.is_holder(request.worker),
            _ => state.is_held(request.grant),
        };
        let answer = self.arrive(state, request, by_holder);
        if fate != Fate::Answered {
            return;
        }
        let store = usize::from(request.write.store);
        let done = match answer {
            Answer::Applied => {
                if !request.write.adds {
                    me.rows[store] = state.stores[store].row;
                }
                Some(request)
            }
            Answer::Replayed(first) => Some(first),
            Answer::Refused | Answer::Conflict => None,
        };
        me.reply = Some(if done.is_some() { Reply::Accepted } else { Reply::Rejected });
        if let (Some(done), Some(history)) = (done, state.histories.get_mut(store)) {
            history.acknowledge(done);
        }
    }

    fn arrive(&self, state: &mut State, request: Request, by_holder: bool) -> Answer {
        let store = usize::from(request.write.store);
        let before = state.stores[store].row.value;
        let answer = state.stores[store].write(self.stores[store], request, state.held);
        if let Some(history) = state.histories.get_mut(store) {
            state.harm = history.note(request, answer, before, by_holder);
        }
        answer
    }
}

fn request(worker: usize, me: &Worker, mut write: Write) -> Request {
    let is_same = |failed: &Failed| (failed.store, failed.amount) == (write.store, write.value);
    let failed = me.failed.filter(|_| write.adds && write.key.is_none()).filter(is_same);
    let first = failed.map_or(me.place, |failed| failed.first);
    let read = write.from_read.then_some(me.rows[usize::from(write.store)]);
    if let Some(read) = read.filter(|_| write.adds) {
        (write.value, write.adds) =
            (Value::Number(read.value.number() + write.value.number()), false);
    }
    Request { worker, place: me.place, first, write, grant: me.grant, read }
}

/// Keeps only what the rest of its code can look at, as anybody would who models one program.
fn still_needed(me: Worker, rest: &[Instruction]) -> Worker {
    let mut kept = Worker { place: me.place, grant: me.grant, ..Worker::default() };
    kept.failed = me.failed.filter(|failed| me.place < failed.until);
    if let [Instruction::StartJob | Instruction::EndJob | Instruction::Retry, ..] = rest {
        kept.reply = me.reply;
    }
    for instruction in rest {
        match instruction {
            Instruction::Retry => kept.last = me.last,
            Instruction::Write(Write { from_read: true, .. }) => kept.rows = me.rows,
            Instruction::Unless(Condition::Empty | Condition::Value(_), _) => kept.value = me.value,
            _ => {}
        }
    }
    kept
}

impl Model for Program {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let workers =
            (0..self.workers.len()).map(|it| self.settle(it, Worker::default())).collect();
        let mut state = State { workers, ..State::default() };
        for (store, settings) in state.stores.iter_mut().zip(&self.stores) {
            store.row.value = settings.start;
            state.histories.extend(self.judges_harm.then(History::default));
        }
        vec![state]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        let left = self.faults - state.faults;
        let mut offer =
            |action: Action| actions.extend((action.faults() <= left).then_some(action));
        for worker in 0..self.workers.len() {
            let Some(next) = self.next(state, worker) else { continue };
            offer(Action::Crash(worker));
            if self.is_blocked(state, worker, next) {
                continue;
            }
            let mut step = |fate, twice| offer(Action::Step { worker, fate, twice });
            step(Fate::Answered, false);
            if !matches!(next, Instruction::StartJob | Instruction::EndJob) {
                step(Fate::ReplyLost, false);
            }
            if left > 0 && matches!(next, Instruction::Write(_) | Instruction::Retry) {
                [Fate::Lost, Fate::Orphaned].into_iter().for_each(|it| step(it, false));
                [Fate::Answered, Fate::ReplyLost, Fate::Orphaned]
                    .into_iter()
                    .for_each(|it| step(it, true));
            }
        }
        (0..state.duplicates.len()).map(Action::DuplicateArrives).for_each(&mut offer);
        if state.held.number != 0 {
            offer(Action::Expire);
        }
        if !self.only_clients_fail {
            if self.unlogged && state.counter != 0 {
                offer(Action::LockRestart);
            }
            // A lock that a store keeps forgets no grant (`docs/explorer.md`).
            if state.latest.number != 0 && !self.stores.iter().any(|it| it.keeps_lock) {
                offer(Action::Failover);
            }
            (0..self.stores.len())
                .filter(|it| self.stores[*it].volatile)
                .map(Action::StoreRestart)
                .for_each(offer);
        }
    }

    fn next_state(&self, before: &State, action: Action) -> Option<State> {
        let mut state = before.clone();
        state.faults += action.faults();
        state.harm = Harm::default();
        match action {
            Action::Step { worker, fate, twice } => self.step(&mut state, worker, fate, twice)?,
            Action::DuplicateArrives(place) => {
                let request = state.duplicates.remove(place);
                self.arrive(&mut state, request, false);
            }
            Action::Expire => state.held = Grant::default(),
            Action::Crash(worker) => state.workers[worker] = Worker::done(),
            Action::Failover => {
                (state.held, state.counter) = (Grant::default(), state.latest.token - 1)
            }
            Action::LockRestart => state.counter -= 1,
            Action::StoreRestart(store) => state.stores[store].seen = (0, 0),
        }
        Some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        type Holds = fn(&Program, &State) -> bool;
        let goals: [Holds; GOALS.len()] =
            [|it, state| it.meets(0, state), |it, state| it.meets(1, state)];
        let harms: [Holds; HARMS.len()] = [
            |_, state| !state.harm.lost,
            |_, state| !state.harm.doubled,
            |_, state| !state.harm.oversold,
            |_, state| !state.harm.refused,
            |_, state| !state.harm.ran_twice,
        ];
        let goals = GOALS.into_iter().zip(goals).take(self.goals.len());
        let harms = HARMS.into_iter().zip(harms).filter(|_| self.judges_harm);
        goals.chain(harms).map(|(name, holds)| Property::always(name, holds)).collect()
    }
}
