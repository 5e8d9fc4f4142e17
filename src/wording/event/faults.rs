//! Describes pauses, and faults of clients, locks and stores.

use super::target;
use crate::{
    ids::{Cast, StoreId},
    printable::Printable,
    sim::{Change, Event},
    time::Ms,
    timeline::ast::{LockFault, StoreFault},
    wording::{Lang, pick, say},
};

pub(super) fn of_lock(
    event: &Event,
    lock: Printable,
    fault: LockFault,
    cast: &Cast,
    lang: Lang,
) -> String {
    match fault {
        LockFault::Failover { losing, renewing } => {
            let holder = holder(event, lock, cast, lang);
            let known = match losing {
                Ms::ZERO => pick!(lang, zh: "没有丢失数据", en: "missed nothing").to_owned(),
                _ => say!(lang,
                    zh: "丢失最后{losing}的数据",
                    en: "missed the last {losing}"),
            };
            let renewed = match renewing {
                true => pick!(lang, zh: "，租约重新计时", en: ", and leases start over"),
                false => "",
            };
            say!(lang,
                zh: "{lock}切换到副本，{known}{renewed}；{holder}。",
                en: "{lock} fails over to a replica that {known}{renewed}: {holder}.")
        }
        LockFault::Revoke => say!(lang,
            zh: "{lock}被强制释放，没有人通知原来的持有者。",
            en: "{lock} is revoked. Nobody tells the holder."),
        LockFault::Snapshot => {
            say!(lang, zh: "给{lock}做快照。", en: "A snapshot of {lock} is taken.")
        }
        LockFault::Restore { bump: 0 } => {
            let holder = holder(event, lock, cast, lang);
            say!(lang,
                zh: "{lock}从快照恢复，计数器随之回退；{holder}。",
                en: "{lock} is restored from the snapshot, and its counter goes back: {holder}.")
        }
        LockFault::Restore { bump } => {
            let holder = holder(event, lock, cast, lang);
            say!(lang,
                zh: "{lock}从快照恢复，计数器跳过{bump}个令牌；{holder}。",
                en: "{lock} is restored from the snapshot, and its counter skips {bump} tokens: {holder}.")
        }
        LockFault::Skip { by } => say!(lang,
            zh: "{lock}有{by}个令牌被别处用掉。",
            en: "{by} of {lock}'s tokens are used elsewhere."),
        LockFault::Reset => {
            say!(lang, zh: "{lock}的计数器被清零，从头发号。", en: "{lock}'s counter is reset and starts over.")
        }
        LockFault::Restart => say!(lang,
            zh: "保存{lock}计数器的服务崩溃后重启。",
            en: "The server that keeps {lock}'s counter crashes and restarts."),
        LockFault::Split => say!(lang,
            zh: "脑裂：{lock}从此单独授予锁，不知道另一半授予了什么。",
            en: "Split brain: from now on, {lock} grants on its own and doesn't see the other half."),
        LockFault::Heal => say!(lang,
            zh: "脑裂结束，{lock}授予过的锁全部作废。",
            en: "The split brain is over: whatever {lock} granted is void."),
        LockFault::Clock { by_ms } => {
            let by = length(by_ms);
            match by_ms < 0 {
                true => say!(lang,
                    zh: "{lock}的时钟被拨慢{by}，租约因此变长。",
                    en: "{lock}'s clock is set back by {by}, so leases last longer."),
                false => say!(lang,
                    zh: "{lock}的时钟被拨快{by}，租约因此提前到期。",
                    en: "{lock}'s clock is set forward by {by}, so leases expire early."),
            }
        }
        LockFault::NodeCrash { node, length: Ms::MAX, .. } => {
            let holder = holder(event, lock, cast, lang);
            say!(lang,
                zh: "{lock}的{node}号节点崩溃，之后一直没有重启；{holder}。",
                en: "Node {node} of {lock} crashes, and stays down: {holder}.")
        }
        LockFault::NodeCrash { node, length, keeps_lock } => {
            let memory = match keeps_lock {
                true => pick!(lang, zh: "锁存在磁盘上，没有丢", en: "keeps its locks on disk"),
                false => pick!(lang, zh: "重启后丢失了锁", en: "forgets its locks"),
            };
            let holder = holder(event, lock, cast, lang);
            say!(lang,
                zh: "{lock}的{node}号节点崩溃，停机{length}，{memory}；{holder}。",
                en: "Node {node} of {lock} crashes, is down for {length}, and {memory}: {holder}.")
        }
        LockFault::NodeClock { node, by_ms } => {
            let by = length(by_ms);
            let way = match by_ms < 0 {
                true => pick!(lang, zh: "拨慢", en: "back"),
                false => pick!(lang, zh: "拨快", en: "forward"),
            };
            let holder = holder(event, lock, cast, lang);
            say!(lang,
                zh: "{lock}的{node}号节点时钟被{way}{by}；{holder}。",
                en: "The clock of {lock}'s node {node} is set {way} by {by}: {holder}.")
        }
    }
}

