//! Follows every path through a worker's code, and finds lines that can't do what they say. A program whose write
//! sits behind a condition that is never true would be "safe" for no good reason.

use super::{
    block::{Kind, Node},
    code::{Condition, Reply},
    findings::Findings,
    statement::Simple,
    unroll::Step,
};
use crate::timeline::{
    ast::{Action, AskKind, ReadHow, Span},
    grammar::{Diagnostic, Mistake},
    words::Word,
};

/// What is true on at least one path to a statement.
#[derive(Clone, Copy, Default)]
struct Maybe {
    reached: bool,
    has_read: bool,
    has_written: bool,
    /// The answers that the last request can get, one bit each.
    replies: u8,
    /// The last request is this blocking `acquire`.
    acquire: Option<Span>,
}

impl Maybe {
    fn or(self, other: Self) -> Self {
        Self {
            reached: self.reached || other.reached,
            has_read: self.has_read || other.has_read,
            has_written: self.has_written || other.has_written,
            replies: self.replies | other.replies,
            acquire: self.acquire.or(other.acquire),
        }
    }

    fn can_be(self, reply: Reply) -> bool {
        self.replies & bit(reply) != 0
    }

    /// After a request that gets one of these answers, or none.
    fn answered(self, replies: &[Reply]) -> Self {
        let replies = replies.iter().fold(bit(Reply::Unanswered), |all, it| all | bit(*it));
        Self { replies, acquire: None, ..self }
    }

    fn after(self, action: &Action, tries: bool, at: Span) -> Self {
        match action {
            Action::Ask(ask) if ask.kind == AskKind::Acquire && !tries => {
                Self { acquire: Some(at), ..self.answered(&[Reply::Granted]) }
            }
            Action::Ask(_) | Action::Mint(_) | Action::Check(_) => self.answered(OF_LOCKS),
            Action::Read { how: ReadHow::Fenced, .. } => {
                Self { has_read: true, ..self.answered(OF_STORES) }
            }
            Action::Read { .. } => Self { has_read: true, ..self.answered(&[Reply::Accepted]) },
            Action::Raise { .. } | Action::Retry(_) => self.answered(OF_STORES),
            Action::Write(_) | Action::CheckThenWrite(_) | Action::RenewThenWrite(_) => {
                Self { has_written: true, ..self.answered(OF_STORES) }
            }
            Action::Work(_) | Action::Pause(_) => self,
        }
    }
}

const OF_LOCKS: &[Reply] = &[Reply::Granted, Reply::Denied];
const OF_STORES: &[Reply] = &[Reply::Accepted, Reply::Rejected];

fn bit(reply: Reply) -> u8 {
    1 << reply as u8
}

pub(super) fn check(steps: &[Step], findings: &mut Findings) {
    let before = before_each(steps);
    let statements = || steps.iter().zip(&before).filter(|(step, _)| !step.skips_else);
    let mut was_reached = true;
    for (Step { node, .. }, _) in statements() {
        // It's enough if a line makes sense in one round of its loop.
        let rounds = statements().filter(|(it, _)| it.node.at.span == node.at.span);
        let maybe = rounds.fold(Maybe::default(), |all, (_, it)| all.or(*it));
        let found = match maybe.reached {
            true => mistake(node, maybe),
            false => was_reached
                .then(|| Diagnostic::of_mistake(Mistake::NeverRuns, node.at).into_warning()),
        };
        found.into_iter().for_each(|it| findings.add(it));
        was_reached = maybe.reached;
    }
}

/// One pass is enough, since jumps only go forward.
fn before_each(steps: &[Step]) -> Vec<Maybe> {
    let mut before = vec![Maybe::default(); steps.len() + 1];
    before[0].reached = true;
    for (place, step) in steps.iter().enumerate() {
        let here = before[place];
        let mut go = |to: usize, maybe| before[to] = before[to].or(maybe);
        match &step.node.kind {
            _ if !here.reached => {}
            Kind::Simple(Simple::Do { action, tries, .. }) => {
                go(place + 1, here.after(action, *tries, step.node.at.span));
            }
            Kind::Simple(Simple::Check(_)) => go(place + 1, here.answered(OF_LOCKS)),
            Kind::If { .. } if !step.skips_else => {
                go(place + 1, here);
                go(step.target, here);
            }
            Kind::Simple(Simple::Stop | Simple::Break) | Kind::If { .. } | Kind::Repeat(..) => {
                go(step.target, here);
            }
        }
    }
    before
}

fn mistake(Node { at, kind }: &Node, maybe: Maybe) -> Option<Diagnostic> {
    match kind {
        Kind::If { condition: Condition::Reply(reply), .. } => {
            (!maybe.can_be(*reply)).then(|| impossible(*reply, *at, maybe))
        }
        Kind::If { .. } if !maybe.has_read => Some(Diagnostic::of_mistake(Mistake::NoRead, *at)),
        Kind::Simple(Simple::Do { action, .. }) if !maybe.has_written => match action {
            Action::Retry(_) => Some(Diagnostic::of_mistake(Mistake::NoWrite, *at)),
            // Only a warning: where versions are compared, this writes a row that has none yet.
            Action::Write(write) if write.from_read && !maybe.has_read => Some(
                Diagnostic::of_mistake(Mistake::NoRead, Word { text: "from read", ..*at })
                    .into_warning(),
            ),
            _ => None,
        },
        _ => None,
    }
}

fn impossible(reply: Reply, at: Word, maybe: Maybe) -> Diagnostic {
    if let (Reply::Denied, Some(acquire)) = (reply, maybe.acquire) {
        return Diagnostic::of_mistake(Mistake::NeverDenied, at).with_fix(acquire, "try acquire");
    }
    let twin = match reply {
        Reply::Granted => Some((Reply::Accepted, "accepted")),
        Reply::Denied => Some((Reply::Rejected, "rejected")),
        Reply::Accepted => Some((Reply::Granted, "granted")),
        Reply::Rejected => Some((Reply::Denied, "denied")),
        Reply::Unanswered => None,
    };
    let meant = twin.filter(|(twin, _)| maybe.can_be(*twin)).map(|(_, word)| word);
    Diagnostic::of_mistake(Mistake::ImpossibleAnswer, at).meaning(meant)
}
