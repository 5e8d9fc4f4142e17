//! What scripts call for `<fencelab-timeline>`, and to read a code block. The quiz's module has this file too.

use fencelab::wording::Lang;
use fencelab_diagram::{controls::element_setup, svg::Poster};
use fencelab_quiz::{
    Mistake,
    page::{Block, BlockKind, CodeBlock, Fence, is_closed},
};
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;
use web_sys::Element;

/// See [`fencelab_playground::ElementFigure`].
#[wasm_bindgen]
pub struct ElementFigure(fencelab_playground::ElementFigure);

#[wasm_bindgen]
impl ElementFigure {
    pub fn destroy(self) {
        self.0.destroy();
    }

    pub fn show_step(&mut self, step: Option<usize>) {
        self.0.show_step(step);
    }

    pub fn hide_outcome(&mut self, is_hidden: bool) {
        self.0.hide_outcome(is_hidden);
    }
}

/// See [`fencelab_playground::mount_element`].
#[wasm_bindgen]
pub fn mount_element(
    root: Element,
    host: &Element,
    text: String,
    now: Option<String>,
    is_retold: bool,
    is_chinese: bool,
    width: f64,
) -> Result<ElementFigure, JsValue> {
    let figure =
        fencelab_playground::mount_element(root, host, text, now, is_retold, is_chinese, width)?;
    Ok(ElementFigure(figure))
}

/// The title, the author's question, the outcome, the SVG and the captions of a figure, or nothing if it has a mistake. Unlike
/// [`mount_element`], this doesn't wait for Yew, and a browser that prints doesn't wait either.
#[wasm_bindgen]
pub fn still_figure(
    host: &Element,
    text: &str,
    is_chinese: bool,
    width: u32,
) -> Option<Vec<String>> {
    let lang = if is_chinese { Lang::Zh } else { Lang::En };
    let setup = element_setup(text, &|name| host.get_attribute(name), lang).ok()?;
    let Poster { title, authors_task, outcome, svg, captions, .. } =
        Poster::new(text, setup, lang, width);
    let parts =
        vec![title.unwrap_or_default(), authors_task.unwrap_or_default(), outcome.concat(), svg];
    Some([parts, captions].concat())
}

/// Reads a block whose first line has this `info`. Returns `null` if it isn't ours. `source` has its fences too, or is
/// empty if the caller doesn't know those.
#[wasm_bindgen]
pub fn read_block(
    info: &str,
    text: String,
    source: &str,
    line: usize,
    taken_ids: Vec<String>,
) -> Result<JsValue, JsError> {
    let code = CodeBlock { line, fence: Fence::read(info), text, is_closed: is_closed(source) };
    for_script(&ScriptBlock::read(code, &taken_ids))
}

/// Reads an element's text. Returns `null` unless it was pasted with its fences.
#[wasm_bindgen]
pub fn read_pasted(text: &str, is_quiz: bool, taken_ids: Vec<String>) -> Result<JsValue, JsError> {
    let kind = if is_quiz { BlockKind::Quiz } else { BlockKind::Figure };
    for_script(&CodeBlock::pasted(text, kind).and_then(|code| ScriptBlock::read(code, &taken_ids)))
}

pub fn for_script(value: &impl Serialize) -> Result<JsValue, JsError> {
    Ok(value.serialize(&Serializer::json_compatible())?)
}

/// As `Block` in `web/npm/element/block.ts`.
#[derive(Serialize)]
struct ScriptBlock {
    language: &'static str,
    text: String,
    attributes: Vec<(&'static str, String)>,
    mistakes: Vec<ScriptMistake>,
    warnings: Vec<ScriptMistake>,
}

impl ScriptBlock {
    fn read(code: CodeBlock, taken_ids: &[String]) -> Option<Self> {
        let Block { kind, attributes, mistakes, warnings, .. } = Block::read(&code, taken_ids)?;
        Some(Self {
            language: kind.language(),
            text: code.text,
            attributes,
            mistakes: ScriptMistake::all(mistakes),
            warnings: ScriptMistake::all(warnings),
        })
    }
}

/// Has both languages, since a block's own attributes may choose one.
#[derive(Serialize)]
pub struct ScriptMistake {
    line: usize,
    zh: String,
    en: String,
}

impl ScriptMistake {
    pub fn all(mistakes: Vec<Mistake>) -> Vec<Self> {
        let convert = |Mistake { line, message, .. }| Self { line, zh: message.zh, en: message.en };
        mistakes.into_iter().map(convert).collect()
    }
}
