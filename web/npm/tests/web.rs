//! The exported functions, called with JavaScript values in a real browser. `browser.test.mjs` has the classes, which are
//! partly JavaScript.

#![cfg(target_arch = "wasm32")]
#![expect(clippy::unwrap_used, reason = "a test may panic")]

use fencelab_bindings::{edit, flips, format, handles, parse, run, set_policy, set_time};
use js_sys::{Array, BigInt, Error, Object, Reflect};
use wasm_bindgen::{JsCast, prelude::*};
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

const SEED: &str = include_str!("../../../tests/timelines/ok/seed.tl");

/// A property, by its path.
fn at(value: &JsValue, path: &str) -> JsValue {
    path.split('.').fold(value.clone(), |value, key| Reflect::get(&value, &key.into()).unwrap())
}

fn text_at(value: &JsValue, path: &str) -> String {
    at(value, path).as_string().unwrap()
}

fn code(error: &Error) -> String {
    text_at(error, "code")
}

#[wasm_bindgen_test]
fn the_seed_runs_and_every_expectation_is_met() {
    let run = run(&SEED.into()).unwrap();
    assert_eq!(at(&run, "passed"), JsValue::TRUE);
    assert_eq!(text_at(&run, "outcome.kind"), "late-refused");
    assert_eq!(text_at(&run, "events.0.client"), "A");
    assert!(text_at(&run, "events.0.sentence.zh").contains("令牌41"));
}

#[wasm_bindgen_test]
fn objects_are_plain_and_tokens_are_bigints() {
    let run = run(&SEED.into()).unwrap();
    let grant = at(&run, "events.0.grant");
    assert_eq!(Object::get_prototype_of(&grant), Object::get_prototype_of(&Object::new()));
    let token = at(&grant, "token");
    assert_eq!(token.dyn_ref::<BigInt>(), Some(&BigInt::from(41_u64)));
    assert_eq!(at(&grant, "expiresAt").as_f64(), Some(10_000.0));
}

#[wasm_bindgen_test]
fn a_text_is_read_mended_and_laid_out() {
    let text = JsValue::from("# 🧪锁\nlock L  lease 10s\nA   aquire");
    let parsed = parse(&text).unwrap();
    assert_eq!(at(&parsed, "readable"), JsValue::FALSE);
    let diagnostic = at(&parsed, "diagnostics.0");
    assert_eq!(at(&diagnostic, "span.start").as_f64(), Some(28.0));
    let mended = edit(&text, &at(&diagnostic, "fix")).unwrap();
    let formatted = format(&mended).unwrap().as_string().unwrap();
    assert!(formatted.ends_with("\nA acquire"), "{formatted}");
    let error = run(&text).unwrap_err();
    assert_eq!(code(&error), "unreadable-timeline");
    assert_eq!(Array::from(&at(&error, "diagnostics")).length(), 1);
}

#[wasm_bindgen_test]
fn a_drag_is_an_edit_and_a_flip_point_says_where_it_matters() {
    let text = JsValue::from(SEED);
    let pause = at(&handles(&text).unwrap(), "1");
    assert_eq!(text_at(&pause, "kind"), "pause-end");
    assert_eq!(at(&flips(&text, &1.into()).unwrap(), "0.value").as_f64(), Some(9_000.0));
    let change = set_time(&text, &at(&pause, "span"), &5_000.into()).unwrap();
    let shorter = edit(&text, &change).unwrap();
    assert_eq!(text_at(&run(&shorter).unwrap(), "outcome.kind"), "in-order");
}

#[wasm_bindgen_test]
fn without_a_check_a_write_is_lost() {
    let text = JsValue::from(SEED);
    let change = set_policy(&text, &"S".into(), &"any".into()).unwrap();
    let run = run(&edit(&text, &change).unwrap()).unwrap();
    assert_eq!(text_at(&run, "outcome.kind"), "overwritten");
}

#[wasm_bindgen_test]
fn nothing_is_coerced() {
    for value in [JsValue::UNDEFINED, JsValue::NULL, 1.into(), Array::new().into()] {
        assert_eq!(code(&parse(&value).unwrap_err()), "bad-argument");
    }
}
