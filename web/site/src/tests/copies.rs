//! This project's lessons in an author's folder.

use super::{assert_links_work, built, copy, put, scratch, starter, told};
use crate::{
    Author,
    content::{book, course, files::Root, level, recipe},
    copy_lesson,
};
use fencelab::wording::Lang;
use std::{
    fs,
    path::{Path, PathBuf},
};

fn ours() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons")
}

fn add(name: &str, folder: &Path, lang: Option<Lang>) -> Vec<Lang> {
    let lessons = folder.join("lessons");
    let copy = copy_lesson(name, &lessons, lang).expect(name);
    copy.files.iter().for_each(|(name, text)| put(&lessons.join(name), text));
    copy.langs
}

#[test]
fn a_copy_of_each_lesson_builds_without_a_warning_and_gives_credit() {
    assert_eq!(course::lessons().len(), 8);
    for (id, lang) in course::lessons()
        .into_iter()
        .chain(["self-test"])
        .zip([None, Some(Lang::En), Some(Lang::Zh)].into_iter().cycle())
    {
        let folder = scratch(&format!("copy-{id}"));
        let langs = add(id, &folder, lang);
        assert_eq!(langs, lang.map_or(Lang::ALL.to_vec(), |it| vec![it]));
        let data = fs::read_to_string(folder.join("lessons").join(id).join("lesson.toml"))
            .expect("copied");
        assert_eq!(data.contains("zh = "), lang.is_none(), "{data}");
        assert_eq!(told(&folder), "", "{id}");
        let site = built(&folder);
        assert_links_work(&site);
        for lang in langs {
            assert!(
                site[&format!("{}/{id}/index.html", lang.as_tag())].contains("by/4.0/\">CC BY 4.0")
            );
        }
    }
}

#[test]
fn a_copy_has_each_figure_that_it_shows_and_none_of_our_history() {
    let folder = scratch("retold");
    let copy =
        copy_lesson("02-timeline", &folder.join("lessons"), Some(Lang::En)).expect("it is there");
    for (name, text) in &copy.files {
        for ours in ["former", "retired", "embed", "raised.tl"] {
            assert!(
                !text.contains(ours) || name.ends_with("en.md"),
                "{} has {ours}",
                name.display()
            );
        }
        let name =
            name.to_string_lossy().replace("02-timeline", "01-seats").replace("price", "seat");
        put(
            &folder.join("lessons").join(name),
            text.replace("price", "seat").replace("Price", "Seat"),
        );
    }
    assert_eq!(told(&folder), "");

    let site = built(&folder);
    let is_of_lesson = |path: &&String| path.contains("01-seats") || path.contains("review");
    for path in site.keys().filter(is_of_lesson) {
        assert!(!site[path].contains("price"), "{path} has a price");
    }
    let lab = &site["en/lab/index.html"];
    assert!(lab.contains("seat 90") && !lab.contains("price 90"), "the lab opens with the lesson");
}

#[test]
fn a_copy_joins_the_lessons_that_are_there() {
    let folder = starter("joined", "zh");
    assert_eq!(add("5", &folder, None), [Lang::Zh]);
    assert_eq!(add("lessons/07-misconceptions/", &folder, Some(Lang::En)), [Lang::Zh]);
    assert_eq!(told(&folder), "");
    let prose = fs::read_to_string(folder.join("lessons/07-misconceptions/zh.md")).expect("copied");
    assert!(
        prose.contains("](../05-scope/#auto-increment)") && !prose.contains("06-limits"),
        "{prose}"
    );
    let missing = copy_lesson("9", &folder, None).err().expect("there's none").to_string();
    assert!(missing.contains("there are 01-two-executors, "), "{missing}");
    fs::remove_dir_all(folder).expect("removed");
}

