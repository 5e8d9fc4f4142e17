//! The search's page, and its field on other pages.

use crate::content::{book::Book, manual};
use fencelab::{pick, wording::Lang};
use maud::{Html, html};

/// The page's path below the root of a language.
pub const PATH: &str = "search/";

/// The name of an index's file. The course's is beside the search's page, and the manual's beside its list of pages.
pub const INDEX: &str = "search.json";

/// The title and description of the page.
pub fn about(lang: Lang) -> (&'static str, &'static str) {
    match lang {
        Lang::Zh => ("搜索", "在所有页面里搜索。"),
        Lang::En => ("Search", "Search all pages."),
    }
}

/// The content of the page.
pub fn body(book: &Book, lang: Lang) -> Html {
    let (title, about) = about(lang);
    html! {
        h1 { (title) }
        div.short { p { (about) } }
        div data-search=(INDEX) data-manual=[manual_index(book)] {
            noscript { p { (pick!(lang,
                zh: "搜索需要JavaScript。也可以从首页进入每个页面。",
                en: "Search needs JavaScript. You can also get to every page from the front page.")) } }
        }
    }
}

/// The same search, for another page directly below the root of a language. Without scripts, it shows nothing.
pub fn field(book: &Book) -> Html {
    html! { div data-search-field={ "../" (PATH) (INDEX) } data-manual=[manual_index(book)] {} }
}

/// A search of the manual alone, for its list of pages.
pub fn field_of_manual() -> Html {
    html! { div data-search-field=(INDEX) {} }
}

/// The manual has an index of its own, so that it stays out of the offline copy.
fn manual_index(book: &Book) -> Option<String> {
    book.manual.as_ref().map(|_| format!("../{}{INDEX}", manual::from_home(manual::PATH)))
}
