//! Checks a quiz by running it: exactly one right answer, and a timeline that refutes each wrong
//! one.

use super::{
    grader::{
        Objection,
        orders::{Unproved, unproved},
    },
    quiz::{Change, Choice, ChooseKind, Item, MARKED_RIGHT, Order, Quiz, Task},
    text::Words,
    timeline::expect::{final_claims, holds},
    timeline::lines::lines,
};
use fencelab::{
    explore::{Explorer, Options},
    say,
    timeline::parse,
    wording::{self, Lang},
};
use std::ops::RangeInclusive;

/// The kinds of problems in a quiz.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ProblemCode {
    /// A text is missing in one language.
    MissingWords,
    /// Two items have the same id.
    SameId,
    /// A timeline, claim or goal can't be parsed.
    Unreadable,
    /// No answer's claim is true.
    NoRightAnswer,
    /// The claims of several answers are true.
    SeveralRightAnswers,
    /// There's nothing to choose from.
    OneAnswer,
    /// There are more wrong answers than people really believe.
    TooManyWrongAnswers,
    /// A wrong answer has no timeline that refutes it.
    NoRefutation,
    /// The claim of a wrong answer is true for the timeline that should refute it.
    RefutesNothing,
    /// One answer is more than twice as long as another, which gives it away.
    LengthsDiffer,
    /// An answer refers to the other answers.
    AboutTheOthers,
    /// A question asks what is *not* true, and readers miss the "not".
    AsksForNot,
    /// The starting timeline already meets the goal.
    ThereAlready,
    /// The solution doesn't meet the goal, or changes a line that has to stay.
    NoSolution,
    /// What the right answer prevents still happens in another order of events.
    InOneOrderOnly,
    /// Not every order of the right answer could be tried.
    Unexplored,
    /// A line that has to stay doesn't exist.
    KeepsNothing,
    /// Too few or too many steps to put in order.
    StepCount,
    /// An explanation or a feedback is left out.
    NoFeedback,
    /// In a question without a timeline, not exactly one answer is marked as right.
    NotOneMarked,
    /// The same in a colleague's claim.
    NotOneVerdict,
}

impl ProblemCode {
    /// Whether it's a rule of style: the question still works, and its key is right.
    #[must_use]
    pub fn is_style(self) -> bool {
        matches!(
            self,
            Self::TooManyWrongAnswers
                | Self::NoRefutation
                | Self::LengthsDiffer
                | Self::AboutTheOthers
                | Self::AsksForNot
                | Self::NoFeedback
        )
    }
}

/// A problem in a quiz.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Problem {
    /// The kind of problem.
    pub code: ProblemCode,
    /// Where: quiz, question and answer, as far as it applies.
    pub path: String,
    /// What to do about it, in both languages.
    pub message: Words,
}

/// Maximum number of wrong answers to one question.
const WRONG_MAX: usize = 3;
/// Number of steps to put in order: few enough to try every order.
const STEPS: RangeInclusive<usize> = 3..=6;

/// Finds all problems of a quiz in a site with these languages.
#[must_use]
pub fn check(quiz: &Quiz, langs: &[Lang]) -> Vec<Problem> {
    let mut problems = Problems { langs, found: Vec::new() };
    problems.ids(&quiz.id, quiz.items.iter().map(|item| item.id.as_str()));
    for item in &quiz.items {
        let path = [quiz.id.as_str(), "/", &item.id].concat();
        problems.words(&path, item);
        match &item.task {
            Task::Choose(kind, choices) => problems.choices(&path, item, *kind, choices),
            Task::Change(_, change) => problems.change(&path, item, change),
            Task::Order(order) => problems.order(&path, item, order),
        }
    }
    problems.found
}

struct Problems<'a> {
    langs: &'a [Lang],
    found: Vec<Problem>,
}

