//! Looks for the fewest changes after which a text is safe in every order, and still does its work.

mod claim;
mod draft;
mod fence;
mod keys;
mod measure;

pub(crate) use measure::Measure;

use super::{
    answer::Explorer,
    findings::{Answer, Caveat, Problem, Reason, Report},
    search::Progress,
};
use crate::{
    ids::{ClientId, StoreId},
    timeline::{Parsed, ast::Property, parse},
};
use draft::Draft;
use std::collections::VecDeque;

/// With more measures, it would be another design.
const MEASURES_MAX: usize = 4;

/// A reader waits for the answer, so only this many texts are tried.
const CANDIDATES_MAX: usize = 64;

/// For the same reason, their searches share this many states.
const SHARED_STATES_MAX: u32 = 100_000;

/// A changed text that the explorer has found safe. [`wording::remedy`](crate::wording::remedy) says what has changed.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Remedy {
    /// The changed text. A timeline becomes a program if the change needs a condition.
    pub text: String,
    pub(crate) change: RemedyChange,
    /// Two jobs can still run at the same time, which the text allows.
    pub(crate) may_overlap: bool,
    /// The remedy has added the line that allows it.
    pub(crate) adds_allow_line: bool,
}

impl Remedy {
    /// `report` is that of the changed text.
    fn new(text: String, change: RemedyChange, report: &Report) -> Self {
        let overlap = Problem::Property(Property::JobRanTwice);
        let may_overlap = report.harm.iter().any(|finding| finding.problem == overlap);
        Self { text, change, may_overlap, adds_allow_line: false }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum RemedyChange {
    /// These stores now accept `token >= seen`, and these clients raise the watermark before they read.
    Fence {
        stores: Vec<StoreId>,
        clients: Vec<ClientId>,
    },
    Measures {
        measures: Vec<Measure>,
        becomes_program: bool,
    },
}

impl Explorer {
    /// A small change that makes the text safe: a fence or, if that isn't enough, lower limits, idempotency keys,
    /// version checks and more. `None` if it finds nothing that is safe under this explorer's options.
    #[doc(hidden)]
    pub fn remedy(self, parsed: &Parsed, progress: &mut Progress) -> Option<Remedy> {
        let mut trial = Trial { explorer: self, progress, states_left: 0, is_stopped: false };
        let original = Draft::new(parsed.text())?;
        if let Some(remedy) = trial.smallest_change(&original) {
            return Some(remedy);
        }

        // Only a lease that never expires could keep two jobs apart, and after one crash nobody would get that lock again.
        // So the overlap is allowed, and the rest is mended. If there's no rest, that line alone would be no fix.
        let tolerant = original.allowing_overlap()?;
        let rest = trial.report_in_full(&tolerant.parsed)?;
        let remedy = if rest.answer == Answer::Broken || rest.reason == Some(Reason::UnusedRead) {
            trial.smallest_change(&tolerant)?
        } else if rest.has_foreign_release() {
            trial.fewest_measures(&tolerant)?
        } else {
            return None;
        };
        Some(Remedy { adds_allow_line: true, ..remedy })
    }
}

/// Searches that share one budget.
struct Trial<'t, 'p> {
    explorer: Explorer,
    progress: &'t mut Progress<'p>,
    states_left: u32,
    /// The caller has stopped one search, and so wants no further ones.
    is_stopped: bool,
}

impl Trial<'_, '_> {
    fn smallest_change(&mut self, original: &Draft) -> Option<Remedy> {
        // Without tokens, a fence would only be safe because it rejects everything.
        let can_be_fenced = original.scenario().has_tokens() && !has_denial_to_mend(original);
        if can_be_fenced && let Some(remedy) = self.smallest_fence(&original.parsed) {
            return Some(remedy);
        }
        self.fewest_measures(original)
    }

    /// Tries raising the watermark, then checking tokens, then both. Each search has the explorer's own limit.
    fn smallest_fence(&mut self, parsed: &Parsed) -> Option<Remedy> {
        let (raised, clients) = fence::raise(parsed);
        let (checked, stores) = fence::check(parsed);
        let (both, clients_of_both) = fence::raise(&parse(&checked));
        let candidates = [
            (raised, RemedyChange::Fence { stores: Vec::new(), clients }),
            (checked, RemedyChange::Fence { stores: stores.clone(), clients: Vec::new() }),
            (both, RemedyChange::Fence { stores, clients: clients_of_both }),
        ];

        for (text, change) in candidates {
            if text == parsed.text() {
                continue;
            }
            if let Some(report) = self.report_in_full(&parse(&text)).filter(is_sound) {
                return Some(Remedy::new(text, change, &report));
            }
        }
        None
    }

    /// Tries each measure, then each pair, and so on.
    fn fewest_measures(&mut self, original: &Draft) -> Option<Remedy> {
        self.states_left = self.explorer.options.states_max.min(SHARED_STATES_MAX);
        let all = Measure::all(original, self.explorer.options);
        let mut queue = VecDeque::from([(original.text().to_owned(), Vec::new(), 0)]);
        let mut tried = 0;
        while let Some((text, taken, next)) = queue.pop_front() {
            let base = Draft::new(&text)?;
            let allowed = if has_denial_to_mend(&base) {
                &all[..Measure::FOR_DENIALS.len()]
            } else {
                &all[..]
            };
            for (place, measure) in allowed.iter().enumerate().skip(next) {
                if tried == CANDIDATES_MAX || self.states_left == 0 || self.is_stopped {
                    return None;
                }
                let Some(draft) = measure.apply(&base) else { continue };
                tried += 1;

                let mut measures = taken.clone();
                measures.push(*measure);
                if draft.runs_well()
                    && draft.does_work_of(original)
                    && let Some((text, report)) = self.confirmed(&draft)
                {
                    let becomes_program =
                        draft.scenario().is_program && !original.scenario().is_program;
                    let change = RemedyChange::Measures { measures, becomes_program };
                    return Some(Remedy::new(text, change, &report));
                }
                if measures.len() < MEASURES_MAX {
                    queue.push_back((draft.text().to_owned(), measures, place + 1));
                }
                // An unchecked release is a bug even where another measure would hide it, so each remedy builds on this.
                if *measure == Measure::CheckedRelease {
                    break;
                }
            }
        }
        None
    }

    /// The text to offer and its report, if the draft is safe.
    fn confirmed(&mut self, draft: &Draft) -> Option<(String, Report)> {
        let report = self.report(draft)?;
        // A lone client's retry puts no fence to the test. With a goal, there's something to prove.
        if report.reason == Some(Reason::NoLateWrite) {
            let with_goal = draft.with_result_as_goal()?;
            let report = self.report(&with_goal)?;
            return is_sound(&report).then(|| (with_goal.text().to_owned(), report));
        }
        is_sound(&report).then(|| (draft.text().to_owned(), report))
    }

    /// A search that uses up the shared budget.
    fn report(&mut self, draft: &Draft) -> Option<Report> {
        let mut explorer = self.explorer;
        explorer.options.states_max = self.states_left;
        let report = self.report_by(explorer, &draft.parsed)?;
        self.states_left = self.states_left.saturating_sub(report.states);
        Some(report)
    }

    /// A search with the explorer's own limit.
    fn report_in_full(&mut self, parsed: &Parsed) -> Option<Report> {
        self.report_by(self.explorer, parsed)
    }

    fn report_by(&mut self, explorer: Explorer, parsed: &Parsed) -> Option<Report> {
        if self.is_stopped {
            return None;
        }
        explorer.report(parsed, &mut |states| {
            let flow = (self.progress)(states);
            self.is_stopped |= flow.is_break();
            flow
        })
    }
}

/// Any other measure would only hide that a worker goes on without the lock, so each remedy mends that first.
fn has_denial_to_mend(draft: &Draft) -> bool {
    Measure::FOR_DENIALS.iter().any(|measure| measure.apply(draft).is_some())
}

fn is_sound(report: &Report) -> bool {
    report.answer == Answer::Safe && !report.caveats.contains(&Caveat::NoWriteAccepted)
}
