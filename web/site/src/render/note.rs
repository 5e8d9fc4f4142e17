//! The page of a field note.

use crate::{
    content::{field::Note, figure::complete},
    render::{island, lang::pick, page},
};
use fencelab::wording::Lang;
use maud::{Markup, html};

/// The title of the page.
pub fn title(note: &Note, lang: Lang) -> String {
    format!("{} · {}", note.name.in_lang(lang), pick(lang, "各系统对照", "Field notes"))
}

/// The content of the page.
pub fn body(note: &Note, lang: Lang) -> Markup {
    html! {
        h1 { (note.name.in_lang(lang)) }
        div.short { p { (note.lead.in_lang(lang)) } }
        p { (pick(lang, "这个系统我们只读过资料，没有跑过。", "We've read about this system, but not run it.")) }
        (table(note, lang))
        @if let Some(text) = &note.timeline_text {
            // The check has reported any mistake in it.
            @let setup = complete(text, note.setup(text, lang).unwrap_or_default());
            h2 { (pick(lang, "看看怎样出错", "See it go wrong")) }
            (island::figure(&format!("field-{}", note.id), "mistake", text, setup, lang))
        }
        h2 { (pick(lang, "资料", "Sources")) }
        ul { @for link in &note.links { li { (page::link(&link.url, &link.name)) } } }
        nav.steps aria-label=(pick(lang, "返回", "Back")) {
            a href="../" { (pick(lang, "← 全部系统", "← All systems")) }
        }
    }
}

fn table(note: &Note, lang: Lang) -> Markup {
    let unverified = pick(lang, "未核实", "unverified");
    html! {
        dl.note {
            @for (key, [zh, en], words) in note.rows() {
                div {
                    dt {
                        (pick(lang, zh, en))
                        @if note.unverified.iter().any(|it| it == key) {
                            " " span.unverified { (unverified) }
                        }
                    }
                    dd { (words.in_lang(lang)) }
                }
            }
        }
        @if !note.unverified.is_empty() {
            p.fine {
                (pick(lang,
                    "标了“未核实”的行没有找到一手资料，引用前请自己查证。",
                    "We found no primary source for rows marked “unverified”. Check them before you quote them."))
            }
        }
    }
}
