//! What a remedy changes, and what that costs.

use super::{Lang, pick, say};
use crate::{
    explore::{Measure, Remedy, RemedyChange},
    ids::{Cast, ClientId, StoreId},
};

/// The changes after which nothing can go wrong, and what they leave to the reader.
#[must_use]
pub fn remedy(remedy: &Remedy, cast: &Cast, lang: Lang) -> String {
    let mut sentences = match &remedy.change {
        RemedyChange::Fence { stores, clients } => vec![fence(stores, clients, cast, lang)],
        RemedyChange::Measures { measures, becomes_program } => {
            of_measures(measures, *becomes_program, lang)
        }
    };
    if remedy.adds_allow_line {
        sentences.push(say!(lang,
            zh: "任务仍可能同时执行，这是租约防不住的，所以改法还加了一行`allow job-ran-twice`。",
            en: "Jobs can still overlap, which no lease prevents, so the fix also adds the line `allow job-ran-twice`."));
    } else if remedy.may_overlap {
        sentences.push(say!(lang, zh: "任务仍可能同时执行。", en: "Jobs can still overlap."));
    }
    sentences.join(pick!(lang, zh: "", en: " "))
}

fn of_measures(measures: &[Measure], becomes_program: bool, lang: Lang) -> Vec<String> {
    let changes: Vec<String> = measures.iter().map(|measure| change(*measure, lang)).collect();
    let changes = changes.join(pick!(lang, zh: "；", en: ", and "));

    let mut sentences = vec![say!(lang, zh: "改法：{changes}。", en: "The fix: {changes}.")];
    sentences
        .extend(measures.iter().filter_map(|measure| caveat(*measure, lang)).map(str::to_owned));
    if becomes_program {
        sentences.push(say!(lang,
            zh: "这要用到条件，所以时间线会改写成程序，不带原来的时刻和故障。",
            en: "The fix needs a condition, so the timeline becomes a program, without its times and faults."));
    }
    sentences
}

/// The stores that check tokens now, and the clients that raise the watermark.
fn fence(stores: &[StoreId], clients: &[ClientId], cast: &Cast, lang: Lang) -> String {
    let names: Vec<_> = stores.iter().map(|store| cast.store(*store).to_string()).collect();
    let check = match names.join(pick!(lang, zh: "、", en: " and ")) {
        names if names.is_empty() => names,
        names => {
            let rejects = if stores.len() > 1 { "reject" } else { "rejects" };
            say!(
                lang,
                zh: "让{names}拒绝过时令牌（`accepts token >= seen`）",
                en: "{names} {rejects} older tokens (`accepts token >= seen`)"
            )
        }
    };
    let raise = match clients {
        [] => String::new(),
        [client] => {
            let client = cast.client(*client);
            say!(
                lang,
                zh: "让{client}在读取之前先抬高水位",
                en: "{client} raises the watermark before reading"
            )
        }
        _ => pick!(
            lang,
            zh: "让每个客户端在读取之前先抬高水位",
            en: "everyone raises the watermark before reading"
        )
        .to_owned(),
    };
    let and = match check.is_empty() || raise.is_empty() {
        true => "",
        false => pick!(lang, zh: "，并", en: ", and "),
    };
    say!(
        lang,
        zh: "改法：{check}{and}{raise}。",
        en: "The fix: {check}{and}{raise}."
    )
}

