//! `poster`: what the Markdown plugins show of a figure until it starts. The types are in `web/npm/plugins/module.ts`.

use crate::{
    argument::{self, Properties},
    draw::Options,
    error::{Outcome, not_serialised, panicked},
};
use fencelab_diagram::{
    controls::{Mistake, element_setup},
    svg::{Poster, stand_alone},
};
use roxmltree::{Document, Node};
use serde::Serialize;
use std::collections::BTreeMap;
use wasm_bindgen::prelude::*;

#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "camelCase", rename_all_fields = "camelCase")]
enum Answer {
    Poster {
        title: Option<String>,
        task: String,
        authors_task: Option<String>,
        captions: Vec<String>,
        outcome: Vec<String>,
        other_outcomes: Vec<Vec<String>>,
        svg: Box<HastNode>,
        rules: Vec<String>,
    },
    /// Each is a message, a line and help.
    Mistakes { mistakes: Vec<[String; 3]> },
}

/// A node of hast, the syntax tree that remark and MDX use for HTML. MDX takes no HTML as text.
#[derive(Serialize)]
#[serde(tag = "type", rename_all = "camelCase", rename_all_fields = "camelCase")]
enum HastNode {
    Element { tag_name: String, properties: BTreeMap<String, String>, children: Vec<HastNode> },
    Text { value: String },
}

impl HastNode {
    fn of(node: Node) -> Self {
        if !node.is_element() {
            return Self::Text { value: node.text().unwrap_or_default().to_owned() };
        }
        let attributes = node.attributes();
        Self::Element {
            tag_name: node.tag_name().name().to_owned(),
            properties: attributes.map(|pair| (pair.name().into(), pair.value().into())).collect(),
            children: node.children().map(Self::of).collect(),
        }
    }
}

/// The poster of an element with this text and these attributes, or its mistakes. `options` are those of `draw`.
#[wasm_bindgen(skip_typescript)]
pub fn poster(text: &JsValue, attributes: &JsValue, options: &JsValue) -> Outcome {
    let Options { lang, theme, width, .. } = Options::of(options)?;
    let text = String::from(argument::string(text, "text")?);
    let attributes = Properties::of(attributes, "attributes")?;
    let answer = match element_setup(&text, &|name| attributes.get(name).ok()?.as_string(), lang) {
        Ok(setup) => {
            let poster = Poster::new(&text, setup, lang, width);
            let file = stand_alone(&poster.svg, &poster.outcome.concat(), theme);
            let file = file.map_err(|error| panicked(&error.to_string()))?;
            let picture = Document::parse(&file).map_err(|error| panicked(&error.to_string()))?;
            Answer::Poster {
                title: poster.title,
                task: poster.task,
                authors_task: poster.authors_task,
                captions: poster.captions,
                outcome: poster.outcome,
                other_outcomes: poster.other_outcomes,
                svg: Box::new(HastNode::of(picture.root_element())),
                rules: poster.rules,
            }
        }
        Err(mistakes) => Answer::Mistakes { mistakes: mistakes.into_iter().map(parts).collect() },
    };
    let serializer = serde_wasm_bindgen::Serializer::json_compatible();
    answer.serialize(&serializer).map_err(|error| not_serialised(&error))
}

fn parts(Mistake { message, line, help }: Mistake) -> [String; 3] {
    [message, line, help]
}
