//! What a rule looks at: a start and an answer, with their steps paired.

use super::{
    start::Start,
    step::{Step, What, steps},
};
use fencelab::{
    Run,
    ids::StoreId,
    program::Document,
    timeline::{
        Parsed,
        ast::{Action, FinalClaim, Statement, Timeline},
    },
};

/// A timeline or a program, ready to be compared with another.
pub struct Story<'d> {
    pub document: &'d Document,
    /// Its settings and statements. A program has each worker's, whether or not a run gets there.
    pub timeline: &'d Timeline,
    /// A timeline's own run. A program's is empty.
    pub run: Run,
    /// In the order in which they start.
    pub steps: Vec<Step<'d>>,
}

impl<'d> Story<'d> {
    fn new(document: &'d Document, stores: &[String]) -> Self {
        let parsed = statements(document);
        let run = fencelab::run(&document.parsed().timeline);
        let mut steps = steps(parsed, &run, stores);
        if document.is_program() {
            steps.iter_mut().for_each(|step| step.text = format!("{} {}", step.subject, step.text));
        }
        steps.sort_by_key(|step| step.start);
        Self { document, timeline: &parsed.timeline, run, steps }
    }

    /// The steps of the same client that start before this one.
    pub fn before<'s>(&'s self, step: &'s Step) -> impl Iterator<Item = &'s Step<'s>> {
        let earlier = self.steps.iter().take_while(move |other| !std::ptr::eq(*other, step));
        earlier.filter(|other| other.subject == step.subject)
    }

    /// How often a step's client has asked for a lock before it.
    pub fn acquires_before(&self, step: &Step) -> usize {
        self.before(step).filter(|earlier| earlier.what == What::Acquire).count()
    }
}

/// An answer beside its start.
pub struct Case<'d> {
    pub given: &'d Start,
    pub start: Story<'d>,
    pub answer: Story<'d>,
    /// The stores that hold the results of the work. An answer may replace the others.
    pub stores: Vec<String>,
    /// For each step of the start, the index of the answer's step that stands for it.
    partners: Vec<Option<usize>>,
}

impl<'d> Case<'d> {
    pub fn new(given: &'d Start, answer: &'d Document) -> Self {
        let stores = result_stores(&statements(&given.document).timeline);
        let start = Story::new(&given.document, &stores);
        let answer = Story::new(answer, &stores);

        // Close matches go first, so that a changed step can't take the partner of an unchanged one.
        let mut partners = vec![None; start.steps.len()];
        let mut is_taken = vec![false; answer.steps.len()];
        for fits in [Step::is_same, Step::is_done_by, Step::has_topic_of] {
            for (given, partner) in start.steps.iter().zip(&mut partners) {
                if partner.is_none() {
                    let mut own = answer.steps.iter().zip(&is_taken);
                    *partner = own.position(|(own, is_taken)| !is_taken && fits(given, own));
                }
                if let Some(index) = *partner {
                    is_taken[index] = true;
                }
            }
        }
        Self { given, start, answer, stores, partners }
    }

    /// Each step of the start, with the answer's step that stands for it.
    pub fn pairs(&self) -> impl Iterator<Item = (&Step<'d>, Option<&Step<'d>>)> {
        let own =
            self.partners.iter().map(|partner| partner.map(|index| &self.answer.steps[index]));
        self.start.steps.iter().zip(own)
    }

    /// The answer's steps that stand for none of the start.
    pub fn added(&self) -> impl Iterator<Item = &Step<'d>> {
        let own = self.answer.steps.iter().enumerate();
        own.filter(|(index, _)| !self.partners.contains(&Some(*index))).map(|(_, step)| step)
    }
}

fn statements(document: &Document) -> &Parsed {
    document.program().map_or(document.parsed(), |program| program.statements())
}

/// The stores whose contents count. The others only coordinate the workers: gateways, and markers that no goal names.
fn result_stores(timeline: &Timeline) -> Vec<String> {
    let actions = || {
        timeline.lines.iter().filter_map(|line| match &line.statement {
            Statement::Do(_, action) => Some(action),
            _ => None,
        })
    };
    let is_named = |id: StoreId| {
        let mut expects = timeline.expects.iter();
        timeline.goals.iter().any(|goal| goal.store == id)
            || expects
                .any(|expect| matches!(expect.kind, FinalClaim::Value(store, ..) if store == id))
    };
    let is_marker = |id: StoreId| {
        let is_read =
            actions().any(|action| matches!(action, Action::Read { store, .. } if *store == id));
        let is_computed = actions().any(|action| {
            matches!(action, Action::Write(write) if write.store == id && (write.adds || write.from_read))
        });
        !timeline.goals.is_empty() && is_read && !is_computed
    };

    let stores = (0..).map(StoreId).zip(&timeline.stores);
    let results =
        stores.filter(|(id, spec)| is_named(*id) || (spec.forwards.is_none() && !is_marker(*id)));
    results.map(|(id, _)| timeline.cast.store(id).raw().to_owned()).collect()
}
