//! Finds where a worker may get to, from what is known of its answers.

use super::code::{Condition, Op, Reply};

/// What is known of a worker's last answer once it has run a statement.
#[derive(Clone, Copy)]
pub(crate) enum AfterStatement {
    /// It's the same as before: the statement is no request.
    Unchanged,
    Answered(Reply),
    Unknown,
    /// The caller doesn't care what comes after it.
    End,
}

/// The places in the code that a worker may get to after the statement at `start` got this answer, in order.
pub(crate) fn reachable_after(
    code: &[Op],
    start: usize,
    reply: Reply,
    after: impl Fn(&Op) -> AfterStatement,
) -> Vec<usize> {
    // By place: the last answers with which the worker may get there. `None` stands for any.
    let mut arrivals: Vec<Vec<Option<Reply>>> = vec![Vec::new(); code.len() + 1];
    arrivals[start + 1].push(Some(reply));
    // One pass is enough, since jumps only go forward.
    for (place, op) in code.iter().enumerate().skip(start + 1) {
        for reply in arrivals[place].clone() {
            let mut arrive = |target: usize, reply| {
                if !arrivals[target].contains(&reply) {
                    arrivals[target].push(reply);
                }
            };
            match op {
                Op::Jump(target) => arrive(*target, reply),
                Op::Unless(Condition::Reply(wanted), target) if reply.is_some() => {
                    arrive(if reply == Some(*wanted) { place + 1 } else { *target }, reply);
                }
                Op::Unless(_, target) => {
                    arrive(place + 1, reply);
                    arrive(*target, reply);
                }
                Op::Do(_) | Op::Try(_) | Op::Check(_) | Op::Restart => match after(op) {
                    AfterStatement::Unchanged => arrive(place + 1, reply),
                    AfterStatement::Answered(answer) => arrive(place + 1, Some(answer)),
                    AfterStatement::Unknown => arrive(place + 1, None),
                    AfterStatement::End => {}
                },
            }
        }
    }
    (0..code.len()).filter(|place| !arrivals[*place].is_empty()).collect()
}
