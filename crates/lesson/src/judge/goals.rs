//! Rules about the goals. They're always the start's, whatever the answer has in their place.

use super::{
    case::{Case, Story},
    grade::{Evidence, Grade, Limit, Reason},
    start::{LevelGoal, lines_at, with_goals},
    step::Step,
};
use fencelab::{
    Run,
    explore::{Answer, Problem, Report, STATES_MAX, game::Game},
    program::Document,
    timeline::{Parsed, ast::Property, parse},
    verdict::Expected,
};
use std::ops::ControlFlow;

/// A timeline's run keeps its `always` and `finally` lines.
pub fn keeps_goals(case: &Case) -> Grade {
    if case.start.timeline.goals.is_empty() {
        return Grade::KEPT;
    }
    grade_run(case.answer.document.parsed(), &case.given.goals(), |parsed, run| {
        let missed = run.missed_goals.into_iter();
        missed
            .map(|missed| Reason::GoalMissed(Box::new((missed, parsed.timeline.cast.clone()))))
            .collect()
    })
}

/// A timeline's run meets its `expect` lines. What's behind an arrow is the student's own.
pub fn meets_expectations(case: &Case) -> Grade {
    grade_run(case.answer.document.parsed(), &case.given.goals(), |parsed, run| {
        let mut results = run.expectations.into_iter();
        match results.find(|result| !result.passed && matches!(result.expected, Expected::Final(_)))
        {
            Some(unmet) => Reason::Unmet(Box::new((unmet, parsed.timeline.cast.clone()))).into(),
            None => Grade::Pass(Evidence::Goals(Box::new(parsed.clone()))),
        }
    })
}

/// Each `expect … holds` is true in every order of a timeline.
pub fn holds_in_every_order(case: &Case) -> Grade {
    let properties = case.given.ruled_out();
    if properties.is_empty() {
        return Grade::KEPT;
    }
    // A missed `always` line would end the search early, and an `allow` line could hide what the exercise asks about.
    grade_search(case, "", |report| {
        let findings = || report.broken.iter().chain(&report.harm).chain(&report.possible);
        let happened = properties.into_iter().find_map(|property| {
            let finding =
                findings().find(|finding| finding.problem == Problem::Property(property))?;
            Some(Reason::AnotherOrder(property, finding.text.clone()))
        });
        if happened.is_none() && !report.complete {
            stopped(report)
        } else {
            happened.into_iter().collect()
        }
    })
}

/// A program wins its level, or meets its goals in every order or, without goals, does no harm. Nobody waits for ever.
pub fn is_safe(case: &Case) -> Grade {
    let goals = case.given.goals();
    if let Some(level) = &case.given.level {
        return grade_text(case.answer.document.parsed(), &goals, |parsed| wins(parsed, level));
    }
    grade_search(case, &goals, |report| {
        let waiting = report
            .unallowed_harm()
            .find(|harm| matches!(harm.problem, Problem::Deadlock | Problem::Starved));
        match (report.answer, waiting.cloned()) {
            (Answer::Broken, _) => Reason::Broken(Box::new(report)).into(),
            (_, Some(waiting)) => Reason::Spoilt(waiting).into(),
            (Answer::Safe, None) => Grade::Pass(Evidence::Search(Box::new(report))),
            (Answer::Stopped | Answer::NothingToBreak, None) => stopped(report),
        }
    })
}

/// No order breaks a level's promise, and the workers reach its result when they take turns.
fn wins(program: &Parsed, level: &LevelGoal) -> Grade {
    let undecided = Grade::Undecided(Limit::Level);
    let Some(game) = Game::new(program.text(), level.terms.clone()) else { return undecided };
    match game.answer(STATES_MAX) {
        Answer::Safe => {}
        Answer::Broken => return Reason::LevelBroken(level.must.clone()).into(),
        Answer::Stopped | Answer::NothingToBreak => return undecided,
    }

    let Some((in_turn, _)) = game.timeline(&game.in_turn()) else { return undecided };
    grade_run(&parse(&in_turn), &level.result, |parsed, run| {
        match run.expectations.into_iter().find(|result| !result.passed) {
            Some(unmet) => {
                Reason::LevelIdle(Box::new((unmet, parsed.timeline.cast.clone()))).into()
            }
            None => Grade::Pass(Evidence::Level(level.condition.clone(), level.must.clone())),
        }
    })
}

/// Two workers that write `-1 from read` sell one item twice, and the row still isn't negative.
pub fn hides_no_loss(case: &Case) -> Grade {
    let adds_from_read = |story: &Story| {
        story
            .steps
            .iter()
            .filter_map(Step::written)
            .any(|write| write.from_read && write.adds.is_some())
    };
    if adds_from_read(&case.start) || !adds_from_read(&case.answer) {
        return Grade::KEPT;
    }
    grade_search(case, &case.given.goals(), |report| {
        let losses = [Property::AcknowledgedWriteLost, Property::Oversold].map(Problem::Property);
        let found = report.broken.iter().chain(report.unallowed_harm());
        found.filter(|harm| losses.contains(&harm.problem)).cloned().map(Reason::Spoilt).collect()
    })
}

fn stopped(report: Report) -> Grade {
    let most = report.options.states_max;
    Grade::Undecided(if report.states < most {
        Limit::Search(Box::new(report))
    } else {
        Limit::States(most)
    })
}

/// Tries every order of the answer, with these goals.
fn grade_search(case: &Case, goals: &str, grade: impl FnOnce(Report) -> Grade) -> Grade {
    grade_text(case.answer.document.parsed(), goals, |parsed| {
        let explorer = case.given.explorer.for_exercise();
        let report = explorer.report(parsed, &mut |_| ControlFlow::Continue(()));
        report.map_or(Grade::Undecided(Limit::Events), grade)
    })
}

/// Runs a timeline with these goals. Anything might still have happened in a run that's cut short.
fn grade_run(timeline: &Parsed, goals: &str, grade: impl FnOnce(&Parsed, Run) -> Grade) -> Grade {
    grade_text(timeline, goals, |parsed| {
        let run = fencelab::run(&parsed.timeline);
        if run.cut { Grade::Undecided(Limit::Events) } else { grade(parsed, run) }
    })
}

/// Grades a text with these goals in place of its own, if they fit it.
fn grade_text(parsed: &Parsed, goals: &str, grade: impl FnOnce(&Parsed) -> Grade) -> Grade {
    let document = Document::parse(&with_goals(parsed, goals));
    let Some(error) = document.errors().next() else { return grade(document.parsed()) };
    Reason::GoalUnreadable(lines_at(document.parsed(), [error.line]), Box::new(error.clone()))
        .into()
}
