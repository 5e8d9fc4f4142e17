//! `parse`, `format` and edits: everything that works on a text without running it.
//!
//! Edits are made on the JavaScript string itself, so that all other code units stay unchanged.

use crate::{
    argument::{self, Properties},
    error::{Outcome, bad_argument},
    plain::plain,
    source::{Source, units_read},
    view::ParsedView,
};
use fencelab::{
    ids::StoreId,
    program::Document,
    say,
    timeline::{self, ast::Span},
};
use js_sys::JsString;
use serde::Serialize;
use wasm_bindgen::prelude::*;

/// Parses a timeline or a program. It never fails on a string: the result has everything that could be parsed,
/// and diagnostics for the rest. A lone surrogate is read as U+FFFD.
#[wasm_bindgen(unchecked_return_type = "Parsed")]
pub fn parse(#[wasm_bindgen(unchecked_param_type = "string")] text: &JsValue) -> Outcome {
    let source = Source::read(text)?;
    source.naming().shape(&ParsedView::of(&source.document))
}

/// Formats a timeline or a program: plain spelling, labels in a column, single spaces. Its meaning, its comments and the lines
/// that can't be parsed stay the same. Formatting twice changes nothing more. A text that is too
/// long or not well-formed is returned unchanged.
#[wasm_bindgen(unchecked_return_type = "string")]
pub fn format(#[wasm_bindgen(unchecked_param_type = "string")] text: &JsValue) -> Outcome {
    let string = argument::string(text, "text")?;
    if string.length() >= units_read() {
        return Ok(text.clone());
    }
    let read = String::from(&string);
    match read.contains('\u{FFFD}') && JsValue::from_str(&read) != *text {
        true => Ok(text.clone()),
        false => Ok(Document::format(&read).into()),
    }
}

/// Maximum length of a text after an edit, in UTF-16 code units: well below what engines can hold.
const EDITED_UNITS_MAX: u32 = 1 << 28;

/// Applies an edit: replaces the code units of `edit.span` with `edit.text`, and keeps all others.
/// A diagnostic's `fix` is an edit.
#[wasm_bindgen(unchecked_return_type = "string")]
pub fn edit(
    #[wasm_bindgen(unchecked_param_type = "string")] text: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "Edit")] edit: &JsValue,
) -> Outcome {
    let text = argument::string(text, "text")?;
    let edit = Properties::of(edit, "edit")?;
    let (start, end) = span(&text, &edit.get("span")?, "edit.span")?;
    let new = argument::string(&edit.get("text")?, "edit.text")?;
    if text.length().saturating_add(new.length()) > EDITED_UNITS_MAX {
        return Err(bad_argument(
            "edit.text",
            &|lang| say!(lang, zh: "edit.text太长", en: "edit.text is too long"),
        ));
    }
    let (before, after) = (text.slice(0, start), text.slice(end, text.length()));
    Ok(before.concat(&new).concat(&after).into())
}

/// Creates an edit that changes a time or a length of time to `ms` milliseconds. The span comes
/// from a drag handle, or from any other time in the text. The number keeps its unit if it can:
/// `30s` becomes `5s`, not `5000ms`.
#[wasm_bindgen(js_name = setTime, unchecked_return_type = "Edit")]
pub fn set_time(
    #[wasm_bindgen(unchecked_param_type = "string")] text: &JsValue,
    #[wasm_bindgen(js_name = span, unchecked_param_type = "Span")] where_to: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "number")] ms: &JsValue,
) -> Outcome {
    let text = argument::string(text, "text")?;
    let (start, end) = span(&text, where_to, "span")?;
    let to = argument::time(ms, "ms")?;
    let number = String::from(text.slice(start, end.min(start + TIME_UNITS_MAX)));
    if end - start > TIME_UNITS_MAX || timeline::parse_time(&number).is_err() {
        return Err(bad_argument("span", &|lang| {
            say!(lang,
                zh: "span必须对应文本里的一个时间，比如30s",
                en: "span must be that of a time in the text, such as 30s")
        }));
    }
    let new = timeline::set_time(&number, Span::new(0, number.len()), to).text;
    plain(&UnitsEdit { span: Units { start, end }, text: &new })
}

/// Maximum length of a time in the text, in code units. No real one comes near it.
const TIME_UNITS_MAX: u32 = 128;

/// How much of a store's name is read, in code units. A text's names are far shorter.
const NAME_UNITS_MAX: u32 = 1_024;

/// Creates an edit that changes a store's policy.
#[wasm_bindgen(js_name = setPolicy, unchecked_return_type = "Edit")]
pub fn set_policy(
    #[wasm_bindgen(unchecked_param_type = "string")] text: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "string")] store: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "Policy")] policy: &JsValue,
) -> Outcome {
    let source = Source::read(text)?;
    let name = String::from(argument::string(store, "store")?.slice(0, NAME_UNITS_MAX));
    let policy = argument::policy(policy, "policy")?;
    let stores = &source.document.parsed().timeline.cast.stores;
    let Some((id, _)) = (0..).zip(stores).find(|(_, known)| **known == name) else {
        let there = stores.join(", ");
        return Err(bad_argument("store", &|lang| {
            say!(lang,
                zh: "文本里没有声明存储{name:?}，已声明的有：{there}",
                en: "the text declares no store {name:?}; it declares: {there}")
        }));
    };
    match timeline::set_policy(source.document.parsed(), StoreId(id), policy) {
        Some(edit) => source.naming().shape(&edit),
        None => Err(bad_argument(
            "store",
            &|lang| say!(lang, zh: "声明存储{name:?}的那一行有语法错误", en: "the line of store {name:?} cannot be read"),
        )),
    }
}

/// An edit whose span already counts UTF-16 code units.
#[derive(Serialize)]
struct UnitsEdit<'a> {
    span: Units,
    text: &'a str,
}

/// A piece of a text, in UTF-16 code units: `text.slice(span.start, span.end)`.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Span"))]
pub struct Units {
    /// The first code unit, from 0.
    start: u32,
    /// The code unit after the last.
    end: u32,
}

/// Reads a span of this text. It must not split a character.
fn span(text: &JsString, value: &JsValue, argument: &'static str) -> Outcome<(u32, u32)> {
    let properties = Properties::of(value, argument)?;
    let end_of = |key| argument::index(&properties.get(key)?, &properties.path(key));
    let (start, end) = (end_of("start")?, end_of("end")?);
    if start > end || end > text.length() || within(text, start) || within(text, end) {
        let length = text.length();
        return Err(bad_argument(argument, &|lang| {
            say!(lang,
                zh: "{argument}必须是文本中的一段。文本有{length}个UTF-16码元，{start}到{end}不是其中的一段",
                en: "{argument} must be a piece of the text, which has {length} UTF-16 code units; {start} to {end} is none")
        }));
    }
    Ok((start, end))
}

/// Whether this index is in the middle of a surrogate pair.
fn within(text: &JsString, place: u32) -> bool {
    let unit = |place: u32| text.char_code_at(place);
    place > 0
        && (55_296.0..56_320.0).contains(&unit(place - 1))
        && (56_320.0..57_344.0).contains(&unit(place))
}
