//! Keeps an editor's text among the drafts, from the reader's first change on.
//!
//! A browser tab only writes to drafts that it began. To find them again after a reload, it *parks* their keys in its
//! session storage. The key of the draft that's being edited isn't there, because a duplicated tab would get a copy.

use super::{drafts, shelf::LabPage};
use crate::ui::{hooks::use_window_event, storage::Area};
use fencelab_lesson::record::{Store, TextSource};
use std::{cell::RefCell, rc::Rc};
use yew::prelude::*;

/// The draft that has the editor's text, by its key.
enum Current {
    None,
    Own(String),
    /// Another tab may be editing this one.
    Borrowed(String),
}

pub struct DraftWriter {
    page: LabPage,
    source: TextSource,
    current: Current,
    /// The editor's text, as it was opened or last stored.
    text: String,
    /// The editor's text, if the last save has failed.
    unsaved: Option<String>,
    /// The text that the current draft began from. Undoing every change deletes the draft.
    start: Option<String>,
    /// Texts that the editor was given. They aren't the reader's work, even if "Undo" brings one back.
    given: Vec<String>,
}

impl DraftWriter {
    /// A writer for an editor whose page comes with these texts.
    pub fn new(page: LabPage, given: Vec<String>) -> Self {
        Self {
            page,
            source: TextSource::Tab,
            current: Current::None,
            text: String::new(),
            unsaved: None,
            start: None,
            given,
        }
    }

    /// The editor shows another text. The draft of the last one stays as it is.
    pub fn open(&mut self, text: &str, source: TextSource) {
        self.park();
        self.source = source;
        text.clone_into(&mut self.text);
        self.resume();

        if !matches!(self.current, Current::Own(_)) {
            self.start = Some(text.to_owned());
        }
        if matches!(self.current, Current::None) {
            self.given.push(text.to_owned());
        }
    }

    /// The reader has changed the text. Returns `false` if it needs a draft, and can't be stored.
    pub fn save(&mut self, text: &str) -> bool {
        self.unsaved = None;
        if text == self.text {
            return true;
        }

        let own_key = self.own_key();
        if let Some(key) = own_key.as_ref().filter(|_| self.start.as_deref() == Some(text)) {
            Area::Browser.forget(key);
        }

        if let Some(key) = drafts::keys_with(self.page, text).pop() {
            self.current = Current::Borrowed(key);
        } else if drafts::is_blank(self.page, text) || self.given.iter().any(|given| given == text)
        {
            self.current = Current::None;
        } else {
            let key = own_key.unwrap_or_else(|| drafts::new_key(self.page));
            if !drafts::save(&key, text) {
                self.unsaved = Some(text.to_owned());
                return false;
            }
            self.current = Current::Own(key);
        }
        text.clone_into(&mut self.text);
        true
    }

    pub fn is_showing(&self, text: &str) -> bool {
        self.unsaved.as_ref().unwrap_or(&self.text) == text
    }

    /// Keeps the next change from writing over the reader's text.
    pub fn keep_draft(&mut self) {
        if self.unsaved.is_some() || matches!(self.current, Current::Own(_)) {
            self.park();
        }
    }

    /// Stops writing to the current draft. The next change begins a new one.
    pub fn park(&mut self) {
        drafts::store_waiting();
        if let Some(text) = self.unsaved.take() {
            drafts::put_away(self.page, &text);
        }

        self.start = None;
        match std::mem::replace(&mut self.current, Current::None) {
            Current::None => {}
            Current::Own(key) => {
                Area::Tab.save(&key, self.source.as_text());
            }
            Current::Borrowed(key) => {
                // The other tab may have changed that draft since. A deleted draft stays deleted.
                if Area::Browser.load(&key).is_some() {
                    drafts::put_away(self.page, &self.text);
                }
            }
        }
    }

    /// Finds the draft of the editor's text, and goes on with it if this tab has parked it.
    fn resume(&mut self) {
        if matches!(self.current, Current::Own(_)) {
            return;
        }
        for key in drafts::keys_with(self.page, &self.text) {
            if Area::Tab.load(&key).as_deref() == Some(self.source.as_text()) {
                Area::Tab.forget(&key);
                self.current = Current::Own(key);
                return;
            }
            self.current = Current::Borrowed(key);
        }
    }

    /// `None` as well if something else has changed the draft, such as a progress file.
    fn own_key(&self) -> Option<String> {
        let Current::Own(key) = &self.current else { return None };
        (Area::Browser.load(key)? == self.text).then(|| key.clone())
    }
}

/// A writer that parks its draft when the reader leaves the editor.
#[hook]
pub fn use_draft_writer<F: FnOnce() -> DraftWriter>(new: F) -> Rc<RefCell<DraftWriter>> {
    let writer = use_mut_ref(new);

    let hidden = writer.clone();
    use_window_event("pagehide", Callback::from(move |_| hidden.borrow_mut().park()));
    // "Back" may bring the page back without loading it again.
    let shown = writer.clone();
    use_window_event("pageshow", Callback::from(move |_| shown.borrow_mut().resume()));
    let unmounted = writer.clone();
    use_effect_with((), move |()| move || unmounted.borrow_mut().park());

    writer
}
