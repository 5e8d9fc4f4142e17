//! All words in a diagram. Where there's a list, the first that fits is written.

use super::{
    attempt::{Attempt, Reply},
    cuts::cuts,
};
use crate::{
    layout::strips::shares_water,
    story::{has_uuids, policy, token_text},
    words::{clock, lock_fault, store_fault},
};
use fencelab::{
    clock::Clock,
    ids::Cast,
    say,
    sim::{Event, EventKind, LeaseSpan, PauseSpan},
    store::{Policy, Reason},
    time::Ms,
    timeline::{
        ast::{LockFault, LockSpec, Timeline},
        spell_time,
    },
    token::{AtEnd, Token, TokenSource},
    verdict::{Impact, Property},
    wording::{self, Lang},
};
use std::cmp::Ordering;

/// Of a token with more digits, only the last four are shown.
const DIGITS_MAX: usize = 6;

pub fn unused_lease(lang: Lang) -> Vec<String> {
    vec![say!(lang, zh: "没用完的租约", en: "unused lease")]
}

pub fn lock_delay(length: &str, lang: Lang) -> Vec<String> {
    vec![
        say!(lang, zh: "锁延迟{length}", en: "lock delay {length}"),
        say!(lang, zh: "锁延迟", en: "lock delay"),
    ]
}

pub fn results_are_open(lang: Lang) -> String {
    say!(lang, zh: "（最后几步的结果没有画出来。）", en: "(The results of the last steps aren't shown.)")
}

/// A token, short enough for a picture. Of a UUID, it has the first digits that sentences show.
pub fn token(token: Token, timeline: &Timeline) -> String {
    let digits = token_text(token, timeline);
    if has_uuids(timeline) && digits.len() > DIGITS_MAX {
        return digits[..4].to_owned();
    }
    if digits.len() > DIGITS_MAX { format!("…{}", &digits[digits.len() - 4..]) } else { digits }
}

pub fn holder(
    lease: &LeaseSpan,
    token: Option<Token>,
    timeline: &Timeline,
    lang: Lang,
) -> Vec<String> {
    let client = timeline.cast.client(lease.client);
    let mut texts = match token.map(|token| self::token(token, timeline)) {
        Some(token) if has_uuids(timeline) => vec![
            say!(lang, zh: "{client}持锁，UUID {token}…", en: "{client} holds it, UUID {token}…"),
            say!(lang, zh: "{client}：UUID {token}", en: "{client}: UUID {token}"),
            say!(lang, zh: "{client}：{token}", en: "{client}: {token}"),
        ],
        Some(token) => vec![
            say!(lang, zh: "{client}持锁，令牌{token}", en: "{client} holds it, token {token}"),
            say!(lang, zh: "{client}：令牌{token}", en: "{client}: token {token}"),
            say!(lang, zh: "{client}：{token}", en: "{client}: {token}"),
            token,
        ],
        None => vec![say!(lang, zh: "{client}持锁", en: "{client} holds it")],
    };
    if lease.until == Ms::FOREVER {
        let (long, short) = (&texts[0], &texts[texts.len().min(3) - 1]);
        let never = say!(lang, zh: "{long}，永不到期", en: "{long}, never expires");
        texts.splice(..0, [never, format!("{short} ∞")]);
    }
    texts.push(client.to_string());
    texts
}

pub fn still_believes(lang: Lang) -> Vec<String> {
    vec![
        say!(lang, zh: "自以为仍持锁", en: "thinks it still holds it"),
        say!(lang, zh: "以为有锁", en: "unaware"),
    ]
}

