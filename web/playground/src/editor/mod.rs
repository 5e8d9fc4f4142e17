//! The text editor of the lab, of "Check my SQL" and of challenges.
//!
//! Yew draws a plain text area, which works by itself. The page's script then puts CodeMirror in its place
//! (web/loader/editor/), keeps the two equal, and asks a [`Language`] about the text.

mod language;
pub mod offsets;

pub use language::{Completion, Completions, Fix, Language, Line, Problem, Spot};

use crate::ui::{events::PageEvent, props::to_object};
use fencelab::timeline::with_plain_line_ends;
use js_sys::{Object, Reflect};
use std::{cell::RefCell, ops::Range, rc::Rc};
use wasm_bindgen::{JsValue, closure::Closure};
use web_sys::{Element, HtmlTextAreaElement};
use yew::prelude::*;

/// An editor on the page.
#[derive(Clone, PartialEq, Default)]
pub struct Editor {
    host: NodeRef,
    field: NodeRef,
}

/// What an editor is called, and how it behaves.
#[derive(Default)]
pub struct Field {
    pub id: Option<AttrValue>,
    pub label: AttrValue,
    /// The text that the page came with. After a crash, the page offers to copy any other (web/loader/islands/stopped.ts).
    pub original: Option<AttrValue>,
    pub is_invalid: bool,
    /// Whether the editor undoes typing by itself. In the lab, typing and dragging have one history.
    pub has_history: bool,
    /// Gets the whole text after each change.
    pub on_input: Callback<String>,
}

type Shared = Rc<RefCell<Rc<dyn Language>>>;

/// An editor that shows the language's text. `on_line` hears of the line that the reader moves the caret to.
#[hook]
pub fn use_editor(language: Rc<dyn Language>, on_line: Callback<u32>) -> Editor {
    let editor = (*use_memo((), |()| Editor::default())).clone();
    let shared: Shared = use_mut_ref(|| language.clone());
    // Not in an effect: that may run after further typing, and would put an older text back.
    let before = shared.replace(language.clone());
    if !Rc::ptr_eq(&before, &language) {
        editor.show(&*language);
    }
    let mounted = editor.clone();
    use_effect_with((), move |()| {
        if let Some(host) = mounted.host.cast::<Element>() {
            set(&host, "language", for_script(&shared, on_line).into());
        }
        mounted.show(&*current(&shared));
    });
    editor
}

fn current(shared: &Shared) -> Rc<dyn Language> {
    shared.borrow().clone()
}

/// The language as web/loader/editor/language.ts describes it.
fn for_script(shared: &Shared, on_line: Callback<u32>) -> Object {
    let object = Object::new();
    let language = shared.clone();
    let lines = Closure::<dyn Fn(u32, u32) -> JsValue>::new(move |first, end| {
        to_object(&current(&language).lines(first..end))
    });
    set(&object, "lines", lines.into_js_value());
    let language = shared.clone();
    let problems =
        Closure::<dyn Fn() -> JsValue>::new(move || to_object(&current(&language).problems()));
    set(&object, "problems", problems.into_js_value());
    let language = shared.clone();
    let lit_line =
        Closure::<dyn Fn() -> JsValue>::new(move || current(&language).lit_line().into());
    set(&object, "litLine", lit_line.into_js_value());
    let language = shared.clone();
    let complete = Closure::<dyn Fn(String, u32) -> JsValue>::new(move |text: String, caret| {
        to_object(&current(&language).complete(&text, offsets::byte_after(&text, caret)))
    });
    set(&object, "complete", complete.into_js_value());
    let language = shared.clone();
    let opens_block = Closure::<dyn Fn(String) -> bool>::new(move |line: String| {
        current(&language).opens_block(&line)
    });
    set(&object, "opensBlock", opens_block.into_js_value());
    let on_line = Closure::<dyn Fn(u32)>::new(move |line| on_line.emit(line));
    set(&object, "onLine", on_line.into_js_value());
    object
}

fn set(object: &Object, key: &str, value: JsValue) {
    // Setting a property of a plain object or an element never fails.
    let _ = Reflect::set(object, &key.into(), &value);
}

impl Editor {
    pub fn view(&self, field: Field) -> Html {
        let Field { id, label, original, is_invalid, has_history, on_input } = field;
        let oninput = on_input.reform(|event: InputEvent| {
            event.target_unchecked_into::<HtmlTextAreaElement>().value()
        });
        html! {
            <fl-editor class="fl-source" ref={self.host.clone()} translate="no" data-history={has_history.then_some("")}>
                <textarea class="fl-text" ref={self.field.clone()} {id} defaultvalue={original} aria-label={label}
                    aria-invalid={is_invalid.then_some("true")} dir="ltr" spellcheck="false" autocapitalize="off"
                    autocomplete="off" autocorrect="off" {oninput} />
            </fl-editor>
        }
    }

    /// The text that the reader sees.
    pub fn text(&self) -> Option<String> {
        self.field.cast::<HtmlTextAreaElement>().map(|field| field.value())
    }

    /// Selects these bytes of a text, which the editor shows from now on, and takes the focus.
    pub fn select(&self, text: &str, bytes: Range<usize>) {
        let Some(field) = self.field.cast::<HtmlTextAreaElement>() else { return };
        self.put(text);
        let [start, end] = [bytes.start, bytes.end].map(|byte| offsets::units_before(text, byte));
        // Browsers scroll to a caret when its field gets the focus, but not to a selection. None of this can fail.
        let _ = field.set_selection_range(start, start);
        let _ = field.focus();
        let _ = field.set_selection_range(start, end);
        PageEvent::EditorSelect.send_from(&self.host);
    }

    /// Undoes the last change, in an editor that has its own history.
    pub fn undo(&self) {
        PageEvent::EditorUndo.send_from(&self.host);
    }

    fn show(&self, language: &dyn Language) {
        if self.host.get().is_some() {
            self.put(language.text());
            PageEvent::EditorUpdate.send_from(&self.host);
        }
    }

    /// Sets the text only if it differs, since that moves the caret and interrupts an input method.
    fn put(&self, text: &str) {
        let text = with_plain_line_ends(text);
        if let Some(field) = self.field.cast::<HtmlTextAreaElement>()
            && field.value() != text
        {
            field.set_value(&text);
        }
    }
}

/// The text where no script runs, or before one does.
pub fn still(text: &str) -> Html {
    html! { <pre class="fl-source fl-plain" translate="no" tabindex="0">{ text.to_owned() }</pre> }
}
