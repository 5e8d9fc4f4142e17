//! The lab page: what happened to the reader, the editor, and timelines to start from.

use crate::{
    content::{
        cases::{Case, Design, Number, Unit},
        shelf::{Section, Shelf},
    },
    render::{
        check_sql, island,
        lang::{other, pick},
    },
};
use fencelab::wording::Lang;
use fencelab_lesson::Words;
use maud::{Markup, html};
use serde_json::json;

/// The title and description of the page.
pub fn words() -> [Words; 2] {
    let words = |zh: &str, en: &str| Words { zh: zh.to_owned(), en: en.to_owned() };
    [
        words("演练场", "Lab"),
        words(
            "选一种你遇到的情况，填上自己的数字，看锁出了什么问题。也可以自己写时间线或程序。",
            "Choose what happened to you, enter your own numbers, and see what went wrong with the lock. Or write your own timeline or program.",
        ),
    ]
}

/// The content of the page.
pub fn body(cases: &[Case], shelf: &Shelf, lang: Lang) -> Markup {
    let [title, _] = words();
    html! {
        h1 { (title.in_lang(lang)) }
        (question(cases, lang))
        (island::workbench("lab", "lab", &shelf.start, lang))
        section.shelf #shelf data-shelf="shelf.json" {
            h2 { (pick(lang, "示例", "Examples")) }
            @for board in &shelf.sections { (section(board, lang)) }
        }
    }
}

fn question(cases: &[Case], lang: Lang) -> Markup {
    html! {
        section.cases data-cases {
            h2 { (pick(lang, "你遇到了什么情况？", "What happened to you?")) }
            ul {
                @for case in cases {
                    li {
                        (link(&format!("case={}", case.id), &case.title, lang))
                        p { (case.note.in_lang(lang)) }
                    }
                }
            }
            p.ways {
                (pick(lang, "都不是？", "Something else?"))
                a href="#start=blank" { (pick(lang, "从空白开始", "Start from blank")) }
                a href="#shelf" { (pick(lang, "挑一条示例", "Choose an example")) }
                a href="sql/" { (check_sql::about(lang).0) }
            }
            @for case in cases { (numbers(case, lang)) }
        }
    }
}

/// The programs and numbers of a case. The page's script shows them when the case is chosen.
fn numbers(case: &Case, lang: Lang) -> Markup {
    html! {
        fieldset hidden data-case=(case.id) {
            legend { (case.title.in_lang(lang)) }
            div.designs { @for design in &case.designs { (button(case, design, lang)) } }
            p.about {}
            @for number in &case.numbers { (field(number, lang)) }
            p role="status" {}
        }
    }
}

fn button(case: &Case, design: &Design, lang: Lang) -> Markup {
    let options = design.options();
    let options = json!({
        "shortPauses": options.short_pauses,
        "faults": options.faults,
        "onlyClientsFail": options.only_clients_fail,
    });
    html! {
        button type="button" data-template=(case.template(design, lang)) data-options=(options)
            data-note=(design.note.in_lang(lang)) data-sql=[&design.sql] { (design.label.in_lang(lang)) }
    }
}

fn field(number: &Number, lang: Lang) -> Markup {
    let [min, max] = number.range;
    let label = number.label.in_lang(lang);
    let unit = match number.unit {
        Some(Unit::S) => pick(lang, "秒", "s"),
        Some(Unit::Items) => pick(lang, "件", "items"),
        None => "",
    };
    let allowed = match lang {
        Lang::Zh => format!("“{label}”可填{min}到{max}{unit}。图中仍是上一次的数字。"),
        Lang::En => {
            format!(
                "“{label}” can be {min} to {max} {unit}. The picture still shows your last numbers."
            )
        }
    };
    let step = if number.is_time() { "any" } else { "1" };
    html! {
        label {
            span { (label) }
            input type="number" name=(number.name) min=(min) max=(max) step=(step)
                value=(number.default) required data-allowed=(allowed);
            " " (unit)
        }
    }
}

/// A link that opens a timeline in the editor.
fn link(hash: &str, title: &Words, lang: Lang) -> Markup {
    html! {
        // The link needs an anchor only without JavaScript. With JavaScript, there must be none: if
        // the site is in a frame, the browser would scroll the page around it, too.
        noscript { a id=(hash) {} }
        a href={ "#" (hash) } { (title.in_lang(lang)) }
    }
}

fn section(board: &Section, lang: Lang) -> Markup {
    html! {
        details id=(board.id) {
            summary { h3 { (board.title.in_lang(lang)) } }
            p { (board.note.in_lang(lang)) }
            ul {
                @for item in &board.items {
                    li data-also={ (item.title.in_lang(other(lang))) " " (item.search.in_lang(lang)) } {
                        (link(&format!("start={}", item.id), &item.title, lang))
                        p { (item.note.in_lang(lang)) }
                    }
                }
            }
        }
    }
}
