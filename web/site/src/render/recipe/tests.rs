//! Tests that this project's pages give each recipe's conditions. `tests/servers/` tests that they're right.

use super::*;
use crate::content::{
    book::{Author, Book},
    prose::Prose,
    recipe,
};
use std::path::Path;

fn book() -> Book {
    let lessons = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
    Book::read(&lessons, Author::Project).expect("the lessons are readable")
}

fn shown(name: &str, book: &Book, lang: Lang) -> String {
    text(&recipe::read(name, &book.root).expect("the recipe exists"), Medium::Site, lang)
        .into_string()
}

#[test]
fn every_recipe_on_a_page_has_a_note_and_names_its_servers() {
    let book = book();
    let mut count = 0;
    for argument in book.prose().flat_map(|(_, lesson)| lesson.prose(Lang::En).shown("recipe")) {
        let note =
            recipe::read(argument, &book.root).expect("it is readable").note.expect(argument);
        assert_eq!(note.missing(&Lang::ALL), None, "{argument}");
        assert_eq!(
            Prose::parse(argument.into(), note.in_lang(Lang::Zh), "", Lang::Zh).problems,
            []
        );
        let html = shown(argument, &book, Lang::En);
        assert!(html.contains("run on ") && !html.contains("run on <"), "{html}");
        assert_eq!(html.contains(">redis-cli "), argument.ends_with(".lua"), "{html}");
        count += 1;
    }
    assert!(count > 20, "{count} recipes: are they still found?");
}

#[test]
fn conditions_are_shown_in_both_languages() {
    let book = book();
    for (name, words) in [
        ("redis/acquire.lua", ["appendonly yes", "appendfsync always", "noeviction"]),
        ("redis/acquire.lua", ["lock:{report}", "token:{report}", "CROSSSLOT"]),
        ("mariadb/enforce.sql", ["1419", "MySQL 8.4", "MariaDB "]),
        ("postgresql/enforce.sql", ["PostgreSQL ", "DELETE", "updated_at"]),
    ] {
        for html in Lang::ALL.map(|lang| shown(name, &book, lang)) {
            assert!(words.iter().all(|word| html.contains(word)), "{words:?}: {html}");
        }
    }
}

#[test]
fn a_recipe_without_a_note_keeps_its_comments() {
    assert!(shown("redis/write-numbered.lua", &book(), Lang::En).contains("-- Writes several"));
}

#[test]
fn pages_that_recommend_redissons_fenced_lock_say_which_call_is_safe() {
    let book = book();
    let all = book.prose().flat_map(|(_, lesson)| Lang::ALL.map(|lang| &lesson.prose(lang).file));
    let all = all.map(|file| (file, book.root.text(file).expect("it was read")));
    let pages: Vec<_> = all.filter(|(_, text)| text.contains("RFencedLock")).collect();
    assert!(!pages.is_empty());
    for (file, text) in pages {
        for word in ["lockAndGetToken()", "`getToken()`", "RedissonFencedLock.java"] {
            assert!(text.contains(word), "{}: {word}", file.display());
        }
    }
}