/// With `loses_lock`, its lease runs out meanwhile.
pub fn pause(pause: &PauseSpan, length: &str, loses_lock: bool, lang: Lang) -> Vec<String> {
    if pause.crashed {
        let short = say!(lang, zh: "崩溃", en: "down");
        if pause.until == Ms::MAX {
            return vec![say!(lang, zh: "崩溃", en: "crashed"), short];
        }
        return vec![say!(lang, zh: "崩溃{length}", en: "down for {length}"), short];
    }
    if pause.until == Ms::MAX {
        return vec![say!(lang, zh: "暂停", en: "paused")];
    }
    let mut texts = Vec::new();
    if loses_lock {
        texts.push(say!(lang, zh: "暂停{length}，不知道锁已到期", en: "paused {length}, unaware that the lock expired"));
        texts.push(say!(lang, zh: "暂停，不知锁已到期", en: "paused {length}, unaware"));
    }
    texts.push(say!(lang, zh: "暂停{length}", en: "paused {length}"));
    texts.push(say!(lang, zh: "暂停", en: "paused"));
    texts
}

pub fn wait(length: &str, lang: Lang) -> Vec<String> {
    vec![
        say!(lang, zh: "这一步耗时{length}", en: "this step takes {length}"),
        say!(lang, zh: "耗时{length}", en: "takes {length}"),
        length.to_owned(),
    ]
}

/// What's wrong with a clock from the start. Nothing for a right one.
pub fn wrong_clock(Clock { offset_ms, rate_percent: rate }: Clock, lang: Lang) -> Vec<String> {
    let pace = match rate.cmp(&100) {
        Ordering::Less => say!(lang, zh: "时钟慢", en: "slow clock"),
        Ordering::Greater => say!(lang, zh: "时钟快", en: "fast clock"),
        Ordering::Equal if offset_ms == 0 => return Vec::new(),
        Ordering::Equal => return vec![clock(offset_ms, lang)],
    };
    vec![say!(lang, zh: "{pace}：走速{rate}%", en: "{pace}: {rate}% speed"), pace]
}

/// The axis may skip a part of a job, so its bar says how long it is.
pub fn job(name: Option<String>, length: Option<String>, cast: &Cast, lang: Lang) -> Vec<String> {
    let name = name.unwrap_or_else(|| say!(lang, zh: "任务", en: "job"));
    let with_length =
        length.map(|length| say!(lang, zh: "{name}，{length}", en: "{name}, {length}"));
    with_length.into_iter().chain([name.clone()]).chain(cuts(&name, &cast.tasks)).collect()
}

/// A letter alone would look like a worker.
pub fn value(value: &str, cast: &Cast) -> Vec<String> {
    let mut texts = Vec::new();
    if value.len() == 1 && value.parse::<u8>().is_err() {
        texts.push(format!("“{value}”"));
    }
    texts.push(value.to_owned());
    texts.extend(cuts(value, &cast.values));
    texts
}

pub fn watermark(level: &str, is_shared: bool, lang: Lang) -> Vec<String> {
    let shared = say!(lang, zh: "各行共用水位{level}", en: "shared watermark {level}");
    let plain = say!(lang, zh: "水位{level}", en: "watermark {level}");
    is_shared.then_some(shared).into_iter().chain([plain]).collect()
}

pub fn water(lang: Lang) -> String {
    say!(lang, zh: "水位", en: "water-\nmark")
}

pub fn no_watermark(lang: Lang) -> Vec<String> {
    vec![say!(lang, zh: "水位没了", en: "watermark gone"), say!(lang, zh: "没了", en: "gone")]
}

/// A store's rule, in the words of its button.
pub fn rule(policy: Policy, needs_formula: bool, lang: Lang) -> Vec<String> {
    let rule = wording::policy(policy, lang);
    let needs = say!(lang, zh: "只收：{rule}", en: "needs {rule}");
    match policy {
        Policy::Greater | Policy::GreaterOrEqual if !needs_formula => vec![
            say!(lang, zh: "拒绝过时令牌", en: "rejects older tokens"),
            say!(lang, zh: "拒绝过时", en: "rejects older"),
        ],
        Policy::Greater | Policy::GreaterOrEqual => {
            let sign = if policy == Policy::Greater { '>' } else { '≥' };
            vec![needs, rule.to_owned(), say!(lang, zh: "{sign} 水位", en: "{sign} watermark")]
        }
        Policy::Any => vec![say!(lang, zh: "不检查令牌", en: "ignores tokens"), rule.to_owned()],
        Policy::KeyOnce | Policy::Operation => vec![rule.to_owned()],
        // The word alone would seem to describe the row.
        Policy::Absent => vec![say!(lang, zh: "只能新建", en: "create only")],
        _ => vec![needs, rule.to_owned()],
    }
}

