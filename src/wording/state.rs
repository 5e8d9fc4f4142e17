//! Names store policies and lanes.

use super::{Lang, pick, say};
use crate::{ids::Cast, sim::Place, store::Policy, time::Ms};

/// What a store checks, in a few words.
#[must_use]
pub fn policy(policy: Policy, lang: Lang) -> &'static str {
    match policy {
        Policy::Any => pick!(lang, zh: "不检查", en: "no check"),
        Policy::Greater => pick!(lang, zh: "令牌 > 水位", en: "token > watermark"),
        Policy::GreaterOrEqual => pick!(lang, zh: "令牌 ≥ 水位", en: "token ≥ watermark"),
        Policy::Operation => {
            pick!(lang, zh: "先比令牌，再比操作编号", en: "token, then operation number")
        }
        Policy::Keyed => {
            pick!(lang, zh: "令牌 ≥ 水位，幂等键去重", en: "token ≥ watermark, skip repeated keys")
        }
        Policy::KeyOnce => pick!(lang, zh: "只用幂等键去重", en: "skip repeated keys"),
        Policy::Holder => pick!(lang, zh: "令牌 = 最后发来的", en: "token = last announced"),
        Policy::Version => pick!(lang, zh: "版本 = 读到的版本", en: "version = read"),
        Policy::Content => pick!(lang, zh: "内容 = 读到的内容", en: "content = read"),
        Policy::Absent => pick!(lang, zh: "还不存在", en: "absent"),
    }
}

/// The name of a lane.
#[must_use]
pub fn place(place: Place, cast: &Cast, lang: Lang) -> String {
    match place {
        Place::Lock(lock) => {
            let lock = cast.lock(lock);
            say!(lang, zh: "锁{lock}", en: "lock {lock}")
        }
        Place::Client(client) => {
            let client = cast.client(client);
            say!(lang, zh: "客户端{client}", en: "client {client}")
        }
        Place::Store(store) => {
            let store = cast.store(store);
            // “存储S” reads as a name, and “存储ledger” as “to store ledger”.
            if store.raw().chars().count() > 1 {
                return say!(lang, zh: "{store}（存储）", en: "store {store}");
            }
            say!(lang, zh: "存储{store}", en: "store {store}")
        }
    }
}

/// A time, as a phrase.
#[must_use]
pub(super) fn at(at: Ms, lang: Lang) -> String {
    say!(lang, zh: "{at}", en: "at {at}")
}
