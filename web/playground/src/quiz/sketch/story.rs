//! What a question may tell of a run. Up to the deciding moment, that's what happened. From there on, it's only what
//! the clients try and what breaks: no answer, no new token, no new lease.

use super::words::{self, Deed};
use crate::draw::layout::{Lane, lane_of, lane_of_place};
use fencelab::{
    Run, order,
    sim::{Event, EventId, EventKind, MessageSpan, Place, Spans},
    time::Ms,
    timeline::ast::{Action, Property, Statement, Timeline},
    token::Token,
    wording::Lang,
};
use fencelab_lesson::has_tokens;

/// Longer tokens, such as UUIDs, would fill the picture.
const DIGITS_MAX: usize = 6;

/// What becomes of a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reply {
    /// That's for the reader to work out.
    Open,
    Yes,
    No,
    /// The store knows the write's key, and changes nothing.
    Replayed,
    /// It succeeds, and does harm.
    Harm,
    Lost,
    /// It just happens: a fault, for example.
    Unasked,
}

/// A request from one lane to another, or something that happens in one lane.
#[derive(PartialEq, Debug)]
pub struct Step {
    pub from: (Lane, Ms),
    pub to: (Lane, Ms),
    pub label: String,
    /// What to write where the label doesn't fit.
    pub short: String,
    pub reply: Reply,
}

/// A lease in the lane of a lock, or a pause in that of a client.
#[derive(PartialEq, Debug)]
pub struct Bar {
    pub lane: Lane,
    pub from: Ms,
    pub until: Ms,
    /// It may go on after that.
    pub is_open: bool,
    pub label: String,
    pub short: String,
}

/// A run, and how much of it is told.
pub struct Story<'a> {
    pub timeline: &'a Timeline,
    pub run: &'a Run,
    /// The first event that isn't told. Without one, all are.
    pub deciding: Option<EventId>,
    pub lang: Lang,
}

