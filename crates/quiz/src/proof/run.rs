//! Proves the keys that one run decides: which options of a prediction are right, and that an exercise can be solved.

use super::{
    claim::Proof,
    diff::with_changes,
    prover::Prover,
    text::{check_readable, first_warning},
    verdict::{Flaw, Spot},
};
use fencelab::{
    pick,
    program::Document,
    timeline::{ast::FinalClaim, parse},
    verdict::Expected,
    wording::{self, Lang},
};
use fencelab_lesson::{
    Words, advice_on_moment, bilingual, holds,
    judge::{ANSWER_STATES_MAX, Reason},
    question::{Change, ChangeKind, SolutionFlaw},
};

/// Why an exercise is refused, and in which of its timelines.
pub enum ExerciseFlaw {
    Start(Flaw),
    Solution(Flaw),
}

impl Prover<'_> {
    /// Checks that a text is a timeline, and is small enough. Returns its first warning or unmet expectation.
    pub(crate) fn check_timeline(&mut self, text: &str) -> Result<Option<Flaw>, Flaw> {
        let slip = self.check_text(&Proof { text: text.to_owned(), ..Proof::default() })?;
        let document = Document::parse(text);
        if !document.is_program() && !document.parsed().timeline.lines.is_empty() {
            return Ok(slip);
        }
        Err(Flaw::unreadable(
            Spot::Whole,
            bilingual!(
                zh: "这里要写一条时间线，每行一步，例如`0s A acquire`，不能是程序",
                en: "this has to be a timeline with a line for each step, such as `0s A acquire`, and no program",
            ),
        ))
    }

    /// The exercise whose goals are the `expect` lines of its start, and why it isn't proved.
    pub(crate) fn prove_exercise(
        &mut self,
        start: &str,
        solution: &str,
    ) -> Result<(Change, Vec<ExerciseFlaw>), ExerciseFlaw> {
        let (story, goal) = split_goal(start);
        let of_story = self.check_timeline(&story).map_err(ExerciseFlaw::Start)?;
        let whole_start = Document::parse(start);
        check_readable(&whole_start).map_err(ExerciseFlaw::Start)?;
        // A goal with a warning, such as a misspelt row, may be missed for the wrong reason.
        let of_start = of_story.or_else(|| first_warning(&whole_start));
        if goal.is_empty() {
            return Err(no_goal());
        }
        let of_solution = self.check_timeline(solution).map_err(ExerciseFlaw::Solution)?;
        let slip = of_start.map(ExerciseFlaw::Start).or(of_solution.map(ExerciseFlaw::Solution));

        let (solved, _) = split_goal(solution);
        let [story, solved] = [story, solved].map(|text| format!("{}\n", text.trim()));
        let (change, flaw) = Change::from_solution(&story, &goal, &solved);
        let flaw = flaw.map(|flaw| explained(flaw, &change));
        Ok((change, slip.into_iter().chain(flaw).collect()))
    }
}

/// Checks that an option is marked as right if, and only if, the run meets its `expect` lines. Returns their first warning.
pub fn check_option(timeline: &str, expects: &str, is_right: bool) -> Result<Option<Flaw>, Flaw> {
    let is_met =
        holds(timeline, expects).map_err(|error| Flaw::unreadable(Spot::Whole, error.message))?;
    let warning = check_names(timeline, expects)?;
    let message = match (is_right, is_met) {
        (true, true) | (false, false) => return Ok(warning),
        (true, false) => {
            let Words { zh, en } = Words::of(|lang| what_happens(timeline, expects, lang));
            bilingual!(
                zh: "这个选项标了`[x]`，运行结果却不是这样：请改答案，或者改时间线。{zh}",
                en: "this option has an `[x]`, but the run doesn't meet its expectation: change the key or the timeline. {en}",
            )
        }
        (false, true) => bilingual!(
            zh: "运行结果符合这个选项的预期，它却没有标`[x]`：请标上，或者改它的预期。",
            en: "the run meets this option's expectation, but it has no `[x]`: mark it, or change what it expects.",
        ),
    };
    Err(Flaw::refuted(followed_by(&message, &advice_on_moment(timeline, expects))))
}

