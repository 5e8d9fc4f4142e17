//! Stores the script with its assumptions, as JSON: for this browser tab, and among the drafts.

use super::state::{Change, Draft, Origin, State};
use crate::{
    opener::{DraftWriter, LabPage, TabText, TextSource},
    ui::{props::read, share::set},
};
use js_sys::{JSON, Object};

/// This tab's script.
pub fn load() -> Option<Draft> {
    from_json(&TabText::load(LabPage::Sql).text?)
}

/// Stores what a change has left on the page. Returns whether the reader's own script is safe.
pub fn save(state: &State, change: Change, writer: &mut DraftWriter) -> bool {
    let Ok(json) = JSON::stringify(&to_object(&state.draft())).map(String::from) else {
        return false;
    };
    let source = if state.origin == Origin::Draft { TextSource::Tab } else { TextSource::Link };

    let mut save_draft = || {
        if change == Change::Edited {
            return writer.save(&json);
        }
        writer.open(&json, source);
        true
    };
    if source == TextSource::Tab && change != Change::Loaded {
        TabText { text: Some(json.clone()), replaced: None }.save(LabPage::Sql, save_draft)
    } else {
        save_draft()
    }
}

pub fn from_json(json: &str) -> Option<Draft> {
    read(&JSON::parse(json).ok()?).ok()
}

pub fn to_object(Draft { text, faults, short_pauses }: &Draft) -> Object {
    let object = Object::new();
    set(&object, "text", text.into());
    set(&object, "faults", (*faults).into());
    set(&object, "shortPauses", (*short_pauses).into());
    object
}
