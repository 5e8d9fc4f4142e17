//! Checks the content: executes everything in it that can be executed, and counts it.

mod cases;
mod denied;
mod exercises;
mod explored;
mod guessing;
mod languages;
mod levels;
mod links;
mod placed;
mod report;
mod syntax;
mod teach;
mod terms;
mod words;

use crate::{
    content::{
        book::{Author, Book},
        directive::resolve,
        lesson::Lesson,
        prose::{Block, blocks},
        spot,
    },
    problem::Problem,
};
use explored::executed;
use fencelab::{timeline, wording::Lang};
use fencelab_lesson::{Quiz, Task, Words, check};
use report::{Report, finish};
use std::{collections::BTreeMap, path::Path};

/// Checks all lessons in a folder. Returns what was checked, and how many of each kind.
///
/// # Errors
/// All problems, each with its place and what to do about it.
pub fn run(folder: &Path, author: Author) -> Result<String, Vec<Problem>> {
    let book = Book::read(folder, author).map_err(|problem| vec![problem])?;
    let mut report = Report::default();
    for (_, lesson) in book.prose() {
        report.counts.add("pages with prose", 1);
        timelines(lesson, &mut report);
        languages::agree(lesson, &book.langs, &mut report);
    }
    for lesson in &book.lessons {
        questions(lesson, &book.langs, &mut report);
        placed::check(lesson, &book, &mut report);
    }
    answers(&book, &mut report);
    words::check(&book, &mut report);
    // This project's pages are written by the next step of its tests.
    if author == Author::Anybody && report.problems.is_empty() {
        pages(&book, &mut report);
    }
    if author == Author::Project {
        denied::check(&book, &mut report);
        guessing::check(&book, folder, &mut report);
        exercises::check(&book, &mut report);
    }
    levels::check(&book, &mut report);
    ids(&book, &mut report);
    beliefs(&book, &mut report);
    notes(&book, &mut report);
    links::check(&book, &mut report);
    terms::check(&book, &mut report);
    statements(&book, &mut report);
    cases::check(&book, &mut report);
    syntax::check(&book, &mut report);
    teach::check(&book, &mut report);
    let shelf = book.shelf.iter().flat_map(|shelf| &shelf.sections);
    report.counts.add("timelines of the lab", shelf.map(|section| section.items.len()).sum());
    finish(report, author)
}

/// Checks that everything that the prose asks for is there.
fn pages(book: &Book, report: &mut Report) {
    for (_, lesson) in book.prose() {
        report.problems.extend(lesson.embeds().err());
        for lang in book.langs.iter().copied() {
            let (file, text) = lesson.prose(lang);
            for block in blocks(text) {
                let Block::Directive { name, argument, line } = block else { continue };
                let problem = resolve(&name, &argument, lesson, book).err();
                report
                    .problems
                    .extend(problem.map(|it| it.at(format!("{}:{line}", file.display()))));
            }
            let setups = lesson.timelines.iter().map(|(name, text)| lesson.setup(name, text, lang));
            report.problems.extend(setups.filter_map(Result::err));
        }
    }
}

/// Checks that every timeline can be parsed, and meets its own expectations.
fn timelines(lesson: &Lesson, report: &mut Report) {
    for (text, file) in lesson.timelines.values().zip(lesson.timeline_files.values()) {
        let place = file.display().to_string();
        report.counts.add("timelines", 1);
        let passed = executed(&place, text, report);
        report.counts.add("expectations", passed);
    }
}

/// Checks that each answer to a reader's question is executed: what its timelines show has to be expected in them.
fn answers(book: &Book, report: &mut Report) {
    report.counts.add("answers", book.questions.len());
    for question in &book.questions {
        for (name, text) in &question.timelines {
            if fencelab::run(&timeline::parse(text).timeline).expectations.is_empty() {
                let place = spot::of(&question.file, name);
                report.problem(
                    place,
                    "this timeline expects nothing, so its answer isn't checked: add `expect …`",
                    "这条时间线没有写预期，答案就没有执行过：加上expect……",
                );
            }
        }
    }
}