impl Problems<'_> {
    fn add(&mut self, code: ProblemCode, path: impl Into<String>, detail: &Words) {
        let message = |lang| message(code, detail.in_lang(lang), lang);
        let message = Words { zh: message(Lang::Zh), en: message(Lang::En) };
        self.found.push(Problem { code, path: path.into(), message });
    }

    fn ids<'a>(&mut self, path: &str, ids: impl Iterator<Item = &'a str>) {
        let mut seen = Vec::new();
        for id in ids {
            if seen.contains(&id) {
                self.add(ProblemCode::SameId, format!("{path}/{id}"), &Words::default());
            }
            seen.push(id);
        }
    }

    fn words(&mut self, path: &str, item: &Item) {
        let mut all = vec![&item.stem];
        all.extend(item.claim.as_ref().map(|claim| &claim.says));
        let (mut answers, mut reasons) = (Vec::new(), Vec::new());
        match &item.task {
            // A prediction is answered by the run.
            Task::Choose(ChooseKind::Predict, choices) => {
                answers.extend(choices.iter().map(|choice| &choice.text));
                let feedback = choices.iter().map(|choice| &choice.feedback);
                all.extend(feedback.filter(|words| **words != Words::default()));
            }
            Task::Choose(_, choices) => {
                reasons.push(&item.explain);
                answers.extend(choices.iter().map(|choice| &choice.text));
                // After a claim's right answer, its `explain` is enough.
                let is_explained = |choice: &&Choice| {
                    item.claim.is_some()
                        && choice.claim == MARKED_RIGHT
                        && choice.feedback == Words::default()
                };
                let others = choices.iter().filter(|choice| !is_explained(choice));
                reasons.extend(others.map(|choice| &choice.feedback));
            }
            Task::Change(_, change) => {
                reasons.extend([&item.explain, &change.smallest]);
                for option in change.controls.versions.iter().skip(1) {
                    answers.push(&option.text);
                    all.extend(Some(&option.feedback).filter(|it| **it != Words::default()));
                }
            }
            Task::Order(order) => {
                reasons.push(&item.explain);
                all.extend(order.steps.iter().map(|step| &step.text));
                all.extend(Some(&order.hint).filter(|hint| **hint != Words::default()));
            }
        }
        let is_missing = |words: &&Words| words.missing(self.langs).is_some();
        let (left_out, given): (Vec<_>, Vec<_>) =
            reasons.into_iter().partition(|it| **it == Words::default());
        all.extend(given);
        let found = [
            (!left_out.is_empty(), ProblemCode::NoFeedback),
            (all.iter().chain(&answers).any(is_missing), ProblemCode::MissingWords),
            (answers.iter().any(|words| is_about_the_others(words)), ProblemCode::AboutTheOthers),
            (asks_for_not(&item.stem), ProblemCode::AsksForNot),
        ];
        self.add_all(path, found);
    }

    fn add_all(&mut self, path: &str, found: impl IntoIterator<Item = (bool, ProblemCode)>) {
        for (_, code) in found.into_iter().filter(|(is_so, _)| *is_so) {
            self.add(code, path, &Words::default());
        }
    }

    fn choices(&mut self, path: &str, item: &Item, kind: ChooseKind, choices: &[Choice]) {
        self.ids(path, choices.iter().map(|choice| choice.id.as_str()));
        self.lengths(path, choices);
        if kind == ChooseKind::Answer && item.timeline.is_empty() {
            let marked = choices.iter().filter(|it| it.claim == MARKED_RIGHT).count();
            let found = [
                (marked != 1 && item.claim.is_none(), ProblemCode::NotOneMarked),
                (marked != 1 && item.claim.is_some(), ProblemCode::NotOneVerdict),
                (choices.len() < 2, ProblemCode::OneAnswer),
            ];
            return self.add_all(path, found);
        }
        let (mut right, mut unreadable) = (0, 0);
        for choice in choices {
            let path = [path, "/", &choice.id].concat();
            let timeline = choice.timeline.as_ref().unwrap_or(&item.timeline);
            match holds(timeline, &choice.claim) {
                Err(error) => {
                    unreadable += 1;
                    self.add(ProblemCode::Unreadable, path, &error.message);
                }
                Ok(true) => {
                    right += 1;
                    // A prediction is about one run.
                    if kind == ChooseKind::Answer {
                        self.orders(&path, timeline, &choice.claim);
                    }
                }
                // The run of this timeline is shown next, so it needs no refutation.
                Ok(false) if kind == ChooseKind::Predict => {}
                Ok(false) => self.refutation(path, &choice.claim, choice.refute.as_deref()),
            }
        }
        let wrong = choices.len().saturating_sub(right + unreadable);
        let found = [
            (right + unreadable == 0, ProblemCode::NoRightAnswer),
            (right > 1, ProblemCode::SeveralRightAnswers),
            (choices.len() < 2, ProblemCode::OneAnswer),
            (wrong > WRONG_MAX, ProblemCode::TooManyWrongAnswers),
        ];
        self.add_all(path, found);
    }

    fn lengths(&mut self, path: &str, choices: &[Choice]) {
        for lang in self.langs {
            let lengths = choices.iter().map(|it| it.text.in_lang(*lang).chars().count());
            let (least, most) = (lengths.clone().min(), lengths.max());
            if most.unwrap_or(0) > 2 * least.unwrap_or(0) {
                let path = [path, " (", lang.as_tag(), ")"].concat();
                self.add(ProblemCode::LengthsDiffer, path, &Words::default());
            }
        }
    }

    fn change(&mut self, path: &str, item: &Item, change: &Change) {
        let view = item.in_lang(Lang::En);
        let starts = lines(&item.timeline);
        let kept = |begin: &String| starts.iter().any(|line| line.begins(begin));
        let start = holds(&item.timeline, &change.goal);
        if let Err(error) = &start {
            return self.add(ProblemCode::Unreadable, path, &error.message);
        }
        for version in &change.controls.versions {
            if let Err(error) = holds(&version.timeline, &change.goal) {
                self.add(ProblemCode::Unreadable, path, &error.message);
            }
        }
        let grade = view.grade(&change.solution, Lang::En);
        // `orders` says more about a solution that isn't proved.
        let solved =
            grade.is_met() && matches!(grade.objection, None | Some(Objection::Unproved(_)));
        let found = [
            (start == Ok(true), ProblemCode::ThereAlready),
            (!change.keep.iter().all(kept), ProblemCode::KeepsNothing),
            (!solved, ProblemCode::NoSolution),
        ];
        self.add_all(path, found);
        self.orders(path, &change.solution, &change.goal);
    }

    fn orders(&mut self, path: &str, timeline: &str, claim: &str) {
        let explorer = Explorer::new(Options::default());
        let Some(found) = unproved(timeline, &final_claims(timeline, claim), explorer) else {
            return;
        };
        let code = match found {
            Unproved::Happens(_) => ProblemCode::InOneOrderOnly,
            Unproved::Stopped(..) => ProblemCode::Unexplored,
        };
        self.add(
            code,
            path,
            &Words::of(|lang| wording::property(found.property(), lang).to_owned()),
        );
    }

    fn order(&mut self, path: &str, item: &Item, order: &Order) {
        self.ids(path, order.steps.iter().map(|step| step.id.as_str()));
        if !STEPS.contains(&order.steps.len()) {
            return self.add(ProblemCode::StepCount, path, &Words::default());
        }
        let view = item.in_lang(Lang::En);
        let listed: Vec<usize> = (0..order.steps.len()).collect();
        if let Err(error) = holds(&view.in_order(&listed), &order.goal) {
            return self.add(ProblemCode::Unreadable, path, &error.message);
        }
        let found = [
            (view.is_right_order(&listed), ProblemCode::ThereAlready),
            (!view.has_right_order(), ProblemCode::NoSolution),
        ];
        self.add_all(path, found);
    }

    fn refutation(&mut self, path: String, claim: &str, refute: Option<&str>) {
        let Some(timeline) = refute else {
            return self.add(ProblemCode::NoRefutation, path, &Words::default());
        };
        // It has to parse on its own, because a learner can open it.
        let alone = parse(timeline);
        match holds(timeline, claim) {
            Ok(false) if alone.is_readable() => {}
            Ok(true) => self.add(ProblemCode::RefutesNothing, path, &Words::default()),
            Ok(false) => self.add(ProblemCode::Unreadable, path, &Words::default()),
            Err(error) => self.add(ProblemCode::Unreadable, path, &error.message),
        }
    }
}

