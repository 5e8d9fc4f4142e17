//! Has the prover execute the key and the fix of each claim in `lesson.toml`. Those in code blocks were proved when they
//! were read. Also notes what was proved of each exercise.

use crate::{
    check::report::Report,
    content::{
        book::{Author, Book},
        lesson::Lesson,
        spot,
    },
    problem::Problem,
};
use fencelab_lesson::{bilingual, question::Kind};
use fencelab_quiz::proof::sentence_of_exercise;

pub fn check(lesson: &Lesson, book: &Book, report: &mut Report) {
    for lang in &book.langs {
        report.proved.extend_from_slice(&lesson.prose(*lang).proved);
    }
    for item in lesson.items_of_toml() {
        if let Kind::Change(change) = &item.kind {
            let place = spot::of(&lesson.file, &item.id);
            report.proved.push(Problem::new(sentence_of_exercise(change)).at(place));
        }
    }
    for (id, claim, files) in lesson.claims_of_toml() {
        report.counts.add("claims", 1);
        let checked = files.prove();
        if !checked.is_proved() {
            let key = claim.options.iter().find(|option| option.is_right);
            let key = key.map_or("", |key| &key.choice.id);
            for refusal in checked.refusals {
                report.once(files.problem(refusal, &lesson.file, id, key));
            }
            continue;
        }
        let place = spot::of(&lesson.file, id);
        report.proved.extend(
            checked.sentences.into_iter().map(|sentence| Problem::new(sentence).at(&place)),
        );

        let is_on_page = lesson.is_self_test || lesson.asked().any(|asked| asked.id == id);
        if book.author == Author::Project && is_on_page && !claim.is_true() && claim.fix.is_none() {
            report.problem(
                &place,
                bilingual!(zh: "页面上错误的说法都要有fix", en: "a wrong claim on a page needs a `fix`"),
            );
        }
        if claim.figure.is_none() && claim.picture.is_none() {
            report.warning(
                &place,
                bilingual!(
                    zh: "答完以后没有图可看：在figure里写[timelines]或[connections]里的名字",
                    en: "no picture follows the answer: set `figure` to a name from [timelines] or [connections]",
                ),
            );
        }
    }
}
