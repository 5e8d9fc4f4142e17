//! Messages that name the cause, for what people often write and the language can't mean.
//!
//! [`Problem`] is released and can't have more variants, so these refine the nearest one by what it quotes.

use super::{
    diagnostic::Severity,
    duration::has_ambiguous_comma,
    problem::Problem,
    spelling::{folded, keyword},
};
use crate::lang::{Lang, say};

/// Words that a statement doesn't have, and that aren't meant as a name or as a typo of an option. All but the first
/// start a condition or a loop.
pub(super) const UNSUPPORTED: [&str; 9] =
    ["for", "if", "unless", "else", "until", "while", "repeat", "retry", "try"];

const ENDLESS: [&str; 8] = ["forever", "never", "infinite", "inf", "none", "∞", "永久", "永远"];

/// The message and the help for a problem of this severity.
pub(crate) fn told(problem: &Problem, severity: Severity, lang: Lang) -> [String; 2] {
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

/// The message and the help, if the problem has a known cause.
pub(super) fn cause(problem: &Problem, lang: Lang) -> Option<[String; 2]> {
    match problem {
        Problem::BadDuration { word } => of_time(word, lang),
        Problem::UnknownSetting { word, .. } | Problem::Leftover { text: word } => {
            Some(match keyword(word.split_whitespace().next()?, &UNSUPPORTED)? {
                "for" => [
                    say!(lang, zh: "这里不能指定时长", en: "this can't be given a length of time"),
                    say!(lang,
                        zh: "partition和split持续到heal为止，另写一行，例如+40s A heal。租期写在lock那一行",
                        en: "a partition or a split lasts until a line such as `+40s A heal`; a lease's length is on the lock's line"),
                ],
                word => of_flow(word, lang),
            })
        }
        Problem::UnknownStatement { word } => Some(of_flow(keyword(word, &UNSUPPORTED)?, lang)),
        _ => None,
    }
}

fn of_flow(word: &str, lang: Lang) -> [String; 2] {
    [
        say!(lang,
            zh: "这里不能写“{word}”：条件和循环要写成程序，各占一行",
            en: "`{word}` can't be here: conditions and loops are lines of a program"),
        say!(lang,
            zh: "程序写在“worker A:”下面，可以用try acquire、if granted:和repeat 3:",
            en: "below `worker A:`, a program can have `try acquire`, `if granted:` and `repeat 3:`"),
    ]
}

fn of_time(word: &str, lang: Lang) -> Option<[String; 2]> {
    let plain = folded(word);
    Some(if has_ambiguous_comma(&plain) {
        [
            say!(lang,
                zh: "“{word}”有歧义：逗号可能是小数点，也可能是千位分隔符",
                en: "`{word}` is ambiguous: the comma could be a decimal point or separate thousands"),
            say!(lang, zh: "不用逗号，例如1.5s或1500s", en: "write it without a comma, as in 1.5s or 1500s"),
        ]
    } else if plain.contains(':') {
        [
            say!(lang,
                zh: "“{word}”像钟点，但时间线从0s开始计时",
                en: "`{word}` looks like a time of day, but a timeline counts from 0s"),
            say!(lang, zh: "写从开头算起的时长，带上单位，例如1s或1m30s", en: "write the time since the start with units, as in 1s or 1m30s"),
        ]
    } else {
        keyword(word, &ENDLESS)?;
        [
            say!(lang, zh: "“{word}”不是时长：没有终点的只有lease forever", en: "`{word}` isn't a time: only `lease forever` has no end"),
            say!(lang, zh: "永不到期的锁写lease forever。其他时长最长24h", en: "for a lock that never expires, write `lease forever`; other times are at most 24h"),
        ]
    })
}
