//! Tests of a site made from anybody's lessons: one language, one lesson, and whatever somebody puts into it.

mod attachments;
mod blocks;
mod cases;
mod claims;
mod copies;
mod covered;
mod embeds;
mod figure_blocks;
mod fixes;
mod labels;
mod manual;
mod markdown;
mod markdown_lessons;
mod memory;
mod notes;
mod notices;
mod proofs;
mod question_ids;
mod questions;
mod self_tests;
mod sentences;
mod unproved;

use crate::{Author, Bundle, Place, Plan, build, content::link};
use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
};

/// An empty folder.
fn scratch(name: &str) -> PathBuf {
    let folder =
        std::env::temp_dir().join(format!("fencelab-anybody-{}-{name}", std::process::id()));
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(folder.join("lessons/01-first")).expect("a temporary folder");
    folder
}

/// Builds the lessons of a scratch folder, and removes it. Returns all files of the site; those that aren't text, as empty ones.
fn built(folder: &Path) -> BTreeMap<String, String> {
    let files = built_bytes(folder).into_iter();
    files.map(|(name, bytes)| (name, String::from_utf8(bytes).unwrap_or_default())).collect()
}

fn built_bytes(folder: &Path) -> BTreeMap<String, Vec<u8>> {
    let out = folder.join("out");
    build(&folder.join("lessons"), &out, &plan(Author::Anybody)).expect("the lessons are good");
    let files = crate::content::files::all(&out).expect("it can be read");
    fs::remove_dir_all(folder).expect("removed");
    files
}

fn plan(author: Author) -> Plan {
    let list =
        br#"{ "script": "assets/m.js", "style": "assets/s.css", "kept": { "zh": [], "en": [] } }"#;
    let files = BTreeMap::from([
        ("assets.json".to_owned(), list.as_slice().into()),
        ("embed.js".to_owned(), b"start();".as_slice().into()),
    ]);
    Plan {
        bundle: Bundle::new(files).expect("it is complete"),
        place: Place::parse("https://host/").expect("it is an address"),
        source: None,
        author,
        live: false,
    }
}

/// A scratch folder with a small lesson that has its figure and its quiz in TOML.
fn starter(name: &str, lang: &str) -> PathBuf {
    let folder = scratch(name);
    let from =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/cases/toml-lesson").join(lang);
    copy(&from, &folder.join("lessons/01-first"));
    folder
}

fn copy(from: &Path, to: &Path) {
    for (name, bytes) in crate::content::files::all(from).expect("it is there") {
        put(&to.join(name), bytes);
    }
}

fn put(file: &Path, bytes: impl AsRef<[u8]>) {
    crate::output::file::write(file, bytes.as_ref()).expect("written");
}

fn append(file: &Path, more: &str) {
    put(file, fs::read_to_string(file).expect("it is there") + more);
}

/// The errors and warnings of a scratch folder's lessons, a line each.
fn told(folder: &Path) -> String {
    let problems = crate::problems(&folder.join("lessons"), Author::Anybody);
    problems.iter().map(|it| it.in_lang(fencelab::wording::Lang::En) + "\n").collect()
}

/// [`told`], which then removes the folder.
fn problems_of(folder: PathBuf) -> String {
    let problems = told(&folder);
    fs::remove_dir_all(folder).expect("removed");
    problems
}

/// Asserts that each relative link and picture of these pages leads to a file, and to an anchor in it.
fn assert_links_work(site: &BTreeMap<String, String>) {
    let mut count = 0;
    for (name, page) in site.iter().filter(|(name, _)| name.ends_with("/index.html")) {
        let links = [" href=\"", "<img src=\""].into_iter().flat_map(|it| page.split(it).skip(1));
        let links = links.filter_map(|it| it.split('"').next());
        for to in
            links.filter(|it| link::target(it) == link::Target::Relative && !it.contains("assets/"))
        {
            let path = link::page(to, name.trim_end_matches("index.html")).expect(to);
            let found =
                site.get(&format!("{path}index.html")).or(site.get(path.trim_end_matches('/')));
            let (found, anchor) = (found.ok_or((name, to)).expect("a file"), link::split(to).1);
            // The script reads the others.
            let is_anchor = !anchor.is_empty() && anchor != "start=blank";
            assert!(!is_anchor || found.contains(&format!("id=\"{anchor}\"")), "{name}: {to}");
            count += 1;
        }
    }
    assert!(count > 20, "{count} links: are they still found?");
}

#[test]
fn a_site_in_one_language_knows_no_other() {
    for (lang, other) in [("en", "zh"), ("zh", "en")] {
        let site = built(&starter(lang, lang));
        assert_links_work(&site);
        assert!(site.keys().all(|name| !name.starts_with(&format!("{other}/"))));
        assert!(site["index.html"].contains(&format!("0; url={lang}/")), "the root leads on");
        for (name, page) in site.iter().filter(|(name, _)| name.ends_with(".html")) {
            let links = [format!("href=\"{other}/"), format!("/{other}/"), "hreflang".to_owned()];
            assert!(!links.iter().any(|link| page.contains(link)), "{name}: {page}");
            let is_ours = name.contains("/lab/") || name.contains("/syntax/");
            assert_eq!(
                page.contains("CC BY"),
                is_ours,
                "{name}: the licence is the author's matter"
            );
        }
        assert!(!site["sitemap.xml"].contains(&format!("/{other}/")));
        let start = format!("{{const SITE_LANGS=[\"{lang}\"],SITE_PARTS={{\"01-first\":[\"");
        assert!(
            site["embed.js"].starts_with(&start) && site["embed.js"].ends_with(";\nstart();}\n")
        );
        assert!(!site["sw.js"].contains(&format!("\"{other}\"")));
        assert!(site[&format!("{lang}/index.html")].contains("href=\"01-first/\""), "it's listed");
        assert!(site[&format!("{lang}/01-first/index.html")].contains("/lab/"), "it has a lab");
    }
}

