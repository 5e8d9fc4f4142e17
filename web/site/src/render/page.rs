//! The frame of every page: head, header and footer. `maud` escapes all text.

mod header;

use crate::{
    content::{book::Author, link::is_link},
    render::{
        course::Position, lab, lang::html_lang, manual, notices, package::Medium, place::Place,
    },
};
use fencelab::{pick, wording::Lang};
use fencelab_lesson::{Words, bilingual};
use header::header;
use maud::{DOCTYPE, Html, html};
use serde::Deserialize;

/// What makes open pages reload.
pub const RELOAD: &str = "reload.js";

/// What that script polls: it reloads when this file changes.
pub const VERSION: &str = "version.txt";

/// The bundled files, relative to the root of the site.
#[derive(Clone, Deserialize)]
pub struct Assets {
    pub script: String,
    pub style: String,
}

/// What all pages share.
pub struct Site {
    pub assets: Assets,
    pub place: Place,
    /// The address of the source code, if it is known.
    pub source: Option<String>,
    pub author: Author,
    /// Whether open pages reload when the site is built again.
    pub live: bool,
    /// The path of the self-test for newcomers, if there is one.
    pub self_test: Option<String>,
    pub langs: Vec<Lang>,
    /// Whether the front page has more than the list of lessons, so that a link to that list helps.
    pub has_long_front: bool,
    pub has_levels: bool,
    pub has_lab: bool,
    pub has_questions: bool,
    pub has_glossary: bool,
    /// Whether there's a page that compares systems.
    pub has_systems: bool,
    pub has_incidents: bool,
    /// Whether there is a syntax reference.
    pub has_syntax: bool,
    /// Whether there is a page for instructors.
    pub has_teach: bool,
    pub has_manual: bool,
    /// The pages of an author's site that have texts from this project's course.
    pub borrowed: Vec<String>,
}

impl Site {
    /// The other language, if there are two.
    fn other(&self, lang: Lang) -> Option<Lang> {
        self.langs.iter().copied().find(|it| *it != lang)
    }
}

/// What differs from page to page.
pub struct Page<'a> {
    pub lang: Lang,
    pub title: &'a str,
    pub description: &'a str,
    /// The relative path from this page to the root of the site: `../../`.
    pub root: &'a str,
    /// The path from the root of a language to this page: `02-timeline/`.
    pub path: &'a str,
    pub class: &'static str,
    /// Whether it's alone, without header and footer: for frames.
    pub is_alone: bool,
    /// The path below the site: `en/02-timeline/`. `None` for pages that nobody should find.
    pub address: Option<String>,
    /// Whether there's a preview picture of its own beside it, `card.png`, which shows what its description says.
    pub has_card: bool,
    /// Its number, if it's a lesson of a course.
    pub position: Option<Position>,
    pub body: Html,
}

impl Page<'_> {
    /// Whether it's the page of a SCORM package.
    fn is_package(&self) -> bool {
        self.is_alone && self.path.is_empty()
    }

    /// Whether it's one of the lab's two pages, which fill the window and don't scroll.
    fn is_lab(&self) -> bool {
        self.class == lab::CLASS
    }

    /// Whether it's a page of the manual, which has no twin in the other language.
    fn is_manual(&self) -> bool {
        self.class == manual::CLASS
    }

    /// In the lab, a phone's keyboard makes the page smaller, so that it never covers the line that's being typed.
    fn viewport(&self) -> String {
        let keyboard = if self.is_lab() { ", interactive-widget=resizes-content" } else { "" };
        format!("width=device-width, initial-scale=1{keyboard}")
    }
}

/// Content security policy: nothing is loaded from or sent to other hosts, and pages have no inline
/// scripts, and no inline styles except [`UNSTYLED`].
const POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self' \
                      'sha256-Es/+5ilF5RVqgOApJpnpZD8phd1DKrRu90tvulCv0Zc='; \
                      img-src 'self' data:; connect-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'none'";

/// Hides pictures until the style sheet has loaded, because without it they are black shapes. The
/// policy has the hash of this text.
const UNSTYLED: &str = "@layer base{svg{display:none}}";

