//! Describes expectations, and what happened instead.

use super::{Lang, event::denied, judgement::property, outcome::reason_name, pick, say, state::at};
use crate::{
    ids::{Cast, RowId, StoreId, Value},
    time::Ms,
    timeline::ast::{Claim, DenialKind, FinalClaim, ReasonKind},
    verdict::{Actual, Checked, Expected, Property},
};

/// An expectation as a sentence. If it wasn't met, the sentence also says what happened instead.
#[must_use]
pub fn expectation(checked: &Checked, cast: &Cast, lang: Lang) -> String {
    let wanted = expected(checked.expected, cast, lang);
    if checked.passed {
        return say!(lang, zh: "符合预期：{wanted}。", en: "As expected: {wanted}.");
    }
    let actual = actual(checked.actual, cast, lang);
    say!(lang, zh: "预期{wanted}，实际{actual}。", en: "Expected: {wanted}. Instead: {actual}.")
}

/// What is expected, without a full stop and without saying whether it was met.
#[must_use]
pub fn expected(expected: Expected, cast: &Cast, lang: Lang) -> String {
    match expected {
        Expected::Claim(claim) => claimed(claim, cast, lang),
        Expected::At(time) => {
            let at = at(time, lang);
            say!(lang, zh: "在{at}发生", en: "it happens {at}")
        }
        Expected::Happens => pick!(lang, zh: "它会发生", en: "it happens").to_owned(),
        Expected::Final(claim) => final_claim(claim, cast, lang),
    }
}

fn claimed(claim: Claim, cast: &Cast, lang: Lang) -> String {
    match claim {
        Claim::Token(token) => say!(lang, zh: "令牌是{token}", en: "the token is {token}"),
        Claim::Lease(length) => say!(lang, zh: "租约长{length}", en: "the lease lasts {length}"),
        Claim::Granted => pick!(lang, zh: "锁服务同意", en: "the lock service agrees").to_owned(),
        Claim::Denied(None) => {
            pick!(lang, zh: "锁服务拒绝", en: "the lock service denies it").to_owned()
        }
        Claim::Denied(Some(reason)) => {
            let why = denial(reason, lang);
            say!(lang, zh: "锁服务拒绝（{why}）", en: "the lock service denies it ({why})")
        }
        Claim::Queued => queued(lang),
        Claim::Replayed => pick!(lang,
            zh: "存储返回上次的结果",
            en: "the store returns a recorded result")
        .to_owned(),
        Claim::Unanswered => {
            pick!(lang, zh: "客户端得不到响应", en: "the client gets no answer").to_owned()
        }
        Claim::Read(value) => read(value, cast, lang),
        Claim::Accepted { .. } => accepted(lang),
        Claim::Rejected { reason, .. } => rejected(reason, lang),
        Claim::Skipped => skipped(lang),
    }
}

fn final_claim(claim: FinalClaim, cast: &Cast, lang: Lang) -> String {
    match claim {
        FinalClaim::Holds(it) => {
            let name = property(it, lang);
            say!(lang, zh: "不出现“{name}”", en: "no “{name}”")
        }
        FinalClaim::Violated(it) => violated(it, lang).to_owned(),
        FinalClaim::ViolatedAt(it, time) => {
            let (what, at) = (violated(it, lang), at(time, lang));
            say!(lang, zh: "{at}{what}", en: "{what} {at}")
        }
        FinalClaim::Value(store, row, value, at) => {
            let holds = value_of(store, row, value, cast, lang);
            when(at, holds, lang)
        }
        FinalClaim::Watermark(store, row, token, at) => {
            let store = place(store, row, cast, lang);
            let seen = match token {
                Some(token) => {
                    say!(lang, zh: "{store}的水位是{token}", en: "the watermark of {store} is {token}")
                }
                None => say!(lang, zh: "{store}没有水位", en: "{store} has no watermark"),
            };
            when(at, seen, lang)
        }
        FinalClaim::Believes(client, lock, believes, at) => {
            let (client, lock) = (cast.client(client), cast.lock(lock));
            let belief = match believes {
                true => {
                    say!(lang, zh: "{client}认为自己持有{lock}", en: "{client} thinks it holds {lock}")
                }
                false => {
                    say!(lang, zh: "{client}不认为自己持有{lock}", en: "{client} doesn't think it holds {lock}")
                }
            };
            when(at, belief, lang)
        }
        FinalClaim::Holder(lock, holder, at) => {
            let lock = cast.lock(lock);
            let held = match holder.map(|holder| cast.client(holder)) {
                Some(holder) => {
                    // A figure's own name for a lock says what it is.
                    let kind = if lock.raw().contains('锁') { "" } else { "锁" };
                    say!(lang, zh: "{holder}持有{kind}{lock}", en: "{holder} holds {lock}")
                }
                None => say!(lang, zh: "{lock}空闲", en: "{lock} is free"),
            };
            when(at, held, lang)
        }
        FinalClaim::LastAccepted(client) => {
            let client = cast.client(client);
            say!(lang, zh: "{client}的最后一次写入被接受", en: "{client}'s last write is accepted")
        }
        FinalClaim::LastRejected(client, reason) => {
            let client = cast.client(client);
            match reason.map(|reason| reason_name(reason, lang)) {
                Some(why) => say!(lang,
                    zh: "{client}的最后一次写入被拒绝（{why}）",
                    en: "{client}'s last write is rejected ({why})"),
                None => say!(lang,
                    zh: "{client}的最后一次写入被拒绝",
                    en: "{client}'s last write is rejected"),
            }
        }
    }
}

