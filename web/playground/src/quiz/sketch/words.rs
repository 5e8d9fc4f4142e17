//! The labels of a sketch. They name what is tried, never what comes of it.

use super::story::Reply;
use fencelab::{
    ids::{Cast, Value},
    say,
    time::Ms,
    timeline::ast::{LockFault, StoreFault},
    wording::Lang,
};

/// What happens in a step.
#[derive(Clone, Copy)]
pub enum Deed {
    Acquire,
    Wait,
    Turn,
    Mint,
    Renew,
    Release,
    Check,
    Raise,
    Read,
    ReadFenced,
    ReadCache,
    Write(Value),
    Add(i64),
    /// A store writes what it has checked before.
    Apply(Value),
    Retry,
    Copy,
    Skip,
    Job,
    CutOff,
    Heal,
    Clock(i32),
    Lock(LockFault),
    Store(StoreFault),
}

/// Its label, and one for where there's little room.
pub fn deed(deed: Deed, cast: &Cast, lang: Lang) -> [String; 2] {
    let label = match deed {
        Deed::Write(value) => {
            let value = cast.value(value);
            return [say!(lang, zh: "写“{value}”", en: "write “{value}”"), format!("“{value}”")];
        }
        Deed::Apply(value) => {
            let value = cast.value(value);
            say!(lang, zh: "存入“{value}”", en: "save “{value}”")
        }
        Deed::Add(number) => format!("“{number:+}”"),
        Deed::Acquire => say!(lang, zh: "申请锁", en: "acquire"),
        Deed::Wait => say!(lang, zh: "排队", en: "queue"),
        Deed::Turn => say!(lang, zh: "轮到了", en: "its turn"),
        Deed::Mint => say!(lang, zh: "取号", en: "get token"),
        Deed::Renew => say!(lang, zh: "续期", en: "renew"),
        Deed::Release => say!(lang, zh: "释放", en: "release"),
        Deed::Check => say!(lang, zh: "查锁", en: "check"),
        Deed::Raise => say!(lang, zh: "上报令牌", en: "send token"),
        Deed::Read => say!(lang, zh: "读", en: "read"),
        Deed::ReadFenced => say!(lang, zh: "带令牌读", en: "fenced read"),
        Deed::ReadCache => say!(lang, zh: "读缓存", en: "read cache"),
        Deed::Retry => say!(lang, zh: "重试", en: "retry"),
        Deed::Copy => say!(lang, zh: "重复送达", en: "duplicate"),
        Deed::Skip => say!(lang, zh: "不写", en: "no write"),
        Deed::Job => say!(lang, zh: "开始任务", en: "start job"),
        Deed::CutOff => say!(lang, zh: "断网", en: "cut off"),
        Deed::Heal | Deed::Lock(LockFault::Heal) => say!(lang, zh: "网络恢复", en: "reconnect"),
        Deed::Clock(by_ms)
        | Deed::Lock(LockFault::Clock { by_ms } | LockFault::NodeClock { by_ms, .. }) => {
            let (sign, by) = (if by_ms < 0 { '−' } else { '+' }, Ms(by_ms.unsigned_abs()));
            say!(lang, zh: "时钟{sign}{by}", en: "clock {sign}{by}")
        }
        Deed::Lock(LockFault::Failover { .. }) => say!(lang, zh: "切换副本", en: "failover"),
        Deed::Lock(LockFault::Revoke) => say!(lang, zh: "强制释放", en: "revoke"),
        Deed::Lock(LockFault::Skip { by }) => say!(lang, zh: "跳过{by}个号", en: "skip {by}"),
        Deed::Lock(LockFault::Reset) => say!(lang, zh: "重置", en: "reset"),
        Deed::Lock(LockFault::Split) => say!(lang, zh: "脑裂", en: "split"),
        Deed::Lock(LockFault::NodeCrash { node, .. }) => {
            say!(lang, zh: "节点{node}崩溃", en: "node {node} down")
        }
        Deed::Lock(LockFault::Snapshot) | Deed::Store(StoreFault::Snapshot) => {
            say!(lang, zh: "备份", en: "backup")
        }
        Deed::Lock(LockFault::Restore { .. }) | Deed::Store(StoreFault::Restore { .. }) => {
            say!(lang, zh: "恢复备份", en: "restore")
        }
        Deed::Lock(LockFault::Restart) | Deed::Store(StoreFault::Restart) => {
            say!(lang, zh: "重启", en: "restart")
        }
        Deed::Store(StoreFault::Collect { .. }) => say!(lang, zh: "清理水位", en: "drop watermark"),
        Deed::Store(StoreFault::Delete { .. }) => say!(lang, zh: "删除", en: "delete"),
        Deed::Store(StoreFault::Slow { by }) => say!(lang, zh: "变慢{by}", en: "{by} slower"),
    };
    [label.clone(), label]
}

pub fn pause(is_crash: bool, length: Ms, lang: Lang) -> String {
    match is_crash {
        true => say!(lang, zh: "崩溃{length}", en: "down {length}"),
        false => say!(lang, zh: "暂停{length}", en: "paused {length}"),
    }
}

/// A lease, for those who don't see the picture.
pub fn lease(holder: &str, until: Ms, lang: Lang) -> String {
    if until == Ms::FOREVER {
        return say!(lang, zh: "由{holder}持有，永不到期", en: "held by {holder}, and never expires");
    }
    say!(lang, zh: "由{holder}至少持有到{until}", en: "held by {holder} at least up to {until}")
}

/// The mark at the end of a step, for those who don't see the picture.
pub fn reply(reply: Reply, lang: Lang) -> String {
    match reply {
        Reply::Open => say!(lang, zh: "（结果待定）", en: " (result not shown)"),
        Reply::Yes => say!(lang, zh: "（成功）", en: " (succeeds)"),
        Reply::Replayed => say!(lang, zh: "（不重复执行）", en: " (not applied again)"),
        Reply::No => say!(lang, zh: "（被拒绝）", en: " (fails)"),
        Reply::Harm => say!(lang, zh: "（误放行）", en: " (succeeds, and does harm)"),
        Reply::Lost => say!(lang, zh: "（丢失）", en: " (lost)"),
        Reply::Unasked => String::new(),
    }
}
