//! Checks the content: executes everything in it that can be executed, and counts it.

mod beliefs;
mod cases;
mod claims;
mod comments;
mod connections;
mod copied;
mod denied;
mod embeds;
mod exercises;
mod explored;
mod fixes;
mod guessing;
mod languages;
mod levels;
mod links;
mod minutes;
mod pages;
mod placed;
mod report;
mod self_tests;
mod sentences;
mod steps;
mod syntax;
mod teach;
mod terms;
mod words;

use crate::{
    content::{
        book::{Author, Book},
        borrow, layout,
        lesson::Lesson,
        spot,
    },
    problem::Problem,
};
use explored::executed;
use fencelab::{timeline, wording::Lang};
use fencelab_diagram::story::Story;
use fencelab_lesson::{
    Words, bilingual,
    question::{ChooseKind, Kind, Question, Quiz, check},
};
pub use report::Report;
use std::{collections::BTreeMap, path::Path};

/// Checks all lessons in a folder. Returns what was checked, and how many of each kind.
///
/// # Errors
/// All problems, if one of them is more than a warning.
pub fn run(folder: &Path, author: Author) -> Result<String, Vec<Problem>> {
    let report = report(folder, author);
    if report.problems.iter().all(Problem::is_warning) {
        Ok(report.counts.to_string())
    } else {
        Err(report.problems)
    }
}

/// Checks all lessons in a folder. Returns their errors and warnings, each with its place and what to do about it.
#[must_use]
pub fn problems(folder: &Path, author: Author) -> Vec<Problem> {
    report(folder, author).problems
}

/// Checks all lessons in a folder. Returns their [`problems`], and what was proved.
#[must_use]
pub fn report(folder: &Path, author: Author) -> Report {
    let mut report = Report::default();
    let read = Book::read(folder, author).and_then(|mut book| {
        own(&book, folder, &mut report);
        // What is borrowed is checked by this project's tests.
        borrow::complete(&mut book)?;
        beliefs::check(&book, folder, &mut report);
        fixes::check(&book, &mut report);
        pages::check(&book, &mut report);
        embeds::check(&book, &mut report);
        links::check(&book, &mut report);
        report.files = book.root.read_files().clone();
        Ok(())
    });
    match read {
        Ok(()) if author == Author::Project => report.be_strict(),
        Ok(()) => {}
        Err(problem) => {
            report.problems.push(problem);
            report.is_unreadable = true;
        }
    }
    report.problems = report.problems.into_iter().flat_map(Problem::into_all).collect();
    report
}

/// Checks what the author wrote.
fn own(book: &Book, folder: &Path, report: &mut Report) {
    for (_, lesson) in book.prose() {
        report.counts.add("pages with prose", 1);
        timelines(lesson, report);
        questions(lesson, book, report);
        claims::check(lesson, book, report);
        languages::agree(lesson, &book.langs, report);
        connections::check(lesson, report);
        self_tests::check(lesson, book, report);
        steps::check(lesson, &book.langs, report);
    }
    for lesson in &book.lessons {
        placed::check(lesson, book, report);
    }
    report.problems.extend(layout::left_out(folder, &book.root));
    comments::check(folder, book, report);
    answers(book, report);
    words::check(book, report);
    sentences::check(book, report);
    if book.author == Author::Project {
        copied::check(book, report);
        denied::check(book, report);
        guessing::check(book, folder, report);
        exercises::check(book, report);
        minutes::check(book, report);
    }
    levels::check(book, report);
    ids(book, report);
    notes(book, report);
    terms::check(book, report);
    statements(book, report);
    cases::check(book, report);
    syntax::check(book, report);
    teach::check(book, report);
    let shelf = book.shelf.iter().flat_map(|shelf| &shelf.sections);
    report.counts.add("timelines of the lab", shelf.map(|section| section.items.len()).sum());
}

