//! A report in words, in both languages.

mod cause;
mod doubt;
mod hint;
mod phrases;
mod server;
mod stuck;
mod summary;
mod time;
mod turns;

pub use fencelab_sql_json::{Point, Topic};
pub use hint::hint;
pub use summary::{Summary, summary};

use super::{cause::Cause, example::Example, report::Report};
use crate::{
    rule::{judge::Rule, trace::EventKind},
    script::{file::Lock, worker::Worker},
};
use fencelab::{printable::visible, say, wording::Lang};

/// The answer as one paragraph: the [`summary`], less its run in turns, what was tried and what wasn't.
#[must_use]
pub fn answer(report: &Report, lang: Lang) -> String {
    let Summary { verdict, mut points } = summary(report, lang);
    points.retain(|point| ![Topic::Result, Topic::Tried, Topic::NotTried].contains(&point.topic));
    let sentences: Vec<_> =
        [verdict].into_iter().chain(points.into_iter().map(|point| point.says)).collect();
    sentences.join(&say!(lang, zh: "", en: " "))
}

/// What a worker does, or what happens to it: without its name.
#[must_use]
pub fn event(kind: &EventKind, lang: Lang) -> String {
    visible(&match kind {
        EventKind::Started { token: Some(token), is_again: false } => {
            say!(lang, zh: "拿到锁，令牌{token}", en: "gets the lock, with token {token}")
        }
        EventKind::Started { token: Some(token), is_again: true } => {
            say!(lang, zh: "从头再来，令牌{token}", en: "starts over, with token {token}")
        }
        EventKind::Started { token: None, is_again: false } => say!(lang, zh: "开始", en: "starts"),
        EventKind::Started { token: None, is_again: true } => {
            say!(lang, zh: "从头再来", en: "starts over")
        }
        EventKind::Expired => {
            say!(lang, zh: "暂停，租约过期", en: "is paused, and its lease expires")
        }
        EventKind::Paused(duration) => {
            let time = time::length(*duration, lang);
            say!(lang, zh: "暂停超过{time}", en: "is paused for more than {time}")
        }
        EventKind::Delayed(duration) => {
            let time = time::length(*duration, lang);
            say!(lang, zh: "等了{time}以上", en: "waits for more than {time}")
        }
        EventKind::Ran { text, .. }
        | EventKind::Sent { text, .. }
        | EventKind::Waits { text, .. } => {
            let result = after_statement(kind, lang).map(|result| format!("  → {result}"));
            format!("{text}{}", result.unwrap_or_default()).replace('\n', "␊")
        }
        EventKind::Rejected { rolls_back: false } => say!(lang, zh: "被拒绝", en: "is rejected"),
        EventKind::Rejected { rolls_back: true } => {
            say!(lang, zh: "被拒绝，回滚", en: "is rejected, and rolls back")
        }
        EventKind::Succeeded => say!(lang, zh: "成功", en: "succeeds"),
        EventKind::AnswerLost => {
            say!(lang, zh: "没有收到响应，会再发一次", en: "gets no answer, and will send it again")
        }
        EventKind::Crashed => say!(lang, zh: "崩溃", en: "crashes"),
        EventKind::PausedInside(_) => say!(lang,
            zh: "开始执行这条语句：已经取了快照，还没有加锁",
            en: "begins this statement: it has its snapshot, but not yet its lock"),
        EventKind::Uncommitted => say!(lang, zh: "还没有提交", en: "hasn't committed yet"),
        EventKind::Committed => say!(lang, zh: "提交", en: "commits"),
    })
}

/// What came of an event's statement, if that is known.
pub(crate) fn after_statement(kind: &EventKind, lang: Lang) -> Option<String> {
    match kind {
        EventKind::Ran { .. } => Some(statement_result(kind, lang)),
        EventKind::Sent { violated, .. } => violated.clone(),
        EventKind::Waits { holders, .. } => {
            let holders = holders.join(&say!(lang, zh: "或", en: " or "));
            Some(say!(lang, zh: "等{holders}释放锁", en: "waits for {holders}"))
        }
        _ => None,
    }
}

/// What a statement has changed or found: `1 row found, fence = 40`. Empty for any other event.
#[must_use]
pub fn statement_result(kind: &EventKind, lang: Lang) -> String {
    let EventKind::Ran { writes, rows, returned, violated, .. } = kind else {
        return String::new();
    };
    let plural = if *rows == 1 { "" } else { "s" };
    let outcome = match violated {
        Some(message) => message.clone(),
        None if *writes => say!(lang, zh: "改了{rows}行", en: "{rows} row{plural} changed"),
        None => say!(lang, zh: "查到{rows}行", en: "{rows} row{plural} found"),
    };
    let named = returned.iter().filter(|(name, _)| name.starts_with(char::is_alphabetic));
    let values: String = named.map(|(name, value)| format!(", {name} = {value}")).collect();
    outcome + &values
}

