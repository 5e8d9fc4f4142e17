//! Checks what the review says of a missed question: which belief it names, and to which lesson it leads.

use crate::{
    check::report::Report,
    content::{
        book::{Author, Belief, Book},
        lesson::Lesson,
        spot, topic,
    },
};
use fencelab_lesson::words;

pub fn check(book: &Book, report: &mut Report) {
    for belief in &book.beliefs {
        let place = format!("misconceptions.toml: {}", belief.id);
        let wrong = wrong_options(belief, book);
        for option in belief.stated_by.iter().filter(|option| !wrong.contains(option)) {
            report.problem(
                &place,
                words!(
                    zh: "stated_by里的“{option}”不是针对这个误区的题的错误选项：写成题目id/选项id",
                    en: "`{option}` of stated_by is no wrong option of a question with this misconception: write question/option",
                ),
            );
        }
        if book.author == Author::Project && belief.topic.is_none() {
            report.problem(
                &place,
                words!(zh: "加上topic，复习页要用", en: "add a `topic`, for the review"),
            );
        }
    }
    if book.author == Author::Project {
        lessons(book, report);
    }
}

/// The wrong options of a belief's questions, as `question/option`.
fn wrong_options(belief: &Belief, book: &Book) -> Vec<String> {
    let items = book.lessons.iter().flat_map(Lesson::items);
    let mut options = Vec::new();
    for item in items.filter(|item| item.misconception == belief.id) {
        let item = item.in_lang(book.langs[0]);
        let wrong = item.choices.iter().filter(|choice| !item.is_right(choice));
        options.extend(wrong.map(|choice| format!("{}/{}", item.id, choice.id)));
    }
    options
}

/// A question on a lesson's page leads back to that lesson. Those for reviews, and those of the last lesson, which sums
/// up, may lead to an earlier one.
fn lessons(book: &Book, report: &mut Report) {
    let mut taught_so_far = Vec::new();
    for (place, lesson) in book.lessons.iter().enumerate() {
        let taught_here = topic::taught_in(lesson, book);
        taught_so_far.extend(taught_here.iter().copied());
        let is_last = place + 1 == book.lessons.len();
        for item in lesson.items() {
            let is_on_page = lesson.asked().any(|asked| asked.id == item.id);
            let taught = if is_on_page && !is_last { &taught_here } else { &taught_so_far };
            let id = item.misconception.as_str();
            if !taught.contains(&id) {
                report.problem(
                    spot::of(&lesson.file, &item.id),
                    words!(
                        zh: "答错这道题，会被带到“{id}”所在的另一课：写一个本课的误区",
                        en: "a reader who misses this is sent to another lesson, that of `{id}`: name a misconception of this one",
                    ),
                );
            }
        }
    }
}