/// A fence's rule where a higher token needn't be a newer one.
pub fn rule_by_size(timeline: &Timeline, lang: Lang) -> Vec<String> {
    let whole = if has_uuids(timeline) {
        say!(lang, zh: "拒绝更小的UUID", en: "rejects lower UUIDs")
    } else {
        say!(lang, zh: "拒绝更小的令牌", en: "rejects lower tokens")
    };
    vec![whole, say!(lang, zh: "拒绝更小的", en: "rejects lower")]
}

pub fn bypass(lang: Lang) -> Vec<String> {
    vec![say!(lang, zh: "被绕过", en: "bypassed")]
}

pub fn lost(lang: Lang) -> Vec<String> {
    vec![say!(lang, zh: "请求丢了", en: "request lost"), say!(lang, zh: "丢了", en: "lost")]
}

/// A store's answer, unless it's a plain yes.
pub fn answer(event: &Event, sent: Option<Token>, timeline: &Timeline, lang: Lang) -> Vec<String> {
    if let Some(reason) = event.kind.rejected() {
        let why = why_not(reason, sent, timeline, lang);
        let whole = say!(lang, zh: "拒绝：{why}", en: "rejected: {why}");
        return vec![whole, why, say!(lang, zh: "拒绝", en: "rejected")];
    }
    match event.kind {
        EventKind::WriteChecked { .. } => vec![
            say!(lang, zh: "通过，还没写", en: "check passes"),
            say!(lang, zh: "通过", en: "passes"),
        ],
        EventKind::WriteReplayed { .. } => vec![
            say!(lang, zh: "做过了，不再执行", en: "done before: not repeated"),
            say!(lang, zh: "不再执行", en: "not repeated"),
            say!(lang, zh: "跳过", en: "skipped"),
        ],
        _ => Vec::new(),
    }
}

fn why_not(reason: Reason, sent: Option<Token>, timeline: &Timeline, lang: Lang) -> String {
    match (reason, sent) {
        (Reason::Stale { .. }, _) if has_uuids(timeline) => {
            say!(lang, zh: "UUID碰巧更小", en: "UUID sorts lower")
        }
        // The last digits alone may compare the other way.
        (Reason::Stale { seen }, Some(sent)) if token(seen, timeline) == seen.to_string() => {
            format!("{sent} < {seen}")
        }
        (Reason::Stale { .. }, _) => say!(lang, zh: "令牌太小", en: "token too low"),
        (Reason::Duplicate { seen }, _) => {
            let seen = token(seen, timeline);
            say!(lang, zh: "{seen}用过了", en: "{seen} used")
        }
        (Reason::Missing, _) => say!(lang, zh: "没带令牌", en: "no token"),
        (Reason::NotHolder { .. }, _) => say!(lang, zh: "不是持有者", en: "not the holder"),
        (Reason::OldOperation { last }, _) => {
            say!(lang, zh: "#{last}做过了", en: "#{last} is done")
        }
        (Reason::NoKey, _) => say!(lang, zh: "没带幂等键", en: "no key"),
        (Reason::KeyReused, _) => say!(lang, zh: "幂等键用过了", en: "key used"),
        (Reason::Changed { .. }, _) => say!(lang, zh: "读后被改过", en: "changed since"),
        (Reason::Exists, _) => say!(lang, zh: "已存在", en: "exists"),
        (Reason::NoRow, _) => say!(lang, zh: "没有这一行", en: "no such row"),
        (Reason::Null, _) => say!(lang, zh: "水位是NULL", en: "NULL"),
        (Reason::BelowMin { .. }, _) => say!(lang, zh: "不够减", en: "not enough"),
    }
}

