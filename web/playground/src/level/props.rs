//! Reads a level from a plain JavaScript object.

use super::{LevelData, LevelProps};
use crate::{
    draw::layout::rounded,
    ui::{
        fields::{Read, field, lang, list, text, wrong},
        listing::read_colours,
        onward::Onward,
    },
};
use fencelab_lesson::{
    Words,
    level::{Level, Listing, Pause, Version},
};
use std::rc::Rc;
use wasm_bindgen::JsValue;

/// `{lang, lesson, level, colours, onward, afterPause, isRun, hash, home?}`, with a serialised [`Level`].
pub fn read(object: &JsValue) -> Read<LevelProps> {
    let data = LevelData {
        lang: lang(object)?,
        lesson: text(object, "lesson")?,
        level: level(&field(object, "level")?)?,
        colours: read_colours(object)?,
        onward: Onward::read(object, "onward")?,
        after_pause: Onward::read(object, "afterPause")?,
        is_run: field(object, "isRun")?.is_truthy(),
        home: text(object, "home").ok(),
        hash: text(object, "hash")?,
        still: false,
    };
    Ok(LevelProps { data: Rc::new(data) })
}

fn level(object: &JsValue) -> Read<Level> {
    let level = Level {
        id: text(object, "id")?,
        title: words(object, "title")?,
        story: words(object, "story")?,
        must: words(object, "must")?,
        explain: words(object, "explain")?,
        hint: words(object, "hint")?,
        weak_lines: list(object, "weak_lines", line_number)?,
        property: text(object, "property")?,
        short_pauses: field(object, "short_pauses")?.is_truthy(),
        faults: list(object, "faults", |it| it.as_string().ok_or_else(|| wrong("faults")))?,
        versions: list(object, "versions", version)?,
        questions: Vec::new(),
    };
    let is_whole = |it: &Version| !it.listings.is_empty() && level.game(it).is_some();
    match !level.versions.is_empty() && level.versions.iter().all(is_whole) {
        true => Ok(level),
        false => Err(wrong("versions")),
    }
}

fn version(object: &JsValue) -> Read<Version> {
    Ok(Version {
        id: text(object, "id")?,
        title: words(object, "title")?,
        why: words(object, "why")?,
        program: text(object, "program")?,
        listings: list(object, "listings", listing)?,
        verdict: text(object, "verdict")?.parse().map_err(|_| wrong("verdict"))?,
        schedule: text(object, "schedule")?,
        unmet: words(object, "unmet")?,
        pause: pause(&field(object, "pause")?).ok(),
    })
}

fn pause(object: &JsValue) -> Read<Pause> {
    Ok(Pause { worker: text(object, "worker")?, schedule: text(object, "schedule")? })
}

fn listing(object: &JsValue) -> Read<Listing> {
    let diff = text(object, "diff")?;
    if !diff.lines().all(|line| line.starts_with(['+', '-', ' '])) {
        return Err(wrong("diff"));
    }
    Ok(Listing {
        language: text(object, "language")?.parse().map_err(|_| wrong("language"))?,
        code: text(object, "code")?,
        steps: list(object, "steps", |pair| Ok([line(pair, "0")?, line(pair, "1")?]))?,
        diff,
        helpers: text(object, "helpers")?,
        notes: list(object, "notes", both_languages)?,
        source: text(object, "source")?,
    })
}

fn line(pair: &JsValue, key: &str) -> Read<u32> {
    line_number(&field(pair, key)?)
}

fn line_number(value: &JsValue) -> Read<u32> {
    let number = value.as_f64().and_then(|number| u32::try_from(rounded(number)).ok());
    number.ok_or_else(|| wrong("line"))
}

fn words(object: &JsValue, key: &str) -> Read<Words> {
    both_languages(&field(object, key)?)
}

fn both_languages(object: &JsValue) -> Read<Words> {
    Ok(Words { zh: text(object, "zh")?, en: text(object, "en")? })
}
