//! A rule, and the function that applies a list of them.

use super::{
    case::Case,
    grade::{Evidence, Grade, Reason},
    start::Start,
};
use fencelab::program::Document;

/// One thing that's asked of an answer.
#[derive(Clone, Copy)]
pub enum Rule {
    /// Not even a solution may break it.
    Always(fn(&Case) -> Grade),
    /// An answer may break it as the author's solutions do.
    Excusable(fn(&Case) -> Grade),
    /// The same, and it's only for typed answers. What an exercise's controls offer is its author's own story.
    Typed(fn(&Case) -> Grade),
}

/// Grades an answer. The first rule that it doesn't pass decides.
#[must_use]
pub fn judge(start: &Start, answer: &Document, rules: &[Rule]) -> Grade {
    if let Some(error) = answer.errors().next() {
        return Reason::Unreadable(Box::new(error.clone())).into();
    }

    let case = Case::new(start, answer);
    let mut evidence = Evidence::Story;
    for rule in rules {
        let (Rule::Always(check) | Rule::Excusable(check) | Rule::Typed(check)) = rule;
        match check(&case) {
            Grade::Pass(Evidence::Story) => {}
            Grade::Pass(found) => evidence = found,
            Grade::Fail(mut reasons) => {
                let excused = excused(start, &[*rule]);
                reasons.retain(|reason| !excused.iter().any(|excuse| reason.is_like(excuse)));
                if !reasons.is_empty() {
                    return Grade::Fail(reasons);
                }
            }
            undecided @ Grade::Undecided(_) => return undecided,
        }
    }
    Grade::Pass(evidence)
}

/// What the solutions do that would otherwise be against these rules.
pub fn excused(start: &Start, rules: &[Rule]) -> Vec<Reason> {
    let mut all = Vec::new();
    for solution in start.solutions.iter().filter(|solution| solution.is_readable()) {
        for rule in rules {
            if let Rule::Excusable(check) | Rule::Typed(check) = rule
                && let Grade::Fail(mut reasons) = check(&Case::new(start, solution))
            {
                reasons.retain(|reason| !all.contains(reason));
                all.extend(reasons);
            }
        }
    }
    all
}
