//! Stores the script with its assumptions, as JSON: for this browser tab, and among the drafts.

use super::state::{Change, Origin, State};
use crate::{
    opener::{DraftWriter, LabPage, tab_text},
    ui::props::{from_json, to_json},
};
use fencelab_lesson::record::{KeptText, SqlDraft, TextSource};

/// This tab's script.
pub fn load() -> Option<SqlDraft> {
    from_json(&tab_text::load(LabPage::Sql).text?)
}

/// Stores what a change has left on the page. Returns whether the reader's own script is safe.
pub fn save(state: &State, change: Change, writer: &mut DraftWriter) -> bool {
    let json = to_json(&state.draft());
    let source = if state.origin == Origin::Draft { TextSource::Tab } else { TextSource::Link };

    let mut save_draft = || {
        if change == Change::Edited {
            return writer.save(&json);
        }
        writer.open(&json, source);
        true
    };
    if source == TextSource::Tab && change != Change::Loaded {
        tab_text::save(
            LabPage::Sql,
            &KeptText { text: Some(json.clone()), replaced: None },
            save_draft,
        )
    } else {
        save_draft()
    }
}
