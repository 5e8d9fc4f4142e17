//! Grades a changed timeline, for the page and for the command.

use super::exercise::{Change, ChangeKind};
use crate::{
    grader::{
        FixRules, Objection, Outcome,
        lease::{Leases, only_postpones},
        orders::{self, Unproved},
        story::{Story, check_lines_stay},
        unlocked::breaks_with_the_lock,
    },
    question::goal::{Goal, goals},
    timeline::{
        expect::{final_claims, holds},
        lines::{Bare, lines, lines_changed},
    },
};
use fencelab::{
    explore::{Explorer, Options},
    program::Document,
    say,
    timeline::{ast::FinalClaim, parse},
    wording::Lang,
};

/// The states of a typed answer. A page searches between two key presses, so it can't wait for more.
pub const TYPED_STATES_MAX: u32 = 20_000;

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

impl Change<String> {
    /// Grades a changed timeline.
    #[must_use]
    pub fn grade(&self, text: &str, lang: Lang) -> Grade {
        let goals = goals(text, &self.timeline, &self.goal, &self.names, lang);
        let is_met = goals.iter().all(|goal| goal.is_met);
        let mut objection = self.check_change(text, is_met, lang).err();
        if is_met && objection.is_none() && self.kind == ChangeKind::Fix {
            // An author may want to show just what a longer lease does.
            objection = self.check_lease(text, lang).err();
            objection.take_if(|_| self.check_lease(&self.solution, lang).is_err());
        }
        if is_met && objection.is_none() && self.kind == ChangeKind::Fix {
            objection = self.check_work(text, lang).err();
            // The solution may itself change the work, as when only the first write is to count.
            objection.take_if(|_| !self.keeps_work());
        }
        Grade {
            goals,
            objection,
            is_smallest: lines_changed(&self.timeline, text)
                <= lines_changed(&self.timeline, &self.solution),
        }
    }

    /// Grades a text without errors, and says why in a sentence.
    #[must_use]
    pub fn outcome(&self, answer: &Document, lang: Lang) -> Outcome {
        if answer.is_program() {
            return Outcome::not_a_timeline(lang);
        }
        let grade = self.grade(answer.parsed().text(), lang);
        let texts = |is_met: bool| -> Vec<String> {
            let goals = grade.goals.iter().filter(|goal| goal.is_met == is_met);
            goals.map(|goal| goal.text.clone()).collect()
        };
        match (&grade.objection, grade.is_met()) {
            (Some(objection @ Objection::NotKept(_)), _) | (Some(objection), true) => {
                Outcome::Fail(objection.message(lang))
            }
            (_, false) => {
                let unmet = texts(false).join(&say!(lang, zh: "；", en: "; "));
                Outcome::Fail(
                    say!(lang, zh: "没有达到目标：{unmet}。", en: "Goal not met: {unmet}."),
                )
            }
            (None, true) if fencelab::run(&answer.parsed().timeline).cut => Outcome::cut(lang),
            (None, true) => Outcome::met(&texts(true), lang),
        }
    }

    /// Whether a changed timeline that is stored as the answer solved the exercise. Earlier releases asked only for the
    /// goal and the lines of `keep`, and what they accepted stays solved.
    #[must_use]
    pub fn was_right(&self, text: &str) -> bool {
        let is_kept = self.check_kept(&lines(&self.timeline), &lines(text)).is_ok();
        let is_offered = || matches!(self.check_offered(text), Some(Ok(())));
        holds(text, &self.goal) == Ok(true) && (is_kept || is_offered())
    }

    /// Checks that a change counts. Of one that misses the goal, only the lines that have to stay are checked.
    fn check_change(&self, text: &str, is_met: bool, lang: Lang) -> Result<(), Objection> {
        let claims = final_claims(&self.timeline, &self.goal);
        let is_to_break =
            self.kind == ChangeKind::Break || claims.iter().any(orders::asks_for_harm);
        let offered = self.check_offered(text);
        if let Some(offered) = &offered
            && (!is_met || !is_to_break || offered.is_err())
        {
            return offered.clone();
        }
        let [start, solution, mut own] =
            [&*self.timeline, &self.solution, text].map(Story::of_text);
        if offered.is_none() {
            self.check_kept(&start.lines, &own.lines)?;
            own.check_removes_only(&start, &solution)?;
            if self.controls.closed {
                return Err(Objection::NotOffered);
            }
        }
        if !is_met {
            return Ok(());
        }
        // Added work can't make something hold in every order.
        let may_add_work = self.kind != ChangeKind::Break
            && orders::properties_to_explore(&claims).next().is_some();
        if offered.is_none() && !may_add_work {
            own = self.without_added_work(&start, &solution, &own, lang)?;
        }
        if is_to_break {
            if offered.is_none() {
                own.check_adds_no_sabotage([&start, &solution], lang)?;
            }
            check_break(&start, &solution, &own, lang)
        } else {
            self.check_repair(&start, &solution, &own, &claims, lang)
        }
    }