/// One worker's token on the water, and another's under it.
const ICON: &str = "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 32 32'%3E\
                    %3Cpath fill='%23a9cdf2' d='M0 11h32v15a6 6 0 0 1-6 6H6a6 6 0 0 1-6-6z'/%3E\
                    %3Cpath fill='%231a5a9e' d='M0 10h32v2H0z'/%3E%3Ccircle cx='11' cy='11' r='8' fill='%230a6e78'/%3E\
                    %3Ccircle cx='23' cy='23' r='5' fill='%23fff' stroke='%235238d0' stroke-width='2.5'/%3E%3C/svg%3E";

const NAME: &str = "Fencelab";
/// Width and height of the card.
pub const CARD_SIZE: (u32, u32) = (1200, 630);

/// The complete HTML document.
pub fn document(page: &Page, site: &Site) -> String {
    let Site { assets, place, .. } = site;
    let own = page.address.as_deref().and_then(|address| place.address(address));
    let title = match page.title {
        "" => NAME.to_owned(),
        title => format!("{title} · {NAME}"),
    };
    let lang_tag = html_lang(page.lang);
    html! {
        (DOCTYPE)
        html lang=(lang_tag) {
            head {
                meta charset="utf-8";
                meta http-equiv="Content-Security-Policy" content=(POLICY);
                meta name="viewport" content=(page.viewport());
                title { (title) }
                meta name="description" content=(page.description);
                meta name="color-scheme" content="light dark";
                link rel="icon" href=(Html::from_already_escaped_const(ICON));
                meta property="og:type" content="article";
                meta property="og:site_name" content=(NAME);
                meta property="og:title" content=(page.title);
                meta property="og:description" content=(page.description);
                meta property="og:locale" content=(pick!(page.lang, zh: "zh_CN", en: "en_GB"));
                @if page.address.is_none() { meta name="robots" content="noindex"; } @else if site.langs.len() > 1 && !page.is_manual() {
                    @for lang in &site.langs {
                        link rel="alternate" hreflang=(html_lang(*lang)) href=(alternate(page, *lang, place));
                    }
                }
                @if let Some(own) = &own {
                    link rel="canonical" href=(own);
                    meta property="og:url" content=(own);
                    (card(place, page))
                }
                style { (Html::from_already_escaped_const(UNSTYLED)) }
                link rel="stylesheet" href={ (page.root) (assets.style) };
                @if site.live && !page.is_alone { script type="module" src={ (page.root) (RELOAD) } {} }
            }
            body class=(page.class) data-alone[page.is_alone] data-link-page=[link_page(page, site)]
                data-syntax-page=[way_to("syntax", page, site).filter(|_| site.has_syntax)] {
                @if !page.is_alone {
                    a.skip href="#content" { (pick!(page.lang, zh: "跳到正文", en: "Skip to the text")) }
                    (header(page, site))
                }
                p.unstyled {
                    (pick!(page.lang,
                        zh: "页面的样式文件没有加载，图暂时不显示。请重新加载页面。",
                        en: "This page's style sheet didn't load, so its pictures are hidden. Try reloading the page."))
                }
                // In a page that has a main part, too.
                main.prose #content aria-label=[page.is_alone.then_some(title.as_str())] { (without_scripts(page.lang)) (page.body) }
                @if !page.is_alone && !page.is_lab() { footer.site { (small_print(page, site)) } }
                @if page.is_package() { (notices::in_package(page.lang)) }
                // A deferred script would run in one long task with the first layout. This one has a task of its own.
                script type="module" async fetchpriority="low" src={ (page.root) (assets.script) } {}
            }
        }
    }
    .into_string()
}

/// Where "Copy link" leads for a timeline without a page of its own (web/loader/link/copy-link.ts).
fn link_page(page: &Page, site: &Site) -> Option<String> {
    way_to(if site.has_lab { "lab" } else { "embed" }, page, site)
}

/// The address of another page. An LMS serves a package only to its students, so that needs the site's full address.
fn way_to(folder: &str, page: &Page, site: &Site) -> Option<String> {
    let path = format!("{}/{folder}/", page.lang.as_tag());
    if page.is_package() { site.place.address(&path) } else { Some(format!("{}{path}", page.root)) }
}

