//! What a build does to the files that are in its folder already.

use super::*;
use crate::{
    content::files::{self, hash},
    output::file::put,
};
use serde_json::json;
use std::{
    sync::atomic::{AtomicUsize, Ordering},
    thread,
};

struct Site {
    around: tempfile::TempDir,
    out: PathBuf,
}

impl Site {
    fn new() -> Self {
        let around = tempfile::tempdir().expect("a temporary folder");
        Self { out: around.path().join("site"), around }
    }

    fn put(&self, name: &str, text: &str) {
        put(&self.out.join(name), text).expect("written");
    }

    fn build(&self, names: &[&str], text: &str) -> Result<(), Problem> {
        replace(&self.out, |new| Ok(names.iter().try_for_each(|it| put(&new.join(it), text))?))
    }

    /// `name=text` of each file in and beside the site, without the manifest.
    fn files(&self) -> Vec<String> {
        let all = files::all(self.around.path()).expect("it's there").into_iter();
        all.filter(|(name, _)| name != "site/.fencelab-files.json")
            .map(|(name, text)| {
                format!("{}={}", name.trim_start_matches("site/"), String::from_utf8_lossy(&text))
            })
            .collect()
    }
}

#[test]
fn a_build_deletes_only_what_an_earlier_one_wrote() {
    let site = Site::new();
    site.put(".git/config", "mine");
    let first = ["index.html", "en/a/index.html", "en/b/c/index.html", "robots.txt"];
    site.build(&first, "1").expect("built");
    for name in [".DS_Store", "en/a/handout.pdf", "robots.txt"] {
        site.put(name, "mine");
    }
    site.build(&["index.html"], "2").expect("built");
    let left = ".DS_Store=mine .git/config=mine en/a/handout.pdf=mine index.html=2 robots.txt=mine";
    assert_eq!(site.files().join(" "), left);
    assert!(!site.out.join("en/b").exists(), "no empty folder is left");
}

#[test]
fn a_file_in_the_way_stops_the_build_before_anything_changes() {
    for mine in ["en/index.html", "en", "en/index.html/notes"] {
        let site = Site::new();
        site.build(&["404.html", "old"], "1").expect("built");
        site.put(mine, "mine");
        let before = site.files();
        let problem = site.build(&["404.html", "en/index.html"], "2").expect_err(mine);
        assert!(problem.to_string().contains("move it"), "{problem}");
        assert_eq!(site.files(), before);
    }
}

#[test]
fn a_failed_build_leaves_the_old_site() {
    let site = Site::new();
    site.build(&["index.html"], "1").expect("built");
    site.build(&["index.html", "index.html/below-a-file"], "2").expect_err("it can't be written");
    assert_eq!(site.files(), ["index.html=1"]);
}

#[test]
fn builds_of_one_site_take_turns() {
    let site = Site::new();
    let writing = AtomicUsize::new(0);
    let build = |lesson: usize| {
        replace(&site.out, |new| {
            assert_eq!(writing.fetch_add(1, Ordering::SeqCst), 0, "another build is writing");
            for name in ["index.html".to_owned(), format!("en/{lesson}/index.html")] {
                put(&new.join(name), &lesson.to_string())?;
            }
            writing.fetch_sub(1, Ordering::SeqCst);
            Ok(())
        })
    };
    thread::scope(|scope| {
        for lesson in 0..8 {
            scope.spawn(move || (0..10).try_for_each(|_| build(lesson)).expect("built"));
        }
    });

    let last = fs::read_to_string(site.out.join("index.html")).expect("it's there");
    assert_eq!(
        site.files(),
        [format!("en/{last}/index.html={last}"), format!("index.html={last}")]
    );
    assert!(!Staging::path(&site.out).exists());
}

#[test]
fn a_build_cleans_up_after_one_that_was_killed_while_it_moved_its_files() {
    let site = Site::new();
    site.build(&["en/a/index.html", "en/b/index.html"], "1").expect("built");
    let unfinished = Staging::path(&site.out).join("site");
    put(&unfinished.join("en/b/index.html"), "2").expect("written");
    site.put("en/a/index.html", "2");
    let manifest = Manifest::read(&site.out, &Manifest::default());
    manifest.with_any_hashes().write(&site.out, &unfinished).expect("written");

    site.build(&["index.html"], "3").expect("built");
    assert_eq!(site.files(), ["index.html=3"]);
}

#[test]
fn a_site_without_a_manifest_is_known_by_its_service_worker() {
    let site = Site::new();
    let one = hash(b"1");
    let list =
        json!({ "assets": {}, "files": { "": one, "en/": one, "en/a/": one, "assets/m.js": one } });
    site.put("sw.js", &format!("const SITE={list};\nprogram"));
    for name in ["index.html", "en/index.html", "en/a/index.html", "assets/m.js", "en/scorm/a.zip"]
    {
        site.put(name, "1");
    }
    site.put("en/embed/a/late/index.html", "<body data-alone>");
    site.put("en/embed/own/index.html", "mine");
    site.put("en/scorm/own.zip", "mine");
    site.build(&["index.html", "sw.js"], "2").expect("built");
    let left = "en/embed/own/index.html=mine en/scorm/own.zip=mine index.html=2 sw.js=2";
    assert_eq!(site.files().join(" "), left);
}

#[cfg(unix)]
#[test]
fn nothing_outside_the_site_is_touched() {
    let site = Site::new();
    let outside = site.around.path().join("other/file");
    put(&outside, "mine").expect("written");
    let (mine, absolute) = (hash(b"mine"), outside.to_string_lossy());
    let list = json!({ "files": { "../other/file": mine, "link/file": mine, absolute: mine } });
    site.put(".fencelab-files.json", &list.to_string());
    std::os::unix::fs::symlink("../other", site.out.join("link")).expect("linked");
    site.build(&["link/file"], "1").expect_err("the link is in the way");
    site.build(&["index.html"], "1").expect("built");
    assert_eq!(fs::read_to_string(&outside).expect("it's there"), "mine");

    let outside = site.around.path().join("other/site/file");
    put(&outside, "mine").expect("written");
    std::os::unix::fs::symlink("other", Staging::path(&site.out)).expect("linked");
    site.build(&["index.html"], "2").expect_err("the link is in the way");
    assert!(outside.exists());
}

#[test]
fn a_site_may_be_inside_its_lessons_but_not_around_them() {
    let site = Site::new();
    site.put("en/lessons/01-a/en.md", "mine");
    let lessons = site.out.join("en/lessons");
    for out in [&site.out, &lessons, &lessons.join("01-a/..")] {
        assert!(check_apart(&lessons, out).is_err(), "{}", out.display());
    }
    assert_eq!(check_apart(&lessons, &lessons.join("site")), Ok(()));
}
