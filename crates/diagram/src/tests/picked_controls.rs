//! The slider and the buttons that a figure gets when its author names none.

use crate::{
    controls::{Act, Figure, Gesture, Setup, element_setup, pick_slider, planned},
    paint::drawing,
    story::Story,
    svg::markup,
};
use fencelab::{
    Headline,
    edit::{
        drag::{Handle, HandleKind},
        track::Track,
    },
    run::without_expectations,
    store::Policy,
    time::Ms,
    timeline::parse_as_typed,
    wording::Lang,
};
use proptest::{collection::vec, prelude::*, sample::select, test_runner::RngSeed};
use std::rc::Rc;

const LATE: &str = "lock L lease 10s\nstore S\n0s A acquire\n1s A pause 15s\n11s B acquire\n\
                    13s B write \"b\"\n16s A write \"a\"";

fn figure(text: &str) -> Rc<Figure> {
    Rc::new(Figure::new(text, Rc::default()))
}

/// The kind of the slider's time, and its line.
fn picked(text: &str) -> Option<(HandleKind, u32)> {
    let story = Story::with_names(text, &[]);
    assert!(story.parsed.is_readable(), "{text}");
    pick_slider(&story).handle().map(|id| (id.kind, id.line))
}

/// Whether a reader sees another outcome at some position of the figure's slider.
fn reader_can_change_outcome(text: &str) -> bool {
    let start = figure(text);
    let Some(handle) = start.handle() else { return false };
    let (least, most) = start.limits(handle);
    let steps = (least.0..=most.0).step_by(start.step() as usize);
    steps.chain([most.0]).any(|value| {
        let dragged = start.clone().reduce(Act::Grip(Gesture::Set(Ms(value))));
        dragged.story.run.outcome.as_text() != start.story.run.outcome.as_text()
    })
}

/// Tries 50 positions of each time, without the search that the rule uses.
fn time_that_matters(story: &Story) -> Option<&Handle> {
    story.handles.iter().find(|handle| {
        let track = Track::of(&story.parsed, &story.run, handle);
        let (earliest, latest) = story.backup_limits(handle).unwrap_or((Ms::ZERO, Ms::MAX));
        let first = track.first.max(earliest).minus(handle.anchor);
        let last = track.last.min(latest).minus(handle.anchor);
        (0..=50).any(|step| {
            let value = first.plus(Ms(last.minus(first).0 / 50 * step));
            let edit = track.followers.edit(&story.parsed, handle, value);
            let parsed = parse_as_typed(&edit.apply(story.parsed.text()));
            let headline = Headline::of(&parsed, &without_expectations(&parsed.timeline));
            headline.as_text() != story.run.outcome.as_text()
        })
    })
}

#[test]
fn a_marked_time_comes_before_the_one_with_the_most_outcomes() {
    assert_eq!(picked(LATE), Some((HandleKind::PauseEnd, 3)));
    assert_eq!(picked(&LATE.replace("13s", "13s drag")), Some((HandleKind::Start, 5)));
    assert_eq!(picked(&LATE.replace("10s", "10s drag")), Some((HandleKind::LeaseEnd, 0)));
}

#[test]
fn a_lesson_an_element_and_a_drawing_get_the_same_controls() {
    let race = "store S = 9\nA read\nB read\nA write -1 from read\nB write -1 from read";
    let with_goal = "store S = 1\nalways S >= 0\n1s A write +1 delay 1s\n3s B write -2";
    for text in [LATE, race, with_goal] {
        let in_element = element_setup(text, &|_| None, Lang::En).expect("it has no mistake");
        let in_lesson = planned(text, Setup::default());
        assert_eq!(
            Setup { is_standalone: false, uses_captions: false, ..in_element },
            in_lesson,
            "{text}"
        );

        let on_page = Figure::new(text, Rc::new(in_lesson));
        assert_eq!(on_page.slider.limits, figure(text).slider.limits, "{text}");
        assert_eq!(on_page.end, figure(text).end, "{text}");
        assert!(markup(&drawing(text, Lang::En, 360, true)).contains("fl-position"), "{text}");
    }
}

#[test]
fn each_kind_of_time_can_get_the_slider() {
    use HandleKind::{Delay, JobEnd, LeaseEnd, PauseEnd, Start};
    let stories = [
        ("store S = 1\nalways S >= 0\n1s A write +1 delay 1s\n3s B write -2", Delay, 2),
        ("lock L\nstore S\n0s A acquire\n1s A work 5s\n6s A write \"a\"", JobEnd, 3),
        ("lock L\nstore S\n0s A acquire\n1s A pause 5s\n6s A write \"a\"", PauseEnd, 3),
        ("lock L\nstore S\n0s A acquire\n2s L revoke\n3s A check then write \"a\"", Start, 3),
        (
            "lock L lease 10s\n0s A acquire\n1s A work 14s task t\n11s B acquire\n11s B work 5s task t while held",
            LeaseEnd,
            0,
        ),
        (
            "lock L lease forever\n0s A acquire\n1s A work 9s task t then release\n5s B acquire\n5s B work 9s task t while held",
            JobEnd,
            2,
        ),
        ("store S = 9\nA read\nB read\nA write -1 from read\nB write -1 from read", Start, 3),
    ];
    for (text, kind, line) in stories {
        assert_eq!(picked(text), Some((kind, line)), "{text}");
        assert!(reader_can_change_outcome(text), "{text}");
    }
}

