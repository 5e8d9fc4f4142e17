//! A control that an author names always appears, even if it changes little or nothing.

use crate::{
    controls::{Act, Figure, Gesture, Setting, Setup, element_setup, element_warnings},
    paint::drawing,
    story::{HandleId, one_run_comment},
    svg::{Poster, markup},
};
use fencelab::{edit::drag::HandleKind, store::Policy, time::Ms, wording::Lang};
use std::rc::Rc;

/// B's job overlaps A's or repeats it, however long either takes.
const IDLE_JOB: &str = "lock L lease 30s\n0s A acquire\n0s A work 40s task daily then release\n\
                        35s B acquire\n35s B work 40s task daily then release";
const IDLE_PAUSE: &str = "store S\n0s A write \"a\"\n1s A pause 5s drag";
const LATE: &str = "lock L\nstore S\n0s A acquire\n1s A pause 18s\n2s A write \"a\"\n11s B acquire\n13s B write \"b\"";

fn setup(text: &str, attributes: &[(&str, &str)]) -> Setup {
    let attribute = |wanted: &str| {
        let found = attributes.iter().find(|(name, _)| *name == wanted);
        found.map(|(_, value)| (*value).to_owned())
    };
    element_setup(text, &attribute, Lang::En).expect("it has no mistake")
}

fn element(text: &str, attributes: &[(&str, &str)]) -> Rc<Figure> {
    Rc::new(Figure::new(text, Rc::new(setup(text, attributes))))
}

fn poster(text: &str, attributes: &[(&str, &str)]) -> Poster {
    Poster::new(text, setup(text, attributes), Lang::En, 360)
}

fn rules(figure: &Figure) -> &[Policy] {
    &figure.switch.as_ref().expect("it has buttons").policies
}

#[test]
fn an_author_can_remove_each_control() {
    assert_eq!(element(LATE, &[("handle", "")]).handle(), None);
    assert_eq!(element(LATE, &[("accepts", "")]).switch, None);

    let without = format!("{LATE}\ndrag nothing");
    assert_eq!(element(&without, &[]).handle(), None);
    assert!(!markup(&drawing(&without, Lang::En, 360, true)).contains("fl-position"));
}

#[test]
fn no_slider_puts_a_write_before_its_acquire() {
    let text = include_str!("../../../../tests/cases/passes/write-before-acquire.tl");
    let of_write = element(text, &[("handle", "B write")]);
    assert_eq!(of_write.slider.limits.map(|(first, _)| first), Some(Ms(16_000)));

    let last_of_acquire = |text: &str| {
        let handle = Some(HandleId { kind: HandleKind::Start, line: 6 });
        let figure = Figure::new(text, Rc::new(Setup { handle, ..Setup::default() }));
        figure.slider.limits.map(|(_, last)| last)
    };
    assert_eq!(last_of_acquire(text), Some(Ms(17_000)));
    assert_eq!(last_of_acquire(&text.replace("17s", "+1s")), None);
}

#[test]
fn a_marked_time_gets_its_slider_and_a_warning() {
    let with_goal = "store S = 1\n0s A write +1\n1s A pause 5s drag\nalways S >= 0";
    let marked_job = IDLE_JOB.replacen("40s", "40s drag", 1);
    for text in [&marked_job, IDLE_PAUSE, with_goal] {
        assert!(element(text, &[]).handle().is_some(), "{text}");
        assert!(Figure::new(text, Rc::default()).handle().is_some(), "{text}");
        assert_eq!(element_warnings(text, Lang::En).len(), 1, "{text}");
    }
}

#[test]
fn a_named_slider_that_changes_nothing_asks_no_question() {
    let task = poster(IDLE_JOB, &[("handle", "B work")]).task;
    assert!(task.ends_with("The outcome stays the same."), "{task}");
}

#[test]
fn the_outcome_is_said_to_stay_the_same_only_where_it_does() {
    for text in [&IDLE_JOB.replacen("40s", "40s drag", 1), IDLE_PAUSE] {
        let idle = poster(text, &[]);
        assert!(idle.task.ends_with("The outcome stays the same."), "{}", idle.task);
        assert!(idle.svg.contains("stays the same"));
        assert!(markup(&drawing(text, Lang::Zh, 360, true)).contains("结果不变"));
    }

    let two_harms =
        format!("{}\n14s B write +1 row n\n15s B retry", LATE.replace("18s", "18s drag"));
    let stuck = "lock L lease forever\n0s A acquire\n5s A crash 1h\n20s B acquire";
    for (text, ending) in [(&*two_harms, "no better and no worse."), (stuck, "outcome change?")] {
        let changing = poster(text, &[]);
        assert!(changing.task.ends_with(ending), "{}", changing.task);
        assert!(!changing.svg.contains("stays the same"));
    }
}

#[test]
fn a_hidden_outcome_is_not_said_to_stay_the_same() {
    let setup = Rc::new(Setup { hides_outcome: true, ..Setup::default() });
    assert!(!Figure::new(IDLE_PAUSE, setup).task(Lang::En).text().contains("same"));
}

#[test]
fn named_buttons_always_appear() {
    let one_run = format!("{}\n{LATE}", one_run_comment(Lang::En));
    for (text, accepts) in [(LATE, "token > seen"), (&one_run, "any, token > seen")] {
        assert_eq!(rules(&element(text, &[("accepts", accepts)])), [Policy::Any, Policy::Greater]);
    }

    let unused_store = "lock L\nstore S\nA acquire";
    assert_eq!(rules(&element(unused_store, &[("store", "S")])).len(), 2);
}

#[test]
fn named_buttons_stand_beside_a_solution_and_lead_back_from_it() {
    let fixed = LATE.replace("A write", "A check then write");
    let attributes = [
        ("handle", "A pause"),
        ("accepts", "any, token > seen"),
        ("fix", "check first"),
        ("fixed", &fixed),
    ];
    let labels = poster(LATE, &attributes).rules;
    assert!(labels[0].starts_with("as it was"));
    assert_eq!(labels[1..], ["reject older tokens", "check first"]);

    let solved = element(LATE, &attributes).reduce(Act::Switch(Setting::Fixed(true)));
    assert_eq!(solved.text(), fixed);

    let fence = Setting::Checks(Policy::Greater);
    let fenced = solved.reduce(Act::Grip(Gesture::Set(Ms(15_000)))).reduce(Act::Switch(fence));
    assert_eq!(fenced.setting(), Some(fence));
    assert_eq!(fenced.story.run.outcome.as_text(), "late-refused");
    assert!(fenced.text().contains("pause 15s"), "{}", fenced.text());
}

#[test]
fn a_solution_has_the_slider_that_its_text_marks() {
    let text = LATE.replace("18s", "18s drag");
    let fixed = text.replace("A write", "A check then write");
    let figure = element(&text, &[("fix", "check first"), ("fixed", &fixed)]);
    assert!(figure.reduce(Act::Switch(Setting::Fixed(true))).handle().is_some());
}

#[test]
fn a_solution_does_not_take_the_number_of_another_slider() {
    let fixed = LATE.replace("lock L", "lock L  lease 30s drag");
    let figure = element(LATE, &[("fix", "a longer lease"), ("fixed", &fixed)]);
    assert_eq!(figure.reduce(Act::Switch(Setting::Fixed(true))).text(), fixed);
}
