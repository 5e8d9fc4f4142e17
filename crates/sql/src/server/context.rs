//! What all parts of one check know about its script, before any statement of it runs.

use super::{
    clocks::Clocks,
    definitions::Definitions,
    gate,
    named_locks::LockNames,
    script::{self, has_own_commit, lines_to_race},
    text::{Casts, NOW_TYPE, Translator},
    vendor::{Vendor, vendor},
};
use crate::{
    explain::doubt::Doubt,
    rule::{
        clock::{Clock, now_at},
        plan::Plan,
    },
    script::{
        file::Exercise,
        lex::Dialect,
        mistake::Mistake,
        statement::{Purpose, Statement},
        value::{NOW, Values},
    },
};
use std::{collections::BTreeSet, time::Duration};

/// In seconds.
const DAY: u64 = 86_400;

pub(super) struct Context<'c> {
    pub(super) exercise: &'c Exercise,
    pub(super) plan: Plan<'c>,
    pub(super) definitions: Definitions,
    pub(super) vendor: &'static dyn Vendor,
    pub(super) translator: Translator,
    /// The time of the setup, since 1970.
    pub(super) start: Duration,
    /// If a long pause can change anything.
    pub(super) clock: Option<Clock>,
    /// Some row of the setup has a time from our clock.
    pub(super) has_timed_setup: bool,
    /// Why no time can pass, although the script reads it.
    pub(super) real_clock: Option<Doubt>,
    /// For each step: it's one statement that we begin and commit, so that a pause can come between.
    pub(super) splits_autocommit: Vec<bool>,
    /// For each query: whether a pause can come between its snapshot and its lock.
    pub(super) can_pause_inside: Vec<bool>,
    pub(super) lines_to_race: BTreeSet<u32>,
    /// Some statement fails or skips a row where it finds a lock, so a lock of ours would change its result.
    pub(super) avoids_waits: bool,
}

impl<'c> Context<'c> {
    /// `second` is the server's own time. Our clock starts at noon of that day in UTC, so a date in
    /// the script means what it does there, and no verdict depends on the time of day.
    pub(super) fn new(
        exercise: &'c Exercise,
        dialect: Dialect,
        lock_names: Option<LockNames>,
        second: u64,
    ) -> Result<Self, Mistake> {
        let definitions = Definitions::of(exercise, dialect);
        let clocks = Clocks::of(exercise, &definitions, dialect);
        let plan = script::plan(exercise, &definitions, &clocks, dialect);
        let mut judging = exercise.result.iter().chain(&exercise.never);
        let judges = judging.any(|query| query.uses_value(NOW) || clocks.matter_to(query));
        let reads_clock = judges || plan.queries.iter().any(|query| query.reads_clock);
        if reads_clock {
            Mistake::any(exercise.clock_mistakes.clone())?;
        }
        let mut rows =
            exercise.setup.iter().filter(|statement| statement.purpose != Purpose::Schema);
        let has_timed_setup =
            rows.any(|statement| statement.uses_value(NOW) || clocks.matter_to(statement));
        let start = Clock::start_in(second - second % DAY + DAY / 2);
        let Clocks { has_clock, real_clock, .. } = clocks;
        let clock =
            (reads_clock && real_clock.is_none()).then(|| Clock::new(start, exercise, judges));
        let firsts = plan.steps.iter().map(|step| &plan.queries[step.start]);
        let splits = firsts.map(|first| {
            first.transaction.is_none() && has_own_commit(first, &definitions, dialect)
        });
        Ok(Self {
            exercise,
            vendor: vendor(dialect),
            translator: Translator {
                dialect,
                sets_clock: has_clock && clock.is_some(),
                lock_names,
            },
            start,
            clock,
            has_timed_setup,
            real_clock,
            splits_autocommit: splits.collect(),
            can_pause_inside: plan
                .queries
                .iter()
                .map(|query| gate::can_pause(query, dialect))
                .collect(),
            lines_to_race: lines_to_race(&plan, &definitions, dialect),
            avoids_waits: script::avoids_waits(exercise, dialect),
            plan,
            definitions,
        })
    }

    /// The statements that make the server's clock show this time, if it's ours.
    pub(super) fn set_clock(&self, time: Duration, begins_transaction: bool) -> Vec<String> {
        if !self.translator.sets_clock {
            return Vec::new();
        }
        self.vendor.set_clock(time, begins_transaction)
    }

    /// A statement that no worker runs, at this time.
    pub(super) fn text_at(&self, statement: &Statement, time: Duration) -> Result<String, Mistake> {
        let uses_now = statement.uses_value(NOW);
        let values = Values::from_iter(uses_now.then(|| (NOW.to_owned(), now_at(time))));
        self.translator.text(
            statement,
            &values,
            &Casts::from([(NOW.to_owned(), NOW_TYPE.to_owned())]),
        )
    }

    /// The statements of the setup that only last as long as a connection. Each one gets them.
    pub(super) fn session_setup(&self) -> impl Iterator<Item = &'c Statement> + use<'c> {
        self.exercise
            .setup
            .iter()
            .filter(|statement| statement.written[0].is_any(&["SET", "PREPARE"]))
    }
}
