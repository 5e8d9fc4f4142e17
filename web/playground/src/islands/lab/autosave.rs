//! Saves the lab's text whenever it changes, and finds it again.

use super::{LabProps, action::Action, model::Model};
use crate::{
    opener::{DraftWriter, LabPage, put_both_away, store_waiting, tab_text, use_draft_writer},
    ui::{hooks::use_window_event, storage::Area},
};
use fencelab_lesson::record::{KeptText, TextSource, key};
use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};
use wasm_bindgen::JsCast;
use web_sys::StorageEvent;
use yew::prelude::*;

/// Where a reload finds the text. An edited text is also a draft, since its home has room for only one.
#[derive(Clone, Copy, PartialEq)]
enum Home {
    /// Static HTML.
    Nowhere,
    /// The text came with a link. The page's script keeps the address up to date.
    Address,
    /// The lab's own page has a text for each browser tab.
    Tab,
    /// A lesson's figure has one version of the reader's, which all tabs share.
    Lesson,
    /// "Edit" replaces that version with one that starts from the figure.
    Figure,
}

impl Home {
    fn of(props: &LabProps) -> Self {
        if props.still {
            Self::Nowhere
        } else if props.figure.is_some() {
            Self::Figure
        } else if props.opened.is_some() {
            Self::Address
        } else if props.cases.is_some() {
            Self::Tab
        } else {
            Self::Lesson
        }
    }
}

pub fn first_model(props: &LabProps) -> Model {
    if let Some(figure) = &props.figure {
        return figure.model(&props.text);
    }
    if let Some(opened) = &props.opened {
        return opened.model(&props.text, props.lang);
    }

    let KeptText { text, replaced } = match Home::of(props) {
        Home::Nowhere | Home::Address | Home::Figure => KeptText::default(),
        Home::Tab => tab_text::load(LabPage::Timeline),
        Home::Lesson => KeptText::load(&Area::Browser, &key::edit(&props.lesson, &props.name)),
    };
    Model::new(&props.text, text.as_deref().unwrap_or(&props.text)).after(replaced)
}

pub struct Autosave {
    home: Home,
    key: String,
    original: Rc<str>,
    writer: Rc<RefCell<DraftWriter>>,
    last: RefCell<LastSave>,
    /// The reader's version of a figure when the editor was opened or last reset. It stays while the page's text is shown.
    version_to_keep: RefCell<Option<String>>,
    /// Whether a button, such as a fix, has written the text, and the reader hasn't worked on it since.
    is_from_button: Cell<bool>,
    /// Whether the next text is what "Start over" leaves. That needs no draft, and the old story keeps its own.
    is_starting_over: Cell<bool>,
}

/// What the model had when it was last saved.
struct LastSave {
    text: String,
    replaced: Option<Rc<str>>,
    has_worked: bool,
}

impl Autosave {
    pub fn new(props: &LabProps, model: &Model, writer: Rc<RefCell<DraftWriter>>) -> Self {
        let autosave = Self {
            home: Home::of(props),
            key: key::edit(&props.lesson, &props.name),
            original: model.original.clone(),
            writer,
            last: RefCell::new(LastSave::of(model, store_waiting())),
            version_to_keep: RefCell::default(),
            is_from_button: Cell::new(false),
            is_starting_over: Cell::new(false),
        };
        autosave.version_to_keep.replace(autosave.last_version());
        autosave.open(&model.text);
        autosave
    }

    /// Saves the model's text if it has changed. A drag is saved when it ends.
    pub fn follow(&self, model: &Model) {
        if model.drag.is_some() || self.last.borrow().text == model.text {
            return;
        }
        if self.is_starting_over.take() {
            self.open(&model.text);
        }
        let has_worked = self.save(&model.text, model.replaced.as_deref());
        self.last.replace(LastSave::of(model, has_worked));
    }

    /// The storage key of the text, if it has one.
    pub fn key(&self) -> Option<String> {
        matches!(self.home, Home::Tab | Home::Lesson | Home::Figure).then(|| self.key.clone())
    }

    /// The reader's stored version of a figure.
    pub fn last_version(&self) -> Option<String> {
        KeptText::load(&Area::Browser, &self.key()?).last_version()
    }

    pub fn is_saved(&self) -> bool {
        self.last.borrow().has_worked
    }

