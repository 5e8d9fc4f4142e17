//! A naive lock service whose requests take time: compared with the simulation for every short timeline.

use fencelab::{
    ids::{ClientId, LockId},
    timeline::parse,
};

const LEASE: u32 = 4;
const ASKS: [&str; 3] = ["acquire", "renew", "release"];
const DELAYS: [u32; 3] = [0, 1, 3];

/// A request: its client, an index into [`ASKS`], and its delay. The first is sent at 0 s, the next at 1 s.
type Ask = (usize, usize, u32);

/// What the lock service and the clients know. Times are in seconds.
#[derive(Default)]
struct Naive {
    /// All grants: the client, and when the lease ends.
    grants: Vec<(usize, u32)>,
    /// Until when each client believes that it holds the lock.
    believes: [u32; 2],
    /// The latest grant that each client has heard of.
    knows: [Option<usize>; 2],
    /// The latest request that each client has heard of, or that released the lock.
    heard: [usize; 2],
}

impl Naive {
    /// The valid grant, if it is this client's.
    fn own(&self, client: usize, now: u32) -> Option<usize> {
        let (holder, until) = *self.grants.last()?;
        (holder == client && now < until).then(|| self.grants.len() - 1)
    }

    fn hears(&mut self, line: usize, client: usize, until: u32, grant: Option<usize>) {
        if self.heard[client] <= line {
            self.heard[client] = line;
            self.believes[client] = until;
            self.knows[client] = grant.or(self.knows[client]);
        }
    }

    /// The request `line` arrives. `about` is the grant that its client knew of when it sent the request.
    fn arrives(&mut self, line: usize, ask: Ask, now: u32, about: Option<usize>) {
        let (client, kind, _) = ask;
        let sent = u32::try_from(line).expect("it is short");
        // B counts from its request, A from the reply.
        let believed = LEASE + if client == 1 { sent } else { now };
        if ASKS[kind] == "acquire" {
            if self.grants.last().is_none_or(|(_, until)| *until <= now) {
                self.grants.push((client, now + LEASE));
                self.hears(line, client, believed, Some(self.grants.len() - 1));
            }
            return;
        }
        match self.own(client, now).filter(|own| Some(*own) == about) {
            Some(own) if ASKS[kind] == "renew" => {
                self.grants[own].1 = now + LEASE;
                self.hears(line, client, believed, Some(own));
            }
            Some(own) => self.grants[own].1 = now,
            None => self.hears(line, client, 0, None),
        }
    }

    /// Everything that happens at `now`: first what arrives, then what is sent.
    fn tick(&mut self, asks: &[Ask], about: &mut Vec<Option<usize>>, now: u32) {
        for (line, ask) in asks.iter().enumerate().take(about.len()) {
            if ask.2 > 0 && u32::try_from(line).expect("it is short") + ask.2 == now {
                self.arrives(line, *ask, now, about[line]);
            }
        }
        let line = about.len();
        let Some(ask) = asks.get(line) else { return };
        about.push(self.knows[ask.0]);
        if ASKS[ask.1] == "release" {
            self.hears(line, ask.0, 0, None);
        }
        if ask.2 == 0 {
            self.arrives(line, *ask, now, about[line]);
        }
    }
}

fn compare(asks: &[Ask]) {
    let mut text = format!("lock L  lease {LEASE}s\nclient A\nclient B  counts from request\n");
    for (client, kind, delay) in asks {
        let delay = if *delay > 0 { format!(" delay {delay}s") } else { String::new() };
        text += &format!("{} {}{delay}\n", ["A", "B"][*client], ASKS[*kind]);
    }
    let parsed = parse(&text);
    assert!(parsed.is_readable(), "{text}{:?}", parsed.diagnostics);
    let run = fencelab::run(&parsed.timeline);
    let (mut naive, mut about) = (Naive::default(), Vec::new());
    for now in 0..12 {
        naive.tick(asks, &mut about, now);
        let moment = run.moment(fencelab::time::Ms(now * 1_000));
        let holder = moment.grant(LockId(0)).map(|grant| grant.holder);
        let expected = [0, 1].into_iter().find(|client| naive.own(*client, now).is_some());
        let expected = expected.map(|client| ClientId(u32::try_from(client).expect("0 or 1")));
        assert_eq!(holder, expected, "holder at {now} s\n{text}");
        for client in [0, 1] {
            let id = ClientId(u32::try_from(client).expect("0 or 1"));
            let believes = moment.belief(id, LockId(0)).is_some_and(|belief| belief.holds);
            assert_eq!(believes, now < naive.believes[client], "{id:?} at {now} s\n{text}");
        }
    }
}

#[test]
fn every_short_timeline_of_slow_requests_has_the_naive_result() {
    let asks = |client| {
        let kinds = (0..ASKS.len()).flat_map(|kind| DELAYS.map(|delay| (kind, delay)));
        kinds.map(move |(kind, delay)| (client, kind, delay))
    };
    let all: Vec<Ask> = asks(0).chain(asks(1)).collect();
    let mut timelines = 0;
    for first in &all {
        for second in &all {
            for third in &all {
                for fourth in asks(0) {
                    compare(&[*first, *second, *third, fourth]);
                    timelines += 1;
                }
            }
        }
    }
    assert_eq!(timelines, 52_488, "timelines compared");
}
