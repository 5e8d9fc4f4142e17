//! The lab's page, and the list of what the lab can open.

use crate::{
    content::{
        book::Book,
        cases::{Case, Design, Number, Numbers, Unit},
        shelf::{self, Section, Shelf},
    },
    problem::Problem,
    render::{check_sql, island, lang::other},
};
use fencelab::{pick, wording::Lang};
use fencelab_playground::{LabPage, ShelfEntry, ShelfSection, Start, cases};
use maud::{Html, html};

/// Below the root of a language.
pub const PATH: &str = "lab/";

/// The class of the lab's two pages, which fill the window.
pub const CLASS: &str = "lab";

/// The title and description of the page.
pub fn about(lang: Lang) -> (&'static str, &'static str) {
    match lang {
        Lang::Zh => {
            ("演练场", "写下你遇到的事故，或者挑一种常见情况，看锁出了什么问题，再试试怎么修。")
        }
        Lang::En => (
            "Lab",
            "Write down your accident or choose a common one, see what went wrong with the lock, and try a fix.",
        ),
    }
}

/// The content of the page.
pub fn body(book: &Book, shelf: &Shelf, lang: Lang) -> Result<Html, Problem> {
    let cases = book.cases.iter().map(|case| for_island(case, lang)).collect();
    Ok(html! {
        h1.fl-said { (about(lang).0) }
        (island::lab(shelf.start.in_lang(lang), cases, lang)?)
        noscript {
            section.shelf #shelf {
                @for section in examples(book, shelf, lang) { (listed(&section)) }
            }
        }
    })
}

/// Without scripts nothing can be opened, but a link to an example still leads to what it's about.
fn listed(section: &ShelfSection) -> Html {
    html! {
        h2 id=(section.id) { (section.title) }
        ul {
            @for entry in &section.entries {
                li id=(entry.anchor) { b { (entry.title) } " " (entry.note) }
            }
        }
    }
}

/// Everything that "Open" lists, besides the reader's own texts.
pub fn examples(book: &Book, shelf: &Shelf, lang: Lang) -> Vec<ShelfSection> {
    let section = |id: &str, title: &str, entries: Vec<ShelfEntry>| ShelfSection {
        id: id.to_owned(),
        title: title.to_owned(),
        note: String::new(),
        is_folded: false,
        entries,
    };
    let cases = book.cases.iter().filter_map(|case| case_entry(case, lang)).collect();
    let mut sections = vec![
        section("new", pick!(lang, zh: "从头开始", en: "Start anew"), first_entries(shelf, lang)),
        section("cases", pick!(lang, zh: "你遇到了什么情况？", en: "What happened to you?"), cases),
        section("sql", check_sql::about(lang).0, check_sql::samples::all(lang).into()),
    ];
    sections.extend(shelf.sections.iter().map(|section| folded(section, lang)));
    sections.retain(|section| !section.entries.is_empty());
    sections
}

fn first_entries(shelf: &Shelf, lang: Lang) -> Vec<ShelfEntry> {
    let entry = |id: &str, title: &str, note: &str, text: &str| ShelfEntry {
        page: LabPage::Timeline,
        anchor: format!("start={id}"),
        title: title.to_owned(),
        note: note.to_owned(),
        also: String::new(),
        text: text.to_owned(),
    };
    vec![
        entry(
            "blank",
            pick!(lang, zh: "空白时间线", en: "A blank timeline"),
            pick!(lang,
                zh: "一把锁、一个存储、两个客户端。步骤由你来加。",
                en: "A lock, a store and two clients. You add the steps.",
            ),
            &shelf::blank(lang),
        ),
        entry(
            "first",
            pick!(lang, zh: "默认示例", en: "The lab's first story"),
            pick!(lang,
                zh: "第一次打开演练场时看到的那条时间线。",
                en: "The timeline that the lab shows on your first visit.",
            ),
            shelf.start.in_lang(lang),
        ),
    ]
}

fn case_entry(case: &Case, lang: Lang) -> Option<ShelfEntry> {
    let accident = case.designs.first()?;
    Some(ShelfEntry {
        page: LabPage::Timeline,
        anchor: format!("case={}", case.id),
        title: case.title.in_lang(lang).to_owned(),
        note: case.note.in_lang(lang).to_owned(),
        also: case.title.in_lang(other(lang)).to_owned(),
        text: case.filled(&case.template(accident, lang), &Numbers::new()),
    })
}

fn folded(section: &Section, lang: Lang) -> ShelfSection {
    let entries = section.items.iter().map(|item| ShelfEntry {
        page: LabPage::Timeline,
        anchor: format!("start={}", item.id),
        title: item.title.in_lang(lang).to_owned(),
        note: item.note.in_lang(lang).to_owned(),
        also: format!("{} {}", item.title.in_lang(other(lang)), item.search.in_lang(lang)),
        text: item.opened(lang),
    });
    ShelfSection {
        id: section.id.clone(),
        title: section.title.in_lang(lang).to_owned(),
        note: section.note.in_lang(lang).to_owned(),
        is_folded: true,
        entries: entries.collect(),
    }
}

fn for_island(case: &Case, lang: Lang) -> cases::Case {
    cases::Case {
        title: case.title.in_lang(lang).to_owned(),
        designs: case.designs.iter().map(|it| design(case, it, lang)).collect(),
        numbers: case.numbers.iter().map(|it| number(it, lang)).collect(),
    }
}

fn design(case: &Case, design: &Design, lang: Lang) -> cases::Design {
    let options = design.options();
    cases::Design {
        label: design.label.in_lang(lang).to_owned(),
        note: design.note.in_lang(lang).to_owned(),
        template: case.template(design, lang),
        start: Start {
            short_pauses: options.short_pauses,
            faults: options.faults,
            only_clients_fail: options.only_clients_fail,
        },
        sql: design.sql.clone(),
    }
}

fn number(number: &Number, lang: Lang) -> cases::CaseNumber {
    let unit = match number.unit {
        Some(Unit::S) => pick!(lang, zh: "秒", en: "s"),
        Some(Unit::Items) => pick!(lang, zh: "件", en: "items"),
        None => "",
    };
    cases::CaseNumber {
        name: number.name.clone(),
        label: number.label.in_lang(lang).to_owned(),
        unit: unit.to_owned(),
        default: number.default,
        range: number.range,
        is_whole: !number.is_time(),
    }
}
