//! The way into the explorer: a text goes in, and its report comes out.

use super::{
    decide::decide,
    explorer::{Explorer, Scope},
    from_read::{Reads, WithFromRead, has_blind_write, with_from_read},
};
use crate::{
    explore::{
        findings::{Answer, Bound, Caveat, FromRead, Reason, Report, Subject},
        model::ModelProperty,
        scenario::{Options, scaled},
        search::{Progress, Search},
    },
    run::Run,
    timeline::{Parsed, ast::Property, parse},
};
use std::ops::ControlFlow;

/// Tries every order of a timeline, or of a program: only the text of `parsed` counts then. `None` if the text has
/// errors. [`crate::check`] says what they are.
///
/// `progress` is called with the number of states so far, and can stop the search.
pub fn report(
    parsed: &Parsed,
    options: Options,
    progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
) -> Option<Report> {
    Explorer::new(options).report(parsed, progress)
}

impl Explorer {
    /// As [`report`].
    pub fn report(
        self,
        parsed: &Parsed,
        progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
    ) -> Option<Report> {
        let subject = self.subject(parsed)?;
        let report = self.report_as_written(&subject, progress);

        // Any other reason already tells the author what to repair first.
        let may_hide_lost_update =
            report.answer == Answer::Safe || report.reason == Some(Reason::NoLateWrite);
        if may_hide_lost_update && self.scope == Scope::Design && has_blind_write(&subject.scenario)
        {
            return Some(self.also_with_from_read(report, parsed, progress));
        }
        Some(report)
    }

    /// Tries a design that holds once more, with each `from read` that its author may have forgotten.
    fn also_with_from_read(
        self,
        mut report: Report,
        parsed: &Parsed,
        progress: &mut Progress,
    ) -> Report {
        let searched = report.states;
        let progress = &mut |states: u32| progress(states.saturating_add(searched));

        // A program says all that its workers do, so a read that nothing uses is a slip. It has to hold both ways.
        let both_ways =
            report.is_program.then(|| self.report_with_from_read(parsed, Reads::Unused, progress));
        match both_ways.flatten() {
            Some((_, Some(from_read))) => {
                let reason = Some(Reason::UnusedRead);
                return Report {
                    answer: Answer::NothingToBreak,
                    reason,
                    from_read: Some(from_read),
                    ..report
                };
            }
            Some((Report { answer: answer @ Answer::Stopped, states, bounds, .. }, _)) => {
                return Report { answer, reason: None, complete: false, states, bounds, ..report };
            }
            _ => {}
        }

        // A condition's read has its purpose, and a timeline's may only show a value. Those are taken as they're written.
        if let Some((_, Some(from_read))) =
            self.report_with_from_read(parsed, Reads::UnusedOrTested, progress)
        {
            report.caveats.push(Caveat::AssumesBlindWrite(from_read.line));
            report.from_read = Some(from_read);
        }
        report
    }

    /// The report of the text with `from read` after these reads and, if that text is broken, what to tell its author.
    /// `None` if no write could take those words.
    fn report_with_from_read(
        self,
        parsed: &Parsed,
        reads: Reads,
        progress: &mut Progress,
    ) -> Option<(Report, Option<FromRead>)> {
        let WithFromRead { read_line, text } = with_from_read(parsed, reads)?;
        let report = self.report_as_written(&self.subject(&parse(&text))?, progress);
        let from_read = report.broken.first().map(|first| FromRead {
            line: read_line,
            text,
            problem: first.problem,
        });
        Some((report, from_read))
    }

    fn report_as_written(self, subject: &Subject, progress: &mut Progress) -> Report {
        let report = decide(subject, self, progress);

        let lacks_example =
            report.answer == Answer::Stopped && report.bounds.contains(&Bound::Unconfirmed);
        if lacks_example && let Some(broken) = self.broken_at_other_scale(subject, progress) {
            return broken;
        }
        report
    }

    /// Times near a millisecond or a day leave no room for an example. The same text may have one at another scale.
    fn broken_at_other_scale(self, subject: &Subject, progress: &mut Progress) -> Option<Report> {
        for (text, factor) in scaled(&subject.text, &subject.own) {
            let Some(subject) = self.subject(&parse(&text)) else { continue };
            let mut report = decide(&subject, self, progress);
            if report.answer != Answer::Broken {
                continue;
            }

            let broken = report.broken.iter_mut().chain(&mut report.worst);
            for finding in broken.chain(&mut report.harm).chain(&mut report.possible) {
                finding.text.insert_str(0, &format!("# all times {factor}\n"));
            }
            report.bounds.push(Bound::Scaled);
            return Some(Report { near: None, ..report });
        }
        None
    }
}

/// Of the properties that this run violates, those that the search comes across by itself, the worst first. For tests:
/// [`report`] would take the others from the timeline's own run.
///
/// `None` if the search has neither found them all nor ended after 20,000 states.
#[doc(hidden)]
#[must_use]
pub fn own_order(parsed: &Parsed, run: &Run) -> Option<Vec<Property>> {
    let subject = Subject::new(parsed)?;
    let world = &mut Explorer::new(Options::default()).world(&subject);
    let failed = run.verdicts.iter().filter(|verdict| !verdict.holds());
    let mut violated: Vec<Property> = failed.map(|verdict| verdict.property).collect();

    let wanted = violated.iter().copied().map(ModelProperty::Verdict).collect();
    let search = Search { wanted, states_max: 20_000 };
    let searched = search.check(world, &mut |_| ControlFlow::Continue(()));
    violated.retain(|property| searched.violated.contains(ModelProperty::Verdict(*property)));
    searched.complete.then_some(violated)
}
