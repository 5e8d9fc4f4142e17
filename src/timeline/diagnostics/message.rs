//! Puts a diagnostic into words: its message, its help and the label of its fix.

use super::problems::problem_message;
use crate::{
    lang::{Lang, pick, say},
    timeline::{
        grammar::{Code, Diagnostic, Problem, Quote},
        words::Edit,
    },
};

impl Diagnostic {
    /// What is wrong.
    #[must_use]
    pub fn message(&self, lang: Lang) -> String {
        let [message, _] = self.problem.told(lang);
        message
    }

    /// How to fix it.
    #[must_use]
    pub fn help(&self, lang: Lang) -> String {
        let [_, help] = self.problem.told(lang);
        help
    }

    /// The label of the button that applies the fix.
    #[must_use]
    pub fn fix_label(&self, lang: Lang) -> Option<String> {
        let fix = self.fix.as_ref()?;
        // That fix spans from the first write to the last, which is too long to quote.
        if matches!(self.code(), Code::NoVersionSent | Code::ReadNotUsed | Code::BlindWrite) {
            return Some(say!(lang, zh: "加上“from read”", en: "add `from read`"));
        }
        Some(edit_label(fix, lang))
    }
}

impl Problem {
    /// The message: what is wrong, and how to fix it.
    #[must_use]
    pub fn told(&self, lang: Lang) -> [String; 2] {
        problem_message(self, lang)
    }
}

fn edit_label(fix: &Edit, lang: Lang) -> String {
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
