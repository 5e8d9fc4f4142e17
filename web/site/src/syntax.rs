//! The syntax reference: what can stand in a timeline or a program, by topic.

use crate::page::pick;
use fencelab::wording::Lang;
use fencelab_lesson::Words;
use maud::{Markup, html};
use serde::Deserialize;

/// The contents of `syntax.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct File {
    pub topics: Vec<Topic>,
}

/// One section of the page.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Topic {
    pub id: String,
    pub title: Words,
    pub lead: Words,
    pub example: Option<Example>,
    /// A text in which each row can stand for `{}`. Only the check reads it.
    pub within: String,
    /// Pieces of text, and what they mean.
    pub rows: Vec<(String, Words)>,
}

/// A whole timeline or program.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Example {
    pub text: String,
    pub note: Words,
    /// The explorer's answer.
    pub answer: String,
}

impl Topic {
    /// The id of its example on the lab's shelf.
    pub fn on_shelf(&self) -> String {
        format!("syntax/{}", self.id)
    }

    /// All that it says in each language.
    pub fn words(&self) -> impl Iterator<Item = &Words> {
        let rows = self.rows.iter().map(|(_, meaning)| meaning);
        rows.chain([&self.title, &self.lead]).chain(self.example.iter().map(|it| &it.note))
    }
}

/// The title and description of the page.
pub fn about(lang: Lang) -> (&'static str, &'static str) {
    match lang {
        Lang::Zh => {
            ("语法参考", "时间线记录一次经过，程序描述每个进程怎么做。两种文本都能在演练场里运行。")
        }
        Lang::En => (
            "Syntax reference",
            "A timeline records what happened once. A program says what each worker does. The lab runs both.",
        ),
    }
}

/// The content of the page, below its description.
pub fn body(topics: &[Topic], lang: Lang) -> Markup {
    html! {
        ul.questions {
            @for topic in topics { li { a href={ "#" (topic.id) } { (topic.title.in_lang(lang)) } } }
        }
        @for topic in topics { (section(topic, lang)) }
    }
}

fn section(topic: &Topic, lang: Lang) -> Markup {
    html! {
        h2 id=(topic.id) { (topic.title.in_lang(lang)) }
        p { (marked(topic.lead.in_lang(lang))) }
        @if let Some(example) = &topic.example {
            (crate::code::block(&example.text, "tl"))
            p {
                (example.note.in_lang(lang)) (pick(lang, "", " "))
                a href={ "../lab/#start=" (topic.on_shelf()) } { (pick(lang, "在演练场中打开", "Open it in the lab")) }
            }
        }
        dl {
            @for (code, meaning) in &topic.rows {
                div { dt { code translate="no" { (code) } } dd { (marked(meaning.in_lang(lang))) } }
            }
        }
    }
}

/// What stands between backticks is code.
fn marked(text: &str) -> Markup {
    html! {
        @for (part, is_code) in text.split('`').zip([false, true].into_iter().cycle()) {
            @if is_code { code translate="no" { (part) } } @else { (part) }
        }
    }
}
