//! What can be wrong with a question, and what to do about it.

use crate::text::Words;
use fencelab::{say, wording::Lang};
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
    /// Every answer is marked as right.
    AllRight,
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
    /// In a question without a timeline, no answer is marked as right.
    NoneMarked,
    /// The run doesn't agree with an answer's mark.
    WrongMark,
    /// In a colleague's claim, not exactly one answer is marked as right.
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

    /// Whether the question only lacks a proof: no run contradicts its key.
    #[must_use]
    pub fn is_unproved(self) -> bool {
        matches!(self, Self::AllRight | Self::RefutesNothing | Self::Unexplored)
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
pub(super) const WRONG_MAX: usize = 3;
/// Number of steps to put in order: few enough to try every order.
pub(super) const STEPS: RangeInclusive<usize> = 3..=6;

pub(super) fn message(code: ProblemCode, detail: &str, lang: Lang) -> String {
    match code {
        ProblemCode::MissingWords => say!(lang,
            zh: "题干、解释、选项和反馈都要写；网站有中英文两种，就都写：stem = {{ zh = \"…\", en = \"…\" }}",
            en: "stem, explanation, answers and feedback need a text, in each language of the site: stem = {{ zh = \"…\", en = \"…\" }}"),
        ProblemCode::NoFeedback => say!(lang,
            zh: "读者看不到理由：给题目写explain，给每个选项写feedback",
            en: "readers aren't told why: give the question an `explain`, and each answer a `feedback`"),
        ProblemCode::NoneMarked => say!(lang,
            zh: "这道题没有时间线：给正确选项写right = true",
            en: "this question has no timeline: mark each right answer with `right = true`"),
        ProblemCode::WrongMark => say!(lang,
            zh: "这个选项的标记和运行结果不符：论断成立的选项，才写right = true。{detail}",
            en: "the run doesn't agree with this answer's mark: exactly those whose claim is true have `right = true`.{detail}"),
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
            zh: "不止一个选项的论断成立：让其中一个说得更具体；如果是多选题，就给它们都写上right = true",
            en: "several answers' claims are true: make one of them say more or, for checkboxes in a quiz, give each `right = true`"),
        ProblemCode::OneAnswer => say!(lang,
            zh: "至少要有两个选项",
            en: "there's nothing to choose from: add a second answer"),
        ProblemCode::AllRight => say!(lang,
            zh: "每个选项都是对的，这道题什么也没问：请加一个真有人相信的错误选项",
            en: "every option is right, so this question asks nothing: add a wrong one that people believe"),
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
            zh: "换个次序，还会出现“{detail}”：改答案的时间线。锁延迟或租约再长，也不能在每种顺序下都成立。如果只问这一次运行，就换一条expect（例如expect A rejected），或者让读者复现这个问题（expect … violated）",
            en: "in another order of events, this still happens: {detail}. Change the answer's timeline. No lock delay or lease holds in every order. If the question is about this run only, expect something else (`expect A rejected`), or have readers cause the harm (`expect … violated`)"),
        ProblemCode::Unexplored => say!(lang,
            zh: "次序没能试完，不能证明不会出现“{detail}”：删去答案里的一些行或客户端，或者换一条只问这一次运行的expect",
            en: "not every order could be tried, so this isn't ruled out: {detail}. Remove some lines or clients from the answer, or expect something about this run only"),
        ProblemCode::KeepsNothing => say!(lang,
            zh: "keep里有一项和起点的哪一行都对不上：照那一行的开头写",
            en: "an entry of `keep` fits no line of the timeline: write how the line begins"),
        ProblemCode::StepCount => {
            let least = STEPS.start();
            let most = STEPS.end();
            say!(lang,
                zh: "排序题要有{least}到{most}步",
                en: "{least} to {most} steps are needed to put in order")
        }
    }
}
