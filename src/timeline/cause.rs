//! Messages that name the cause, for what people often write and the language can't mean.
//!
//! [`Problem`] is released and can't have more variants, so these refine the nearest one by what it quotes.

use super::{
    diagnostic::Severity,
    duration::has_ambiguous_comma,
    problem::Problem,
    spelling::{folded, keyword, means_token, spells},
};
use crate::lang::{Lang, say};

/// Words that a statement doesn't have, and that aren't meant as a name or as a typo of an option. All but the first
/// start a condition or a loop.
pub(super) const UNSUPPORTED: [&str; 9] =
    ["for", "if", "unless", "else", "until", "while", "repeat", "retry", "try"];

/// The option of a job that renews its lease.
pub(super) const WATCHDOG: &str = "renewing every";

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
        Problem::BadName { word } if needs_quotes(word) => Some([
            say!(lang, zh: "名字“{word}”要放在引号里", en: "the name `{word}` needs quotes"),
            say!(lang,
                zh: "有空格或符号的名字，每次都要带引号：\"{word}\"",
                en: "a name with spaces or signs is in quotes wherever it's used: \"{word}\""),
        ]),
        Problem::WrongArrow { arrow } if &**arrow == "->>" => Some([
            say!(lang, zh: "这是Mermaid的写法，时间线里不画箭头", en: "this is Mermaid's notation, but a timeline has no arrows between names"),
            say!(lang,
                zh: "只写每个客户端做什么，例如A acquire、A write \"x\"；回复和箭头由运行得出。说明写在行尾：note \"……\"",
                en: "say what each client does, as in `A acquire` or `A write \"x\"`: the answers and arrows follow from the run. A remark goes at the end of its line, as `note \"…\"`"),
        ]),
        Problem::MissingAction { name, known } if &**name == "note" && known.is_empty() => Some([
            say!(lang, zh: "note不能单独占一行", en: "a note can't have a line of its own"),
            say!(lang,
                zh: "写在它说明的那一行末尾，例如A pause 15s  note \"GC\"",
                en: "put it at the end of the line that it's about, as in `A pause 15s  note \"GC\"`"),
        ]),
        Problem::UnknownSetting { word, known } if &**known == "note" => Some([
            say!(lang, zh: "“{word}”像是一句说明", en: "`{word}` looks like a remark"),
            say!(lang,
                zh: "要画在图上，写note \"……\"；不用画，写在“#”后面",
                en: "to show it in the picture, write `note \"…\"`; otherwise put it after `#`"),
        ]),
        Problem::UnknownSetting { known, .. } if known.starts_with(WATCHDOG) => {
            Some(of_watchdog(known, lang))
        }
        Problem::UnknownSetting { word, known } if is_token_keyword(known) && means_token(word) => {
            Some(of_token(word, known, lang))
        }
        Problem::UnknownSetting { word, known } if known.starts_with("on ") => Some([
            say!(lang, zh: "锁的节点不能写成“{word}”", en: "the nodes of a lock can't be written as `{word}`"),
            say!(lang,
                zh: "写lock L  on 5 nodes，节点从1编号。客户端总是问所有节点；要让它拿不到某个节点，给每个节点写一行，例如L node 4 crash 1s",
                en: "write `lock L  on 5 nodes`, which numbers them from 1. A client always asks all nodes; to keep one out, give it a line such as `L node 4 crash 1s`"),
        ]),
        Problem::UnknownAction { word, known }
            if keyword(word, &["failover", "fail"]).is_some() && known.contains("collect") =>
        {
            Some([
                say!(lang, zh: "只有锁有failover，存储没有", en: "only a lock can fail over, and this is a store"),
                say!(lang,
                    zh: "要让存储丢掉最近的写入：在从节点最后同步的时刻写S snapshot，在切换的时刻写S restore  note \"主从切换\"",
                    en: "to make a store lose its last writes, write `S snapshot` where the replica was last in sync, and `S restore  note \"failover\"` where it takes over"),
            ])
        }
        Problem::UnknownAction { word, known }
            if spells(word, "node") && known.contains("failover") =>
        {
            Some([
                say!(lang, zh: "这把锁没有节点", en: "this lock has no nodes"),
                say!(lang, zh: "在lock那一行加上节点数，例如on 5 nodes", en: "add their number to its `lock` line, such as `on 5 nodes`"),
            ])
        }
        Problem::UnknownSetting { word, .. } | Problem::Leftover { text: word }
            if word.split(' ').next() == Some("drag") =>
        {
            Some([
                say!(lang, zh: "这一处不能拖动", en: "this can't be dragged"),
                say!(lang,
                zh: "drag紧跟在一个时间后面：行首的时间，或者pause、crash、work、delay、after、lease、lock-delay、gap的时长",
                en: "put `drag` right behind a line's time, or behind that of pause, crash, work, delay, after, lease, lock-delay or gap"),
            ])
        }
        Problem::UnknownStatement { word }
            if keyword(word, &["title", "ask", "note"]).is_some() =>
        {
            Some([
                say!(lang, zh: "“{word}”后面的话要放在引号里", en: "the words after `{word}` need quotes"),
                say!(lang, zh: "写成{word} \"……\"，里面不能再有\"", en: "write {word} \"…\", with no further \" inside"),
            ])
        }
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

/// Whether a name is only wrong for its spaces or signs.
fn needs_quotes(name: &str) -> bool {
    name.starts_with(char::is_alphanumeric)
        && name.contains(|c: char| c == ' ' || c.is_ascii_punctuation() && c != '-' && c != '_')
}

fn of_watchdog(option: &str, lang: Lang) -> [String; 2] {
    [
        say!(lang,
            zh: "看门狗（后台续期）要写成work的选项：{option}",
            en: "a watchdog is an option of `work`: `{option}`"),
        say!(lang,
            zh: "例如work 1m {option}，任务执行多久就续期多久。单独的renew只续期一次",
            en: "`work 1m {option}` renews the lease until that job ends; a plain `renew` renews it once"),
    ]
}

fn is_token_keyword(known: &str) -> bool {
    matches!(known, "token" | "tokens" | "with token" | "-> token")
}

fn of_token(word: &str, known: &str, lang: Lang) -> [String; 2] {
    [
        say!(lang, zh: "“{word}”在这里要写成{known}", en: "`{word}` is written `{known}` here"),
        say!(lang,
            zh: "随锁发出的编号都写token，不管你的系统叫它epoch、term还是revision",
            en: "the number that comes with a grant is a token, whether your system calls it an epoch, a term or a revision"),
    ]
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
