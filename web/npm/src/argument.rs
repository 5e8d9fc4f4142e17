//! Checks arguments from JavaScript. Nothing is coerced: a wrong argument is an error that names it
//! and says what would be right.

use crate::{
    error::{Outcome, bad_argument},
    plain::policy_name,
};
use fencelab::{pick, say, store::Policy, time::Ms, wording::Lang};
use js_sys::{Array, BigInt, Function, JsString, Number, Reflect};
use std::ops::RangeInclusive;
use wasm_bindgen::{JsCast, prelude::*};

/// An object whose properties are arguments.
pub struct Properties<'a> {
    object: &'a JsValue,
    name: &'static str,
}

impl<'a> Properties<'a> {
    /// The properties of any object.
    pub fn of(object: &'a JsValue, name: &'static str) -> Outcome<Self> {
        if !object.is_object() || is_array(object) {
            return Err(expected(name, ["对象", "an object"], object));
        }
        Ok(Self { object, name })
    }

    /// The properties of an object that may have no others, because a misspelt option would go
    /// unnoticed.
    pub fn only(object: &'a JsValue, name: &'static str, known: &[&str]) -> Outcome<Self> {
        let properties = Self::of(object, name)?;
        let keys = Reflect::own_keys(object).map_err(|cause| unreadable(name, &cause))?;
        for key in keys {
            let key = word(&key).unwrap_or_else(|| describe(&key, Lang::En));
            if !known.contains(&key.as_str()) {
                let known = known.join(", ");
                return Err(bad_argument(&properties.path(&key), &|lang| {
                    say!(lang,
                        zh: "{name}没有属性`{key}`，可用的属性有：{known}",
                        en: "{name} has no property `{key}`; it takes {known}")
                }));
            }
        }
        Ok(properties)
    }

    /// A property, which may be absent.
    pub fn get(&self, key: &str) -> Outcome {
        Reflect::get(self.object, &key.into()).map_err(|cause| unreadable(&self.path(key), &cause))
    }

    /// The property as the caller would write it.
    pub fn path(&self, key: &str) -> String {
        format!("{}.{key}", self.name)
    }

    /// Reads a property only if it is there.
    pub fn if_there<T>(
        &self,
        key: &str,
        read: impl FnOnce(&JsValue, &str) -> Outcome<T>,
    ) -> Outcome<Option<T>> {
        let value = self.get(key)?;
        (!value.is_undefined()).then(|| read(&value, &self.path(key))).transpose()
    }
}

/// The error for a getter or a proxy that throws.
fn unreadable(argument: &str, cause: &JsValue) -> js_sys::Error {
    let error = bad_argument(
        argument,
        &|lang| say!(lang, zh: "无法读取{argument}", en: "{argument} cannot be read"),
    );
    error.set_cause(cause);
    error
}

/// A string as JavaScript holds it, including lone surrogates.
pub fn string(value: &JsValue, argument: &str) -> Outcome<JsString> {
    match value.is_string() {
        true => Ok(value.clone().unchecked_into()),
        false => Err(expected(argument, ["字符串", "a string"], value)),
    }
}

/// A virtual time, or a length of time, in milliseconds.
pub fn time(value: &JsValue, argument: &str) -> Outcome<Ms> {
    match whole(value, Ms::MAX.0) {
        Some(ms) => Ok(Ms(ms)),
        None => {
            let max = Ms::MAX.0;
            let zh = format!("0到{max}（一天）之间的整数毫秒");
            let en = format!("a whole number of milliseconds from 0 to {max} (one day)");
            Err(expected(argument, [&zh, &en], value))
        }
    }
}

/// An index into a list or a text.
pub fn index(value: &JsValue, argument: &str) -> Outcome<u32> {
    whole(value, u32::MAX)
        .ok_or_else(|| expected(argument, ["非负整数", "a whole number from 0"], value))
}

/// A whole number in a range.
pub fn within(value: &JsValue, argument: &str, range: &RangeInclusive<u32>) -> Outcome<u32> {
    whole(value, u32::MAX).filter(|number| range.contains(number)).ok_or_else(|| {
        let (min, max) = (range.start(), range.end());
        let zh = format!("{min}到{max}之间的整数");
        let en = format!("a whole number from {min} to {max}");
        expected(argument, [&zh, &en], value)
    })
}

/// A switch.
pub fn yes_or_no(value: &JsValue, argument: &str) -> Outcome<bool> {
    value.as_bool().ok_or_else(|| expected(argument, ["true或false", "true or false"], value))
}

