//! Checks that every text is there in each language of the site.

use crate::{
    check::report::Report,
    content::{book::Book, lesson::Lesson, spot, takeaway::Takeaway},
};
use fencelab_lesson::{Words, bilingual};

/// Checks all texts but the prose, which is a file, and the questions, which are checked with their answers.
pub fn check(book: &Book, report: &mut Report) {
    let mut check = |place: &dyn Fn() -> String, words: &Words| {
        if let Some(lang) = words.missing(&book.langs) {
            let all: Vec<_> =
                book.langs.iter().map(|it| format!("{} = \"…\"", it.as_tag())).collect();
            let (tag, all) = (lang.as_tag(), all.join(", "));
            report.problem(
                place(),
                bilingual!(
                    zh: "缺少“{tag}”的文字：写成{{ {all} }}",
                    en: "its text in `{tag}` is missing: write {{ {all} }}",
                ),
            );
        }
    };
    for (_, lesson) in book.prose() {
        for (name, words) in texts(lesson) {
            check(&|| spot::of(&lesson.file, &name), words);
        }
    }
    for term in &book.terms {
        let place = || format!("glossary.toml: {}", term.id);
        [&term.name, &term.meaning].into_iter().for_each(|words| check(&place, words));
    }
    for belief in &book.beliefs {
        let place = || format!("misconceptions.toml: {}", belief.id);
        let texts =
            belief.topic.iter().chain(&belief.answer).chain(&belief.fix).chain([&belief.belief]);
        texts.for_each(|words| check(&place, words));
    }
    for words in book.takeaway.iter().flat_map(Takeaway::words) {
        check(&|| "takeaway.toml".to_owned(), words);
    }
    for note in &book.notes {
        let place = || format!("field/{}.toml", note.id);
        note.words().into_iter().for_each(|words| check(&place, words));
    }
    for case in &book.cases {
        let place = || format!("lab/cases.toml: {}", case.id);
        let labels = case.numbers.iter().map(|number| &number.label);
        let designs = case.designs.iter().flat_map(|design| [&design.label, &design.note]);
        labels
            .chain(designs)
            .chain([&case.title, &case.note])
            .for_each(|words| check(&place, words));
    }
    for topic in &book.syntax {
        let place = || format!("lab/syntax.toml: {}", topic.id);
        topic.words().for_each(|words| check(&place, words));
    }
    for section in book.shelf.iter().flat_map(|shelf| &shelf.sections) {
        let place = || format!("lab/shelf.toml: {}", section.id);
        let items = section.items.iter().flat_map(|item| [&item.title, &item.note]);
        items.chain([&section.title, &section.note]).for_each(|words| check(&place, words));
    }
}

/// The texts in a `lesson.toml`, each with the name that leads to it.
fn texts(lesson: &Lesson) -> Vec<(String, &Words)> {
    let mut all = vec![("title".to_owned(), &lesson.title)];
    if !lesson.is_described_by_prose {
        all.push(("description".to_owned(), &lesson.description));
    }
    for (name, figure) in &lesson.figures {
        all.extend(figure.words().map(|words| (format!("figures.{name}"), words)));
    }
    for (name, figure) in &lesson.connections {
        all.extend(figure.words().map(|words| (format!("connections.{name}"), words)));
    }
    for item in lesson.items() {
        all.extend(item.names().iter().map(|(_, words)| (item.id.clone(), words)));
    }
    let interview = lesson.interview.iter().flat_map(|interview| interview.words());
    all.extend(interview.map(|words| ("interview".to_owned(), words)));
    for card in &lesson.cards {
        all.extend([&card.front, &card.back].map(|words| (card.id.clone(), words)));
    }
    for (id, statement) in &lesson.statements {
        all.extend(statement.cases.iter().map(|case| (id.clone(), &case.note)));
    }
    all
}