#[test]
fn whatever_is_in_a_lesson_is_text_on_its_page() {
    let folder = scratch("hostile");
    let evil = "'\\\"></script><img src=x onerror=alert(1)>{{";
    let lesson = format!(
        r#"
        title = "{evil}"
        description = "{evil}"
        [timelines]
        a = "a.tl"
        [figures.a]
        say = "{evil}"
        ask = "{evil}"
        names = {{ A = "{evil}" }}
        [[cards]]
        id = "{evil}"
        front = "{evil}"
        back = "{evil}"
        [[predict]]
        id = "p"
        timeline = "a"
        question = "{evil}"
        choices = [{{ text = "{evil}", claim = "expect A accepted" }}]
        [[quiz]]
        id = "q"
        [[quiz.items]]
        id = "i"
        misconception = "{evil}"
        timeline = "a.tl"
        stem = "{evil}"
        explain = "{evil}"
        choices = [{{ id = "{evil}", text = "{evil}", claim = "expect A accepted", feedback = "{evil}" }}]
        [[source]]
        url = "javascript:alert(1)"
        name = "{evil}"
        "#
    );
    let plain = "'\"></script><img src=x onerror=alert(1)>";
    let prose = format!(
        "{plain}\n\n[a](javascript:alert(1)) <javascript:alert(1)> ![b](https://host/b.png \"c\")\n\n{{{{timeline a}}}}\n\n{{{{predict p}}}}\n\n{{{{quiz q}}}}\n\n{{{{cards}}}}\n"
    );
    let timeline =
        "lock L\nstore S\nA acquire\nA write \"</script><img src=x onerror=alert(1)>\"\n";
    for (name, text) in [("lesson.toml", lesson.as_str()), ("en.md", &prose), ("a.tl", timeline)] {
        fs::write(folder.join("lessons/01-first").join(name), text).expect("written");
    }
    let site = built(&folder);
    let pages: Vec<_> = site.iter().filter(|(name, _)| name.ends_with(".html")).collect();
    assert!(pages.len() > 5);
    for (name, page) in pages {
        assert!(!page.contains("<img") && !page.contains("href=\"javascript:"), "{name}: {page}");
        let scripts = page.matches("<script").count();
        assert_eq!(page.matches("</script>").count(), scripts, "{name}: {page}");
        assert!(!page.contains("<script>"), "{name}: {page}");
    }
}

#[test]
fn an_author_adds_a_level_with_one_file() {
    let folder = scratch("level");
    let lessons = folder.join("lessons");
    fs::create_dir_all(lessons.join("levels")).expect("a temporary folder");
    let level = include_str!("../../../lessons/levels/02-sync.toml")
        .replace("questions = [\"unlock\"]", "")
        .replace("copy_orders(shop_id)", "copy_orders(</script><img src=x>)");
    for (name, text) in [
        ("01-first/lesson.toml", "title = \"t\"\ndescription = \"d\"\n"),
        ("01-first/en.md", "{{level mine}}\n"),
        // As Notepad saves it.
        ("levels/10-mine.toml", &format!("\u{feff}{}", level.replace('\n', "\r\n"))),
        ("levels/9-other.toml.txt", &level),
        ("levels/._10-mine.toml", "\0"),
    ] {
        fs::write(lessons.join(name), text).expect("written");
    }
    let counts = crate::check(&lessons, Author::Anybody).expect("it has no mistake");
    assert!(counts.contains("2 levels, 6 patches"), "{counts}");
    let site = built(&folder);
    assert!(
        site["en/levels/index.html"].find("other/") < site["en/levels/index.html"].find("mine/")
    );
    assert!(site["en/01-first/level-mine.json"].contains("\"verdict\":\"broken\""));
    for page in ["en/01-first/", "en/levels/mine/", "en/embed/levels/mine/"] {
        let page = &site[&format!("{page}index.html")];
        assert!(page.contains("&lt;/script&gt;&lt;img") && !page.contains("<img"), "{page}");
        assert!(!page.contains("Our tests run"), "nobody has run an author's code");
    }
}

#[test]
fn a_lesson_keeps_what_left_its_page_for_attempts_that_began_with_it() {
    let folder = starter("former", "en");
    let settings = folder.join("lessons/01-first/lesson.toml");
    let text = fs::read_to_string(&settings).expect("it is there");
    let text = text.replace("id = \"check\"", "id = \"again\"");
    put(&folder.join("lessons/01-first/en.md"), "No quiz any more.\n");
    put(&settings, format!("former_levels = [\"nope\"]\n{text}"));
    assert!(
        told(&folder).contains("(former_levels): there is no level `nope`"),
        "{}",
        told(&folder)
    );

    put(&settings, format!("former_levels = [\"sync\"]\n{text}"));
    assert_eq!(told(&folder), "");
    let site = built(&folder);
    let page = site["en/01-first/index.html"].replace("&quot;", "'");
    for file in ["quiz-again.json", "level-sync.json"] {
        assert!(page.contains(&format!("'once':true,'src':'{file}'")), "{page}");
        assert!(site.contains_key(&format!("en/01-first/{file}")));
    }
    assert!(!page.contains("data-item"), "new attempts see neither");
}
