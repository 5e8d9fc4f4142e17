//! Tests of a figure's state: what can be dragged and switched, and what that changes.

use super::{
    grip::Gesture,
    plan::{Fix, NOTHING, Setting, Setup},
    play::frame,
    state::{Act, Figure},
};
use crate::draw::picture::HandleId;
use fencelab::{edit::drag::HandleKind, store::Policy, time::Ms};
use std::rc::Rc;
use yew::Reducible;

const FIRST: &str = "lock L  lease 10s  tokens from 41\nstore S  accepts any\n\n0s   A acquire\n1s   A pause 7s\n\
                     2s   A write \"A\"\n11s  B acquire\n12s  B write \"B\"\n";

const UNCHECKED: Setting = Setting::Checks(Policy::Any);
const CHECKS: Setting = Setting::Checks(Policy::GreaterOrEqual);

fn figure(text: &str) -> Rc<Figure> {
    Rc::new(Figure::new(text, Rc::default()))
}

fn after(figure: Rc<Figure>, acts: &[Act]) -> Rc<Figure> {
    acts.iter().fold(figure, |figure, act| figure.reduce(*act))
}

fn outcome(figure: &Figure) -> &'static str {
    figure.picture.run.outcome.as_text()
}

#[test]
fn the_handle_is_the_first_pause_that_matters() {
    let text = FIRST.replace("0s   A acquire", "0s   C pause 1s\n0s   A acquire");
    let found = figure(&text);
    let handle = found.handle().expect("there is one");
    assert_eq!((handle.kind, handle.line), (HandleKind::PauseEnd, 5));
}

#[test]
fn an_author_can_choose_that_nothing_is_dragged() {
    let setup = Setup { handle: Some(NOTHING), ..Setup::default() };
    assert_eq!(Figure::new(FIRST, Rc::new(setup)).handle(), None);
}

#[test]
fn dragging_changes_the_outcome_and_never_the_axis() {
    let start = figure(FIRST);
    let end = start.end;
    assert_eq!(outcome(&start), "in-order");
    let at = i64::from(start.handle().expect("there is one").at.0);
    let late = after(start, &[Act::Grip(Gesture::Grab(at)), Act::Grip(Gesture::Pull(14_020))]);
    assert_eq!((outcome(&late), late.end), ("overwritten", end));
    assert!(late.text().contains("pause 13s"), "{}", late.text());
    let far = after(late, &[Act::Grip(Gesture::Pull(999_999)), Act::Grip(Gesture::Drop)]);
    assert!(
        far.picture.run.messages.iter().all(|it| it.until < end),
        "what happens is on the axis"
    );
    assert_eq!(after(far, &[Act::Reset]).text(), FIRST);
}

#[test]
fn the_switch_shows_what_happened_without_it() {
    let start = figure(FIRST);
    let switch = start.switch.clone().expect("there is one");
    assert_eq!(switch.policies, [Policy::Any, Policy::GreaterOrEqual]);
    let on = after(start, &[Act::Grip(Gesture::Set(Ms(13_000))), Act::Switch(CHECKS)]);
    let before =
        |figure: &Figure| figure.before.clone().map(|(setting, it)| (setting, it.as_text()));
    assert_eq!((outcome(&on), before(&on)), ("late-refused", Some((UNCHECKED, "overwritten"))));
    let back = after(on, &[Act::Grip(Gesture::Set(Ms(2_000)))]);
    assert_eq!((outcome(&back), before(&back)), ("in-order", Some((UNCHECKED, "in-order"))));
}