/// The preview picture of a shared link: the page's own, or the one of the whole site. Its text is for readers who
/// can't see it.
fn card(place: &Place, page: &Page) -> Html {
    let of_site = pick!(page.lang,
        zh: "时间线：A暂停到租约过期之后，B拿到锁和令牌42并写入；A醒来，用令牌41写入，覆盖了B。",
        en: "A timeline: A is paused until after its lease has expired. B gets the lock with token 42 and writes. A wakes up and overwrites it with token 41.",
    );
    let folder = page.address.as_ref().filter(|_| page.has_card);
    let alt = if folder.is_some() { page.description } else { of_site };
    let picture = format!("{}card.png", folder.map_or("", String::as_str));
    html! {
        @if let Some(picture) = place.address(&picture) {
            meta property="og:image" content=(picture);
            meta property="og:image:width" content=(CARD_SIZE.0);
            meta property="og:image:height" content=(CARD_SIZE.1);
            meta property="og:image:alt" content=(alt);
            meta name="twitter:card" content="summary_large_image";
        }
    }
}

/// The same page in another language, with its full address if that is known.
fn alternate(page: &Page, lang: Lang, place: &Place) -> String {
    let whole = place.address(&format!("{}/{}", lang.as_tag(), page.path));
    whole.unwrap_or_else(|| to_lang(page, lang))
}

/// The note for readers whose scripts didn't run, and what they or the host can do. The script
/// removes it; the style sheet shows it after some seconds, on pages that need a script.
fn without_scripts(lang: Lang) -> Html {
    html! {
        p.fl-note.fl-note-scripts hidden {
            (pick!(lang,
                zh: "这一页的脚本没有运行，内容都能看，但时间线不能改，题目不能答。请打开JavaScript，或者重新加载页面。如果页面嵌在别的网站里，请那个网站在iframe的sandbox里加上allow-scripts和allow-same-origin。如果这个网站归你管，请检查内容安全策略（CSP）是否允许脚本。",
                en: "This page's scripts didn't run, so you can read everything but change nothing. Turn on JavaScript or reload the page. If the page is in a frame, the site around it has to add allow-scripts and allow-same-origin to the frame's sandbox attribute. If you run this site, check that its Content-Security-Policy allows scripts."))
        }
    }
}

/// Licences and privacy. The lab has these in its menu, and other pages in their footer.
fn small_print(page: &Page, site: &Site) -> Html {
    let lang = page.lang;
    html! {
        p {
            // What others write has the licence that they choose.
            @match site.author {
                Author::Project if page.is_manual() => "Code and manual: MIT or Apache-2.0. ",
                Author::Project => {
                    (pick!(lang, zh: "文字与时间线：", en: "Text and timelines: "))
                    a href="https://creativecommons.org/licenses/by/4.0/" { "CC BY 4.0" }
                    (pick!(lang, zh: "。代码：MIT或Apache-2.0。", en: ". Code: MIT or Apache-2.0. "))
                }
                Author::Anybody => {
                    (pick!(lang,
                        zh: "用Fencelab制作，其代码：MIT或Apache-2.0。",
                        en: "Made with Fencelab, whose code is under MIT or Apache-2.0. "))
                    @if site.borrowed.iter().any(|it| it == page.path) {
                        (pick!(lang,
                            zh: "本页有Fencelab课程的内容：",
                            en: "This page has parts of Fencelab's course: "))
                        a href="https://creativecommons.org/licenses/by/4.0/" { "CC BY 4.0" }
                        (pick!(lang, zh: "。", en: ". "))
                    }
                }
            }
            a href={ (page.root) (notices::FILE) } { (notices::label(lang)) }
            (pick!(lang, zh: "。", en: ". "))
            @if let Some(source) = &site.source { a href=(source) { (pick!(lang, zh: "源码", en: "Source")) } }
        }
        p {
            (pick!(lang,
                zh: "没有第三方请求。你的改动只保存在这个浏览器里。",
                en: "No third-party requests. Your changes stay in this browser. "))
            @if site.has_teach {
                a href={ (page.root) (lang.as_tag()) "/teach/" } { (pick!(lang, zh: "用它来讲课", en: "Teach with it")) }
            }
        }
    }
}

/// The relative path to the same page in another language or, from the manual, to that language's front page.
fn to_lang(page: &Page, lang: Lang) -> String {
    let path = if page.is_manual() { "" } else { page.path };
    format!("{}{}/{path}", page.root, lang.as_tag())
}

/// A link from a lesson's data. What isn't the address of a page stays text.
pub fn link(url: &str, name: &str, medium: Medium<'_>) -> Html {
    html! { @if is_link(url) { (medium.link(url, name)) } @else { (name) } }
}