    /// The build's verdict on a text that the controls lead to. `None` for any other text.
    fn check_offered(&self, text: &str) -> Option<Result<(), Objection>> {
        let (place, _) = self.controls.find(text)?;
        let what = &self.controls.versions.get(place)?.unproved;
        Some(if what.is_empty() { Ok(()) } else { Err(Objection::Unproved(what.clone())) })
    }

    fn check_kept(&self, start: &[Bare], own: &[Bare]) -> Result<(), Objection> {
        let has_to_stay = |line: &&Bare| self.keep.iter().any(|begin| line.begins(begin));
        check_lines_stay(start.iter().filter(has_to_stay), own)
    }

    /// Anybody can overwrite a store with a write of their own, so the goal has to be met without those.
    fn without_added_work(
        &self,
        start: &Story,
        solution: &Story,
        own: &Story,
        lang: Lang,
    ) -> Result<Story, Objection> {
        let rest = own.without_added_work([start, solution]);
        if holds(&rest, &self.goal) != Ok(true) {
            return Err(Objection::OtherStory(say!(lang,
                zh: "目标是靠你加的写入或任务达到的：请只用题目里已有的。",
                en: "It takes a write or a job that you've added: use only those of the exercise.")));
        }
        Ok(Story::of_text(&rest))
    }

    /// `expect … holds` is about more than this run.
    fn check_repair(
        &self,
        start: &Story,
        solution: &Story,
        own: &Story,
        claims: &[FinalClaim],
        lang: Lang,
    ) -> Result<(), Objection> {
        let needs_more = self.kind == ChangeKind::Fix
            && orders::says_holds(claims)
            && !solution.is_retimed(start);
        if needs_more && own.is_retimed(start) {
            return Err(Objection::OnlyTimes);
        }
        own.check_adds_no_fault([start, solution], lang)?;
        let explorer =
            Explorer::new(Options { states_max: TYPED_STATES_MAX, ..Options::default() });
        match orders::unproved(own.parsed.text(), claims, explorer) {
            Some(Unproved::Happens(property)) => Err(Objection::in_another_order(property, lang)),
            Some(Unproved::Stopped(..)) | None => Ok(()),
        }
    }

    /// Whether the solution keeps the work, so that answers have to.
    pub(super) fn keeps_work(&self) -> bool {
        self.check_work(&self.solution, Lang::En).is_ok()
    }

    /// A store that rejects every write loses none, so a repair has to keep the work, as the fix of a claim does.
    fn check_work(&self, text: &str, lang: Lang) -> Result<(), Objection> {
        let without = Document::parse(&self.timeline);
        // `check_lease` has judged the lease.
        let rules =
            FixRules { without: &without, short_pauses: false, needs_lock: false, has_limit: true };
        rules.check_in(&Document::parse(text), lang).map_err(Objection::OtherStory)?;
        let [start, solution, own] = [&*self.timeline, &self.solution, text].map(Story::of_text);
        own.check_adds_no_harm([&start, &solution], lang)
    }

    /// Checks that a repair's lease still expires, and that it meets the goal with the exercise's lease, too.
    fn check_lease(&self, text: &str, lang: Lang) -> Result<(), Objection> {
        let Some(leases) = Leases::of(&parse(&self.timeline).timeline) else { return Ok(()) };
        let answer = Document::parse(text);
        leases.check_expiry(answer.parsed(), lang)?;
        match leases.put_back(&answer) {
            Some(shortened) if holds(shortened.parsed().text(), &self.goal) != Ok(true) => {
                Err(Objection::AvoidsExpiry(only_postpones(lang)))
            }
            _ => Ok(()),
        }
    }
}

/// A write that ignores the lock breaks nothing, unless the author's solution shows just that.
fn check_break(start: &Story, solution: &Story, own: &Story, lang: Lang) -> Result<(), Objection> {
    match breaks_with_the_lock(start, solution, lang) {
        Ok(()) => breaks_with_the_lock(start, own, lang),
        Err(_) => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ClaimError;

    const STALE: &str = include_str!("../../../../../tests/timelines/ok/seed.tl");

    fn to_break() -> Change<String> {
        Change {
            kind: ChangeKind::Break,
            timeline: STALE.to_owned(),
            goal: "expect acknowledged-write-lost violated".to_owned(),
            keep: vec!["A pause".to_owned()],
            solution: STALE.replace("token > seen", "any"),
            ..Change::default()
        }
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
        let item = Change {
            goal: "expect L holder = B at 14s\nexpect A accepted".to_owned(),
            ..to_break()
        };
        let goals = |text: &str, lang| {
            let goals = item.grade(text, lang).goals.into_iter();
            goals.map(|goal| (goal.text, goal.is_met)).collect::<Vec<_>>()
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
}
