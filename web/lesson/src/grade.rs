//! Grades answers by running them: a changed timeline is right if its run meets the goal.

use super::{
    lines::{lines, lines_changed},
    objection::Objection,
    view::{ChoiceView, ItemView},
    words::Words,
};
use fencelab::{
    say,
    timeline::{Parsed, ast::FinalClaim, parse},
    verdict::Checked,
    wording::{self, Lang},
};
use std::{error::Error, fmt};

/// Why a claim couldn't be checked: the timeline or the claim can't be parsed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClaimError {
    /// The first error, in Chinese and English.
    pub message: Words,
}

impl fmt::Display for ClaimError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message.en)
    }
}

impl Error for ClaimError {}

/// Runs a timeline and checks whether a claim about it, one or more `expect` lines, is true.
///
/// # Errors
/// When timeline and claim together can't be parsed, or the claim has no `expect` line.
pub fn holds(timeline: &str, claim: &str) -> Result<bool, ClaimError> {
    Ok(checked(timeline, claim)?.1.iter().all(|claim| claim.passed))
}

/// Whether a claim says that something can't happen: `expect … holds`, however it's typed.
pub(crate) fn says_holds(timeline: &str, claim: &str) -> bool {
    let parsed = parse(&[timeline, "\n", claim].concat());
    let mut all = parsed.timeline.expects.iter();
    all.any(|it| it.span.start as usize > timeline.len() && matches!(it.kind, FinalClaim::Holds(_)))
}

/// Runs a timeline and checks each line of a claim about it.
pub(crate) fn checked(timeline: &str, claim: &str) -> Result<(Parsed, Vec<Checked>), ClaimError> {
    let text = [timeline.trim_end(), "\n", claim.trim()].concat();
    let parsed = parse(&text);
    if let Some(first) = parsed.diagnostics.iter().find(|_| !parsed.is_readable()) {
        let message = |lang| {
            // The author knows neither text as one.
            let line = text.lines().nth(first.line as usize).unwrap_or_default().trim();
            let what = first.message(lang);
            say!(lang, zh: "“{line}”：{what}", en: "`{line}`: {what}")
        };
        return Err(ClaimError { message: Words { zh: message(Lang::Zh), en: message(Lang::En) } });
    }
    let first_line_of_claim =
        parsed.line_of(u32::try_from(timeline.trim_end().len()).unwrap_or(0)) + 1;
    let mut claims = fencelab::run(&parsed.timeline).expectations;
    claims.retain(|it| it.line >= first_line_of_claim);
    if claims.is_empty() {
        let (zh, en) = ("没有expect行".to_owned(), "there is no expect line".to_owned());
        return Err(ClaimError { message: Words { zh, en } });
    }
    Ok((parsed, claims))
}

/// How far a changed timeline has come.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Grade {
    /// Each goal of the question, in its order.
    pub goals: Vec<Goal>,
    /// Why it doesn't count, even if it meets them.
    pub objection: Option<Objection>,
    /// Whether no more lines were changed than in the lesson's solution.
    pub is_smallest: bool,
}

/// Something that a changed timeline has to show.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Goal {
    /// The goal in words, without a full stop.
    pub text: String,
    /// Whether the run shows it.
    pub is_met: bool,
}

impl Grade {
    /// Whether its run meets all goals.
    #[must_use]
    pub fn is_met(&self) -> bool {
        !self.goals.is_empty() && self.goals.iter().all(|goal| goal.is_met)
    }

    /// Whether it meets all goals with a change that counts.
    #[must_use]
    pub fn is_right(&self) -> bool {
        self.is_met() && self.objection.is_none()
    }
}

impl ItemView {
    /// Whether the answer's claim is true for its timeline.
    #[must_use]
    pub fn is_right(&self, choice: &ChoiceView) -> bool {
        if self.is_concept() {
            return choice.claim == crate::MARKED_RIGHT;
        }
        holds(choice.timeline.as_ref().unwrap_or(&self.timeline), &choice.claim) == Ok(true)
    }

    /// Grades a changed timeline.
    #[must_use]
    pub fn grade(&self, text: &str, lang: Lang) -> Grade {
        let goals = |text: &str, counts: bool| {
            let (parsed, claims) = checked(text, &self.goal).ok()?;
            let goal = |it: &Checked| Goal {
                text: wording::expected(it.expected, &parsed.timeline.cast, lang),
                is_met: it.passed && counts,
            };
            Some(claims.iter().map(goal).collect())
        };
        // A text that can't be parsed together with the goals meets none of them.
        let goals = goals(text, true).or_else(|| goals(&self.timeline, false));
        Grade {
            goals: goals.unwrap_or_default(),
            objection: self.objection(text),
            is_smallest: lines_changed(&self.timeline, text)
                <= lines_changed(&self.timeline, &self.solution),
        }
    }

    /// Whether a changed timeline that is stored as the answer solved the exercise. Earlier releases asked only for the
    /// goal and the lines of `keep`, and what they accepted stays solved.
    #[must_use]
    pub fn was_right(&self, text: &str) -> bool {
        let is_kept = self.not_kept(&lines(&self.timeline), &lines(text)).is_none();
        holds(text, &self.goal) == Ok(true) && (is_kept || self.objection(text).is_none())
    }

    /// The timeline with its steps in this order, given as indexes into `steps`.
    #[must_use]
    pub fn in_order(&self, order: &[usize]) -> String {
        let lines = order.iter().filter_map(|place| self.steps.get(*place));
        lines.fold([self.timeline.trim_end(), "\n"].concat(), |text, step| {
            [&text, "\n", &step.line].concat()
        })
    }

