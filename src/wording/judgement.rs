//! Names and sentences for properties and verdicts.

use super::{
    Lang,
    event::{client, token_text},
    outcome::outcome,
    pick, say,
};
use crate::{
    Run,
    ids::Cast,
    printable::Printable,
    sim::{Event, EventKind, Place},
    verdict::{Property, Verdict, job_twice, uses_lock},
};
use std::fmt::Display;

/// The name of a property: what you see when it's violated.
#[must_use]
pub fn property(property: Property, lang: Lang) -> &'static str {
    match property {
        Property::TokensRegressed => pick!(lang, zh: "令牌倒退", en: "tokens went backward"),
        Property::GrantOrderBroken => pick!(lang, zh: "令牌没有递增", en: "tokens not increasing"),
        Property::NonHolderWriteAccepted => {
            pick!(lang, zh: "非持有者的写入被接受", en: "non-holder write accepted")
        }
        Property::AcknowledgedWriteLost => {
            pick!(lang, zh: "已确认的写入丢失", en: "acknowledged write lost")
        }
        Property::EffectDoubled => pick!(lang, zh: "写入生效两次", en: "write applied twice"),
        Property::Oversold => pick!(lang, zh: "超卖", en: "oversold"),
        Property::PartialEffect => pick!(lang, zh: "任务只做了一半", en: "task half done"),
        Property::JobRanTwice => pick!(lang, zh: "任务重复执行", en: "job ran twice"),
        Property::StaleReadServed => pick!(lang, zh: "读到旧值", en: "stale read"),
        Property::RightfulHolderRefused => {
            pick!(lang, zh: "锁持有者被拒绝", en: "lock holder rejected")
        }
        Property::TwoBelieveTheyHold => {
            pick!(lang, zh: "两个客户端都自以为持锁", en: "two clients think they hold the lock")
        }
    }
}

/// A task's name in a headline. Several words, or Chinese ones, get quotes, so that they don't run into the sentence.
pub(super) fn task_name(name: Printable) -> String {
    let is_one_word = name.raw().chars().all(|letter| letter.is_ascii_graphic());
    if is_one_word { name.to_string() } else { format!("“{name}”") }
}

/// Whether the problem that a property is named after occurred.
#[must_use]
pub fn judged(verdict: &Verdict, lang: Lang) -> &'static str {
    match verdict.holds() {
        true => pick!(lang, zh: "没有发生", en: "didn't happen"),
        false => pick!(lang, zh: "发生了", en: "happened"),
    }
}

/// The verdict on one property as a sentence: that it holds, or its first violation.
#[must_use]
pub fn verdict(verdict: &Verdict, run: &Run, cast: &Cast, lang: Lang) -> String {
    let is_about_lock = matches!(
        verdict.property,
        Property::NonHolderWriteAccepted
            | Property::RightfulHolderRefused
            | Property::TwoBelieveTheyHold
    );
    if is_about_lock && !uses_lock(&run.events) {
        return pick!(lang, zh: "没有客户端申请过锁。", en: "No client asked for a lock.")
            .to_owned();
    }
    let Some(first) = verdict.first() else { return kept(verdict.property, lang).to_owned() };
    let at = first.at;
    let event = |place: Option<&crate::sim::EventId>| place.and_then(|id| run.event(*id));
    match (event(first.events.first()), event(first.events.last())) {
        (Some(earlier), Some(last)) => {
            let broken = broken(verdict.property, (earlier, last), run, cast, lang);
            say!(lang, zh: "{at}：{broken}", en: "At {at}: {broken}")
        }
        _ => say!(lang, zh: "{at}被违反。", en: "Violated at {at}."),
    }
}

