//! The text that a browser tab shows in the lab. The tab keeps it in its session storage, so other tabs can't replace it.
//! Local storage has the latest text of any tab under the same key, and a new tab starts with that one.

use super::{drafts, shelf::LabPage};
use crate::ui::storage::Area;
use fencelab_lesson::record::{KeptText, Store, TabVisit, key};

/// This tab's text. A new tab gets a copy of the latest one.
pub fn load(page: LabPage) -> KeptText {
    let Some(visit) = TabVisit::load(&Area::Tab, page) else {
        let latest = KeptText::load(&Area::Browser, &key::lab_text(page));
        save_in_tab(page, &latest);
        return latest;
    };

    let own = KeptText::load(&Area::Tab, &key::lab_text(page));
    if visit == TabVisit::LacksDrafts {
        drafts::put_both_away(page, &own);
    }
    own
}

/// Returns whether a reload will show this text, and `save_draft` has worked too.
pub fn save(page: LabPage, kept: &KeptText, save_draft: impl FnOnce() -> bool) -> bool {
    let is_in_tab = save_in_tab(page, kept);
    let is_latest = rescue_latest(page) && kept.save(&Area::Browser, &key::lab_text(page));
    let is_draft = save_draft();

    let has_drafts = is_draft && drafts::store_waiting();
    if is_latest && has_drafts {
        Area::Browser.save(&key::lab_checksum(page), &kept.checksum());
    }
    if is_in_tab && !has_drafts {
        TabVisit::save(Some(TabVisit::LacksDrafts), &Area::Tab, page);
    }
    is_draft && (is_in_tab || is_latest)
}

fn save_in_tab(page: LabPage, kept: &KeptText) -> bool {
    // If the text doesn't fit, the tab mustn't come back to an older one.
    TabVisit::save(None, &Area::Tab, page);
    kept.save(&Area::Tab, &key::lab_text(page))
        && TabVisit::save(Some(TabVisit::HasDrafts), &Area::Tab, page)
}

/// Makes a draft of the latest text if an earlier release or a progress file has stored it, or its draft found no room,
/// since that may be its only copy. Returns whether the latest text can be replaced now.
fn rescue_latest(page: LabPage) -> bool {
    let latest = KeptText::load(&Area::Browser, &key::lab_text(page));
    let has_drafts = Area::Browser.load(&key::lab_checksum(page)) == Some(latest.checksum());
    has_drafts || drafts::put_both_away(page, &latest)
}
