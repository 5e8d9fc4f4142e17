//! Describes events to readers who haven't met tokens yet.

use super::{
    client, event,
    parts::{Parts, later, marks},
};
use crate::{
    ids::Cast,
    sim::{Event, EventKind, Request},
    time::Ms,
    wording::{Lang, pick, say},
};

/// Like [`event`], for a timeline in which nothing looks at tokens: grants and writes don't mention theirs.
#[must_use]
pub fn event_without_tokens(happened: &Event, cast: &Cast, lang: Lang) -> String {
    let client = client(happened, cast);
    match happened.kind {
        EventKind::Granted { lock, grant, .. } => {
            let lock = super::lock_as_object(lock, cast, lang);
            match grant.expires_at {
                Ms::FOREVER => say!(lang,
                    zh: "{client}拿到{lock}，永不到期。",
                    en: "{client} gets {lock}. The lease never expires."),
                until => {
                    let until = super::time(until);
                    say!(lang,
                    zh: "{client}拿到{lock}，租约在{until}到期。",
                    en: "{client} gets {lock}. The lease expires at {until}.")
                }
            }
        }
        EventKind::Renewed { lock, grant, .. } => {
            let lock = cast.lock(lock);
            match grant.expires_at {
                Ms::FOREVER => {
                    say!(lang, zh: "{client}续期{lock}。", en: "{client} renews {lock}.")
                }
                until => {
                    let until = super::time(until);
                    say!(lang,
                    zh: "{client}把{lock}续期到{until}。",
                    en: "{client} renews {lock} until {until}.")
                }
            }
        }
        EventKind::LeaseExpired { lock, .. } => {
            let lock = cast.lock(lock);
            say!(lang,
                zh: "{client}持有的{lock}过期了，没有人通知{client}。",
                en: "{client}'s lease on {lock} expires. Nobody tells {client}.")
        }
        EventKind::WriteSent { request, arrives_at } => {
            let Parts { client, store, value, .. } = Parts::of(&request, cast, lang);
            let aside = aside(&request, cast, lang);
            let later = later(happened.at, arrives_at, lang);
            say!(lang,
                zh: "{client}向{store}发出“{value}”{aside}{later}。",
                en: "{client} sends “{value}” to {store}{aside}{later}.")
        }
        EventKind::WriteAccepted { request } => {
            let Parts { client, store, value, .. } = Parts::of(&request, cast, lang);
            let aside = aside(&request, cast, lang);
            say!(lang,
                zh: "{store}接受{client}写入的“{value}”{aside}。",
                en: "{store} accepts “{value}” from {client}{aside}.")
        }
        EventKind::Crashed { until, keeps_token: false, .. } if until < Ms::MAX => {
            let until = super::time(until);
            say!(lang,
            zh: "{client}崩溃，{until}重启；内存数据丢失。",
            en: "{client} crashes and restarts at {until}. Its memory is lost.")
        }
        _ => event(happened, cast, lang),
    }
}

/// What a write carries besides its token, in brackets. Empty if that's nothing.
fn aside(request: &Request, cast: &Cast, lang: Lang) -> String {
    let marks = marks(request, cast, lang).join(pick!(lang, zh: "，", en: ", "));
    if marks.is_empty() {
        return marks;
    }
    say!(lang, zh: "（{marks}）", en: " ({marks})")
}
