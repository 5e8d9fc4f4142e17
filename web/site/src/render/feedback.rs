//! Gives a quiz the beliefs and figures that follow its answers. They may come from any page of the site.

use crate::{
    content::{belief::Belief, book::Book, figure, folder, lesson::Lesson, reading_time, topic},
    problem::Problem,
    render::{connections, figure_data::figure_data},
};
use fencelab::wording::Lang;
use fencelab_diagram::controls::Setup;
use fencelab_lesson::{
    Item, Kind,
    review::{BeliefView, FigureView, Section},
};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// A quiz's data with `topics`, `beliefs` and `figures` for these questions.
///
/// # Errors
/// When a timeline can't be read, or lacks what its author chose for its figure.
pub fn added_to<'a>(
    mut data: Value,
    items: impl IntoIterator<Item = &'a Item>,
    book: &Book,
    lang: Lang,
) -> Result<Value, Problem> {
    let mut belief_ids = BTreeSet::new();
    let mut names = BTreeSet::new();
    for item in items {
        belief_ids.insert(&item.misconception);
        names.extend(item.figures().cloned());
        for choice in item.choices() {
            belief_ids.extend(&choice.belief);
            if item.kind() != Kind::Predict && choice.figure.is_none() && choice.refute.is_none() {
                names.extend(choice.belief.as_ref().and_then(|id| figure_name(book.belief(id)?)));
            }
        }
    }

    data["topics"] = json!(topic::views(&belief_ids, book));
    let beliefs = belief_ids.into_iter().filter_map(|id| book.belief(id));
    let beliefs: BTreeMap<_, _> =
        beliefs.map(|belief| (&belief.id, belief_view(belief, book, lang))).collect();
    let mut figures = BTreeMap::new();
    for name in names {
        if let Some(figure) = figure_view(&name, book, lang)? {
            figures.insert(name, figure);
        }
    }
    data["beliefs"] = json!(beliefs);
    data["figures"] = json!(figures);
    Ok(data)
}

/// Adds the figure of each of these beliefs, also where every option has one of its own.
///
/// # Errors
/// As [`added_to`].
pub fn add_figures<'a>(
    data: &mut Value,
    beliefs: impl Iterator<Item = &'a Belief>,
    book: &Book,
    lang: Lang,
) -> Result<(), Problem> {
    for name in beliefs.filter_map(figure_name) {
        if data["figures"].get(&name).is_none()
            && let Some(figure) = figure_view(&name, book, lang)?
        {
            data["figures"][name] = json!(figure);
        }
    }
    Ok(())
}

/// A belief's bare `timeline` goes by the belief's id.
fn figure_name(belief: &Belief) -> Option<String> {
    belief.figure.clone().or_else(|| belief.timeline.as_ref().map(|_| belief.id.clone()))
}

fn belief_view(belief: &Belief, book: &Book, lang: Lang) -> BeliefView {
    BeliefView {
        belief: belief.belief.in_lang(lang).to_owned(),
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
        let title = belief.topic.as_ref().unwrap_or(&belief.belief).in_lang(lang).to_owned();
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
        title: page.title.in_lang(lang).to_owned(),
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
        return Ok(FigureView::Connections(json!(data).to_string()));
    }
    let text = &page.timelines[name];
    Ok(timeline(text, page.setup(name, text, lang)?, lang))
}

/// The figure keeps its controls, but not the instruction that belongs to its own page. The quiz gives it a name.
fn timeline(text: &str, setup: Setup, lang: Lang) -> FigureView {
    let setup = Setup { say: String::new(), ask: String::new(), is_folded: true, ..setup };
    FigureView::Timeline(figure_data(&setup, "", "", text, lang).to_string())
}
