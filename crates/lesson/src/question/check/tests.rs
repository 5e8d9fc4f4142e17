//! Tests each problem that a quiz can have, and its fix.

use super::*;
use crate::question::{ChangeKind, Choice, Key, Step};

const STALE: &str = include_str!("../../../../../tests/timelines/ok/seed.tl");
const HEADER: &str = "lock L\nstore S accepts any\n";

fn choice(id: &str, expects: &str, refute: Option<&str>) -> ChooseOption {
    let text = Words::alike("an answer");
    let choice =
        Choice { id: id.to_owned(), text, feedback: Words::alike("why"), ..Choice::default() };
    ChooseOption { refute: refute.map(str::to_owned), ..ChooseOption::new(choice, key(expects)) }
}

fn key(expects: &str) -> Key {
    Key::Expects(expects.to_owned())
}

fn item(kind: Kind) -> Question {
    let stem = Words::alike("What becomes of A's write?");
    Question { stem, explain: Words::alike("because"), ..Question::new("late", kind) }
}

fn choose(kind: ChooseKind, options: Vec<ChooseOption>) -> Question {
    let timeline = (kind != ChooseKind::Schedule).then(|| STALE.to_owned());
    item(Kind::Choose(Choose { kind, timeline, options, ..Choose::default() }))
}

fn found(item: Question) -> Vec<ProblemCode> {
    let quiz = Quiz { id: "check".to_owned(), items: vec![item] };
    check(&quiz, &Lang::ALL).into_iter().map(|problem| problem.code).collect()
}

fn choices() -> Vec<ChooseOption> {
    vec![
        choice("refused", "expect A rejected stale", None),
        choice("accepted", "expect A accepted", Some(STALE)),
    ]
}

fn spoilt(spoil: impl FnOnce(&mut Vec<ChooseOption>)) -> Vec<ProblemCode> {
    let mut choices = choices();
    spoil(&mut choices);
    found(choose(ChooseKind::Answer, choices))
}

fn change() -> Change {
    Change {
        timeline: STALE.to_owned(),
        goal: "expect acknowledged-write-lost violated".to_owned(),
        keep: vec!["A pause".to_owned()],
        solution: STALE.replace("token > seen", "any"),
        smallest: Words::alike("one word"),
        ..Change::default()
    }
}

fn spoilt_change(spoil: impl FnOnce(&mut Change)) -> Vec<ProblemCode> {
    let mut change = change();
    spoil(&mut change);
    found(item(Kind::Change(change)))
}

fn order(steps: &[&str]) -> Order {
    let step = |line: &&str| Step {
        id: (*line).to_owned(),
        line: (*line).to_owned(),
        text: Words::alike("a step"),
    };
    Order {
        timeline: HEADER.to_owned(),
        goal: "expect S = \"y\"".to_owned(),
        steps: steps.iter().map(step).collect(),
        ..Order::default()
    }
}

fn spoilt_order(steps: &[&str]) -> Vec<ProblemCode> {
    found(item(Kind::Order(order(steps))))
}

#[test]
fn sound_questions_have_no_problems() {
    assert_eq!(spoilt(|_| ()), []);
    assert_eq!(spoilt_change(|_| ()), []);
    assert_eq!(spoilt_order(&["B write \"y\"", "A write \"x\"", "A acquire"]), []);
}

#[test]
fn a_question_whose_options_are_all_right_is_unproved() {
    let confirmed = Key::Confirmed { expects: "expect A rejected".to_owned(), is_right: true };
    for (kind, key) in [(ChooseKind::Marked, Key::Marked(true)), (ChooseKind::Answer, confirmed)] {
        let all_right =
            choices().into_iter().map(|option| ChooseOption { key: key.clone(), ..option });
        assert_eq!(found(choose(kind, all_right.collect())), [ProblemCode::AllRight]);
    }
    assert!(ProblemCode::AllRight.is_unproved());
}

#[test]
fn each_problem_of_a_choice_is_found() {
    use ProblemCode as P;
    let claims = |choices: &mut Vec<ChooseOption>, claim: &str| {
        choices.iter_mut().for_each(|choice| choice.key = key(claim));
    };
    assert_eq!(spoilt(|all| all[0].choice.feedback.zh.clear()), [P::MissingWords]);
    assert_eq!(spoilt(|all| all[1].choice.id = "refused".to_owned()), [P::SameId]);
    assert_eq!(spoilt(|all| all[1].key = key("expect A explodes")), [P::Unreadable]);
    assert_eq!(spoilt(|all| all[1].key = key("# nothing")), [P::Unreadable]);
    assert_eq!(spoilt(|all| claims(all, "expect A rejected")), [P::SeveralRightAnswers]);
    assert!(spoilt(|all| claims(all, "expect A accepted")).contains(&P::NoRightAnswer));
    assert_eq!(spoilt(|all| all[1].refute = None), [P::NoRefutation]);
    let without_check = STALE.replace("token > seen", "any");
    assert_eq!(spoilt(|all| all[1].refute = Some(without_check)), [P::RefutesNothing]);
    assert_eq!(
        spoilt(|all| all[0].choice.text = Words::alike(&"long".repeat(9))),
        [P::LengthsDiffer; 2]
    );
    let many = |all: &mut Vec<ChooseOption>| {
        all.extend(["b", "c", "d"].map(|id| choice(id, "expect A accepted", Some(STALE))));
    };
    assert_eq!(spoilt(many), [P::TooManyWrongAnswers]);
    assert_eq!(spoilt(|all| all.truncate(1)), [P::OneAnswer]);
    assert_eq!(
        spoilt(|all| all[1].choice.text = Words::alike("all of the above")),
        [P::AboutTheOthers]
    );
    assert_eq!(
        spoilt(|all| all[1].choice.text.zh = "以上都是这样的".to_owned()),
        [P::AboutTheOthers]
    );
}

