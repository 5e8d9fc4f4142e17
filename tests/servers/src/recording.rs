//! Writes down what real processes did, as a timeline, and runs that.

use crate::{
    answer::as_expectation,
    proxy::{Fault, Proxy},
    server::{Restart, Server},
    system,
    worker::{Job, Worker},
};
use fencelab::{store::Policy, time::Ms, token::Token};
use std::{
    env, fs,
    path::Path,
    thread::sleep,
    time::{Duration, UNIX_EPOCH},
};

/// The tokens that the model would grant. `None` before the first grant.
#[derive(Default)]
struct Tokens {
    first: Option<u64>,
    next: Option<u64>,
    /// The next one when the lock service's data was copied.
    saved: Option<u64>,
}

/// A run in progress. It's told by one thread, so things happen one after the other.
pub struct Recording {
    job: Job,
    lease: Ms,
    start: Duration,
    /// When the latest lease ends, at the earliest.
    lease_end: Ms,
    tokens: Tokens,
    lines: Vec<(Ms, String)>,
}

impl Recording {
    /// Begins a run with leases of this length.
    #[must_use]
    pub fn start(job: &Job, lease: Ms) -> Self {
        let job = job.clone();
        let start = server_clock();
        Self { job, lease, start, lease_end: Ms(0), tokens: Tokens::default(), lines: Vec::new() }
    }

    /// The same with another lease, before the first grant.
    #[must_use]
    pub fn with_lease(self, lease: Ms) -> Self {
        Self { lease, ..self }
    }

    fn now(&self) -> Ms {
        Ms::try_from(server_clock().saturating_sub(self.start)).expect("a run is short")
    }

    /// The time of the next step. Steps are some way apart, so that the picture is readable.
    fn next_step(&self) -> Ms {
        sleep(Duration::from_millis(200));
        self.now()
    }

    /// The worker waits for the lock. A request takes effect at some moment between being sent and
    /// being answered. The model can only grant the lock after the previous lease has ended, so the
    /// recording picks the first such moment, and fails if there is none: then the server has
    /// granted it too early.
    pub fn acquire(&mut self, worker: &mut Worker) {
        let sent = if self.lines.is_empty() { self.now() } else { self.next_step() };
        let token = worker.ask(&format!("acquire {}", self.lease.0));
        let granted = sent.max(self.lease_end);
        let answered = self.now();
        let name = worker.name;
        assert!(
            granted <= answered,
            "{name} had the lock at {answered}, but it was free only at {granted}"
        );
        self.lease_end = granted.plus(self.lease);
        let number: u64 = token.parse().expect("a token is a number");
        let next = self.tokens.next.unwrap_or(number);
        let skipped = number.checked_sub(next).expect("tokens don't go back by themselves");
        if skipped > 0 {
            self.lines.push((granted, format!("L skip {skipped}")));
        }
        self.tokens.first.get_or_insert(number);
        // The end of the grant is in the log, too.
        self.tokens.next = Some(number + if self.counts_a_log() { 2 } else { 1 });
        self.lines.push((granted, format!("{} acquire -> token={token}", worker.name)));
    }

    /// Whether tokens are numbers of the lock service's log.
    fn counts_a_log(&self) -> bool {
        self.is_etcd() || self.job.lock.starts_with("zookeeper")
    }

    fn is_etcd(&self) -> bool {
        self.job.lock.starts_with("etcd")
    }

    /// The worker writes a balance. Returns what the store answered.
    pub fn write(&mut self, worker: &mut Worker, balance: u32) -> String {
        let write = self.statement(balance);
        self.send(worker, &format!("write {balance}"), &write)
    }

