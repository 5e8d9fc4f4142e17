//! The explorer's settings, and what they mean for one text.

use crate::{
    explore::{
        findings::Subject,
        game::{Stake, Terms},
        model::{ModelProperty, PropertySet, Rules, World},
        scenario::{FaultKind, FaultKinds, Options, Reductions, Scenario, relax},
    },
    timeline::{Parsed, Slip},
};

/// The explorer with its settings. Beyond [`Options`], those include the kinds of fault to try.
///
/// ```
/// use fencelab::explore::{Explorer, FaultKind, Options};
///
/// let text = "lock L  lease forever\nworker A, B:\n  acquire\n  release\n";
/// let explorer = Explorer::new(Options { faults: 1, ..Options::default() });
/// assert!(explorer.only(&[FaultKind::Duplicate]).check(text)?.passed);
/// assert!(!explorer.only(&[FaultKind::Crash]).check(text)?.passed);
/// # Ok::<(), fencelab::Unreadable>(())
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Explorer {
    pub(crate) options: Options,
    fault_kinds: FaultKinds,
    pub(super) reductions: Reductions,
    pub(super) scope: Scope,
}

/// What the explorer is asked about.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Scope {
    /// Is this design safe? A missed goal says no, and so does any harm that the text doesn't allow.
    Design,
    /// Does this answer do what its exercise asks? The exercise's goals decide, and harm only if it has none.
    Exercise,
    /// Is this claim true? As for an exercise, but what the claim denies decides along with the goals.
    Claim(Stake),
}

impl Explorer {
    /// With these options.
    #[must_use]
    pub fn new(options: Options) -> Self {
        Self {
            options,
            fault_kinds: FaultKinds::all(),
            reductions: Reductions::ALL,
            scope: Scope::Design,
        }
    }

    /// For the proof of a claim. Its stake and the text's goals decide the answer, and faults only hit writes, as in a
    /// game. Whether there was anything to break is left to [`Report::risks`](crate::explore::Report::risks).
    #[doc(hidden)]
    #[must_use]
    pub fn for_claim(terms: &Terms, states_max: u32) -> Self {
        Self {
            options: Options { states_max, ..terms.options() },
            fault_kinds: terms.fault_kinds(),
            reductions: Reductions::ALL,
            scope: Scope::Claim(terms.stake),
        }
    }

    /// For grading. A text's goals alone decide the answer if it has any, and each write is taken as it's written.
    #[doc(hidden)]
    #[must_use]
    pub fn for_exercise(self) -> Self {
        Self { scope: Scope::Exercise, ..self }
    }

    /// Its options.
    #[must_use]
    pub fn options(self) -> Options {
        self.options
    }

    /// Adds only faults of these kinds. [`Options::faults`] says how many.
    #[must_use]
    pub fn only(self, kinds: &[FaultKind]) -> Self {
        Self { fault_kinds: kinds.iter().copied().collect(), ..self }
    }

    /// Uses only these reductions.
    #[doc(hidden)]
    #[must_use]
    pub fn with_reductions(self, reductions: Reductions) -> Self {
        Self { reductions, ..self }
    }

    /// The kinds of fault to try in a program, or in a timeline.
    pub(crate) fn fault_kinds(self, is_program: bool) -> FaultKinds {
        let Options { faults, only_clients_fail, .. } = self.options;
        let is_tried = |kind: &FaultKind| match kind {
            _ if faults == 0 => false,
            // A timeline's client couldn't react to a lost write.
            FaultKind::RequestLost => is_program,
            _ => !(only_clients_fail && kind.is_of_service()),
        };
        self.fault_kinds.iter().filter(is_tried).collect()
    }

    pub(super) fn is_for_claim(self) -> bool {
        matches!(self.scope, Scope::Claim(_))
    }

    /// The properties whose violation makes a text broken.
    pub(super) fn decisive(self, scenario: &Scenario) -> PropertySet {
        let mut named = match self.scope {
            Scope::Claim(Stake::Property(property)) => PropertySet::of_judge(property),
            Scope::Claim(Stake::ForeignRelease) => ModelProperty::ForeignRelease.into(),
            Scope::Claim(Stake::Goals) | Scope::Exercise | Scope::Design => PropertySet::EMPTY,
        };
        if !scenario.timeline.goals.is_empty() {
            named |= ModelProperty::GoalMissed;
        }
        // An exercise or a claim that names what it asks about is judged by that alone.
        if self.scope != Scope::Design && !named.is_empty() {
            return named;
        }

        let mut harm = PropertySet::harm() - PropertySet::allowed_by(&scenario.timeline);
        // A timeline doesn't say that its clients would go on waiting, so that only keeps it from being proved safe.
        if !scenario.is_program {
            harm -= PropertySet::waiting();
        }
        named | harm
    }

    /// A text, ready for a search by this explorer. `None` if it has errors.
    pub(super) fn subject(self, parsed: &Parsed) -> Option<Subject> {
        let mut subject = Subject::new(parsed)?;
        // A line that tests nothing is the author's concern, and costs a student no marks.
        if self.scope == Scope::Exercise {
            subject.slip.take_if(|slip| matches!(slip, Slip::NoEffect(_)));
        }

        let scenario = &mut subject.scenario;
        // A timeline's client couldn't react to a missing answer.
        if !scenario.is_program {
            return Some(subject);
        }
        let loses_answers = self.fault_kinds(true).contains(FaultKind::ReplyLost);
        if loses_answers && !self.is_for_claim() {
            scenario.let_answers_get_lost();
        }
        // A retry only repeats a change if an answer gets lost.
        if loses_answers || scenario.has_write_with_lost_reply() {
            scenario.give_retries_keys();
        }
        Some(subject)
    }

    pub(super) fn world(self, subject: &Subject) -> World<'_> {
        World::new(Rules {
            scenario: &subject.scenario,
            options: relax(self.options, &subject.run),
            fault_kinds: self.fault_kinds(subject.scenario.is_program),
            reductions: self.reductions,
        })
    }
}
