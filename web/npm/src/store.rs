//! `FencedStore` for JavaScript: checks a token and writes, in one atomic step.

use crate::{
    answer::{no, plain, yes},
    argument::{self, Properties},
    error::Outcome,
};
use fencelab::{
    named::{NamedAccepted, NamedRequest, NamedStore},
    store::Row,
    token::Token,
};
use serde::Serialize;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;

/// A write or a check, as JavaScript asks for it. It's read completely before the state is
/// borrowed, because a getter may call back.
struct Asked {
    /// A request without a row is about the row with the empty name, as in a timeline.
    row: String,
    token: Option<Token>,
    operation: Option<u32>,
    key: Option<String>,
    /// The version and the value that were read.
    read: Option<(u32, Option<String>)>,
}

const ASKED: [&str; 6] = ["row", "token", "value", "operation", "key", "read"];

impl Asked {
    fn of(request: &Properties<'_>) -> Outcome<Self> {
        let read = request.get("read")?;
        let read = match read.is_undefined() {
            true => None,
            false => {
                let read = Properties::of(&read, "request.read")?;
                let version = read.if_there("version", argument::index)?.unwrap_or(0);
                Some((version, read.if_there("value", argument::value)?))
            }
        };
        Ok(Self {
            row: request.if_there("row", argument::name)?.unwrap_or_default(),
            token: request.if_there("token", argument::token)?,
            operation: request.if_there("operation", argument::index)?,
            key: request.if_there("key", argument::name)?,
            read,
        })
    }

    fn request(&self, store: &NamedStore<String>) -> NamedRequest<'_> {
        let read = self.read.as_ref();
        NamedRequest {
            row: &self.row,
            token: self.token,
            operation: self.operation,
            key: self.key.as_deref(),
            read: read
                .map(|(version, value)| store.precondition(&self.row, *version, value.as_ref())),
        }
    }
}

/// A [`Row`] with its value as a string.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct RowReply<'a> {
    value: Option<&'a String>,
    watermark: Option<Token>,
    is_null: bool,
    version: u32,
    write: u32,
}

impl<'a> RowReply<'a> {
    fn new(store: &'a NamedStore<String>, row: &str) -> Self {
        let Row { value: _, watermark, null, version, write } = store.row(row);
        Self { value: store.value(row), watermark, is_null: null, version, write }
    }
}

#[derive(Serialize)]
struct WithRow<'a> {
    row: RowReply<'a>,
}

#[derive(Serialize)]
struct Written<'a> {
    row: RowReply<'a>,
    replayed: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    recorded: Option<String>,
}

#[derive(Serialize)]
struct Nothing {}

/// A store that can reject late writes. Each row has a value and a watermark. The store lives in
/// memory, and is for teaching and for tests.
///
/// With `greater` and `greater-or-equal`, the tokens that a row accepts never go backward. That
/// doesn't mean that only the current holder can write: until the store has *seen* `42n`, it
/// accepts `41n`. `raise` closes that gap.
#[wasm_bindgen]
pub struct FencedStore(RefCell<NamedStore<String>>);

