//! Reads each file or cell that may be a student's answer, and marks those that seem to be the
//! instructor's own text.

use super::{
    answer::{self, Reading},
    answer_flag::AnswerFlag,
    start::Start,
    student::HandedIn,
    work::{CellRole, Origin, Work},
};
use fencelab::wording::Lang;
use std::collections::{BTreeMap, BTreeSet};

/// How many files one student may hand in.
pub const FILES_MAX: usize = 100;

/// A file or a cell that may be the answer, and what we've found in it.
pub struct Candidate<'w> {
    pub work: &'w Work,
    pub reading: Reading,
    /// Whether it seems to be the instructor's text, such as a README or an answer key.
    pub is_handout: bool,
}

impl Candidate<'_> {
    pub fn is_file(&self) -> bool {
        matches!(self.work.origin, Origin::File { .. })
    }

    pub fn has_picture(&self) -> bool {
        matches!(self.reading, Reading::Attachment(_)) || self.work.content.has_pictures
    }
}

/// The candidates of each student.
pub fn candidates<'w>(
    class: &'w [HandedIn],
    flag: &AnswerFlag,
    start: Start,
    lang: Lang,
) -> Vec<Vec<Candidate<'w>>> {
    let mut all = Vec::new();
    for student in class {
        let mut works = flag.select(&student.works);
        if student.refusal.is_some() || works.len() > FILES_MAX {
            works.clear();
        }
        let own = works.into_iter().map(|work| Candidate {
            work,
            reading: answer::read(work, start, lang),
            is_handout: !flag.is_given() && work.has_role(CellRole::Handout),
        });
        all.push(own.collect());
    }
    if !flag.is_given() {
        mark_handout_files(&mut all);
    }
    mark_feedback(&mut all, flag);
    all
}

/// Downloads may have the instructor's feedback in them. If all code is named so, the word is only
/// in the assignment's title.
fn mark_feedback(class: &mut [Vec<Candidate>], flag: &AnswerFlag) {
    let mut attempts = class.iter().flatten().filter(|candidate| candidate.reading.is_attempt());
    if flag.asks_for_feedback() || attempts.all(|attempt| attempt.work.is_named_as_feedback()) {
        return;
    }
    for own in class {
        for candidate in own.iter_mut() {
            candidate.is_handout |= candidate.work.is_named_as_feedback();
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
        for work in own.iter().map(|candidate| candidate.work) {
            checksums.entry(work.short_name()).or_default().push(work.content.checksum);
            if has_several {
                beside_work.insert(work.short_name());
            }
        }
    }
    for candidate in class.iter_mut().flatten() {
        let name = candidate.work.short_name();
        let is_shared =
            checksums[name].len() > 1 && BTreeSet::from_iter(&checksums[name]).len() == 1;
        let is_among_prose = candidate.reading.is_among_prose();
        if is_shared && is_among_prose && beside_work.contains(name) && !candidate.work.is_typed() {
            candidate.is_handout = true;
        }
    }
}
