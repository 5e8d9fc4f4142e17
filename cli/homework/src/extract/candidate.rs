//! Reads each file or cell that may be a student's answer, and marks those that seem to be the
//! instructor's own text.

use super::{
    answer_flag::AnswerFlag,
    reading::{self, Reading},
    starter_code::StarterCode,
};
use crate::assign::{
    item::{CellRole, Item, Origin},
    submission::Submission,
};
use crate::read::{headings::is_teachers_remark, upload::stem};
use fencelab::wording::Lang;
use std::collections::{BTreeMap, BTreeSet};

/// How many files one student may hand in.
pub const FILES_MAX: usize = 100;

/// A file or a cell that may be the answer, and what we've found in it.
pub struct Candidate<'w> {
    pub item: &'w Item,
    pub reading: Reading,
    /// Whether it seems to be the instructor's text, such as a README or an answer key.
    pub is_handout: bool,
}

impl Candidate<'_> {
    pub fn is_file(&self) -> bool {
        matches!(self.item.origin, Origin::File { .. })
    }

    pub fn has_picture(&self) -> bool {
        matches!(self.reading, Reading::Attachment(_)) || self.item.content.has_pictures
    }
}

/// The candidates of each student.
pub fn candidates<'w>(
    class: impl IntoIterator<Item = &'w Submission>,
    flag: &AnswerFlag,
    starter: StarterCode,
    lang: Lang,
) -> Vec<Vec<Candidate<'w>>> {
    let mut all = Vec::new();
    for student in class {
        let mut items = flag.select(&student.items);
        if student.refusal.is_some() || items.len() > FILES_MAX {
            items.clear();
        }
        let own = items.into_iter().map(|item| Candidate {
            item,
            reading: reading::read(item, starter, lang),
            is_handout: !flag.is_given() && item.has_role(CellRole::Handout),
        });
        all.push(own.collect());
    }
    if !flag.is_given() {
        mark_handout_files(&mut all);
    }
    mark_feedback(&mut all, flag);
    all
}

/// Downloads may have the instructor's feedback in them. If all code is named so, the word may only
/// be in the assignment's title.
fn mark_feedback(class: &mut [Vec<Candidate>], flag: &AnswerFlag) {
    let mut attempts = class.iter().flatten().filter(|candidate| candidate.reading.is_attempt());
    let is_title = attempts.all(|attempt| attempt.item.is_named_as_feedback());
    if flag.asks_for_feedback() {
        return;
    }
    for own in class {
        for candidate in own.iter_mut() {
            let item = candidate.item;
            let is_chosen_column = flag.is_given() && !candidate.is_file();
            candidate.is_handout |= !is_title && item.is_named_as_feedback()
                || !is_chosen_column && is_teachers_remark(stem(item.name()));
        }
        // `--answer price.sql` means the student's own, if they have one.
        if flag.is_given() && own.iter().any(|candidate| !candidate.is_handout) {
            own.retain(|candidate| !candidate.is_handout);
        }
    }
}

/// A handout has code among prose, is the same for all who have it, and lies beside somebody's
/// other work.
fn mark_handout_files(class: &mut [Vec<Candidate>]) {
    let mut checksums: BTreeMap<&str, Vec<u32>> = BTreeMap::new();
    let mut beside_work = BTreeSet::new();
    for own in class.iter() {
        let has_several = own.iter().filter(|other| other.reading.may_be_answer()).count() > 1;
        for item in own.iter().map(|candidate| candidate.item) {
            checksums.entry(item.short_name()).or_default().push(item.content.checksum);
            if has_several {
                beside_work.insert(item.short_name());
            }
        }
    }
    checksums.retain(|_, all| all.len() > 1 && all.iter().all(|checksum| *checksum == all[0]));
    for candidate in class.iter_mut().flatten() {
        let name = candidate.item.short_name();
        let is_shared = checksums.contains_key(name);
        let is_among_prose = candidate.reading.is_among_prose();
        if is_shared && is_among_prose && beside_work.contains(name) && !candidate.item.is_typed() {
            candidate.is_handout = true;
        }
    }
}
