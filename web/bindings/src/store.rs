//! `FencedStore` for JavaScript: checks a token and writes, in one atomic step.

use crate::{
    answer::{no, plain, yes},
    argument::{self, Properties},
    compat,
    error::Outcome,
    names::Numbers,
};
use fencelab::{
    ids::{Cast, KeyId, LockId, RowId, Value, ValueId},
    store::{self, Accepted, Read, Reason, Row, StoreSettings, WriteRequest},
    token::Token,
};
use serde::Serialize;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;

struct State {
    store: store::FencedStore,
    rows: Numbers,
    keys: Numbers,
    /// Values are numbered, so that equal values can be recognised.
    values: Numbers,
    cast: Cast,
}

/// A write or a check, as JavaScript asks for it. It's read completely before the state is
/// borrowed, because a getter may call back.
struct Asked {
    row: Option<String>,
    token: Option<Token>,
    value: Option<String>,
    operation: Option<u32>,
    key: Option<String>,
    /// The version and the value that were read.
    read: Option<(u32, Option<String>)>,
}

const ASKED: [&str; 7] = ["row", "token", "value", "operation", "key", "read", compat::OWNER];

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
            row: request.if_there("row", argument::name)?,
            token: request.if_there("token", argument::token)?,
            value: request.if_there("value", argument::value)?,
            operation: request.if_there("operation", argument::index)?,
            key: request.if_there("key", argument::name)?,
            read,
        })
    }
}

#[derive(Serialize)]
struct WithRow {
    row: Row,
}

#[derive(Serialize)]
struct Written {
    row: Row,
    replayed: bool,
}

#[derive(Serialize)]
struct Nothing {}

impl State {
    /// Forgets names and values that the store doesn't need: of rejected writes, and replaced ones.
    fn forget(&mut self) {
        let Self { store, rows, keys, values, cast } = self;
        rows.forget(&mut cast.rows, || store.rows().map(|row| row.0));
        keys.forget(&mut cast.keys, || store.keys().map(|key| key.0));
        let text = |row| match store.row(row).value {
            Some(Value::Text(id)) => Some(id.0),
            Some(Value::Number(_)) | None => None,
        };
        values.forget(&mut cast.values, || store.rows().filter_map(text));
    }

    /// The row with this name. Without a name, it's the row with the empty name, as in a timeline.
    fn row(&mut self, name: Option<String>) -> Outcome<RowId> {
        let row = self.rows.number(name.unwrap_or_default(), &mut self.cast.rows)?;
        Ok(RowId(row))
    }

    fn value(&mut self, value: String) -> Outcome<Value> {
        self.values.number(value, &mut self.cast.values).map(|id| Value::Text(ValueId(id)))
    }

    fn offer(&mut self, asked: Asked) -> Outcome<WriteRequest> {
        self.forget();
        let Self { keys, cast, .. } = &mut *self;
        let key = asked.key.map(|key| keys.number(key, &mut cast.keys)).transpose()?;
        let read = match asked.read {
            Some((version, value)) => {
                Some(Read { version, value: value.map(|value| self.value(value)).transpose()? })
            }
            None => None,
        };
        Ok(WriteRequest {
            row: self.row(asked.row)?,
            value: self.value(asked.value.unwrap_or_default())?,
            adds: false,
            min: None,
            token: asked.token,
            lock: LockId::default(),
            operation: asked.operation,
            key: key.map(KeyId),
            read,
        })
    }

    fn answer(&self, answer: &Result<Row, Reason>) -> Outcome {
        match answer {
            Ok(row) => yes("accepted", &WithRow { row: *row }, &self.cast),
            Err(reason) => no("accepted", reason, &self.cast),
        }
    }
}

/// A store that can reject late writes. Each row has a value and a watermark.
///
/// With `greater` and `greater-or-equal`, the tokens that a row accepts never go backward. That
/// doesn't mean that only the current holder can write: until the store has *seen* `42n`, it
/// accepts `41n`. `raise` closes that gap.
#[wasm_bindgen]
pub struct FencedStore(RefCell<State>);

#[wasm_bindgen]
impl FencedStore {
    /// Creates an empty store with this policy.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_param_type = "Policy")] policy: &JsValue,
    ) -> Outcome<FencedStore> {
        let policy = argument::policy(policy, "policy")?;
        Ok(Self(RefCell::new(State {
            store: store::FencedStore::new(StoreSettings::new(policy)),
            rows: Numbers::default(),
            keys: Numbers::default(),
            values: Numbers::default(),
            cast: Cast::default(),
        })))
    }

    /// The store's policy.
    #[wasm_bindgen(getter, unchecked_return_type = "Policy")]
    pub fn policy(&self) -> String {
        argument::policy_name(self.0.borrow().store.policy()).unwrap_or_default()
    }

    /// Checks the token and writes. A rejected write changes nothing.
    #[wasm_bindgen(unchecked_return_type = "Written")]
    pub fn write(
        &self,
        #[wasm_bindgen(unchecked_param_type = "StoreWrite")] request: &JsValue,
    ) -> Outcome {
        let request = Properties::only(request, "request", &ASKED)?;
        request.value("value")?;
        let asked = Asked::of(&request)?;
        let mut state = self.0.borrow_mut();
        let offer = state.offer(asked)?;
        match state.store.write(&offer) {
            Ok(Accepted { row, replayed }) => {
                yes("accepted", &Written { row, replayed }, &state.cast)
            }
            Err(reason) => no("accepted", &reason, &state.cast),
        }
    }

    /// Checks whether this write would be accepted now. Nothing changes.
    #[wasm_bindgen(unchecked_return_type = "WouldAccept")]
    pub fn check(
        &self,
        #[wasm_bindgen(unchecked_param_type = "StoreCheck")] request: &JsValue,
    ) -> Outcome {
        let asked = Asked::of(&Properties::only(request, "request", &ASKED)?)?;
        let mut state = self.0.borrow_mut();
        let offer = state.offer(asked)?;
        match state.store.check(&offer) {
            Ok(()) => yes("accepted", &Nothing {}, &state.cast),
            Err(reason) => no("accepted", &reason, &state.cast),
        }
    }

    /// Tells the store a token without writing anything, so that it rejects older ones from now on.
    /// With the policy `holder`, this is how a new holder is announced.
    #[wasm_bindgen(unchecked_return_type = "Raised")]
    pub fn raise(
        &self,
        #[wasm_bindgen(unchecked_param_type = "StoreRaise")] request: &JsValue,
    ) -> Outcome {
        let request = Properties::only(request, "request", &["row", "token"])?;
        let row = request.if_there("row", argument::name)?;
        let token = request.token("token")?;
        let mut state = self.0.borrow_mut();
        state.forget();
        let row = state.row(row)?;
        let answer = state.store.raise(LockId::default(), row, token);
        state.answer(&answer)
    }

    /// The current state of a row. A row that was never touched is empty.
    #[wasm_bindgen(unchecked_return_type = "Row")]
    pub fn row(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "string")] name: &JsValue,
    ) -> Outcome {
        let name = (!name.is_undefined()).then(|| argument::name(name, "name")).transpose()?;
        let mut state = self.0.borrow_mut();
        state.forget();
        let row = state.row(name)?;
        plain(&state.store.row(row), &state.cast)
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
