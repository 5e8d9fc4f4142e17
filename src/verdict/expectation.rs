//! Checks a timeline's expectations against the trace.

use super::{Property, Verdict};
use crate::{
    ids::{ClientId, LockId, Value},
    lease::Denied,
    sim::{Event, EventId, EventKind, LineFacts, Moment, Trace},
    time::Ms,
    timeline::ast::{self, Claim, DenialKind, FinalClaim, ReasonKind, Span, Timeline, When},
    token::Token,
};
use litemap::LiteMap;

/// What a timeline expects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Expected {
    /// An expectation after an arrow: `-> …`.
    Claim(Claim),
    /// A time on a line that waits: `31s A resumes`.
    At(Ms),
    /// A line that waits for an event: the event has to happen.
    Happens,
    /// An `expect` line.
    Final(FinalClaim),
}

/// What happened instead of what was expected.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case", tag = "kind", content = "value"))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Actual {
    /// It didn't happen.
    Nothing,
    /// The client has a different token, or none.
    Token(Option<Token>),
    /// The lease has a different length.
    Lease(Ms),
    /// The lock service granted the lock.
    Granted,
    /// The lock service denied the lock.
    Denied(Denied),
    /// The store accepted the write.
    Accepted,
    /// The store rejected the write.
    Rejected(ReasonKind),
    /// The client didn't write, because the check before the write said no.
    Skipped,
    /// The client is queued.
    Queued,
    /// The store applied the write, instead of replaying a recorded result.
    Written,
    /// The client got a reply.
    Answered,
    /// The row has a different watermark, or none.
    Watermark(Option<Token>),
    /// The client believes that it holds the lock.
    Believes,
    /// The client doesn't believe that it holds the lock.
    Doubts,
    /// Another client holds the lock, or nobody does.
    HeldBy(Option<ClientId>),
    /// It happened at another time.
    At(Ms),
    /// The property holds.
    Holds,
    /// The property was violated, first at this time.
    ViolatedAt(Ms),
    /// The row holds a different value, or none.
    Value(Option<Value>),
}

/// One expectation and its result.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Checked {
    /// The line of the text, from 0.
    pub line: u32,
    /// Its position in the text.
    pub span: Span,
    /// What was expected.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub expected: Expected,
    /// It was met.
    pub passed: bool,
    /// What happened. If the expectation was met, this is what it expected.
    pub actual: Actual,
    /// The event that decided it.
    pub event: Option<EventId>,
}

/// Checks every expectation, in the order of the text.
#[must_use]
pub fn check_expectations(
    timeline: &Timeline,
    trace: &Trace,
    verdicts: &[Verdict],
) -> Vec<Checked> {
    let nothing = LineFacts::default();
    let lines =
        timeline.lines.iter().enumerate().flat_map(|(index, line)| {
            line_results(line, trace.facts.get(index).unwrap_or(&nothing))
        });
    let mut all: Vec<Checked> = lines.collect();
    // Sorted by the time they are about, so that one pass over the events is enough.
    let mut ends: LiteMap<Ms, Vec<&ast::Expect>> = LiteMap::new();
    for expect in &timeline.expects {
        ends.entry(about(expect.kind)).or_default().push(expect);
    }
    let answers = last_answers(timeline, &trace.events);
    let (mut moment, mut events) = (Moment::default(), trace.events.iter().peekable());
    for (until, ends) in &ends {
        while let Some(event) = events.next_if(|event| event.at <= *until) {
            moment.apply(event);
        }
        let check = |expect: &&ast::Expect| {
            at_the_end(expect, timeline, trace, &moment, verdicts, &answers)
        };
        all.extend(ends.iter().map(check));
    }
    all.sort_by_key(|checked| (checked.span.start, checked.span.end));
    all
}

fn line_results(line: &ast::Line, facts: &LineFacts) -> Vec<Checked> {
    let mut answers = facts.answers.iter();
    let claims = line.expected.iter().map(|expected| {
        let (passed, actual, event) = match expected.kind {
            Claim::Accepted { .. } => answer(answers.next(), facts, |answer| answer.is_ok()),
            Claim::Rejected { reason, .. } => answer(answers.next(), facts, |answer| {
                answer.is_err_and(|found| reason.is_none_or(|reason| reason == found))
            }),
            other => service(other, facts),
        };
        let event = event.or(facts.happened.map(|(_, event)| event));
        let (line, span) = (line.number, expected.span);
        Checked { line, span, expected: Expected::Claim(expected.kind), passed, actual, event }
    });
    waited(line, facts).into_iter().chain(claims).collect()
}

