//! Completes an author's site from this project's course: a lab, and the terms, levels and beliefs that their lessons ask
//! for. So every link and button works, also in a lesson that was copied from the course.

use crate::{
    content::{
        belief,
        book::{self, Author, Book},
        cases, course,
        files::Root,
        lesson::Lesson,
        lesson_reader,
        level::{self, Filed},
        link::{self, Target},
        shelf::{self, Shelf},
        spot, syntax,
    },
    problem::Problem,
};
use fencelab::{timeline, wording::Lang};
use fencelab_lesson::{Words, bilingual, question::Question};
use fencelab_playground::story_to_edit;
use pulldown_cmark::{Event, Tag};
use std::{collections::BTreeSet, path::Path};

/// Reads a book, and completes it.
pub fn read_complete(lessons: &Path, author: Author) -> Result<Book, Problem> {
    let mut book = Book::read(lessons, author)?;
    complete(&mut book)?;
    Ok(book)
}

/// Adds what the book lacks. What it has stays.
pub fn complete(book: &mut Book) -> Result<(), Problem> {
    if book.author == Author::Anybody {
        let (lessons, course) = (Path::new("lessons"), Root::course());
        lab(book, lessons, &course)?;
        terms(book, lessons, &course)?;
        levels(book, &course)?;
        beliefs(book, lessons, &course)?;
        figures(book, &course)?;
        unlink(book);
    }
    Ok(())
}

fn lab(book: &mut Book, lessons: &Path, course: &Root) -> Result<(), Problem> {
    let has_examples = book.shelf.is_some() && !book.syntax.is_empty();
    if book.syntax.is_empty() {
        book.syntax = syntax::read(lessons, course)?;
        book.borrowed.extend(["syntax/", "lab/"].map(str::to_owned));
    }
    if book.shelf.is_none() {
        book.shelf = shelf::read(lessons, course)?.map(|ours| Shelf {
            start: Words::of(|lang| {
                first_story(book, lang).unwrap_or_else(|| ours.start.in_lang(lang).to_owned())
            }),
            ..ours
        });
        book.borrowed.extend(["lab/", "lab/sql/"].map(str::to_owned));
        if book.cases.is_empty() {
            book.cases = cases::read(lessons, course)?;
        }
    }
    if let Some(shelf) = book.shelf.as_mut().filter(|_| !has_examples) {
        shelf.sections.push(shelf::of_syntax(&book.syntax));
    }
    Ok(())
}

/// The lessons' first figure in which something happens. A prediction would give its answer away.
fn first_story(book: &Book, lang: Lang) -> Option<String> {
    book.lessons.iter().find_map(|lesson| {
        lesson.prose(lang).shown("timeline").find_map(|shown| {
            let (name, text) = lesson.timeline(shown, lang)?;
            let names = lesson.setup(name, text, lang).ok()?.names;
            let parsed = timeline::parse(text);
            let has_events = parsed.is_readable() && !parsed.timeline.lines.is_empty();
            has_events.then(|| story_to_edit(text, &names))
        })
    })
}

fn terms(book: &mut Book, lessons: &Path, course: &Root) -> Result<(), Problem> {
    let mut linked = Vec::new();
    for (from, lesson) in book.prose() {
        let links = book.langs.iter().flat_map(|lang| lesson.prose(*lang).links());
        let to_glossary =
            links.filter(|(_, to)| link::page(to, &from).as_deref() == Some("glossary/"));
        linked.extend(to_glossary.map(|(_, to)| link::split(to).1));
    }
    let mut ours = book::terms(lessons, course)?;
    ours.retain(|term| linked.contains(&term.id) && book.terms.iter().all(|own| own.id != term.id));
    if !ours.is_empty() {
        book.terms.extend(ours);
        book.borrowed.push("glossary/".to_owned());
    }
    Ok(())
}

