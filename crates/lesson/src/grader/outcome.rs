//! The result of one answer, with its reason.

use fencelab::{
    explore::{Explorer, Report},
    program::Document,
    say,
    wording::{self, Lang},
};

/// What came of an answer, and a sentence that says why.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// It meets the goals, with a change that counts.
    Pass(String),
    /// It doesn't.
    Fail(String),
    /// A limit was reached, so nothing is known.
    Stopped(String),
}

impl Outcome {
    pub(crate) fn met(goals: &[String], lang: Lang) -> Self {
        let goals = goals.join(&say!(lang, zh: "；", en: "; "));
        Self::Pass(say!(lang, zh: "达到目标：{goals}。", en: "Goals met: {goals}."))
    }

    pub(crate) fn not_a_timeline(lang: Lang) -> Self {
        Self::Fail(say!(lang,
            zh: "交上来的是程序，题目要的是时间线。",
            en: "This is a program, and the exercise asks for a timeline."))
    }

    /// For a run that was cut short, in which anything might still have happened.
    pub(crate) fn cut(lang: Lang) -> Self {
        Self::Stopped(say!(lang,
            zh: "事件太多，没有运行完，所以没有结论。",
            en: "The run has too many events and was cut short, so there's no answer."))
    }

    /// For a search that didn't come to an end.
    pub(crate) fn stopped(report: &Report, explorer: Explorer, lang: Lang) -> Self {
        let states_max = explorer.options().states_max;
        if report.states < states_max {
            return Self::Stopped(wording::report::answer(report, lang));
        }
        Self::Stopped(say!(lang,
            zh: "搜索到{states_max}个状态的上限就停止了，没有结论。可以用--states调高上限。",
            en: "The search stopped at its limit of {states_max} states, without an answer. Raise it with --states."))
    }
}

/// The first error of a text, with its line.
#[must_use]
pub fn first_error(document: &Document, lang: Lang) -> Option<String> {
    let error = document.errors().next()?;
    let line = error.line + 1;
    let what = error.message(lang);
    Some(say!(lang, zh: "第{line}行读不懂：{what}", en: "Line {line} can't be read: {what}"))
}
