//! `FencedStore` for JavaScript: checks a token and writes, in one atomic step.

use super::reply;
use crate::plain::{plain, policy_name};
use fencelab::{
    named::{NamedAccepted, NamedRequest, NamedStore},
    store::{Policy, Read, Reason},
    token::Token,
};
use js_sys::JsString;
use serde::Serialize;
use wasm_bindgen::prelude::*;

/// Why a store said no.
#[derive(Serialize)]
#[serde(tag = "reason", rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum StoreRefusal {
    Stale {
        /// The newer token that this row has seen.
        seen: Token,
    },
    Duplicate {
        /// This very token. The policy accepts each token only once.
        seen: Token,
    },
    Missing,
    NotHolder {
        /// The token that the store was told of last.
        holder: Token,
    },
    OldOperation {
        /// The highest operation number under this token so far.
        last: u32,
    },
    NoKey,
    Changed {
        /// The row's version now.
        version: u32,
    },
    Exists,
    NoRow,
    Null,
}

fn refusal(reason: Reason) -> JsValue {
    let refusal = match reason {
        Reason::Stale { seen } => StoreRefusal::Stale { seen },
        Reason::Duplicate { seen } => StoreRefusal::Duplicate { seen },
        Reason::Missing => StoreRefusal::Missing,
        Reason::NotHolder { holder: Some(holder) } => StoreRefusal::NotHolder { holder },
        Reason::OldOperation { last } => StoreRefusal::OldOperation { last },
        Reason::NoKey => StoreRefusal::NoKey,
        Reason::Changed { version } => StoreRefusal::Changed { version },
        Reason::Exists => StoreRefusal::Exists,
        Reason::NoRow => StoreRefusal::NoRow,
        Reason::Null => StoreRefusal::Null,
        Reason::NotHolder { holder: None } | Reason::BelowMin { .. } => {
            unreachable!("this store keeps no lock, and its writes have no minimum")
        }
    };
    plain(&refusal).unwrap_throw()
}

/// The state of a `FencedStore`. A clone serves as a backup.
///
/// A request without a row is about the row with the empty name, as in a timeline.
#[cfg_attr(feature = "package", wasm_bindgen(skip_typescript))]
#[cfg_attr(not(feature = "package"), wasm_bindgen)]
#[derive(Clone)]
pub struct RawFencedStore {
    /// Values stay JavaScript's strings, so they're never copied.
    store: NamedStore<JsValue>,
    has_named_rows: bool,
}

#[wasm_bindgen]
impl RawFencedStore {
    #[wasm_bindgen(constructor)]
    pub fn new(policy: &str) -> Self {
        let is_meant = |known: &Policy| policy_name(*known) == policy;
        let policy =
            Policy::ALL.into_iter().find(is_meant).expect("the class has checked the policy");
        Self { store: NamedStore::new(policy), has_named_rows: false }
    }

    #[wasm_bindgen(unchecked_return_type = "Policy")]
    pub fn policy(&self) -> String {
        policy_name(self.store.policy())
    }

    /// Sets up a row without a token.
    pub fn insert(&mut self, row: &str, value: JsValue) {
        self.store.insert(row, value);
        self.note_row(row);
    }

    /// Returns the row after the write or, for a replay, the name of the row that the key's first write went to.
    #[expect(clippy::too_many_arguments, reason = "the class passes each property by itself")]
    #[wasm_bindgen(unchecked_return_type = "RowParts | string | StoreRefusal")]
    pub fn write(
        &mut self,
        row: &str,
        value: JsValue,
        token: Option<u64>,
        operation: Option<u32>,
        key: Option<String>,
        read_version: Option<u32>,
        read_value: Option<JsString>,
    ) -> JsValue {
        let read = self.precondition(row, read_version, read_value);
        let request =
            NamedRequest { row, token: token.map(Token), operation, key: key.as_deref(), read };
        match self.check_row(row).and_then(|()| self.store.write(request, value)) {
            Ok(NamedAccepted::Applied(written)) => {
                self.note_row(row);
                reply::row(written)
            }
            Ok(NamedAccepted::Replayed { row, .. }) => row.into(),
            Err(reason) => refusal(reason),
        }
    }

    #[wasm_bindgen(unchecked_return_type = "StoreRefusal | undefined")]
    pub fn check(
        &mut self,
        row: &str,
        token: Option<u64>,
        operation: Option<u32>,
        key: Option<String>,
        read_version: Option<u32>,
        read_value: Option<JsString>,
    ) -> JsValue {
        let read = self.precondition(row, read_version, read_value);
        let request =
            NamedRequest { row, token: token.map(Token), operation, key: key.as_deref(), read };
        match self.check_row(row).and_then(|()| self.store.check(request)) {
            Ok(()) => JsValue::UNDEFINED,
            Err(reason) => refusal(reason),
        }
    }

    #[wasm_bindgen(unchecked_return_type = "RowParts | StoreRefusal")]
    pub fn raise(&mut self, row: &str, token: u64) -> JsValue {
        match self.check_row(row).and_then(|()| self.store.raise(row, Token(token))) {
            Ok(()) => {
                self.note_row(row);
                self.row(row)
            }
            Err(reason) => refusal(reason),
        }
    }

    #[wasm_bindgen(unchecked_return_type = "RowParts")]
    pub fn row(&self, row: &str) -> JsValue {
        reply::row(self.store.row(row))
    }

    #[wasm_bindgen(unchecked_return_type = "string | undefined")]
    pub fn value(&self, row: &str) -> JsValue {
        self.store.value(row).cloned().unwrap_or_default()
    }

    pub fn rows(&self) -> Vec<String> {
        self.store.rows().map(str::to_owned).collect()
    }

    #[wasm_bindgen(unchecked_return_type = "string | undefined")]
    pub fn recorded(&self, key: &str) -> JsValue {
        self.store.recorded(key).cloned().unwrap_or_default()
    }

    pub fn keys(&self) -> Vec<String> {
        self.store.keys().map(str::to_owned).collect()
    }

    pub fn backup(&self) -> Self {
        self.clone()
    }

    pub fn restore(&mut self, backup: &RawFencedStore, keeps_watermarks: bool) {
        self.store.restore(&backup.store, keeps_watermarks);
        self.has_named_rows |= backup.has_named_rows;
    }

    /// For tests: panics in the middle of a change, which is the worst moment.
    #[cfg(feature = "panic-test")]
    #[expect(clippy::panic, reason = "this is what it is for")]
    #[wasm_bindgen(js_name = panicForTest)]
    pub fn panic_for_test(&mut self) {
        panic!("asked for by a test");
    }
}

impl RawFencedStore {
    /// Among named rows, a request without a row is a slip, and no row's watermark would stop it.
    fn check_row(&self, row: &str) -> Result<(), Reason> {
        if row.is_empty() && self.has_named_rows { Err(Reason::NoRow) } else { Ok(()) }
    }

    /// Records that the store has this row.
    fn note_row(&mut self, row: &str) {
        self.has_named_rows |= !row.is_empty();
    }

    fn precondition(
        &self,
        row: &str,
        version: Option<u32>,
        value: Option<JsString>,
    ) -> Option<Read> {
        Some(self.store.precondition(row, version?, value.map(JsValue::from).as_ref()))
    }
}
