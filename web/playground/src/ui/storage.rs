//! Saves the reader's texts and answers in the browser's local storage. If it is blocked or full, everything still
//! works, but nothing is saved.

use web_sys::Storage;

/// Who sees what is saved.
#[derive(Clone, Copy)]
pub enum Area {
    /// Local storage: all tabs.
    Browser,
    /// Session storage: this tab, until it's closed.
    Tab,
}

impl Area {
    fn storage(self) -> Option<Storage> {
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

    pub fn load(self, key: &str) -> Option<String> {
        self.storage()?.get_item(key).ok().flatten()
    }

    pub fn save(self, key: &str, text: &str) -> bool {
        self.storage().is_some_and(|storage| storage.set_item(key, text).is_ok())
    }

    pub fn forget(self, key: &str) -> bool {
        self.storage().is_some_and(|storage| storage.remove_item(key).is_ok())
    }

    /// Saves a text and the one that it replaced. `None` deletes either. Returns whether that worked for `text`.
    pub fn save_with_undo(self, key: &str, text: Option<&str>, replaced: Option<&str>) -> bool {
        let set = |key: &str, text: Option<&str>| match text {
            Some(text) => self.save(key, text),
            None => self.forget(key),
        };
        if !set(key, text) {
            return false;
        }
        // If this fails, undoing works until the page is closed.
        set(&replaced_key(key), replaced);
        true
    }
}

/// The text saved under this key.
pub fn load(key: &str) -> Option<String> {
    Area::Browser.load(key)
}

/// Each key that begins with `prefix`, with its text.
pub fn all(prefix: &str) -> Vec<(String, String)> {
    let Some(storage) = Area::Browser.storage() else { return Vec::new() };
    let keys = (0..storage.length().unwrap_or(0)).filter_map(|place| storage.key(place).ok()?);
    keys.filter(|key| key.starts_with(prefix))
        .filter_map(|key| load(&key).map(|text| (key, text)))
        .collect()
}

/// Saves a text. Returns whether that worked.
pub fn save(key: &str, text: &str) -> bool {
    Area::Browser.save(key, text)
}

/// Deletes a saved text. Returns whether storage is available.
pub fn forget(key: &str) -> bool {
    Area::Browser.forget(key)
}

/// Where the text is saved that the page replaced.
pub fn replaced_key(key: &str) -> String {
    [key, ":before"].concat()
}
