//! What can happen next in a scenario.
//!
//! The same things are open as in Fencelab's explorer: who goes next, when the lease expires and when a
//! write arrives. A client waits for the lock and for the store's answer.

use super::{Check, Scenario, Step};
use stateright::{Model, Property};

/// A write on its way.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Sent {
    step: usize,
    grant: u32,
    /// How many writes its sender had seen, if the value depends on that.
    based_on: Option<usize>,
}

/// What a client knows about the lock: its latest grant, how many leases had expired by then, and
/// whether it thinks that it still holds the lock.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Grant {
    number: u32,
    since: u32,
    holds: bool,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct Client {
    /// Number of steps that it has begun.
    begun: usize,
    grant: Option<Grant>,
    /// How many writes it has seen, if it still needs that.
    read: Option<usize>,
    sent: Option<Sent>,
}

impl Client {
    /// What it sends if this is its next step.
    fn write(&self, step: Step) -> Option<Sent> {
        matches!(step, Step::Write | Step::WriteFromRead).then(|| Sent {
            step: self.begun,
            grant: self.grant.as_ref().map_or(0, |grant| grant.number),
            based_on: (step == Step::WriteFromRead).then(|| self.read.unwrap_or(0)),
        })
    }
}

/// A write that the store accepted.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct Accepted {
    client: usize,
    step: usize,
    grant: u32,
}

/// A state of the scenario.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct State {
    clients: Vec<Client>,
    holder: Option<usize>,
    grants: u32,
    expired: u32,
    /// The store's watermark.
    seen: Option<u32>,
    accepted: Vec<Accepted>,
    /// The highest grant of an accepted write.
    highest: Option<u32>,
}

/// Something that can happen next.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    /// A client takes its next step.
    Step(usize),
    /// A client's write arrives at the store.
    Arrive(usize),
    /// The lease expires.
    Expire,
}

impl Scenario {
    fn is_done(&self, state: &State, client: usize) -> bool {
        state.clients[client].begun == self.clients[client].len()
    }

    fn accepts(&self, state: &State, sent: &Sent) -> bool {
        match self.check {
            Check::Any => true,
            Check::Greater => state.seen.is_none_or(|seen| sent.grant > seen),
            Check::GreaterOrEqual => state.seen.is_none_or(|seen| sent.grant >= seen),
        }
    }

    /// The client's write that can arrive next.
    fn arriving(&self, state: &State, client: usize) -> Option<Sent> {
        let me = &state.clients[client];
        if self.lean { me.write(*self.clients[client].get(me.begun)?) } else { me.sent.clone() }
    }

    /// Whether this write would now replace one that it shouldn't: one of a newer grant, or one that
    /// its sender hadn't seen.
    fn loses(&self, state: &State, client: usize) -> bool {
        let (Some(sent), Some(last)) = (&self.arriving(state, client), state.accepted.last())
        else {
            return false;
        };
        let is_older = last.client != client && sent.grant < last.grant;
        let is_blind = sent.based_on.is_some_and(|seen| seen < state.accepted.len());
        self.accepts(state, sent) && (is_older || is_blind)
    }

    fn regresses(&self, state: &State, client: usize) -> bool {
        let sent = self.arriving(state, client);
        sent.is_some_and(|sent| Some(sent.grant) < state.highest && self.accepts(state, &sent))
    }

    fn needs_reads(&self, state: &State, client: usize) -> bool {
        self.clients[client][state.clients[client].begun..].contains(&Step::WriteFromRead)
    }

    /// Forgets a grant and a read that the client replaces before it uses them again.
    fn forget(&self, state: &mut State, client: usize) {
        let me = &mut state.clients[client];
        let rest = &self.clients[client][me.begun..];
        if matches!(rest, [] | [Step::Acquire, ..]) {
            me.grant = None;
        }
        if !rest.iter().take_while(|it| **it != Step::Read).any(|it| *it == Step::WriteFromRead) {
            me.read = None;
        }
    }

