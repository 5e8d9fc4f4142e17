//! The sentence for one event of a level.

use crate::islands::level::state::{State, has_tokens, named};
use fencelab::{
    explore::game::Position,
    say,
    sim::{Event, EventKind},
    store::Reason,
    wording,
};
use fencelab_diagram::story::token_text;

pub(super) fn event(state: &State, position: &Position, event: &Event) -> Option<String> {
    let lang = state.data.lang;
    let scene = state.game()?.scene();
    let cast = &named(state, &scene.cast);
    let name = cast.client(event.kind.client()?);
    Some(match event.kind {
        EventKind::Granted { grant, .. } => match grant.token.filter(|_| has_tokens(state)) {
            Some(token) => {
                let token = token_text(token, scene);
                say!(lang, zh: "{name}拿到锁，令牌是{token}。", en: "{name} gets the lock, with token {token}.")
            }
            None => say!(lang, zh: "{name}拿到锁。", en: "{name} gets the lock."),
        },
        EventKind::Denied { .. } => {
            say!(lang, zh: "{name}没拿到锁。", en: "{name} is denied the lock.")
        }
        EventKind::Minted { token, .. } => {
            let token = token_text(token, scene);
            say!(lang, zh: "{name}取到令牌{token}。", en: "{name} fetches token {token}.")
        }
        EventKind::Renewed { .. } => {
            say!(lang, zh: "{name}续期成功。", en: "{name} renews its lease.")
        }
        EventKind::Released { client, holder, .. } if client != holder => {
            let holder = cast.client(holder);
            say!(lang, zh: "{name}删掉了{holder}的锁，{holder}并不知道。", en: "{name} deletes {holder}'s lock, and {holder} doesn't know.")
        }
        EventKind::Released { .. } => {
            say!(lang, zh: "{name}释放锁。", en: "{name} releases the lock.")
        }
        EventKind::ReleaseDenied { .. } => {
            say!(lang, zh: "{name}想释放锁，可是早已不持有。", en: "{name} tries to release a lock that it no longer holds.")
        }
        EventKind::LeaseExpired { .. } if state.has_short_pauses() => {
            say!(lang, zh: "{name}的租约过期了，任务还在继续。", en: "{name}'s lease expires. Nothing stops its job.")
        }
        EventKind::LeaseExpired { .. } => {
            say!(lang, zh: "{name}的所有线程都暂停了，租约过期，{name}并不知道。", en: "All of {name}'s threads are paused, and its lease expires unnoticed.")
        }
        EventKind::JobStarted { .. } if position.is_broken => {
            say!(lang, zh: "{name}把任务又跑了一遍。", en: "{name} starts the job a second time.")
        }
        EventKind::JobStarted { .. } => {
            say!(lang, zh: "{name}开始执行任务。", en: "{name} starts the job.")
        }
        EventKind::JobEnded { .. } => {
            say!(lang, zh: "{name}的任务结束。", en: "{name}'s job ends.")
        }
        EventKind::ReadServed { store, value: Some(value), .. } => {
            let (store, value) = (cast.store(store), cast.value(value));
            say!(lang, zh: "{name}读到{store}是{value}。", en: "{name} reads {store}: {value}.")
        }
        EventKind::ReadServed { token: Some(token), .. } => {
            let token = token_text(token, scene);
            say!(lang, zh: "{name}比较令牌：此刻没有比{token}更大的。", en: "{name} compares tokens: right now, none is higher than {token}.")
        }
        EventKind::Raised { token, .. } => {
            let token = token_text(token, scene);
            say!(lang, zh: "{name}把水位抬高到{token}。", en: "{name} raises the watermark to {token}.")
        }
        EventKind::ReadRejected { reason: Reason::Stale { seen }, .. }
        | EventKind::RaiseRejected { reason: Reason::Stale { seen }, .. } => {
            let seen = token_text(seen, scene);
            say!(lang, zh: "{name}的令牌过时了：水位已经是{seen}。", en: "{name}'s token is stale: the watermark is {seen} already.")
        }
        EventKind::WriteAccepted { request } => {
            let row =
                position.rows.iter().find(|it| (it.0, it.1) == (request.store, request.row))?;
            let (store, value) = (cast.store(request.store), cast.value(row.2.value?));
            say!(lang, zh: "{name}写入成功，{store}现在是{value}。", en: "{name}'s write goes through, and {store} is {value}.")
        }
        EventKind::WriteRejected { reason: Reason::Stale { seen }, .. } => {
            let seen = token_text(seen, scene);
            say!(lang, zh: "{name}的写入影响0行：水位已经是{seen}。", en: "{name}'s write changes 0 rows: the watermark is {seen} already.")
        }
        EventKind::WriteRejected { .. } => {
            say!(lang, zh: "{name}的写入影响0行：条件不成立。", en: "{name}'s write changes 0 rows: its condition fails.")
        }
        EventKind::WriteReplayed { .. } => {
            say!(lang, zh: "{name}的幂等键出现过，这次不再执行。", en: "{name}'s key is known, so the write isn't applied again.")
        }
        EventKind::WriteLost { request } => {
            let store = cast.store(request.store);
            say!(lang, zh: "{name}写{store}的请求丢了，只等到超时。", en: "{name}'s write to {store} gets lost, and it sees a timeout.")
        }
        EventKind::ReplyLost { .. } => {
            say!(lang, zh: "响应丢了，{name}只等到超时。", en: "The reply gets lost, and {name} sees a timeout.")
        }
        EventKind::WriteSent { .. } | EventKind::BeliefEnded { .. } => return None,
        _ => wording::event(event, cast, lang),
    })
}
