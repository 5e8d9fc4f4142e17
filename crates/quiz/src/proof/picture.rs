//! Chooses the order of a proof that readers see.

use super::{claim::Proof, promise::Promise, trial::Trial};
use fencelab::{
    explore::{
        game::{Game, Stake, Terms},
        program_of,
    },
    program::Document,
    sim::EventKind,
    timeline::{format, parse},
};

/// For a wrong claim, a timeline as written if that shows the harm, and otherwise the explorer's failing order. For a
/// right one, an order that holds.
pub(super) fn picture_of_claim(proof: &Proof, trial: &Trial) -> String {
    match trial.report.broken.first() {
        None => order_that_holds(proof),
        Some(_) if !trial.document.is_program() && Promise::of(proof).is_broken_by(&proof.text) => {
            proof.text.clone()
        }
        Some(failing) => failing.text.clone(),
    }
}

/// The accident with the fix, as far as that allows. `accident` is the claim's picture.
pub(super) fn picture_of_fix(with: &Proof, without: &Proof, accident: Option<&str>) -> String {
    let promise = Promise::of(with);
    accident
        .and_then(|accident| replayed(&with.text, &without.text, accident))
        .filter(|text| promise.applies_to(text) && !promise.is_broken_by(text))
        .unwrap_or_else(|| order_that_holds(with))
}

/// The steps of the explorer's accident with the fix's locks and stores, if the fix changes nothing else in a timeline.
fn replayed(with: &str, without: &str, accident: &str) -> Option<String> {
    let unfixed = steps(without);
    if Document::parse(with).is_program() || steps(accident) == unfixed || steps(with) != unfixed {
        return None;
    }
    Some(program_of(&parse(with))?.scene + &steps(accident).join("\n"))
}

/// The lines of a timeline's statements, in plain spelling.
fn steps(timeline: &str) -> Vec<String> {
    let parsed = parse(&format(timeline));
    let lines = parsed.timeline.lines.iter().map(|line| parsed.whole_line(line.number));
    lines.map(|line| line.of(parsed.text()).trim().to_owned()).collect()
}

/// A timeline as written. In a program, the first worker stalls where that matters most.
fn order_that_holds(proof: &Proof) -> String {
    let Some(program) = Document::parse(&proof.text).program().cloned() else {
        return proof.text.clone();
    };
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