/// What is done, and what comes of it.
pub fn attempt(
    event: &Event,
    attempt: Attempt,
    reply: Reply,
    timeline: &Timeline,
    lang: Lang,
) -> Vec<String> {
    let tried = tried(attempt, &timeline.cast, lang);
    let result = match (attempt, reply) {
        // Their bars say the rest.
        (Attempt::Acquire, Reply::Yes) => {
            return new_epoch(event, timeline, lang).unwrap_or_default();
        }
        (Attempt::Job, Reply::Yes) => return Vec::new(),
        (Attempt::Lock(LockFault::NodeClock { node, .. }), _) => {
            say!(lang, zh: "节点{node}{tried}", en: "node {node}: {tried}")
        }
        (Attempt::Lock(LockFault::NodeCrash { length, .. }), _) if length < Ms::MAX => {
            let length = spell_time(length);
            say!(lang, zh: "{tried}{length}", en: "{tried} for {length}")
        }
        (Attempt::Forgotten, _) => say!(lang, zh: "重启后忘了锁", en: "forgets the lease"),
        (Attempt::Write(_) | Attempt::Add(_) | Attempt::Retry, _) => {
            return write(event, attempt, tried, timeline);
        }
        (_, Reply::Open) => say!(lang, zh: "{tried}？", en: "{tried}?"),
        (Attempt::ReleaseOf(holder), _) => {
            let holder = timeline.cast.client(holder);
            return vec![
                say!(lang, zh: "删掉{holder}的锁", en: "deletes {holder}'s lock"),
                say!(lang, zh: "删掉别人的锁", en: "deletes the lock"),
                say!(lang, zh: "误删", en: "unlocks"),
            ];
        }
        (Attempt::Check, Reply::Yes) => {
            let long = say!(lang, zh: "查锁：还在", en: "check: still mine");
            return vec![long, say!(lang, zh: "锁还在", en: "check ok"), tried];
        }
        (Attempt::Check, Reply::No) => say!(lang, zh: "查锁：不是我的", en: "check: not mine"),
        // Without its result, such a step would seem to have worked.
        (Attempt::Acquire, Reply::No) => {
            return vec![
                say!(lang, zh: "没拿到锁", en: "lock denied"),
                say!(lang, zh: "被拒", en: "denied"),
            ];
        }
        (Attempt::Job, Reply::No) => return vec![say!(lang, zh: "不做任务", en: "skips job")],
        (_, Reply::No) => {
            return vec![say!(lang, zh: "{tried}失败", en: "{tried} fails"), format!("{tried} ×")];
        }
        (_, Reply::Nothing) => say!(lang, zh: "没有锁可删", en: "no lock to delete"),
        (_, Reply::Lost) => say!(lang, zh: "{tried}：没有响应", en: "{tried}: no reply"),
        (_, Reply::Token(number)) => {
            let number = token(number, timeline);
            return vec![say!(lang, zh: "取号：{number}", en: "gets token {number}"), number];
        }
        (_, Reply::Value(Some(value))) => {
            let value = timeline.cast.value(value);
            say!(lang, zh: "{tried}：“{value}”", en: "{tried}: “{value}”")
        }
        (_, Reply::Value(None)) => say!(lang, zh: "{tried}：空", en: "{tried}: empty"),
        (_, Reply::Yes | Reply::None) => return vec![tried],
    };
    vec![result, tried]
}

/// Where a counter starts over under a higher epoch. The token alone seems to just go on.
fn new_epoch(event: &Event, timeline: &Timeline, lang: Lang) -> Option<Vec<String>> {
    let EventKind::Granted { lock, grant, .. } = event.kind else { return None };
    let width = timeline.locks.get(lock.index())?.width?;
    let Token(token) = grant.token?;
    let is_first = token > 0 && token.trailing_zeros() >= width.bits;
    (width.at_end == AtEnd::Epoch && is_first).then(|| {
        vec![
            say!(lang, zh: "序号归零，epoch加一", en: "number 0 of a new epoch"),
            say!(lang, zh: "新epoch", en: "new epoch"),
        ]
    })
}

