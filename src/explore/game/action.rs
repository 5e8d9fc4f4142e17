//! What a player can do, and how a list of that is stored.

use crate::{explore::model::Mishap, word::words};

words! {
    /// What can go wrong with a write.
    #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
    #[non_exhaustive]
    pub enum Fault;

    /// The store handles it, and the worker gets no answer.
    ReplyLost = "reply-lost",
    /// It never arrives.
    RequestLost = "request-lost",
}

impl Fault {
    pub(super) fn mishap(self) -> Mishap {
        match self {
            Self::ReplyLost => Mishap::ReplyLost,
            Self::RequestLost => Mishap::Lost,
        }
    }

    fn letter(self) -> char {
        match self {
            Self::ReplyLost => 'r',
            Self::RequestLost => 'q',
        }
    }
}

/// One action. Workers are numbered from 0, like the clients of [`super::Game::scene`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Action {
    /// The worker runs its next statement, or finishes its job.
    Step(usize),
    /// The same, with a fault.
    Fail(usize, Fault),
    /// The lease expires.
    Expire,
}

const EXPIRE: char = 'x';

/// A schedule as links and storage have it, such as `11x2r2`: a digit for each step, from 1, `x` for an expiry, and a letter
/// before a step with a fault.
#[must_use]
pub fn schedule_to_text(schedule: &[Action]) -> String {
    let digit = |worker: usize| ('1'..='9').nth(worker);
    let signs = schedule.iter().flat_map(|action| match *action {
        Action::Step(worker) => [None, digit(worker)],
        Action::Fail(worker, fault) => [Some(fault.letter()), digit(worker)],
        Action::Expire => [None, Some(EXPIRE)],
    });
    signs.flatten().collect()
}

/// Reads what [`schedule_to_text`] wrote. `None` for any other text.
#[must_use]
pub fn schedule_from_text(text: &str) -> Option<Vec<Action>> {
    let worker = |sign: char| ('1'..='9').position(|it| it == sign);
    let (mut signs, mut schedule) = (text.chars(), Vec::new());
    while let Some(sign) = signs.next() {
        schedule.push(match Fault::ALL.into_iter().find(|it| it.letter() == sign) {
            Some(fault) => Action::Fail(worker(signs.next()?)?, fault),
            None if sign == EXPIRE => Action::Expire,
            None => Action::Step(worker(sign)?),
        });
    }
    Some(schedule)
}