#[test]
fn the_axis_grows_until_the_slider_changes_the_outcome() {
    assert!(reader_can_change_outcome("lock L\nstore S\n0s A acquire\n1s A write \"a\""));
}

#[test]
fn a_band_that_a_drag_would_skip_does_not_count() {
    let text = include_str!("../../../../tests/timelines/questions/08-pooler.problem.tl");
    assert_ne!(picked(text).map(|(kind, _)| kind), Some(HandleKind::LeaseEnd));
}

#[test]
fn a_story_with_a_long_run_gets_a_slider() {
    let text = "lock L lease 30s\nstore S\n0s A acquire\n0s A work 2h renewing every 10s\n\
                100m A pause 20s\n2h A write \"a\"";
    assert!(Story::with_names(text, &[]).is_long());
    assert_eq!(picked(text), Some((HandleKind::PauseEnd, 4)));
}

#[test]
fn a_story_that_no_time_changes_gets_no_slider() {
    let text = "store S\n1s A write \"a\"\n2s A pause 5s";
    assert_eq!(picked(text), None);
    assert!(!markup(&drawing(text, Lang::En, 360, true)).contains("fl-position"));
}

#[test]
fn a_time_that_explains_nothing_gives_way_to_a_cause() {
    let clock_jump = "lock L lease 10s\n0s A acquire\n1s A work 14s task t\n8s L clock +1s\n\
                      11s B acquire\n11s B work 5s task t while held";
    assert_ne!(picked(clock_jump), Some((HandleKind::LeaseEnd, 0)));

    let cached = "lock L\nstore S\n0s A acquire\n1s A write \"a\"\n2s A pause 19s\n19s B acquire\n\
                  20s B write \"b\"\n21s A read from cache";
    assert_eq!(picked(cached), Some((HandleKind::PauseEnd, 4)));
}

#[test]
fn a_crash_that_leaves_the_lock_stuck_is_harmless_at_no_time() {
    let stuck = "lock L lease forever\nstore S\n0s A acquire\n9s A write \"a\"\n55s A crash\n\
                 21m B acquire\n22m C acquire";
    assert_ne!(picked(stuck), Some((HandleKind::Start, 4)));
}

#[test]
fn buttons_appear_only_if_they_change_the_outcome() {
    let rules = |text| figure(text).switch.clone().map(|switch| switch.policies);
    assert_eq!(rules(LATE), Some(vec![Policy::Any, Policy::GreaterOrEqual]));

    let in_turns = "drag nothing\nlock L\nstore S accepts token >= seen\nA acquire\nA write \"a\"\n\
                    A release\nB acquire\nB write \"b\"";
    assert_eq!(rules(in_turns), None);
}

const STEPS: &[&str] = &[
    "A acquire",
    "B acquire",
    "A release",
    "A pause 12s",
    "A crash",
    "A write +1",
    "A write +1 delay 3s",
    "B check then write -1",
    "A work 6s task t",
    "B work 6s task t while held",
    "B read",
    "L revoke",
];

const ENDINGS: &[&str] = &["", "always S >= 0", "finally S = 1"];

proptest! {
    #![proptest_config(ProptestConfig { cases: 48, rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_story_has_a_slider_exactly_if_a_time_changes_its_outcome(
        mut steps in vec((0..20u32, select(STEPS)), 1..6),
        goal in select(ENDINGS),
    ) {
        steps.sort_unstable();
        let mut text = format!("lock L lease 10s\nstore S = 0\n{goal}\n");
        text.extend(steps.iter().map(|(at, step)| format!("{at}s {step}\n")));

        let story = Story::with_names(&text, &[]);
        if pick_slider(&story).handle().is_some() {
            prop_assert!(reader_can_change_outcome(&text), "the slider changes nothing in\n{}", text);
        } else {
            prop_assert_eq!(time_that_matters(&story), None, "no slider in\n{}", text);
        }
    }
}

#[test]
fn a_lease_gets_the_slider_if_a_denied_client_would_skip_its_job() {
    let text = "lock L lease 30s\n0s A acquire\n0s A work 40s task daily\n\
                35s B acquire\n35s B work 40s task daily";
    assert_eq!(picked(text), Some((HandleKind::LeaseEnd, 0)));
    assert!(reader_can_change_outcome(text));
}
