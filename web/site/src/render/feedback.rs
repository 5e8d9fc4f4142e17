//! Gives a quiz the beliefs and figures that follow its answers. They may come from any page of the site.

use crate::{
    content::{belief::Belief, book::Book, figure, folder, lesson::Lesson, topic},
    problem::Problem,
    render::{connections, figure_data::figure_data},
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    Item, Kind,
    feedback::{BeliefView, FigureView, Section},
};
use fencelab_playground::Setup;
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

/// A belief's bare `timeline` goes by the belief's id.
fn figure_name(belief: &Belief) -> Option<String> {
    belief.figure.clone().or_else(|| belief.timeline.as_ref().map(|_| belief.id.clone()))
}

fn belief_view(belief: &Belief, book: &Book, lang: Lang) -> BeliefView {
    BeliefView {
        belief: belief.belief.in_lang(lang).to_owned(),
        answer: belief.answer.as_ref().map_or("", |answer| answer.in_lang(lang)).to_owned(),
        figure: figure_name(belief),
        section: section(belief, book, lang),
    }
}

/// The section that explains a belief. A site that has borrowed the belief may not have that page.
pub fn section(belief: &Belief, book: &Book, lang: Lang) -> Option<Section> {
    let address = belief.address();
    let (path, anchor) = address.split_once('#').unwrap_or((&address, ""));
    let title = if let Some((_, page)) = book.prose().find(|(own, _)| own == path) {
        let heading = page.prose(lang).headings.iter().find(|heading| heading.slug == anchor);
        heading.map_or(page.title.in_lang(lang), |heading| heading.text.trim())
    } else if book.paths().iter().any(|own| own == path) {
        belief.topic.as_ref().unwrap_or(&belief.belief).in_lang(lang)
    } else {
        return None;
    };
    Some(Section { title: title.to_owned(), address })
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