/// Checks that every timeline can be parsed, meets its own expectations, and has no write that its slider leaves behind.
fn timelines(lesson: &Lesson, report: &mut Report) {
    for ((name, text), file) in lesson.timelines.iter().zip(lesson.timeline_files.values()) {
        let place = file.display().to_string();
        report.counts.add("timelines", 1);
        let passed = executed(&place, text, report);
        report.counts.add("expectations", passed);

        // A setup that fails is reported when the figure's page is made.
        if let Ok(setup) = lesson.figure(name).setup(text, &lesson.timelines, Lang::En)
            && let Some(write) = Story::with_names(text, &[]).unmoved_write(setup.handle)
        {
            report.warning(
                format!("{place}:{}", write.line + 1),
                Words::of(|lang| write.message(lang)),
            );
        }
    }
}

/// Checks that each answer to a reader's question is executed: what its timelines show has to be expected in them.
fn answers(book: &Book, report: &mut Report) {
    report.counts.add("answers", book.questions.len());
    for question in &book.questions {
        for (name, text) in &question.timelines {
            if fencelab::run(&timeline::parse(text).timeline).expectations.is_empty() {
                let place = spot::of_timeline(&question.file, name);
                report.warning(
                    place,
                    bilingual!(
                        zh: "这条时间线没有写预期，答案就没有执行过：加上expect……",
                        en: "this timeline expects nothing, so its answer isn't checked: add `expect …`",
                    ),
                );
            }
        }
    }
}

/// Checks predictions and quizzes.
fn questions(lesson: &Lesson, book: &Book, report: &mut Report) {
    let embedded = lesson
        .embedded_predictions
        .values()
        .map(|item| Question { id: format!("{}-embedded", item.id), ..item.clone() });
    let predictions = lesson.predictions.values().cloned().chain(embedded).collect();
    let predictions = Quiz { id: "predict".to_owned(), items: predictions };
    report.counts.add("predictions", predictions.items.len());
    let of_toml = lesson.quizzes.values().filter(|quiz| !lesson.is_in_block(&quiz.id));
    for quiz in of_toml.chain([&predictions]) {
        for problem in check(quiz, &book.langs) {
            let place = spot::of(&lesson.file, &problem.path);
            report.question(place, problem);
        }
    }
    for item in lesson.items() {
        let is_marked = matches!(&item.kind, Kind::Choose(own) if own.kind == ChooseKind::Marked);
        if book.author == Author::Project && is_marked {
            let place = lesson.place_of(&item.id);
            report.problem(
                place,
                bilingual!(
                    zh: "本项目的答案都要执行：请加上时间线",
                    en: "this project's keys are executed: add a timeline",
                ),
            );
        }
        let refutations = match &item.kind {
            Kind::Choose(choose) => choose.options.iter().flat_map(|own| &own.refute).count(),
            _ => 0,
        };
        report.counts.add("quiz items", 1);
        report.counts.add("keys", item.choices().len());
        report.counts.add("refutations", refutations);
        report.counts.add("solutions", usize::from(!item.has_options()));
    }
    report.counts.add("cards", lesson.cards.len());
}

/// Answers are stored by question id, and cards by theirs, so every id has to be unique.
fn ids(book: &Book, report: &mut Report) {
    let mut seen = BTreeMap::new();
    for lesson in book.lessons.iter().chain(&book.questions) {
        let items = lesson.items().map(|item| ("quiz item", &item.id));
        let cards = lesson.cards.iter().map(|card| ("card", &card.id));
        for id in items.chain(cards) {
            if let Some(other) = seen.insert(id, &lesson.id) {
                let place = lesson.place_of(id.1);
                report.problem(
                    place,
                    Words {
                        zh: format!("{other}里已有同样的id，换一个"),
                        en: format!(
                            "this {} has the id of another in {other}: choose one of its own",
                            id.0
                        ),
                    },
                );
            }
        }
    }
}

fn notes(book: &Book, report: &mut Report) {
    for note in &book.notes {
        report.counts.add("field notes", 1);
        let place = format!("field/{}.toml", note.id);
        for key in note.unknown_rows() {
            report.problem(
                &place,
                bilingual!(zh: "unverified里的{key}不是一行", en: "`{key}` of unverified is no row"),
            );
        }
        if let Some(text) = &note.timeline_text {
            executed(&place, text, report);
        }
    }
}

/// Counts SQL statements. They were executed when they were read.
fn statements(book: &Book, report: &mut Report) {
    let all = book.lessons.iter().flat_map(|lesson| lesson.statements.values());
    report.counts.add("executed statements", all.map(|statement| statement.cases.len()).sum());
}
