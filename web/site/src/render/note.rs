//! The page of a field note.

use crate::{
    content::{field::Note, figure::complete},
    problem::Problem,
    render::{island, package::Medium, page},
};
use fencelab::{pick, wording::Lang};
use fencelab_playground::FigureProps;
use maud::{Html, html};

/// The title of the page.
pub fn title(note: &Note, lang: Lang) -> String {
    format!("{} · {}", note.name.in_lang(lang), pick!(lang, zh: "各系统对照", en: "Field notes"))
}

/// The content of the page.
pub fn body(note: &Note, lang: Lang) -> Result<Html, Problem> {
    Ok(html! {
        h1 { (note.name.in_lang(lang)) }
        div.short { p { (note.lead.in_lang(lang)) } }
        p { (pick!(lang,
            zh: "除非另有说明，这个系统我们只读过资料，没有跑过。",
            en: "We've read about this system, but not run it, except where we say so.")) }
        (table(note, lang))
        @if let Some(text) = &note.timeline_text {
            // The check has reported any mistake in it.
            @let setup = complete(text, note.setup(text, lang).unwrap_or_default());
            h2 { (pick!(lang, zh: "看看怎样出错", en: "See it go wrong")) }
            (island::figure(FigureProps::new(&format!("field-{}", note.id), "mistake", text, setup, lang))?)
        }
        h2 { (pick!(lang, zh: "资料", en: "Sources")) }
        ul { @for link in &note.links { li { (page::link(&link.url, &link.name, Medium::Site)) } } }
        nav.steps aria-label=(pick!(lang, zh: "返回", en: "Back")) {
            a href="../" { (pick!(lang, zh: "← 全部系统", en: "← All systems")) }
        }
    })
}

fn table(note: &Note, lang: Lang) -> Html {
    let unverified = pick!(lang, zh: "未核实", en: "unverified");
    html! {
        dl.note {
            @for (key, heading, words) in note.rows() {
                div {
                    dt {
                        (heading.in_lang(lang))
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
                (pick!(lang,
                    zh: "标了“未核实”的行没有找到一手资料，引用前请自己查证。",
                    en: "We found no primary source for rows marked “unverified”. Check them before you quote them."))
            }
        }
    }
}
