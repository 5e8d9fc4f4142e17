//! A naive lock: finds the holder by reading a journal of all grants and releases.

use super::exhaust;
use fencelab::{
    ids::{ClientId, LockId},
    lease::{AcquireRequest, Denied, LeaseManager, LockImage, LockSettings, Queue, Reentry},
    time::Ms,
    token::{Token, TokenSource},
};

const L: LockId = LockId(0);
const LEASE: u32 = 10;
const FIRST: u64 = 41;

#[derive(Clone, Copy, Debug)]
enum Call {
    Acquire(u32),
    Renew(u32),
    Release(u32),
    /// Time passes.
    Wait(u32),
    /// The lock service stops hearing from a queued client.
    Lapse(u32),
    Snapshot,
    Restore {
        skip: u64,
    },
    /// A replica takes over that has the snapshot. Its lease starts over.
    FailOver,
    Reset,
}

/// An event and its time.
#[derive(Clone, Copy, PartialEq, Debug)]
enum Entry {
    Granted {
        client: u32,
        token: u64,
        at: u32,
    },
    Renewed {
        at: u32,
    },
    Released {
        at: u32,
    },
    /// The lease expired before it was released.
    Ended {
        at: u32,
    },
}

/// The naive lock: its journal, the next token, and the queue.
#[derive(Clone)]
struct Naive {
    settings: LockSettings,
    now: u32,
    journal: Vec<Entry>,
    next: u64,
    /// The queue: each client, its token if it already has one, and whether its place has lapsed.
    line: Vec<(u32, Option<u64>, bool)>,
    snapshot: Option<(Vec<Entry>, u64)>,
    /// The start of the lock delay. Backups don't include it.
    ended: Option<u32>,
}

#[derive(PartialEq, Eq, Debug)]
enum Answer {
    Granted { token: u64, until: u32 },
    Released,
    Held(u32),
    Delayed(u32),
    Queued(Option<u64>),
    NotHolder,
    Nothing,
}

/// A queued client that was told it holds the lock: the client, its token, and whether that is true.
type Told = (u32, u64, bool);

impl Naive {
    /// The last grant, unless it was released or has expired: the client, its token, its expiry.
    fn holder(&self) -> Option<(u32, u64, u32)> {
        let mut holder = None;
        for entry in &self.journal {
            holder = match (*entry, holder) {
                (Entry::Granted { client, token, at }, _) => Some((client, token, at + LEASE)),
                (Entry::Renewed { at }, Some((client, token, _))) => {
                    Some((client, token, at + LEASE))
                }
                _ => None,
            };
        }
        holder.filter(|(_, _, until)| self.now < *until)
    }

    /// The same, as if no lease had expired that isn't in the journal as ended.
    fn unsettled(&self) -> Option<(u32, u64, u32)> {
        Self { now: 0, ..self.clone() }.holder()
    }

    fn delayed_until(&self) -> Option<u32> {
        let until = self.ended? + self.settings.lock_delay.0;
        (self.now < until).then_some(until)
    }

    fn grant(&mut self, client: u32, drawn: Option<u64>) -> u64 {
        let last = self.journal.iter().rev().find_map(|entry| match entry {
            Entry::Granted { client, token, .. } => Some((*client, *token)),
            _ => None,
        });
        let token = match (last, drawn) {
            (Some((last, token)), _) if last == client && self.settings.regrants_same_token => {
                token
            }
            (_, Some(drawn)) => drawn,
            _ => self.mint(),
        };
        self.journal.push(Entry::Granted { client, token, at: self.now });
        token
    }

    fn mint(&mut self) -> u64 {
        self.next += 1;
        self.next - 1
    }

    /// The end of a grant, or of a place in the queue that has a token, takes a number from a log.
    fn log(&mut self) {
        self.next += u64::from(matches!(self.settings.tokens, TokenSource::Log(_)));
    }

    fn wait(&mut self, client: u32, refused: Answer) -> Answer {
        let Some(queue) = self.settings.queue else { return refused };
        if let Some(place) = self.line.iter().find(|place| place.0 == client) {
            return Answer::Queued(place.1);
        }
        let token = queue.mints_on_joining.then(|| self.mint());
        self.line.push((client, token, false));
        Answer::Queued(token)
    }