    /// The worker writes a balance, but the network fails.
    pub fn write_in_vain(
        &mut self,
        worker: &mut Worker,
        balance: u32,
        (proxy, fault, request): (&Proxy, Fault, &'static str),
    ) {
        proxy.fail(fault, request);
        let trouble = match fault {
            Fault::CutRequest | Fault::Delay => "lost",
            Fault::DropReply => "reply lost",
        };
        let write = format!("{} {trouble}", self.statement(balance));
        assert_eq!(self.send(worker, &format!("write {balance}"), &write), "unanswered");
    }

    /// The worker sends its last write again. Returns what the store answered.
    pub fn retry(&mut self, worker: &mut Worker) -> String {
        self.send(worker, "retry", "retry")
    }

    fn statement(&self, balance: u32) -> String {
        match self.job.policy {
            Policy::Keyed => format!("write \"{balance}\" key \"order-{balance}\""),
            _ => format!("write \"{balance}\""),
        }
    }

    /// Gives the worker a job that's about the store.
    fn send(&mut self, worker: &mut Worker, job: &str, statement: &str) -> String {
        let sent = self.next_step();
        let answer = worker.ask(job);
        let expected = as_expectation(&answer);
        self.lines.push((sent, format!("{} {statement} -> {expected}", worker.name)));
        answer
    }

    /// The worker shows the store its token. Returns what the store answered.
    pub fn raise(&mut self, worker: &mut Worker) -> String {
        self.send(worker, "raise", "raise")
    }

    /// Stops the worker's processes just before it writes, and lets them go on when something else
    /// has happened. Returns what the store answered.
    pub fn write_after(
        &mut self,
        worker: &mut Worker,
        balance: u32,
        happens: impl FnOnce(&mut Self),
    ) -> String {
        self.next_step();
        worker.stop();
        let (stopped, line) = (self.now(), self.lines.len());
        worker.tell(&format!("write {balance}"));
        happens(self);
        let length = Ms(self.next_step().0 - stopped.0);
        worker.go_on();
        let answer = worker.answer();
        let (name, write) = (worker.name, self.statement(balance));
        let expected = as_expectation(&answer);
        let lines = [format!("{name} pause {length}"), format!("{name} {write} -> {expected}")];
        self.lines.splice(line..line, lines.map(|text| (stopped, text)));
        answer
    }

    /// Deletes the lock of this name, whoever holds it: by hand, which is `L revoke`, or as a client
    /// does that doesn't look, which is `A release unchecked`.
    pub fn delete_lock(&mut self, statement: &str, delete: impl FnOnce(&str)) {
        self.lease_end = self.next_step();
        delete(&self.job.lock_name());
        self.lines.push((self.lease_end, statement.to_owned()));
    }

    /// Crashes and restarts the lock service.
    pub fn restart_lock(&mut self, server: &mut Server, how: Restart) {
        let crashed = self.now();
        server.restart(how);
        let lines: &[&str] = match how {
            // Its new leader renews the lease, even if there is only one server.
            Restart::KeepingData if self.is_etcd() => {
                if self.lease_end > crashed {
                    self.lease_end = crashed.plus(self.lease);
                }
                &["L failover renewing"]
            }
            // It saves its lease and its counter, and loads them again.
            Restart::KeepingData => &["L snapshot", "L restore"],
            // Neither the grant nor the counter is there any more.
            Restart::LosingData => {
                self.lease_end = crashed;
                self.tokens.next = self.tokens.first;
                &["L revoke", "L reset"]
            }
            Restart::SavingData => {
                assert!(self.lease_end <= crashed, "the lock is free in the copy");
                self.tokens.saved = self.tokens.next;
                &["L snapshot"]
            }
            Restart::RestoringData => {
                self.lease_end = crashed;
                self.tokens.next = self.tokens.saved.or(self.tokens.first);
                &["L restore"]
            }
        };
        self.lines.extend(lines.iter().map(|line| (crashed, (*line).to_owned())));
    }

    /// Ends the run: runs the recording in the simulator, which has to come to the same result.
    /// With `UPDATE=1`, saves it as `recipes/runs/{name}.tl`. The story goes into its first comment.
    pub fn finish(self, name: &str, story: &str) {
        let text = self.text(story);
        replay(&text);
        if env::var_os("UPDATE").is_some() {
            let runs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../recipes/runs");
            fs::write(runs.join(format!("{name}.tl")), text).expect("it can be written");
        }
    }

    fn text(&self, story: &str) -> String {
        let Job { lock, store, policy, row } = &self.job;
        let mut store = system::store(store);
        let (lock_version, store_version) = (system::lock(lock).version(), store.version());
        let (balance, Token(seen)) = store.read(*row);
        let first = self.tokens.first.unwrap_or(1);
        let log = if self.counts_a_log() { "log " } else { "" };
        let mut text = format!("# {story}\n# Lock: {lock_version}. Store: {store_version}.\n");
        text += &format!("lock  L  lease {}  tokens {log}from {first}\n", self.lease);
        let keeps = if *policy == Policy::Holder { "  keeps L" } else { "" };
        text += &format!("store S  accepts {policy}{keeps}\n\n");
        for (at, line) in &self.lines {
            text += &format!("{:<7} {line}\n", at.to_string());
        }
        text += &format!("\nexpect S = \"{balance}\"\n");
        if policy.is_fence() {
            text += &format!("expect S watermark = {seen}\n");
        }
        text
    }
}

/// The time as SQLite and Redis read it: the wall clock, in whole milliseconds. By any other clock, their lease of a
/// second can be a little shorter than that.
#[must_use]
pub fn server_clock() -> Duration {
    let now = UNIX_EPOCH.elapsed().expect("the clock is set");
    Duration::from_secs(now.as_secs()) + Duration::from_millis(now.subsec_millis().into())
}

/// Runs a recording in the simulator. Every expectation has to be met.
pub fn replay(text: &str) {
    let parsed = fencelab::timeline::parse(text);
    assert!(parsed.diagnostics.is_empty(), "{:?}\n{text}", parsed.diagnostics);
    let run = fencelab::run(&parsed.timeline);
    let unmet: Vec<_> = run.expectations.iter().filter(|it| !it.passed).collect();
    assert!(unmet.is_empty(), "the simulator disagrees: {unmet:?}\n{text}");
    assert!(!run.expectations.is_empty(), "nothing is compared");
}
