//! Names the students who got a score, but also handed in a file that wasn't graded and may be their
//! real answer: a PDF, or code that `--answer` leaves out.

use super::{
    answer,
    argument::Context,
    choice::Choice,
    names::names,
    student::HandedIn,
    work::{Origin, Work},
};
use fencelab::say;
use std::collections::BTreeMap;

/// Empty if there are none.
pub fn sentence(class: &[HandedIn], choices: &[Choice], context: Context) -> String {
    let mut copies: BTreeMap<(&str, u32), usize> = BTreeMap::new();
    for work in class.iter().flat_map(|student| &student.works) {
        *copies.entry(identity(work)).or_default() += 1;
    }
    let present = class.iter().filter(|student| !student.works.is_empty()).count();
    let mut places = Vec::new();
    for (student, choice) in class.iter().zip(choices) {
        if choice.grade.score().is_empty() {
            continue;
        }
        let selected = context.answer.select(&student.works);
        let left_out = student.works.iter().find(|work| {
            // What most of the class has is the instructor's.
            let is_handout = copies[&identity(work)] > 1.max(present / 2);
            !is_handout && may_be_answer(work, &selected, context)
        });
        places.extend(left_out.map(|work| work.place.clone()));
    }
    if places.is_empty() {
        return String::new();
    }
    let names = names(&places, context.lang);
    say!(context.lang,
        zh: "这些文件没有评，学生的分数来自另一个文件。请确认它们不是真正的答案：{names}。\n",
        en: "These files weren't graded: their students got a score for another one. Check that none is the real answer: {names}.\n")
}

fn identity(work: &Work) -> (&str, u32) {
    (work.short_name(), work.content.checksum)
}

fn may_be_answer(work: &Work, selected: &[&Work], Context { start, lang, .. }: Context) -> bool {
    if !matches!(work.origin, Origin::File { .. }) || work.is_named_as_feedback() {
        return false;
    }
    if work.content.is_document() {
        return true;
    }
    let is_graded = selected.iter().any(|other| other.content.checksum == work.content.checksum);
    !is_graded && answer::read(work, start, lang).is_attempt()
}
