//! What the review keeps track of, and in which lesson to read it again. The front page names the same lessons.

use crate::content::{belief::Belief, book::Book, lesson::Lesson};
use fencelab_lesson::Words;
use std::collections::BTreeSet;

/// What one or more questions are about.
pub struct Topic<'a> {
    /// The `misconception` of those questions. The reader's card is stored under it.
    pub id: &'a str,
    /// Where none is written down, the first question stands for it.
    pub name: &'a Words,
    pub belief: Option<&'a Belief>,
    /// The lesson that teaches it.
    pub lesson: &'a Lesson,
}

/// All topics, in the order of their first questions.
pub fn all(book: &Book) -> Vec<Topic<'_>> {
    let mut seen = BTreeSet::new();
    let mut topics = Vec::new();
    for lesson in &book.lessons {
        for item in lesson.items() {
            let id = item.misconception.as_str();
            if !seen.insert(id) {
                continue;
            }
            let belief = book.belief(id);
            let name = belief.and_then(|belief| belief.topic.as_ref()).unwrap_or(&item.stem);
            let taught = belief
                .and_then(|belief| book.lessons.iter().find(|other| other.id == belief.lesson));
            topics.push(Topic { id, name, belief, lesson: taught.unwrap_or(lesson) });
        }
    }
    topics
}

/// The ids of the topics that a lesson teaches.
pub fn taught_in<'a>(lesson: &Lesson, book: &'a Book) -> Vec<&'a str> {
    let own = all(book).into_iter().filter(|topic| topic.lesson.id == lesson.id);
    own.map(|topic| topic.id).collect()
}
