//! Executes the key of each colleague's claim. A claim is wrong if its harm can happen, and right if no order has it.

use crate::{
    check::{proof::ProofFile, report::Report},
    content::{
        book::{Author, Book},
        folder::Folder,
        lesson::Lesson,
        spot,
    },
};
use fencelab_lesson::{Words, bilingual, question::Kind};
use std::path::Path;

pub fn check(lesson: &Lesson, book: &Book, report: &mut Report) {
    let path = lesson.file.with_file_name("");
    let folder = Folder { path, root: &book.root, langs: &book.langs };
    for item in lesson.items_of_toml() {
        let Kind::Claim(claim) = &item.kind else { continue };
        report.counts.add("claims", 1);
        let place = |name: &str| spot::of(&lesson.file, &format!("{}/{name}", item.id));

        let file = folder.path(&claim.proof.file);
        let trial = ProofFile { proof: &claim.proof, file: &file, place: &place, conceded: None };
        let is_true = match trial.run(report) {
            Ok(is_true) => is_true,
            Err(problem) => {
                report.problems.push(problem);
                continue;
            }
        };
        for key in claim.options.iter().filter(|option| option.is_right) {
            if key.agrees != is_true {
                report.problem(place(&key.choice.id), contradiction(&file, is_true));
            }
        }
        let is_on_page = lesson.is_self_test || lesson.asked().any(|asked| asked.id == item.id);
        if book.author == Author::Project && is_on_page && !is_true && claim.fix.is_none() {
            report.problem(
                spot::of(&lesson.file, &item.id),
                bilingual!(zh: "页面上错误的说法都要有fix", en: "a wrong claim on a page needs a `fix`"),
            );
        }
        if claim.figure.is_none() && claim.picture.is_none() {
            report.warning(
                spot::of(&lesson.file, &item.id),
                bilingual!(
                    zh: "答完以后没有图可看：在figure里写[timelines]或[connections]里的名字",
                    en: "no picture follows the answer: set `figure` to a name from [timelines] or [connections]",
                ),
            );
        }
    }
}

fn contradiction(file: &Path, is_true: bool) -> Words {
    let file = file.display();
    if is_true {
        bilingual!(
            zh: "标为正确的选项说同事错了，可proof在任何顺序下都不出这个问题：改答案，或者改proof。可以用fencelab explore {file}查看",
            en: "the answer that's marked as right says no, but no order of the proof does that harm: change the key or the proof. See `fencelab explore {file}`",
        )
    } else {
        bilingual!(
            zh: "标为正确的选项说同事是对的，可proof有一种顺序会出问题：改答案，或者改proof。可以用fencelab explore {file}查看",
            en: "the answer that's marked as right says yes, but an order of the proof does that harm: change the key or the proof. See `fencelab explore {file}`",
        )
    }
}
