//! The words beside and below a slider's track.

use crate::{
    controls::Band,
    words::{clock, lock_fault, store_fault},
};
use fencelab::{
    edit::drag::{Handle, HandleKind},
    pick, say,
    timeline::ast::{Action, AskKind, ClientFault, LockFault, Statement, Timeline},
    verdict::{Impact, Outcome},
    wording::{self, Lang},
};

/// An outcome on the track. Colour mustn't be the only sign of a narrow band.
pub fn outcome(band: Band, lang: Lang) -> Vec<String> {
    let outcome = band.outcome;
    let shorter = match outcome.impact() {
        _ if matches!(outcome, Outcome::LetIn { .. }) => Some(say!(lang, zh: "迟到", en: "late")),
        Impact::Risk => Some(say!(lang, zh: "危险", en: "risky")),
        Impact::Harm => Some(say!(lang, zh: "出错", en: "harm")),
        _ => None,
    };
    let words = match outcome {
        // In a story without writes, "no writes" would seem to be caused by the drag.
        Outcome::NoWrites => wording::outcome_in_short(Outcome::InOrder, lang),
        Outcome::LetIn { .. } if lang == Lang::Zh => "没锁也写入",
        Outcome::JobTwice { at_once: true, .. } => pick!(lang, zh: "同时执行", en: "jobs overlap"),
        _ => wording::outcome_in_short(outcome, lang),
    };
    [words.to_owned()].into_iter().chain(shorter).collect()
}

/// The only outcome on a track, with the longest text first.
pub fn constant_outcome(only: Band, lang: Lang) -> Vec<String> {
    let words = outcome(only, lang).into_iter();
    let named = words.map(|word| say!(lang, zh: "结果不变：{word}", en: "stays the same: {word}"));
    named.chain([say!(lang, zh: "结果不变", en: "stays the same")]).collect()
}

/// The name of a handle that changes a setting of a lock or a store. A setting holds for every lease or write, and not
/// for one moment, so its thumb says its length.
pub fn setting(kind: HandleKind, lang: Lang) -> Option<&'static str> {
    match kind {
        HandleKind::LeaseEnd => Some(pick!(lang, zh: "租约\n时长", en: "lease length")),
        HandleKind::LockDelay => Some(pick!(lang, zh: "锁延迟\n时长", en: "lock delay")),
        HandleKind::StoreGap => {
            Some(pick!(lang, zh: "检查后\n多久写入", en: "gap after the check"))
        }
        HandleKind::Forward => Some(pick!(lang, zh: "转发\n耗时", en: "time to pass it on")),
        _ => None,
    }
}

/// What happens at the position of a handle: the name of its track.
pub fn what_moves(handle: &Handle, timeline: &Timeline, lang: Lang) -> String {
    if let Some(name) = setting(handle.kind, lang) {
        return name.to_owned();
    }

    let line = timeline.lines.iter().find(|line| line.number == handle.line);
    let at = |fault: String| say!(lang, zh: "假如这时\n{fault}", en: "{fault} at");
    let (client, does) = match (handle.kind, line.map(|line| &line.statement)) {
        (
            HandleKind::PauseEnd,
            Some(Statement::LockFault(_, LockFault::NodeCrash { node, .. }, _)),
        ) => {
            return say!(lang, zh: "节点{node}\n这时重启", en: "node {node}\nis back");
        }
        (HandleKind::Start, Some(Statement::LockFault(_, fault, _))) => {
            return at(lock_fault(*fault, lang));
        }
        (HandleKind::Start, Some(Statement::StoreFault(_, fault))) => {
            return at(store_fault(*fault, lang));
        }
        (HandleKind::PauseEnd, Some(Statement::Do(client, _))) => {
            (client, pick!(lang, zh: "醒来", en: "is back"))
        }
        (HandleKind::PauseEnd, Some(Statement::ClientFault(client, _))) => {
            (client, pick!(lang, zh: "重启", en: "is back"))
        }
        (HandleKind::JobEnd, Some(Statement::Do(client, _))) => {
            (client, pick!(lang, zh: "做完", en: "is done"))
        }
        (HandleKind::Gap, Some(Statement::Do(client, _))) => {
            (client, pick!(lang, zh: "写入", en: "writes"))
        }
        (HandleKind::Start, Some(Statement::Do(client, action))) => (client, verb(action, lang)),
        (HandleKind::Start, Some(Statement::ClientFault(client, fault))) => match fault {
            ClientFault::Crash { .. } => (client, pick!(lang, zh: "崩溃", en: "crashes")),
            ClientFault::Partition { .. } => (client, pick!(lang, zh: "断网", en: "is cut off")),
            ClientFault::Heal => (client, pick!(lang, zh: "连上", en: "is back")),
            ClientFault::Clock { by_ms } => return at(clock(*by_ms, lang)),
        },
        (HandleKind::ReplyDelay, _) => {
            return say!(lang, zh: "假如回复\n这时送到", en: "if the reply arrives");
        }
        (HandleKind::Copy, _) => {
            return say!(lang, zh: "假如副本\n这时送到", en: "if the copy arrives");
        }
        (_, Some(Statement::Do(_, Action::Ask(_)))) => {
            return say!(lang, zh: "假如请求\n这时送到", en: "if the request arrives");
        }
        // Each other handle is at the end of a write.
        _ => return say!(lang, zh: "假如写入\n这时送到", en: "if the write arrives"),
    };
    // The `1` of `Client 1` mustn't get a line of its own.
    let who = timeline.cast.client(*client).to_string();
    let who = match who.rsplit_once(' ') {
        Some((start, end)) if end.len() < 3 => format!("{start}\u{a0}{end}"),
        _ => who,
    };
    say!(lang, zh: "假如{who}\n这时{does}", en: "if {who}\n{does}")
}

/// What a client does.
fn verb(action: &Action, lang: Lang) -> &'static str {
    match action {
        Action::Write(_) => pick!(lang, zh: "写入", en: "writes"),
        Action::Read { .. } => pick!(lang, zh: "读取", en: "reads"),
        Action::Raise { .. } => pick!(lang, zh: "抬高", en: "raises"),
        Action::Pause(_) => pick!(lang, zh: "暂停", en: "pauses"),
        Action::Retry(_) => pick!(lang, zh: "重试", en: "retries"),
        Action::Mint(_) => pick!(lang, zh: "取号", en: "mints"),
        Action::Work(_) => pick!(lang, zh: "开工", en: "starts"),
        Action::CheckThenWrite(_) => pick!(lang, zh: "查锁", en: "checks"),
        Action::RenewThenWrite(_) => pick!(lang, zh: "续期", en: "renews"),
        Action::Ask(ask) => match ask.kind {
            AskKind::Acquire => pick!(lang, zh: "加锁", en: "asks"),
            AskKind::Renew => pick!(lang, zh: "续期", en: "renews"),
            AskKind::Release | AskKind::ReleaseUnchecked => pick!(lang, zh: "释放", en: "unlocks"),
        },
    }
}
