//! The page of the syntax reference.

use crate::{content::syntax::Topic, render::code};
use fencelab::{pick, wording::Lang};
use maud::{Html, html};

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
pub fn body(topics: &[Topic], lang: Lang) -> Html {
    html! {
        ul.questions {
            @for topic in topics { li { a href={ "#" (topic.id) } { (topic.title.in_lang(lang)) } } }
        }
        @for topic in topics { (section(topic, lang)) }
    }
}

fn section(topic: &Topic, lang: Lang) -> Html {
    html! {
        h2 id=(topic.id) { (topic.title.in_lang(lang)) }
        p { (code::inline(topic.lead.in_lang(lang))) }
        @if let Some(example) = &topic.example {
            (code::block(&example.text, "tl"))
            p {
                (example.note.in_lang(lang)) (pick!(lang, zh: "", en: " "))
                a href={ "../lab/#start=" (topic.on_shelf()) } { (pick!(lang, zh: "在演练场中打开", en: "Open it in the lab")) }
            }
        }
        dl {
            @for (code, meaning) in &topic.rows {
                div { dt { code translate="no" { (code) } } dd { (code::inline(meaning.in_lang(lang))) } }
            }
        }
    }
}