/// The page at the root: choose a language. If there's only one, it leads on to that. `about` gives its title
/// and description.
pub fn languages<'a>(about: impl Fn(Lang) -> (&'a str, &'a str), site: &Site) -> String {
    if let [only] = site.langs[..] {
        return only_language(about(only).0, only);
    }
    let choices = html! {
        @for lang in site.langs.iter().copied() {
            section lang=(html_lang(lang)) {
                h1 { (about(lang).0) }
                p { (about(lang).1) }
                p { a.go data-choose=(lang.as_tag()) href={ (lang.as_tag()) "/" } { (pick!(lang, zh: "用中文开始", en: "Start in English")) } }
            }
        }
    };
    let page = Page {
        lang: Lang::Zh,
        title: about(Lang::Zh).0,
        description: about(Lang::En).1,
        root: "",
        path: "",
        class: "choose",
        is_alone: false,
        address: Some(String::new()),
        has_card: false,
        position: None,
        body: choices,
    };
    document(&page, site)
}

fn only_language(title: &str, lang: Lang) -> String {
    let to = format!("{}/", lang.as_tag());
    html! {
        (DOCTYPE)
        html lang=(html_lang(lang)) {
            head {
                meta charset="utf-8";
                meta http-equiv="refresh" content={ "0; url=" (to) };
                title { (title) }
            }
            body { a href=(to) { (title) } }
        }
    }
    .into_string()
}

/// The page for addresses that don't exist. It can be shown at any depth, so its links start at the
/// site's folder on the host.
pub fn not_found(site: &Site) -> String {
    let what = bilingual!(zh: "这里没有页面", en: "There is no page here");
    let why = bilingual!(
        zh: "网址写错了，或者这一课、这种语言还没有。",
        en: "The address is wrong, or this lesson doesn't exist in this language yet.",
    );
    nowhere(site, "404", &site.place.folder, &what, &why)
}

/// The page that a browser shows if there's no network and it hasn't stored the requested page. It
/// is always at `offline/`, so its links can be relative.
pub fn no_network(site: &Site) -> String {
    let what = bilingual!(
        zh: "没有网络，这一页也没有保存",
        en: "You're offline, and this page isn't saved",
    );
    let why = bilingual!(
        zh: "浏览器只保存了你所用语言的页面。联网后返回上一页，再点一次。",
        en: "Only pages in the language you read are saved. Go back, and try again when you're online.",
    );
    nowhere(site, "没有网络 · No network", "../", &what, &why)
}

/// A page shown in place of another, in both languages: what's wrong, why, and links back, which
/// start at `root`.
fn nowhere(site: &Site, title: &str, root: &str, what: &Words, why: &Words) -> String {
    let body = html! {
        @for lang in site.langs.iter().copied() {
            section lang=(html_lang(lang)) {
                h1 { (what.in_lang(lang)) }
                p { (why.in_lang(lang)) }
                p {
                    a.go href={ (root) (lang.as_tag()) "/" } {
                        (pick!(lang, zh: "回到中文首页", en: "To the English front page"))
                    }
                }
            }
        }
    };
    let page = Page {
        lang: site.langs[0],
        title,
        description: "",
        root,
        path: "",
        class: "choose",
        is_alone: false,
        address: None,
        has_card: false,
        position: None,
        body,
    };
    document(&page, site)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_package_links_to_its_site_only_by_a_full_address() {
        let link = |base: &str, has_lab: bool| {
            let site = Site {
                self_test: None,
                assets: serde_json::from_str(r#"{ "script": "", "style": "" }"#).expect("a list"),
                place: Place::parse(base).expect("it is a base"),
                source: None,
                author: Author::Anybody,
                live: false,
                langs: vec![Lang::Zh],
                has_lab,
                has_syntax: false,
                has_teach: false,
                has_manual: false,
                has_long_front: false,
                has_levels: false,
                has_questions: false,
                has_glossary: false,
                has_systems: false,
                has_incidents: false,
                borrowed: Vec::new(),
            };
            let package = Page {
                lang: Lang::Zh,
                title: "",
                description: "",
                root: "",
                path: "",
                class: "lesson",
                is_alone: true,
                address: None,
                has_card: false,
                position: None,
                body: html! {},
            };
            link_page(&package, &site)
        };
        assert_eq!(link("https://host/a/", true).as_deref(), Some("https://host/a/zh/lab/"));
        assert_eq!(link("https://host/a/", false).as_deref(), Some("https://host/a/zh/embed/"));
        assert_eq!(link("/a/", true), None);
    }
}
