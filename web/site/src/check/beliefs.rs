//! Checks what follows a wrong answer: the belief that it names, that belief's picture, and where it's explained.

use crate::{
    check::{explored::executed, links::in_the_site, report::Report},
    content::{
        belief::{self, Belief},
        book::{Author, Book},
        lesson::Lesson,
        name::twice,
        spot,
    },
};
use fencelab_lesson::{
    Words, bilingual,
    question::{Kind, Question},
    record::parts_of_pick,
};
use std::{collections::BTreeSet, path::Path};

/// The least number of questions for a belief, so that a missed one comes back as a new question.
const QUESTIONS_MIN: usize = 2;

/// `folder` has the lessons.
pub fn check(book: &Book, folder: &Path, report: &mut Report) {
    report.counts.add("beliefs", book.beliefs.len());
    let mut seen = BTreeSet::new();
    for belief in &book.beliefs {
        if !seen.insert(&belief.id) {
            report.problems.push(twice(&folder.join(belief::FILE), &belief.id).warning_if(true));
        }
        let place = spot::of(&folder.join(belief::FILE), &belief.id);
        references(belief, &place, book, report);
        questions(belief, &place, book, report);
    }
    for (_, page) in book.prose() {
        for item in page.items_and_guesses() {
            options(item, page, book, report);
        }
    }
    // Lessons may do without a list of beliefs.
    if !book.beliefs.is_empty() {
        topics(book, report);
    }
    if book.author == Author::Project {
        order_of_lessons(book, report);
    }
}

fn references(belief: &Belief, place: &str, book: &Book, report: &mut Report) {
    if !book.lessons.iter().any(|lesson| lesson.id == belief.lesson) {
        report.problem(place, bilingual!(zh: "它所在的课不存在", en: "its lesson does not exist"));
    }
    if let Some(figure) = belief.figure.as_ref().filter(|figure| book.figure(figure).is_none()) {
        report.problem(place, no_figure(figure));
    }
    if let Some(file) = &belief.timeline {
        match book.root.text(&book.root.join(file)) {
            Ok(text) => _ = executed(&file.display().to_string(), &text, report),
            Err(problem) => report.problems.push(problem),
        }
    }
    if belief.explained_in.is_some() {
        let paths = book.paths();
        let broken = |lang: &_| in_the_site(&belief.address(), "", &paths, book, *lang);
        report.problems.extend(book.langs.iter().find_map(broken).map(|why| why.at(place)));
    }

    let is_whole = belief.topic.is_some()
        && belief.answer.is_some()
        && belief.fix.is_some()
        && belief.figure.is_some();
    if book.author == Author::Project && !is_whole {
        report.problem(
            place,
            bilingual!(zh: "topic、answer、fix和figure都要写", en: "it needs a `topic`, an `answer`, a `fix` and a `figure`"),
        );
    }
}

fn questions(belief: &Belief, place: &str, book: &Book, report: &mut Report) {
    let items = || book.lessons.iter().flat_map(Lesson::items);
    let needs_option = book.author == Author::Project && !belief.retired;
    let counts = |item: &&Question| {
        item.offers(&belief.id) || !needs_option && item.misconception == belief.id
    };
    let asked = items().filter(|item| !item.is_retired).filter(counts).count();
    if asked < QUESTIONS_MIN {
        report.warning(
            place,
            bilingual!(
                zh: "针对这个误区的题有{asked}道，至少要{QUESTIONS_MIN}道",
                en: "the review needs {QUESTIONS_MIN} questions about this belief, and has {asked}",
            ),
        );
    }

    for option in &belief.stated_by {
        let (question, id) = parts_of_pick(option).unwrap_or_default();
        let is_wrong = items().find(|item| item.id == question).is_some_and(|item| {
            item.choices().into_iter().any(|choice| choice.id == id && !item.is_right(choice))
        });
        if !is_wrong {
            report.problem(
                place,
                bilingual!(
                    zh: "stated_by里的“{option}”不是哪道题的错误选项：写成题目id/选项id",
                    en: "`{option}` of stated_by is no wrong option of a question: write question/option",
                ),
            );
        }
    }
}

