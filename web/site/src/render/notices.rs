//! The licences of the code that pages load. Each site and each SCORM package has a copy.

use fencelab::{pick, wording::Lang};
use maud::{Html, html};

/// Its name at the root of a site or a package. Authors' own files share that folder.
pub const FILE: &str = "fencelab-notices.txt";

/// Most hosts name no encoding for text files, so it starts with a byte order mark.
pub const TEXT: &str = concat!("\u{feff}", include_str!("../../notices.txt"));

pub fn label(lang: Lang) -> &'static str {
    pick!(lang, zh: "第三方软件的许可证", en: "Third-party licences")
}

/// The link in a package, which has no footer. Leaving the page would end the student's attempt,
/// so it opens a new tab.
pub fn in_package(lang: Lang) -> Html {
    html! {
        footer.site {
            p {
                (pick!(lang, zh: "用Fencelab制作。", en: "Made with Fencelab. "))
                a href=(FILE) target="_blank" { (label(lang)) }
            }
        }
    }
}