/// Something to call.
pub fn function(value: &JsValue, argument: &str) -> Outcome<Function> {
    let function = value.is_function().then(|| value.clone().unchecked_into());
    function.ok_or_else(|| expected(argument, ["函数", "a function"], value))
}

/// A store's policy.
pub fn policy(value: &JsValue, argument: &str) -> Outcome<Policy> {
    let named = Policy::ALL.map(|policy| (policy_name(policy), policy));
    one_of(value, argument, &named)
}

/// One of several words, each with its meaning.
pub fn one_of<T: Copy>(
    value: &JsValue,
    argument: &str,
    named: &[(impl AsRef<str>, T)],
) -> Outcome<T> {
    let given = word(value);
    let known = named.iter().find(|(name, _)| given.as_deref() == Some(name.as_ref()));
    known.map(|(_, meaning)| *meaning).ok_or_else(|| {
        let names: Vec<&str> = named.iter().map(|(name, _)| name.as_ref()).collect();
        let names = names.join(", ");
        expected(argument, [&format!("{names}之一"), &format!("one of {names}")], value)
    })
}

/// An array of such words. It isn't empty, and isn't longer than the list of words.
pub fn some_of<T: Copy>(value: &JsValue, argument: &str, named: &[(&str, T)]) -> Outcome<Vec<T>> {
    let most = u32::try_from(named.len()).unwrap_or(u32::MAX);
    let read =
        |key: JsValue| Reflect::get(value, &key).map_err(|cause| unreadable(argument, &cause));
    let length = if is_array(value) { whole(&read("length".into())?, most) } else { None };
    let Some(length @ 1..) = length else {
        let zh = format!("含1到{most}个词的数组");
        let en = format!("an array of 1 to {most} words");
        return Err(expected(argument, [&zh, &en], value));
    };
    (0..length)
        .map(|index| one_of(&read(index.into())?, &format!("{argument}[{index}]"), named))
        .collect()
}

/// A short string. A longer one can't match any known word, so it isn't copied.
fn word(value: &JsValue) -> Option<String> {
    let string: &JsString = value.is_string().then(|| value.unchecked_ref())?;
    (string.length() <= WORD_UNITS_MAX).then(|| string.into())
}

const WORD_UNITS_MAX: u32 = 64;

fn whole(value: &JsValue, max: u32) -> Option<u32> {
    let number = value.as_f64()?;
    let fits = number.fract() == 0.0 && (0.0..=f64::from(max)).contains(&number);
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "checked above")]
    fits.then_some(number as u32)
}

/// The error for a value that isn't what the Chinese and the English words describe.
fn expected(argument: &str, [zh, en]: [&str; 2], value: &JsValue) -> js_sys::Error {
    bad_argument(argument, &|lang| {
        let actual = describe(value, lang);
        say!(lang, zh: "{argument}必须是{zh}，不能是{actual}", en: "{argument} must be {en}, not {actual}")
    })
}

/// Maximum number of characters of a value that an error message repeats.
const SAID_CHARS_MAX: usize = 40;

/// Describes a value without calling any of its own code.
fn describe(value: &JsValue, lang: Lang) -> String {
    if let Some(number) = value.dyn_ref::<Number>() {
        return digits(number);
    }
    if let Some(big) = value.dyn_ref::<BigInt>() {
        let other = pick!(lang, zh: "超出范围的bigint", en: "another bigint");
        return u64::try_from(big.clone()).map_or(other.to_owned(), |n| format!("{n}n"));
    }
    if value.is_string() {
        let text = String::from(value.unchecked_ref::<JsString>().slice(0, 41));
        return match text.chars().count() > SAID_CHARS_MAX {
            true => say!(lang, zh: "长字符串", en: "a long string"),
            false => format!("{text:?}"),
        };
    }
    let kind = value.js_typeof().as_string().unwrap_or_default();
    match (kind.as_str(), value.as_bool()) {
        (_, Some(is)) => is.to_string(),
        ("undefined", _) => kind,
        ("object", _) if value.is_null() => "null".to_owned(),
        ("object", _) if is_array(value) => say!(lang, zh: "数组", en: "an array"),
        ("object", _) => say!(lang, zh: "对象", en: "an object"),
        _ => say!(lang, zh: "{kind}", en: "a {kind}"),
    }
}

/// A number as JavaScript prints it. Rust's own formatting would add 25 KB.
fn digits(number: &Number) -> String {
    number.to_string_with_radix(10).map(String::from).unwrap_or_default()
}

/// Unlike `Array.isArray`, this does not throw when it is given a revoked proxy.
fn is_array(value: &JsValue) -> bool {
    value.is_instance_of::<Array>()
}
