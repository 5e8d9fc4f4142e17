//! `FencedStore` for JavaScript: wraps a `Store`.

use super::convert;
use crate::{
    error::Outcome,
    plain::{plain, policy_name},
};
use fencelab::{Policy, Reason, Store, StoreBackup, StoreRequest, Token, Versioned, Written};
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
    KeyReused,
    Changed {
        /// The row's version now.
        version: u32,
    },
    Exists,
    NoRow,
}

impl From<Reason> for StoreRefusal {
    fn from(reason: Reason) -> Self {
        match reason {
            Reason::Stale { seen } => Self::Stale { seen },
            Reason::Duplicate { seen } => Self::Duplicate { seen },
            Reason::Missing => Self::Missing,
            Reason::NotHolder { holder: Some(holder) } => Self::NotHolder { holder },
            Reason::OldOperation { last } => Self::OldOperation { last },
            Reason::NoKey => Self::NoKey,
            Reason::KeyReused => Self::KeyReused,
            Reason::Changed { version } => Self::Changed { version },
            Reason::Exists => Self::Exists,
            Reason::NoRow => Self::NoRow,
            Reason::NotHolder { holder: None } | Reason::Null | Reason::BelowMin { .. } => {
                unreachable!("this store has no lock of its own, no NULL and no minimum")
            }
        }
    }
}

fn refusal(reason: Reason) -> JsValue {
    plain(&StoreRefusal::from(reason)).unwrap_throw()
}

/// The policy of a name that JavaScript has checked.
pub fn policy_named(name: &str) -> Policy {
    let is_meant = |known: &Policy| policy_name(*known) == name;
    Policy::ALL.into_iter().find(is_meant).expect("the class has checked the policy")
}

/// A value stays in JavaScript, where the class copies it and compares its contents.
#[derive(Clone, Serialize)]
struct Value(#[serde(with = "serde_wasm_bindgen::preserve")] JsValue);

impl PartialEq for Value {
    fn eq(&self, other: &Self) -> bool {
        js_sys::Object::is(&self.0, &other.0)
    }
}

fn or_undefined(value: Option<Value>) -> JsValue {
    value.map(|value| value.0).unwrap_or_default()
}

#[cfg_attr(feature = "package", wasm_bindgen(skip_typescript))]
#[cfg_attr(not(feature = "package"), wasm_bindgen)]
pub struct RawStoreBackup(StoreBackup<Value>);

#[wasm_bindgen]
impl RawStoreBackup {
    /// The rows and the recorded writes.
    pub fn contents(&self) -> Outcome {
        plain(&self.0)
    }
}

/// A request without a row is about the row with the empty name, as in a timeline.
#[cfg_attr(feature = "package", wasm_bindgen(skip_typescript))]
#[cfg_attr(not(feature = "package"), wasm_bindgen)]
pub struct RawFencedStore(Store<Value>);

#[wasm_bindgen]
impl RawFencedStore {
    #[wasm_bindgen(constructor)]
    pub fn new(policy: &str, rows: Vec<String>, values: Vec<JsValue>) -> Self {
        let mut store = Store::new(policy_named(policy));
        for (row, value) in rows.iter().zip(values) {
            store = store.with_row(row, Value(value));
        }
        Self(store)
    }

    #[wasm_bindgen(unchecked_return_type = "Policy")]
    pub fn policy(&self) -> String {
        policy_name(self.0.policy())
    }

    /// Returns the row after the write, or `true` for a replay. Without a `value`, it only checks, and returns `true` for yes.
    #[expect(clippy::too_many_arguments, reason = "the class passes each property by itself")]
    #[wasm_bindgen(unchecked_return_type = "RowParts | true | StoreRefusal")]
    pub fn write(
        &mut self,
        row: &str,
        value: JsValue,
        token: Option<u64>,
        operation: Option<u32>,
        key: Option<String>,
        read_version: Option<u32>,
        read_value: JsValue,
    ) -> JsValue {
        let read = read_version.map(|version| {
            let value = (!read_value.is_undefined()).then_some(Value(read_value));
            Versioned { value, version }
        });
        let token = token.map(Token);
        let request =
            StoreRequest { row, token, operation, key: key.as_deref(), read: read.as_ref() };

        if value.is_undefined() {
            return self.0.check(&request).map_or_else(refusal, |()| JsValue::TRUE);
        }
        match self.0.submit(&request, Value(value)) {
            Ok(Written::Applied(_)) => self.row(row),
            Ok(Written::Replayed(_)) => JsValue::TRUE,
            Err(reason) => refusal(reason),
        }
    }

    #[wasm_bindgen(unchecked_return_type = "RowParts | StoreRefusal")]
    pub fn raise(&mut self, row: &str, token: u64) -> JsValue {
        self.0.raise(row, Token(token)).map_or_else(refusal, |()| self.row(row))
    }

    #[wasm_bindgen(unchecked_return_type = "RowParts")]
    pub fn row(&self, row: &str) -> JsValue {
        let Versioned { value, version } = self.0.get_versioned(row);
        convert::row(or_undefined(value), self.0.watermark(row), version)
    }

    pub fn recorded(&self, key: &str) -> JsValue {
        or_undefined(self.0.recorded(key).cloned())
    }

    pub fn backup(&self) -> RawStoreBackup {
        RawStoreBackup(self.0.backup())
    }

    pub fn restore(&mut self, backup: &RawStoreBackup, keeps_watermarks: bool) {
        if keeps_watermarks {
            self.0.restore_keeping_watermarks(&backup.0);
        } else {
            self.0.restore(&backup.0);
        }
    }
}
