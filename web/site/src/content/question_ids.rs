//! The ids that authors write in quiz blocks. A question or an option without one gets an id from its position.

use crate::content::lesson::Lesson;
use fencelab_lesson::question::Question;
use std::{collections::BTreeSet, mem::take};

/// Puts the lesson's name before an id in a block that another lesson has too, as after copying a lesson's folder. The
/// review tells questions apart by their ids alone.
pub fn qualify_repeated(lessons: &mut [Lesson]) {
    let of_toml = lessons.iter().flat_map(Lesson::items_of_toml);
    let mut taken: BTreeSet<String> = of_toml.map(|question| question.id.clone()).collect();
    for lesson in lessons {
        let ids: Vec<String> = lesson.written_ids.keys().cloned().collect();
        for id in ids {
            if !taken.insert(id.clone()) {
                let qualified = format!("{}-{id}", lesson.id);
                lesson.change_question_id(&id, &qualified);
            }
        }
    }
}

impl Lesson {
    /// What addresses call a question. Unlike its id, that doesn't depend on other lessons.
    pub fn question_name<'a>(&'a self, question: &'a Question) -> &'a String {
        let written = self.written_ids.get(&question.id);
        written.and_then(|ids| ids.question.as_ref()).unwrap_or(&question.id)
    }

    /// Whether one of its questions is qualified because `owner` has the same id.
    pub fn has_lost_id_to(&self, owner: &Self) -> bool {
        self.written_ids.iter().any(|(id, written)| {
            let name = written.question.as_ref();
            name.is_some_and(|name| name != id && owner.written_ids.contains_key(name))
        })
    }

    fn change_question_id(&mut self, old: &str, new: &str) {
        for question in self.items_mut().filter(|question| question.id == old) {
            new.clone_into(&mut question.id);
            if question.misconception == old {
                new.clone_into(&mut question.misconception);
            }
        }
        if let Some(written) = self.written_ids.remove(old) {
            self.written_ids.insert(new.to_owned(), written);
        }
        for (path, place) in take(&mut self.block_places) {
            let option =
                path.strip_prefix(old).filter(|rest| rest.is_empty() || rest.starts_with('/'));
            let new_path = option.map(|option| format!("{new}{option}"));
            self.block_places.insert(new_path.unwrap_or(path), place);
        }
    }
}
