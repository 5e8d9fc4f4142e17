//! Gives a quiz the beliefs and figures that follow its answers. They may come from any page of the site.

use crate::{
    content::{
        belief::Belief, book::Book, figure, folder, lesson::Lesson, link, reading_time, topic,
    },
    problem::Problem,
    render::connections,
};
use fencelab::wording::Lang;
use fencelab_diagram::controls::Setup;
use fencelab_lesson::{
    goes_wrong,
    question::{Choice, Claim, Kind, Question},
    review::{BeliefView, FigureData, FigureView, Section},
};
use fencelab_playground::{FigureProps, QuizData};
use serde_json::json;
use std::collections::BTreeSet;

/// Adds the `topics`, `beliefs` and `figures` for a quiz's questions.
///
/// # Errors
/// When a timeline can't be read, or lacks what its author chose for its figure.
pub fn add_to(data: &mut QuizData, book: &Book) -> Result<(), Problem> {
    let paths = book.paths();
    for question in data.quiz.items.iter_mut().chain(&mut data.unasked) {
        if let Kind::Claim(Claim { fix: Some(fix), .. }) = &mut question.kind {
            fix.link.take_if(|to| !leads_somewhere(to, &paths));
        }
    }

    let mut belief_ids = BTreeSet::new();
    let mut names = BTreeSet::new();
    for question in data.quiz.items.iter().chain(&data.unasked) {
        belief_ids.insert(&question.misconception);
        names.extend(question.figures().into_iter().cloned());
        for choice in question.choices() {
            belief_ids.extend(&choice.belief);
            if !has_own_picture(question, choice) {
                names.extend(choice.belief.as_ref().and_then(|id| figure_name(book.belief(id)?)));
            }
        }
    }

    data.topics = topic::views(&belief_ids, book);
    for belief in belief_ids.into_iter().filter_map(|id| book.belief(id)) {
        data.beliefs.insert(belief.id.clone(), belief_view(belief, book, data.lang));
    }
    add_figures(data, names, book)
}

/// A copied lesson may name a page of the course that its site doesn't have.
fn leads_somewhere(to: &str, paths: &[String]) -> bool {
    to.starts_with("https://") || link::page(to, "").is_some_and(|page| paths.contains(&page))
}

fn has_own_picture(question: &Question<String>, choice: &Choice<String>) -> bool {
    let is_refuted = match &question.kind {
        Kind::Choose(choose) => choose.option(choice).is_some_and(|own| own.refute.is_some()),
        _ => false,
    };
    is_refuted || choice.figure.is_some() || question.is_prediction()
}

/// Adds the figures with these names.
///
/// # Errors
/// As [`add_to`].
pub fn add_figures(
    data: &mut QuizData,
    names: impl IntoIterator<Item = String>,
    book: &Book,
) -> Result<(), Problem> {
    for name in names {
        if !data.figures.contains_key(&name)
            && let Some(figure) = figure_view(&name, book, data.lang)?
        {
            data.figures.insert(name, figure);
        }
    }
    Ok(())
}

/// A belief's bare `timeline` goes by the belief's id.
pub fn figure_name(belief: &Belief) -> Option<String> {
    belief.figure.clone().or_else(|| belief.timeline.as_ref().map(|_| belief.id.clone()))
}

fn belief_view(belief: &Belief, book: &Book, lang: Lang) -> BeliefView {
    BeliefView {
        belief: belief.belief.to_lang(lang),
        answer: belief.answer.as_ref().map_or("", |answer| answer.in_lang(lang)).to_owned(),
        fix: belief.fix.as_ref().map_or("", |fix| fix.in_lang(lang)).to_owned(),
        figure: figure_name(belief),
        section: section(belief, book, lang),
    }
}

/// The section that explains a belief. A site that has borrowed the belief may not have that page.
fn section(belief: &Belief, book: &Book, lang: Lang) -> Option<Section> {
    let address = belief.address();
    let (path, anchor) = address.split_once('#').unwrap_or((&address, ""));
    let Some((_, page)) = book.prose().find(|(own, _)| own == path) else {
        let title = belief.topic.as_ref().unwrap_or(&belief.belief).to_lang(lang);
        let is_there = book.paths().iter().any(|own| own == path);
        return is_there.then_some(Section { address, title, seconds: 0 });
    };

    let Some(heading) = page.prose(lang).headings.iter().find(|heading| heading.slug == anchor)
    else {
        return whole_page(page, address, book, lang);
    };
    let seconds = reading_time::of_section(heading, page, book, lang);
    Some(Section { address, title: heading.text.trim().to_owned(), seconds })
}

/// `None` for a self-test, which has nothing to read.
pub fn whole_page(page: &Lesson, address: String, book: &Book, lang: Lang) -> Option<Section> {
    (!page.is_self_test).then(|| Section {
        address,
        title: page.title.to_lang(lang),
        seconds: reading_time::of_page(page, book, lang),
    })
}

fn figure_view(name: &str, book: &Book, lang: Lang) -> Result<Option<FigureView>, Problem> {
    if let Some((page, name)) = book.figure(name) {
        return of_page(page, name, lang).map(Some);
    }
    let Some(file) = book.belief(name).and_then(|belief| belief.timeline.as_ref()) else {
        return Ok(None);
    };
    let text = folder::timeline(&book.root, &book.root.join(file))?;
    Ok(Some(timeline(&text, figure::complete(&text, Setup::default()), lang)))
}

fn of_page(page: &Lesson, name: &str, lang: Lang) -> Result<FigureView, Problem> {
    if let Some(figure) = page.connections.get(name) {
        let data = connections::after_answer(figure, lang);
        let fails = connections::goes_wrong(figure);
        return Ok(FigureView { data: FigureData::Connections(json!(data).to_string()), fails });
    }
    let text = page.timeline_text(name, lang);
    Ok(timeline(text, page.setup(name, text, lang)?, lang))
}

/// The figure keeps its controls, but not the instruction that belongs to its own page. The quiz gives it a name.
fn timeline(text: &str, setup: Setup, lang: Lang) -> FigureView {
    let setup = Setup { say: String::new(), ask: String::new(), is_folded: true, ..setup };
    let props = FigureProps::new("", "", text, setup, lang);
    FigureView { data: FigureData::Timeline(json!(props).to_string()), fails: goes_wrong(text) }
}
