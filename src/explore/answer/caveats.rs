//! Finds what has to be said along with an answer.

use crate::{
    explore::{
        findings::{Answer, Caveat, Problem, Reason, Report},
        model::{ModelProperty, PropertySet, World},
        scenario::{FaultKind, Options, Scenario},
        search::Progress,
        timed::narrow_coverage,
    },
    run::Run,
    sim::EventKind,
    timeline::ast::{Harm, Property},
};

/// The caveats that any answer can have. `asked` are the options before the text had its say.
pub(super) fn caveats(
    report: &Report,
    world: &World,
    asked: Options,
    ignored_denial: Option<Caveat>,
) -> Vec<Caveat> {
    let mut caveats = Vec::new();

    // Clients that give up when they're denied don't wait for such a lock, so the search finds no harm in it.
    let shows_failure = report.answer == Answer::Broken || report.reason == Some(Reason::Starved);
    if world.rules.may_add(FaultKind::Crash) && !shows_failure {
        let scenario = world.rules.scenario;
        let is_taken = |lock| scenario.steps.iter().any(|step| step.acquires() == Some(lock));
        let endless =
            scenario.locks().filter(|lock| scenario.never_expires(*lock) && is_taken(*lock));
        caveats.extend(endless.map(Caveat::StuckAfterCrash));
    }

    let timeline = &world.rules.scenario.timeline;
    let mut allowed: Vec<Harm> =
        Harm::ALL.into_iter().filter(|harm| timeline.allows(*harm)).collect();
    // A claim can't allow the very harm that it denies.
    allowed.retain(|harm| report.broken.iter().all(|finding| finding.problem != (*harm).into()));
    if !allowed.is_empty() {
        caveats.push(Caveat::Allowed(allowed));
    }

    caveats.extend(ignored_denial);
    if asked.short_pauses && !report.options.short_pauses {
        caveats.push(Caveat::ShortPausesDropped);
    }

    let refusal = Problem::Property(Property::RightfulHolderRefused);
    let rejects_holder = report.possible.iter().any(|cause| cause.problem == refusal);
    if report.reason == Some(Reason::NoLateWrite) && rejects_holder {
        caveats.push(Caveat::HolderRejected);
    }
    caveats
}

/// For a broken design, the caveat that points to `allow`, where its author may not have meant to rule that harm out.
pub(super) fn advice_to_allow(
    report: &Report,
    scenario: &Scenario,
    goals_hold: bool,
) -> Option<Caveat> {
    let problems: Vec<Problem> = report.broken.iter().map(|finding| finding.problem).collect();
    if goals_hold && !problems.is_empty() {
        return Some(Caveat::GoalsHold(problems));
    }
    let only_overlaps =
        problems == [Problem::Property(Property::JobRanTwice)] && !scenario.has_named_job();
    (only_overlaps && !report.options.short_pauses).then_some(Caveat::OnlyOverlap)
}

/// The caveats that only a safe answer has. `world` has been searched, and `violated` is all that came up there.
pub(super) fn caveats_of_safe(
    world: &mut World,
    own_run: &Run,
    violated: PropertySet,
    progress: &mut Progress,
) -> Vec<Caveat> {
    let scenario = world.rules.scenario;
    let mut caveats = Vec::from_iter(foreign_release(own_run, violated));

    narrow_coverage(world, progress);
    if world.coverage.accepts_no_write(scenario) {
        caveats.push(Caveat::NoWriteAccepted);
    }
    let unreached = world.coverage.unreached(scenario);
    if !unreached.is_empty() {
        caveats.push(Caveat::Unreached(unreached));
    }
    caveats
}

fn foreign_release(own_run: &Run, violated: PropertySet) -> Option<Caveat> {
    for event in &own_run.events {
        if let EventKind::Released { client, holder, .. } = event.kind
            && client != holder
        {
            return Some(Caveat::ForeignRelease { client, holder });
        }
    }
    violated.contains(ModelProperty::ForeignRelease).then_some(Caveat::ForeignReleasePossible)
}
