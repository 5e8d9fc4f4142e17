//! Names the students who got a score, but also handed in a file that wasn't graded and may be their
//! real answer: a PDF, or code that `--answer` leaves out.

use crate::{
    assign::{
        item::{Item, Origin},
        submission::Submission,
    },
    extract::{Extractor, reading},
    judge::choice::Choice,
    listing::first_few,
};
use fencelab::say;
use std::collections::BTreeMap;

/// Empty if there are none.
pub fn sentence(class: &[Submission], choices: &[Choice], extractor: &Extractor) -> String {
    let mut copies: BTreeMap<(&str, u32), usize> = BTreeMap::new();
    for item in class.iter().flat_map(|student| &student.items) {
        *copies.entry(identity(item)).or_default() += 1;
    }
    let present = class.iter().filter(|student| !student.items.is_empty()).count();
    let mut places = Vec::new();
    for (student, choice) in class.iter().zip(choices) {
        if choice.grade.score().is_empty() {
            continue;
        }
        let selected = extractor.flag.select(&student.items);
        let left_out = student.items.iter().find(|item| {
            // What most of the class has is the instructor's.
            let is_handout = copies[&identity(item)] > 1.max(present / 2);
            !is_handout && may_be_answer(item, &selected, extractor)
        });
        places.extend(left_out.map(|item| item.place.clone()));
    }
    if places.is_empty() {
        return String::new();
    }
    let names = first_few(&places, extractor.lang);
    say!(extractor.lang,
        zh: "这些文件没有评，学生的分数来自另一个文件。请确认它们不是真正的答案：{names}。\n",
        en: "These files weren't graded: their students got a score for another one. Check that none is the real answer: {names}.\n")
}

fn identity(item: &Item) -> (&str, u32) {
    (item.short_name(), item.content.checksum)
}

fn may_be_answer(item: &Item, selected: &[&Item], extractor: &Extractor) -> bool {
    if !matches!(item.origin, Origin::File { .. }) || item.is_named_as_feedback() {
        return false;
    }
    if item.content.is_document() {
        return true;
    }
    let is_graded = selected.iter().any(|other| other.content.checksum == item.content.checksum);
    !is_graded && reading::read(item, extractor.starter, extractor.lang).is_attempt()
}