    /// Call it before the model gets an action.
    pub fn prepare(&self, action: &Action) {
        // "Start over" may have changed nothing, and then the next text is the reader's work.
        if matches!(action, Action::Tap(_) | Action::Type(_)) && self.is_starting_over.take() {
            self.writer.borrow_mut().keep_draft();
        }
        match action {
            // If parsing or running the text fails, it's safe already.
            Action::Type(text) => {
                self.is_from_button.set(false);
                self.save(text, self.last.borrow().replaced.as_deref());
            }
            // The reader's own text keeps its draft, but trying one fix after another makes only one more.
            Action::Open(text) | Action::Follow(text) => {
                let mut writer = self.writer.borrow_mut();
                if !writer.is_showing(text) && !self.is_from_button.replace(true) {
                    writer.keep_draft();
                }
            }
            Action::StartOver => self.is_starting_over.set(true),
            Action::Reset => {
                self.version_to_keep.replace(self.last_version());
                self.open(&self.original);
            }
            Action::TakeExample => self.writer.borrow_mut().park(),
            // These come between two fixes, and change no text.
            Action::Explore(_)
            | Action::Found(_)
            | Action::Proved
            | Action::ShowExample(_)
            | Action::LeaveExample
            | Action::SelectLine(_)
            | Action::Tick(..) => {}
            _ => self.is_from_button.set(false),
        }
    }

    /// The lab is about to show this text, which is no edit of the last one.
    pub fn open(&self, text: &str) {
        self.is_from_button.set(false);
        let source = match self.home {
            Home::Nowhere => return,
            Home::Tab => TextSource::Tab,
            Home::Address | Home::Lesson | Home::Figure => TextSource::Link,
        };
        self.writer.borrow_mut().open(text, source);
    }

    /// Returns whether the text is safe, and the reader's earlier ones too.
    fn save(&self, text: &str, replaced: Option<&str>) -> bool {
        let is_changed = *text != *self.original;
        let kept = KeptText {
            text: is_changed.then(|| text.to_owned()),
            replaced: replaced.filter(|replaced| *replaced != text).map(str::to_owned),
        };
        let save_draft = || self.writer.borrow_mut().save(text);
        let is_saved = match self.home {
            Home::Nowhere => true,
            Home::Address => save_draft(),
            Home::Tab => tab_text::save(LabPage::Timeline, &kept, save_draft),
            Home::Lesson | Home::Figure => {
                let old = KeptText::load(&Area::Browser, &self.key);
                let is_old_kept = put_both_away(LabPage::Timeline, &old);
                let is_draft = save_draft();
                let replaced = kept.replaced.filter(|_| self.home == Home::Lesson);
                let version_to_keep = self.version_to_keep.borrow().clone();
                let kept = KeptText { replaced, ..kept }.keeping(version_to_keep);
                is_old_kept && is_draft && kept.save(&Area::Browser, &self.key)
            }
        };
        store_waiting() && (is_saved || !is_changed)
    }
}

impl LastSave {
    fn of(model: &Model, has_worked: bool) -> Self {
        Self { text: model.text.clone(), replaced: model.replaced.clone(), has_worked }
    }
}

/// Saving isn't an effect: effects run after rendering, so if rendering fails, they never run.
#[hook]
pub fn use_autosave(props: &LabProps, model: &UseReducerHandle<Model>) -> Rc<Autosave> {
    let writer = use_draft_writer(|| DraftWriter::new(LabPage::Timeline, vec![props.text.clone()]));
    let autosave = use_memo((), |()| Autosave::new(props, model, writer));
    use_window_event("storage", follow_other_tabs(autosave.clone(), model.dispatcher()));
    autosave.follow(model);
    autosave
}

/// Takes over the version of a lesson's figure that another tab has saved.
fn follow_other_tabs(
    autosave: Rc<Autosave>,
    model: UseReducerDispatcher<Model>,
) -> Callback<Event> {
    Callback::from(move |event: Event| {
        let event: StorageEvent = event.unchecked_into();
        if autosave.home != Home::Lesson || event.key() != autosave.key() {
            return;
        }

        let text = event.new_value().unwrap_or_else(|| autosave.original.to_string());
        autosave.open(&text);
        autosave.last.borrow_mut().text.clone_from(&text);
        model.dispatch(Action::Follow(text));
    })
}