fn levels(book: &mut Book, course: &Root) -> Result<(), Problem> {
    let mut shown = Vec::new();
    for (path, lesson) in book.prose() {
        let ids = book.langs.iter().flat_map(|lang| lesson.prose(*lang).shown("level"));
        let ids = ids.chain(lesson.former_levels.iter().map(String::as_str));
        shown.extend(ids.filter_map(level::in_course).map(|file| (path.clone(), file)));
    }
    for (path, file) in shown {
        if book.levels.iter().all(|own| own.id() != level::id_of(&file)) {
            // Our chapters and misconceptions don't fit the author's lists.
            let filed = Filed {
                chapter: Words::default(),
                misconception: None,
                ..level::read(file, course)?
            };
            book.borrowed.extend([path, filed.path()]);
            book.levels.push(filed);
        }
    }
    Ok(())
}

fn beliefs(book: &mut Book, lessons: &Path, course: &Root) -> Result<(), Problem> {
    for mut belief in belief::read(lessons, course)? {
        let offers = |page: &Lesson| page.items_and_guesses().any(|item| item.offers(&belief.id));
        let pages = book.prose().filter(|(_, page)| offers(page));
        let paths: Vec<String> = pages.map(|(path, _)| path).collect();
        if !paths.is_empty() && book.belief(&belief.id).is_none() {
            belief.figure = own_figure(book, &belief.id)?.or(belief.figure);
            book.borrowed.extend(paths);
            book.borrowed_beliefs.push(belief);
        }
    }
    Ok(())
}

/// The figure that the first lesson with one names for this belief, under `[belief_figures]`.
fn own_figure(book: &Book, belief: &str) -> Result<Option<String>, Problem> {
    let mut named =
        book.prose().filter_map(|(_, page)| Some((page, page.belief_figures.get(belief)?)));
    let Some((page, name)) = named.next() else { return Ok(None) };
    let figure = format!("{}/{name}", page.id);
    if book.figure(&figure).is_none() {
        let problem = Problem::new(bilingual!(
            zh: "没有时间线{name}：写到[timelines]里",
            en: "there is no timeline `{name}`: add it to [timelines]",
        ));
        return Err(problem.at(spot::of(&page.file, &format!("belief_figures.{belief}"))));
    }
    Ok(Some(figure))
}

/// Reads the pages of the course that have figures which the book names, but lacks.
fn figures(book: &mut Book, course: &Root) -> Result<(), Problem> {
    let items = book.prose().flat_map(|(_, page)| page.items());
    let beliefs = book.beliefs.iter().chain(&book.borrowed_beliefs);
    let named = items.flat_map(Question::figures).chain(beliefs.flat_map(|belief| &belief.figure));
    let missing = named.filter(|figure| book.figure(figure).is_none());
    let ids: BTreeSet<String> =
        missing.filter_map(|figure| Some(figure.split_once('/')?.0.to_owned())).collect();

    for id in ids {
        for folder in course::folders_of(&id) {
            let mut page = lesson_reader::read(folder, course, &[])?;
            page.id.clone_from(&id);
            book.borrowed_figures.push(page);
        }
    }
    Ok(())
}

/// Leaves only the text of links to pages of the course that this site doesn't have.
fn unlink(book: &mut Book) {
    let (paths, langs) = (book.paths(), book.langs.clone());
    let pages: Vec<String> = book.prose().map(|(path, _)| path).collect();
    for (from, lesson) in pages.iter().zip(book.prose_mut()) {
        let is_missing = |to: &str| {
            let page = link::page(to, from).filter(|_| link::target(to) == Target::Relative);
            page.is_some_and(|page| !paths.contains(&page) && course::has_page(&page))
        };
        for lang in &langs {
            let (prose, mut missing) = (lesson.prose_mut(*lang), Vec::new());
            for (line, event) in prose.blocks.iter_mut().flat_map(|block| block.events_mut()) {
                if let Event::Start(Tag::Link { dest_url, .. }) = event
                    && is_missing(dest_url)
                {
                    missing.push((*line, std::mem::replace(dest_url, "".into())));
                }
            }
            for (line, to) in missing {
                prose.report(line, Problem::warning(bilingual!(
                    zh: "“{to}”是Fencelab课程里的页面，你的网站里没有，所以只显示链接的文字",
                    en: "`{to}` is a page of Fencelab's course that your site doesn't have, so only the link's text is shown",
                )));
            }
        }
    }
}
