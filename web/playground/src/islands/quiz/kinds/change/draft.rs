//! Keeps the text of an exercise, if its host has a place for that.

use super::state::{Act, ExerciseState};
use crate::islands::quiz::kinds::{host::Draft, props::QuestionProps};
use fencelab_lesson::{
    question::{Answer, Change},
    record::KeptText,
};
use std::rc::Rc;
use yew::prelude::*;

/// The exercise as the reader left it.
pub struct DraftState {
    pub state: UseReducerHandle<ExerciseState>,
    /// What the page's scripts call its text.
    pub key: Option<String>,
    pub is_saved: bool,
}

struct LastSave {
    text: String,
    has_worked: bool,
}

/// A host without drafts may still know the text that solved the exercise.
fn answered(props: &QuestionProps) -> KeptText {
    match props.quiz.host.stored_answer(props.question()) {
        Some(Answer::Changed(text)) => KeptText { text: Some(text), replaced: None },
        _ => KeptText::default(),
    }
}

#[hook]
pub fn use_draft(props: &QuestionProps, change: &Rc<Change<String>>) -> DraftState {
    let place = use_memo((), |()| props.quiz.host.draft(props.question()));
    let draft = place.as_deref();
    let state = use_reducer(|| {
        ExerciseState::new(change.clone(), draft.map_or_else(|| answered(props), Draft::load))
    });
    let last = use_mut_ref(|| LastSave { text: state.text().to_owned(), has_worked: true });

    let from_other_tab = {
        let dispatcher = state.dispatcher();
        let last = last.clone();
        let change = change.clone();
        Callback::from(move |text: Option<String>| {
            let text = text.unwrap_or_else(|| change.timeline.clone());
            last.replace(LastSave { text: text.clone(), has_worked: true });
            dispatcher.dispatch(Act::Type(text));
        })
    };
    let followed = place.clone();
    use_effect_with((), move |()| {
        let listener = followed.as_deref().and_then(|draft| draft.follow(from_other_tab));
        move || drop(listener)
    });

    let mut last = last.borrow_mut();
    // A drag is saved when it ends.
    if let Some(draft) = draft.filter(|_| state.grab.is_none() && last.text != state.text()) {
        let text = state.text().to_owned();
        let kept = KeptText {
            text: state.is_changed().then(|| text.clone()),
            replaced: state.replaced.clone(),
        };
        *last = LastSave { has_worked: draft.save(&kept, &text), text };
    }
    DraftState { state, key: draft.map(|draft| draft.key()), is_saved: last.has_worked }
}
