//! The run of a program in which each worker starts when the one before it is done.

use super::{
    code::{Instruction, Op, Program, Reply, Worker},
    running::{LockView, RunningWorker, acquisition, action},
    stand_in::{self, CHECK, TRY_ACQUIRE},
};
use crate::{
    ids::LockId,
    lease::Denied,
    sim::{EventKind, LineRunner},
    time::Ms,
    timeline::{
        self,
        ast::{Action, Timeline},
    },
};

/// The times between statements to choose from. The wider, the easier the picture is to read.
const GAPS: [Ms; 4] = [Ms(1_000), Ms(100), Ms(10), Ms(1)];

impl Program {
    /// The timeline in which the workers run one after the other, without pauses or faults.
    ///
    /// Its lines are up to a second apart: as far as possible without changing an answer, or who holds a lock.
    #[must_use]
    pub fn in_turn(&self) -> String {
        self.timeline_with(None)
    }

    /// For graders: the timelines in which the first worker stops for good, before its first statement and after each.
    /// The other workers take their turns `wait` later.
    #[doc(hidden)]
    #[must_use]
    pub fn with_first_worker_stopped(&self, wait: Ms) -> Vec<String> {
        let mut alone = self.clone();
        alone.workers.truncate(1);
        let all_steps = Turns::take(&alone, Ms::ZERO, None).seen.len();
        (0..=all_steps).map(|steps| self.timeline_with(Some(Stop { steps, wait }))).collect()
    }

    fn timeline_with(&self, stop: Option<Stop>) -> String {
        let tight = Turns::take(self, Ms::ZERO, stop);
        let mut spaced = GAPS.into_iter().map(|gap| Turns::take(self, gap, stop));
        let lines = spaced.find(|turns| turns.seen == tight.seen).unwrap_or(tight).lines;
        let gap = if self.scene.is_empty() { "" } else { "\n" };
        timeline::format(&format!("{}{gap}{lines}", self.scene))
    }
}

/// The first worker stops after so many statements, and the next one starts after this wait.
#[derive(Clone, Copy)]
struct Stop {
    steps: usize,
    wait: Ms,
}

struct Turns<'p> {
    timeline: &'p Timeline,
    runner: LineRunner<'p>,
    gap: Ms,
    /// When the next statement starts.
    due: Ms,
    lines: String,
    /// What the gap must not change: after each statement, the worker and the number of each lock's valid grant.
    seen: Vec<(RunningWorker, Vec<Option<u32>>)>,
}

/// How a statement ended.
#[derive(Clone, Copy, Default)]
struct Ending {
    /// When the worker can go on. `None` if it never can.
    at: Option<Ms>,
    denied: Option<Denied>,
}

impl<'p> Turns<'p> {
    fn take(program: &'p Program, gap: Ms, mut stop: Option<Stop>) -> Self {
        let timeline = &program.statements.timeline;
        let mut turns = Self {
            timeline,
            runner: LineRunner::new(timeline),
            gap,
            due: Ms::ZERO,
            lines: String::new(),
            seen: Vec::new(),
        };
        for worker in &program.workers {
            let mut running = RunningWorker::default();
            while stop.is_none_or(|stop| turns.seen.len() < stop.steps)
                && turns.step(worker, &mut running)
            {
                turns.seen.push((running.clone(), turns.grants()));
            }
            if let Some(Stop { wait, .. }) = stop.take() {
                turns.due = turns.due.plus(wait);
            }
        }
        turns
    }

