//! What the review keeps track of, and on which page to read it again. The front page names the same lessons.

use crate::content::{belief::Belief, book::Book, lesson::Lesson, level::Filed};
use fencelab_lesson::{Passage, Words, question::Question, record::pick_id, review::TopicView};
use std::collections::BTreeSet;

/// What one or more questions are about.
pub struct Topic<'a> {
    /// The `misconception` of those questions, or the `belief` of an option. The reader's card is stored under it.
    pub id: &'a str,
    /// Where none is written down, the first question stands for it.
    pub name: Words,
    pub belief: Option<&'a Belief>,
    /// The page that teaches it.
    pub lesson: &'a Lesson,
}

/// The questions that the review has. Asking those of a self-test would spoil it, so they're only there for topics that
/// have no others.
pub fn questions(book: &Book) -> impl Iterator<Item = &Question> {
    let ordinary =
        || book.prose().filter(|(_, page)| !page.is_self_test).flat_map(|(_, page)| page.items());
    let covered: BTreeSet<_> =
        ordinary().filter(|item| !item.is_retired).flat_map(touched_by).collect();
    let of_tests = book.self_tests().flat_map(Lesson::items);
    ordinary().chain(of_tests.filter(move |item| touched_by(item).any(|id| !covered.contains(id))))
}

fn touched_by(item: &Question) -> impl Iterator<Item = &String> {
    item.choices().into_iter().flat_map(|choice| &choice.belief).chain([&item.misconception])
}

/// All topics, in the order of their first questions. Beliefs that only options state come last.
pub fn all(book: &Book) -> Vec<Topic<'_>> {
    let mut own = Vec::new();
    let mut offered = Vec::new();
    for (_, page) in book.prose() {
        for item in page.items() {
            own.push((item.misconception.as_str(), item, page));
            let beliefs = item.choices().into_iter().filter_map(|choice| choice.belief.as_deref());
            offered.extend(beliefs.map(|id| (id, item, page)));
        }
    }

    let mut seen = BTreeSet::new();
    let mut topics = Vec::new();
    for (id, item, page) in own.into_iter().chain(offered) {
        if !seen.insert(id) {
            continue;
        }
        let belief = book.belief(id);
        let name = belief.and_then(|belief| belief.topic.clone()).unwrap_or_else(|| subject(item));
        let taught =
            belief.and_then(|belief| book.lessons.iter().find(|other| other.id == belief.lesson));
        topics.push(Topic { id, name, belief, lesson: taught.unwrap_or(page) });
    }
    topics
}

/// The ids of the topics that a lesson teaches.
pub fn taught_in<'a>(lesson: &Lesson, book: &'a Book) -> Vec<&'a str> {
    let own = all(book).into_iter().filter(|topic| topic.lesson.id == lesson.id);
    own.map(|topic| topic.id).collect()
}

/// The topic that a miss in this level makes due, if the review has a question for it.
pub fn of_level<'a>(level: &'a Filed, book: &Book) -> Option<&'a str> {
    let id = level.misconception.as_deref()?;
    let topic = view(id, book);
    (topic.has_own_questions || !topic.offered_by.is_empty()).then_some(id)
}

/// The topics among these ids, as a page gets them.
pub fn views(ids: &BTreeSet<&String>, book: &Book) -> Vec<TopicView> {
    let wanted = all(book).into_iter().filter(|topic| ids.iter().any(|id| *id == topic.id));
    wanted.map(|topic| view(topic.id, book)).collect()
}

pub fn view(id: &str, book: &Book) -> TopicView {
    let is_retired = |id: &str| book.belief(id).is_some_and(|belief| belief.retired);
    let mut has_own_questions = false;
    let mut offered_by = Vec::new();
    for item in questions(book).filter(|item| !item.is_retired) {
        let is_own = item.misconception == id;
        has_own_questions |= is_own;
        if item.offers(id) && (is_own || !is_retired(&item.misconception)) {
            offered_by.push(item.id.clone());
        }
    }

    let mut stated_by = Vec::new();
    for item in book.prose().flat_map(|(_, page)| page.items_and_guesses()) {
        let stating =
            item.choices().into_iter().filter(|choice| choice.belief.as_deref() == Some(id));
        stated_by.extend(stating.map(|choice| pick_id(&item.id, &choice.id)));
    }

    let is_retired = is_retired(id) || (!has_own_questions && offered_by.is_empty());
    TopicView { id: id.to_owned(), is_retired, has_own_questions, stated_by, offered_by }
}

/// What a list calls a question: its text, without the tables, listings and pictures that a block may have.
fn subject(question: &Question) -> Words {
    Words::of(|lang| {
        let stem = question.stem.in_lang(lang);
        let paragraphs =
            question.format_of(stem).unwrap_or_default().iter().filter_map(|passage| {
                let Passage::Paragraph { spans } = passage else { return None };
                let words = spans.iter().filter(|span| span.picture.is_none());
                Some(words.map(|span| span.text.as_str()).collect::<String>())
                    .filter(|text| !text.is_empty())
            });
        let subject = paragraphs.collect::<Vec<_>>().join(" · ");
        if subject.is_empty() { stem.to_owned() } else { subject }
    })
}
