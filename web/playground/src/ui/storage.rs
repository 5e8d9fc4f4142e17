//! The browser's storage. If it is blocked or full, everything still works, but nothing is saved.
//! [`fencelab_lesson::record`] says what is stored there.

#[cfg(test)]
mod in_memory;

#[cfg(not(test))]
use fencelab_lesson::record::Store;
use fencelab_lesson::review::Memory;

/// Who sees what is saved.
#[derive(Clone, Copy)]
pub enum Area {
    /// Local storage: all tabs.
    Browser,
    /// Session storage: this tab, until it's closed.
    Tab,
}

#[cfg(not(test))]
impl Area {
    fn storage(self) -> Option<web_sys::Storage> {
        // Outside a browser, where islands are rendered to HTML, asking for the window panics.
        if cfg!(not(target_arch = "wasm32")) {
            return None;
        }
        let window = web_sys::window()?;
        // In a sandboxed frame, even reading `localStorage` throws.
        match self {
            Self::Browser => window.local_storage().ok()?,
            Self::Tab => window.session_storage().ok()?,
        }
    }

    /// Each key that `is_wanted`, with its text.
    pub fn entries(self, is_wanted: impl Fn(&str) -> bool) -> Vec<(String, String)> {
        let Some(storage) = self.storage() else { return Vec::new() };
        let count = storage.length().unwrap_or(0);
        let keys = (0..count).filter_map(|place| storage.key(place).ok()?);
        keys.filter(|key| is_wanted(key))
            .filter_map(|key| self.load(&key).map(|text| (key, text)))
            .collect()
    }
}

#[cfg(not(test))]
impl Store for Area {
    fn load(&self, key: &str) -> Option<String> {
        self.storage()?.get_item(key).ok().flatten()
    }

    fn save(&self, key: &str, text: &str) -> bool {
        self.storage().is_some_and(|storage| storage.set_item(key, text).is_ok())
    }

    fn forget(&self, key: &str) -> bool {
        self.storage().is_some_and(|storage| storage.remove_item(key).is_ok())
    }
}

/// The reader's cards, now.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the cast saturates")]
pub fn memory() -> Memory<Area> {
    // If the clock is set to before 1970, this is 0, and everything is due.
    let now = (js_sys::Date::now() / 60_000.0).round() as u32;
    Memory { store: Area::Browser, now }
}