pub(super) fn kept(property: Property, lang: Lang) -> &'static str {
    match property {
        Property::TokensRegressed => pick!(lang,
            zh: "存储见过较大的令牌之后，没有再接受较小的。",
            en: "No store accepted an older token after a newer one."),
        Property::GrantOrderBroken => pick!(lang,
            zh: "没有乱序的令牌。",
            en: "No tokens were out of order."),
        Property::NonHolderWriteAccepted => pick!(lang,
            zh: "存储接受的写入都来自当时的持有者。",
            en: "Every accepted write came from the client that held the lock at that moment."),
        Property::AcknowledgedWriteLost => pick!(lang,
            zh: "已确认的写入都没有丢。",
            en: "No acknowledged write was lost."),
        Property::EffectDoubled => pick!(lang,
            zh: "每次写入最多生效一次。",
            en: "Every write was applied at most once."),
        Property::Oversold => pick!(lang,
            zh: "存储自己做的减法，没有把数字减到0以下。",
            en: "No subtraction by a store took a number below 0."),
        Property::PartialEffect => pick!(lang,
            zh: "没有做到一半的任务。",
            en: "No task is half done."),
        Property::JobRanTwice => pick!(lang,
            zh: "没有重复执行的任务。",
            en: "No job ran twice."),
        Property::StaleReadServed => pick!(lang,
            zh: "读到的都是当时的最新值。",
            en: "Every read returned the current value."),
        Property::RightfulHolderRefused => pick!(lang,
            zh: "存储没有拒绝过锁持有者。",
            en: "No store rejected the lock holder."),
        Property::TwoBelieveTheyHold => pick!(lang,
            zh: "任何时刻最多只有一个客户端自以为持锁。",
            en: "At most one client at a time thought it held the lock."),
    }
}

fn broken(
    property: Property,
    (earlier, last): (&Event, &Event),
    run: &Run,
    cast: &Cast,
    lang: Lang,
) -> String {
    let (first, client) = (client(earlier, cast), client(last, cast));
    match property {
        Property::TokensRegressed => {
            let (store, low, high) = (store(last, cast), token(last), token(earlier));
            say!(lang,
                zh: "{store}见过令牌{high}之后，又接受了{low}。",
                en: "{store} accepted token {low} after it had seen {high}.")
        }
        Property::GrantOrderBroken => {
            let (late, early) = (token(last), token(earlier));
            match last.kind.token() > earlier.kind.token() {
                true => say!(lang,
                    zh: "{client}比{first}先拿到锁，令牌{late}却比{early}大。",
                    en: "{client} held the lock before {first}, but its token {late} is higher than {early}."),
                false => say!(lang,
                    zh: "{client}拿到令牌{late}，此前{first}已拿到{early}。",
                    en: "{client} got token {late}, but {first} already had {early}."),
            }
        }
        Property::NonHolderWriteAccepted => {
            let store = store(last, cast);
            say!(lang,
                zh: "{client}这时并不持有锁，{store}仍接受了它的写入。",
                en: "{store} accepted a write from {client} without a valid lease.")
        }
        Property::AcknowledgedWriteLost => lost(earlier, last, cast, lang),
        Property::EffectDoubled => doubled(first, client, store(last, cast), lang),
        Property::Oversold => {
            let store = store(last, cast);
            say!(lang,
                zh: "{client}把{store}里的数字减到了0以下。",
                en: "{client} took the number in {store} below 0.")
        }
        Property::PartialEffect => half_done(store(earlier, cast), store(last, cast), lang),
        Property::JobRanTwice => job_twice((earlier, last), &run.jobs)
            .map_or_else(String::new, |twice| outcome(twice, cast, lang)),
        Property::StaleReadServed => say!(lang,
            zh: "{client}用缓存作答，而存储中的值已经变了。",
            en: "{client} answered from its cache, but the value in the store had changed."),
        Property::RightfulHolderRefused => {
            let store = store(last, cast);
            say!(lang,
                zh: "{client}持有锁，却被{store}拒绝。",
                en: "{client} held the lock, and {store} rejected it.")
        }
        Property::TwoBelieveTheyHold => say!(lang,
            zh: "{first}和{client}都自以为持锁。",
            en: "{first} and {client} both thought they held the lock."),
    }
}

