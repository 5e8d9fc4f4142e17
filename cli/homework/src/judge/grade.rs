//! The grade of one student.

use crate::extract::snippet::Certainty;
use fencelab::{say, wording::Lang};
use fencelab_lesson::judge;

/// The result of one submission, with its reason.
#[derive(Clone)]
pub enum Grade {
    Pass(String),
    Fail(String),
    /// There's no answer to judge: a photo, a damaged link. Its result is `fail`, but it has no score.
    Unread(String),
    /// Nothing is known: a limit was reached, or an SQL script can't be judged.
    Stopped(String),
}

/// A grade without its reason.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GradeKind {
    /// The answer meets the goals.
    Pass,
    /// The answer misses a goal, or breaks a rule.
    Fail,
    /// There's no answer to judge.
    Unread,
    /// The answer couldn't be judged to the end.
    Stopped,
}

impl GradeKind {
    pub(crate) const ALL: [Self; 4] = [Self::Pass, Self::Fail, Self::Unread, Self::Stopped];

    /// Its word in the table's column `stamp`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Unread => "unreadable",
            Self::Pass | Self::Fail | Self::Stopped => self.result(),
        }
    }

    /// The table's `result`.
    pub fn result(self) -> &'static str {
        match self {
            Self::Pass => "pass",
            Self::Fail | Self::Unread => "fail",
            Self::Stopped => "stopped",
        }
    }

    /// The table's `score`.
    pub fn score(self) -> &'static str {
        match self {
            Self::Pass => "1",
            Self::Fail => "0",
            Self::Unread | Self::Stopped => "",
        }
    }
}

impl Grade {
    /// The judge's grade in words.
    pub fn of(grade: &judge::Grade, lang: Lang) -> Self {
        let why = grade.message(lang);
        match grade {
            judge::Grade::Pass(_) => Self::Pass(why),
            judge::Grade::Fail(_) => Self::Fail(why),
            judge::Grade::Undecided(_) => Self::Stopped(why),
        }
    }

    pub fn kind(&self) -> GradeKind {
        match self {
            Self::Pass(_) => GradeKind::Pass,
            Self::Fail(_) => GradeKind::Fail,
            Self::Unread(_) => GradeKind::Unread,
            Self::Stopped(_) => GradeKind::Stopped,
        }
    }

    pub fn score(&self) -> &'static str {
        self.kind().score()
    }

    pub fn why(&self) -> &str {
        let (Self::Pass(why) | Self::Fail(why) | Self::Unread(why) | Self::Stopped(why)) = self;
        why
    }

    /// The grade for code that may not be what the student meant.
    pub fn with_certainty(self, certainty: Certainty, lang: Lang) -> Self {
        let why = match (certainty, self) {
            (Certainty::LostLineBreaks, _) => say!(lang,
                zh: "这段文字丢了换行，看不出注释到哪里结束。请改用下载的作业压缩包来评分。",
                en: "This text has lost its line breaks, so it isn't clear where its comment ends. \
                     Grade the downloaded submissions instead."),
            (Certainty::Ambiguous, Self::Pass(_) | Self::Fail(_)) => say!(lang,
                zh: "文字里有几段代码，看不出哪些是答案，哪些是草稿或说明。",
                en: "This text has several pieces of code. It isn't clear which are the answer, \
                     and which are drafts or remarks."),
            (Certainty::Guess, Self::Fail(why)) => say!(lang,
                zh: "不确定哪些内容是答案。下面说的是我们选的那部分。{why}",
                en: "It isn't clear which part is the answer. This is about the part that we chose. {why}"),
            (Certainty::ConvertedIndent, Self::Fail(why)) => say!(lang,
                zh: "文档的缩进可能没有转换对，请人工查看。{why}",
                en: "We may have misread this document's indentation, so look at it yourself. {why}"),
            (_, grade) => return grade,
        };
        Self::Unread(why)
    }
}
