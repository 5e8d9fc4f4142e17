//! The sentence for a lock that was stuck, and recovered.

use super::{Lang, pick, say};
use crate::{
    ids::Cast,
    time::Ms,
    verdict::{Outage, OutageCause},
};

/// Who waited, for how long, and why.
pub(super) fn outage(outage: &Outage, cast: &Cast, lang: Lang) -> String {
    let lock = cast.lock(outage.lock);
    let stuck = spoken(outage.length, lang);
    let why = cause(outage, cast, lang);
    let Some((client, wait)) = outage.wait else {
        return say!(lang, zh: "{why}，{lock}卡了{stuck}才恢复。", en: "{lock} was stuck for {stuck}: {why}.");
    };

    let client = cast.client(client);
    let waited = spoken(wait, lang);
    // Two lengths that are nearly the same would only distract.
    if waited == stuck || wait.0.abs_diff(outage.length.0) <= outage.length.0 / 10 {
        say!(lang, zh: "{why}，{client}等了{waited}才拿到{lock}。", en: "{client} waited {waited} for {lock}: {why}.")
    } else {
        say!(lang,
            zh: "{why}，{lock}卡了{stuck}，{client}等了{waited}。",
            en: "{lock} was stuck for {stuck}, and {client} waited {waited}: {why}.")
    }
}

fn cause(outage: &Outage, cast: &Cast, lang: Lang) -> String {
    let holder = cast.client(outage.holder);
    match outage.cause {
        OutageCause::Crashed => {
            say!(lang, zh: "{holder}持锁时崩溃了", en: "{holder} crashed while holding the lock")
        }
        OutageCause::Paused => {
            say!(lang, zh: "{holder}持锁时暂停了", en: "{holder} was paused while holding the lock")
        }
        OutageCause::CutOff => {
            say!(lang, zh: "{holder}持锁时断网了", en: "{holder} was cut off while holding the lock")
        }
        OutageCause::ReleaseFailed => {
            say!(lang, zh: "{holder}的锁没能释放", en: "{holder}'s release didn't get through")
        }
        OutageCause::NotReleased => {
            say!(lang, zh: "{holder}迟迟没有释放锁", en: "{holder} hadn't released the lock")
        }
        OutageCause::LockDelay => {
            say!(lang, zh: "{holder}的锁过期后还有lock-delay", en: "a lock delay followed {holder}'s lease")
        }
    }
}

/// A length as people say it: 7h59m56s is "about 8 hours".
fn spoken(length: Ms, lang: Lang) -> String {
    let precision = match length.0 {
        0..110_000 => 1_000,
        110_000..7_200_000 => 60_000,
        _ => 600_000,
    };
    let rounded = (length.0 + precision / 2) / precision * precision;

    let seconds = rounded / 1_000;
    let hours = counted(seconds / 3_600, pick!(lang, zh: "小时", en: "hour"), lang);
    let minutes = counted(seconds / 60 % 60, pick!(lang, zh: "分钟", en: "minute"), lang);
    let words = match seconds {
        0..120 => counted(seconds, pick!(lang, zh: "秒", en: "second"), lang),
        120..3_600 => minutes,
        _ if seconds.is_multiple_of(3_600) => hours,
        _ => say!(lang, zh: "{hours}{minutes}", en: "{hours} {minutes}"),
    };
    if rounded == length.0 { words } else { say!(lang, zh: "约{words}", en: "about {words}") }
}

fn counted(count: u32, unit: &str, lang: Lang) -> String {
    let plural = if count == 1 { "" } else { "s" };
    say!(lang, zh: "{count}{unit}", en: "{count} {unit}{plural}")
}
