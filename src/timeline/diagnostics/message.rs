//! Puts a diagnostic into words: its message, its help and the label of its fix.

use super::{cause::Cause, general::general_message, specific::cause_message};
use crate::{
    lang::{Lang, pick, say},
    timeline::{
        grammar::{Diagnostic, Problem, Quote, Severity},
        words::Edit,
    },
};

impl Diagnostic {
    /// What is wrong.
    #[must_use]
    pub fn message(&self, lang: Lang) -> String {
        let [message, _] = message_and_help(&self.problem, self.severity, lang);
        message
    }

    /// How to fix it.
    #[must_use]
    pub fn help(&self, lang: Lang) -> String {
        let [_, help] = message_and_help(&self.problem, self.severity, lang);
        help
    }

    /// The label of the button that applies the fix.
    #[must_use]
    pub fn fix_label(&self, lang: Lang) -> Option<String> {
        self.fix.as_ref().map(|fix| fix_label(fix, lang))
    }
}

impl Problem {
    /// The message: what is wrong, and how to fix it.
    #[must_use]
    pub fn told(&self, lang: Lang) -> [String; 2] {
        match Cause::of(self) {
            Some(cause) => cause_message(cause, lang),
            None => general_message(self, lang),
        }
    }
}

/// The message and the help for a problem of this severity.
pub(crate) fn message_and_help(problem: &Problem, severity: Severity, lang: Lang) -> [String; 2] {
    match (problem, severity) {
        (Problem::NameTaken { name, .. }, Severity::Warning) => [
            say!(lang,
                zh: "这个名字和“{name}”只有大小写、全角半角或Unicode形式不同",
                en: "this name and `{name}` differ only in case, width or Unicode form"),
            say!(lang,
                zh: "它们算两个名字。如果指的是同一个，写成一样的",
                en: "they count as two names; if you mean one, spell both the same"),
        ],
        _ => problem.told(lang),
    }
}

/// The label of the button that applies this fix.
pub(crate) fn fix_label(fix: &Edit, lang: Lang) -> String {
    // A fix for several lines is too long to quote whole.
    if let Some((first, _)) = fix.text.trim().split_once('\n') {
        let first = Quote::from(first.trim());
        return say!(lang, zh: "改成“{first}”，后面的行一起改", en: "change to `{first}`, and the later lines too");
    }
    let text = Quote::from(fix.text.trim());
    match (fix.span.start == fix.span.end, text.is_empty()) {
        (_, true) => pick!(lang, zh: "删掉", en: "remove it").to_owned(),
        (true, false) => say!(lang, zh: "加上“{text}”", en: "add `{text}`"),
        (false, false) => say!(lang, zh: "改成“{text}”", en: "change to `{text}`"),
    }
}
