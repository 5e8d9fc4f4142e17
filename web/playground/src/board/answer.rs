//! The machines in a quiz. The exercise around them has the goals, the text and the grade.

use super::{
    machines,
    state::{Action, State},
    step_buttons,
};
use crate::{figures::FigureProps, ui::translatable::translatable};
use fencelab::wording::Lang;
use fencelab_diagram::controls::Setup;
use fencelab_lesson::question::Change;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct AnswerBoardProps {
    pub lang: Lang,
    /// Unique in the page.
    pub id: String,
    pub is_still: bool,
    pub change: Rc<Change<String>>,
    /// The reader's answer so far.
    pub text: String,
    /// Gets the text after each tap.
    pub on_text: Callback<String>,
}

#[component]
pub fn AnswerBoard(props: &AnswerBoardProps) -> Html {
    let change = &props.change;
    let setup = Setup { has_machines: true, names: change.names.clone(), ..Setup::default() };
    let figure = FigureProps {
        still: props.is_still,
        ..FigureProps::new(&props.id, "answer", &change.timeline, setup, props.lang)
    };
    let state = use_reducer(|| State::new(&figure).with_values_of(&change.solution));
    let dispatcher = state.dispatcher();
    let dispatch = use_callback((), move |action, ()| dispatcher.dispatch(action));

    // The last text that the board and the exercise agreed on tells which of them has changed since.
    let agreed = use_mut_ref(|| change.timeline.clone());
    let on_text = props.on_text.clone();
    let to_board = dispatch.clone();
    use_effect_with((state.text().to_owned(), props.text.clone()), move |(own, given)| {
        if own == given {
            agreed.replace(own.clone());
        } else if *given == *agreed.borrow() {
            on_text.emit(own.clone());
        } else {
            to_board.emit(Action::Type(given.clone()));
        }
    });

    translatable(html! {
        <div class="fl-fig fl-by-hand">
            { machines(&figure, &state, &dispatch, false) }
            <div class="fl-foot">{ step_buttons(&figure, &state, &dispatch) }</div>
        </div>
    })
}