/// A write has its operation number or its key, if the store looks at that.
fn write(event: &Event, attempt: Attempt, tried: String, timeline: &Timeline) -> Vec<String> {
    let mut texts = vec![tried];
    if let Attempt::Write(written) = attempt {
        let value = timeline.cast.value(written);
        // Beside a dot, a word such as `stopped` would seem to say what the client does.
        let is_word = value.chars().all(char::is_alphabetic);
        texts.push(if is_word { format!("“{value}”") } else { value.clone() });
        texts.extend(cuts(&value, &timeline.cast.values));
    }
    let Some(request) = event.kind.request() else { return texts };
    let mark = match policy(timeline, request.store) {
        // Its arrow may end above another row.
        _ if request.row.0 > 0 && shares_water(timeline, request.store) => {
            Some(format!("→ {}", timeline.cast.row(request.row)))
        }
        Policy::Operation => request.operation.map(|number| format!("#{number}")),
        policy if policy.keeps_keys() => {
            request.key.map(|key| format!("[{}]", timeline.cast.key(key)))
        }
        _ => None,
    };
    let marked = texts.iter().filter_map(|text| Some(format!("{text} {}", mark.as_ref()?)));
    marked.take(2).chain(texts.iter().cloned()).collect()
}

/// The texts of a write that only its store tells from another. So the value is dropped before the store's name is.
pub fn with_store(texts: &[String], store: &str) -> Vec<String> {
    let without_verb = texts.get(1).or(texts.first());
    let named = without_verb.map(|text| format!("{text} → {store}"));
    named.into_iter().chain([format!("→ {store}")]).chain(texts.iter().cloned()).collect()
}

fn tried(attempt: Attempt, cast: &Cast, lang: Lang) -> String {
    match attempt {
        Attempt::Write(value) => {
            let value = cast.value(value);
            say!(lang, zh: "写“{value}”", en: "write “{value}”")
        }
        Attempt::Add(number) => format!("{number:+}"),
        Attempt::Acquire => say!(lang, zh: "申请锁", en: "acquire"),
        Attempt::Wait => say!(lang, zh: "排队", en: "queues"),
        Attempt::Turn => say!(lang, zh: "被告知轮到了", en: "told: your turn"),
        Attempt::Mint => say!(lang, zh: "取号", en: "get token"),
        Attempt::Renew => say!(lang, zh: "续期", en: "renew"),
        Attempt::Release | Attempt::ReleaseOf(_) => say!(lang, zh: "释放", en: "release"),
        Attempt::Check => say!(lang, zh: "查锁", en: "check"),
        Attempt::Raise => say!(lang, zh: "抬高水位", en: "raise"),
        Attempt::Read => say!(lang, zh: "读", en: "read"),
        Attempt::ReadCache => say!(lang, zh: "读缓存", en: "read cache"),
        Attempt::Retry => say!(lang, zh: "重试", en: "retry"),
        Attempt::Copy => say!(lang, zh: "重复送达", en: "duplicate"),
        Attempt::Skip => say!(lang, zh: "没有写", en: "no write"),
        Attempt::HeldBack => say!(lang, zh: "发不出去", en: "can't send"),
        Attempt::Job => say!(lang, zh: "开始任务", en: "start job"),
        Attempt::CutOff => say!(lang, zh: "断网", en: "cut off"),
        Attempt::Expiry => say!(lang, zh: "到期", en: "expires"),
        Attempt::Forgotten => say!(lang, zh: "忘了锁", en: "forgets"),
        Attempt::NoReply => say!(lang, zh: "响应丢了", en: "reply lost"),
        Attempt::RequestLost => say!(lang, zh: "请求丢了", en: "request lost"),
        Attempt::Heal => say!(lang, zh: "网络恢复", en: "reconnect"),
        Attempt::Clock(by_ms) => clock(by_ms, lang),
        Attempt::Lock(fault) => lock_fault(fault, lang),
        Attempt::Store(fault) => store_fault(fault, lang),
    }
}

