//! The run of a program in which each worker starts when the one before it is done.

use super::{
    code::{Instruction, Program, Reply, Worker},
    rehearsal::{Answer, Cue, Rehearsal},
};
use crate::{
    ids::{ClientId, LockId},
    lease::Denied,
    time::Ms,
    timeline::{
        self,
        ast::{Action, AskKind, Statement, Timeline},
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
        let all = self.all_statements();
        let tight = Turns::take(self, &all, Ms::ZERO);
        let mut spaced = GAPS.into_iter().map(|gap| Turns::take(self, &all, gap));
        let lines = spaced.find(|it| it.seen == tight.seen).unwrap_or(tight).lines;
        let gap = if self.scene.is_empty() { "" } else { "\n" };
        timeline::format(&[&self.scene, gap, &lines].concat())
    }

    /// A timeline with one line for each instruction. Those that ask nobody only name their worker.
    fn all_statements(&self) -> Timeline {
        let mut text = self.scene.clone();
        for Worker { name, code } in &self.workers {
            for instruction in code {
                let statement = match instruction {
                    Instruction::Do { text, .. } => text,
                    Instruction::Check { .. } | Instruction::Unless(..) | Instruction::Jump(_) => {
                        "retry"
                    }
                };
                text.extend([name, " ", statement, "\n"]);
            }
        }
        timeline::parse(&text).timeline
    }
}

struct Turns<'p> {
    all: &'p Timeline,
    gap: Ms,
    rehearsal: Rehearsal,
    /// Of the latest statement.
    cue: Cue,
    /// When the next statement is due.
    due: Ms,
    lines: String,
    /// What the gap must not change.
    seen: Vec<Seen>,
}

#[derive(PartialEq)]
enum Seen {
    Reply(Option<Reply>),
    Condition(bool),
    /// The grant with this number is valid when a statement ends.
    Grant(u32),
}

impl<'p> Turns<'p> {
    fn take(program: &Program, all: &'p Timeline, gap: Ms) -> Self {
        let (rehearsal, cue) = Rehearsal::new(all, all.lines.len());
        let mut turns = Self {
            all,
            gap,
            rehearsal,
            cue,
            due: Ms::ZERO,
            lines: String::new(),
            seen: Vec::new(),
        };
        let mut first = 0;
        for worker in &program.workers {
            if turns.work(worker, first).is_none() {
                break;
            }
            first += worker.code.len();
        }
        turns
    }

    /// Runs the worker whose statements begin at this line. `None` if the run is cut short.
    fn work(&mut self, Worker { name, code }: &Worker, first: usize) -> Option<()> {
        let (mut next, mut reply, mut value) = (0, None, None);
        let mut own = self.all.lines.iter().skip(first).take(code.len());
        let has_job = own.any(|it| matches!(it.statement, Statement::Do(_, Action::Work(_))));
        let is_taken =
            |it: &Answer| matches!(it.denied, Some(Denied::Held { .. } | Denied::LockDelay { .. }));
        while let Some(instruction) = code.get(next) {
            let Statement::Do(client, action) = &self.all.lines.get(first + next)?.statement else {
                return None;
            };
            next += 1;
            match instruction {
                Instruction::Jump(target) => next = next.max(*target),
                Instruction::Unless(condition, target) => {
                    let holds = condition.holds(reply, value, &self.all.cast);
                    self.seen.push(Seen::Condition(holds));
                    next = if holds { next } else { next.max(*target) };
                }
                Instruction::Check { lock, .. } => reply = Some(self.check(*client, *lock)?),
                Instruction::Do { text, tries, .. } => {
                    let acquires = match action {
                        Action::Ask(ask) if ask.kind == AskKind::Acquire => Some(ask.lock),
                        _ => None,
                    };
                    let waits_for = acquires.filter(|_| !tries);
                    let answer = self.ask(*client, action, waits_for)?;
                    if let Some(lock) = acquires
                        && *tries
                        && answer
                            .as_ref()
                            .is_some_and(|it| it.was_queued || has_job && is_taken(it))
                    {
                        // A timeline's `acquire` would join the queue, or skip the jobs after a no.
                        self.rehearsal.clear(&self.cue);
                        self.expect_holder(lock);
                        reply = Some(Reply::Denied);
                        continue;
                    }
                    self.lines += &format!("{} {name} {text}\n", self.cue.at);
                    let answer = answer?;
                    self.finish(&answer);
                    if waits_for.is_some() && answer.reply == Some(Reply::Denied) {
                        // No wait would help: this worker never gets the lock.
                        break;
                    }
                    reply = answer.reply.or(reply);
                    if matches!(action, Action::Read { .. }) {
                        value = answer.value;
                    }
                }
            }
        }
        Some(())
    }

    /// Starts a statement when it's due or, if it waits for a lock, as soon as that's granted. Returns its answer, if
    /// the run gets that far.
    fn ask(
        &mut self,
        client: ClientId,
        action: &Action,
        waits_for: Option<LockId>,
    ) -> Option<Option<Answer>> {
        loop {
            let cue = self.rehearsal.next(&self.cue, self.due)?;
            let answer = self.rehearsal.put(&cue, client, action);
            let again = waits_for.zip(answer.as_ref()).and_then(|(lock, it)| match it.denied? {
                Denied::LockDelay { until } => Some(until),
                _ => it.moment.grant(lock).map(|grant| grant.expires_at),
            });
            match again.filter(|again| *again > self.due) {
                Some(again) => self.due = again,
                None => {
                    self.cue = cue;
                    return Some(answer);
                }
            }
        }
    }

    fn finish(&mut self, answer: &Answer) {
        self.due = answer.at.plus(self.gap);
        self.seen.push(Seen::Reply(answer.reply));
        let locks = (0..).map(LockId).take(self.all.locks.len());
        let grants = locks.filter_map(|lock| answer.moment.grant(lock));
        self.seen.extend(grants.map(|grant| Seen::Grant(grant.number)));
    }

    fn check(&mut self, client: ClientId, lock: LockId) -> Option<Reply> {
        self.cue = self.rehearsal.next(&self.cue, self.due)?;
        self.expect_holder(lock);
        let both = self.cue.moment.grant(lock).zip(self.cue.moment.belief(client, lock));
        let is_valid = both.is_some_and(|(valid, own)| valid.number == own.grant);
        Some(if is_valid { Reply::Granted } else { Reply::Denied })
    }

    fn expect_holder(&mut self, lock: LockId) {
        let (cast, at, grant) = (&self.all.cast, self.cue.at, self.cue.moment.grant(lock));
        let lock = cast.lock(lock).raw();
        self.lines += &match grant {
            Some(it) => {
                format!("expect {lock} holder = {} at {at}\n", cast.client(it.holder).raw())
            }
            None => format!("expect {lock} free at {at}\n"),
        };
        self.seen.extend(grant.map(|grant| Seen::Grant(grant.number)));
        // An `expect` looks at the end of its moment, so the next statement has to be later.
        self.due = at.plus(self.gap.max(Ms(1)));
    }
}
