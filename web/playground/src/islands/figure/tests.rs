//! Tests the state of a figure, without a browser.

use super::state::{Action, State};
use crate::figures::FigureProps;
use fencelab::{time::Ms, wording::Lang};
use fencelab_diagram::controls::{Act, Gesture, Setup, element_setup, steps};
use std::rc::Rc;
use yew::Reducible;

const NARRATED: &str = "lock L\nstore S\n0s A acquire  caption \"one\"\n1s A pause 15s drag\n\
    2s A write \"a\"  caption \"three\"\n11s B acquire\n13s B write \"b\"  caption \"two\"";

fn props(text: &str) -> FigureProps {
    let setup = element_setup(text, &|_| None, Lang::En).expect("it has no mistake");
    FigureProps::new("", "", text, setup, Lang::En)
}

fn after(actions: impl IntoIterator<Item = Action>) -> Rc<State> {
    actions.into_iter().fold(Rc::new(State::new(&props(NARRATED))), State::reduce)
}

fn step(state: &State) -> Option<usize> {
    steps::shown_number(&state.figure)
}

fn drag() -> Action {
    Action::Control(Act::Grip(Gesture::Set(Ms(3_000))))
}

#[test]
fn a_narrated_figure_starts_empty_unless_it_is_static_or_printed() {
    assert_eq!(step(&after([])), Some(0));
    assert_eq!(step(&after([Action::Print])), None);
    assert_eq!(step(&after([Action::Print, Action::Printed])), Some(0));
    assert_eq!(step(&after([Action::ShowStep(Some(2)), Action::Print])), Some(2));
    assert_eq!(step(&State::new(&FigureProps { still: true, ..props(NARRATED) })), None);
}

#[test]
fn the_picture_of_a_quiz_has_no_captions() {
    let state = State::new(&FigureProps::new("", "", NARRATED, Setup::default(), Lang::En));
    assert!(state.figure.setup.step_texts.is_empty() && state.figure.playing.is_none());
}

#[test]
fn a_page_sets_the_step_and_that_undoes_a_drag() {
    assert_eq!(step(&after([drag()])), None);
    for (asked, shown) in [(Some(0), Some(0)), (Some(2), Some(2)), (Some(9), Some(3))] {
        let state = after([drag(), Action::ShowStep(asked)]);
        assert_eq!((step(&state), state.text()), (shown, NARRATED));
    }
    assert_eq!(step(&after([Action::ShowStep(None)])), None);
}

#[test]
fn a_text_with_an_error_keeps_the_picture_and_survives_a_drag() {
    let broken = NARRATED.replace("B acquire", "B aquire");
    let state = after([Action::Type(broken.clone())]);
    assert_eq!((state.text(), state.figure.text()), (&*broken, NARRATED));
    assert_eq!(state.reduce(drag()).text(), broken);
}

#[test]
fn an_edited_story_has_its_own_steps_until_reset() {
    let edited = NARRATED.replace("B acquire", "B acquire  caption \"new\"");
    let state = after([Action::Type(edited.clone()), drag(), Action::ShowStep(Some(2))]);
    assert_eq!((state.text(), step(&state)), (&*edited, Some(2)));
    assert_eq!(state.figure.setup.step_texts, ["one", "new", "two", "three"]);

    let state = state.reduce(Action::Type("?".to_owned())).reduce(Action::Control(Act::Reset));
    assert_eq!((state.text(), step(&state)), (NARRATED, Some(0)));
}

#[test]
fn typing_the_first_text_again_brings_back_the_figure_of_the_page() {
    let state = after([Action::Type(String::new()), Action::Type(NARRATED.to_owned())]);
    assert!(!state.figure.is_changed());
}

#[test]
fn a_hidden_outcome_hides_the_captions_also_after_an_edit_and_a_reset() {
    let hidden = after([Action::HideOutcome(true), Action::Type(NARRATED.replace("13s", "14s"))]);
    for state in [hidden.clone(), hidden.clone().reduce(Action::Control(Act::Reset))] {
        assert!(state.figure.setup.hides_outcome && !steps::is_narrated(&state.figure));
    }
    let shown = hidden.reduce(Action::HideOutcome(false));
    assert!(steps::is_narrated(&shown.figure) && shown.text().contains("14s"));
}

#[test]
fn an_action_that_changes_nothing_renders_nothing() {
    let state = after([]);
    for action in [Action::Control(Act::Tick(33, false)), Action::HideOutcome(false)] {
        assert!(Rc::ptr_eq(&state, &state.clone().reduce(action)));
    }
}