    /// Whether the steps in this order meet the goal.
    #[must_use]
    pub fn is_right_order(&self, order: &[usize]) -> bool {
        holds(&self.in_order(order), &self.goal) == Ok(true)
    }

    /// Whether any order of the steps meets the goal. Stops at the first one that does.
    #[must_use]
    pub fn has_right_order(&self) -> bool {
        self.orders().iter().any(|order| self.is_right_order(order))
    }

    /// All orders of the steps.
    #[must_use]
    pub fn orders(&self) -> Vec<Vec<usize>> {
        orders_of(&(0..self.steps.len()).collect::<Vec<_>>())
    }
}

/// All orders of these indexes, starting with the given one.
fn orders_of(places: &[usize]) -> Vec<Vec<usize>> {
    if places.is_empty() {
        return vec![Vec::new()];
    }
    let first_then_rest = |place: usize| {
        let rest: Vec<usize> = places.iter().copied().filter(|it| *it != place).collect();
        orders_of(&rest).into_iter().map(move |rest| [vec![place], rest].concat())
    };
    places.iter().copied().flat_map(first_then_rest).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::quiz::{Change, ChangeKind, Item, Order, Step, Task};

    const STALE: &str = include_str!("../../../tests/timelines/ok/seed.tl");

    fn item(timeline: &str, task: Task) -> ItemView {
        let (id, misconception) = ("late".to_owned(), "expiry".to_owned());
        let words = Words::default();
        let timeline = timeline.to_owned();
        Item {
            id,
            misconception,
            stem: words.clone(),
            timeline,
            lists_facts: true,
            task,
            explain: words,
        }
        .in_lang(Lang::En)
    }

    fn to_break() -> ItemView {
        let change = Change {
            goal: "expect acknowledged-write-lost violated".to_owned(),
            keep: vec!["A pause".to_owned()],
            solution: STALE.replace("token > seen", "any"),
            ..Change::default()
        };
        item(STALE, Task::Change(ChangeKind::Break, change))
    }

    #[test]
    fn any_change_that_meets_the_goal_is_right() {
        let graded = |text: &str| {
            let grade = to_break().grade(text, Lang::En);
            (grade.is_right(), grade.is_smallest)
        };
        assert_eq!(graded(STALE), (false, true));
        let smallest = STALE.replace("token > seen", "any");
        assert_eq!(graded(&smallest), (true, true));
        assert_eq!(graded(&smallest.replace("lease 10s", "lease 11s")), (true, false));
    }

    #[test]
    fn each_goal_is_said_in_words_and_is_met_or_not() {
        let item = ItemView {
            goal: "expect L holder = B at 14s\nexpect A accepted".to_owned(),
            ..to_break()
        };
        let goals = |text: &str, lang| {
            let goals = item.grade(text, lang).goals.into_iter();
            goals.map(|it| (it.text, it.is_met)).collect::<Vec<_>>()
        };
        let en = |held, written| {
            let texts = ["at 14s, B holds L", "A's last write is accepted"];
            texts.map(str::to_owned).into_iter().zip([held, written]).collect::<Vec<_>>()
        };
        assert_eq!(goals(STALE, Lang::En), en(true, false));
        assert_eq!(goals(&STALE.replace("token > seen", "any"), Lang::En), en(true, true));
        assert_eq!(goals("store S", Lang::En), en(false, false), "there is no L");
        assert_eq!(goals(STALE, Lang::Zh)[0].0, "到14s时，B持有锁L");
    }

    #[test]
    fn what_has_to_stay_is_held_to() {
        let cheat = STALE.replace("token > seen", "any").replace("pause 30s", "pause 31s");
        let graded = to_break().grade(&cheat, Lang::En);
        assert!(!graded.is_right() && graded.goals.iter().all(|goal| goal.is_met));
        assert!(
            matches!(&graded.objection, Some(Objection::NotKept(line)) if line.contains("A pause 30s")),
            "{graded:?}"
        );
    }

    #[test]
    fn why_a_claim_cannot_be_read_is_said() {
        let error = holds(&format!("{STALE}\nB explodes"), "expect A rejected");
        let is_told = matches!(&error, Err(ClaimError { message })
            if message.en.starts_with("`B explodes`: ") && message.zh.starts_with("“B explodes”："));
        assert!(is_told, "{error:?}");
    }

    #[test]
    fn expectations_of_the_learner_do_not_count() {
        let text = format!("{STALE}\nexpect acknowledged-write-lost violated");
        assert!(!to_break().grade(&text, Lang::En).is_right());
    }

    #[test]
    fn steps_are_run_in_the_order_they_are_put_in() {
        let step = |line: &str| Step {
            id: line.to_owned(),
            line: line.to_owned(),
            text: Words::default(),
        };
        let order = Order {
            goal: "expect S = \"y\"".to_owned(),
            steps: ["B acquire", "A write \"x\"", "B write \"y\"", "A acquire", "A release"]
                .map(step)
                .into(),
        };
        let item = item("lock L\nstore S accepts any\n", Task::Order(order));
        assert!(!item.is_right_order(&[3, 0, 2, 1, 4]));
        assert!(item.is_right_order(&[3, 1, 4, 0, 2]));
        assert!(item.in_order(&[3, 0]).ends_with("\nA acquire\nB acquire"));
    }
}