/// A worker's values: `:id = 7, :price = 90`.
#[must_use]
pub fn request(worker: &Worker) -> String {
    let values = worker.values.iter().map(|(name, value)| format!(":{name} = {value}"));
    visible(&values.collect::<Vec<_>>().join(", "))
}

/// The titles of an example's result, and of the right one. `None` if tables would show nothing:
/// the rows are right, or there are no right ones to compare them with.
#[must_use]
pub fn result_titles(example: &Example, lock: Lock, lang: Lang) -> Option<[String; 2]> {
    if example.damage.is_none() || example.rule == Rule::Never {
        return None;
    }
    let order = visible(&example.right_order.join(", "));
    let right = if order.is_empty() {
        say!(lang, zh: "正确的结果", en: "the right result")
    } else if lock != Lock::None {
        say!(lang, zh: "锁一直有效时（{order}）", en: "if the lock had held ({order})")
    } else {
        say!(lang, zh: "轮流执行时（{order}）", en: "if they had taken turns ({order})")
    };
    Some([say!(lang, zh: "结果", en: "result"), right])
}

/// What the tables of an example don't tell.
#[must_use]
pub fn note(example: &Example, lang: Lang) -> Option<String> {
    if example.only_reports_differ
        || example.cause == Cause::TooManySucceed
        || example.rule == Rule::EndedJob
        || example.id_fix.is_some()
    {
        return None;
    }
    if example.damage.is_none() && matches!(example.cause, Cause::LateWrite(_)) {
        return Some(say!(lang,
            zh: "两个持有者都报告成功。如果锁一直有效，第二个客户端会发现已经无事可做。",
            en: "Both holders report a success. If the lock had held, the second worker would have found nothing to do."));
    }
    if example.damage.is_none() && example.rule == Rule::FirstTries {
        return Some(say!(lang,
            zh: "这些客户端都报告成功，而轮流执行时，其中一个会被拒绝。",
            en: "These workers all report a success, although one of them is rejected if they take turns."));
    }
    if example.damage.is_none() {
        return Some(say!(lang,
            zh: "最后的数据是对的。错的是客户端报告的成功或失败，和它实际做了什么对不上。",
            en: "The rows end up right. But a worker reports a success or a failure that doesn't match what it has done."));
    }
    if example.may_count_too_much && example.other_order.is_none() {
        return Some(say!(lang,
            zh: "没有写`-- result`，所以每张表的每一列都算。如果不同的只是租约、令牌或重试次数，在`-- result`下面只查要紧的列。",
            en: "Without `-- result`, every column of every table counts. If only the lease, a token or a count of tries differs, select what matters below `-- result`."));
    }
    if let Some(order) = &example.other_order {
        let order = visible(&order.join(", "));
        return Some(say!(lang,
            zh: "按{order}的顺序轮流执行也是这个结果，可拿到锁的顺序不是这样。",
            en: "That's the result of the order {order}, which isn't how they got the lock."));
    }
    let mut kinds = example.events.iter().map(|event| &event.kind);
    let will_retry = kinds.any(|kind| matches!(kind, EventKind::Rejected { .. }));
    (example.rule == Rule::FirstTries && will_retry).then(|| {
        say!(lang,
        zh: "被拒绝的客户端还会重试，可是重试之前，数据已经错了。",
        en: "A rejected worker will try again, but the rows are wrong before it does.")
    })
}

/// What the engine that has made this report relies on.
#[must_use]
pub fn rules_of(report: &Report, lang: Lang) -> String {
    let retries = retries(report.lock == Lock::Service, lang);
    if report.server.is_some() {
        return server::rules(&retries, lang);
    }
    say!(lang,
        zh: "规则：语句没有找到或没有改动任何行，或者违反约束，客户端就回滚并停止，所以你的代码要检查行数（MySQL要数匹配的行，而不是值变了的行）。{retries}按PostgreSQL和MySQL的默认隔离级别判断，语句由SQLite执行。",
        en: "Rules: If a statement finds or changes no row, or violates a constraint, its worker rolls back and stops, so your code has to check the row count (on MySQL, that of matched rows). {retries} SQLite runs the statements, and the default isolation of PostgreSQL and MySQL is assumed.")
}

fn retries(has_tokens: bool, lang: Lang) -> String {
    if has_tokens {
        say!(lang,
            zh: "没成功的客户端最后拿新令牌重来一次，这代表重读数据后的新决定。令牌按加锁顺序递增。",
            en: "A worker that didn't succeed runs again at the end, with a new token. That stands for reading and deciding again. Tokens grow with each grant.")
    } else {
        say!(lang,
            zh: "没成功的客户端最后重来一次。",
            en: "A worker that didn't succeed runs again at the end.")
    }
}
