//! The header of every page: where you are, a few links, and a menu with the rest.

use super::{NAME, Page, Site, small_print, to_lang};
use crate::{
    content::manual,
    render::{
        check_sql,
        course::{LESSONS_ID, Position},
        lab,
        lang::{html_lang, own_name},
        search,
    },
};
use fencelab::{pick, say, wording::Lang};
use maud::{Html, html};

/// A path below the root of a language, and what its link says.
type Link = (String, &'static str);

pub fn header(page: &Page, site: &Site) -> Html {
    let lang = page.lang;
    let home = format!("{}{}/", page.root, lang.as_tag());
    let (main, others) = (main_links(site, lang), other_links(site, lang));
    if page.is_lab() {
        // The lab's buttons leave no room for the search's own.
        let search = vec![(search::PATH.to_owned(), search::about(lang).0)];
        return lab_header(page, site, &home, &[search, main, others].concat());
    }
    // In a lesson, nothing invites the reader to leave.
    let is_lesson = page.position.is_some();
    let (mut shown, folded) =
        if is_lesson { (Vec::new(), [main, others].concat()) } else { (main, others) };
    // A phone has room for two links. It has a third one in the menu.
    let movable = if shown.len() > 2 { Some(shown.remove(0)) } else { None };
    let movable_link = html! {
        @if let Some((path, label)) = movable { a.movable href={ (home) (path) } { (label) } }
    };
    html! {
        header.site {
            @if let Some(Position { number, count }) = page.position {
                a.home href={ (home) "#" (LESSONS_ID) } {
                    span aria-hidden="true" { "‹\u{a0}" }
                    (say!(lang, zh: "第{number}课 / {count}", en: "Lesson {number} of {count}"))
                }
            } @else {
                a.home href=(home) { (NAME) }
            }
            nav aria-label=(pick!(lang, zh: "站内", en: "Site")) {
                (movable_link)
                (links(&home, &shown))
                (language_link(page, site))
                a.search href={ (home) (search::PATH) } aria-label=(search::about(lang).0) {}
                (menu(html! { (movable_link) (links(&home, &folded)) }, lang))
            }
        }
    }
}

/// Shares its row with the lab's own buttons.
fn lab_header(page: &Page, site: &Site, home: &str, folded: &[Link]) -> Html {
    let lang = page.lang;
    let tabs = [(lab::PATH, pick!(lang, zh: "时间线", en: "Timeline")), (check_sql::PATH, "SQL")];
    let more = html! {
        (links(home, folded))
        (language_link(page, site))
        div.small-print { (small_print(page, site)) }
    };
    html! {
        header.site {
            a.home href=(home) { span { (NAME) } }
            nav aria-label=(pick!(lang, zh: "站内", en: "Site")) {
                div.tabs {
                    @for (path, label) in tabs {
                        a href={ (home) (path) } aria-current=[(path == page.path).then_some("page")] { (label) }
                    }
                }
                (menu(more, lang))
            }
        }
    }
}

fn language_link(page: &Page, site: &Site) -> Html {
    html! {
        @if let Some(other) = site.other(page.lang) {
            a.language href=(to_lang(page, other)) lang=(html_lang(other)) hreflang=(html_lang(other)) {
                (own_name(other))
            }
        }
    }
}

fn menu(content: Html, lang: Lang) -> Html {
    html! {
        details.menu data-menu {
            summary aria-label=(pick!(lang, zh: "菜单", en: "Menu")) {}
            div { (content) }
        }
    }
}

fn links(home: &str, links: &[Link]) -> Html {
    html! { @for (path, label) in links { a href={ (home) (path) } { (label) } } }
}

fn main_links(site: &Site, lang: Lang) -> Vec<Link> {
    present([
        (site.has_long_front, &format!("#{LESSONS_ID}"), pick!(lang, zh: "课程", en: "Lessons")),
        (site.has_levels, "levels/", pick!(lang, zh: "闯关", en: "Levels")),
        (site.has_lab, lab::PATH, pick!(lang, zh: "演练场", en: "Lab")),
    ])
}

fn other_links(site: &Site, lang: Lang) -> Vec<Link> {
    present([
        (
            site.self_test.is_some(),
            site.self_test.as_deref().unwrap_or_default(),
            pick!(lang, zh: "自测", en: "Self-test"),
        ),
        (site.has_lab, check_sql::PATH, check_sql::about(lang).0),
        (site.has_questions, "questions/", pick!(lang, zh: "常见问题", en: "Questions")),
        (site.has_systems, "field/", pick!(lang, zh: "我的系统怎么做", en: "In your system")),
        (site.has_incidents, "incidents/", pick!(lang, zh: "真实事故", en: "Incidents")),
        (true, "review/", pick!(lang, zh: "复习", en: "Review")),
        (site.has_glossary, "glossary/", pick!(lang, zh: "词汇表", en: "Glossary")),
        (
            site.has_manual,
            &manual::from_home(manual::PATH),
            pick!(lang, zh: "手册（英文）", en: "Manual"),
        ),
    ])
}

fn present<const COUNT: usize>(links: [(bool, &str, &'static str); COUNT]) -> Vec<Link> {
    let links = links.into_iter().filter(|(is_there, ..)| *is_there);
    links.map(|(_, path, label)| (path.to_owned(), label)).collect()
}
