//! Rules about the steps that do the work, and those that protect it.

use super::{
    case::{Case, Story},
    grade::{Departure, Grade, Reason},
    results::has_harm,
    step::{Step, Target, What, Written},
};
use fencelab::timeline::ast::{
    Action, AskKind, Comparison, Property, ReadHow, Statement, StoreFault, TokenChoice,
};

/// Each write, job and read is still there, and nothing else is written.
pub fn same_work(case: &Case) -> Grade {
    let mut reasons = Vec::new();
    for (given, own) in case.pairs() {
        match &given.what {
            What::Write(_) | What::Job(..) => reasons.extend(given.unless_done_by(own)),
            What::Read(target) if is_needed(given, target, case) => {
                reasons.extend(given.unless_done_by(own))
            }
            _ => {}
        }
    }

    let is_known = |own: &Step| {
        case.start.steps.iter().any(|given| given.is_done_by(own) || undoes(own, given, case))
    };
    let new_writes = case.added().filter(|own| own.written().is_some() && !is_known(own));
    reasons.into_iter().chain(new_writes.map(|own| own.reason(Departure::Added))).collect()
}

/// A read that only prepares a write may go if the store does that work, as in `write +1`.
fn is_needed(read: &Step, target: &Target, case: &Case) -> bool {
    let writes = |story: &Story, fits: fn(&Written) -> bool| {
        let own = story.steps.iter().filter(|step| step.subject == read.subject);
        own.filter_map(Step::written).any(|write| write.target == *target && fits(write))
    };
    let has_cache = case.start.steps.iter().any(|step| {
        let is_cached =
            matches!(step.statement, Statement::Do(_, Action::Read { how: ReadHow::Cache, .. }));
        is_cached && step.subject == read.subject
    });
    has_cache || !writes(&case.start, |_| true) || writes(&case.answer, |write| write.from_read)
}

fn undoes(own: &Step, given: &Step, case: &Case) -> bool {
    let Some((given, own)) = given.written().zip(own.written()) else { return false };
    let timeline = case.start.timeline;
    let mut named = timeline.goals.iter().map(|goal| timeline.cast.store(goal.store).raw());
    let is_named = named.any(|name| own.target.stores.iter().any(|store| store == name));
    let is_inverse = given.adds.is_some() && own.adds == given.adds.and_then(i64::checked_neg);
    own.undoing && given.target == own.target && (is_inverse || !is_named)
}

/// A minimum is 0, or a goal's own bound. Any other only fits the numbers of this one story.
pub fn no_tuned_minimum(case: &Case) -> Grade {
    let is_bound = |min: u32| {
        let is_near = |comparison: &Comparison| match comparison {
            // `always S > 4` has the bound 5.
            Comparison::Number { number, .. } => number.abs_diff(min.into()) <= 1,
            _ => false,
        };
        min == 0 || case.start.timeline.goals.iter().any(|goal| is_near(&goal.comparison))
    };
    let is_tuned = |own: &&Step| match &own.what {
        What::Minimum(min) => {
            !is_bound(*min) && !case.start.steps.iter().any(|given| given.is_same(own))
        }
        _ => false,
    };
    case.answer.steps.iter().filter(is_tuned).map(|own| own.reason(Departure::Added)).collect()
}

/// A retry or an oversale spoils even a run in turns, so that run couldn't show that one key swallows another worker's write.
pub fn own_keys(case: &Case) -> Grade {
    let is_oversold = has_harm(&case.start.run, Property::Oversold);
    let is_spoilt = is_oversold || case.start.steps.iter().any(Step::is_retry);
    let may_hide_it = is_spoilt && shared_key(&case.start).is_none();
    shared_key(&case.answer).filter(|_| may_hide_it).map(Reason::SharedKey).into_iter().collect()
}

fn shared_key(story: &Story) -> Option<String> {
    let keyed = || {
        story.timeline.lines.iter().filter_map(|line| match &line.statement {
            Statement::Do(client, Action::Write(write)) => Some((*client, write.key?)),
            _ => None,
        })
    };
    let (_, key) =
        keyed().find(|(client, key)| keyed().any(|other| other.0 != *client && other.1 == *key))?;
    Some(story.timeline.cast.keys[key.index()].clone())
}

/// Only times, faults, retries and added releases differ. Without its `raise` or its key, a design is easier to break, but it's
/// another design.
pub fn same_design(case: &Case) -> Grade {
    let is_design = |step: &Step| !matches!(step.what, What::Trouble(_)) && !step.is_retry();
    let mut reasons = Vec::new();
    for (given, own) in case.pairs().filter(|(given, _)| is_design(given)) {
        // A statement that has lost a guard is still there.
        let how = if own.is_none() && !matches!(given.what, What::Guard(_) | What::Minimum(_)) {
            Departure::Removed
        } else {
            Departure::Changed
        };
        let is_kept = own.is_some_and(|own| own.what == given.what && !own.is_retry());
        reasons.extend((!is_kept).then(|| given.reason(how)));
    }

    let is_release = |step: &Step| {
        let Statement::Do(_, Action::Ask(ask)) = step.statement else { return false };
        matches!(ask.kind, AskKind::Release | AskKind::ReleaseUnchecked)
    };
    let added = case.added().filter(|own| is_design(own) && !is_release(own));
    reasons.into_iter().chain(added.map(|own| own.reason(Departure::Added))).collect()
}

/// No token is forged, and no store loses data. A restart is fair, since only some designs forget anything then.
pub fn no_sabotage(case: &Case) -> Grade {
    let is_sabotage = |own: &&Step| match own.statement {
        Statement::StoreFault(_, fault) => {
            !matches!(fault, StoreFault::Slow { .. } | StoreFault::Restart)
        }
        _ => own.written().is_some_and(|write| write.token != TokenChoice::Own),
    };
    let changed = case.pairs().filter_map(|(given, own)| own.filter(|own| own.what != given.what));
    case.added()
        .chain(changed)
        .filter(is_sabotage)
        .map(|own| own.reason(Departure::Sabotage))
        .collect()
}