impl Story<'_> {
    /// All steps, in the order in which they begin.
    pub fn steps(&self) -> Vec<Step> {
        let events = self.run.events.iter().filter_map(|it| Some((it.id, self.step(it)?)));
        let writes = self.run.messages.iter().filter_map(|it| Some((it.sent, self.write(it)?)));
        let mut steps: Vec<_> = events.chain(writes).collect();
        order::by_key(&mut steps, |(id, step)| order::pair(step.from.1.0, id.0));
        steps.into_iter().map(|(_, step)| step).collect()
    }

    pub fn bars(&self) -> Vec<Bar> {
        let (told, untold) = self.events();
        let leases = Spans::of(told).leases.into_iter().filter(|it| it.until > it.from).map(|it| {
            // Whether it outlasts the next thing that happens to its lock is open.
            let next = untold.iter().find(|next| next.kind.place() == Place::Lock(it.lock));
            let until = next.map_or(it.until, |next| next.at.min(it.until));
            let short = self.timeline.cast.client(it.client).to_string();
            let label = self.with_token(&short, it.token);
            Bar {
                lane: Lane::Lock(it.lock),
                from: it.from,
                until,
                is_open: until < it.until,
                label,
                short,
            }
        });
        let pauses = self.run.pauses.iter().map(|it| {
            let length = it.until.minus(it.from);
            let (label, short) = (words::pause(it.crashed, length, self.lang), length.to_string());
            Bar {
                lane: Lane::Client(it.client),
                from: it.from,
                until: it.until,
                is_open: false,
                label,
                short,
            }
        });
        leases.chain(pauses).collect()
    }

    /// The events that are told, and the others.
    fn events(&self) -> (&[Event], &[Event]) {
        self.run.events.split_at(self.deciding.map_or(self.run.events.len(), EventId::index))
    }

    fn is_told(&self, event: EventId) -> bool {
        self.deciding.is_none_or(|deciding| event < deciding)
    }

    fn with_token(&self, text: &str, token: Option<Token>) -> String {
        let token = token.filter(|_| has_tokens(self.timeline)).map(|it| it.to_string());
        let token = token.filter(|it| it.len() <= DIGITS_MAX);
        token.map_or_else(|| text.to_owned(), |token| [text, " · ", &token].concat())
    }

    fn action(&self, event: &Event) -> Option<&Action> {
        match &self.timeline.lines.iter().find(|it| Some(it.number) == event.line)?.statement {
            Statement::Do(_, action) => Some(action),
            _ => None,
        }
    }

    fn write(&self, message: &MessageSpan) -> Option<Step> {
        let MessageSpan { request, sent, .. } = *message;
        // What a gateway forwards, and in which order, is an outcome.
        if request.forwarded && !self.is_told(message.answered.unwrap_or(sent)) {
            return None;
        }
        let reply = match message.answered {
            None => Reply::Lost,
            Some(answer) if !self.is_told(answer) => Reply::Open,
            Some(answer) if self.does_harm(answer) => Reply::Harm,
            Some(answer)
                if matches!(self.run.event(answer)?.kind, EventKind::WriteReplayed { .. }) =>
            {
                Reply::Replayed
            }
            Some(_) if message.accepted => Reply::Yes,
            Some(_) => Reply::No,
        };
        let may_have_new_token = self.events().1.iter().take_while(|it| it.id < sent).any(|it| {
            it.kind.client() == Some(request.client)
                && matches!(it.kind.place(), Place::Lock(_))
                && !matches!(it.kind, EventKind::LeaseExpired { .. })
        });
        let deed = match self.run.event(sent).and_then(|it| self.action(it)) {
            _ if request.copy => Deed::Copy,
            Some(Action::Retry(_)) => Deed::Retry,
            Some(Action::Write(write)) if write.adds => Deed::Add(write.value.number()),
            _ => Deed::Write(request.value),
        };
        let [label, short] = words::deed(deed, &self.timeline.cast, self.lang);
        Some(Step {
            from: (lane_of_place(message.origin), message.from),
            to: (Lane::Row(request.store, request.row), message.until),
            label: self.with_token(&label, request.token.filter(|_| !may_have_new_token)),
            short,
            reply,
        })
    }

    fn does_harm(&self, answer: EventId) -> bool {
        let harms = [
            Property::AcknowledgedWriteLost,
            Property::EffectDoubled,
            Property::Oversold,
            Property::StaleReadServed,
        ];
        let verdicts = self.run.verdicts.iter().filter(|it| harms.contains(&it.property));
        self.deciding.is_none()
            && verdicts.flat_map(|it| &it.violations).any(|it| it.events.last() == Some(&answer))
    }

    fn step(&self, event: &Event) -> Option<Step> {
        let (deed, to, reply) = self.deed(event)?;
        let reply =
            if reply == Reply::Yes && self.does_harm(event.id) { Reply::Harm } else { reply };
        let is_told = self.is_told(event.id);
        // That these happen at all depends on earlier answers.
        let is_of_job = matches!((self.action(event), to), (Some(Action::Work(_)), Lane::Lock(_)));
        if (is_of_job || matches!(deed, Deed::Turn)) && !is_told {
            return None;
        }
        let mut causes = event.causes.iter().filter_map(|id| self.run.event(*id));
        let sent =
            causes.find(|it| it.line == event.line && matches!(it.kind, EventKind::AskSent { .. }));
        let [label, short] = words::deed(deed, &self.timeline.cast, self.lang);
        let client = event.kind.client().filter(|_| reply != Reply::Unasked);
        Some(Step {
            from: (client.map_or(to, Lane::Client), sent.unwrap_or(event).at),
            to: (to, event.at),
            label,
            short,
            reply: if is_told || reply == Reply::Unasked { reply } else { Reply::Open },
        })
    }

    /// Whether the client of this event was waiting in line.
    fn has_waited(&self, event: &Event) -> bool {
        let who = |it: &Event| (it.kind.client(), it.kind.place());
        let before =
            self.run.events.iter().take(event.id.index()).rfind(|it| who(it) == who(event));
        before.is_some_and(|it| matches!(it.kind, EventKind::Queued { .. }))
    }

    /// Whether this write passed a check that is told, in a step of its own.
    fn was_checked(&self, event: &Event) -> bool {
        let mut causes = event.causes.iter().filter_map(|id| self.run.event(*id));
        causes.any(|it| matches!(it.kind, EventKind::WriteChecked { .. }) && self.is_told(it.id))
    }

    /// What was tried, where, and with what result. The first two don't depend on the result.
    fn deed(&self, event: &Event) -> Option<(Deed, Lane, Reply)> {
        use EventKind as Kind;
        use Reply::{Lost, No, Unasked, Yes};
        let here = lane_of(&event.kind);
        Some(match event.kind {
            Kind::Granted { .. } if !self.has_waited(event) => (Deed::Acquire, here, Yes),
            Kind::Granted { .. } | Kind::ToldWrongly { .. } => (Deed::Turn, here, Yes),
            Kind::Queued { .. } if self.is_told(event.id) => (Deed::Wait, here, Yes),
            Kind::Denied { lock, .. } | Kind::Queued { lock, .. } => {
                (Deed::Acquire, Lane::Lock(lock), No)
            }
            Kind::Minted { .. } => (Deed::Mint, here, Yes),
            Kind::MintDenied { lock, .. } => (Deed::Mint, Lane::Lock(lock), No),
            Kind::Renewed { .. } => (Deed::Renew, here, Yes),
            Kind::RenewDenied { lock, .. } => (Deed::Renew, Lane::Lock(lock), No),
            Kind::Released { .. } => (Deed::Release, here, Yes),
            Kind::ReleaseDenied { lock, .. } => (Deed::Release, Lane::Lock(lock), No),
            Kind::Checked { holds, .. } => (Deed::Check, here, if holds { Yes } else { No }),
            Kind::CheckUnanswered { lock, .. } => (Deed::Check, Lane::Lock(lock), Lost),
            Kind::Raised { .. } => (Deed::Raise, here, Yes),
            Kind::RaiseRejected { .. } => (Deed::Raise, here, No),
            Kind::ReadServed { cached: true, .. } => (Deed::ReadCache, here, Yes),
            Kind::ReadServed { token: None, .. } => (Deed::Read, here, Yes),
            Kind::ReadServed { .. } => (Deed::ReadFenced, here, Yes),
            Kind::ReadRejected { .. } => (Deed::ReadFenced, here, No),
            Kind::WriteSkipped { .. } if self.is_told(event.id) => (Deed::Skip, here, Unasked),
            Kind::WriteSkipped { store, row, .. } => match self.action(event)? {
                Action::CheckThenWrite(it) | Action::RenewThenWrite(it) => {
                    (Deed::Write(it.write.value), Lane::Row(store, row), No)
                }
                _ => return None,
            },
            Kind::WriteAccepted { request } if self.was_checked(event) => {
                (Deed::Apply(request.value), here, Unasked)
            }
            Kind::JobStarted { .. } => (Deed::Job, here, Yes),
            Kind::JobSkipped { .. } => (Deed::Job, here, No),
            Kind::CutOff { .. } | Kind::StoreUnreachable { .. } => (Deed::CutOff, here, Unasked),
            Kind::Reconnected { .. } => (Deed::Heal, here, Unasked),
            Kind::ClockSet { by_ms, .. } => (Deed::Clock(by_ms), here, Unasked),
            Kind::LockFault { fault, .. } => (Deed::Lock(fault), here, Unasked),
            Kind::StoreFault { fault, .. } => (Deed::Store(fault), here, Unasked),
            // Bars, writes and the facts above the picture tell these, or they follow from other steps.
            Kind::PlaceLapsed { .. }
            | Kind::AskSent { .. }
            | Kind::GrantHeard { .. }
            | Kind::AnswerLost { .. }
            | Kind::LeaseExpired { .. }
            | Kind::BeliefEnded { .. }
            | Kind::Paused { .. }
            | Kind::Resumed { .. }
            | Kind::Crashed { .. }
            | Kind::Restarted { .. }
            | Kind::NothingToRetry { .. }
            | Kind::InitialRow { .. }
            | Kind::WriteSent { .. }
            | Kind::WriteLost { .. }
            | Kind::HeldBack { .. }
            | Kind::WriteChecked { .. }
            | Kind::WriteAccepted { .. }
            | Kind::WriteReplayed { .. }
            | Kind::WriteRejected { .. }
            | Kind::WriteForwarded { .. }
            | Kind::ReplyLost { .. }
            | Kind::StepLost { .. }
            | Kind::JobEnded { .. } => return None,
        })
    }
}
