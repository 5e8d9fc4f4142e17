//! The instructor page's warning that it's open at an address that students can't reach. The page's script shows it.

use crate::{content::book::Book, render::manual};
use fencelab::{pick, wording::Lang};
use maud::{Html, html};

/// The warning, with a field for the site's public address.
pub fn form(book: &Book, lang: Lang) -> Html {
    html! {
        section #address data-address hidden {
            div.address-note {
                p.where role="status" {}
                label for="public-address" { (pick!(lang,
                    zh: "学生访问本站的网址",
                    en: "The address where students find this site")) }
                p.fields {
                    input #public-address type="text" inputmode="url" placeholder="https://example.org/fencelab/"
                        autocomplete="off" autocapitalize="off" spellcheck="false" aria-describedby="address-problem";
                    button type="button" { (pick!(lang, zh: "使用这个网址", en: "Use this address")) }
                }
                p #address-problem role="alert" {}
                p.hint {
                    (pick!(lang,
                        zh: "还没有这样的网址？SCORM课件包、幻灯片和打印的试卷不需要网址。",
                        en: "No such address yet? SCORM packages, slides and printed sheets need none. "))
                    (manual::see("install/#host-the-site", pick!(lang, zh: "怎样部署网站", en: "How to host the site"), book, lang))
                }
            }
        }
    }
}

/// The same in short, for a button that is far below the warning.
pub fn reminder(lang: Lang) -> Html {
    html! {
        p.address-note data-address-reminder hidden {
            (pick!(lang,
                zh: "每道题都带一个本站的链接，学生可能打不开。",
                en: "Each question links to this site, which students may not be able to open. "))
            a href="#address" { (pick!(lang, zh: "先填写公开网址", en: "Enter its public address first")) }
        }
    }
}
