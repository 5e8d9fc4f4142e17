//! Decides which of a student's files or cells gives the score. If they could give different
//! scores, none does: the instructor has to say which one counts, with `--answer`.

use super::grade::Grade;
use crate::{
    assign::{
        item::{Item, Origin},
        student::IdSource,
        submission::Submission,
    },
    extract::{
        answer_flag::AnswerFlag,
        candidate::{Candidate, FILES_MAX},
        reading::{self, Reading},
    },
    listing::first_few,
};
use fencelab::{say, wording::Lang};
use std::collections::{BTreeMap, BTreeSet};

/// A student's grade, and where it comes from.
pub struct Choice<'c> {
    pub grade: Grade,
    /// The files or cells that were graded.
    pub graded: String,
    /// The column that was graded, in a list.
    pub column: Option<&'c str>,
    /// Those between which `--answer` has to decide, if that's why there's no score.
    pub rivals: Vec<&'c Candidate<'c>>,
    /// The attempts of which we can't tell the latest, if that's why there's no score.
    pub unordered: Vec<AttemptScore>,
    /// The attempts that don't count.
    pub replaced: Vec<AttemptScore>,
}

#[derive(Clone)]
pub struct AttemptScore {
    pub place: String,
    pub score: &'static str,
}

/// What it takes to choose for each student of one class.
pub struct Chooser<'c> {
    flag: &'c AnswerFlag,
    /// The grade of each piece of code.
    grades: BTreeMap<&'c str, Grade>,
    /// The names of the files and columns in which some student has their own code.
    names_with_answers: BTreeSet<&'c str>,
    lang: Lang,
}

impl<'c> Chooser<'c> {
    pub fn new(
        class: &'c [Vec<Candidate>],
        flag: &'c AnswerFlag,
        grades: BTreeMap<&'c str, Grade>,
        lang: Lang,
    ) -> Self {
        let answers = class.iter().flatten().filter(|candidate| candidate.reading.is_attempt());
        let names_with_answers = answers.map(|candidate| candidate.item.short_name()).collect();
        Self { flag, grades, names_with_answers, lang }
    }

    /// Grades one student, whose candidates are `own`.
    pub fn choose(&self, submission: &Submission, own: &'c [Candidate]) -> Choice<'c> {
        let lang = self.lang;
        let mut codes: Vec<&Candidate> = own.iter().filter(|code| self.counts(code, own)).collect();
        // The student's own come first, so that the reason is about one of them.
        codes.sort_by_key(|code| code.is_handout);
        let Some(first) = codes.first().copied() else {
            return Choice::unread(self.why_no_code(submission, own), Vec::new());
        };
        if first.is_handout {
            return only_handout(first, own, lang);
        }
        let grade = self.grade(first);
        if codes.iter().any(|other| self.grade(other).score() != grade.score()) {
            let count = codes.len();
            let names = first_few(&places(&codes), lang);
            let are_attempts = codes.iter().all(|code| is_same_column(code.item, first.item));
            let mut unordered = Vec::new();
            for code in codes.iter().filter(|code| !code.is_handout) {
                let score = self.grade(code).score();
                if are_attempts || code.is_file() && !score.is_empty() {
                    unordered.push(AttemptScore { place: code.item.place.clone(), score });
                }
            }
            if are_attempts && submission.student.source == IdSource::Roster {
                return Choice {
                    unordered,
                    ..Choice::unread(unordered_message(&names, lang), Vec::new())
                };
            }
            let why = say!(lang,
                zh: "这里有{count}份不同的答案，得分可能不一样：{names}。请用--answer指定评哪一份，或者删掉不算的。",
                en: "There are {count} different answers here, which could get different scores: {names}. \
                     Name the one that counts with --answer, or remove the others.");
            return Choice { unordered, ..Choice::unread(why, codes) };
        }
        codes.retain(|code| !code.is_handout);
        if matches!(grade, Grade::Fail(_)) {
            // Among prose, or unchanged, the code may only introduce a screenshot.
            let is_plain_attempt = first.reading.is_attempt() && first.reading.is_whole();
            let unread = own.iter().find(|other| {
                !other.is_handout
                    && (other.reading.is_document() || !is_plain_attempt && other.has_picture())
            });
            if let Some(unread) = unread {
                return beside_unread(first, unread, lang);
            }
        }
        let is_cell = matches!(first.item.origin, Origin::Cell { .. });
        let column = is_cell.then(|| first.item.name());
        Choice { graded: places(&codes).join(", "), column, ..Choice::new(grade) }
    }

    /// Whether a candidate has code that could give the score.
    fn counts(&self, candidate: &Candidate, own: &[Candidate]) -> bool {
        match &candidate.reading {
            Reading::Code(_) | Reading::Unclear(_) => true,
            // Notes that mention SQL look like code with errors.
            Reading::CodeWithErrors(_) => {
                let is_note = candidate.reading.is_among_prose() && candidate.is_file();
                !is_note || !own.iter().any(|other| self.is_passing_file(other))
            }
            Reading::Exercise(_) => !candidate.is_handout && !self.is_spare_copy(candidate, own),
            Reading::Document(_) | Reading::Attachment(_) | Reading::NoCode(_) => false,
        }
    }

    fn is_passing_file(&self, candidate: &Candidate) -> bool {
        candidate.reading.is_whole() && matches!(self.grade(candidate), Grade::Pass(_))
    }

    /// Whether an unchanged copy of the exercise only comes with the answer. If classmates have
    /// changed the same file, it may be this student's answer.
    fn is_spare_copy(&self, copy: &Candidate, own: &[Candidate]) -> bool {
        let mut attempts =
            own.iter().filter(|other| other.reading.is_attempt() && !other.is_handout);
        if copy.reading.is_among_prose() {
            return attempts.next().is_some();
        }
        !self.names_with_answers.contains(copy.item.short_name())
            && attempts.any(|attempt| attempt.reading.is_whole() || attempt.item.is_typed())
    }

    fn grade(&self, candidate: &Candidate) -> Grade {
        match &candidate.reading {
            Reading::Code(snippet)
            | Reading::CodeWithErrors(snippet)
            | Reading::Exercise(snippet) => {
                self.grades[&*snippet.code].clone().with_certainty(snippet.certainty, self.lang)
            }
            Reading::Unclear(why)
            | Reading::Document(why)
            | Reading::Attachment(why)
            | Reading::NoCode(why) => Grade::Unread(why.clone()),
        }
    }

    fn why_no_code(&self, submission: &Submission, own: &[Candidate]) -> String {
        let lang = self.lang;
        if let Some(why) = &submission.refusal {
            return why.clone();
        }
        if submission.student.source == IdSource::Absent {
            return say!(lang, zh: "没有找到这名学生的作业。", en: "No work of this student was found.");
        }
        if self.flag.select(&submission.items).len() > FILES_MAX {
            return say!(lang,
                zh: "这里的文件超过{FILES_MAX}个。如果这是全班的文件夹，请直接写它的路径。",
                en: "There are more than {FILES_MAX} files here. If this folder has the whole class, grade it by itself.");
        }
        let filled = own.iter().filter(|other| !other.is_handout && !other.item.content.is_empty());
        if let Some(candidate) = filled.min_by_key(|other| other.reading.rank()) {
            return self.grade(candidate).why().to_owned();
        }
        let mut others = submission.items.iter().filter(|item| !item.content.is_empty());
        match others.next().map(|item| &item.origin) {
            Some(Origin::Cell { .. }) if !self.flag.is_given() => {
                say!(lang, zh: "这一行没有链接，也没有代码。", en: "There is no link and no code on this line.")
            }
            Some(_) if own.is_empty() => {
                let files = submission.items.iter().filter(|item| !item.content.is_empty());
                let names = files.map(Item::name).collect::<Vec<_>>().join(", ");
                say!(lang,
                    zh: "没有--answer指定的文件或列，只有：{names}。",
                    en: "Nothing here has the name that --answer gives. There's only: {names}.")
            }
            _ => reading::empty_message(lang),
        }
    }
}

impl<'c> Choice<'c> {
    fn new(grade: Grade) -> Self {
        Self {
            grade,
            graded: String::new(),
            column: None,
            rivals: Vec::new(),
            unordered: Vec::new(),
            replaced: Vec::new(),
        }
    }

