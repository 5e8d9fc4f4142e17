//! The checker's tests. The labelled cases run through the command (`cli/tests`) and on real servers (`tests/servers`).

mod advice;
mod attempts;
mod causes;
mod deadlocks;
mod dialect;
mod headings;
mod hints;
mod job_ends;
mod limits;
mod list;
mod misspellings;
mod mistakes;
mod polling;
mod random;
mod reports;
mod roles;
mod rows;
mod rule;
mod takeovers;
mod time;
mod turns;
mod typed;
mod verdicts;

use fencelab::{explore::Answer, wording::Lang};
use fencelab_sql::{Exercise, Mistake, Report, Script, Settings, Sqlite, check, wording};

const COUPON: &str = include_str!("../../../../tests/cases/sql/coupon.broken.sql");
const PAY: &str = include_str!("../../../../tests/cases/sql/pay.broken.sql");
const PRICE: &str = include_str!("../../../../tests/cases/sql/price.broken.sql");
const WITHDRAW: &str = include_str!("../../../../tests/cases/sql/withdraw.broken.sql");

fn checked(exercise: &str, answer: Option<&str>, settings: Settings) -> Result<Report, Mistake> {
    check(
        &mut Sqlite::new()?,
        &Exercise::read(exercise),
        answer.map(Script::read).as_ref(),
        settings,
    )
}

/// The report about a whole file.
fn explored(text: &str) -> Report {
    checked(text, None, Settings::default()).expect(text)
}

/// The report about an answer.
fn graded(exercise: &str, answer: &str) -> Report {
    checked(exercise, Some(answer), Settings::default()).expect(answer)
}

fn says(report: &Report) -> String {
    wording::answer(report, Lang::En)
}

/// The first item below the verdict.
fn first_point(report: &Report) -> String {
    wording::summary(report, Lang::En).points.remove(0).says
}

fn with_crash(text: &str) -> Report {
    let crash = Settings::default().with_one_fault(&["crash".to_owned()]).expect("it's a kind");
    checked(text, None, crash).expect(text)
}

#[track_caller]
fn assert_broken(report: &Report) {
    assert_eq!(report.answer, Answer::Broken, "{}", says(report));
}

#[track_caller]
fn assert_safe(report: &Report) {
    assert_eq!(report.answer, Answer::Safe, "{}", says(report));
}
