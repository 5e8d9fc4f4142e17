//! Searches one text, and makes a report of what was found.

use super::{
    caveats::{advice_to_allow, caveats, caveats_of_safe},
    explorer::{Explorer, Scope},
    gentlest::{Gentlest, find_gentlest},
    untested::{open_line, why_untested},
};
use crate::{
    explore::{
        example::{Discovery, Example, Found, Wanted, find, with_finished_goals, with_missed_goal},
        findings::{Answer, Bound, Finding, Problem, Reason, Report, Subject, risks},
        model::{ModelProperty, PropertySet, World},
        scenario::{Step, harms_by_being_slow},
        search::Progress,
    },
    run::run,
    time::Ms,
    timeline::{
        Slip,
        ast::{Action, Harm, Property},
        parse,
    },
    verdict::starved,
};

pub(super) fn decide(subject: &Subject, explorer: Explorer, progress: &mut Progress) -> Report {
    let Subject { scenario, own, run, .. } = subject;
    let mut world = explorer.world(subject);
    let evidence = Evidence::gather(subject, &mut world, explorer, progress);
    let Evidence { decisive, ref found, ref gentlest, .. } = evidence;

    let harm = evidence.harm_that_does_not_decide();
    let reason = evidence.holds().then(|| evidence.why_unproved(explorer, &harm)).flatten();
    let answer = if evidence.is_broken() {
        Answer::Broken
    } else if !evidence.is_complete() {
        Answer::Stopped
    } else if reason.is_some() {
        Answer::NothingToBreak
    } else {
        Answer::Safe
    };

    let open = evidence.discovery(ModelProperty::Open).filter(|_| reason.is_some());
    let mut report = Report {
        answer,
        reason,
        broken: evidence.findings(decisive),
        worst: (evidence.shown & decisive).iter().next().map(|worst| evidence.finding(worst)),
        harm,
        possible: evidence.findings(PropertySet::all() - PropertySet::harm() - decisive),
        near: gentlest.near.clone(),
        open: open.and_then(|open| open_line(&world, open)),
        from_read: None,
        caveats: Vec::new(),
        bounds: evidence.bounds(answer),
        orders: found.searched.orders,
        states: found.searched.states,
        complete: evidence.is_complete(),
        options: world.rules.options,
        fault_kinds: world.rules.fault_kinds.iter().collect(),
        needs_long_pause: evidence.needs_long_pause(),
        goals: own.timeline.goals.iter().map(|goal| goal.span.of(own.text()).to_owned()).collect(),
        is_program: scenario.is_program,
        has_expects: !scenario.is_program && !own.timeline.expects.is_empty(),
        has_own_clocks: scenario.has_own_clocks(),
        cast: scenario.timeline.cast.clone(),
        risks: Default::default(),
        slip: subject.slip.clone().filter(|slip| reason == Some(slip.reason())),
    };

    report.caveats = caveats(&report, &world, explorer.options, gentlest.ignored_denial.clone());
    if explorer.scope == Scope::Design {
        let advice = advice_to_allow(&report, scenario, evidence.goals_hold());
        report.caveats.extend(advice);
    }
    if answer == Answer::Safe {
        let progress = &mut |states: u32| progress(states.saturating_add(found.searched.states));
        let of_safe = caveats_of_safe(&mut world, run, found.searched.violated, progress);
        report.caveats.extend(of_safe);
    }
    if explorer.is_for_claim() {
        report.risks = risks(&world, run);
    }
    report
}

/// Everything that the searches and the text's own run have shown.
struct Evidence<'e> {
    subject: &'e Subject,
    /// The properties whose violation makes the text broken.
    decisive: PropertySet,
    /// What the text's own run violates.
    own_violations: PropertySet,
    found: Found,
    /// The example that the answer begins with.
    gentlest: Gentlest,
    /// The properties for which there's an example.
    shown: PropertySet,
}

