//! Finds the settings of a timeline that decide a question: without any of the others, each claim comes out the same.

use fencelab::{
    clock::Clock,
    store::{Scope, Start},
    time::Ms,
    timeline::{
        ast::{Action, Statement, Timeline, Travel, Write},
        parse,
    },
};

/// Each takes one setting out of the lock, store, client or line at a place, if there is one.
const REMOVALS: [fn(&mut Timeline, usize) -> Option<()>; 14] = [
    |timeline, place| timeline.locks.get_mut(place).map(|lock| lock.lease.value = Ms::FOREVER),
    |timeline, place| timeline.locks.get_mut(place).map(|lock| lock.lock_delay = None),
    |timeline, place| timeline.locks.get_mut(place).map(|lock| lock.clock = Clock::default()),
    |timeline, place| timeline.clients.get_mut(place).map(|client| client.clock = Clock::default()),
    |timeline, place| timeline.stores.get_mut(place).map(|store| store.data.clear()),
    |timeline, place| timeline.stores.get_mut(place).map(|store| store.scope = Scope::Row),
    |timeline, place| timeline.stores.get_mut(place).map(|store| store.start = Start::Nothing),
    |timeline, place| timeline.stores.get_mut(place).map(|store| store.volatile = false),
    |timeline, place| timeline.stores.get_mut(place).map(|store| store.gap = None),
    |timeline, place| write(timeline, place).map(|write| write.key = None),
    |timeline, place| write(timeline, place).map(|write| write.operation = None),
    |timeline, place| write(timeline, place).map(|write| write.from_read = false),
    |timeline, place| write(timeline, place).map(|write| write.travel = Travel::default()),
    |timeline, place| write(timeline, place).map(|write| write.travel.reply_lost = false),
];

fn write(timeline: &mut Timeline, place: usize) -> Option<&mut Write> {
    match &mut timeline.lines.get_mut(place)?.statement {
        Statement::Do(_, Action::Write(write)) => Some(write),
        _ => None,
    }
}

/// The timeline without the settings that none of these `expect` lines depends on.
pub fn only_deciding(text: &str, claims: &str) -> Timeline {
    let results = |timeline: &Timeline| -> Vec<bool> {
        fencelab::run(timeline).expectations.iter().map(|claim| claim.passed).collect()
    };
    let mut kept = parse(&format!("{text}\n{claims}")).timeline;
    let answer = results(&kept);
    let places = kept.lines.len().max(kept.locks.len()).max(kept.stores.len());
    // One after the other: of two settings that are each enough, one has to stay.
    for remove in REMOVALS {
        for place in 0..places {
            let mut simpler = kept.clone();
            if remove(&mut simpler, place).is_some()
                && simpler != kept
                && results(&simpler) == answer
            {
                kept = simpler;
            }
        }
    }
    kept
}