fn lost(earlier: &Event, last: &Event, cast: &Cast, lang: Lang) -> String {
    let (lost, by, store) = (client(earlier, cast), client(last, cast), store(earlier, cast));
    let Some(request) = last.kind.request() else {
        return say!(lang,
            zh: "{store}恢复到较早的状态，{lost}已确认的写入丢了。",
            en: "restoring {store} removed {lost}'s acknowledged write.");
    };
    match last.kind {
        EventKind::WriteRejected { .. } => {
            let behind = cast.store(request.store);
            return say!(lang,
                zh: "{store}已向{by}确认写入，后面的{behind}却拒绝了它。",
                en: "{store} had acknowledged {by}'s write, and then {behind} rejected it.");
        }
        EventKind::WriteReplayed { .. } => {
            return say!(lang,
                zh: "{store}用同一个幂等键下的另一个结果响应了{by}，{by}的值没有写入。",
                en: "{store} answered {by} with the recorded result of a different write under the same key.");
        }
        _ => {}
    }
    // Under a half of the same lock, the grant is older.
    if earlier.kind.request().is_some_and(|it| it.lock != request.lock && it.grant <= request.grant)
    {
        return say!(lang,
            zh: "{lost}还持有自己的锁，{by}凭另一把锁覆盖了{lost}已确认的写入。",
            en: "{by} wrote under a different lock, and overwrote {lost}'s acknowledged write.");
    }
    let is_own = last.kind.client() == earlier.kind.client();
    let is_same_grant = earlier.kind.request().is_some_and(|it| it.grant == request.grant);
    match (request.based_on, request.grant) {
        (Some(_), _) => say!(lang,
            zh: "{by}根据更早读到的值写入，覆盖了{lost}已确认的写入。",
            en: "{by} wrote a value based on an older read, and overwrote {lost}'s acknowledged write."),
        _ if is_own && is_same_grant => say!(lang,
            zh: "{by}先发的写入后到，覆盖了它自己后发的、已确认的写入。",
            en: "an earlier write of {by} arrived late, and overwrote its own newer one."),
        (None, None) => say!(lang,
            zh: "{by}没有拿过锁，却覆盖了{lost}已确认的写入。",
            en: "{by} never held the lock, and overwrote {lost}'s acknowledged write."),
        (None, Some(_)) => say!(lang,
            zh: "{by}的写入属于更早的一次授予，覆盖了{lost}已确认的写入。",
            en: "{by}'s write belonged to an older grant, and overwrote {lost}'s acknowledged write."),
    }
}

pub(super) fn doubled(
    first: impl Display,
    again: impl Display,
    store: Printable<'_>,
    lang: Lang,
) -> String {
    let (first, again) = (first.to_string(), again.to_string());
    match first == again {
        true => say!(lang,
            zh: "{again}的同一次写入在{store}上生效了两次。",
            en: "{store} applied {again}'s write twice."),
        false => say!(lang,
            zh: "同一个操作在{store}上生效了两次：先是{first}，后是{again}。",
            en: "{store} applied the same operation twice: for {first}, then for {again}."),
    }
}

pub(super) fn half_done(done: Printable<'_>, missing: Printable<'_>, lang: Lang) -> String {
    match done.0 == missing.0 {
        true => say!(lang,
            zh: "写入{done}的操作只完成了一部分。",
            en: "only some of the writes to {done} were done."),
        false => say!(lang,
            zh: "{done}已写入，{missing}没有。",
            en: "{done} was written, {missing} wasn't."),
    }
}

fn store<'a>(event: &Event, cast: &'a Cast) -> Printable<'a> {
    match event.kind {
        EventKind::WriteSkipped { store, .. } | EventKind::StepLost { store: Some(store), .. } => {
            cast.store(store)
        }
        kind => match (kind.request(), kind.place()) {
            (Some(request), _) => cast.store(request.store),
            (None, Place::Store(store)) => cast.store(store),
            _ => Printable("?"),
        },
    }
}

fn token(event: &Event) -> String {
    token_text(event.kind.token())
}
