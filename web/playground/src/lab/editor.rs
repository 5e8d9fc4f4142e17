//! The text editor, with diagnostics, expectations and suggestions.

mod backdrop;
mod expectations;
mod gutter;
mod notes;
mod pasted;
mod place;
mod problems;
mod sheet;
mod suggest;

pub use problems::first_error;

use crate::{
    draw::{context::Context, picture::Picture},
    ui::translatable::translatable,
};
use fencelab::{
    program::Document,
    timeline::{Edit, with_plain_line_ends},
};
use notes::Notes;
use sheet::Sheet;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlTextAreaElement, Node};
use yew::prelude::*;

/// Only what the text editor depends on, so that other changes don't redraw it.
#[derive(Clone, PartialEq, Properties)]
pub struct EditorProps {
    /// The lesson's text.
    pub original: Rc<str>,
    /// The current text, parsed.
    pub document: Rc<Document>,
    /// The last valid text, with its run.
    pub picture: Rc<Picture>,
    /// The highlighted line, from 0.
    #[prop_or_default]
    pub lit_line: Option<u32>,
    /// The address of the syntax reference.
    pub syntax: Option<AttrValue>,
    pub context: Context,
}

/// The text editor. It redraws when the caret moves; parts that don't depend on the caret are components of
/// their own.
#[component]
pub fn Editor(props: &EditorProps) -> Html {
    let EditorProps { original, document, picture, lit_line, syntax, context } = props;
    let (part, field, caret) = (use_node_ref(), use_node_ref(), use_state_eq(|| None));
    let field = TextField { field, caret: caret.setter() };
    let onfocusout = leave(&part, &field);
    translatable(html! {
        <div {onfocusout} ref={part}>
            <div class="fl-text-head">
                <h3 class="fl-title"><label for={id(context, "text")}>{ context.words().text }</label></h3>
                // In a new tab, since a frame or a browser without storage would lose the text.
                <a href={syntax.clone()} hidden={syntax.is_none()} target="_blank" rel="noopener">{ context.words().syntax }</a>
            </div>
            <Sheet original={original.clone()} document={document.clone()} picture={picture.clone()} field={field.clone()} context={context.clone()} lit_line={*lit_line} />
            { suggest::row(document, *caret, &field, context) }
            <Notes document={document.clone()} picture={picture.clone()} {field} context={context.clone()} />
        </div>
    })
}

/// Forgets the caret once the focus leaves the editor.
fn leave(part: &NodeRef, field: &TextField) -> Callback<FocusEvent> {
    let (part, field) = (part.clone(), field.clone());
    Callback::from(move |event: FocusEvent| {
        let to = event.related_target().and_then(|to| to.dyn_into::<Node>().ok());
        let stays = part.cast::<Element>().is_some_and(|part| part.contains(to.as_ref()));
        if !stays {
            field.caret.set(None);
        }
    })
}

/// The id of an element of this editor.
fn id(context: &Context, part: &str) -> AttrValue {
    [context.id.as_str(), "-", part].concat().into()
}

/// The textarea, and where to report its caret.
#[derive(Clone, PartialEq)]
pub struct TextField {
    field: NodeRef,
    /// In UTF-16 units; `None` while the editor isn't focused.
    caret: UseStateSetter<Option<u32>>,
}

impl TextField {
    fn field(&self) -> Option<HtmlTextAreaElement> {
        self.field.cast()
    }

    /// Reads the position of the caret.
    fn look(&self) {
        let caret = self.field().and_then(|it| it.selection_end().ok().flatten());
        self.caret.set(caret);
    }

    /// Moves the caret to this byte and scrolls it into view.
    fn go_to(&self, document: &Document, byte: u32) {
        let Some(field) = self.field() else { return };
        self.stand(&field, place::units_before(document.parsed.text(), byte));
        if let Ok(Some(source)) = field.closest(".fl-source") {
            let lines = i64::from(place::lines(&document.parsed).max(1));
            let above = i64::from(source.scroll_height())
                * i64::from(document.parsed.line_of(byte))
                / lines;
            let middle = above - i64::from(source.client_height() / 2);
            source.set_scroll_top(i32::try_from(middle.max(0)).unwrap_or(0));
        }
    }

    /// Applies an edit as if it were typed: the caret ends up after it.
    fn write(&self, text: &str, edit: &Edit) {
        let Some(field) = self.field() else { return };
        let after = edit.apply(text);
        field.set_value(&with_plain_line_ends(&after));
        let end = edit.span.start + u32::try_from(edit.text.len()).unwrap_or(0);
        self.stand(&field, place::units_before(&after, end));
    }

    fn stand(&self, field: &HtmlTextAreaElement, caret: u32) {
        // The textarea exists, and any caret position is valid: neither call can fail.
        let _ = field.focus();
        let _ = field.set_selection_range(caret, caret);
        self.look();
    }
}
