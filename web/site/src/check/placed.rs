//! Checks that the prose of a lesson shows each of its questions, and leaves its title to `lesson.toml`.

use crate::{
    check::report::Report,
    content::{
        book::Book,
        lesson::Lesson,
        prose::{Block, blocks, titles},
        spot,
    },
};

/// Checks the prose in each language.
pub fn check(lesson: &Lesson, book: &Book, report: &mut Report) {
    for lang in book.langs.iter().copied() {
        let (file, text) = lesson.prose(lang);
        for line in titles(text) {
            report.problem(
                format!("{}:{line}", file.display()),
                "the title comes from lesson.toml, so the page would have another one: remove this line, or begin it with `##`",
                "标题已经写在lesson.toml里，页面会多出一个标题：删掉这一行，或者以##开头",
            );
        }
        let shown: Vec<_> = blocks(text)
            .into_iter()
            .filter_map(|block| match block {
                Block::Directive { name, argument, .. } => Some((name, argument)),
                Block::Prose { .. } => None,
            })
            .collect();
        // With a list of misconceptions, reviews ask other questions than the page.
        let quizzes =
            lesson.quizzes.keys().filter(|_| book.beliefs.is_empty()).map(|id| ("quiz", id));
        let predictions = lesson.predictions.keys().map(|name| ("predict", name));
        for (kind, id) in quizzes.chain(predictions) {
            if !shown.iter().any(|(name, argument)| name == kind && argument == id) {
                let name = file.file_name().unwrap_or_default().to_string_lossy();
                let asked = format!("{{{{{kind} {id}}}}}");
                report.problem(
                    spot::of(&lesson.file, id),
                    &format!("no reader sees this question: write {asked} in {name}, on a line of its own"),
                    &format!("读者看不到这道题：在{name}里单独写一行{asked}"),
                );
            }
        }
    }
}
