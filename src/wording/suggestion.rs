//! Short labels for suggested statements.

use super::{
    Lang,
    event::{lock_fault, store_fault},
    pick, say,
};
use crate::{
    edit::suggestion::{Suggestion, SuggestionKind},
    ids::Cast,
    printable::Printable,
    sim::Place,
    timeline::words::FROM_READ,
};

/// The label of a suggestion. It names the client unless the lane is the client's own, and the lock
/// or store if there are several.
#[must_use]
pub fn suggestion(suggestion: &Suggestion, cast: &Cast, lang: Lang) -> String {
    // Only the statement has the name of a new client.
    let new = suggestion.statement.split(' ').next().unwrap_or_default();
    let client = suggestion.client.map_or(Printable(new), |client| cast.client(client));
    let about = match suggestion.about {
        Some(Place::Lock(lock)) => cast.lock(lock),
        Some(Place::Store(store)) => cast.store(store),
        Some(Place::Client(_)) | None => Printable(""),
    };
    let several = !about.raw().is_empty();
    match suggestion.kind {
        SuggestionKind::Acquire if several => {
            say!(lang, zh: "申请锁{about}", en: "acquire lock {about}")
        }
        SuggestionKind::NewClientAcquires => {
            say!(lang, zh: "新客户端{client}申请锁", en: "new client {client} acquires the lock")
        }
        SuggestionKind::Write if suggestion.statement.ends_with(FROM_READ) => {
            say!(lang, zh: "根据读到的值写入", en: "write, based on what it has read")
        }
        SuggestionKind::Write if several => say!(lang, zh: "写入{about}", en: "write to {about}"),
        other => fixed(other, lang).to_owned(),
    }
}

fn fixed(kind: SuggestionKind, lang: Lang) -> &'static str {
    match kind {
        SuggestionKind::Acquire | SuggestionKind::NewClientAcquires => {
            pick!(lang, zh: "申请锁", en: "acquire the lock")
        }
        SuggestionKind::Work => pick!(lang, zh: "执行5秒的任务", en: "do a job for 5 s"),
        SuggestionKind::Renew => pick!(lang, zh: "续期", en: "renew the lease"),
        SuggestionKind::Release => pick!(lang, zh: "释放锁", en: "release the lock"),
        SuggestionKind::Write => {
            pick!(lang, zh: "写入", en: "write")
        }
        SuggestionKind::CheckThenWrite => {
            pick!(lang, zh: "先确认仍持有锁，再写入", en: "check that it still holds the lock, then write")
        }
        SuggestionKind::Raise => pick!(lang, zh: "抬高水位", en: "raise the watermark"),
        SuggestionKind::Read => pick!(lang, zh: "读取", en: "read"),
        SuggestionKind::Retry => pick!(lang, zh: "重发上一次写入", en: "retry its last write"),
        SuggestionKind::Pause => pick!(lang, zh: "暂停5秒", en: "pause for 5 s"),
        SuggestionKind::Crash => {
            pick!(lang, zh: "崩溃，5秒后重启", en: "crash, and restart 5 s later")
        }
        SuggestionKind::Partition => {
            pick!(lang, zh: "网络分区，谁也连不上", en: "lose all connections")
        }
        SuggestionKind::Heal => pick!(lang, zh: "分区恢复", en: "get its connections back"),
        SuggestionKind::Clock => pick!(lang, zh: "时钟拨快5秒", en: "set its clock forward by 5 s"),
        SuggestionKind::LockFault(fault) => lock_fault(fault, lang),
        SuggestionKind::StoreFault(fault) => store_fault(fault, lang),
    }
}
