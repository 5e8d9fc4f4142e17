//! Chooses the order of a proof that readers see.

use super::{
    promise::{Promise, is_broken},
    trial::{Tried, finding_of},
};
use fencelab::{
    explore::{
        Answer,
        game::{Game, Stake, Terms},
    },
    program::Document,
    sim::EventKind,
    timeline::parse,
};
use fencelab_lesson::question::{FixEvidence, Proof};

/// For a wrong claim, a timeline as written if that shows the harm, and otherwise the explorer's failing order. For a
/// right one, an order that holds. `None` if the harm has no timeline.
#[must_use]
pub fn picture_of_claim(proof: &Proof, tried: &Tried) -> Option<String> {
    let is_timeline = tried.game.is_none();
    match tried.answer {
        Answer::Safe => Some(order_that_holds(proof)),
        Answer::Broken if is_timeline && is_broken(&proof.text, proof.property.as_deref()) => {
            Some(proof.text.clone())
        }
        Answer::Broken => failing_order(tried),
        Answer::Stopped | Answer::NothingToBreak => None,
    }
}

fn failing_order(tried: &Tried) -> Option<String> {
    let found = tried.report.as_ref().and_then(|report| match tried.stake {
        Stake::Goals => report.broken.first(),
        Stake::Property(property) => finding_of(property, report),
        _ => None,
    });
    if let Some(finding) = found {
        return Some(finding.text.clone());
    }

    // Only a game has faults, and looks for a foreign release.
    let game = tried.game.as_ref()?;
    let (timeline, _) = game.timeline(&game.shortest_break(&[])?)?;
    Some(timeline)
}

/// The accident with the fix, as far as that allows. `accident` is the claim's picture.
#[must_use]
pub fn picture_of_fix(evidence: &FixEvidence, accident: Option<&str>) -> String {
    let promise = Promise::of(evidence);
    let replayed = accident.and_then(|accident| replayed(evidence, accident));
    replayed
        .filter(|text| promise.applies_to(text) && !promise.is_broken_by(text))
        .unwrap_or_else(|| order_that_holds(&evidence.with))
}

/// The steps of the explorer's accident with the fix's locks and stores, if the fix changes nothing else in a timeline.
fn replayed(FixEvidence { with, without, .. }: &FixEvidence, accident: &str) -> Option<String> {
    let steps = |text: &str| lines_of(text, |word| !is_declaration(word) && word != "expect");
    let is_program = Document::parse(&with.text).is_program;
    let is_written = steps(accident) == steps(&without.text);
    if is_program || is_written || steps(&with.text) != steps(&without.text) {
        return None;
    }
    Some([lines_of(&with.text, is_declaration), steps(accident)].concat().join("\n"))
}

fn is_declaration(word: &str) -> bool {
    ["lock", "store", "always", "finally"].contains(&word)
}

/// The lines of a timeline whose first word is wanted, in plain spelling.
fn lines_of(timeline: &str, is_wanted: impl Fn(&str) -> bool) -> Vec<String> {
    let text = fencelab::timeline::format(timeline);
    let lines = text.lines().map(str::trim).filter(|line| !line.starts_with('#'));
    let wanted = lines.filter(|line| line.split_whitespace().next().is_some_and(&is_wanted));
    wanted.map(str::to_owned).collect()
}

/// A timeline as written. In a program, the first worker stalls where that matters most.
fn order_that_holds(proof: &Proof) -> String {
    let Some(program) = Document::parse(&proof.text).program else { return proof.text.clone() };
    let game = Game::new(&proof.text, Terms::new(Stake::Goals, proof.short_pauses, Vec::new()));
    let stalled = game.and_then(|game| {
        game.overtaken().or_else(|| game.stalls().find(|text| has_late_write(text)))
    });
    stalled.unwrap_or_else(|| program.in_turn())
}

/// Whether the client that begins a timeline also has its last write.
fn has_late_write(timeline: &str) -> bool {
    let events = fencelab::run(&parse(timeline).timeline).events;
    let first = events.iter().find_map(|event| event.kind.client());
    let last_writer = events.iter().rev().find_map(|event| match event.kind {
        EventKind::WriteAccepted { request } | EventKind::WriteRejected { request, .. } => {
            Some(request.client)
        }
        _ => None,
    });
    last_writer == first
}
