//! The short name of each fault. A picture's labels and a figure's task use the same one.

use fencelab::{
    say,
    time::Ms,
    timeline::{
        ast::{LockFault, StoreFault},
        spell_time,
    },
    wording::Lang,
};

pub fn clock(by_ms: i32, lang: Lang) -> String {
    let (sign, by) = (if by_ms < 0 { '−' } else { '+' }, spell_time(Ms(by_ms.unsigned_abs())));
    say!(lang, zh: "时钟{sign}{by}", en: "clock {sign}{by}")
}

pub fn lock_fault(fault: LockFault, lang: Lang) -> String {
    match fault {
        LockFault::Failover { .. } => say!(lang, zh: "主从切换", en: "failover"),
        LockFault::Revoke => say!(lang, zh: "强制释放", en: "revoked"),
        LockFault::Snapshot => say!(lang, zh: "备份", en: "backup"),
        LockFault::Restore { bump: 0 } => say!(lang, zh: "恢复备份", en: "restored"),
        LockFault::Restore { bump } => say!(lang, zh: "恢复，跳{bump}个号", en: "restored +{bump}"),
        LockFault::Skip { by } => say!(lang, zh: "跳{by}个号", en: "skips {by}"),
        LockFault::Reset => say!(lang, zh: "重置", en: "reset"),
        LockFault::Restart => say!(lang, zh: "重启", en: "restart"),
        LockFault::Split => say!(lang, zh: "脑裂", en: "split"),
        LockFault::Heal => say!(lang, zh: "网络恢复", en: "reconnect"),
        LockFault::Clock { by_ms } | LockFault::NodeClock { by_ms, .. } => clock(by_ms, lang),
        LockFault::NodeCrash { node, .. } => {
            say!(lang, zh: "节点{node}崩溃", en: "node {node} down")
        }
    }
}

pub fn store_fault(fault: StoreFault, lang: Lang) -> String {
    match fault {
        StoreFault::Snapshot => say!(lang, zh: "备份", en: "backup"),
        StoreFault::Restore { .. } => say!(lang, zh: "恢复备份", en: "restored"),
        StoreFault::Restart => say!(lang, zh: "重启", en: "restart"),
        StoreFault::Collect { .. } => say!(lang, zh: "清理水位", en: "cleanup"),
        StoreFault::Delete { .. } => say!(lang, zh: "删除", en: "deleted"),
        StoreFault::Slow { by: Ms::ZERO } => say!(lang, zh: "恢复正常", en: "fast again"),
        StoreFault::Slow { by } => say!(lang, zh: "写入慢{by}", en: "writes lag {by}"),
    }
}
