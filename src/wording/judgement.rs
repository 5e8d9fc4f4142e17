//! Names and sentences for properties, verdicts and outcomes.

use super::{
    Lang,
    event::{client, token_text},
    pick, say,
};
use crate::{
    Run,
    ids::Cast,
    printable::Printable,
    sim::{Event, EventKind, Place},
    timeline::ast::ReasonKind,
    verdict::{Outcome, Property, Verdict, job_twice, uses_lock},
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
fn task_name(name: Printable) -> String {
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

fn kept(property: Property, lang: Lang) -> &'static str {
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

fn doubled(first: impl Display, again: impl Display, store: Printable<'_>, lang: Lang) -> String {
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

fn half_done(done: Printable<'_>, missing: Printable<'_>, lang: Lang) -> String {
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

/// The outcome of a run as one sentence. [`headline`](super::headline()) says more.
#[must_use]
pub fn outcome(outcome: Outcome, cast: &Cast, lang: Lang) -> String {
    outcome_of_design(outcome, !cast.locks.is_empty(), cast, lang)
}

/// The same for a design that may declare a lock without using it.
pub(super) fn outcome_of_design(
    outcome: Outcome,
    uses_lock: bool,
    cast: &Cast,
    lang: Lang,
) -> String {
    match outcome {
        Outcome::CUT_SHORT => pick!(lang,
            zh: "运行过长，已被截断，后面的部分没有检查。",
            en: "The run was cut short, and the rest wasn't checked.")
        .to_owned(),
        Outcome::InOrder if !uses_lock => kept(Property::AcknowledgedWriteLost, lang).to_owned(),
        Outcome::JobsInOrder if !uses_lock => kept(Property::JobRanTwice, lang).to_owned(),
        Outcome::Overwritten { by, lost, store, late: true } if by != lost => {
            let (by, lost, store) = (cast.client(by), cast.client(lost), cast.store(store));
            say!(lang,
                zh: "{lost}这时并不持有锁，{store}仍接受了它的写入；{by}没有读到，又把它覆盖了。",
                en: "{store} accepted {lost}'s write without a valid lease, and {by} overwrote it unseen.")
        }
        Outcome::Overwritten { by, lost, store, .. } if by == lost => {
            let (by, store) = (cast.client(by), cast.store(store));
            say!(lang,
                zh: "{by}覆盖了自己在{store}中已确认的写入。",
                en: "{by} overwrote its own acknowledged write in {store}.")
        }
        Outcome::Overwritten { by, lost, store, .. } => {
            let (by, lost, store) = (cast.client(by), cast.client(lost), cast.store(store));
            say!(lang,
                zh: "{by}覆盖了{lost}在{store}中已确认的写入。",
                en: "{by} overwrote {lost}'s acknowledged write in {store}.")
        }
        Outcome::Dropped { client, gateway, store } => {
            let (client, gateway) = (cast.client(client), cast.store(gateway));
            let store = cast.store(store);
            say!(lang,
                zh: "{gateway}已向{client}确认写入，后面的{store}却拒绝了它。",
                en: "{gateway} acknowledged {client}'s write, and then {store} rejected it.")
        }
        Outcome::WrongReplay { client, store } => {
            let (client, store) = (cast.client(client), cast.store(store));
            say!(lang,
                zh: "{store}把另一次写入的结果返回给{client}：两次写入用了同一个幂等键，{client}的值没有写入。",
                en: "{store} answered {client} with the result of a different write under the same key: {client}'s value was never written.")
        }
        Outcome::LostInRestore { client, store } => {
            let (client, store) = (cast.client(client), cast.store(store));
            say!(lang,
                zh: "{store}恢复到较早的状态，{client}已确认的写入丢了。",
                en: "Restoring {store} removed {client}'s acknowledged write.")
        }
        Outcome::Doubled { first, client, store } => {
            doubled(cast.client(first), cast.client(client), cast.store(store), lang)
        }
        Outcome::Oversold { store } => {
            let store = cast.store(store);
            say!(lang,
                zh: "超卖：{store}中的数量变成了负数。",
                en: "Oversold: the number in {store} fell below 0.")
        }
        Outcome::Partial { task, done, missing } => {
            let task = task_name(cast.task(task));
            let half = half_done(cast.store(done), cast.store(missing), lang);
            say!(lang, zh: "任务{task}只做了一半：{half}", en: "Task {task} is half done: {half}")
        }
        Outcome::JobTwice { task, first, second, at_once } => {
            let (first, second) = (cast.client(first), cast.client(second));
            let Some(task) = task.map(|task| task_name(cast.task(task))) else {
                return say!(lang,
                    zh: "{first}和{second}同时在执行任务。",
                    en: "{first} and {second} ran their jobs at the same time.");
            };
            match at_once {
                true => say!(lang,
                    zh: "任务{task}执行了两次：{first}还没做完，{second}又开始做。",
                    en: "Job {task} ran twice: {second} started it while {first} was still running it."),
                false => say!(lang,
                    zh: "任务{task}执行了两次：{first}已经做完，{second}又做了一遍。",
                    en: "Job {task} ran twice: {first} had finished it, and {second} started it again."),
            }
        }
        Outcome::JobOutlasted { client, expired: true } => {
            let client = cast.client(client);
            say!(lang,
                zh: "{client}的任务还没做完，锁就过期了。",
                en: "{client}'s lock expired before its job finished.")
        }
        Outcome::JobOutlasted { client, .. } => {
            let client = cast.client(client);
            say!(lang,
                zh: "{client}的任务还没做完，就失去了锁。",
                en: "{client} lost its lock before its job finished.")
        }
        Outcome::JobUnfinished { task } => {
            let task = task_name(cast.task(task));
            say!(lang, zh: "任务{task}一直没有做完。", en: "Job {task} was never finished.")
        }
        Outcome::JobsInOrder => pick!(lang,
            zh: "任务没有同时执行，也没有在锁过期后继续。",
            en: "No jobs overlapped, and none went on after its lock expired.")
        .to_owned(),
        Outcome::StaleRead { client, store } => {
            let (client, store) = (cast.client(client), cast.store(store));
            say!(lang,
                zh: "{client}返回了旧值，{store}中的值已经变了。",
                en: "{client} answered with a value that {store} no longer held.")
        }
        Outcome::HolderRefused { client, store, reason } => {
            let (client, store) = (cast.client(client), cast.store(store));
            let why = reason_name(reason, lang);
            say!(lang,
                zh: "{store}拒绝了锁持有者{client}（{why}）。",
                en: "{store} rejected {client}, the lock holder ({why}).")
        }
        Outcome::LockedOut { client, store, lock } => {
            let (client, store) = (cast.client(client), cast.store(store));
            let lock = cast.lock(lock);
            say!(lang,
                zh: "{lock}的令牌没有递增，{store}因此拒绝了锁持有者{client}。",
                en: "{store} rejected {client}, the lock holder, because {lock}'s tokens didn't increase.")
        }
        Outcome::NoTokenLeft { lock } => {
            let lock = cast.lock(lock);
            say!(lang,
                zh: "{lock}的令牌已经用完，谁也拿不到锁了。",
                en: "{lock} has no tokens left: nobody can get the lock any more.")
        }
        Outcome::ForeignRelease { by, holder } => {
            let (by, holder) = (cast.client(by), cast.client(holder));
            say!(lang, zh: "{by}释放了{holder}的锁。", en: "{by} released {holder}'s lock.")
        }
        Outcome::LetIn { client, store } => {
            let (client, store) = (cast.client(client), cast.store(store));
            say!(lang,
                zh: "{client}这时并不持有锁，{store}仍接受了它的写入。",
                en: "{store} accepted a write from {client} without a valid lease.")
        }
        Outcome::TokensRegressed { client, store } => {
            let (client, store) = (cast.client(client), cast.store(store));
            say!(lang,
                zh: "{store}见过更大的令牌，仍接受了{client}较小的令牌。",
                en: "{store} accepted an older token from {client} after a newer one.")
        }
        Outcome::GrantOrderBroken { lock, same: true } => {
            let lock = cast.lock(lock);
            say!(lang,
                zh: "{lock}把同一个令牌发了两次，存储分不清谁后拿到锁。",
                en: "{lock} handed out the same token twice: a store can't tell whose grant is newer.")
        }
        Outcome::GrantOrderBroken { lock, .. } => {
            let lock = cast.lock(lock);
            say!(lang,
                zh: "{lock}发出的令牌没有递增，存储分不清谁后拿到锁。",
                en: "{lock} handed out tokens out of order: a store can't tell whose grant is newer.")
        }
        Outcome::NeverArrived { client, store } => {
            let (client, store) = (cast.client(client), cast.store(store));
            say!(lang,
                zh: "{client}的写入没有到达{store}，{client}也没有收到响应。",
                en: "{client}'s write never reached {store}, and {client} got no answer.")
        }
        Outcome::Unconfirmed { client, store } => {
            let (client, store) = (cast.client(client), cast.store(store));
            say!(lang,
                zh: "{store}执行了{client}的写入，{client}却没有收到确认。",
                en: "{store} applied {client}'s write, but {client} got no confirmation.")
        }
        Outcome::StuckLock { client, lock, holder } if client == holder => {
            let (client, lock) = (cast.client(client), cast.lock(lock));
            say!(lang, zh: "{client}没有拿到{lock}。", en: "{client} couldn't get {lock}.")
        }
        Outcome::StuckLock { client, lock, holder } => {
            let (client, lock) = (cast.client(client), cast.lock(lock));
            let holder = cast.client(holder);
            say!(lang,
                zh: "{client}没有拿到{lock}：{holder}还没有释放。",
                en: "{client} couldn't get {lock}: {holder} hadn't released it.")
        }
        Outcome::LateRefused { client, store, reason } => {
            let (client, store) = (cast.client(client), cast.store(store));
            let why = reason_name(reason, lang);
            say!(lang,
                zh: "已拦下：{store}拒绝了{client}的写入（{why}）。",
                en: "Blocked: {store} rejected {client}'s write ({why}).")
        }
        Outcome::CopyRefused { client, store } => {
            let (client, store) = (cast.client(client), cast.store(store));
            say!(lang,
                zh: "已拦下：网络重复投递了{client}的写入，{store}没有再执行一次。",
                en: "Blocked: the network delivered {client}'s write twice, and {store} rejected the copy.")
        }
        Outcome::GaveUp { client, lock } => {
            let (client, lock) = (cast.client(client), cast.lock(lock));
            say!(lang,
                zh: "{client}没能确认自己还持有{lock}，放弃写入。",
                en: "{client} couldn't confirm that it still held {lock}, so it didn't write.")
        }
        Outcome::TwoBelieve { first, second } => {
            let (first, second) = (cast.client(first), cast.client(second));
            say!(lang,
                zh: "{first}和{second}一度都自以为持锁，这次没有造成损失。",
                en: "{first} and {second} both thought they held the lock. Nothing was lost this time.")
        }
        Outcome::InOrder => pick!(lang,
            zh: "只有锁持有者写入了数据，已确认的写入都没有丢。",
            en: "Only the current lock holder wrote, and no acknowledged write was lost.")
        .to_owned(),
        Outcome::NoWrites => {
            pick!(lang, zh: "没有任何写入。", en: "Nothing was written.").to_owned()
        }
    }
}

/// The reason for a rejection, in a word or two.
pub(super) fn reason_name(reason: ReasonKind, lang: Lang) -> &'static str {
    match reason {
        ReasonKind::Stale => pick!(lang, zh: "令牌过时", en: "stale token"),
        ReasonKind::Duplicate => pick!(lang, zh: "令牌已用过", en: "token already used"),
        ReasonKind::Missing => pick!(lang, zh: "没有令牌", en: "no token"),
        ReasonKind::NotHolder => {
            pick!(lang, zh: "令牌不符", en: "token mismatch")
        }
        ReasonKind::OldOperation => {
            pick!(lang, zh: "操作编号没有变大", en: "operation number not higher")
        }
        ReasonKind::NoKey => pick!(lang, zh: "没有幂等键", en: "no idempotency key"),
        ReasonKind::Changed => pick!(lang, zh: "读过之后变了", en: "changed since it was read"),
        ReasonKind::Exists => pick!(lang, zh: "已经存在", en: "already exists"),
        ReasonKind::NoRow => pick!(lang, zh: "没有这一行", en: "no such row"),
        ReasonKind::Null => pick!(lang, zh: "水位是NULL", en: "watermark is NULL"),
        ReasonKind::BelowMin => pick!(lang, zh: "余量不足", en: "not enough left"),
    }
}

/// An outcome in a word or two, for tight spaces.
#[must_use]
pub fn outcome_in_short(outcome: Outcome, lang: Lang) -> &'static str {
    match outcome {
        Outcome::CUT_SHORT => pick!(lang, zh: "已截断", en: "cut short"),
        Outcome::Overwritten { .. } => pick!(lang, zh: "写入丢失", en: "write lost"),
        Outcome::Dropped { .. } => pick!(lang, zh: "确认后丢失", en: "write dropped"),
        Outcome::WrongReplay { .. } => pick!(lang, zh: "结果答错", en: "wrong result"),
        Outcome::LostInRestore { .. } => pick!(lang, zh: "恢复后丢失", en: "lost in restore"),
        Outcome::Doubled { .. } => pick!(lang, zh: "生效两次", en: "applied twice"),
        Outcome::Oversold { .. } => pick!(lang, zh: "超卖", en: "oversold"),
        Outcome::Partial { .. } => pick!(lang, zh: "只做一半", en: "half done"),
        Outcome::JobTwice { .. } => pick!(lang, zh: "执行了两次", en: "ran twice"),
        Outcome::JobOutlasted { .. } => pick!(lang, zh: "无锁运行", en: "outlasts lock"),
        Outcome::JobUnfinished { .. } => pick!(lang, zh: "没有做完", en: "not finished"),
        Outcome::StaleRead { .. } => pick!(lang, zh: "读到旧值", en: "stale read"),
        Outcome::HolderRefused { .. } => pick!(lang, zh: "误拒持有者", en: "holder rejected"),
        Outcome::LockedOut { .. } => pick!(lang, zh: "误拒持有者", en: "holder rejected"),
        Outcome::NoTokenLeft { .. } => pick!(lang, zh: "令牌用完", en: "no tokens left"),
        Outcome::ForeignRelease { .. } => pick!(lang, zh: "误释放", en: "wrong release"),
        Outcome::LetIn { .. } => pick!(lang, zh: "误放行", en: "late write accepted"),
        Outcome::TokensRegressed { .. } => pick!(lang, zh: "令牌倒退", en: "token went back"),
        Outcome::GrantOrderBroken { same: true, .. } => {
            pick!(lang, zh: "令牌重复", en: "same token twice")
        }
        Outcome::GrantOrderBroken { .. } => pick!(lang, zh: "令牌乱序", en: "tokens out of order"),
        Outcome::NeverArrived { .. } => pick!(lang, zh: "没有到达", en: "never arrived"),
        Outcome::Unconfirmed { .. } => pick!(lang, zh: "没有确认", en: "not confirmed"),
        Outcome::StuckLock { .. } => pick!(lang, zh: "拿不到锁", en: "lock stuck"),
        Outcome::LateRefused { .. } => pick!(lang, zh: "已拦下", en: "blocked"),
        Outcome::CopyRefused { .. } => pick!(lang, zh: "已拦下", en: "copy blocked"),
        Outcome::GaveUp { .. } => pick!(lang, zh: "放弃写入", en: "gave up"),
        Outcome::TwoBelieve { .. } => pick!(lang, zh: "都以为持锁", en: "both claim it"),
        Outcome::InOrder | Outcome::JobsInOrder => pick!(lang, zh: "正常", en: "in order"),
        Outcome::NoWrites => pick!(lang, zh: "没有写入", en: "no writes"),
    }
}
