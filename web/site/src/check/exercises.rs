//! Checks everything that a reader can do in an exercise: the controls solve it, and shortcuts don't.

use crate::{
    check::report::Report,
    content::{book::Book, spot},
};
use fencelab::{timeline::parse, wording::Lang};
use fencelab_lesson::{
    bilingual, denied_writes,
    question::{Change, Kind, Version},
};

/// Tries every exercise of the site.
pub fn check(book: &Book, report: &mut Report) {
    for lesson in &book.lessons {
        for item in lesson.items() {
            let place = spot::of(&lesson.file, &item.id);
            match &item.kind {
                Kind::Choose(_) | Kind::Claim(_) => {}
                Kind::Change(change) => exercise(&place, &change.in_lang(Lang::En), report),
                Kind::Order(order) => {
                    let states = order.orders().into_iter().map(|own| order.shown_timeline(&own));
                    denials(&place, &states.collect::<Vec<_>>(), report);
                }
            }
        }
    }
}

fn exercise(place: &str, item: &Change<String>, report: &mut Report) {
    let versions = &item.controls.versions;
    let is_right = |text: &String| item.grade(text).is_pass();
    let states: Vec<String> = versions.iter().flat_map(Version::timelines).collect();
    if !states.iter().any(is_right) || item.controls.find(&item.solution).is_none() {
        report.problem(
            place,
            bilingual!(
                zh: "解法只能手写：用drag或options提供出来",
                en: "the solution has to be typed: offer it with `drag` or `options`",
            ),
        );
    }
    let wrong = || versions.iter().skip(1).filter(|it| !it.timelines().iter().any(is_right));
    if versions.len() > 1 && wrong().filter(|it| !it.feedback.is_empty()).count() < 2 {
        report.problem(
            place,
            bilingual!(
                zh: "至少要有两个错误选项，各写feedback",
                en: "offer at least two wrong options, each with `feedback`",
            ),
        );
    }
    denials(place, &states, report);
    let shortcuts = shortcuts(&item.timeline);
    report.counts.add("shortcuts", shortcuts.len());
    if let Some(text) = shortcuts.into_iter().find(is_right) {
        report.problem(
            place,
            bilingual!(
                zh: "删掉几行就能通过：让解法保留这些行",
                en: "removing lines solves it: let the solution keep them. This passes:\n{text}",
            ),
        );
    }
}

fn denials(place: &str, states: &[String], report: &mut Report) {
    report.counts.add("states of exercises", states.len());
    let is_denied =
        |text: &&String| denied_writes(&fencelab::run(&parse(text).timeline)).count() > 0;
    if let Some(text) = states.iter().find(is_denied) {
        report.problem(
            place,
            bilingual!(
                zh: "有客户端没拿到锁却照样写入",
                en: "a client is denied the lock and writes anyway. A reader can get here:\n{text}",
            ),
        );
    }
}

/// A timeline without each of its statements, and without each of its clients.
fn shortcuts(text: &str) -> Vec<String> {
    let lines = parse(text).timeline.lines;
    let without = |gone: Vec<u32>| {
        let kept =
            (0..).zip(text.split_inclusive('\n')).filter(|(number, _)| !gone.contains(number));
        kept.map(|(_, line)| line).collect()
    };
    let mut all = Vec::new();
    for line in &lines {
        let its = lines.iter().filter(|it| it.statement.subject() == line.statement.subject());
        all.extend([vec![line.number], its.map(|it| it.number).collect()].map(without));
    }
    all.sort();
    all.dedup();
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::book::Author;
    use std::path::Path;

    fn old_exercises() -> Vec<Change<String>> {
        let folder =
            Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/stored/lessons/b0b87db");
        let book = Book::read(&folder, Author::Anybody).expect("the lessons");
        let items = book.lessons.iter().flat_map(|lesson| lesson.items());
        let exercises = items.filter_map(|item| match &item.kind {
            Kind::Change(change) => Some(change.in_lang(Lang::En)),
            _ => None,
        });
        exercises.collect()
    }

    #[test]
    fn exercises_of_an_earlier_release_are_solved_with_controls() {
        let is_solved = |item: &Change<String>| {
            let mut states = item.controls.versions.iter().flat_map(Version::timelines);
            states.any(|text| item.grade(&text).is_pass())
        };
        assert_eq!(old_exercises().iter().map(is_solved).collect::<Vec<_>>(), [true; 3]);
    }

    #[test]
    fn each_problem_is_found() {
        let mut item = old_exercises().remove(1);
        item.solution = item.timeline.replace("1s   A pause 15s\n", "");
        item.controls.versions[1].timeline = item.timeline.replace("lease 10s", "lease 60s");
        let mut report = Report::default();
        exercise("x", &item, &mut report);
        let found: String = report.problems.iter().map(ToString::to_string).collect();
        for problem in ["has to be typed", "two wrong options", "writes anyway", "removing lines"] {
            assert!(found.contains(problem), "{problem}: {found}");
        }
    }
}
