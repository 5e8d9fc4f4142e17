//! Which faults the explorer has tried, and which it hasn't.

use super::{Lang, pick, say};
use crate::explore::FaultKind;

/// Faults of this kind, as an item of a list. Only a program loses other answers than those to writes.
fn name(kind: FaultKind, is_program: bool, lang: Lang) -> &'static str {
    match kind {
        FaultKind::Crash => pick!(lang, zh: "客户端崩溃", en: "crashes"),
        FaultKind::ReplyLost if is_program => pick!(lang, zh: "响应丢失", en: "lost replies"),
        FaultKind::ReplyLost => pick!(lang, zh: "写入的响应丢失", en: "lost replies to writes"),
        FaultKind::RequestLost => pick!(lang, zh: "写入丢失", en: "lost writes"),
        FaultKind::Duplicate => pick!(lang, zh: "写入重复送达", en: "writes that arrive twice"),
        FaultKind::Failover => {
            pick!(lang, zh: "故障转移丢了最近一次加锁", en: "failovers that lose the latest grant")
        }
        FaultKind::Restart => {
            pick!(lang, zh: "锁服务或存储重启", en: "restarts of the lock service or a store")
        }
    }
}

fn list(kinds: impl Iterator<Item = FaultKind>, is_program: bool, lang: Lang) -> Vec<&'static str> {
    kinds.map(|kind| name(kind, is_program, lang)).collect()
}

/// The end of a safe answer's parenthesis: how many faults it covers. `only` is empty if it covers every kind.
pub(super) fn limit(most: u8, only: &[FaultKind], lang: Lang) -> String {
    let plural = if most == 1 { "" } else { "s" };
    let kinds = list(only.iter().copied(), true, lang);
    match kinds.join(pick!(lang, zh: "、", en: ", ")) {
        _ if most == 0 => String::new(),
        kinds if kinds.is_empty() => {
            say!(lang, zh: "，最多{most}个故障", en: ", with up to {most} fault{plural}")
        }
        kinds => say!(lang,
            zh: "，最多{most}个故障，只限{kinds}",
            en: ", with up to {most} fault{plural}, only {kinds}"),
    }
}

/// Which faults were tried besides those in the text, at most so many in one order, and what was not.
pub(super) fn tried(most: u8, kinds: &[FaultKind], is_program: bool, lang: Lang) -> String {
    if kinds.is_empty() {
        return say!(
            lang,
            zh: "没有试文本里没写的故障：崩溃、丢失的响应、超时后才生效的写入、重复的消息、故障转移、重启和恢复备份。",
            en: "Not tried: faults that your text doesn't have, such as crashes, lost replies, writes that time out \
                 and land later, duplicates, failovers, restarts and restored backups."
        );
    }
    let comma = pick!(lang, zh: "、", en: ", ");
    let tried = list(kinds.iter().copied(), is_program, lang).join(comma);
    let mut untried =
        list(FaultKind::ALL.into_iter().filter(|kind| !kinds.contains(kind)), true, lang);
    if !is_program && kinds.contains(&FaultKind::ReplyLost) {
        untried.push(pick!(lang, zh: "其他请求的响应丢失", en: "lost replies to other requests"));
    }
    untried.push(pick!(lang, zh: "超时后才生效的写入", en: "writes that time out and land later"));
    untried.push(pick!(lang, zh: "恢复备份、网络分区和时钟跳变", en: "restored backups, partitions and clock changes"));
    let untried = untried.join(comma);
    let plural = if most == 1 { "" } else { "s" };
    say!(lang,
        zh: "还试了文本里没写的故障，每种顺序最多{most}个：{tried}。没有试：{untried}。",
        en: "Also tried: up to {most} fault{plural} that your text doesn't have: {tried}. Not tried: {untried}.")
}