#[test]
fn a_folder_that_was_copied_by_hand_builds_too() {
    for id in course::lessons() {
        let folder = scratch(&format!("by-hand-{id}"));
        copy(&ours().join(id), &folder.join("lessons").join(id));
        let told = told(&folder);
        assert!(
            told.lines().all(|it| it.contains("warning: ") && it.contains("only the link's text")),
            "{told}"
        );
        // It has a level, a recipe, terms, and links to other lessons.
        if id == "04-checking" {
            assert_links_work(&built(&folder));
        } else {
            fs::remove_dir_all(folder).expect("removed");
        }
    }
}

#[test]
fn only_the_repositorys_own_folder_is_held_to_its_rules() {
    assert_eq!(Author::of(&ours()), Author::Project);
    for other in ["levels", "../tests/stored/lessons/b0b87db", "../tests", "missing"] {
        assert_eq!(Author::of(&ours().join(other)), Author::Anybody, "{other}");
    }
}

/// Each file in `borrowed/` has the names that a release added.
#[test]
fn every_name_that_a_release_let_lessons_borrow_still_works() {
    let terms = book::terms(Path::new("lessons"), &Root::course()).expect("they can be read");
    let mut names = String::new();
    for entry in
        fs::read_dir(ours().join("../tests/stored/borrowed")).expect("it is there").flatten()
    {
        names += &fs::read_to_string(entry.path()).expect("it is text");
    }
    assert!(names.lines().count() > 400);
    for name in names.lines() {
        let works = match name.split_once(' ') {
            Some(("level", id)) => level::in_course(id).is_some(),
            Some(("term", id)) => terms.iter().any(|term| term.id == id),
            Some(("results", system)) => recipe::results(system, &Root::course()).is_ok(),
            Some(("lesson", id)) => course::lessons().contains(&id),
            _ => Root::course().has(Path::new(name.trim_start_matches('/'))),
        };
        assert!(works, "{name}");
    }
}

#[test]
fn a_lesson_finds_either_name_of_a_renamed_timeline() {
    let folder = starter("renamed", "en");
    let file = folder.join("lessons/01-first/lesson.toml");
    let data = fs::read_to_string(&file).expect("it is there");
    let own = "late = \"late.tl\"";
    assert!(data.contains(own));
    for name in ["18-interview.problem", "18-interview.fixed", "20-interview.problem"] {
        let borrowed = format!("late = \"/tests/timelines/questions/{name}.tl\"");
        put(&file, data.replace(own, &borrowed));
        let told = told(&folder);
        assert!(!told.contains("no such file"), "{told}");
    }
    put(&file, data.replace(own, "late = \"/tests/timelines/questions/19-interview.fixed.tl\""));
    assert!(told(&folder).contains("no such file"));
    fs::remove_dir_all(folder).expect("removed");
}

#[test]
fn a_copy_of_the_class_has_slides_and_tests_and_the_lessons_that_it_needs() {
    for lang in [None, Some(Lang::En), Some(Lang::Zh)] {
        let folder = scratch("class");
        let langs = add("teach", &folder, lang);
        assert_eq!(told(&folder), "");
        let again = copy_lesson("class", &folder.join("lessons"), lang).err().expect("it has one");
        assert!(again.to_string().contains("a class here already"), "{again}");
        let site = built(&folder);
        assert_links_work(&site);
        for tag in langs.into_iter().map(Lang::as_tag) {
            let slides = &site[&format!("{tag}/teach/slides/index.html")];
            assert!(slides.contains("<fencelab-timeline") && slides.contains("<fencelab-quiz"));
            let plan = &site[&format!("{tag}/teach/class/index.html")];
            assert!(plan.contains("teach/#questions") && plan.contains("CC BY 4.0"));
            assert!(site.contains_key(&format!("{tag}/teach/variants.json")));
        }
    }
}

#[test]
fn a_copy_of_the_class_leaves_the_authors_copy_of_a_lesson_alone() {
    let folder = scratch("class-later");
    add("02-timeline", &folder, Some(Lang::En));
    let copy = copy_lesson("teach", &folder.join("lessons"), None).expect("it is there");
    assert!(copy.files.contains_key(Path::new("01-two-executors/en.md")));
    assert!(!copy.files.keys().any(|file| file.starts_with("02-timeline")));
    fs::remove_dir_all(folder).expect("removed");
}