    fn unread(why: String, rivals: Vec<&'c Candidate<'c>>) -> Self {
        Self { rivals, ..Self::new(Grade::Unread(why)) }
    }

    /// The score of the submission that this choice is about, or of each of its unordered attempts.
    pub fn scores(&self, submission: &Submission) -> Vec<AttemptScore> {
        if !self.unordered.is_empty() {
            return self.unordered.clone();
        }
        let place = if self.graded.is_empty() { &submission.who } else { &self.graded };
        vec![AttemptScore { place: place.clone(), score: self.grade.score() }]
    }
}

fn is_same_column(one: &Item, other: &Item) -> bool {
    match (&one.origin, &other.origin) {
        (Origin::Cell { letter: own, .. }, Origin::Cell { letter: its, .. }) => own == its,
        _ => false,
    }
}

fn unordered_message(cells: &str, lang: Lang) -> String {
    say!(lang,
        zh: "这几次提交的得分不一样，从时间看不出哪一次最晚：{cells}。请删掉不算的行，或者只留一列时间，写成2026-10-05 14:00这样。",
        en: "These attempts get different scores, and their times don't say which is the latest: {cells}. \
             Delete the rows that don't count, or keep one column of times, written like 2026-10-05 14:00.")
}

fn only_handout<'c>(handout: &'c Candidate, own: &'c [Candidate], lang: Lang) -> Choice<'c> {
    let place = &handout.item.place;
    let why = say!(lang,
        zh: "只有{place}里有代码，而它可能是你的示例、标准答案或评语。请用--answer指定学生的答案在哪里。",
        en: "The only code is in {place}, which may be your own example, answer key or feedback. \
             Say where the student's answer is, with --answer.");
    Choice::unread(why, own.iter().filter(|other| other.is_handout || !other.is_file()).collect())
}

fn beside_unread<'c>(code: &'c Candidate, unread: &'c Candidate, lang: Lang) -> Choice<'c> {
    let [failed, other] = [code, unread].map(|candidate| candidate.item.name());
    if unread.item.content.has_pictures && unread.item.place == code.item.place {
        let why = say!(lang,
            zh: "{failed}的文字里的代码没有通过，但答案也可能在我们读不了的图片里。请人工查看。",
            en: "The code in the text of {failed} fails, but the answer may be in its pictures, which we can't read. \
                 Look at it yourself.");
        return Choice::unread(why, Vec::new());
    }
    let why = say!(lang,
        zh: "{failed}没有通过，但答案也可能在我们读不了的{other}里。请人工查看，或者用--answer指定评哪一份。",
        en: "{failed} fails, but the answer may be in {other}, which we can't read. Look at it yourself, \
             or say which one counts, with --answer.");
    Choice::unread(why, vec![code])
}

fn places(candidates: &[&Candidate]) -> Vec<String> {
    candidates.iter().map(|candidate| candidate.item.place.clone()).collect()
}
