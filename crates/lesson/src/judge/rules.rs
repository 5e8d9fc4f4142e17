//! The list of rules for each kind of exercise. docs/exercises.md says the same for instructors.

use super::{
    goals,
    grade::Reason,
    lease, results,
    rule::Rule::{self, Always, Excusable, Typed},
    scene, takeover, trouble, unlocked, work,
};

/// A timeline whose design has to go wrong. One run shows that.
pub const BREAK: &[Rule] = &[
    Always(scene::same_kind),
    Always(scene::keeps_lines),
    Typed(scene::same_clients),
    Typed(scene::same_start),
    Typed(scene::same_declarations),
    Typed(work::no_sabotage),
    Typed(work::same_design),
    Excusable(unlocked::uses_lock),
    Excusable(goals::keeps_goals),
    Always(goals::meets_expectations),
];

/// A timeline whose story has to end well.
pub const REPAIR: &[Rule] = &[
    Always(scene::same_kind),
    Always(scene::keeps_lines),
    Typed(scene::same_clients),
    Typed(scene::same_start),
    Excusable(work::same_work),
    Excusable(trouble::keeps_trouble),
    Typed(trouble::adds_no_trouble),
    Typed(trouble::same_events),
    Typed(trouble::same_order),
    Typed(unlocked::no_early_token),
    Typed(work::no_tuned_minimum),
    Excusable(goals::keeps_goals),
    Always(goals::meets_expectations),
    Always(goals::holds_in_every_order),
    Excusable(lease::lease_expires),
    Excusable(|case| lease::works_with_given_lease(case, TIMELINE_GOALS)),
    Excusable(results::no_worse_run),
    Excusable(work::own_keys),
    Excusable(results::same_results),
    Excusable(goals::hides_no_loss),
];

/// A timeline in which a step has to move to another time.
pub const PLACE: &[Rule] = &[
    Always(scene::same_kind),
    Always(scene::keeps_lines),
    Typed(scene::same_clients),
    Typed(scene::same_declarations),
    Typed(work::same_work),
    Typed(trouble::keeps_trouble),
    Typed(trouble::adds_no_trouble),
    Typed(trouble::same_events),
    Typed(trouble::same_order),
    Excusable(goals::keeps_goals),
    Always(goals::meets_expectations),
    Always(goals::holds_in_every_order),
];

/// An answer that isn't among the changes to which an author has limited an exercise.
pub const NOT_OFFERED: &[Rule] =
    &[Always(scene::same_kind), Always(scene::keeps_lines), Always(|_| Reason::NotOffered.into())];

/// A task on the machines, where the reader makes up the steps.
pub const TASK: &[Rule] = &[
    Always(scene::same_kind),
    Excusable(work::no_sabotage),
    Excusable(scene::same_declarations_in_task),
    Excusable(scene::same_start),
    Excusable(unlocked::uses_lock),
    Always(goals::meets_expectations),
    Always(goals::holds_in_every_order),
];

/// A program or a level as homework.
pub const PROGRAM: &[Rule] = &[
    Always(scene::same_kind),
    Always(scene::keeps_lines),
    Excusable(scene::same_start),
    Excusable(scene::same_clients),
    Excusable(work::same_work),
    Excusable(trouble::keeps_trouble),
    Excusable(trouble::adds_no_trouble),
    Excusable(results::same_results),
    Always(goals::is_safe),
    Excusable(goals::hides_no_loss),
    Excusable(|case| lease::works_with_given_lease(case, PATCH)),
    Excusable(takeover::takes_over),
];

/// A level's own patch. Its author has written it, so only the goal is in question.
pub const PATCH: &[Rule] = &[Always(goals::is_safe)];

/// A claim's fix, whose promise the prover tries. It may turn a timeline into a program, and add workers and trouble.
pub const FIX: &[Rule] = &[
    Always(results::can_take_turns),
    Always(scene::keeps_clients),
    Always(scene::same_start),
    Always(work::same_work),
    Always(trouble::keeps_trouble),
    Always(trouble::still_acknowledged),
    Always(work::own_keys),
    Always(results::same_results),
];

/// What a fix also has to keep, unless its limit says what a crash blocks.
pub const FIX_WITHOUT_LIMIT: &[Rule] = &[Always(lease::lease_expires)];

/// An author's timeline whose `expect … holds` is an answer key.
pub const EVERY_ORDER: &[Rule] = &[Always(goals::holds_in_every_order)];

const TIMELINE_GOALS: &[Rule] = &[
    Excusable(goals::keeps_goals),
    Always(goals::meets_expectations),
    Always(goals::holds_in_every_order),
];
