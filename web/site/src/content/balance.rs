//! Spreads right answers evenly over the positions. Authors favor one without noticing, and on paper, on slides and
//! without scripts, nothing shuffles the choices.

use crate::content::lesson::Lesson;
use fencelab_lesson::question::{Kind, Question};
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};

/// Reorders the choices of all questions. They keep their ids, which is what answers are stored by.
pub fn balance(lessons: &mut [Lesson]) {
    let (mut asked, mut others) = (Vec::new(), Vec::new());
    let mut former_predictions = Vec::new();
    for lesson in lessons {
        if lesson.is_self_test {
            deal(lesson.items_mut());
            continue;
        }
        let on_page: BTreeSet<String> = lesson.asked().map(|it| it.id.clone()).collect();
        for item in lesson.predictions.values_mut() {
            let is_former = lesson.former_predictions.contains(&item.id);
            if is_former { former_predictions.push(item) } else { asked.push(item) }
        }
        for item in lesson.quizzes.values_mut().flat_map(|quiz| &mut quiz.items) {
            if on_page.contains(&item.id) { asked.push(item) } else { others.push(item) }
        }
    }
    deal(asked.into_iter().chain(former_predictions).chain(others));
}

/// Among questions with as many choices, each position is right once before any is right again. The question's id
/// picks one of those that are left, so that they don't simply take turns.
fn deal<'a>(items: impl Iterator<Item = &'a mut Question>) {
    let mut left = BTreeMap::<usize, Vec<usize>>::new();
    for item in items {
        let Some(right) = right(item) else { continue };
        if item.choices().iter().any(|choice| choice.keeps_place) {
            continue;
        }
        let count = item.choices().len();
        let places = left.entry(count).or_default();
        if places.is_empty() {
            places.extend(0..count);
        }
        let place = places.remove(usize::from(Sha256::digest(&item.id)[0]) % places.len());
        match &mut item.kind {
            Kind::Choose(choose) => choose.options.swap(right, place),
            Kind::Claim(claim) => claim.options.swap(right, place),
            Kind::Change(_) | Kind::Order(_) => {}
        }
    }
}

/// The position of the right choice.
fn right(item: &Question) -> Option<usize> {
    item.choices().into_iter().position(|choice| item.is_right(choice))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::book::{Author, Book};
    use std::path::Path;

    fn on_page(lesson: &Lesson) -> impl Iterator<Item = &Question> {
        let guesses = lesson.predictions.values();
        guesses.filter(|item| !lesson.former_predictions.contains(&item.id)).chain(lesson.asked())
    }

    #[test]
    fn no_position_beats_chance_by_more_than_ten_points() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
        let book = Book::read(&folder, Author::Project).expect("the lessons");
        let lessons = || book.lessons.iter();
        let groups: [(&str, Vec<&Question>); 3] = [
            ("guesses", lessons().flat_map(|it| it.predictions.values()).collect()),
            ("questions on pages", lessons().flat_map(on_page).collect()),
            ("all quizzes", lessons().flat_map(Lesson::items).collect()),
        ];
        for (name, items) in groups {
            let key = |it: &Question| Some((right(it)?, it.choices().len()));
            let keys: Vec<(usize, usize)> = items.into_iter().filter_map(key).collect();
            assert!(keys.len() >= 10, "{name}");
            let chance: usize = keys.iter().map(|(_, count)| 100 / count).sum();
            for place in 0..4 {
                // Where there's no such position, a guesser takes the last.
                let won =
                    keys.iter().filter(|(right, count)| *right == place.min(count - 1)).count();
                assert!(
                    100 * won <= chance + 10 * keys.len(),
                    "{name}: {place} wins {won} of {}",
                    keys.len()
                );
            }
        }
    }
}