/// The problem is that A writes late. The solution is another text, whose handle is on another line.
#[test]
fn the_switch_can_show_a_solution_with_the_readers_number() {
    let text = format!("# So it works.\n{}", FIRST.replace("accepts any", "accepts token > seen"));
    let id = |line| Some(HandleId { kind: HandleKind::PauseEnd, line });
    let fix = Some(Fix { label: "check".to_owned(), text, handle: id(5) });
    let setup = Rc::new(Setup { handle: id(4), fix, ..Setup::default() });
    let start = Rc::new(Figure::new(FIRST, setup.clone()));
    let late = after(start, &[Act::Grip(Gesture::Set(Ms(13_000)))]);
    assert_eq!((outcome(&late), late.setting()), ("overwritten", Some(Setting::Fixed(false))));
    let solved = after(late.clone(), &[Act::Switch(Setting::Fixed(true))]);
    assert_eq!(outcome(&solved), "late-refused");
    assert!(solved.text().contains("pause 13s"), "{}", solved.text());
    assert_eq!(solved.before.clone().map(|(_, it)| it.as_text()), Some("overwritten"));
    let left = Figure::new(FIRST, setup).left_at(Some(solved.text()));
    assert_eq!(left.setting(), Some(Setting::Fixed(true)), "it's found in the text");
    let early = after(solved, &[Act::Grip(Gesture::Set(Ms(2_000)))]);
    assert_eq!(early.before.clone().map(|(_, it)| it.as_text()), Some("in-order"));
    let back =
        after(early, &[Act::Switch(Setting::Fixed(false)), Act::Grip(Gesture::Set(Ms(13_000)))]);
    assert_eq!(back.text(), late.text());
}

#[test]
fn a_store_whose_check_changes_nothing_has_no_switch() {
    assert_eq!(
        figure("lock L\nstore S  accepts any\n\n0s  A acquire\n1s  A write \"a\"\n").switch,
        None
    );
    let chosen = Setup { accepts: Some(Vec::new()), ..Setup::default() };
    assert_eq!(Figure::new(FIRST, Rc::new(chosen)).switch, None, "nor one whose author wants none");
}

#[test]
fn its_names_are_used_in_sentences_and_not_in_the_text() {
    let names = vec![("S".to_owned(), "the database".to_owned())];
    let figure = Figure::new(FIRST, Rc::new(Setup { names, ..Setup::default() }));
    assert_eq!(figure.picture.cast().stores, ["the database"]);
    assert_eq!(figure.text(), FIRST);
}

#[test]
fn playing_stops_at_each_answer_and_ends() {
    let figure = figure(FIRST);
    let run = &figure.picture.run;
    let frames: Vec<_> = (0..400).map_while(|n| frame(run, figure.end, n * 33, false)).collect();
    assert!(frames.len() > 100 && frames.len() < 400, "{}", frames.len());
    assert!(
        frames.windows(2).all(|pair| pair[0].now <= pair[1].now && pair[0].seen <= pair[1].seen)
    );
    for answered in [Ms(8_000), Ms(12_000)] {
        let looked = frames.iter().filter(|it| it.now == answered && it.seen == Some(answered));
        assert!(looked.count() > 30, "there is time to look at {answered}");
    }
    let steps: Vec<Ms> =
        (0..3).filter_map(|n| frame(run, figure.end, n * 1_100, true)).map(|it| it.now).collect();
    assert_eq!(steps, [Ms(8_000), Ms(12_000)]);
}

#[test]
fn steps_visit_each_moment_and_playing_goes_on_from_there() {
    let now = |figure: &Figure| figure.playing.map(|it| it.frame.now.0);
    let stepped = |count| after(figure(FIRST), &vec![Act::Step; count]);
    let moments: Vec<u32> = (1..20).map_while(|count| now(&stepped(count))).collect();
    assert_eq!(moments, [0, 1_000, 8_000, 10_000, 11_000, 12_000, 21_000]);
    let on = after(stepped(4), &[Act::Play(0, false)]);
    assert!(now(&on).is_some_and(|now| (10_000..10_500).contains(&now)), "{:?}", on.playing);
    assert_eq!(after(on.clone(), &[Act::Pause, Act::Play(0, false)]).playing, on.playing);
}
