//! A lesson that is only Markdown: its title, its description, and messages that name no missing file.

use super::{assert_links_work, built, problems_of, put, scratch};
use crate::{Author, content::book::Book};
use fencelab::wording::Lang;
use std::{fs, path::PathBuf};

/// A scratch folder of lessons with these files.
pub fn lessons(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = scratch(name);
    for (file, text) in files {
        put(&folder.join("lessons").join(file), text);
    }
    folder
}

#[test]
fn the_title_and_the_description_come_from_the_text() {
    let figure = "```timeline\nlock L lease 8s\nA acquire\n```";
    for (text, title, description) in [
        ("# One `a` **b** {#x}\n\nTwo\n[lines](#c).\n\n## C", "One a b", "Two lines."),
        ("One\n===\n", "One", ""),
        ("<!-- a -->\nAbove.\n\n# One\n\nBelow.", "One", "Above."),
        ("```sh\n# comment\n```\n\n# One\n\n> Quote\n\n![a](https://a.org/b.png)", "One", "a"),
        (
            "---\ntitle: 'It''s: one' # note\ndescription: >-\n  Two\n  lines\n---\nText",
            "It's: one",
            "Two lines",
        ),
        ("---\nhero:\n  title: No\ntitle: One # note\n---\nText\n\n# Part", "One", "Text"),
        ("---\ntitle: Tab\n---\n# One\n", "One", ""),
        ("+++\ntitle = \"A \\\"b\\\"\"\n[extra]\ndescription = \"No\"\n+++\n", "A \"b\"", ""),
        (&format!("# One\n\nFor {{{{lease figure-1 L}}}}.\n\n{figure}"), "One", "For 8\u{a0}s."),
    ] {
        let folder = lessons("own-title", &[("01-first/en.md", text)]);
        let book = Book::read(&folder.join("lessons"), Author::Anybody).expect(text);
        let lesson = &book.lessons[0];
        assert_eq!((&*lesson.title.en, &*lesson.description.en), (title, description), "{text}");
        fs::remove_dir_all(folder).expect("removed");
    }
}

#[test]
fn each_language_has_its_title_once_with_or_without_toml() {
    let texts =
        [("01-first/en.md", "# Leases\n\nShort.\n"), ("01-first/zh.md", "# 租约\n\n很短。\n")];
    for toml in [&[][..], &[("01-first/lesson.toml", "minutes = 3")]] {
        let files = [&texts, toml].concat();
        assert_eq!(problems_of(lessons("titled-told", &files)), "");
        let site = built(&lessons("titled", &files));
        assert_links_work(&site);
        let page = &site["en/01-first/index.html"];
        assert!(page.contains("<h1>Leases</h1>") && !page.contains("Leases</h2>"), "{page}");
        assert!(
            site["zh/index.html"].contains("很短。") && !site["zh/index.html"].contains("Short.")
        );
        assert!(site["zh/teach/index.html"].contains("scorm/01-first.zip"));
    }
}

#[test]
fn a_mistake_names_a_file_that_is_there() {
    for (file, text, said) in [
        ("01-first/en.md", "Text", "en.md:1: this lesson has no title"),
        ("01-first/zh.md", "---\na: b\n---\n## Text", "zh.md:4: this lesson has no title"),
        ("01-first/en.md", "#\n", "en.md:1: this lesson has no title"),
        ("01-first/en.md", "# A\n# B", "en.md:2: warning: the lesson has a title already"),
        ("01-first/en.md", "# A\n{{timeline a}}", "en.md:2: there is no timeline `a` in this"),
        ("01-first/en.md", "# A\n{{quiz a}}", "en.md:2: there is no question `a`"),
        ("01-first/index.md", "# A", "index.md: this file isn't read"),
        ("01-First week/en.md", "# A", "becomes part of an address"),
        ("first/en.md", "# A", "en.md: the folder's name has to begin with a number"),
    ] {
        let folder = lessons("only-markdown", &[(file, text)]);
        let problems = crate::problems(&folder.join("lessons"), Author::Anybody);
        assert!(
            problems.iter().all(|problem| !problem.in_lang(Lang::Zh).contains("toml")),
            "{text}"
        );
        let found = problems_of(folder);
        assert!(found.contains(said) && !found.contains("toml"), "{said}: {found}");
    }
}

#[test]
fn a_folder_whose_text_has_another_name_is_pointed_out() {
    let files = [("01-first/en.md", "# A"), ("02-next/en.md.txt", "# B")];
    let found = problems_of(lessons("left-out", &files));
    assert!(found.contains("en.md.txt: warning: this file isn't read"), "{found}");
}

#[test]
fn a_title_is_all_that_a_lesson_needs() {
    let text = ("01-first/en.md", "# A");
    for files in [&[text][..], &[text, ("01-first/lesson.toml", "")]] {
        assert_eq!(problems_of(lessons("only-title", files)), "");
    }
}

#[test]
fn the_first_lesson_builds_in_both_languages_at_once() {
    let files = [
        ("01-first/en.md", include_str!("../../template/en.md")),
        ("01-first/zh.md", include_str!("../../template/zh.md")),
    ];
    assert_eq!(problems_of(lessons("template-told", &files)), "");
    let site = built(&lessons("template", &files));
    assert_links_work(&site);
    for name in ["late", "quiz-1", "predict", "break"] {
        assert!(site.contains_key(&format!("zh/embed/01-first/{name}/index.html")), "{name}");
    }
}
