//! The editor of a script.

use super::{
    SqlParts,
    check::{Check, CheckAct},
    language::SqlLanguage,
    replay::Replay,
    words::words,
};
use crate::editor::{self, Editor, Field, Language, use_editor};
use fencelab::wording::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// The editor of the check's script. It also completes the names of `setup`.
#[hook]
pub fn use_script(check: &Check, setup: &str, lang: Lang) -> Editor {
    let remarks = check.current_verdict().into_iter().flat_map(|verdict| verdict.remarks(lang));
    let replay = Replay::of(check).filter(|_| !check.is_outdated);
    let lines = 0..check.script.split('\n').count();
    let known = SqlLanguage {
        script: check.script.clone(),
        setup: setup.to_owned(),
        faulty: remarks.filter_map(|remark| remark.line).collect(),
        running: lines
            .filter(|line| replay.is_some_and(|replay| replay.is_running(*line)))
            .collect(),
        lang,
    };
    let language: Rc<dyn Language> = use_memo(known, SqlLanguage::clone);
    use_editor(language, Callback::noop())
}

pub fn view(parts: &SqlParts, id: Option<&'static str>) -> Html {
    if parts.is_still {
        return editor::still(&parts.check.script);
    }
    parts.editor.view(Field {
        id: id.map(Into::into),
        label: words(parts.lang).script_field.into(),
        has_history: true,
        on_input: parts.act.reform(CheckAct::Edit),
        ..Field::default()
    })
}

/// Selects a line, which counts from 0.
pub(super) fn select_line(editor: &Editor, number: usize) {
    let script = editor.text().unwrap_or_default();
    let mut lengths = script.split('\n').map(str::len);
    let start = lengths.by_ref().take(number).map(|length| length + 1).sum();
    editor.select(&script, start..start + lengths.next().unwrap_or(0));
}