/// What a violation means, and how bad it is. `who` has lost a write, or has written without the lock.
pub fn harm(property: Property, who: Option<String>, lang: Lang) -> Option<(Vec<String>, Impact)> {
    let (words, impact) = match property {
        Property::AcknowledgedWriteLost => {
            let short = say!(lang, zh: "写入丢了", en: "write lost");
            let long = who.map(|who| say!(lang, zh: "{who}写的丢了", en: "{who}'s write is lost"));
            return Some((long.into_iter().chain([short]).collect(), Impact::Harm));
        }
        Property::EffectDoubled => {
            (say!(lang, zh: "执行了两次", en: "applied twice"), Impact::Harm)
        }
        Property::Oversold => (say!(lang, zh: "减成了负数", en: "below zero"), Impact::Harm),
        Property::PartialEffect => {
            let long = say!(lang, zh: "任务只做了一半", en: "task half done");
            return Some((vec![long, say!(lang, zh: "做了一半", en: "partial")], Impact::Harm));
        }
        Property::JobRanTwice => {
            (say!(lang, zh: "任务重复执行", en: "job runs twice"), Impact::Harm)
        }
        Property::StaleReadServed => (say!(lang, zh: "读到旧值", en: "stale value"), Impact::Harm),
        Property::RightfulHolderRefused => {
            (say!(lang, zh: "有锁却写不进去", en: "the holder can't write"), Impact::Harm)
        }
        Property::TokensRegressed => {
            (say!(lang, zh: "旧令牌写进去了", en: "old token gets in"), Impact::Risk)
        }
        Property::NonHolderWriteAccepted => {
            let long = say!(lang, zh: "没有锁也写进去了", en: "written without the lock");
            let named = who.map(|who| say!(lang, zh: "{who}没有锁", en: "{who} had no lock"));
            let short = say!(lang, zh: "没有锁", en: "had no lock");
            return Some(([long].into_iter().chain(named).chain([short]).collect(), Impact::Risk));
        }
        Property::GrantOrderBroken => {
            (say!(lang, zh: "令牌乱序", en: "tokens out of order"), Impact::Risk)
        }
        Property::TwoBelieveTheyHold => return None,
    };
    Some((vec![words], impact))
}

pub fn same_token(lang: Lang) -> Vec<String> {
    vec![say!(lang, zh: "令牌重复", en: "same token twice")]
}

pub fn overlap(lang: Lang) -> Vec<String> {
    vec![say!(lang, zh: "同时在执行", en: "both at work")]
}

pub fn applied_again(lang: Lang) -> Vec<String> {
    vec![say!(lang, zh: "又执行一次", en: "applied again")]
}

/// What in a lock's settings lets it hand out a token that isn't higher.
pub fn why_not_higher(lock: &LockSpec, lang: Lang) -> Option<String> {
    Some(if lock.regrants_same_token {
        say!(lang, zh: "再次加锁，沿用旧令牌", en: "same holder, same token")
    } else if lock.width.is_some_and(|width| width.at_end == AtEnd::Wrap) {
        say!(lang, zh: "计数器溢出，从0再数", en: "the counter overflows")
    } else if lock.tokens.value == TokenSource::ClientTime {
        say!(lang, zh: "令牌取自时钟，变小了", en: "token from a clock that's behind")
    } else {
        return None;
    })
}

pub fn goal_missed(lang: Lang) -> Vec<String> {
    vec![say!(lang, zh: "这里出错了", en: "goes wrong here"), say!(lang, zh: "出错", en: "wrong")]
}
