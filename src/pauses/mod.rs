//! Tests a user's own workers under every single long pause. This is the state machine behind `fencelab::test` and the
//! npm package's `fencelab/test`. It has no I/O: a driver runs the workers and their timers, and makes no decisions.
//!
//! A driver takes each [`Trial`] from the [`Search`]. Whenever all workers are blocked, it asks the trial what comes
//! [`Next`]. At the end, it runs the user's check, and hands the trial back to be judged.
//!
//! | file | job |
//! |---|---|
//! | `plan` | a test's settings and limits |
//! | `request`, `protocol` | what a worker can ask, the replies, and what a driver is told |
//! | `services` | answers a request, with a `LockService` and a `Store` |
//! | `schedule`, `decisions` | name one run by who starts and where its trouble is, and list the runs that branch off |
//! | `repeats` | notices a worker that polls, so that it doesn't make endless runs |
//! | `trial`, `step` | one run: who goes on next, and what has happened |
//! | `labels`, `script` | write a run as a timeline |
//! | `story` | lets the simulator run and judge that timeline |
//! | `report` | words a pass or a failure |
//! | `judgement` | decides whether one run fails |
//! | `search` | keeps the runs that are still to try, and decides whether the test passes |

mod decisions;
mod judgement;
mod labels;
mod plan;
mod protocol;
mod repeats;
mod report;
mod request;
mod schedule;
mod script;
mod search;
mod services;
mod step;
mod story;
mod trial;

pub use judgement::Driver;
pub use plan::{Fault, Plan};
pub use protocol::{Next, Thrown, Ticket};
pub use report::{Failure, FailureKind, Pass};
pub use request::{Call, Reply, Request, RequestId, WriteCall};
pub use search::Search;
pub use trial::Trial;
