//! Sentences and labels for outcomes.

use super::{
    Lang,
    event::target,
    judgement::{doubled, half_done, kept, task_name},
    pick, say,
};
use crate::{
    Run,
    ids::{Cast, Value},
    timeline::ast::ReasonKind,
    verdict::{Outcome, Property},
};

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
        Outcome::CutShort => pick!(lang,
            zh: "运行过长，已被截断，后面的部分没有检查。",
            en: "The run was cut short, and the rest wasn't checked.")
        .to_owned(),
        Outcome::MisspeltName => say!(lang,
            zh: "还不能下结论：有个名字像是写错了。",
            en: "No verdict yet: a name looks misspelt."),
        Outcome::NoEffect => say!(lang,
            zh: "还不能下结论：有一行不起作用。",
            en: "No verdict yet: one line has no effect."),
        Outcome::GoalMissed { store, row, value, .. } => {
            let row = target(store, row, cast, lang);
            let value = row_value(value, cast, lang);
            say!(lang, zh: "{row}是{value}，不符合要求。", en: "{row} is {value}, which misses a goal.")
        }
        Outcome::Deadlock { client, lock, holder } => {
            let client = cast.client(client);
            let lock = cast.lock(lock);
            let holder = cast.client(holder);
            say!(lang,
                zh: "死锁：{client}在等{holder}持有的{lock}，{holder}也在等锁。",
                en: "Deadlock: {client} waits for {lock}, whose holder {holder} is waiting, too.")
        }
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
        Outcome::Starved { client, lock } => {
            let (client, lock) = (cast.client(client), cast.lock(lock));
            say!(lang, zh: "{client}没有拿到{lock}。", en: "{client} couldn't get {lock}.")
        }
        Outcome::StuckLock { client, lock, holder } if client == holder => {
            outcome_of_design(Outcome::Starved { client, lock }, uses_lock, cast, lang)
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

/// Where a run was cut short.
#[must_use]
pub fn cut(run: &Run, lang: Lang) -> String {
    let events = run.events.len();
    say!(lang,
        zh: "事件太多，只运行了前{events}个，之后的没有检查。",
        en: "Stopped after {events} events. Nothing later is checked.")
}

/// What a row holds, as part of a sentence.
pub(super) fn row_value(value: Option<Value>, cast: &Cast, lang: Lang) -> String {
    match value {
        None => pick!(lang, zh: "空的", en: "empty").to_owned(),
        Some(Value::Text(text)) => format!("“{}”", cast.text(text)),
        Some(number) => cast.value(number),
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
        Outcome::CutShort => pick!(lang, zh: "已截断", en: "cut short"),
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
        Outcome::GoalMissed { .. } => pick!(lang, zh: "不符合要求", en: "goal missed"),
        Outcome::Deadlock { .. } => pick!(lang, zh: "死锁", en: "deadlock"),
        Outcome::MisspeltName => pick!(lang, zh: "名字写错", en: "misspelt name"),
        Outcome::NoEffect => pick!(lang, zh: "有一行无效", en: "line without effect"),
        Outcome::Starved { .. } => pick!(lang, zh: "拿不到锁", en: "no turn"),
        Outcome::StuckLock { .. } => pick!(lang, zh: "拿不到锁", en: "lock stuck"),
        Outcome::LateRefused { .. } => pick!(lang, zh: "写入被拒绝", en: "write rejected"),
        Outcome::CopyRefused { .. } => pick!(lang, zh: "重复请求被拒绝", en: "copy rejected"),
        Outcome::GaveUp { .. } => pick!(lang, zh: "放弃写入", en: "write skipped"),
        Outcome::TwoBelieve { .. } => pick!(lang, zh: "都以为持锁", en: "both claim it"),
        Outcome::InOrder | Outcome::JobsInOrder => pick!(lang, zh: "正常", en: "in order"),
        Outcome::NoWrites => pick!(lang, zh: "没有写入", en: "no writes"),
    }
}