fn options(item: &Question, page: &Lesson, book: &Book, report: &mut Report) {
    let figures: BTreeSet<_> = item.figures().into_iter().collect();
    for figure in figures.into_iter().filter(|figure| book.figure(figure).is_none()) {
        report.problem(page.place_of(&item.id), no_figure(figure));
    }

    let needs_beliefs = matches!(item.kind, Kind::Claim(_)) && !page.is_in_block(&item.id);
    for choice in item.choices() {
        let place = || page.place_of(&format!("{}/{}", item.id, choice.id));
        match &choice.belief {
            Some(id) if book.belief(id).is_none() => report.problem(place(), no_belief(id)),
            Some(_) if item.is_right(choice) => report.problem(
                place(),
                bilingual!(
                    zh: "这是正确选项，不该带误区：删掉belief",
                    en: "this is the right answer, so it states no misconception: take out its `belief`",
                ),
            ),
            None if needs_beliefs && !item.is_right(choice) => report.warning(
                place(),
                bilingual!(
                    zh: "选这一项的人信了哪个误区？请写上belief",
                    en: "what does a reader who picks this believe? Name that in `belief`",
                ),
            ),
            Some(_) | None => {}
        }
    }
}

fn topics(book: &Book, report: &mut Report) {
    for lesson in &book.lessons {
        for item in lesson.items_of_toml().filter(|item| book.belief(&item.misconception).is_none())
        {
            let message = if item.misconception == item.id {
                bilingual!(
                    zh: "这道题没写misconception：请写一个misconceptions.toml里有的",
                    en: "this question has no `misconception`: add one from misconceptions.toml",
                )
            } else {
                no_belief(&item.misconception)
            };
            report.warning(lesson.place_of(&item.id), message);
        }
    }
}

/// A question asks about what its lesson or an earlier one has taught. New readers meet no retired belief.
fn order_of_lessons(book: &Book, report: &mut Report) {
    for lesson in &book.lessons {
        for item in lesson.items() {
            let Some(Belief { id, lesson: taught_in, .. }) = book.belief(&item.misconception)
            else {
                continue;
            };
            if *taught_in > lesson.id {
                report.problem(
                    lesson.place_of(&item.id),
                    bilingual!(
                        zh: "“{id}”要到{taught_in}才讲：换一个已经讲过的误区",
                        en: "`{id}` isn't taught until {taught_in}: name a misconception that has been",
                    ),
                );
            }
        }

        let guesses = lesson.predictions.values();
        let guesses = guesses.filter(|guess| !lesson.former_predictions.contains(&guess.id));
        for item in lesson.asked().chain(guesses) {
            let mut retired = book.beliefs.iter().filter(|belief| belief.retired);
            if item.is_retired || retired.any(|belief| item.offers(&belief.id)) {
                report.problem(
                    lesson.place_of(&item.id),
                    bilingual!(
                        zh: "这道题或它的误区已经停用：请从页面上拿掉",
                        en: "this question, or a belief in it, is retired: take it off the page",
                    ),
                );
            }
        }
    }
}

fn no_belief(id: &str) -> Words {
    bilingual!(
        zh: "misconceptions.toml里没有“{id}”：改正拼写，或者在那里加上它",
        en: "there is no belief `{id}` in misconceptions.toml: correct the name, or add the belief there",
    )
}

fn no_figure(figure: &str) -> Words {
    bilingual!(
        zh: "没有“{figure}”这张图：写[timelines]或[connections]里的名字，别的课的图写成“文件夹/名字”",
        en: "there is no figure `{figure}`: write a name from [timelines] or [connections], or FOLDER/NAME for another lesson's",
    )
}