impl<'e> Evidence<'e> {
    fn gather(
        subject: &'e Subject,
        world: &mut World,
        explorer: Explorer,
        progress: &mut Progress,
    ) -> Self {
        let at_stake = explorer.decisive(&subject.scenario);
        // Of these two, it's enough to know that they happen, unless a claim is about one.
        let without_example = [ModelProperty::LateWrite, ModelProperty::ForeignRelease];
        let wanted = (PropertySet::all() - PropertySet::from_iter(without_example)) | at_stake;
        let own_violations = violated_by_own_run(subject);
        let found = find(
            world,
            Wanted { all: wanted, decisive: at_stake, known: own_violations },
            progress,
        );
        let with_example = found.confirmed() | (own_violations & wanted);

        // An undecided property gets another chance here, since gentler assumptions leave fewer paths to try.
        let leading = goal_first(explorer, at_stake, with_example);
        let mut gentlest = Gentlest::default();
        if (with_example | found.undecided).intersects(leading) {
            let progress =
                &mut |states: u32| progress(states.saturating_add(found.searched.states));
            gentlest = find_gentlest(world, &found.discoveries, leading, progress);
        }

        let shown = listed(with_example | gentlest.property());
        let decisive = goal_first(explorer, at_stake, shown);
        Self { subject, decisive, own_violations, found, gentlest, shown }
    }

    fn is_broken(&self) -> bool {
        self.shown.intersects(self.decisive)
    }

    /// Whether every order was tried, and each decisive property was either shown or ruled out.
    fn is_complete(&self) -> bool {
        let undecided = self.found.undecided - self.gentlest.property();
        self.found.searched.complete
            && !undecided.intersects(self.decisive)
            && !self.subject.run.cut
    }

    /// Whether the text has goals, and no order misses one.
    fn goals_hold(&self) -> bool {
        let may_miss_goal = (self.shown | self.found.undecided).contains(ModelProperty::GoalMissed);
        let has_goals = !self.subject.scenario.timeline.goals.is_empty();
        has_goals && self.subject.slip.is_none() && self.found.searched.complete && !may_miss_goal
    }

    fn holds(&self) -> bool {
        self.is_complete() && !self.is_broken()
    }

    /// For a text in which nothing goes wrong: why that doesn't prove it safe.
    fn why_unproved(&self, explorer: Explorer, harm: &[Finding]) -> Option<Reason> {
        // A program says what its workers do after any answer, and that they wait. Only a slip can spoil its proof.
        if self.subject.scenario.is_program {
            return self.subject.slip.as_ref().map(Slip::reason);
        }

        let mut actions = self.subject.scenario.steps.iter().filter_map(Step::action);
        if actions.any(Action::names_lease_or_raised_token) {
            return Some(Reason::NotModelled);
        }

        let timeline = &self.subject.scenario.timeline;
        let has = |kind: Harm| {
            !timeline.allows(kind) && harm.iter().any(|finding| finding.problem == kind.into())
        };
        if has(Harm::Deadlock) {
            return Some(Reason::Deadlock);
        }
        if has(Harm::Starved) {
            return Some(Reason::Starved);
        }
        if self.discovery(ModelProperty::Open).is_some() {
            return Some(Reason::Open);
        }
        why_untested(self.subject, explorer, self.found.searched.violated)
    }

    /// Whether the text is broken, but holds with short pauses.
    fn needs_long_pause(&self) -> bool {
        // The text's own run is an example, too. It contradicts the search if it goes wrong without anybody being slow.
        let own_run_agrees = !self.own_violations.intersects(self.decisive)
            || harms_by_being_slow(&self.subject.run);
        self.is_broken() && self.gentlest.holds_with_short_pauses && own_run_agrees
    }

    fn discovery(&self, property: ModelProperty) -> Option<&Discovery> {
        let mut all = self.gentlest.discovery.iter().chain(&self.found.discoveries);
        all.find(|discovery| discovery.property == property)
    }

    fn example(&self, property: ModelProperty) -> Option<&Example> {
        self.discovery(property)?.example.as_ref()
    }

    /// The finding of a property that is shown. If no search has an example of it, the text's own run is one.
    fn finding(&self, property: ModelProperty) -> Finding {
        let example = self.example(property);
        let mut text = example.map_or(self.subject.own.text(), |example| &example.text).to_owned();
        // Fitting the goals takes another run of the example, which most texts don't need.
        if !self.subject.scenario.timeline.goals.is_empty() {
            let is_cut_short = example.is_some() && property != ModelProperty::GoalMissed;
            text = if is_cut_short { with_finished_goals(&text) } else { with_missed_goal(&text) };
        }
        Finding { problem: problem(property, &text), text }
    }

    /// The findings among these properties. The gentlest example comes first, and then the worst.
    fn findings(&self, properties: PropertySet) -> Vec<Finding> {
        let shown = self.shown & properties;
        let first = shown & self.gentlest.property();
        first.iter().chain((shown - first).iter()).map(|property| self.finding(property)).collect()
    }

