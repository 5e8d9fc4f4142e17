//! JavaScript errors: `Error` objects with a `code`.

use fencelab::wording::Lang;
use js_sys::{Error, Object, Reflect};
use wasm_bindgen::prelude::*;

/// The result of an exported function: a value, or an `Error` to throw.
pub type Outcome<T = JsValue> = Result<T, Error>;

/// An argument is wrong. `argument` names it as the caller wrote it, and `sentence` says what would be right.
pub fn bad_argument(argument: &str, sentence: &dyn Fn(Lang) -> String) -> Error {
    let error = coded("bad-argument", &sentence(Lang::En));
    set(&error, "argument", &argument.into());

    let words = Object::new();
    for lang in Lang::ALL {
        set(&words, lang.as_tag(), &sentence(lang).into());
    }
    set(&error, "sentence", &words);
    error
}

/// A timeline can't be run, because its text has errors.
pub fn unreadable(message: &str, diagnostics: &JsValue) -> Error {
    let error = coded("unreadable-timeline", message);
    set(&error, "diagnostics", diagnostics);
    error
}

/// An error of the caller's own function. The guard throws its `cause`.
pub fn thrown_by_caller(cause: &JsValue) -> Error {
    let error = coded("thrown-by-caller", "");
    set(&error, "cause", cause);
    error
}

/// The core panicked.
pub fn panicked(message: &str) -> Error {
    let message = format!("a bug in fencelab: {message}. The next call works again");
    coded("panic", &message)
}

/// A result couldn't be converted to a JavaScript value. That's a bug, but not a panic.
pub fn not_serialised(error: &serde_wasm_bindgen::Error) -> Error {
    panicked(&error.to_string())
}

fn coded(code: &str, message: &str) -> Error {
    let error = Error::new(message);
    set(&error, "code", &code.into());
    error
}

fn set(object: &Object, property: &str, value: &JsValue) {
    // Setting a property of a new, ordinary object can't fail.
    let _ = Reflect::set(object, &property.into(), value);
}