fn followed_by(message: &Words, advice: &Words) -> Words {
    Words::of(|lang| format!("{}{}", message.in_lang(lang), advice.in_lang(lang)))
}

/// An expectation with a misspelt name would be false for that reason alone. Returns the first warning.
fn check_names(timeline: &str, expects: &str) -> Result<Option<Flaw>, Flaw> {
    let both = Document::parse(&format!("{timeline}\n{expects}"));
    let known = parse(timeline).timeline.cast.clients;
    match both.parsed().timeline.cast.clients.iter().find(|name| !known.contains(name)) {
        Some(name) => Err(Flaw::unreadable(
            Spot::Whole,
            bilingual!(zh: "时间线里没有{name}：请检查拼写", en: "the timeline has no {name}: check the spelling"),
        )),
        None => check_readable(&both).map(|()| first_warning(&both)),
    }
}

pub fn sentence_of_prediction() -> Words {
    bilingual!(
        zh: "答案的依据：这一次运行正好符合标了[x]的选项，不符合别的选项。",
        en: "proof of the key: this one run meets the options with [x], and no others.",
    )
}

/// Says how the run misses the first of these `expect` lines that it doesn't meet.
fn what_happens(timeline: &str, expects: &str, lang: Lang) -> String {
    let timeline = parse(&format!("{timeline}\n{expects}")).timeline;
    let results = fencelab::run(&timeline).expectations;
    let unmet = results.iter().find(|result| !result.passed);
    unmet.map(|unmet| wording::expectation(unmet, &timeline.cast, lang)).unwrap_or_default()
}

/// A timeline with empty lines in place of its `expect` lines, and those lines.
pub(super) fn split_goal(text: &str) -> (String, String) {
    let expects = parse(text).timeline.expects;
    let mut story = String::new();
    let mut goal = String::new();
    for (number, line) in (0..).zip(text.lines()) {
        if expects.iter().any(|expect| expect.number == number) {
            goal.extend([line, "\n"]);
        } else {
            story += line;
        }
        story.push('\n');
    }
    (story, goal)
}

pub(super) fn no_goal() -> ExerciseFlaw {
    ExerciseFlaw::Start(Flaw::unreadable(
        Spot::Whole,
        bilingual!(
            zh: "这道题没有目标：请在这条时间线里写上它还做不到的`expect`行，例如`expect acknowledged-write-lost violated`",
            en: "this exercise has no goal: add `expect` lines that this timeline doesn't meet yet, such as `expect acknowledged-write-lost violated`",
        ),
    ))
}

pub(super) fn explained(flaw: SolutionFlaw, change: &Change) -> ExerciseFlaw {
    match flaw {
        SolutionFlaw::ThereAlready => ExerciseFlaw::Start(Flaw::refuted(bilingual!(
            zh: "这条时间线已经达到了目标，读者无事可做：请改时间线，或者改`expect`行",
            en: "this timeline meets its goals already, so there's nothing to do: change it, or its `expect` lines",
        ))),
        SolutionFlaw::Fails(reason) => {
            let Words { zh, en } = Words::of(|lang| reason.message(lang));
            let message =
                bilingual!(zh: "这个解法不算数。{zh}", en: "this solution doesn't count. {en}");
            ExerciseFlaw::Solution(match reason {
                Reason::Unmet(_) | Reason::GoalUnreadable(..) => {
                    let advice = advice_on_moment(&change.solution, &change.goal);
                    Flaw::refuted(followed_by(&message, &advice))
                }
                Reason::AnotherOrder(..) => {
                    Flaw::refuted(followed_by(&message, &advice_on_one_run(change)))
                }
                _ => Flaw::unproved(Spot::Whole, message),
            })
        }
        SolutionFlaw::TooLarge => ExerciseFlaw::Solution(Flaw::untried(
            Spot::Whole,
            bilingual!(
                zh: "`holds`要在每种顺序下都成立，可是顺序太多，没能试完（最多{ANSWER_STATES_MAX}个状态）：请减少客户端或步骤",
                en: "`holds` is about every order, and the search stopped before it had tried them all (at most {ANSWER_STATES_MAX} states): use fewer clients or steps",
            ),
        )),
    }
}

