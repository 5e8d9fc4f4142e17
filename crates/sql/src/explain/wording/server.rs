//! What a report says about the server that has run the script.

use super::phrases::{faults, lines};
use crate::explain::report::{Deadlock, Races, Report, ServerRun};
use fencelab::{say, wording::Lang};

/// `PostgreSQL 15.18 (READ COMMITTED)`
fn name(ServerRun { name, isolation_levels, .. }: &ServerRun, lang: Lang) -> String {
    let levels = isolation_levels.join(&say!(lang, zh: "、", en: " and "));
    say!(lang, zh: "{name}（{levels}）", en: "{name} ({levels})")
}

/// The verdict without its full stop. Never "safe": only so many pauses were tried. `limit` is what the pauses stay within, if anything.
pub(super) fn held(
    report: &Report,
    server: &ServerRun,
    limit: Option<String>,
    lang: Lang,
) -> String {
    let ServerRun { name, pauses, .. } = server;
    let orders = report.states;
    let [orders_plural, pauses_plural] =
        [orders, (*pauses).into()].map(|count| if count == 1 { "" } else { "s" });
    let bound = limit.unwrap_or_else(
        || say!(lang, zh: "最多暂停{pauses}次", en: "with up to {pauses} pause{pauses_plural}"),
    );
    let faults = faults(report.settings, lang);
    say!(lang,
        zh: "在{name}上试了{orders}种顺序，没有出错：{bound}，{faults}",
        en: "Held in {orders} order{orders_plural} on {name}, {bound} and {faults}")
}

/// `under READ COMMITTED`
pub(super) fn isolation(server: &ServerRun, lang: Lang) -> String {
    let levels = server.isolation_levels.join(&say!(lang, zh: "、", en: " and "));
    say!(lang, zh: "隔离级别是{levels}", en: "under {levels}")
}

/// Where an order that goes wrong was found, or how far a check without a verdict has come.
pub(super) fn tried(report: &Report, server: &ServerRun, lang: Lang) -> String {
    let name = name(server, lang);
    let orders = report.states;
    match (&report.example, &server.races) {
        (Some(_), Some(Races { count, .. })) => say!(lang,
            zh: "在{name}上，{orders}种顺序都没有出错，第{count}次同时执行出错了。再检查一次，不一定能重现。",
            en: "Found in race {count} on {name}, after {orders} orders had held. Another check may miss it."),
        (Some(_), None) => {
            say!(lang, zh: "这是在{name}上试的第{orders}种顺序。", en: "Found in order {orders} on {name}.")
        }
        (None, _) => {
            say!(lang, zh: "在{name}上试过的顺序：{orders}种。", en: "Orders tried on {name}: {orders}.")
        }
    }
}

/// What makes "held" say less than it seems to.
pub(super) fn warnings(server: &ServerRun, lang: Lang) -> Vec<String> {
    let mut all = Vec::new();
    if let Some(Races { lines: inside, count }) = &server.races
        && let Some(inside) = lines(inside, lang)
    {
        all.push(say!(lang,
            zh: "{inside}的读取、加锁和写入之间，有些地方我们没法暂停。所以又让客户端同时执行了{count}次，没有出错，但这不是证明。",
            en: "We couldn't pause inside {inside} at every point between its reads, locks and writes. The workers raced {count} times instead. That found nothing, but it proves nothing."));
    }
    if let Some(line) = server.several_rows_line {
        all.push(say!(lang,
            zh: "第{line}行返回了多条记录，后面的语句只用了第一条的值。",
            en: "Line {line} has returned several rows, and later statements got only the first one's values."));
    }
    all
}

pub(super) fn deadlock(Deadlock { victim, .. }: &Deadlock, lang: Lang) -> String {
    let (worker, line) = (&victim.worker, victim.line);
    say!(lang,
        zh: "可能死锁：客户端互相等锁，服务器在第{line}行拒绝了{worker}。",
        en: "It can deadlock: the workers wait for each other, and the server rejects {worker} on line {line}.")
}

pub(super) fn last_refusal(server: &ServerRun, lang: Lang) -> Option<String> {
    let message = server.last_refusal.as_ref()?;
    Some(say!(lang, zh: "服务器报错：{message}。", en: "The server says: {message}."))
}

pub(super) fn where_to_roll_back(server: &ServerRun, lang: Lang) -> Vec<String> {
    let sentences = server.refusals.iter().map(|(line, message)| {
        say!(lang,
        zh: "服务器可能拒绝第{line}行（{message}），这时你的代码要回滚，再重试。",
        en: "The server may refuse line {line} ({message}): then your code has to roll back, and try again.")
    });
    sentences.collect()
}

pub(super) fn rules(retries: &str, lang: Lang) -> String {
    say!(lang,
        zh: "规则：语句没有找到或没有改动任何行，违反约束，遇到死锁或序列化失败，客户端就回滚并停止，所以你的代码要检查行数（MySQL要数匹配的行，而不是值变了的行）。{retries}暂停发生在两条语句之间，或者提交之前；在PostgreSQL上，也可以在不等待的加锁之前。--pauses可以多试几次。",
        en: "Rules: If a statement finds or changes no row, violates a constraint, or meets a deadlock or a serialisation failure, its worker rolls back and stops, so your code has to check the row count (on MySQL, that of matched rows). {retries} A pause comes between two statements, before a commit or, on PostgreSQL, before a lock that doesn't wait; --pauses allows more of them.")
}
