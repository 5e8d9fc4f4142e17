//! Pictures and downloads come from the lesson's folder, and can't run scripts.

use super::{append, assert_links_work, built, put, starter, told};
use crate::render::place::CARD;
use std::fs;

const SCRIPT: &str = "<svg xmlns=\"http://www.w3.org/2000/svg\"><script>alert(1)</script></svg>";

#[test]
fn pictures_and_downloads_are_published_under_harmless_names() {
    let folder = starter("attached", "en");
    let first = folder.join("lessons/01-first");
    put(&first.join("img/我的 图.PNG"), CARD);
    put(&first.join("unused.png"), CARD);
    for name in ["plan.svg", "Lock.java", "a.html.php", "notes.pdf", "Makefile"] {
        put(&first.join(name), SCRIPT);
    }
    append(
        &first.join("en.md"),
        "\n![a \"*b*\"](<img/我的 图.PNG>) ![c](./img\\我的%20图.PNG) ![d](plan.svg)\n\
         [e](Lock.java) [f](a.html.php) [g](notes.pdf) [h](Makefile)\n",
    );
    assert_eq!(told(&folder), "");
    let site = built(&folder);
    assert_links_work(&site);
    let page = &site["en/01-first/index.html"];
    for part in [
        "alt=\"a &quot;b&quot;\" width=\"1200\" height=\"630\"",
        "<img src=\"data:image/svg+xml;base64,PHN2Zy",
        "download=\"Lock.java\"",
    ] {
        assert!(page.contains(part), "{part}: {page}");
    }
    let published = site
        .keys()
        .filter_map(|name| name.strip_prefix("en/01-first/"))
        .filter(|it| it.contains('/'));
    let endings: Vec<_> = published.map(|it| it.split_once('.').expect(it).1).collect();
    assert_eq!(endings, ["txt", "txt", "txt", "pdf", "png"]);
    assert!(site["sw.js"].contains("/pictures/") && !site["sw.js"].contains("/downloads/"));
}

#[test]
fn any_other_file_is_refused_with_its_line() {
    let folder = starter("refused", "en");
    let first = folder.join("lessons/01-first");
    put(&folder.join("lessons/above.png"), CARD);
    put(&first.join("a.exe"), b"MZ\0\0");
    put(&first.join("Big.png"), vec![0; 11 << 20]);
    for name in ["page.html", "plan.svg", "fake.png", ".env"] {
        put(&first.join(name), SCRIPT);
    }
    let mut cases = vec![
        ("![a](../above.png)", "isn't in this lesson's folder"),
        ("![a](%2e%2e/above.png)", "isn't in this lesson's folder"),
        ("[a](/above.png)", "isn't in this lesson's folder"),
        ("![a](data:image/png;base64,AA)", "isn't in this lesson's folder"),
        ("![a](C:\\Users\\me\\a.png)", "isn't in this lesson's folder"),
        ("![a](lost.png)", "lost.png: there is no such file"),
        ("![a](fake.png)", "isn't a picture"),
        ("![a](Big.png)", "10 MB at most"),
        ("[a](page.html)", "could run scripts"),
        ("[a](plan.svg)", "could run scripts"),
        ("[a](a.exe)", "could run scripts"),
        ("[a](.env)", "is hidden"),
    ];
    #[cfg(unix)]
    {
        std::os::unix::fs::symlink("../above.png", first.join("linked.png")).expect("linked");
        cases.push(("![a](linked.png)", "this leads out of"));
    }
    put(
        &first.join("en.md"),
        cases.iter().map(|it| format!("{}\n", it.0)).collect::<String>() + "{{quiz check}}\n",
    );
    let told = told(&folder);
    for ((line, (text, why)), found) in (1..).zip(&cases).zip(told.lines()) {
        assert!(
            found.contains(&format!("en.md:{line}: ")) && found.contains(why),
            "{text}: {found}"
        );
    }
    assert!(told.lines().count() == cases.len() && !told.contains("warning"), "{told}");
    fs::remove_dir_all(folder).expect("removed");
}
