//! What a picture and its controls are called, mostly for screen readers.

use fencelab::{edit::drag::HandleKind, ids::Cast, pick, sim::Place, wording::Lang};

/// The separator between a name and a statement about it.
#[must_use]
pub fn colon(lang: Lang) -> &'static str {
    pick!(lang, zh: "：", en: ": ")
}

/// The name of a number with a drag handle.
#[must_use]
pub fn handle_name(kind: HandleKind, place: Place, line: u32, cast: &Cast, lang: Lang) -> String {
    let line = line + 1;
    let who = match place {
        Place::Client(client) => cast.client(client),
        Place::Store(store) => cast.store(store),
        Place::Lock(lock) => cast.lock(lock),
    };
    match (kind, lang) {
        (HandleKind::PauseEnd, Lang::Zh) if matches!(place, Place::Lock(_)) => {
            format!("第{line}行{who}的节点停机时长")
        }
        (HandleKind::PauseEnd, Lang::En) if matches!(place, Place::Lock(_)) => {
            format!("How long {who}'s node is down (line {line})")
        }
        (HandleKind::PauseEnd, Lang::Zh) => format!("{who}的暂停时长"),
        (HandleKind::PauseEnd, Lang::En) => format!("Length of {who}'s pause"),
        (HandleKind::JobEnd, Lang::Zh) => format!("{who}的任务时长"),
        (HandleKind::JobEnd, Lang::En) => format!("Length of {who}'s job"),
        (HandleKind::LeaseEnd, Lang::Zh) => "租约（过期时间）".to_owned(),
        (HandleKind::LeaseEnd, Lang::En) => "Length of a lease".to_owned(),
        (HandleKind::Start, Lang::Zh) => format!("第{line}行{who}的开始时刻"),
        (HandleKind::Start, Lang::En) => format!("When {who} starts (line {line})"),
        (HandleKind::Gap, Lang::Zh) => format!("{who}从得到响应到写入的间隔"),
        (HandleKind::Gap, Lang::En) => format!("Time between {who}'s answer and its write"),
        (HandleKind::Delay, Lang::Zh) => format!("第{line}行的请求在路上的时长"),
        (HandleKind::Delay, Lang::En) => format!("How long the request travels (line {line})"),
        (HandleKind::Copy, Lang::Zh) => format!("第{line}行的副本晚到的时长"),
        (HandleKind::Copy, Lang::En) => format!("How much later the copy arrives (line {line})"),
        (HandleKind::ReplyDelay, Lang::Zh) => format!("第{line}行的响应在路上的时长"),
        (HandleKind::ReplyDelay, Lang::En) => format!("How long the answer travels (line {line})"),
        (HandleKind::LockDelay, Lang::Zh) => format!("到期后{who}暂不授予的时长"),
        (HandleKind::LockDelay, Lang::En) => {
            format!("How long nobody gets {who} after a lease expires")
        }
        (HandleKind::StoreGap, Lang::Zh) => format!("{who}从检查到写入的间隔"),
        (HandleKind::StoreGap, Lang::En) => format!("Time between {who}'s check and its write"),
        (HandleKind::Forward, Lang::Zh) => format!("转发到{who}的时长"),
        (HandleKind::Forward, Lang::En) => format!("How long it takes to reach {who}"),
    }
}
