//! Notes below the text: diagnostics and expectations.

use super::{TextField, expectations, problems};
use crate::{
    draw::{context::Context, picture::Picture},
    ui::translatable::translatable,
};
use fencelab::program::Document;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct NotesProps {
    pub document: Rc<Document>,
    pub picture: Rc<Picture>,
    pub field: TextField,
    pub context: Context,
}

#[component]
pub fn Notes(props: &NotesProps) -> Html {
    translatable(html! {
        <div class="fl-notes">
            { problems::view(props) }
            { expectations::view(&props.picture, &props.context) }
        </div>
    })
}