    fn step(&self, state: &mut State, client: usize) {
        let me = &mut state.clients[client];
        let step = self.clients[client][me.begun];
        let grant = me.grant.as_ref().map_or(0, |grant| grant.number);
        let mut lost = false;
        match step {
            Step::Acquire => {
                state.grants += 1;
                state.holder = Some(client);
                me.grant =
                    Some(Grant { number: state.grants, since: state.expired, holds: !self.lean });
            }
            Step::Release => {
                if state.holder == Some(client) {
                    state.holder = None;
                }
                lost = true;
            }
            Step::Raise if self.check == Check::Any => {}
            Step::Raise => match state.seen {
                Some(seen) if grant < seen => lost = true,
                _ => state.seen = Some(grant),
            },
            Step::Read => me.read = Some(state.accepted.len()),
            Step::Write | Step::WriteFromRead => me.sent = me.write(step),
        }
        me.begun += 1;
        if let Some(grant) = &mut me.grant {
            grant.holds &= !lost && state.expired == grant.since;
        }
    }

    fn arrive(&self, state: &mut State, client: usize) {
        let Some(sent) = state.clients[client].sent.take() else { return };
        if self.accepts(state, &sent) {
            let Sent { step, grant, .. } = sent;
            // Of the replaced writes, only their number still counts.
            state.accepted.fill(Accepted::default());
            state.accepted.push(Accepted { client, step, grant });
            state.highest = state.highest.max(Some(grant));
            if self.check != Check::Any {
                state.seen = Some(grant);
            }
            state.clients[client].read = Some(state.accepted.len());
        } else if Some(sent.grant) < state.seen
            && let Some(grant) = &mut state.clients[client].grant
        {
            grant.holds = false;
        }
    }
}

impl Model for Scenario {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let clients = vec![Client::default(); self.clients.len()];
        let (holder, seen, accepted, highest) = (None, None, Vec::new(), None);
        vec![State { clients, holder, grants: 0, expired: 0, seen, accepted, highest }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        let mut is_over = true;
        for (place, client) in state.clients.iter().enumerate() {
            is_over &= self.is_done(state, place) && client.sent.is_none();
            if client.sent.is_some() {
                actions.push(Action::Arrive(place));
            } else if let Some(step) = self.clients[place].get(client.begun)
                && (*step != Step::Acquire || state.holder.is_none())
            {
                actions.push(Action::Step(place));
            }
        }
        if state.holder.is_some() && !is_over {
            actions.push(Action::Expire);
        }
    }

    fn next_state(&self, before: &State, action: Action) -> Option<State> {
        let mut state = before.clone();
        let client = match action {
            Action::Step(client) => {
                self.step(&mut state, client);
                if self.lean {
                    self.arrive(&mut state, client);
                    self.forget(&mut state, client);
                }
                client
            }
            Action::Arrive(client) => {
                self.arrive(&mut state, client);
                client
            }
            Action::Expire => {
                let holder = state.holder.take()?;
                state.expired += u32::from(!self.lean);
                // A client that can't go on isn't paused, and notices.
                if (self.is_done(&state, holder) || state.clients[holder].sent.is_some())
                    && let Some(grant) = &mut state.clients[holder].grant
                {
                    grant.holds = false;
                }
                holder
            }
        };
        if !self.needs_reads(&state, client) {
            state.clients[client].read = None;
        }
        Some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always("acknowledged-write-lost", |model: &Self, state: &State| {
                !(0..state.clients.len()).any(|client| model.loses(state, client))
            }),
            Property::always("tokens-regressed", |model: &Self, state: &State| {
                !(0..state.clients.len()).any(|client| model.regresses(state, client))
            }),
            // stateright stops when every property has an example. This one never has.
            Property::always("all states are visited", |_, _| true),
        ]
    }
}