    fn acquire(&mut self, client: u32) -> Answer {
        let until = self.now + LEASE;
        match self.holder() {
            Some((holder, token, _)) if holder == client => match self.settings.reentry {
                Reentry::Refuse => Answer::Held(client),
                Reentry::SameToken => {
                    self.journal.push(Entry::Renewed { at: self.now });
                    Answer::Granted { token, until }
                }
                Reentry::NewToken => Answer::Granted { token: self.grant(client, None), until },
            },
            Some((holder, ..)) => self.wait(client, Answer::Held(holder)),
            None => match self.delayed_until() {
                Some(end) => self.wait(client, Answer::Delayed(end)),
                None => Answer::Granted { token: self.grant(client, None), until },
            },
        }
    }

    fn call(&mut self, call: Call) -> Answer {
        match call {
            Call::Acquire(client) => return self.acquire(client),
            Call::Renew(client) | Call::Release(client) => {
                let Some((_, token, _)) = self.holder().filter(|holder| holder.0 == client) else {
                    return Answer::NotHolder;
                };
                if let Call::Release(_) = call {
                    self.journal.push(Entry::Released { at: self.now });
                    self.log();
                    return Answer::Released;
                }
                self.journal.push(Entry::Renewed { at: self.now });
                return Answer::Granted { token, until: self.now + LEASE };
            }
            Call::Wait(ms) => self.now += ms,
            Call::Lapse(client) => {
                let trusts = self.settings.queue.is_some_and(|queue| queue.trusts_lapsed);
                for at in 0..self.line.len() {
                    if self.line[at].0 == client && !self.line[at].2 {
                        self.line[at].2 = true;
                        if self.line[at].1.is_some() {
                            self.log();
                        }
                    }
                }
                if !trusts {
                    self.line.retain(|place| !place.2);
                }
            }
            Call::Snapshot => self.snapshot = Some((self.journal.clone(), self.next)),
            Call::Restore { skip } => {
                if let Some((journal, next)) = self.snapshot.clone() {
                    // A restored lease may have expired since the backup; it then counts as released.
                    self.journal = journal;
                    self.next = next + skip;
                    if self.holder().is_none() {
                        if self.unsettled().is_some() {
                            self.log();
                        }
                        self.journal.push(Entry::Released { at: self.now });
                    }
                }
            }
            Call::FailOver => {
                if let Some((journal, next)) = self.snapshot.clone() {
                    (self.journal, self.next) = (journal, next);
                    if self.unsettled().is_some() {
                        self.journal.push(Entry::Renewed { at: self.now });
                    }
                }
            }
            Call::Reset => self.next = FIRST,
        }
        Answer::Nothing
    }

    /// Applies the passing of time: leases expire, and the next client in the queue gets the lock.
    fn settle(&mut self) -> Vec<Told> {
        if let Some((_, _, until)) = self.unsettled()
            && until <= self.now
        {
            self.journal.push(Entry::Ended { at: until });
            self.log();
            self.ended = Some(until);
        }
        let mut told = Vec::new();
        while self.holder().is_none() && self.delayed_until().is_none() && !self.line.is_empty() {
            let (client, drawn, lapsed) = self.line.remove(0);
            let token = match lapsed {
                // The client is told that it holds the lock, but it doesn't.
                true => drawn.unwrap_or(0),
                false => self.grant(client, drawn),
            };
            told.push((client, token, !lapsed));
        }
        told
    }
}

#[derive(Clone)]
struct Both {
    machine: LeaseManager,
    naive: Naive,
    image: Option<LockImage>,
}

