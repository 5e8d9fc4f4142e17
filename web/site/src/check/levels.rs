//! Checks how levels fit into the site. Reading them has explored them already.

use crate::{
    check::report::Report,
    content::{
        book::{Author, Book},
        level::{Filed, LevelKind},
        spot, topic,
    },
};
use fencelab_lesson::{Words, bilingual, level::Level};
use std::path::Path;

pub fn check(book: &Book, report: &mut Report) {
    report.counts.add("levels", book.levels.len());
    for filed in &book.levels {
        let file = &filed.file;
        if filed.chapter != Words::default() {
            check_text(&filed.chapter, (file, "chapter"), book, report);
        }
        check_topic(filed, book, report);
        match &filed.kind {
            LevelKind::Review(level) => check_review(level, file, book, report),
            LevelKind::Challenge(challenge) => {
                for (path, words) in challenge.written.texts() {
                    check_text(words, (file, path), book, report);
                }
                report.problems.extend_from_slice(&challenge.unclear_comments);
                // A stricter check mustn't stop lessons that an earlier release built.
                let is_strict = book.author == Author::Project;
                let script = challenge.unbroken_script().map(|problem| (problem, "sql"));
                let fixes = challenge.unproved_fixes(is_strict).map(|problem| (problem, "fixes"));
                for (problem, path) in script.into_iter().chain(fixes) {
                    report.problems.push(problem.warning_if(!is_strict).at(spot::of(file, path)));
                }
            }
        }
        let id = filed.question_id();
        for lesson in book.lessons.iter().filter(|it| it.items().any(|it| it.id == id)) {
            report.problem(
                lesson.place_of(&id),
                bilingual!(
                    zh: "关卡的成绩用了这个id：给题目换一个",
                    en: "a level's score has this id: choose another for the question",
                ),
            );
        }
    }
}

/// Lessons may do without a list of misconceptions, and still use a level file from a site that has one.
fn check_topic(filed: &Filed, book: &Book, report: &mut Report) {
    let Some(id) = &filed.misconception else { return };
    if !book.beliefs.is_empty() && topic::of_level(filed, book).is_none() {
        report.problem(
            spot::of(&filed.file, "misconception"),
            bilingual!(
                zh: "复习页没有关于“{id}”的题：改成某道题的misconception，或者删掉这一行",
                en: "the review has no question about `{id}`: name the `misconception` of a question, or remove this line",
            ),
        );
    }
}

fn check_text(words: &Words, (file, path): (&Path, &str), book: &Book, report: &mut Report) {
    if let Some(tag) = words.missing(&book.langs).map(|lang| lang.as_tag()) {
        report.problem(
            spot::of(file, path),
            bilingual!(
                zh: "这段文字缺少{tag}：请补上",
                en: "this text is missing in `{tag}`: write it",
            ),
        );
    }
}

fn check_review(level: &Level, file: &Path, book: &Book, report: &mut Report) {
    report.counts.add("patches", level.versions.len() - 1);
    let own = [
        ("title", &level.title),
        ("story", &level.story),
        ("must", &level.must),
        ("explain", &level.explain),
    ];
    let notes = level.versions[0].listings.iter().flat_map(|listing| &listing.notes);
    let notes = notes.map(|note| ("notes".to_owned(), note));
    let hint = (level.hint != Words::default()).then(|| ("hint".to_owned(), &level.hint));
    let names = level.names.iter().map(|(old, new)| (format!("names/{old}"), new));
    let notes = notes.chain(hint).chain(names);
    let patches = level.versions[1..].iter().flat_map(|it| {
        [(format!("{}/title", it.id), &it.title), (format!("{}/why", it.id), &it.why)]
    });
    for (path, words) in
        own.map(|(key, words)| (key.to_owned(), words)).into_iter().chain(notes).chain(patches)
    {
        check_text(words, (file, &path), book, report);
    }
    for id in level.questions.iter().filter(|id| book.questions.iter().all(|it| it.id != **id)) {
        report.warning(
            spot::of(file, "questions"),
            bilingual!(
                zh: "没有questions/{id}/这一页：改名字，或者删掉",
                en: "there is no page questions/{id}/: correct the name, or remove it",
            ),
        );
    }
    let mut sources = level.versions[0].listings.iter().map(|it| &it.source);
    if let Some(url) = sources.find(|it| !it.is_empty() && !it.starts_with("https://")) {
        report.problem(
            spot::of(file, "source"),
            bilingual!(
                zh: "“{url}”不是https地址：写成https://…",
                en: "`{url}` is no https address: write https://…",
            ),
        );
    }
}