/// A line that waits expects its event to happen, and to happen at the given time if it has one.
fn waited(line: &ast::Line, facts: &LineFacts) -> Option<Checked> {
    if !line.statement.waits() {
        return None;
    }
    let (expected, span) = match line.when {
        When::At(at) => (Expected::At(at.value), at.span),
        When::After(_) | When::Next(_) => (Expected::Happens, line.span),
    };
    let (passed, actual, event) = match (facts.happened, expected) {
        (None, _) => (false, Actual::Nothing, None),
        (Some((at, event)), Expected::At(label)) => (at == label, Actual::At(at), Some(event)),
        (Some((at, event)), _) => (true, Actual::At(at), Some(event)),
    };
    Some(Checked { line: line.number, span, expected, passed, actual, event })
}

type Finding = (bool, Actual, Option<EventId>);

fn answer(
    answer: Option<&(Result<(), ReasonKind>, EventId)>,
    facts: &LineFacts,
    passed: impl Fn(Result<(), ReasonKind>) -> bool,
) -> Finding {
    match answer {
        Some(&(answer, event)) => {
            let actual = answer.map_or_else(Actual::Rejected, |()| Actual::Accepted);
            (passed(answer), actual, Some(event))
        }
        None => (false, no_answer(facts), None),
    }
}

/// Why there was no reply.
fn no_answer(facts: &LineFacts) -> Actual {
    match facts.denied {
        _ if facts.skipped => Actual::Skipped,
        _ if facts.queued && facts.grant.is_none() => Actual::Queued,
        Some(denied) => Actual::Denied(denied),
        None => Actual::Nothing,
    }
}

/// Compares a claim with the lock service's reply and with what the client holds.
fn service(claim: Claim, facts: &LineFacts) -> Finding {
    let said = match (facts.grant, facts.denied) {
        (Some(_), _) => Actual::Granted,
        (None, Some(denied)) => Actual::Denied(denied),
        (None, None) if facts.queued => Actual::Queued,
        (None, None) => Actual::Nothing,
    };
    let (passed, actual) = match claim {
        Claim::Token(token) => {
            let own = facts.grant.and_then(|grant| grant.token).or(facts.token);
            (own == Some(token), Actual::Token(own))
        }
        Claim::Lease(lease) => match facts.lease {
            Some(length) => (length == lease, Actual::Lease(length)),
            None => (false, said),
        },
        Claim::Granted => (facts.grant.is_some(), said),
        Claim::Denied(reason) => {
            let passed = facts.denied.is_some_and(|denied| {
                reason.is_none_or(|reason| DenialKind::of(denied) == Some(reason))
            });
            (passed, said)
        }
        Claim::Queued if facts.queued => (true, Actual::Queued),
        Claim::Queued => (false, said),
        Claim::Skipped if facts.skipped => (true, Actual::Skipped),
        Claim::Skipped => (false, first_answer(facts)),
        Claim::Replayed if facts.replayed => (true, Actual::Accepted),
        Claim::Replayed => match first_answer(facts) {
            Actual::Accepted => (false, Actual::Written),
            other => (false, other),
        },
        Claim::Unanswered if facts.unanswered => (true, Actual::Nothing),
        Claim::Unanswered if facts.happened.is_some() => (false, Actual::Answered),
        Claim::Unanswered => (false, Actual::Nothing),
        Claim::Read(value) => match facts.read {
            Some(read) => (read == value, Actual::Value(read)),
            None => (false, first_answer(facts)),
        },
        Claim::Accepted { .. } | Claim::Rejected { .. } => (false, no_answer(facts)),
    };
    (passed, actual, None)
}

fn first_answer(facts: &LineFacts) -> Actual {
    match facts.answers.first() {
        Some((answer, _)) => answer.map_or_else(Actual::Rejected, |()| Actual::Accepted),
        None => Actual::Nothing,
    }
}

/// The time that a claim about a state is about.
fn about(claim: FinalClaim) -> Ms {
    match claim {
        FinalClaim::Value(.., at)
        | FinalClaim::Watermark(.., at)
        | FinalClaim::Believes(.., at)
        | FinalClaim::Holder(.., at) => at.unwrap_or(Ms::MAX),
        _ => Ms::ZERO,
    }
}

