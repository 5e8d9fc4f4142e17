//! A text on its way to a remedy: what it does, and edits that keep the rest of each line as it was typed.

use crate::{
    explore::{
        findings::Subject,
        model::PropertySet,
        scenario::{Printer, Scenario, print},
    },
    ids::{RowId, StoreId},
    sim::EventKind,
    store::Policy,
    timeline::{
        Edit, Parsed, PieceKind,
        ast::{Harm, Span, Timeline, Write},
        parse_as_typed, set_policy, spell_name,
        words::spells,
    },
};

/// A timeline or a program without errors.
pub(super) struct Draft {
    pub(super) parsed: Parsed,
    subject: Subject,
}

impl Draft {
    pub(super) fn new(text: &str) -> Option<Self> {
        let parsed = parse_as_typed(text);
        Some(Self { subject: Subject::new(&parsed)?, parsed })
    }

    pub(super) fn text(&self) -> &str {
        self.parsed.text()
    }

    pub(super) fn scenario(&self) -> &Scenario {
        &self.subject.scenario
    }

    /// The locks and stores, with their places in this text.
    pub(super) fn scene(&self) -> &Timeline {
        &self.parsed.timeline
    }

    /// Each write, with its line.
    pub(super) fn writes(&self) -> impl Iterator<Item = (u32, &Write)> {
        self.scenario().steps.iter().filter_map(|step| Some((step.line, step.write()?)))
    }

    /// Whether its own order does no harm. That's much quicker to find out than whether any order does.
    pub(super) fn runs_well(&self) -> bool {
        let Subject { own, run, .. } = &self.subject;
        !PropertySet::violated_by_run(own, run).intersects(PropertySet::wrong_in_run(&own.timeline))
    }

    /// The text with `allow job-ran-twice`. `None` if it has that line, has no job, or names one, which asks for the job to
    /// run only once.
    pub(super) fn allowing_overlap(&self) -> Option<Self> {
        let scenario = self.scenario();
        let has_job = scenario.steps.iter().any(|step| step.job().is_some());
        if !has_job || scenario.has_named_job() || scenario.timeline.allows(Harm::JobRanTwice) {
            return None;
        }
        Self::new(&format!("{}\n\nallow {}\n", self.text().trim_end(), Harm::JobRanTwice))
    }

    /// Whether its own order still writes each row and finishes each job that the original's does.
    pub(super) fn does_work_of(&self, original: &Self) -> bool {
        let done = self.work();
        original.work().iter().all(|work| done.binary_search(work).is_ok())
    }

    fn work(&self) -> Vec<Work> {
        let cast = &self.subject.own.timeline.cast;
        let work = self.subject.run.events.iter().filter_map(|event| match event.kind {
            EventKind::WriteAccepted { request } => {
                Some(Work::Row(self.target(request.store, request.row)))
            }
            EventKind::JobEnded { task: Some(task), finished: true, .. } => {
                Some(Work::Task(cast.task(task).to_string()))
            }
            EventKind::JobEnded { client, finished: true, .. } => {
                Some(Work::JobOf(cast.client(client).to_string()))
            }
            _ => None,
        });
        let mut work: Vec<Work> = work.collect();
        work.sort_unstable();
        work
    }

    /// `S`, or `S row R`.
    fn target(&self, store: StoreId, row: RowId) -> String {
        let cast = &self.subject.own.timeline.cast;
        let store = spell_name(cast.store(store).raw());
        store + &print::row(row, cast)
    }

    /// The timeline with a goal: the first row that it writes ends as in its own order.
    pub(super) fn with_result_as_goal(&self) -> Option<Self> {
        let (_, write) = self.writes().next()?;
        let run = &self.subject.run;
        let value =
            Printer(self.scenario()).value(run.moment(run.end).row(write.store, write.row).value?);
        let target = self.target(write.store, write.row);
        Self::new(&format!("{}\n\nfinally {target} = {value}\n", self.text().trim_end()))
    }

    /// `None` if there are no edits, or if the result has errors.
    pub(super) fn edited(&self, mut edits: Vec<Edit>) -> Option<Self> {
        // Workers share lines, so an edit may come several times.
        edits.sort_by_key(|edit| edit.span);
        edits.dedup();
        // From the end, so that the places of the others stay the same.
        self.changed_to(
            &edits.iter().rev().fold(self.text().to_owned(), |text, edit| edit.apply(&text)),
        )
    }

    /// `None` if the text is the same, or has errors.
    pub(super) fn changed_to(&self, text: &str) -> Option<Self> {
        if text == self.text() { None } else { Self::new(text) }
    }

    /// The words of a line, without its note, expectations and comment.
    pub(super) fn words(&self, line: u32) -> Vec<Span> {
        let whole = self.parsed.whole_line(line);
        let first = self.parsed.pieces.partition_point(|piece| piece.span.start < whole.start);
        self.parsed.pieces[first..]
            .iter()
            .take_while(|piece| {
                !matches!(piece.kind, PieceKind::Arrow | PieceKind::Comment | PieceKind::Newline)
            })
            .filter(|piece| piece.kind != PieceKind::Space)
            .filter(|piece| {
                !self.parsed.is_about_figure(piece) || spells(piece.span.of(self.text()), "drag")
            })
            .map(|piece| piece.span)
            .collect()
    }

    pub(super) fn append(&self, line: u32, option: &str) -> Option<Edit> {
        let end = self.words(line).last()?.end;
        Some(Edit { span: Span { start: end, end }, text: format!(" {option}") })
    }

    /// Replaces these keywords of a line, and the space before them. `*` stands for any word.
    pub(super) fn replace(&self, line: u32, keywords: &[&str], text: &str) -> Option<Edit> {
        let words = self.words(line);
        let found = words.windows(keywords.len() + 1).rfind(|window| {
            let mut pairs = window[1..].iter().zip(keywords);
            pairs.all(|(word, keyword)| *keyword == "*" || spells(word.of(self.text()), keyword))
        })?;
        Some(Edit {
            span: Span { start: found[0].end, end: found.last()?.end },
            text: text.to_owned(),
        })
    }

    pub(super) fn policy(&self, store: StoreId) -> Policy {
        self.scenario().timeline.stores[store.index()].policy.value
    }

    pub(super) fn set_policy(&self, store: StoreId, policy: Policy) -> Option<Edit> {
        set_policy(&self.parsed, store, policy)
    }
}

/// Something that a run got done. It goes by names, since two texts number them differently.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Work {
    Row(String),
    Task(String),
    JobOf(String),
}
