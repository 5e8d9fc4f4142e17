//! Notes below the text: diagnostics and expectations.

use super::{TextField, expectations, problems};
use crate::{
    draw::{context::Context, picture::Picture},
    ui::translatable::translatable,
};
use fencelab::{program::Document, wording::Lang};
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

/// `Line 5`
pub fn at_line(line: u32, lang: Lang) -> String {
    let line = (line + 1).to_string();
    match lang {
        Lang::Zh => ["第", &line, "行"].concat(),
        Lang::En => ["Line ", &line].concat(),
    }
}