/// Checks predictions and quizzes.
fn questions(lesson: &Lesson, langs: &[Lang], report: &mut Report) {
    let predictions = lesson.predictions.values().cloned().collect();
    let predictions = Quiz { id: "predict".to_owned(), items: predictions };
    report.counts.add("predictions", predictions.items.len());
    for quiz in lesson.quizzes.values().chain([&predictions]) {
        for problem in check(quiz, langs) {
            let place = spot::of(&lesson.file, &problem.path);
            report.problem(place, &problem.message.en, &problem.message.zh);
        }
    }
    for item in lesson.items() {
        let (keys, refutations, solutions) = match &item.task {
            Task::Choose(_, choices) => {
                let refuted = choices.iter().filter(|choice| choice.refute.is_some());
                (choices.len(), refuted.count(), 0)
            }
            // `check` has already run them, and reported those with problems.
            Task::Change(..) | Task::Order(_) => (0, 0, 1),
        };
        report.counts.add("quiz items", 1);
        report.counts.add("keys", keys);
        report.counts.add("refutations", refutations);
        report.counts.add("solutions", solutions);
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
                let place = spot::of(&lesson.file, id.1);
                let en = format!(
                    "this {} has the id of another in {other}: choose one of its own",
                    id.0
                );
                report.problem(place, &en, &format!("{other}里已有同样的id，换一个"));
            }
        }
    }
}

/// Minimum number of questions per misconception, so that a missed one comes back as a new
/// question.
const QUESTIONS_OF_A_BELIEF: usize = 2;

/// Checks that every misconception is refuted by the run of its timeline and tested by questions,
/// and that every question tests a misconception. Lessons may do without a list of them.
fn beliefs(book: &Book, report: &mut Report) {
    report.counts.add("beliefs", book.beliefs.len());
    if book.beliefs.is_empty() {
        return;
    }
    let all =
        || book.lessons.iter().flat_map(|lesson| lesson.items().map(move |item| (lesson, item)));
    for (lesson, item) in all() {
        if !book.beliefs.iter().any(|belief| belief.id == item.misconception) {
            let place = spot::of(&lesson.file, &item.id);
            let id = &item.misconception;
            report.problem(
                place,
                &format!(
                    "there is no belief `{id}` in misconceptions.toml: name one that is there"
                ),
                &format!("misconceptions.toml里没有“{id}”：写一个那里有的"),
            );
        }
    }
    for belief in &book.beliefs {
        let Words { zh, en } = &belief.belief;
        let place = format!("misconceptions.toml: {} (“{en}” / “{zh}”)", belief.id);
        let asked = all().filter(|(_, item)| item.misconception == belief.id).count();
        if asked < QUESTIONS_OF_A_BELIEF {
            report.problem(
                &place,
                &format!("{asked} questions are after this belief, and {QUESTIONS_OF_A_BELIEF} are needed"),
                &format!("针对这个误区的题有{asked}道，至少要{QUESTIONS_OF_A_BELIEF}道"),
            );
        }
        if !book.lessons.iter().any(|lesson| lesson.id == belief.lesson) {
            report.problem(&place, "its lesson does not exist", "它所在的课不存在");
        }
        match book.root.text(&book.root.join(&belief.timeline)) {
            Ok(text) => {
                let expected = executed(&belief.timeline.display().to_string(), &text, report);
                report.counts.add("refuting expectations", expected);
            }
            Err(problem) => report.problems.push(problem),
        }
    }
}

fn notes(book: &Book, report: &mut Report) {
    for note in &book.notes {
        report.counts.add("field notes", 1);
        let place = format!("field/{}.toml", note.id);
        for key in note.unknown_rows() {
            let (en, zh) = (
                format!("`{key}` of unverified is no row"),
                format!("unverified里的{key}不是一行"),
            );
            report.problem(&place, &en, &zh);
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