/// What happens when a property is violated. Exercises show this as their goal.
fn violated(property: Property, lang: Lang) -> &'static str {
    match property {
        Property::TokensRegressed => {
            pick!(lang, zh: "存储接受新令牌之后，又接受了旧令牌", en: "a store accepts an older token after a newer one")
        }
        Property::GrantOrderBroken => {
            pick!(lang, zh: "后拿到锁的，令牌却没有更大", en: "a later holder's token isn't the higher one")
        }
        Property::NonHolderWriteAccepted => {
            pick!(lang, zh: "没有锁的客户端写入成功", en: "a client writes without the lock")
        }
        Property::AcknowledgedWriteLost => {
            pick!(lang, zh: "已经写成功的数据丢了", en: "an acknowledged write is lost")
        }
        Property::EffectDoubled => {
            pick!(lang, zh: "一次写入生效了两次", en: "a write is applied twice")
        }
        Property::Oversold => pick!(lang, zh: "库存减成了负数", en: "a number goes below 0"),
        Property::PartialEffect => {
            pick!(lang, zh: "任务只做了一半", en: "a task is left half done")
        }
        Property::JobRanTwice => pick!(lang, zh: "任务执行了两次", en: "a job runs twice"),
        Property::StaleReadServed => {
            pick!(lang, zh: "有客户端读到旧值", en: "a read returns an old value")
        }
        Property::RightfulHolderRefused => {
            pick!(lang, zh: "锁持有者被拒绝", en: "the lock holder is rejected")
        }
        Property::TwoBelieveTheyHold => {
            pick!(lang, zh: "两个客户端都自以为持锁", en: "two clients think they hold the lock")
        }
    }
}

/// Something that is true at a given time, or at the end of the run.
fn when(at: Option<Ms>, what: String, lang: Lang) -> String {
    match at {
        Some(time) => say!(lang, zh: "到{time}时，{what}", en: "at {time}, {what}"),
        None => say!(lang, zh: "最后{what}", en: "at the end, {what}"),
    }
}

fn place(store: StoreId, row: RowId, cast: &Cast, lang: Lang) -> String {
    super::event::target(store, row, cast, lang)
}

fn value_of(store: StoreId, row: RowId, value: Option<Value>, cast: &Cast, lang: Lang) -> String {
    let store = place(store, row, cast, lang);
    match value.map(|value| cast.value(value)) {
        Some(value) => say!(lang, zh: "{store}的值是“{value}”", en: "{store} contains “{value}”"),
        None => say!(lang, zh: "{store}里没有值", en: "{store} has no value"),
    }
}

fn read(value: Option<Value>, cast: &Cast, lang: Lang) -> String {
    match value.map(|value| cast.value(value)) {
        Some(value) => say!(lang, zh: "读到“{value}”", en: "it reads “{value}”"),
        None => pick!(lang, zh: "什么也没读到", en: "it reads nothing").to_owned(),
    }
}

