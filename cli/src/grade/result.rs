//! The grade of one student.

use fencelab::{say, wording::Lang};
use fencelab_lesson::grader::Outcome;

/// The result of one submission, with its reason.
#[derive(Clone)]
pub enum Grade {
    Pass(String),
    Fail(String),
    /// There's no answer to judge: a photo, a damaged link. Its result is `fail`, but it has no score.
    Unread(String),
    /// Nothing is known: a limit was reached, or an SQL script can't be judged.
    Stopped(String),
}

impl Grade {
    /// The grade for code that may not be what the student meant. That's no reason to fail them.
    pub fn of_guess(self, lang: Lang) -> Self {
        let Self::Fail(why) = self else { return self };
        Self::Unread(say!(lang,
            zh: "文字里夹着几段SQL，不清楚哪些是答案。按我们的理解：{why}",
            en: "It isn't clear which SQL in this text is the answer. As we read it: {why}"))
    }
}

impl From<Outcome> for Grade {
    fn from(outcome: Outcome) -> Self {
        match outcome {
            Outcome::Pass(why) => Self::Pass(why),
            Outcome::Fail(why) => Self::Fail(why),
            Outcome::Stopped(why) => Self::Stopped(why),
        }
    }
}
