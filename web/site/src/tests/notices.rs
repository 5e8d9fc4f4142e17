//! An author's site and its packages carry the licences of the code in them.

use super::{built_bytes, starter};
use std::io::{Cursor, read_to_string};
use zip::ZipArchive;

const FILE: &str = "fencelab-notices.txt";
const NOTICES: &str = include_str!("../../notices.txt");

#[test]
fn a_site_and_its_packages_have_the_notices_and_link_to_them() {
    for (lang, label) in [("en", "Third-party licences"), ("zh", "第三方软件的许可证")] {
        let site = built_bytes(&starter(&format!("notices-{lang}"), lang));
        let notices = format!("\u{feff}{NOTICES}");
        assert!(site[FILE] == notices.as_bytes());
        let page = String::from_utf8_lossy(&site[&format!("{lang}/01-first/index.html")]);
        assert!(page.contains(&format!("<a href=\"../../{FILE}\">{label}</a>")), "{page}");

        for name in ["01-first.zip", "01-first.first-attempt.zip"] {
            let package = &site[&format!("{lang}/scorm/{name}")];
            assert!(unpack(package, FILE) == notices);
            assert!(unpack(package, "imsmanifest.xml").contains(&format!("<file href=\"{FILE}\"")));
            let link = format!("<a href=\"{FILE}\" target=\"_blank\">{label}</a>");
            assert!(unpack(package, "index.html").contains(&link), "{lang} {name}");
        }
    }
}

fn unpack(package: &[u8], name: &str) -> String {
    let mut archive = ZipArchive::new(Cursor::new(package)).expect("it is a zip");
    read_to_string(archive.by_name(name).expect(name)).expect("it is text")
}