#[wasm_bindgen]
impl FencedStore {
    /// Creates an empty store with this policy.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_param_type = "Policy")] policy: &JsValue,
    ) -> Outcome<FencedStore> {
        let policy = argument::policy(policy, "policy")?;
        Ok(Self(RefCell::new(NamedStore::new(policy))))
    }

    /// The store's policy.
    #[wasm_bindgen(getter, unchecked_return_type = "Policy")]
    pub fn policy(&self) -> String {
        argument::policy_name(self.0.borrow().policy()).unwrap_or_default()
    }

    /// Checks the token and writes. A rejected write changes nothing.
    #[wasm_bindgen(unchecked_return_type = "Written")]
    pub fn write(
        &self,
        #[wasm_bindgen(unchecked_param_type = "StoreWrite")] request: &JsValue,
    ) -> Outcome {
        let request = Properties::only(request, "request", &ASKED)?;
        let value = request.value("value")?;
        let asked = Asked::of(&request)?;

        let mut store = self.0.borrow_mut();
        let request = asked.request(&store);
        let (row, recorded) = match store.write(request, value) {
            Ok(NamedAccepted::Applied) => (asked.row, None),
            Ok(NamedAccepted::Replayed { row, value }) => (row, Some(value)),
            Err(reason) => return no("accepted", &reason),
        };
        let row = RowReply::new(&store, &row);
        yes("accepted", &Written { row, replayed: recorded.is_some(), recorded })
    }

    /// Checks whether this write would be accepted now. Nothing changes.
    #[wasm_bindgen(unchecked_return_type = "WouldAccept")]
    pub fn check(
        &self,
        #[wasm_bindgen(unchecked_param_type = "StoreCheck")] request: &JsValue,
    ) -> Outcome {
        let request = Properties::only(request, "request", &ASKED)?;
        let asked = Asked::of(&request)?;
        request.if_there("value", argument::value)?;

        let mut store = self.0.borrow_mut();
        let request = asked.request(&store);
        match store.check(request) {
            Ok(()) => yes("accepted", &Nothing {}),
            Err(reason) => no("accepted", &reason),
        }
    }

    /// Tells the store a token without writing anything, so that it rejects older ones from now on.
    /// With the policy `holder`, this is how a new holder is announced.
    ///
    /// With `greater`, a raise uses the token up, and your own write is then rejected. To raise and
    /// then write, choose `keyed` or `operation`.
    #[wasm_bindgen(unchecked_return_type = "Raised")]
    pub fn raise(
        &self,
        #[wasm_bindgen(unchecked_param_type = "StoreRaise")] request: &JsValue,
    ) -> Outcome {
        let request = Properties::only(request, "request", &["row", "token"])?;
        let row = request.if_there("row", argument::name)?.unwrap_or_default();
        let token = request.token("token")?;
        let mut store = self.0.borrow_mut();
        match store.raise(&row, token) {
            Ok(()) => yes("accepted", &WithRow { row: RowReply::new(&store, &row) }),
            Err(reason) => no("accepted", &reason),
        }
    }

    /// The current state of a row. A row that was never touched is empty.
    #[wasm_bindgen(unchecked_return_type = "Row")]
    pub fn row(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "string")] name: &JsValue,
    ) -> Outcome {
        let name = (!name.is_undefined()).then(|| argument::name(name, "name")).transpose()?;
        plain(&RowReply::new(&self.0.borrow(), &name.unwrap_or_default()))
    }

    /// The value that was written with an idempotency key. A retry can look here before it decides
    /// anything, such as that the balance is too low.
    pub fn recorded(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] key: &JsValue,
    ) -> Outcome<Option<String>> {
        let key = argument::name(key, "key")?;
        Ok(self.0.borrow().recorded(&key).cloned())
    }

    /// Copies all values, watermarks and idempotency keys.
    #[wasm_bindgen(unchecked_return_type = "StoreBackup")]
    pub fn backup(&self) -> FencedStore {
        Self(self.0.clone())
    }

    /// Goes back to a backup's values, watermarks and keys. The policy stays. Stale tokens are accepted
    /// again, unless you set `keepWatermarks`, or `raise` each row with a new token.
    pub fn restore(
        &self,
        #[wasm_bindgen(unchecked_param_type = "StoreBackup")] backup: &FencedStore,
        #[wasm_bindgen(unchecked_optional_param_type = "RestoreOptions")] options: &JsValue,
    ) -> Outcome<()> {
        let keeps_watermarks = if options.is_undefined() {
            false
        } else {
            let options = Properties::only(options, "options", &["keepWatermarks"])?;
            options.if_there("keepWatermarks", argument::yes_or_no)?.unwrap_or(false)
        };
        self.0.borrow_mut().restore(&backup.0.borrow(), keeps_watermarks);
        Ok(())
    }
}

#[cfg(feature = "panic-test")]
#[wasm_bindgen]
impl FencedStore {
    /// For tests: panics in the middle of a change, which is the worst moment.
    #[expect(clippy::panic, reason = "this is what it is for")]
    #[wasm_bindgen(js_name = panicForTest, skip_typescript)]
    pub fn panic_for_test(&self) {
        let _state = self.0.borrow_mut();
        panic!("asked for by a test");
    }
}
