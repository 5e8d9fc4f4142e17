//! Tokens from clients' clocks. Only their order matters, so a few times stand for all.

use super::parts::Service;
use crate::{
    clock::Clock,
    explore::scenario::{Scenario, Step},
    store::Start,
    time::Ms,
    timeline::ast::{Action, TokenChoice},
    token::TokenSource,
};

/// Whether this step may get a token from its client's clock.
pub(super) fn reads_clock(scenario: &Scenario, step: &Step) -> bool {
    let lock =
        if let Some(Action::Mint(lock)) = step.action() { Some(*lock) } else { step.acquires() };
    let timeline = &scenario.timeline;
    lock.is_some_and(|it| {
        timeline.locks[timeline.whole(it).index()].tokens.value == TokenSource::ClientTime
    })
}

/// The times to try: the earliest, those at which this clock reaches and passes each known token, and the text's own.
pub(super) fn times(scenario: &Scenario, service: &Service, clock: Clock, step: &Step) -> Vec<Ms> {
    let first = scenario
        .timeline
        .stores
        .iter()
        .filter_map(|it| if let Start::Seen(token) = it.start { Some(token) } else { None });
    let given = scenario.steps.iter().filter_map(|it| {
        if let TokenChoice::Given(token) = it.write()?.token { Some(token) } else { None }
    });
    let fixed = first.chain(given).filter_map(|token| u32::try_from(token.0).ok().map(Ms));
    let mut all = [&[service.time], &step.handled_at[..]].concat();
    for token in fixed.chain(service.shown.iter().copied()) {
        if token >= clock.shows(service.time) {
            let reached = clock
                .true_length(Ms(token.0.saturating_add_signed(clock.offset_ms.saturating_neg())));
            all.extend([reached, reached.plus(Ms(1_000))]);
        }
    }
    all.retain(|time| *time >= service.time);
    all.sort_unstable();
    all.dedup();
    all
}
