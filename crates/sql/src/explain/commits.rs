//! A server shows a transaction's writes all at once. To blame the one that has changed some row,
//! we run them again, one by one.

use crate::rule::{
    engine::{Effect, Engine},
    limit::Halt,
    trace::Executed,
};
use std::rc::Rc;

/// Gives each write that was committed together with others the contents before and after itself.
pub(super) fn separate_writes(engine: &mut dyn Engine, all: &mut [Executed]) -> Result<(), Halt> {
    for commit in all.chunk_by_mut(|one, next| {
        one.worker == next.worker && one.is_committed == next.is_committed
    }) {
        let mut writes: Vec<_> = commit.iter_mut().filter(|own| own.is_change()).collect();
        for together in writes.chunk_by_mut(|one, next| is_same_change(one, next)) {
            if together.len() > 1 {
                run_one_by_one(engine, together)?;
            }
        }
    }
    Ok(())
}

fn is_same_change(one: &Executed, other: &Executed) -> bool {
    one.run.before == other.run.before && one.run.effect.content == other.run.effect.content
}

/// Outside of its transaction, a write may do something else. Then none of them is to be blamed.
fn run_one_by_one(engine: &mut dyn Engine, writes: &mut [&mut Executed]) -> Result<(), Halt> {
    let mut contents = vec![writes[0].run.before];
    for (place, write) in writes.iter().enumerate() {
        let alone = engine.effect(write.run.query, contents[place], &write.run.values)?;
        let [changed, changed_alone] = [&write.run.effect, &alone]
            .map(|effect| effect.outcome.as_ref().map(|rows| rows.changed).ok());
        if changed != changed_alone {
            break;
        }
        contents.push(alone.content);
    }
    let is_certain = contents.len() > writes.len();
    for (place, write) in writes.iter_mut().enumerate() {
        write.is_certain = is_certain;
        if is_certain {
            let outcome = write.run.effect.outcome.clone();
            write.run.before = contents[place];
            write.run.effect =
                Rc::new(Effect { content: contents[place + 1], outcome, rounding_tie: false });
        }
    }
    Ok(())
}