pub(super) fn of_store(id: StoreId, fault: StoreFault, cast: &Cast, lang: Lang) -> String {
    let store = cast.store(id);
    match fault {
        StoreFault::Snapshot => {
            say!(lang, zh: "给{store}做快照。", en: "A snapshot of {store} is taken.")
        }
        StoreFault::Restore { raising: true } => say!(lang,
            zh: "{store}从快照恢复，快照之后的写入丢失，水位没有回退。",
            en: "{store} is restored from the snapshot and loses every write since. Its watermarks don't go back."),
        StoreFault::Restore { raising: false } => say!(lang,
            zh: "{store}从快照恢复，快照之后的写入丢失，水位也一起回退。",
            en: "{store} is restored from the snapshot and loses every write since. Its watermarks go back, too."),
        StoreFault::Collect { row: Some(row) } => {
            let row = target(id, row, cast, lang);
            say!(lang, zh: "{row}自己的水位被当成过期数据清理掉。", en: "{row}'s own watermark is cleaned up as old data.")
        }
        StoreFault::Collect { row: None } => {
            say!(lang, zh: "{store}的水位被当成过期数据清理掉。", en: "{store}'s watermarks are cleaned up as old data.")
        }
        StoreFault::Delete { row } => {
            let row = target(id, row, cast, lang);
            say!(lang, zh: "{row}被删除，它自己的水位也一起删除。", en: "{row} is deleted, and its own watermark with it.")
        }
        StoreFault::Restart => {
            say!(lang, zh: "{store}崩溃后重启。", en: "{store} crashes and restarts.")
        }
        StoreFault::Slow { by: Ms::ZERO } => {
            say!(lang, zh: "{store}恢复正常速度。", en: "{store} is back to normal speed.")
        }
        StoreFault::Slow { by } => say!(lang,
            zh: "{store}变慢，每个请求多等{by}。",
            en: "{store} slows down: each request takes {by} longer."),
    }
}

/// The lock holder after the fault.
fn holder(event: &Event, lock: Printable, cast: &Cast, lang: Lang) -> String {
    let grant = event.changes.iter().find_map(|change| match change {
        Change::Lock { grant, .. } => *grant,
        _ => None,
    });
    match grant.map(|grant| (cast.client(grant.holder), grant.expires_at)) {
        Some((holder, Ms::FOREVER)) => {
            say!(lang, zh: "{lock}由{holder}持有", en: "{holder} holds {lock}")
        }
        Some((holder, until)) => say!(lang,
            zh: "{lock}由{holder}持有到{until}",
            en: "{holder} holds {lock} until {until}"),
        None => say!(lang, zh: "{lock}空闲", en: "{lock} is free"),
    }
}

pub(super) fn length(by_ms: i32) -> Ms {
    Ms(by_ms.unsigned_abs())
}