    fn harm_that_does_not_decide(&self) -> Vec<Finding> {
        let Subject { scenario, own, run, .. } = self.subject;
        let properties = PropertySet::harm() - self.decisive;
        let starves = !scenario.is_program
            && !self.shown.contains(ModelProperty::NoToken)
            && starved(&own.timeline, &run.events).is_some();
        if !starves {
            return self.findings(properties);
        }

        // A timeline in which a client starves is its own best example. Another order may lack the fault that is to blame.
        let mut harm = self.findings(properties - ModelProperty::Stuck);
        harm.push(Finding { problem: Problem::Starved, text: own.text().to_owned() });
        harm
    }

    fn bounds(&self, answer: Answer) -> Vec<Bound> {
        let scenario = &self.subject.scenario;

        // These would be listed if they had an example. A search that has stopped says already that it lists too little.
        let mut unconfirmed =
            (self.found.beyond_any_limit & self.decisive) - self.gentlest.property();
        if answer != Answer::Stopped {
            unconfirmed |= (self.found.undecided & PropertySet::harm()) - self.shown;
        }
        let mut examples = self.shown.iter().filter_map(|property| self.example(property));

        let bounds = [
            (Bound::ClockValues, scenario.has_clock_tokens()),
            (Bound::Gap, scenario.timeline.stores.iter().any(|store| store.gap.is_some())),
            (Bound::Lengths, !self.found.ruled_out.is_empty()),
            (Bound::Unconfirmed, !unconfirmed.is_empty()),
            (Bound::SkippedTime, examples.any(|example| example.skips_time)),
        ];
        bounds.into_iter().filter_map(|(bound, applies)| applies.then_some(bound)).collect()
    }
}

/// What a broken design is broken by. A missed goal is what its author has asked about, so the answer then leads with that
/// alone, and lists any harm apart.
fn goal_first(explorer: Explorer, at_stake: PropertySet, violated: PropertySet) -> PropertySet {
    if explorer.scope == Scope::Design && violated.contains(ModelProperty::GoalMissed) {
        ModelProperty::GoalMissed.into()
    } else {
        at_stake
    }
}

/// The violated properties that an answer lists. What a timeline leaves open is no finding, and a lockout is a refusal
/// that is listed once, as harm.
fn listed(violated: PropertySet) -> PropertySet {
    let mut listed = violated - ModelProperty::Open;
    if violated.contains(ModelProperty::LockedOut) {
        listed -= ModelProperty::Verdict(Property::RightfulHolderRefused);
    }
    listed
}

/// What the text's own run violates for certain.
fn violated_by_own_run(subject: &Subject) -> PropertySet {
    let Subject { scenario, own, run, .. } = subject;
    // At the end of a timeline's day, every lease and every job ends at once. A program has no such limit.
    if scenario.is_program && run.end == Ms::MAX {
        return PropertySet::EMPTY;
    }

    // One run doesn't show whether a client that was denied would go on waiting.
    let mut violated = PropertySet::violated_by_run(own, run) - ModelProperty::Stuck;
    // A run that was cut short has no end at which a goal could be missed, or a task half done.
    if run.cut {
        violated -= ModelProperty::GoalMissed;
        violated -= ModelProperty::Verdict(Property::PartialEffect);
    }
    violated
}

/// What a property is called in a report. `example` is a timeline that violates it.
fn problem(property: ModelProperty, example: &str) -> Problem {
    match property {
        ModelProperty::Verdict(property) => Problem::Property(property),
        ModelProperty::LockedOut => Problem::Property(Property::RightfulHolderRefused),
        ModelProperty::GoalMissed => Problem::Goal(first_missed_goal(example).unwrap_or_default()),
        ModelProperty::Deadlock => Problem::Deadlock,
        ModelProperty::NoToken | ModelProperty::Stuck => Problem::Starved,
        ModelProperty::ForeignRelease => Problem::ForeignRelease,
        ModelProperty::LateWrite | ModelProperty::Open => unreachable!("neither is ever shown"),
    }
}

/// The place among the timeline's goals of the first one that its run misses.
fn first_missed_goal(text: &str) -> Option<usize> {
    let timeline = parse(text).timeline;
    let missed = run(&timeline).missed_goals.into_iter().next()?;
    timeline.goals.iter().position(|goal| *goal == missed.goal)
}
