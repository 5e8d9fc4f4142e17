//! Saves the text of an exercise, under the same keys as a timeline of the lab.

use super::state::{Act, Exercise};
use crate::{
    opener::{LabPage, put_away},
    ui::storage::Area,
};
use fencelab_lesson::ItemView;
use fencelab_lesson::record::{KeptText, Store, key};
use std::rc::Rc;
use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::StorageEvent;
use yew::prelude::*;

/// The exercise as the reader left it under this key, and whether its changes could be saved.
#[hook]
pub fn use_kept(item: &Rc<ItemView>, key: Option<&str>) -> (UseReducerHandle<Exercise>, bool) {
    let state = use_reducer(|| {
        let replaced = key.and_then(|key| Area::Browser.load(&key::replaced(key)));
        Exercise::new(item.clone(), key.and_then(|key| Area::Browser.load(key)), replaced)
    });
    // What was last saved, and whether that worked.
    let last = use_mut_ref(|| (state.text().to_owned(), true));
    {
        let (dispatcher, last, item) = (state.dispatcher(), last.clone(), item.clone());
        use_effect_with(key.map(str::to_owned), move |key| {
            let key = key.clone();
            listen(Closure::new(move |event: StorageEvent| {
                if key.is_some() && event.key() == key {
                    let text = event.new_value().unwrap_or_else(|| item.timeline.clone());
                    last.replace((text.clone(), true));
                    dispatcher.dispatch(Act::Type(text));
                }
            }))
        });
    }
    let mut last = last.borrow_mut();
    // A drag is saved when it ends.
    if let Some(key) = key.filter(|_| state.grab.is_none() && last.0 != state.text()) {
        *last = (state.text().to_owned(), save(key, &state));
    }
    (state, last.1)
}

/// Returns whether that worked. A stored text is overwritten only once it has another place.
fn save(key: &str, exercise: &Exercise) -> bool {
    let undo_key = key::replaced(key);
    let replaced = exercise.replaced.as_deref();
    let displaced = Area::Browser
        .load(&undo_key)
        .filter(|old| old != exercise.text() && Some(old.as_str()) != replaced);

    displaced.is_none_or(|old| put_away(LabPage::Timeline, &old))
        && replaced.is_none_or(|text| Area::Browser.save(&undo_key, text))
        && KeptText {
            text: exercise.is_changed().then(|| exercise.text().to_owned()),
            replaced: exercise.replaced.clone(),
        }
        .save(&Area::Browser, key)
}

/// Listens to what other tabs save, until the result is called.
fn listen(follow: Closure<dyn Fn(StorageEvent)>) -> impl FnOnce() {
    let window = web_sys::window();
    if let Some(window) = &window {
        // This never fails for a window; if it did, the last tab to change the text would win.
        let _ = window.add_event_listener_with_callback("storage", follow.as_ref().unchecked_ref());
    }
    move || {
        if let Some(window) = window {
            let _ = window
                .remove_event_listener_with_callback("storage", follow.as_ref().unchecked_ref());
        }
    }
}
