//! The lab's text: the editor, and below it what's wrong.

mod expectations;
mod language;
mod meanings;
mod pasted;
mod problems;

pub use pasted::is_other_code;

use super::{LabView, action::Action, context::Context, model::Model};
use crate::{
    editor::{self, Editor, Field, Language, use_editor},
    ui::translatable::translatable,
};
use fencelab::program::Document;
use fencelab_diagram::story::Story;
use language::TimelineLanguage;
use std::rc::Rc;
use yew::prelude::*;

/// The editor of the model's text. In a long timeline, it changes only when a drag ends.
#[hook]
pub fn use_text(model: &Model, context: &Context) -> Editor {
    let is_behind = model.drag.is_some() && model.calm_story().is_long();
    let moved_lines = if is_behind { &[] } else { model.moved_lines() };
    let known = TimelineLanguage {
        document: model.calm_document().clone(),
        story: model.calm_story().clone(),
        lit_line: model.lit_line(),
        moved_lines: moved_lines.iter().map(|moved| moved.line).collect(),
        seen: model.stand.map(|stand| stand.seen),
        lang: context.lang,
    };
    let language: Rc<dyn Language> = use_memo(known, TimelineLanguage::clone);
    use_editor(language, context.act.clone().unwrap_or_default().reform(Action::SelectLine))
}

/// `offer` stands right below the text.
pub(super) fn view(parts: &LabView, offer: Option<Html>) -> Html {
    let LabView { model, context, editor, .. } = *parts;
    let document = model.calm_document();
    let field = match &context.act {
        Some(act) => editor.view(Field {
            id: Some(format!("{}-text", context.id).into()),
            label: context.words().text.into(),
            original: Some(model.original.clone().into()),
            is_invalid: !document.is_readable(),
            has_history: false,
            on_input: act.reform(Action::Type),
        }),
        None => editor::still(&model.text),
    };
    html! {
        <div class="fl-text-part">
            { field }
            <div class="fl-text-offer">{ offer }</div>
            <Notes document={model.settled_document().clone()} story={model.settled_story().clone()} editor={editor.clone()} context={context.clone()} />
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct NotesProps {
    document: Rc<Document>,
    story: Rc<Story>,
    editor: Editor,
    context: Context,
}

/// The editor underlines the same things. This list is for fingers and screen readers, and has room for advice.
#[component]
fn Notes(props: &NotesProps) -> Html {
    translatable(html! {
        <div class="fl-notes">
            { problems::view(props) }
            { expectations::view(&props.story, &props.context) }
        </div>
    })
}
