//! The data of a timeline's figure, for a page or for what follows an answer.

use fencelab::wording::Lang;
use fencelab_diagram::{controls::Setup, story::HandleId};
use serde_json::{Value, json};

/// A figure's data, as the page's script reads it.
pub fn figure_data(setup: &Setup, lesson: &str, name: &str, text: &str, lang: Lang) -> Value {
    let Setup { handle, store, accepts, say, ask, names, fix, is_folded, sentences, .. } = setup;
    let said =
        |handle: Option<_>| handle.map(|HandleId { kind, line }| json!([kind.as_text(), line]));
    let policies = accepts.iter().flatten().map(|policy| policy.as_text());
    json!({
        "lang": lang, "lesson": lesson, "name": name, "text": text,
        "handle": said(*handle), "fallback": setup.is_fallback,
        "store": store.map(|store| store.0),
        "accepts": policies.collect::<Vec<_>>(),
        "say": say, "ask": ask, "names": names,
        "folded": is_folded, "sentences": sentences,
        "fix": fix.as_ref().map(|fix| json!({
            "label": fix.label, "text": fix.text, "handle": said(fix.handle),
            "marked": fix.has_own_slider,
        })),
    })
}