/// A solution that only waits longer is right for its own run. An exercise that asks for the harm is about one run.
fn advice_on_one_run(change: &Change) -> Words {
    let start = parse(&format!("{}{}", change.timeline, change.goal)).timeline;
    let harm = fencelab::run(&start).unmet_expectations().find_map(|unmet| match unmet.expected {
        Expected::Final(FinalClaim::Holds(property)) => Some(property.as_text()),
        _ => None,
    });
    let Some(harm) = harm else { return Words::default() };
    bilingual!(
        zh: "`holds`说的是每种顺序。暂停总可能更长，所以没有哪个锁延迟、租约或看门狗在每种顺序下都成立。如果只问这一次运行，请对调两条时间线，让读者复现这个问题：目标写`expect {harm} violated`。也可以换一个只关于这次运行的目标，例如`expect L holder = A at 15s`。",
        en: " `holds` is about every order. No lock delay or lease holds in every order, nor does a watchdog, since a pause can always be longer. To ask about this one run, swap the two timelines, and have readers cause the harm: the goal is then `expect {harm} violated`. Or choose a goal about this run, such as `expect L holder = A at 15s`.",
    )
}

/// Says what was proved of an exercise, how readers can solve it, and what its solution changes.
#[must_use]
pub fn sentence_of_exercise(change: &Change) -> Words {
    let Words { zh: orders_zh, en: orders_en } = if change.is_about_every_order() {
        bilingual!(zh: "在每种顺序下都", en: "in every order")
    } else {
        bilingual!(zh: "在它的那次运行里", en: "in its run")
    };
    let Words { zh, en } = if change.has_machines {
        bilingual!(zh: "读者扮演worker，也可以手写。", en: "Readers are the workers, or type.")
    } else if change.controls.is_empty() {
        bilingual!(
            zh: "读者要手写，或者点选语句。",
            en: "Readers type, or tap statements.",
        )
    } else if change.controls.is_choice() {
        bilingual!(zh: "读者可以点选。", en: "Readers get buttons.")
    } else {
        bilingual!(zh: "读者可以拖动。", en: "Readers get a slider.")
    };
    let sentence = bilingual!(
        zh: "答案的依据：起点达不到目标，解法{orders_zh}达到了。{zh}",
        en: "proof of the key: the start misses the goal, and the solution meets it {orders_en}. {en}",
    );
    let changes = with_changes(&sentence, &change.timeline, &change.solution);
    followed_by(
        &followed_by(&changes, &sentence_of_excuses(change)),
        &sentence_of_weak_goal(change),
    )
}

/// A line about a harm that the solution prevents in every order, if the goals would also take a repair that's only lucky.
fn sentence_of_weak_goal(change: &Change) -> Words {
    if change.kind != ChangeKind::Fix || change.has_machines || change.is_about_every_order() {
        return Words::default();
    }
    let verdicts = fencelab::run(&parse(&change.timeline).timeline).verdicts;
    let harms = verdicts.iter().filter(|verdict| !verdict.holds());
    let prevented =
        harms.map(|verdict| format!("expect {} holds", verdict.property.as_text())).find(|goal| {
            let stricter = Change { goal: goal.clone(), ..change.clone() };
            stricter.is_about_every_order() && stricter.grade(&change.solution).is_pass()
        });
    let Some(goal) = prevented else { return Words::default() };
    bilingual!(
        zh: "\n    目标只管这一次运行，`check then write`这类靠运气的改法也可能通过。要排除它们，请加上`{goal}`。",
        en: "\n    The goal is about one run, so a lucky repair such as `check then write` may pass, too. To rule that out, add `{goal}`.",
    )
}

/// A line about the rules that the solution breaks, since those don't bind students either. Empty if there are none.
fn sentence_of_excuses(change: &Change) -> Words {
    let excused = change.excused();
    if excused.is_empty() {
        return Words::default();
    }
    let Words { zh, en } = Words::of(|lang| {
        let mut reasons: Vec<_> = excused.iter().map(|reason| reason.message(lang)).collect();
        reasons.dedup();
        reasons.join(pick!(lang, zh: "", en: " "))
    });
    bilingual!(
        zh: "\n    解法改了故事本身，所以学生也可以这样改：{zh}",
        en: "\n    The solution changes the story, so students may do the same: {en}",
    )
}
