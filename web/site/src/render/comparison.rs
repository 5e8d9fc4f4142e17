//! The table that compares all systems. On a phone, `web/styles/systems.css` makes each row a card.

use crate::content::{book::Book, field::Note, lesson::Lesson};
use fencelab::{say, wording::Lang};
use maud::{Html, html};

/// The systems that were run come first. `to` is the path to the folder of their pages.
pub fn table(book: &Book, to: &str, lang: Lang) -> Html {
    html! {
        table.comparison {
            thead { tr {
                th scope="col" { (say!(lang, zh: "系统", en: "System")) }
                @for heading in headings(lang) { th scope="col" { (heading) } }
            } }
            tbody {
                @for page in &book.systems { (system_row(page, book, to, lang)) }
                @for note in &book.notes { (note_row(note, to, lang)) }
            }
        }
    }
}

fn headings(lang: Lang) -> [String; 3] {
    [
        say!(lang, zh: "令牌是什么", en: "What the token is"),
        say!(lang, zh: "谁来校验", en: "Who checks it"),
        say!(lang, zh: "会不会倒退", en: "Can it go backward?"),
    ]
}

/// Another author's system has no cells, so its description takes their place.
fn system_row(page: &Lesson, book: &Book, to: &str, lang: Lang) -> Html {
    let system =
        book.guide.iter().flat_map(|guide| &guide.systems).find(|system| system.id == page.id);
    let name = system.map_or(page.title.in_lang(lang), |system| &system.name);
    html! {
        tr {
            th scope="row" {
                a href={ (to) (page.id) "/" } { (name) } " "
                small data-run { (say!(lang, zh: "实测过", en: "we ran it")) }
            }
            @if let Some(system) = system {
                @for (heading, cell) in headings(lang).iter().zip([&system.token, &system.checked, &system.restore]) {
                    td data-heading=(heading) { (cell.in_lang(lang)) }
                }
            } @else {
                td colspan="3" { (page.description.in_lang(lang)) }
            }
        }
    }
}

fn note_row(note: &Note, to: &str, lang: Lang) -> Html {
    let cells =
        note.rows().into_iter().filter(|(key, ..)| ["token", "checked", "restore"].contains(key));
    html! {
        tr {
            th scope="row" {
                a href={ (to) (note.id) "/" } { (note.name.in_lang(lang)) } " "
                small { (say!(lang, zh: "只读过资料", en: "read, not run")) }
            }
            @for (heading, (key, _, cell)) in headings(lang).iter().zip(cells) {
                td data-heading=(heading) {
                    (cell.in_lang(lang))
                    @if note.unverified.iter().any(|row| row == key) {
                        " " span.unverified { (say!(lang, zh: "未核实", en: "unverified")) }
                    }
                }
            }
        }
    }
}