fn denial(reason: DenialKind, lang: Lang) -> &'static str {
    match reason {
        DenialKind::Held => pick!(lang, zh: "锁已有持有者", en: "the lock is held"),
        DenialKind::NotHolder => pick!(lang, zh: "它不是持有者", en: "it isn't the holder"),
        DenialKind::NoTokenLeft => pick!(lang, zh: "令牌用尽", en: "no tokens are left"),
        DenialKind::LockDelay => pick!(lang, zh: "锁延迟还没结束", en: "the lock delay isn't over"),
        DenialKind::NoMajority => {
            pick!(lang, zh: "同意的节点没有过半", en: "no majority of the nodes agrees")
        }
        DenialKind::Unreachable => pick!(lang, zh: "连不上", en: "it's unreachable"),
    }
}

fn queued(lang: Lang) -> String {
    pick!(lang, zh: "客户端排队等待", en: "the client queues").to_owned()
}

/// What happened, without a full stop.
fn actual(actual: Actual, cast: &Cast, lang: Lang) -> String {
    match actual {
        Actual::Nothing => pick!(lang, zh: "没有发生", en: "it didn't happen").to_owned(),
        Actual::Token(Some(token)) => say!(lang, zh: "令牌是{token}", en: "the token is {token}"),
        Actual::Token(None) => pick!(lang, zh: "没有令牌", en: "there's no token").to_owned(),
        Actual::Lease(length) => say!(lang, zh: "租约长{length}", en: "the lease lasts {length}"),
        Actual::Granted => {
            pick!(lang, zh: "锁服务同意了", en: "the lock service agrees").to_owned()
        }
        Actual::Denied(reason) => {
            let why = denied(reason, cast, lang);
            say!(lang, zh: "锁服务拒绝了：{why}", en: "the lock service denies it: {why}")
        }
        Actual::Accepted => accepted(lang),
        Actual::Rejected(reason) => rejected(Some(reason), lang),
        Actual::Skipped => skipped(lang),
        Actual::At(time) => {
            let at = at(time, lang);
            say!(lang, zh: "在{at}发生", en: "it happens {at}")
        }
        Actual::Holds => pick!(lang, zh: "没有出现", en: "it doesn't happen").to_owned(),
        Actual::ViolatedAt(time) => {
            let at = at(time, lang);
            say!(lang, zh: "{at}出现了", en: "it happens {at}")
        }
        Actual::Value(Some(value)) => {
            let value = cast.value(value);
            say!(lang, zh: "是“{value}”", en: "it's “{value}”")
        }
        Actual::Queued => queued(lang),
        Actual::Written => {
            pick!(lang, zh: "存储执行了写入", en: "the store executes the write").to_owned()
        }
        Actual::Answered => {
            pick!(lang, zh: "客户端得到了响应", en: "the client gets an answer").to_owned()
        }
        Actual::Watermark(Some(token)) => say!(lang, zh: "水位是{token}", en: "it's {token}"),
        Actual::Watermark(None) => pick!(lang, zh: "没有水位", en: "there is none").to_owned(),
        Actual::Believes => pick!(lang, zh: "它认为自己持有", en: "it thinks it does").to_owned(),
        Actual::Doubts => pick!(lang, zh: "它不这么认为", en: "it doesn't think so").to_owned(),
        Actual::HeldBy(Some(client)) => {
            let client = cast.client(client);
            say!(lang, zh: "由{client}持有", en: "{client} holds it")
        }
        Actual::HeldBy(None) => pick!(lang, zh: "是空闲的", en: "it's free").to_owned(),
        Actual::Value(None) => pick!(lang, zh: "是空的", en: "it's empty").to_owned(),
    }
}

fn accepted(lang: Lang) -> String {
    pick!(lang, zh: "存储接受", en: "the store accepts").to_owned()
}

fn rejected(reason: Option<ReasonKind>, lang: Lang) -> String {
    match reason.map(|reason| reason_name(reason, lang)) {
        Some(why) => say!(lang, zh: "存储拒绝（{why}）", en: "the store rejects ({why})"),
        None => pick!(lang, zh: "存储拒绝", en: "the store rejects").to_owned(),
    }
}

fn skipped(lang: Lang) -> String {
    pick!(lang, zh: "客户端没有写", en: "the client doesn't write").to_owned()
}
