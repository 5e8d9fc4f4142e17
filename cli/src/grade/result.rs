//! The grade of one student.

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

impl From<Outcome> for Grade {
    fn from(outcome: Outcome) -> Self {
        match outcome {
            Outcome::Pass(why) => Self::Pass(why),
            Outcome::Fail(why) => Self::Fail(why),
            Outcome::Stopped(why) => Self::Stopped(why),
        }
    }
}
