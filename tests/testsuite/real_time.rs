//! Runs a program's workers side by side with real durations, random start times, and only the pauses and faults that the
//! explorer's settings allow. It shares nothing with the explorer but the simulator.

use fencelab::{
    Run,
    explore::{FaultKind, Options},
    ids::{ClientId, LockId, Value},
    program::{Instruction, Program, Reply},
    run,
    sim::{Event, EventKind},
    time::Ms,
    timeline::parse,
};
use proptest::{prelude::*, strategy::ValueTree, test_runner::TestRunner};

/// The time between two statements, in milliseconds. All lengths are whole seconds, so these never add up to one.
const TICK: u32 = 10;
/// How often a worker looks whether its lock is free.
const POLL: u32 = 100;
/// A worker that still has no lock by then never gets one.
const GIVES_UP: u32 = 200_000;

#[derive(Default)]
struct Worker {
    next: usize,
    reply: Option<Reply>,
    value: Option<Value>,
    /// When it can go on, at the earliest.
    ready: u32,
    /// The line of the timeline whose end it waits for.
    awaits: Option<u32>,
    is_done: bool,
}

pub struct RealTime<'r> {
    program: &'r Program,
    options: Options,
    /// The one fault that is still to come.
    fault: Option<FaultKind>,
    dice: &'r mut TestRunner,
    workers: Vec<Worker>,
    now: u32,
    pub text: String,
    pub run: Run,
    /// A worker waits for ever.
    pub is_stuck: bool,
}

impl<'r> RealTime<'r> {
    pub fn run(
        program: &'r Program,
        options: Options,
        fault: Option<FaultKind>,
        dice: &'r mut TestRunner,
    ) -> Self {
        // So the clients have the workers' numbers, whoever starts.
        let clients = program.workers.iter().map(|worker| format!("client {}\n", worker.name));
        let text = program.scene.clone() + &clients.collect::<String>();
        let run = run(&parse(&text).timeline);
        let mut this = Self {
            program,
            options,
            fault,
            dice,
            workers: Vec::new(),
            now: 0,
            text,
            run,
            is_stuck: false,
        };
        for _ in &program.workers {
            let ready = this.roll(2) * this.roll(25) * 1_000;
            this.workers.push(Worker { ready, ..Worker::default() });
        }
        while let Some((at, worker)) = this.earliest() {
            this.now = at.max(this.now + TICK);
            this.step(worker);
        }
        this.is_stuck |= this.workers.iter().any(|worker| !worker.is_done);
        this
    }

    fn roll(&mut self, sides: u32) -> u32 {
        (0..sides).new_tree(self.dice).expect("a number").current()
    }

    /// Whether a fault of this kind happens now.
    fn strikes(&mut self, kind: FaultKind) -> bool {
        let strikes = self.fault == Some(kind) && self.roll(4) == 0;
        self.fault = self.fault.filter(|_| !strikes);
        strikes
    }

    /// Adds a line, and returns its number.
    fn add(&mut self, at: u32, line: &str) -> u32 {
        self.text += &format!("{at}ms {line}\n");
        let parsed = parse(&self.text);
        assert!(parsed.is_readable(), "{}", self.text);
        self.run = run(&parsed.timeline);
        parsed.timeline.lines.last().expect("it was added").number
    }

    /// The last event of this line that ends its worker's wait. A lost reply comes after the answer that it was.
    fn ending(&self, line: u32) -> Option<&Event> {
        let mut own = self.run.events.iter().filter(|event| event.line == Some(line));
        let is_job = own.clone().any(|event| matches!(event.kind, EventKind::JobStarted { .. }));
        own.rfind(|event| match event.kind {
            EventKind::JobEnded { .. }
            | EventKind::JobSkipped { .. }
            | EventKind::NothingToRetry { .. } => true,
            kind => !is_job && reply(kind).is_some(),
        })
    }

    fn earliest(&self) -> Option<(u32, usize)> {
        let ready = |(index, worker): (usize, &Worker)| {
            let answered = worker.awaits.map_or(Some(0), |line| Some(self.ending(line)?.at.0))?;
            (!worker.is_done).then_some((worker.ready.max(answered), index))
        };
        self.workers.iter().enumerate().filter_map(ready).min()
    }

    fn step(&mut self, index: usize) {
        if let Some(line) = self.workers[index].awaits.take() {
            let kind = self.ending(line).expect("it's ready").kind;
            let worker = &mut self.workers[index];
            worker.reply = reply(kind).or(worker.reply);
            match kind {
                EventKind::ReadServed { value, .. } => worker.value = value,
                EventKind::ReadRejected { .. } => worker.value = None,
                _ => {}
            }
        }
        let (program, worker) = (self.program, &mut self.workers[index]);
        let code = &program.workers[index].code;
        while let Some(Instruction::Unless(_, target) | Instruction::Jump(target)) =
            code.get(worker.next)
        {
            let cast = &program.statements().timeline.cast;
            let holds = matches!(&code[worker.next], Instruction::Unless(condition, _) if condition.holds(worker.reply, worker.value, cast));
            worker.next = if holds { worker.next + 1 } else { *target };
        }
        match code.get(worker.next) {
            None => worker.is_done = true,
            Some(Instruction::Do { text, tries: false, .. }) if self.must_wait(text) => {
                self.workers[index].ready = self.now + POLL;
                self.workers[index].is_done = self.now > GIVES_UP;
                self.is_stuck |= self.now > GIVES_UP;
            }
            Some(_) if self.is_disturbed(index) => {}
            Some(instruction) => self.perform(index, instruction),
        }
    }