fn answer(both: &mut Both, call: Call) -> Answer {
    let now = Ms(both.naive.now);
    let machine = &mut both.machine;
    let result = match call {
        Call::Acquire(client) => machine.acquire(AcquireRequest::new(now, ClientId(client), L)),
        Call::Renew(client) => machine.renew(now, ClientId(client), L),
        Call::Release(client) => match machine.release(now, ClientId(client), L) {
            Ok(_) => return Answer::Released,
            Err(denied) => Err(denied),
        },
        Call::Wait(_) => return Answer::Nothing,
        Call::Lapse(client) => {
            machine.lapse(ClientId(client), L);
            return Answer::Nothing;
        }
        Call::Snapshot => {
            both.image = Some(machine.image(L));
            return Answer::Nothing;
        }
        Call::Restore { skip } => {
            if let Some(image) = both.image {
                machine.restore(now, L, image, skip);
            }
            return Answer::Nothing;
        }
        Call::FailOver => {
            if let Some(image) = both.image {
                machine.fail_over(now, L, image, true);
            }
            return Answer::Nothing;
        }
        Call::Reset => {
            machine.reset_counter(L);
            return Answer::Nothing;
        }
    };
    match result {
        Ok(grant) => Answer::Granted {
            token: grant.token.expect("minted with the grant").0,
            until: grant.expires_at.0,
        },
        Err(Denied::Held { by }) => Answer::Held(by.0),
        Err(Denied::LockDelay { until }) => Answer::Delayed(until.0),
        Err(Denied::Queued { token }) => Answer::Queued(token.map(|token| token.0)),
        Err(Denied::NotHolder) => Answer::NotHolder,
        Err(other) => unreachable!("{other:?}"),
    }
}

fn settle(machine: &mut LeaseManager, now: Ms) -> Vec<Told> {
    machine.expire(now, L);
    let mut told = Vec::new();
    while let Some(next) = machine.next_in_line(now, L) {
        let grant = next.answer.expect("there are tokens");
        told.push((next.client.0, grant.token.map_or(0, |token| token.0), next.truly));
    }
    told
}

fn step(both: &mut Both, call: Call) {
    let expected = both.naive.call(call);
    let got = answer(both, call);
    let context = |both: &Both| {
        format!("{call:?} after {:?} in {:?}", both.naive.journal, both.naive.settings)
    };
    assert_eq!(got, expected, "{}", context(both));
    let now = Ms(both.naive.now);
    let (told, machine_told) = (both.naive.settle(), settle(&mut both.machine, now));
    assert_eq!(machine_told, told, "{}", context(both));
    let holder = both.machine.holder(now, L);
    let holder = holder.map(|it| (it.holder.0, it.token.map_or(0, |it| it.0), it.expires_at.0));
    assert_eq!(holder, both.naive.holder(), "{}", context(both));
}

fn settings() -> Vec<LockSettings> {
    let mut all = Vec::new();
    let queue = |mints_on_joining, trusts_lapsed| Some(Queue { mints_on_joining, trusts_lapsed });
    for lock_delay in [Ms(0), Ms(4)] {
        for reentry in [Reentry::Refuse, Reentry::SameToken, Reentry::NewToken] {
            for queue in [None, queue(false, false), queue(true, false), queue(true, true)] {
                for (regrants_same_token, tokens) in [
                    (false, TokenSource::PerKey(Token(FIRST))),
                    (true, TokenSource::PerKey(Token(FIRST))),
                    (false, TokenSource::Log(Token(FIRST))),
                ] {
                    let plain = LockSettings::new(Ms(LEASE), tokens);
                    all.push(LockSettings {
                        lock_delay,
                        reentry,
                        queue,
                        regrants_same_token,
                        ..plain
                    });
                }
            }
        }
    }
    all
}

#[test]
fn every_short_sequence_of_calls_has_the_naive_result() {
    const LENGTH: u32 = 4;
    let alphabet = [
        Call::Acquire(0),
        Call::Acquire(1),
        Call::Renew(0),
        Call::Release(0),
        Call::Release(1),
        Call::Wait(4),
        Call::Wait(10),
        Call::Lapse(1),
        Call::Snapshot,
        Call::Restore { skip: 0 },
        Call::Restore { skip: 7 },
        Call::FailOver,
        Call::Reset,
    ];
    let mut steps = 0;
    for settings in settings() {
        let mut machine = LeaseManager::default();
        machine.define(L, settings);
        let naive = Naive {
            settings,
            now: 0,
            journal: Vec::new(),
            next: FIRST,
            line: Vec::new(),
            snapshot: None,
            ended: None,
        };
        steps += exhaust(&Both { machine, naive, image: None }, &alphabet, LENGTH, &step);
    }
    assert_eq!(steps, 2_227_680, "calls compared");
}
