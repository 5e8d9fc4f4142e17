//! Parts that several sentences about events have in common.

use crate::{
    ids::{Cast, RowId, StoreId, TaskId},
    lease::{Denied, Grant},
    printable::Printable,
    sim::{Event, Request},
    store::Reason,
    time::Ms,
    token::Token,
    wording::{Lang, pick, say, time},
};

/// The name of the client that an event is about.
pub(in crate::wording) fn client<'a>(event: &Event, cast: &'a Cast) -> Printable<'a> {
    event.kind.client().map_or(Printable("?"), |client| cast.client(client))
}

/// The store, plus the row if it isn't the default row.
pub(in crate::wording) fn target(store: StoreId, row: RowId, cast: &Cast, lang: Lang) -> String {
    let store = cast.store(store);
    if row == RowId(0) {
        return store.to_string();
    }
    let row = cast.row(row);
    say!(lang, zh: "{store}的{row}行", en: "{store}/{row}")
}

/// A job by its name, if it has one.
pub(super) fn job(task: Option<TaskId>, cast: &Cast, lang: Lang) -> String {
    match task.map(|task| cast.task(task)) {
        Some(task) => say!(lang, zh: "任务{task}", en: "job {task}"),
        None => pick!(lang, zh: "任务", en: "its job").to_owned(),
    }
}

fn carrying(token: Option<Token>, lang: Lang) -> String {
    match token {
        Some(token) => say!(lang, zh: "令牌{token}", en: "token {token}"),
        None => pick!(lang, zh: "不带令牌", en: "no token").to_owned(),
    }
}

/// Why the lock service denied something, without a full stop.
pub(in crate::wording) fn denied(reason: Denied, cast: &Cast, lang: Lang) -> String {
    match reason {
        Denied::Held { by } => {
            let by = cast.client(by);
            say!(lang, zh: "{by}持有这把锁", en: "{by} holds it")
        }
        Denied::NotHolder => {
            pick!(lang, zh: "它不持有这把锁", en: "it doesn't hold the lock").to_owned()
        }
        Denied::NoTokenLeft => {
            pick!(lang, zh: "令牌已经用完", en: "there are no tokens left").to_owned()
        }
        Denied::LockDelay { until } => say!(lang,
            zh: "锁延迟还没结束，{until}之前不授予",
            en: "the lock delay lasts until {until}"),
        Denied::Queued { .. } => pick!(lang, zh: "它还在排队", en: "it's in the queue").to_owned(),
        Denied::NoMajority => {
            pick!(lang, zh: "同意的节点没有过半", en: "no majority of the nodes agrees").to_owned()
        }
        Denied::NoLease => {
            pick!(lang, zh: "租约没有长度", en: "the lease has no length").to_owned()
        }
        Denied::Unreachable => {
            pick!(lang, zh: "连不上锁服务", en: "the lock service is unreachable").to_owned()
        }
    }
}

/// Why a store rejected something, without a full stop.
pub(in crate::wording) fn refusal(token: Option<Token>, reason: Reason, lang: Lang) -> String {
    let own = match token {
        Some(token) => say!(lang, zh: "令牌{token}", en: "token {token}"),
        None => pick!(lang, zh: "所带令牌", en: "its token").to_owned(),
    };
    match reason {
        Reason::Stale { seen } => say!(lang,
            zh: "{own}已过时（水位{seen}）",
            en: "{own} is stale (the watermark is {seen})"),
        Reason::Duplicate { seen } => say!(lang,
            zh: "令牌{seen}已经用过，每个令牌只能用一次",
            en: "token {seen} has been used, and each token works once"),
        Reason::Missing => pick!(lang, zh: "没有带令牌", en: "it has no token").to_owned(),
        Reason::NotHolder { holder: Some(holder) } => say!(lang,
            zh: "存储此刻只接受令牌{holder}",
            en: "only token {holder} is accepted now"),
        Reason::NotHolder { holder: None } => say!(lang,
            zh: "没有人持有锁，{own}无效",
            en: "nobody holds the lock, so {own} isn't valid"),
        Reason::OldOperation { last } => say!(lang,
            zh: "这个令牌已经执行到{last}号操作，编号要更大",
            en: "this token already did operation {last}, and the next needs a higher number"),
        Reason::NoKey => {
            pick!(lang, zh: "没有带幂等键", en: "it has no idempotency key").to_owned()
        }
        Reason::KeyReused => {
            pick!(lang, zh: "幂等键在别的行用过", en: "its key was used for another row").to_owned()
        }
        Reason::Changed { version } => say!(lang,
            zh: "这一行读过之后又被改了，现在是第{version}版",
            en: "the row has changed since it was read, and is now at version {version}"),
        Reason::Exists => {
            pick!(lang, zh: "这一行已经存在", en: "the row already exists").to_owned()
        }
        Reason::NoRow => pick!(lang, zh: "没有这一行", en: "there's no such row").to_owned(),
        Reason::Null => pick!(lang,
            zh: "水位是NULL，和NULL比较永远不成立",
            en: "the watermark is NULL, and comparing with NULL is never true")
        .to_owned(),
        Reason::BelowMin { result } => say!(lang,
            zh: "余量不足，会减到{result}",
            en: "not enough is left (it would drop to {result})"),
    }
}

/// A token, or a dash if there is none.
pub(in crate::wording) fn token_text(token: Option<Token>) -> String {
    token.map_or_else(|| "–".to_owned(), |token| token.to_string())
}

/// What a sentence says of a write.
pub(super) struct Parts<'a> {
    pub(super) client: Printable<'a>,
    pub(super) store: String,
    pub(super) value: String,
    pub(super) with: String,
}

impl<'a> Parts<'a> {
    pub(super) fn of(request: &Request, cast: &'a Cast, lang: Lang) -> Self {
        Self {
            client: cast.client(request.client),
            store: target(request.store, request.row, cast, lang),
            value: match request.adds {
                true => format!("{:+}", request.value.number()),
                false => cast.value(request.value),
            },
            with: with(request, cast, lang),
        }
    }
}

pub(super) fn granted(grant: &Grant, lang: Lang) -> String {
    match grant.token {
        Some(token) => say!(lang, zh: "令牌{token}", en: "token {token}"),
        None => pick!(lang, zh: "没有令牌", en: "no token").to_owned(),
    }
}

/// What a write carries: token, operation number, idempotency key. Also says if it's a copy.
fn with(request: &Request, cast: &Cast, lang: Lang) -> String {
    let mut all = vec![carrying(request.token, lang)];
    all.extend(marks(request, cast, lang));
    all.join(pick!(lang, zh: "，", en: ", "))
}

/// The same without the token.
pub(super) fn marks(request: &Request, cast: &Cast, lang: Lang) -> Vec<String> {
    let mut marks = Vec::new();
    if let Some(operation) = request.operation {
        marks.push(say!(lang, zh: "操作编号{operation}", en: "operation {operation}"));
    }
    if let Some(key) = request.key {
        let key = cast.key(key);
        marks.push(say!(lang, zh: "幂等键“{key}”", en: "key “{key}”"));
    }
    if request.copy {
        marks.push(pick!(lang, zh: "重复送达", en: "a duplicate").to_owned());
    }
    marks
}

pub(super) fn later(at: Ms, arrives_at: Ms, lang: Lang) -> String {
    match arrives_at > at {
        true => {
            let arrives_at = time(arrives_at);
            say!(lang, zh: "，{arrives_at}才到", en: "; it arrives at {arrives_at}")
        }
        false => String::new(),
    }
}
