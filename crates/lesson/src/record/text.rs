//! The reader's own timelines and scripts, and what a browser tab notes about them.

use super::{
    Store,
    key::{self, LabPage},
};
use serde::{Deserialize, Serialize};
use std::hash::{DefaultHasher, Hash, Hasher};

/// What an editor shows after a reload.
#[derive(Clone, PartialEq, Eq, Debug, Default, Hash)]
pub struct KeptText {
    /// `None` stands for the page's own text.
    pub text: Option<String>,
    /// What "Undo" brings back.
    pub replaced: Option<String>,
}

impl KeptText {
    /// `key` is that of an [edit](key::edit), or of [the lab's text](key::lab_text).
    pub fn load(store: &impl Store, key: &str) -> Self {
        Self { text: store.load(key), replaced: store.load(&key::replaced(key)) }
    }

    /// Returns whether that worked for `text`.
    pub fn save(&self, store: &impl Store, key: &str) -> bool {
        if !save_or_forget(store, key, self.text.as_deref()) {
            return false;
        }
        // If this fails, undoing works until the page is closed.
        save_or_forget(store, &key::replaced(key), self.replaced.as_deref());
        true
    }

    /// What "Your last version" opens: the reader's text or, after a reset, the one that it has replaced.
    #[must_use]
    pub fn last_version(self) -> Option<String> {
        self.text.or(self.replaced)
    }

    /// The page's own text is no version of the reader's, so it's stored with the `last_version` that it replaces.
    #[must_use]
    pub fn keeping(self, last_version: Option<String>) -> Self {
        if self.text.is_some() {
            return self;
        }
        Self { text: None, replaced: last_version.or(self.replaced) }
    }

    /// Another compiler may hash differently, which at worst makes one needless draft.
    #[must_use]
    pub fn checksum(&self) -> String {
        let mut hasher = DefaultHasher::new();
        self.hash(&mut hasher);
        hasher.finish().to_string()
    }
}

/// What a lesson's board shows after a reload.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KeptBoard {
    /// `None` stands for the page's own text.
    pub text: Option<String>,
    /// How many tasks are ticked.
    pub ticks: usize,
}

impl KeptBoard {
    /// `key` is that of an [edit](key::edit).
    pub fn load(store: &impl Store, key: &str) -> Self {
        let ticks = store.load(&key::ticks(key)).and_then(|ticks| ticks.parse().ok());
        Self { text: store.load(key), ticks: ticks.unwrap_or(0) }
    }

    /// Returns whether that worked.
    pub fn save(&self, store: &impl Store, key: &str) -> bool {
        let ticks = (self.ticks > 0).then(|| self.ticks.to_string());
        save_or_forget(store, key, self.text.as_deref())
            && save_or_forget(store, &key::ticks(key), ticks.as_deref())
    }
}

fn save_or_forget(store: &impl Store, key: &str, text: Option<&str>) -> bool {
    match text {
        Some(text) => store.save(key, text),
        None => store.forget(key),
    }
}

/// A script with its assumptions. It's stored as JSON, and web/loader/sql/draft.ts reads it, too.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct SqlDraft {
    /// The script.
    pub text: String,
    /// How many faults can happen.
    #[serde(default)]
    pub faults: u8,
    /// Whether no pause outlasts a lease.
    #[serde(default)]
    pub short_pauses: bool,
}

fencelab::words! {
    /// Whose text an editor shows. A link never continues the draft of the tab's own text, even if the two are equal.
    /// A tab stores it under the key of each draft that it has begun.
    #[derive(Clone, Copy, PartialEq, Eq, Debug)]
    #[expect(missing_docs, reason = "their names say it")]
    pub enum TextSource;

    Tab = "tab",
    Link = "link",
}

fencelab::words! {
    /// Tells a tab that shows the page's own text from a new tab.
    #[derive(Clone, Copy, PartialEq, Eq, Debug)]
    pub enum TabVisit;

    /// The tab's texts are among the drafts.
    HasDrafts = "",
    /// They found no room there.
    LacksDrafts = "lacks drafts",
}

impl TabVisit {
    /// `None` in a new tab.
    pub fn load(tab: &impl Store, page: LabPage) -> Option<Self> {
        tab.load(&key::tab_visit(page))?.parse().ok()
    }

    /// With `None`, the tab counts as new. Returns whether that worked.
    pub fn save(visit: Option<Self>, tab: &impl Store, page: LabPage) -> bool {
        save_or_forget(tab, &key::tab_visit(page), visit.map(Self::as_text))
    }
}
