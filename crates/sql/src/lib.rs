//! Tries every order of an SQL script's workers, and says whether it ends as if the lock had held.
//! `docs/sql-reference.md` is the reference for users.
//!
//! Each folder uses only those above it in this list, and the two engines don't use each other:
//!
//! 1. `script` reads a text into an [`Exercise`].
//! 2. `rule` says which results are right.
//! 3. `explain` makes a [`Report`], with an [`Example`] and its [`Cause`] if an order goes wrong.
//! 4. `embedded` runs the orders on SQLite, and [`server`] on the user's own server.

mod embedded;
mod explain;
mod rule;
mod script;
#[cfg(not(target_arch = "wasm32"))]
pub mod server;

pub use embedded::{
    check::{check, starting_tables},
    database::{Database, Failure},
    in_turn::{InTurn, in_turn},
    schedules::{
        NoSchedules, SCHEDULE_STATES_MAX, ScheduleEnd, ScheduleState, ScheduledStatement,
        Transition, schedules,
    },
};
#[cfg(not(target_arch = "wasm32"))]
pub use embedded::{scanner::Scanner, sqlite::Sqlite};
pub use explain::{
    cause::{AfterFault, Cause, Fault},
    clue::{Clue, Fence},
    damage::{Damage, DamageKind, NamedCells},
    doubt::{Doubt, DoubtKind, TableFeature},
    early_commit::EarlyCommit,
    example::Example,
    hint::Hint,
    json,
    place::Place,
    report::{Deadlock, Races, RejectingLines, Report, ServerRun, TimeTried},
    result_fix::ResultFix,
    stale::{OldSnapshot, StaleRead},
    turns::{Excerpt, Turns},
    wording,
};
pub use rule::{
    deadlines::Deadlines,
    judge::Rule,
    limit::Limit,
    plan::{Access, Description},
    recovery::Stuck,
    rows::{ColumnName, Rows, Table},
    settings::Settings,
    trace::{Event, EventKind},
};
#[cfg(not(target_arch = "wasm32"))]
pub use script::unclear::without_unclear_comments;
pub use script::{
    file::{Exercise, Lock, Script, setup_and_script},
    lex::{Dialect, with_plain_signs},
    mistake::Mistake,
    statement::{Purpose, Statement},
    value::{Value, Values},
    worker::{Worker, is_script},
};
