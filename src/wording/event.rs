//! Describes each event of a trace in one sentence.

mod faults;
mod parts;
mod without_tokens;

pub(super) use parts::{client, denied, target, token_text};
pub use without_tokens::event_without_tokens;

use super::{Lang, pick, say};
use crate::{
    ids::{Cast, LockId},
    lease::Denied,
    sim::{Change, Event, EventKind},
    time::Ms,
    timeline::{ast::AskKind, spell_time},
};
use parts::{Parts, granted, job, later, refusal};

/// A time as the sentences say it: `90s`, but `6h`.
#[must_use]
pub fn time(time: Ms) -> String {
    const SECONDS_MAX: Ms = Ms(120_000);
    if time > SECONDS_MAX { spell_time(time) } else { time.to_string() }
}

/// What a client gets or releases. An author may have named the one lock after its service, and nobody gets that.
fn lock_as_object(lock: LockId, cast: &Cast, lang: Lang) -> String {
    let name = cast.lock(lock).to_string();
    let is_service = name.to_lowercase().ends_with("service") || name.ends_with("服务");
    if is_service && cast.locks.len() == 1 { say!(lang, zh: "锁", en: "the lock") } else { name }
}

/// What happened, as one sentence.
#[must_use]
pub fn event(event: &Event, cast: &Cast, lang: Lang) -> String {
    let client = client(event, cast);
    match event.kind {
        EventKind::Granted { lock, grant, .. } => {
            let lock = lock_as_object(lock, cast, lang);
            let (token, until) = (granted(&grant, lang), grant.expires_at);
            match until {
                Ms::FOREVER => say!(lang,
                    zh: "{client}拿到{lock}：{token}，永不到期。",
                    en: "{client} gets {lock} with {token}. The lease never expires."),
                _ => {
                    let until = time(until);
                    say!(lang,
                    zh: "{client}拿到{lock}：{token}，租约在{until}到期。",
                    en: "{client} gets {lock} with {token}. The lease expires at {until}.")
                }
            }
        }
        EventKind::ToldWrongly { lock, grant, .. } => {
            let (lock, token) = (cast.lock(lock), granted(&grant, lang));
            say!(lang,
                zh: "轮到{client}，锁服务通知已授予{lock}（{token}）；其实{client}的排队资格早已失效，锁是空闲的。",
                en: "It's {client}'s turn, and the lock service says it holds {lock} ({token}). But its place in the queue had expired, so the lock is free.")
        }
        EventKind::Denied { client: asks, lock, reason } => {
            let why = match reason {
                Denied::Held { by } if by == asks => {
                    pick!(lang, zh: "它已经持有这把锁", en: "it already holds the lock").to_owned()
                }
                _ => denied(reason, cast, lang),
            };
            let lock = cast.lock(lock);
            say!(lang, zh: "{client}申请{lock}被拒绝：{why}。", en: "{client} is denied {lock}: {why}.")
        }
        EventKind::Queued { lock, token, .. } => {
            let lock = cast.lock(lock);
            match token {
                Some(token) => say!(lang,
                    zh: "{client}排队等{lock}，先拿到令牌{token}。",
                    en: "{client} queues for {lock}, and already gets token {token}."),
                None => {
                    say!(lang, zh: "{client}排队等{lock}。", en: "{client} queues for {lock}.")
                }
            }
        }
        EventKind::PlaceLapsed { lock, .. } => {
            let lock = cast.lock(lock);
            say!(lang,
                zh: "{client}失联太久，{lock}的排队资格失效。",
                en: "{client} has been silent for too long: its place in the queue for {lock} expires.")
        }
        EventKind::Minted { lock, token, .. } => {
            let lock = cast.lock(lock);
            say!(lang,
                zh: "{client}从{lock}取得令牌{token}。锁服务没有检查它是否还持有锁。",
                en: "{client} fetches token {token} from {lock}. Nobody checks whether it still holds the lock.")
        }
        EventKind::MintDenied { lock, reason, .. } => {
            let (lock, why) = (cast.lock(lock), denied(reason, cast, lang));
            say!(lang, zh: "{client}从{lock}取令牌失败：{why}。", en: "{client} gets no token from {lock}: {why}.")
        }
        EventKind::Renewed { lock, grant, .. } => {
            let (lock, token, until) = (cast.lock(lock), granted(&grant, lang), grant.expires_at);
            match until {
                Ms::FOREVER => say!(lang,
                    zh: "{client}续期{lock}（{token}）。",
                    en: "{client} renews {lock} ({token})."),
                _ => {
                    let until = time(until);
                    say!(lang,
                    zh: "{client}把{lock}续期到{until}（{token}）。",
                    en: "{client} renews {lock} until {until} ({token}).")
                }
            }
        }
        EventKind::RenewDenied { lock, reason, .. } => {
            let (lock, why) = (cast.lock(lock), denied(reason, cast, lang));
            say!(lang, zh: "{client}续期{lock}失败：{why}。", en: "{client} can't renew {lock}: {why}.")
        }
        EventKind::Released { client: by, lock, holder } if holder != by => {
            let (lock, holder) = (cast.lock(lock), cast.client(holder));
            say!(lang,
                zh: "{client}释放了{holder}持有的{lock}，没有人通知{holder}。",
                en: "{client} releases {lock}, which {holder} holds. Nobody tells {holder}.")
        }
        EventKind::Released { lock, .. } => {
            let lock = lock_as_object(lock, cast, lang);
            say!(lang, zh: "{client}释放{lock}。", en: "{client} releases {lock}.")
        }
        EventKind::ReleaseDenied { lock, reason, .. } => {
            let (lock, why) = (cast.lock(lock), denied(reason, cast, lang));
            say!(lang, zh: "{client}释放{lock}失败：{why}。", en: "{client} can't release {lock}: {why}.")
        }
        EventKind::Checked { lock, holds: true, .. } => {
            let lock = cast.lock(lock);
            say!(lang,
                zh: "{client}查询自己是否持有{lock}：此刻持有。",
                en: "{client} checks whether it holds {lock}: right now, yes.")
        }
        EventKind::Checked { lock, .. } => {
            let lock = cast.lock(lock);
            say!(lang,
                zh: "{client}查询自己是否持有{lock}：不持有。",
                en: "{client} checks whether it holds {lock}: no.")
        }
        EventKind::CheckUnanswered { lock, .. } => {
            let lock = cast.lock(lock);
            say!(lang,
                zh: "{client}查询自己是否持有{lock}，没有收到响应。",
                en: "{client} checks whether it holds {lock}, and gets no answer.")
        }
        EventKind::AskSent { lock, ask, arrives_at, .. } => {
            let (lock, later) = (cast.lock(lock), later(event.at, arrives_at, lang));
            let what = match ask {
                AskKind::Acquire => pick!(lang, zh: "申请", en: "acquire"),
                AskKind::Renew => pick!(lang, zh: "请求续期", en: "renew"),
                AskKind::Release | AskKind::ReleaseUnchecked => {
                    pick!(lang, zh: "请求释放", en: "release")
                }
            };
            say!(lang, zh: "{client}{what}{lock}{later}。", en: "{client} asks to {what} {lock}{later}.")
        }
        EventKind::GrantHeard { lock, .. } => {
            let lock = cast.lock(lock);
            let until = event.changes.iter().find_map(|change| match change {
                Change::Belief { belief, .. } if belief.holds => Some(belief.until),
                _ => None,
            });
            match until {
                Some(Ms::FOREVER) => say!(lang,
                    zh: "{client}这才得知自己持有{lock}。",
                    en: "Only now does {client} hear that it has {lock}."),
                Some(until) => {
                    let until = time(until);
                    say!(lang,
                    zh: "{client}这才得知自己持有{lock}；按它的时钟，租约在{until}到期。",
                    en: "Only now does {client} hear that it has {lock}. By its clock, the lease expires at {until}.")
                }
                None => say!(lang,
                    zh: "{client}这才得知自己拿到过{lock}；按它的时钟，租约已经到期。",
                    en: "Only now does {client} hear that it got {lock}. By its clock, the lease has already expired."),
            }
        }
        EventKind::AnswerLost { lock, .. } => {
            let lock = cast.lock(lock);
            say!(lang,
                zh: "{client}没有收到{lock}的响应，不知道请求是否成功。",
                en: "{client} gets no answer from {lock}, and can't tell whether its request went through.")
        }
        EventKind::LeaseExpired { lock, token, .. } => {
            let lock = cast.lock(lock);
            let token = match token {
                Some(token) => say!(lang, zh: "（令牌{token}）", en: " (token {token})"),
                None => String::new(),
            };
            say!(lang,
                zh: "{client}持有的{lock}{token}过期了，没有人通知{client}。",
                en: "{client}'s lease on {lock}{token} expires. Nobody tells {client}.")
        }
        EventKind::BeliefEnded { lock, told: true, .. } => {
            let lock = cast.lock(lock);
            say!(lang,
                zh: "{client}从响应得知自己已不持有{lock}。",
                en: "{client} learns from the answer that it doesn't hold {lock}.")
        }
        EventKind::BeliefEnded { lock, .. } => {
            let lock = cast.lock(lock);
            say!(lang,
                zh: "按{client}自己的时钟，{lock}的租约已到期。",
                en: "By {client}'s own clock, its lease on {lock} has expired.")
        }
        EventKind::InitialRow { store, row, value } => {
            let (store, value) = (target(store, row, cast, lang), cast.value(value));
            say!(lang, zh: "{store}的初始值是“{value}”。", en: "{store} starts with “{value}”.")
        }
        EventKind::WriteSent { request, arrives_at } => {
            let Parts { client, store, value, with, .. } = Parts::of(&request, cast, lang);
            let later = later(event.at, arrives_at, lang);
            say!(lang,
                zh: "{client}向{store}发出“{value}”（{with}）{later}。",
                en: "{client} sends “{value}” to {store} ({with}){later}.")
        }
        EventKind::WriteForwarded { request, from, arrives_at } => {
            let Parts { client, store, value, .. } = Parts::of(&request, cast, lang);
            let (from, later) = (cast.store(from), later(event.at, arrives_at, lang));
            say!(lang,
                zh: "{from}把{client}的“{value}”转发给{store}{later}。",
                en: "{from} forwards {client}'s “{value}” to {store}{later}.")
        }
        EventKind::WriteLost { request } => {
            let Parts { client, store, value, .. } = Parts::of(&request, cast, lang);
            say!(lang,
            zh: "{client}发给{store}的“{value}”在网络中丢失。",
            en: "The network loses “{value}” from {client} to {store}.")
        }
        EventKind::HeldBack { .. } => say!(lang,
            zh: "网络分区，{client}的请求暂时送不到。",
            en: "The partition delays {client}'s request."),
        EventKind::WriteChecked { request } => {
            let Parts { client, store, value, with, .. } = Parts::of(&request, cast, lang);
            say!(lang,
            zh: "{client}的“{value}”（{with}）通过了{store}的检查，稍后写入，到时不再检查。",
            en: "“{value}” from {client} ({with}) passes {store}'s check. It's written later, with no second check.")
        }
        EventKind::WriteAccepted { request } => {
            let Parts { client, store, value, with, .. } = Parts::of(&request, cast, lang);
            say!(lang,
            zh: "{store}接受{client}写入的“{value}”（{with}）。",
            en: "{store} accepts “{value}” from {client} ({with}).")
        }
        EventKind::WriteReplayed { request } => {
            let Parts { client, store, .. } = Parts::of(&request, cast, lang);
            say!(lang,
            zh: "{store}处理过这个幂等键，给{client}返回上次的结果，不再写入。",
            en: "{store} has seen this idempotency key: it returns the recorded result to {client} and writes nothing.")
        }
        EventKind::WriteRejected { request, reason } => {
            let Parts { client, store, .. } = Parts::of(&request, cast, lang);
            let why = refusal(request.token, reason, lang);
            if request.copy {
                return say!(lang,
                    zh: "{client}的写入重复送达，{store}拒绝：{why}。",
                    en: "{store} rejects the duplicate of {client}'s write: {why}.");
            }
            say!(lang, zh: "{store}拒绝{client}的写入：{why}。", en: "{store} rejects {client}'s write: {why}.")
        }
        EventKind::ReplyLost { request } => {
            let Parts { client, store, .. } = Parts::of(&request, cast, lang);
            say!(lang,
            zh: "{store}的响应丢了，{client}不知道写入是否成功。",
            en: "{store}'s answer is lost: {client} can't tell whether its write went through.")
        }
        EventKind::WriteSkipped { .. } => say!(lang,
            zh: "{client}没能确认自己持有锁，放弃写入。",
            en: "{client} can't confirm that it holds the lock, so it doesn't write."),
        EventKind::StepLost { .. } => say!(lang,
            zh: "{client}已经崩溃，这一步没有执行。",
            en: "{client} has crashed, so this step doesn't run."),
        EventKind::JobStarted { task, until, .. } => {
            let (job, until) = (job(task, cast, lang), time(until));
            say!(lang, zh: "{client}开始执行{job}，预计{until}完成。", en: "{client} starts {job}, due to finish at {until}.")
        }
        EventKind::JobEnded { task, finished, .. } => {
            let job = job(task, cast, lang);
            match finished {
                true => say!(lang, zh: "{client}完成{job}。", en: "{client} finishes {job}."),
                false => say!(lang,
                    zh: "{client}认为自己不再持有锁，中止{job}。",
                    en: "{client} no longer thinks it holds the lock, and aborts {job}."),
            }
        }
        EventKind::JobSkipped { lock, task, .. } => {
            let (lock, job) = (cast.lock(lock), job(task, cast, lang));
            say!(lang, zh: "{client}不确定自己持有{lock}，不执行{job}。", en: "{client} isn't sure that it holds {lock}, so it doesn't start {job}.")
        }
        EventKind::Raised { store, row, token, .. } => {
            let store = target(store, row, cast, lang);
            let noted = match event.is_noted() {
                true => pick!(lang, zh: "水位随之抬高", en: "the watermark rises"),
                false => pick!(lang, zh: "这个存储不记令牌", en: "this store keeps no tokens"),
            };
            say!(lang,
                zh: "{client}把令牌{token}发给{store}，不写数据；{noted}。",
                en: "{client} sends {store} its token {token} without writing; {noted}.")
        }
        EventKind::RaiseRejected { store, row, reason, .. } => {
            let (store, why) = (target(store, row, cast, lang), refusal(None, reason, lang));
            say!(lang,
                zh: "{store}拒绝{client}发来的令牌：{why}。",
                en: "{store} rejects {client}'s token: {why}.")
        }
        EventKind::StoreUnreachable { store, row, .. } => {
            let store = target(store, row, cast, lang);
            say!(lang, zh: "{client}连不上{store}。", en: "{client} can't reach {store}.")
        }
        EventKind::ReadServed { store, row, value, cached, .. } => {
            let store = target(store, row, cast, lang);
            let value = match value {
                Some(value) => {
                    let value = cast.value(value);
                    say!(lang, zh: "“{value}”", en: "“{value}”")
                }
                None => pick!(lang, zh: "没有内容", en: "nothing").to_owned(),
            };
            if cached {
                say!(lang,
                    zh: "{client}没有查{store}，直接返回缓存：{value}。",
                    en: "{client} answers from its cache without asking {store}: {value}.")
            } else {
                say!(lang, zh: "{client}读{store}：{value}。", en: "{client} reads {value} from {store}.")
            }
        }
        EventKind::ReadRejected { store, row, reason, .. } => {
            let (store, why) = (target(store, row, cast, lang), refusal(None, reason, lang));
            say!(lang, zh: "{store}拒绝{client}的读取：{why}。", en: "{store} rejects {client}'s read: {why}.")
        }
        EventKind::Paused { until: Ms::MAX, .. } => say!(lang,
            zh: "{client}暂停了：代码不再执行，时间照走。",
            en: "{client} is paused. It runs no code, but time goes on."),
        EventKind::Paused { until, .. } => {
            let until = time(until);
            say!(lang,
            zh: "{client}暂停到{until}，期间不执行任何代码。",
            en: "{client} is paused until {until}. It runs no code, but time goes on.")
        }
        EventKind::Resumed { .. } => say!(lang,
            zh: "{client}醒来，不知道自己暂停过。",
            en: "{client} resumes, with no idea that it was paused."),
        EventKind::Crashed { until: Ms::MAX, .. } => {
            say!(lang, zh: "{client}崩溃，之后一直没有重启。", en: "{client} crashes, and stays down.")
        }
        EventKind::Crashed { until, .. } if cast.locks.is_empty() => {
            let until = time(until);
            say!(lang,
            zh: "{client}崩溃，{until}重启；内存数据丢失。",
            en: "{client} crashes and restarts at {until}. Its memory is lost.")
        }
        EventKind::Crashed { until, keeps_token: true, .. } => {
            let until = time(until);
            say!(lang,
            zh: "{client}崩溃，{until}重启；内存数据丢失，令牌存在磁盘上，还在。",
            en: "{client} crashes and restarts at {until}. Its memory is lost, but its token is on disk.")
        }
        EventKind::Crashed { until, .. } => {
            let until = time(until);
            say!(lang,
            zh: "{client}崩溃，{until}重启；内存数据丢失，包括令牌。",
            en: "{client} crashes and restarts at {until}. Its memory is lost, including its token.")
        }
        EventKind::Restarted { .. } => {
            say!(lang, zh: "{client}重启。", en: "{client} restarts.")
        }
        EventKind::CutOff { lock, store, .. } => {
            let lock = lock.map(|lock| cast.lock(lock));
            // "Anyone" would hide that there's just one to reach.
            let only_lock =
                (cast.locks.len() == 1 && cast.stores.is_empty()).then(|| cast.lock(LockId(0)));
            match lock.or(store.map(|store| cast.store(store))).or(only_lock) {
                Some(peer) => say!(lang,
                    zh: "网络分区：{client}和{peer}互相连不上。",
                    en: "Partition: {client} and {peer} can't reach each other."),
                None => say!(lang,
                    zh: "网络分区：{client}谁也连不上。",
                    en: "Partition: {client} can't reach anyone."),
            }
        }
        EventKind::NothingToRetry { .. } => say!(lang,
            zh: "{client}没有可以重发的写入。",
            en: "{client} has no write to retry."),
        EventKind::Reconnected { .. } => {
            say!(lang, zh: "分区恢复，{client}重新连上。", en: "The partition heals: {client} can reach everyone again.")
        }
        EventKind::ClockSet { by_ms, .. } => {
            let by = faults::length(by_ms);
            match by_ms < 0 {
                true => {
                    say!(lang, zh: "{client}的时钟被拨慢{by}。", en: "{client}'s clock is set back by {by}.")
                }
                false => {
                    say!(lang, zh: "{client}的时钟被拨快{by}。", en: "{client}'s clock is set forward by {by}.")
                }
            }
        }
        EventKind::LockFault { lock, fault } => {
            faults::of_lock(event, cast.lock(lock), fault, cast, lang)
        }
        EventKind::StoreFault { store, fault } => faults::of_store(store, fault, cast, lang),
    }
}