fn belief(moment: &Moment, timeline: &Timeline, client: ClientId, lock: LockId) -> bool {
    let locks = (0..).map(LockId).take(timeline.locks.len());
    let mut own = locks.filter(|it| timeline.whole(*it) == timeline.whole(lock));
    own.any(|lock| moment.belief(client, lock).is_some_and(|belief| belief.holds))
}

fn at_the_end(
    expect: &ast::Expect,
    timeline: &Timeline,
    trace: &Trace,
    moment: &Moment,
    verdicts: &[Verdict],
    answers: &[(Actual, Option<EventId>)],
) -> Checked {
    let last_answer =
        |client: ClientId| answers.get(client.index()).copied().unwrap_or((Actual::Nothing, None));
    let (passed, actual, event) = match expect.kind {
        FinalClaim::Holds(property) => {
            let (actual, event) = judgement(verdicts, property);
            (actual == Actual::Holds, actual, event)
        }
        FinalClaim::Violated(property) => {
            let (actual, event) = judgement(verdicts, property);
            (actual != Actual::Holds, actual, event)
        }
        FinalClaim::ViolatedAt(property, at) => violated_at(verdicts, property, at),
        FinalClaim::Value(store, row, value, _) => {
            let found = moment.row(store, row).value;
            (found == value, Actual::Value(found), None)
        }
        FinalClaim::Watermark(store, row, token, at) => {
            // A row that nobody has touched has a watermark, too: its store's first.
            let last = || trace.stores.get(store.index()).map(|store| store.row(row));
            let state = at.map_or_else(
                || last().unwrap_or_default(),
                |_| moment.row_with_watermark(timeline, store, row),
            );
            let found = state.watermark;
            (found == token, Actual::Watermark(found), None)
        }
        FinalClaim::Believes(client, lock, believes, _) => {
            let found = belief(moment, timeline, client, lock);
            let actual = if found { Actual::Believes } else { Actual::Doubts };
            (found == believes, actual, None)
        }
        FinalClaim::Holder(lock, holder, _) => {
            let found = moment.grant(lock).map(|grant| grant.holder);
            (found == holder, Actual::HeldBy(found), None)
        }
        FinalClaim::LastAccepted(client) => {
            let (found, event) = last_answer(client);
            (found == Actual::Accepted, found, event)
        }
        FinalClaim::LastRejected(client, reason) => {
            let (found, event) = last_answer(client);
            let passed = match found {
                Actual::Rejected(found) => reason.is_none_or(|reason| reason == found),
                _ => false,
            };
            (passed, found, event)
        }
    };
    let (line, span, expected) = (expect.number, expect.span, Expected::Final(expect.kind));
    Checked { line, span, expected, passed, actual, event }
}

fn judgement(verdicts: &[Verdict], property: Property) -> (Actual, Option<EventId>) {
    let verdict = verdicts.iter().find(|verdict| verdict.property == property);
    match verdict.and_then(Verdict::first) {
        Some(first) => (Actual::ViolatedAt(first.at), first.events.last().copied()),
        None => (Actual::Holds, None),
    }
}

/// Any violation at that time counts, not only the first.
fn violated_at(verdicts: &[Verdict], property: Property, at: Ms) -> Finding {
    let verdict = verdicts.iter().find(|verdict| verdict.property == property);
    let violations = verdict.map_or(&[][..], |verdict| &verdict.violations);
    let first = violations.partition_point(|violation| violation.at < at);
    match violations.get(first).filter(|violation| violation.at == at) {
        Some(found) => (true, Actual::ViolatedAt(at), found.events.last().copied()),
        None => {
            let (actual, event) = judgement(verdicts, property);
            (false, actual, event)
        }
    }
}

/// The result of each client's last write.
fn last_answers(timeline: &Timeline, events: &[Event]) -> Vec<(Actual, Option<EventId>)> {
    let mut answers = vec![(Actual::Nothing, None); timeline.cast.clients.len()];
    for event in events {
        let (request, actual) = match event.kind {
            EventKind::WriteAccepted { request } | EventKind::WriteReplayed { request } => {
                (request, Actual::Accepted)
            }
            EventKind::WriteRejected { request, reason } => {
                (request, Actual::Rejected(reason.into()))
            }
            _ => continue,
        };
        // Skip forwarded writes and copies made by the network.
        let is_own = !request.forwarded && !request.copy;
        if let Some(answer) = answers.get_mut(request.client.index()).filter(|_| is_own) {
            *answer = (actual, Some(event.id));
        }
    }
    answers
}
