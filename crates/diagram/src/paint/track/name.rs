//! The name beside a slider's track, which says what the slider sets. The thumb completes it: "A wakes up at", "19 s".

use crate::{
    layout::{TEXT, text_width, wrap::wrap},
    words::{clock, lock_fault, store_fault},
};
use fencelab::{
    edit::drag::{Handle, HandleKind},
    pick, say,
    timeline::ast::{Action, AskKind, ClientFault, LockFault, Statement, Timeline},
    wording::Lang,
};

/// This many lines fit between the axis and the bottom of the picture.
const LINES_MAX: usize = 4;

/// `text_width` allows for bold letters. A track's name isn't bold, so a line of English may measure this much more
/// than its column.
const ENGLISH_SLACK: f64 = 5.0;

/// The name of a handle that changes a setting of a lock or a store. A setting holds for every lease or write, and not
/// for one moment, so its thumb says its length.
pub fn setting(kind: HandleKind, lang: Lang) -> Option<&'static str> {
    match kind {
        HandleKind::LeaseEnd => Some(pick!(lang, zh: "租约\n时长", en: "lease length")),
        HandleKind::LockDelay => Some(pick!(lang, zh: "锁延迟\n时长", en: "lock delay")),
        HandleKind::StoreGap => Some(pick!(lang, zh: "检查后\n多久写入", en: "delay after check")),
        HandleKind::Forward => Some(pick!(lang, zh: "网关转发\n耗时", en: "gateway delay")),
        _ => None,
    }
}

/// The name of a handle's track, in lines that fit a column of this width.
pub fn lines(handle: &Handle, timeline: &Timeline, column: f64, lang: Lang) -> Vec<String> {
    let width = if lang == Lang::En { column + ENGLISH_SLACK } else { column };
    if let Some(name) = setting(handle.kind, lang) {
        return wrap(name, width, LINES_MAX);
    }

    let (subject, happens) = event(handle, timeline, lang);
    let predicate = say!(lang, zh: "{happens}\n的时刻", en: "{happens} at");
    let Some(subject) = subject else { return wrap(&predicate, width, LINES_MAX) };

    let sentence = say!(lang, zh: "{subject}{predicate}", en: "{subject} {predicate}");
    let verb = happens.split_whitespace().next().unwrap_or_default();
    let beginning = say!(lang, zh: "{subject}{verb}", en: "{subject} {verb}");
    if text_width(&beginning, TEXT) <= width {
        return wrap(&sentence, width, LINES_MAX);
    }

    // A long name gets the lines that are left. Its lane repeats the name, but nothing repeats the verb.
    let predicate = wrap(&predicate, width, LINES_MAX - 1);
    let mut lines = wrap(&subject, width, LINES_MAX - predicate.len());
    lines.extend(predicate);
    lines
}

/// Who acts at the position of a handle, if that has a name, and what happens.
fn event(handle: &Handle, timeline: &Timeline, lang: Lang) -> (Option<String>, String) {
    let line = timeline.lines.iter().find(|line| line.number == handle.line);
    let restarts = pick!(lang, zh: "重启", en: "restarts");
    let crashes = pick!(lang, zh: "崩溃", en: "crashes");
    let (client, does) = match (handle.kind, line.map(|line| &line.statement)) {
        (
            HandleKind::PauseEnd | HandleKind::Start,
            Some(Statement::LockFault(_, LockFault::NodeCrash { node, .. }, _)),
        ) => {
            let does = if handle.kind == HandleKind::Start { crashes } else { restarts };
            return (Some(say!(lang, zh: "节点{node}", en: "node {node}")), does.to_owned());
        }
        // "reconnect", as the picture calls it, is wider than the column.
        (HandleKind::Start, Some(Statement::LockFault(_, LockFault::Heal, _))) => {
            return (None, say!(lang, zh: "网络恢复", en: "split ends"));
        }
        (HandleKind::Start, Some(Statement::LockFault(_, fault, _))) => {
            return (None, lock_fault(*fault, lang));
        }
        (HandleKind::Start, Some(Statement::StoreFault(_, fault))) => {
            return (None, store_fault(*fault, lang));
        }
        (HandleKind::PauseEnd, Some(Statement::Do(client, _))) => {
            (client, pick!(lang, zh: "醒来", en: "wakes\nup"))
        }
        (HandleKind::PauseEnd, Some(Statement::ClientFault(client, _))) => (client, restarts),
        (HandleKind::JobEnd, Some(Statement::Do(client, _))) => {
            (client, pick!(lang, zh: "做完任务", en: "ends its job"))
        }
        (HandleKind::Gap, Some(Statement::Do(client, _))) => {
            (client, pick!(lang, zh: "写入", en: "writes"))
        }
        (HandleKind::Start, Some(Statement::Do(client, action))) => (client, verb(action, lang)),
        (HandleKind::Start, Some(Statement::ClientFault(client, fault))) => match fault {
            ClientFault::Crash { .. } => (client, crashes),
            ClientFault::Partition { .. } => (client, pick!(lang, zh: "断网", en: "is cut off")),
            ClientFault::Heal => (client, pick!(lang, zh: "恢复联网", en: "is online again")),
            ClientFault::Clock { by_ms } => return (None, clock(*by_ms, lang)),
        },
        (HandleKind::ReplyDelay, _) => {
            return (None, say!(lang, zh: "回复送达", en: "reply arrives"));
        }
        (HandleKind::Copy, _) => {
            return (None, say!(lang, zh: "重复请求\n送达", en: "copy arrives"));
        }
        (_, Some(Statement::Do(_, Action::Ask(_)))) => {
            return (None, say!(lang, zh: "请求送达", en: "request arrives"));
        }
        // Each other handle is at the end of a write.
        _ => return (None, say!(lang, zh: "写入送达", en: "write arrives")),
    };

    // The `1` of `Client 1` mustn't get a line of its own.
    let who = timeline.cast.client(*client).to_string();
    let who = match who.rsplit_once(' ') {
        Some((start, end)) if end.len() < 3 => format!("{start}\u{a0}{end}"),
        _ => who,
    };
    (Some(who), does.to_owned())
}

/// What a client does.
fn verb(action: &Action, lang: Lang) -> &'static str {
    let renews = pick!(lang, zh: "续期", en: "renews the lock");
    match action {
        Action::Write(_) => pick!(lang, zh: "写入", en: "writes"),
        Action::Read { .. } => pick!(lang, zh: "读取", en: "reads"),
        Action::Raise { .. } => pick!(lang, zh: "抬高水位", en: "raises the fence"),
        Action::Pause(_) => pick!(lang, zh: "暂停", en: "is paused"),
        Action::Retry(_) => pick!(lang, zh: "重试", en: "retries"),
        Action::Mint(_) => pick!(lang, zh: "取号", en: "draws a token"),
        Action::Work(_) => pick!(lang, zh: "开始任务", en: "starts its job"),
        Action::Check(_) | Action::CheckThenWrite(_) => {
            pick!(lang, zh: "检查锁", en: "checks the lock")
        }
        Action::RenewThenWrite(_) => renews,
        Action::Ask(ask) => match ask.kind {
            AskKind::Acquire => pick!(lang, zh: "申请锁", en: "asks for the lock"),
            AskKind::Renew => renews,
            AskKind::Release | AskKind::ReleaseUnchecked => {
                pick!(lang, zh: "释放锁", en: "unlocks")
            }
        },
    }
}
