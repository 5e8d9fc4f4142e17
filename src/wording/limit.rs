//! Explains why a drag handle stops at its limits.

use super::{Lang, pick};
use crate::edit::drag::HandleKind;

/// Why the number can't be lower.
#[must_use]
pub fn least(kind: HandleKind, lang: Lang) -> &'static str {
    match kind {
        HandleKind::Start => pick!(lang,
            zh: "时间从0开始。", en: "Time starts at 0."),
        HandleKind::PauseEnd => pick!(lang,
            zh: "暂停不能在开始之前结束。", en: "A pause can't end before it starts."),
        HandleKind::JobEnd => pick!(lang,
            zh: "任务不能在开始之前完成。", en: "A job can't end before it starts."),
        HandleKind::LeaseEnd => pick!(lang,
            zh: "租约最短1毫秒。", en: "A lease lasts at least 1 ms."),
        HandleKind::Gap => pick!(lang,
            zh: "收到响应之后才写入。", en: "The write comes after the answer."),
        HandleKind::Delay | HandleKind::Copy | HandleKind::ReplyDelay | HandleKind::Forward => {
            pick!(lang,
            zh: "消息不能在发出之前到达。", en: "A message can't arrive before it's sent.")
        }
        HandleKind::LockDelay => pick!(lang,
            zh: "锁延迟从租约到期算起。", en: "The lock delay starts when the lease expires."),
        HandleKind::StoreGap => pick!(lang,
            zh: "先检查，后写入。", en: "The check comes before the write."),
    }
}

/// Why the number can't be dragged higher.
#[must_use]
pub fn greatest(lang: Lang) -> &'static str {
    pick!(lang,
        zh: "时间线最长24小时。",
        en: "A timeline lasts 24 hours at most.")
}
