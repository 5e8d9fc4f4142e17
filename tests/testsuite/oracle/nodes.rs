//! A naive lock on three nodes: a client asks each of them, counts the answers, and time passes ms by ms.

use super::exhaust;
use fencelab::{
    ids::{ClientId, LockId},
    lease::{AcquireRequest, Denied, LeaseManager, LockSettings},
    time::Ms,
    token::{Token, TokenSource},
};

const L: LockId = LockId(0);
const LEASE: i32 = 10;

#[derive(Clone, Copy, Debug)]
enum Call {
    Acquire(u32),
    Renew(u32),
    Release(u32),
    /// Deletes every lease, whoever has it.
    Delete,
    /// The node, how long it's down, and whether it keeps its lease.
    Crash(usize, i32, bool),
    /// The node, and by how much its clock is set.
    Clock(usize, i32),
    Wait(i32),
}

#[derive(Clone, Default, Debug)]
struct Node {
    /// How far its clock is ahead.
    ahead: i32,
    /// The last grant that it said yes to, and when that ends by its own clock.
    lease: Option<(u32, i32)>,
    /// It doesn't know of that grant any more.
    forgot: bool,
    back_at: i32,
}

#[derive(Clone, Default, Debug)]
struct Naive {
    now: i32,
    nodes: [Node; 3],
    /// The client that holds the lock, and its grant.
    holder: Option<(u32, u32)>,
    grants: u32,
    history: Vec<Call>,
}

impl Naive {
    fn is_up(&self, node: &Node) -> bool {
        node.back_at <= self.now
    }

    /// The nodes that would give the lock to anybody.
    fn free(&self) -> Vec<usize> {
        let is_free = |node: &Node| self.is_up(node) && (node.forgot || node.lease.is_none());
        (0..3).filter(|place| is_free(&self.nodes[*place])).collect()
    }

    /// Drops leases that have ended, and the holder if it has none left or another client could get
    /// the lock.
    fn settle(&mut self) {
        for node in &mut self.nodes {
            node.lease = node.lease.filter(|(_, end)| self.now + node.ahead < *end);
        }
        let grant = self.holder.map(|(_, grant)| grant);
        let has_lease = |node: &Node| node.lease.map(|(grant, _)| grant) == grant;
        if self.free().len() >= 2 || !self.nodes.iter().any(has_lease) {
            self.holder = None;
        }
    }

    fn lease_to(&mut self, nodes: &[usize], grant: u32) {
        for place in nodes {
            let node = &mut self.nodes[*place];
            node.lease = Some((grant, self.now + node.ahead + LEASE));
            node.forgot = false;
        }
    }

    fn call(&mut self, call: Call) -> Result<(), Denied> {
        let own = |client| self.holder.filter(|(holder, _)| *holder == client);
        match call {
            Call::Acquire(client) => {
                let free = self.free();
                if free.len() < 2 {
                    let held = self.holder.map(|(by, _)| Denied::Held { by: ClientId(by) });
                    return Err(held.unwrap_or(Denied::NoMajority));
                }
                self.grants += 1;
                self.lease_to(&free, self.grants);
                self.holder = Some((client, self.grants));
            }
            Call::Renew(client) => {
                let (_, grant) = own(client).ok_or(Denied::NotHolder)?;
                let knows = |node: &Node| {
                    let lease = node.lease.filter(|_| !node.forgot && self.is_up(node));
                    lease.is_some_and(|(of, _)| of == grant)
                };
                let own: Vec<usize> = (0..3).filter(|place| knows(&self.nodes[*place])).collect();
                if own.len() < 2 {
                    return Err(Denied::NoMajority);
                }
                self.lease_to(&own, grant);
            }
            Call::Release(client) => {
                let (_, grant) = own(client).ok_or(Denied::NotHolder)?;
                self.holder = None;
                for node in self.nodes.iter_mut().filter(|node| node.back_at <= self.now) {
                    node.lease = node.lease.filter(|(of, _)| *of != grant);
                }
            }
            Call::Delete => {
                for node in self.nodes.iter_mut().filter(|node| node.back_at <= self.now) {
                    node.lease = None;
                }
            }
            Call::Crash(place, length, keeps_lease) => {
                let node = &mut self.nodes[place];
                node.back_at = node.back_at.max(self.now + length);
                node.forgot |= !keeps_lease;
            }
            Call::Clock(place, by) => self.nodes[place].ahead += by,
            Call::Wait(_) => {}
        }
        Ok(())
    }
}

fn step((machine, naive): &mut (LeaseManager, Naive), call: Call) {
    naive.history.push(call);
    let now = Ms(naive.now.unsigned_abs());
    let node = |place: usize| u32::try_from(place).expect("there are three") + 1;
    let answer = match call {
        Call::Acquire(client) => {
            machine.acquire(AcquireRequest::new(now, ClientId(client), L)).map(drop)
        }
        Call::Renew(client) => machine.renew(now, ClientId(client), L).map(drop),
        Call::Release(client) => machine.release(now, ClientId(client), L).map(drop),
        Call::Delete => {
            machine.delete_on_nodes(now, L, |_| true);
            Ok(())
        }
        Call::Crash(place, length, keeps_lease) => {
            machine.crash_node(now, L, node(place), Ms(length.unsigned_abs()), keeps_lease);
            Ok(())
        }
        Call::Clock(place, by) => {
            machine.jump_node_clock(now, L, node(place), by);
            Ok(())
        }
        Call::Wait(_) => Ok(()),
    };
    assert_eq!(answer, naive.call(call), "{naive:?}");
    let length = if let Call::Wait(length) = call { length } else { 0 };
    for passed in 0..=length {
        naive.now += i32::from(passed > 0);
        naive.settle();
        let holder = machine.holder(Ms(naive.now.unsigned_abs()), L);
        let holder = holder.map(|grant| (grant.holder.0, grant.number));
        assert_eq!(holder, naive.holder, "{naive:?}");
    }
}

#[test]
fn every_short_sequence_of_calls_to_three_nodes_has_the_naive_result() {
    let mut machine = LeaseManager::default();
    let settings = LockSettings::new(Ms(10), TokenSource::PerKey(Token(1)));
    machine.define(L, LockSettings { nodes: 3, ..settings });
    let alphabet = [
        Call::Acquire(0),
        Call::Acquire(1),
        Call::Renew(0),
        Call::Release(0),
        Call::Delete,
        Call::Crash(0, 3, false),
        Call::Crash(1, 15, false),
        Call::Crash(2, 3, true),
        Call::Clock(0, 6),
        Call::Clock(1, -4),
        Call::Clock(2, 10),
        Call::Wait(4),
        Call::Wait(7),
    ];
    let steps = exhaust(&(machine, Naive::default()), &alphabet, 5, &step);
    assert_eq!(steps, 402_233, "calls compared");
}