    fn locks(&self) -> LockView<'_> {
        LockView { leases: self.runner.leases(), now: self.runner.now() }
    }

    fn grants(&self) -> Vec<Option<u32>> {
        let LockView { leases, now } = self.locks();
        let locks = (0..).map(LockId).take(self.timeline.locks.len());
        locks.map(|lock| Some(leases.holder(now, lock)?.number)).collect()
    }

    /// Runs the worker's next statement. Returns false if it can't go on, or the run is cut short.
    fn step(&mut self, worker: &Worker, running: &mut RunningWorker) -> bool {
        running.branch(&worker.ops, &self.timeline.cast);
        let Some((instruction, op)) = worker.code.get(running.at).zip(worker.ops.get(running.at))
        else {
            return false;
        };
        if self.runner.is_cut_short() {
            return false;
        }
        self.runner.run_until(self.due);
        let name = timeline::spell_name(&worker.name);
        match instruction {
            Instruction::Check { lock, .. } => {
                let client = self.runner.client(worker.client);
                let reply = self.locks().check(client, *lock);
                running.check(client, *lock, self.locks());
                self.expect_holder(*lock, &stand_in::comment(&worker.name, CHECK, reply));
            }
            Instruction::Wait { text, length, .. } => {
                self.lines += &format!("# {} {name} {text}\n", self.due);
                self.runner.run_until(self.due.plus(*length));
                self.due = self.runner.now().plus(self.gap);
                running.at += 1;
            }
            Instruction::Do { text, .. } => {
                if let Some((_, lock)) = acquisition(op, self.timeline)
                    && running.turn_away(&worker.ops, self.timeline, self.locks(), Reply::Denied)
                {
                    let comment = stand_in::comment(&worker.name, TRY_ACQUIRE, Reply::Denied);
                    self.expect_holder(lock, &comment);
                    return true;
                }
                return self.run_statement(op, &format!("{name} {text}"), running);
            }
            Instruction::Unless(..) | Instruction::Jump(_) => return false,
        }
        true
    }

    fn expect_holder(&mut self, lock: LockId, comment: &str) {
        let line = self.locks().expect_holder(lock, self.due, &self.timeline.cast);
        self.lines += &format!("{line}  # {comment}\n");
        // An `expect` looks at the end of its moment, so the next statement has to be later.
        self.due = self.due.plus(self.gap.max(Ms(1)));
    }

    /// Returns whether the worker can go on.
    fn run_statement(&mut self, op: &Op, text: &str, running: &mut RunningWorker) -> bool {
        let awaited = acquisition(op, self.timeline).filter(|_| matches!(op, Op::Do(_)));
        let ending = match awaited {
            Some((_, lock)) => self.wait_for(lock, op, running),
            None => self.run_to_end(op, running),
        };
        self.lines += &format!("{} {text}\n", self.due);
        self.due = ending.at.unwrap_or(self.runner.now()).plus(self.gap);
        running.at += 1;
        let is_held = matches!(ending.denied, Some(Denied::Held { .. }));
        let never_expires =
            |lock: LockId| self.timeline.locks[lock.index()].lease.value == Ms::FOREVER;
        if is_held && awaited.is_some_and(|(_, lock)| never_expires(lock)) {
            // A timeline's client that asks only once may have given up.
            self.lines += &format!("{} {text}\n", self.due);
            self.due = self.due.plus(self.gap);
        }
        ending.at.is_some() && (awaited.is_none() || running.reply != Some(Reply::Denied))
    }

    /// Puts an `acquire` off until it's granted, or no wait would help.
    fn wait_for(&mut self, lock: LockId, op: &Op, running: &mut RunningWorker) -> Ending {
        loop {
            let before = self.runner.clone();
            let ending = self.run_to_end(op, running);
            let LockView { leases, now } = self.locks();
            let free_from = match ending.denied {
                Some(Denied::LockDelay { until }) => Some(until),
                Some(_) => leases.holder(now, lock).map(|grant| grant.expires_at),
                None => None,
            };
            let Some(later) = free_from.filter(|at| self.due < *at && *at != Ms::FOREVER) else {
                return ending;
            };
            self.runner = before;
            self.runner.run_until(later);
            self.due = later;
        }
    }

    /// Starts a statement now, and runs until it's answered, or its job is over.
    fn run_to_end(&mut self, op: &Op, running: &mut RunningWorker) -> Ending {
        let mut ending = Ending::default();
        let Some((line, (_, action))) = op.statement().zip(action(op, self.timeline)) else {
            return ending;
        };
        let mut way_back = match action {
            Action::Ask(ask) => ask.reply_delay.map_or(Ms::ZERO, |delay| delay.value),
            _ => Ms::ZERO,
        };
        self.runner.start(line);
        loop {
            for event in self.runner.take_events() {
                // The queue tells a client at once when it's its turn.
                if matches!(event, EventKind::Queued { .. }) {
                    way_back = Ms::ZERO;
                }
                ending.denied = event.denied().or(ending.denied);
                if running.hear(action, event).is_some() || ends_without_answer(event) {
                    ending.at = Some(self.runner.now().plus(way_back));
                }
            }
            if ending.at.is_some() || !self.runner.advance() {
                return ending;
            }
        }
    }
}

fn ends_without_answer(event: EventKind) -> bool {
    matches!(
        event,
        EventKind::JobEnded { .. }
            | EventKind::JobSkipped { .. }
            | EventKind::NothingToRetry { .. }
    )
}
