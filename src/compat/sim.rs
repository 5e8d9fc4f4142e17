//! The old names that `sim` re-exports.

use super::forward::{functions, types};
use crate::{self as fencelab, sim, timeline::ast::Timeline, verdict};

types! {
    Expected = verdict::Expected;
    Instead = verdict::Actual;
    Met = verdict::Checked;
    Run = fencelab::Run;
    What = sim::EventKind;
}
functions! { run(timeline: &Timeline) -> Run = fencelab::run; }
