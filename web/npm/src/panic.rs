//! Handles panics: the caller gets an `Error`, and the next call works.
//!
//! A panic leaves borrows and half-done changes behind, so the instance can't be used any more.
//! `library/guard.ts` catches the error and asks for a new instance.

use crate::error;
use std::panic::PanicHookInfo;
use wasm_bindgen::{handler::schedule_reinit, prelude::*, throw_val};

/// Sets the panic hook when the module is loaded, and again after a panic.
#[cfg_attr(feature = "package", wasm_bindgen(start, skip_typescript))]
#[cfg_attr(not(feature = "package"), wasm_bindgen(start))]
pub fn start() {
    std::panic::set_hook(Box::new(hook));
}

fn hook(info: &PanicHookInfo<'_>) {
    // A panic ends in a trap, which tells the caller nothing. Nothing on the stack is needed after
    // this, so throw an exception instead.
    throw_val(error::panicked(&info.to_string()).into());
}

/// Makes the next call use a new instance of the module.
#[cfg_attr(feature = "package", wasm_bindgen(skip_typescript))]
#[cfg_attr(not(feature = "package"), wasm_bindgen)]
pub fn recover() {
    // Not in the hook: wasm-bindgen compares an object's instance with the current one before it
    // replaces that one. So for one call, an object from before the panic would pass as a new one.
    schedule_reinit();
}
