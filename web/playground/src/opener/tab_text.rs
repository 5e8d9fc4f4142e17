//! The text that a browser tab shows in the lab. The tab keeps it in its session storage, so other tabs can't replace it.
//! Local storage has the latest text of any tab under the same key, and a new tab starts with that one.

use super::{drafts, shelf::LabPage};
use crate::ui::storage::{self, Area, replaced_key};
use std::hash::{DefaultHasher, Hash, Hasher};

/// The value of [`visited_key`] while the tab has texts that aren't among the drafts.
const LACKS_DRAFTS: &str = "lacks drafts";

/// What the lab shows after a reload.
#[derive(Default, Hash)]
pub struct TabText {
    /// `None` stands for the page's own text.
    pub text: Option<String>,
    /// What "Undo" brings back.
    pub replaced: Option<String>,
}

impl TabText {
    /// This tab's text. A new tab gets a copy of the latest one.
    pub fn load(page: LabPage) -> Self {
        if let Some(visit) = Area::Tab.load(&visited_key(page)) {
            let own = Self::read(Area::Tab, page);
            if visit == LACKS_DRAFTS {
                own.put_away(page);
            }
            return own;
        }

        let latest = Self::read(Area::Browser, page);
        latest.save_in_tab(page);
        latest
    }

    /// Returns whether a reload will show this text, and `save_draft` has worked too.
    pub fn save(&self, page: LabPage, save_draft: impl FnOnce() -> bool) -> bool {
        let is_in_tab = self.save_in_tab(page);
        let is_latest = rescue_latest(page) && self.write(Area::Browser, page);
        let is_draft = save_draft();

        let has_drafts = is_draft && drafts::store_waiting();
        if is_latest && has_drafts {
            storage::save(checksum_key(page), &self.checksum());
        }
        if is_in_tab && !has_drafts {
            Area::Tab.save(&visited_key(page), LACKS_DRAFTS);
        }
        is_draft && (is_in_tab || is_latest)
    }

    /// Makes drafts of both texts. Returns whether that worked.
    pub fn put_away(&self, page: LabPage) -> bool {
        let mut has_worked = true;
        for text in [&self.replaced, &self.text].into_iter().flatten() {
            has_worked &= drafts::put_away(page, text);
        }
        has_worked
    }

    fn save_in_tab(&self, page: LabPage) -> bool {
        // If the text doesn't fit, the tab mustn't come back to an older one.
        Area::Tab.forget(&visited_key(page));
        self.write(Area::Tab, page) && Area::Tab.save(&visited_key(page), "")
    }

    fn read(area: Area, page: LabPage) -> Self {
        let key = text_key(page);
        Self { text: area.load(key), replaced: area.load(&replaced_key(key)) }
    }

    fn write(&self, area: Area, page: LabPage) -> bool {
        area.save_with_undo(text_key(page), self.text.as_deref(), self.replaced.as_deref())
    }

    /// Another compiler may hash differently, which at worst makes one needless draft.
    fn checksum(&self) -> String {
        let mut hasher = DefaultHasher::new();
        self.hash(&mut hasher);
        hasher.finish().to_string()
    }
}

/// Makes a draft of the latest text if an earlier release or a progress file has stored it, or its draft found no room,
/// since that may be its only copy. Returns whether the latest text can be replaced now.
fn rescue_latest(page: LabPage) -> bool {
    let latest = TabText::read(Area::Browser, page);
    if storage::load(checksum_key(page)) == Some(latest.checksum()) {
        return true;
    }
    latest.put_away(page)
}

fn text_key(page: LabPage) -> &'static str {
    match page {
        LabPage::Timeline => "fencelab:1:lab:lab",
        LabPage::Sql => "fencelab:1:sql:lab",
    }
}

/// Tells a tab that shows the page's own text from a new tab.
fn visited_key(page: LabPage) -> String {
    format!("{}:visited", text_key(page))
}

/// Not below the prefix of progress, so that a progress file doesn't bring it along.
fn checksum_key(page: LabPage) -> &'static str {
    match page {
        LabPage::Timeline => "fencelab:checksum:lab",
        LabPage::Sql => "fencelab:checksum:sql",
    }
}