fn change(measure: Measure, lang: Lang) -> String {
    match measure {
        Measure::StopIfDenied => say!(lang,
            zh: "没拿到锁就停下（`if denied: stop`）",
            en: "a worker stops when it's denied the lock (`if denied: stop`)"),
        Measure::WaitForLock => say!(lang,
            zh: "等拿到锁再往下执行（`acquire`前面去掉`try`）",
            en: "a worker waits until it has the lock (`acquire` without `try`)"),
        Measure::CheckedRelease => say!(lang,
            zh: "只释放自己的锁（去掉`unchecked`）",
            en: "each client releases only its own lock (no `unchecked`)"),
        Measure::Watchdog => say!(lang,
            zh: "执行任务时用看门狗续期（`renewing every`）",
            en: "a watchdog renews the lease during each job (`renewing every`)"),
        Measure::AtomicSum => say!(lang,
            zh: "让存储原子地做加减（去掉`from read`）",
            en: "the store does the arithmetic in one atomic step (no `from read`)"),
        Measure::LowerLimit(limit) => say!(lang,
            zh: "让存储只在余量足够时扣减（`min {limit}`）",
            en: "the store subtracts only if enough is left (`min {limit}`)"),
        Measure::AtomicCheck => say!(lang,
            zh: "把检查和写入合成一个原子操作（去掉`gap`）",
            en: "the store checks and writes in one atomic step (no `gap`)"),
        Measure::DurableWatermark => say!(lang,
            zh: "把水位持久化（去掉`watermark volatile`）",
            en: "the store keeps its watermark on disk (no `watermark volatile`)"),
        Measure::TokenWithGrant => say!(lang,
            zh: "加锁的同时发令牌（去掉`mint`）",
            en: "each token comes with its grant (no `mint`)"),
        Measure::NoCache => say!(lang,
            zh: "直接从存储读取（去掉`from cache`）",
            en: "clients read from the store (no `from cache`)"),
        Measure::Version => say!(lang,
            zh: "用乐观锁，让存储比较版本（`accepts version = read`）",
            en: "the store rejects a write whose read is out of date (`accepts version = read`)"),
        Measure::Fence => say!(lang,
            zh: "让存储拒绝过时令牌（`accepts token >= seen`）",
            en: "the store rejects older tokens (`accepts token >= seen`)"),
        Measure::Raise => say!(lang,
            zh: "读取之前先抬高水位（`raise`）",
            en: "everyone raises the watermark before reading (`raise`)"),
        Measure::Keys | Measure::SharedKeys => say!(lang,
            zh: "同一个操作带同一个幂等键（`key`），存储只执行一次",
            en: "each operation has one idempotency `key`, which the store applies only once"),
        Measure::Consensus => say!(lang,
            zh: "用etcd这类基于共识的锁服务（`tokens log`），令牌递增，切换时不丢锁",
            en: "the lock service uses consensus, like etcd (`tokens log`), so tokens grow and a failover loses no grant"),
        Measure::Claim => say!(lang,
            zh: "先用唯一键插入一条任务记录（`accepts absent`），插入成功才执行任务",
            en: "a worker runs a job only if it's the first to insert that job's row (`accepts absent`)"),
    }
}

fn caveat(measure: Measure, lang: Lang) -> Option<&'static str> {
    match measure {
        Measure::Watchdog => Some(pick!(lang,
            zh: "前提是暂停不会长过租约。",
            en: "This assumes that no pause outlasts a lease.")),
        Measure::Version => Some(pick!(lang,
            zh: "被拒绝的客户端要重新读取，再试一次。没收到响应的写入可能已经生效，要有幂等键才能重试。",
            en: "A rejected client has to read again and retry. A write without an answer may have been applied, so retrying that takes an idempotency key.")),
        Measure::SharedKeys => Some(pick!(lang,
            zh: "前提是内容相同的写入属于同一个操作。",
            en: "This assumes that equal writes are the same operation.")),
        Measure::Claim => Some(pick!(lang,
            zh: "代价是执行者中途崩溃后，任务不会自动重做。",
            en: "If that worker crashes, no other finishes the job.")),
        Measure::StopIfDenied
        | Measure::WaitForLock
        | Measure::CheckedRelease
        | Measure::AtomicSum
        | Measure::LowerLimit(_)
        | Measure::AtomicCheck
        | Measure::DurableWatermark
        | Measure::TokenWithGrant
        | Measure::NoCache
        | Measure::Fence
        | Measure::Raise
        | Measure::Keys
        | Measure::Consensus => None,
    }
}