    /// Whether this is an `acquire` of a lock that is held.
    fn must_wait(&self, text: &str) -> bool {
        let Some(lock) = text.strip_prefix("acquire ") else { return false };
        let lock = LockId(u32::from(lock == "M"));
        self.run.moment(Ms(self.now)).grant(lock).is_some()
    }

    /// Sometimes pauses or crashes the worker, or lets something happen to a lock or a store, in place of its step.
    fn is_disturbed(&mut self, index: usize) -> bool {
        let name = &self.program.workers[index].name;
        let moment = self.run.moment(Ms(self.now));
        let holds =
            |lock| moment.grant(LockId(lock)).is_some_and(|grant| grant.holder.index() == index);
        let may_pause = !self.options.short_pauses || !(holds(0) || holds(1));
        if self.strikes(FaultKind::Crash) {
            self.add(self.now, &format!("{name} crash 1h"));
            self.workers[index].is_done = true;
        } else if self.strikes(FaultKind::Restart) {
            self.add(self.now, "S restart");
        } else if !self.options.clocks_agree && self.roll(6) == 0 {
            self.add(self.now, "L clock +10s");
        } else if may_pause && self.roll(6) == 0 {
            let seconds = 1 + self.roll(25);
            self.add(self.now, &format!("{name} pause {seconds}s"));
            self.workers[index].ready = self.now + seconds * 1_000 + TICK;
        } else {
            return false;
        }
        true
    }

    fn perform(&mut self, index: usize, instruction: &Instruction) {
        self.workers[index].next += 1;
        match instruction {
            Instruction::Wait { length, .. } => self.workers[index].ready = self.now + length.0,
            Instruction::Check { lock, .. } => {
                let moment = self.run.moment(Ms(self.now));
                let own = moment.belief(ClientId(index.try_into().expect("a few")), *lock);
                let holds = moment
                    .grant(*lock)
                    .zip(own)
                    .is_some_and(|(valid, own)| valid.number == own.grant);
                let reply = if holds { Reply::Granted } else { Reply::Denied };
                let is_lost = self.strikes(FaultKind::ReplyLost);
                self.workers[index].reply = Some(if is_lost { Reply::Unanswered } else { reply });
            }
            Instruction::Do { text, .. } if self.must_wait(text) => {
                self.workers[index].reply = Some(Reply::Denied)
            }
            Instruction::Do { text, .. }
                if text.starts_with("read") && self.strikes(FaultKind::ReplyLost) =>
            {
                self.workers[index].reply = Some(Reply::Unanswered);
                self.workers[index].value = None;
            }
            Instruction::Do { text, tries, .. } => self.send(index, text, *tries),
            _ => unreachable!("jumps were followed"),
        }
    }

    fn send(&mut self, index: usize, text: &str, tries: bool) {
        let name = &self.program.workers[index].name;
        let verb = text.split(' ').next().expect("it has a word");
        let has_long_pauses = !self.options.short_pauses;
        let fate = match verb {
            "acquire" | "renew" | "release" | "write" | "retry"
                if self.strikes(FaultKind::ReplyLost) =>
            {
                " reply lost"
            }
            "write" if self.strikes(FaultKind::RequestLost) => " lost",
            "write" if self.strikes(FaultKind::Duplicate) => {
                if has_long_pauses && !self.options.in_order {
                    " copy after 12s"
                } else {
                    " copy after 1ms"
                }
            }
            "write" if has_long_pauses && self.roll(6) == 0 => " delay 12s",
            _ => "",
        };
        self.workers[index].awaits = Some(self.add(self.now, &format!("{name} {text}{fate}")));
        match verb {
            // It asks again.
            "acquire" if !tries && !fate.is_empty() => self.workers[index].next -= 1,
            "acquire" if self.strikes(FaultKind::Failover) => {
                self.add(
                    self.now + 1,
                    &format!("{} failover losing 2ms", &text["acquire ".len()..]),
                );
            }
            "work" if has_long_pauses && self.roll(4) == 0 => {
                self.add(self.now + 500, &format!("{name} pause 12s"));
            }
            _ => {}
        }
    }
}

/// What a client is told by this event.
fn reply(kind: EventKind) -> Option<Reply> {
    use EventKind as Is;
    match kind {
        _ if kind.request().is_some_and(|request| request.copy) => None,
        Is::Granted { .. } | Is::Renewed { .. } | Is::Released { .. } => Some(Reply::Granted),
        Is::WriteAccepted { .. }
        | Is::WriteReplayed { .. }
        | Is::Raised { .. }
        | Is::ReadServed { .. } => Some(Reply::Accepted),
        Is::AnswerLost { .. } | Is::WriteLost { .. } | Is::ReplyLost { .. } => {
            Some(Reply::Unanswered)
        }
        _ if kind.denied().is_some() => Some(Reply::Denied),
        _ => kind.rejected().map(|_| Reply::Rejected),
    }
}