#[test]
fn a_question_asks_for_what_is_so() {
    let asked = |stem: Words| found(Question { stem, ..choose(ChooseKind::Answer, choices()) });
    let zh = "结果如何？".to_owned();
    let en = "A is not told. What becomes of its write?".to_owned();
    assert_eq!(asked(Words { zh: zh.clone(), en: en.clone() }), []);
    let not = "A wakes up. Which of these does not happen?".to_owned();
    assert_eq!(asked(Words { zh, en: not }), [ProblemCode::AsksForNot]);
    assert_eq!(asked(Words { zh: "下面哪个不会发生？".to_owned(), en }), [ProblemCode::AsksForNot]);
}

#[test]
fn a_timeline_of_its_own_is_what_a_choice_is_judged_by() {
    let goal = "expect acknowledged-write-lost violated";
    let with = |id, policy: &str| ChooseOption {
        timeline: Some(STALE.replace("token > seen", policy)),
        refute: Some(STALE.replace("token > seen", policy)),
        ..choice(id, goal, None)
    };
    let both = |policies: [&str; 2]| {
        let choices = vec![with("first", policies[0]), with("second", policies[1])];
        found(choose(ChooseKind::Schedule, choices))
    };
    assert_eq!(both(["any", "token > seen"]), []);
    assert_eq!(both(["any", "any"]), [ProblemCode::SeveralRightAnswers]);
}

#[test]
fn a_prediction_needs_no_refutation_and_no_feedback() {
    let mut choices = choices();
    for choice in &mut choices {
        choice.refute = None;
        choice.choice.feedback = Words::default();
    }
    let mut item = choose(ChooseKind::Predict, choices);
    item.explain = Words::default();
    assert_eq!(found(item.clone()), []);
    item.explain = Words::only(Lang::En, "because");
    assert_eq!(found(item), []);
}

#[test]
fn each_problem_of_a_change_is_found() {
    use ProblemCode as P;
    assert_eq!(spoilt_change(|change| change.smallest.en.clear()), [P::MissingWords]);
    assert_eq!(
        spoilt_change(|change| change.goal = "expect A rejected".to_owned()),
        [P::ThereAlready, P::NoSolution]
    );
    assert_eq!(spoilt_change(|change| change.goal = "expect A flies".to_owned()), [P::Unreadable]);
    assert_eq!(spoilt_change(|change| change.solution = STALE.to_owned()), [P::NoSolution]);
    assert_eq!(spoilt_change(|change| change.keep = vec!["store S".to_owned()]), [P::NoSolution]);
    assert_eq!(spoilt_change(|change| change.keep = vec!["C pause".to_owned()]), [P::KeepsNothing]);
}

#[test]
fn a_solution_prevents_it_in_every_order() {
    let broken = [
        "lock L  lease 10s  tokens from 41",
        "store S  accepts any",
        "A acquire",
        "A pause 30s",
        "13s  B acquire",
        "14s  B write \"B\"",
        "31s  A write \"A\"",
    ]
    .join("\n");
    let found = |solution, holds| {
        let goal = format!("expect acknowledged-write-lost{holds}");
        let change = Change { goal, keep: Vec::new(), solution, ..change() };
        found(item(Kind::Change(Change {
            kind: ChangeKind::Fix,
            timeline: broken.clone(),
            ..change
        })))
    };
    // A is in time here, but it could be paused for longer.
    let in_time = broken.replace("31s  A write", "12s  A write").replace("30s", "11s");
    for holds in [" holds", " Holds", "\u{3000}ｈｏｌｄｓ", "\tholds"] {
        assert_eq!(found(in_time.clone(), holds), [ProblemCode::InOneOrderOnly], "{holds}");
    }
    assert_eq!(found(broken.replace("accepts any", "accepts token > seen"), " holds"), []);
}

#[test]
fn each_problem_of_an_order_is_found() {
    use ProblemCode as P;
    assert_eq!(spoilt_order(&["A write \"x\"", "B write \"y\"", "A acquire"]), [P::ThereAlready]);
    assert_eq!(spoilt_order(&["A write \"x\"", "A acquire", "A release"]), [P::NoSolution]);
    assert_eq!(spoilt_order(&["A write \"x\"", "B write \"y\""]), [P::StepCount]);
    assert_eq!(
        spoilt_order(&["A write \"x\"", "A write \"x\"", "B write \"y\""]),
        [P::SameId, P::ThereAlready]
    );
    assert_eq!(spoilt_order(&["A fly", "B write \"y\"", "A acquire"]), [P::Unreadable]);
}

#[test]
fn a_claim_says_nothing_about_the_timeline_s_own_expectations() {
    let wrong = STALE.replace("token=42", "token=43");
    assert_eq!(holds(&wrong, "expect A rejected"), Ok(true));
}