/// "All of the above": learners can guess that without knowing anything.
fn is_about_the_others(words: &Words) -> bool {
    let en = words.en.to_lowercase();
    ["of the above", "of these", "both are right", "both are true", "neither of"]
        .iter()
        .any(|it| en.contains(it))
        || ["以上", "都对", "都不对", "都错"].iter().any(|it| words.in_lang(Lang::Zh).contains(it))
}

/// "Which of these is not …?"
fn asks_for_not(stem: &Words) -> bool {
    let en = stem.en.to_lowercase();
    let mut questions = en.split_inclusive(['.', '?', ':']).filter(|it| it.ends_with('?'));
    let has_not = questions.any(|question| {
        let which = ["which", "what"].iter().any(|it| question.trim_start().starts_with(it));
        let not = [" not ", "n't ", " except "].iter().any(|it| question.contains(it));
        which && not
    });
    has_not
        || ["哪个不", "哪项不", "哪一项不", "哪一个不", "哪种不"]
            .iter()
            .any(|it| stem.in_lang(Lang::Zh).contains(it))
}

fn message(code: ProblemCode, detail: &str, lang: Lang) -> String {
    match code {
        ProblemCode::MissingWords => say!(lang,
            zh: "题干、解释、选项和反馈都要写；网站有中英文两种，就都写：stem = {{ zh = \"…\", en = \"…\" }}",
            en: "stem, explanation, answers and feedback need a text, in each language of the site: stem = {{ zh = \"…\", en = \"…\" }}"),
        ProblemCode::NoFeedback => say!(lang,
            zh: "读者看不到理由：给题目写explain，给每个选项写feedback",
            en: "readers aren't told why: give the question an `explain`, and each answer a `feedback`"),
        ProblemCode::NotOneMarked => say!(lang,
            zh: "这道题没有时间线：给正好一个选项写right = true",
            en: "this question has no timeline: mark exactly one answer with `right = true`"),
        ProblemCode::NotOneVerdict => say!(lang,
            zh: "请给正好一个选项写right = true",
            en: "mark exactly one answer with `right = true`"),
        ProblemCode::SameId => {
            say!(lang, zh: "id重复，换一个", en: "this id is used twice: choose another")
        }
        ProblemCode::Unreadable => say!(lang,
            zh: "时间线或论断读不懂：{detail}",
            en: "the timeline or the claim cannot be read: {detail}"),
        ProblemCode::NoRightAnswer => say!(lang,
            zh: "没有哪个选项的论断在这条时间线上成立：改时间线或论断",
            en: "no answer's claim is true of this timeline: change the timeline or a claim"),
        ProblemCode::SeveralRightAnswers => say!(lang,
            zh: "不止一个选项的论断成立：让其中一个说得更具体",
            en: "several answers' claims are true: make one of them say more"),
        ProblemCode::OneAnswer => say!(lang,
            zh: "至少要有两个选项",
            en: "there's nothing to choose from: add a second answer"),
        ProblemCode::TooManyWrongAnswers => say!(lang,
            zh: "错误选项最多{WRONG_MAX}个，只留真有人相信的",
            en: "{WRONG_MAX} wrong answers at most: keep those that people believe"),
        ProblemCode::NoRefutation => say!(lang,
            zh: "错误选项要有一条反驳它的时间线（refute）",
            en: "a wrong answer needs a timeline that refutes it (refute)"),
        ProblemCode::RefutesNothing => say!(lang,
            zh: "论断在这条反驳时间线上也成立：换一条它不成立的",
            en: "the claim is true of its refutation, too: give a timeline on which it fails"),
        ProblemCode::LengthsDiffer => say!(lang,
            zh: "选项长短相差一倍以上，会泄露答案：写得一样长些",
            en: "one answer is more than twice as long as another, which gives it away: even them out"),
        ProblemCode::AboutTheOthers => say!(lang,
            zh: "不要“以上都对”这类选项：每个选项自己说一件事",
            en: "no “all of the above”: let each answer say something of its own"),
        ProblemCode::AsksForNot => say!(lang,
            zh: "题干问的是“哪个不……”，容易看漏：改成正着问",
            en: "the question asks what is not so, which is easily read over: ask the other way round"),
        ProblemCode::ThereAlready => say!(lang,
            zh: "起点已经达到目标：改起点或goal",
            en: "what the learner starts with meets the goal already: change it, or the goal"),
        ProblemCode::NoSolution => say!(lang,
            zh: "没有解：solution要达到goal，不动keep里的行，有drag或options时还要是其中一种改法；排序题至少要有一种次序达到goal",
            en: "there is no solution: `solution` has to meet `goal`, to leave the lines of `keep` alone, and to be among the changes that `drag` and `options` offer; of steps, at least one order has to meet it"),
        ProblemCode::InOneOrderOnly => say!(lang,
            zh: "换个次序，还会出现“{detail}”：改答案的时间线；如果只问这一次运行，就换一条expect（例如expect A rejected）",
            en: "in another order of events, this still happens: {detail}. Change the answer's timeline or, if the question is about this run only, expect something else (`expect A rejected`)"),
        ProblemCode::Unexplored => say!(lang,
            zh: "次序没能试完，不能证明不会出现“{detail}”：删去答案里的一些行或客户端，或者换一条只问这一次运行的expect",
            en: "not every order could be tried, so this isn't ruled out: {detail}. Remove some lines or clients from the answer, or expect something about this run only"),
        ProblemCode::KeepsNothing => say!(lang,
            zh: "keep里有一项和起点的哪一行都对不上：照那一行的开头写",
            en: "an entry of `keep` fits no line of the timeline: write how the line begins"),
        ProblemCode::StepCount => {
            let (least, most) = (STEPS.start(), STEPS.end());
            say!(lang,
                zh: "排序题要有{least}到{most}步",
                en: "{least} to {most} steps are needed to put in order")
        }
    }
}

#[cfg(test)]
mod tests;
