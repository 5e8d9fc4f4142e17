//! Finds the language's word for what people write in their own: `gets the lock`, `write replicas=5`, `-> ok`.

use super::{
    fix::Repair,
    typed::{TypedLine, TypedWord, after_colon, end_of, in_quotes, span_of},
};
use crate::timeline::{
    grammar::{ACTIONS, Diagnostic, Parsed, Problem, WRITE_OPTIONS},
    words::{Edit, PieceKind, find_keyword, is_claim},
};

/// Words around a verb that say nothing about the run.
pub(super) const FILLERS: [&str; 16] = [
    "the", "a", "its", "tries", "to", "then", "again", "now", "finally", "also", "still", "is",
    "up", "back", "off", "long",
];

/// Each action, with other verbs for it.
const VERBS: [(&str, &[&str]); 11] = [
    ("acquire", &["acquired", "加锁", "获取锁", "申请锁", "拿到锁", "抢锁"]),
    ("release", &["released", "unlock", "释放", "释放锁", "解锁"]),
    ("renew", &["renewed", "heartbeat", "refresh", "keepalive", "续期"]),
    (
        "pause",
        &[
            "paused",
            "freeze",
            "frozen",
            "hang",
            "stall",
            "suspend",
            "suspended",
            "sleep",
            "gc",
            "暂停",
            "卡住",
            "停顿",
        ],
    ),
    ("crash", &["crashed", "die", "killed", "崩溃", "宕机"]),
    ("write", &["wrote", "put", "set", "update", "save", "commit", "insert", "写", "写入"]),
    ("read", &["fetch", "select", "load", "读", "读取"]),
    ("resumes", &["wake", "unfreeze", "continue", "醒来"]),
    ("restarts", &["reboot", "重启"]),
    ("partition", &["partitioned", "disconnect", "disconnected", "isolated", "cut", "断网"]),
    ("heal", &["reconnect", "rejoin"]),
];

/// Before `lock` or `lease`, these mean `acquire`.
const TAKES: [&str; 6] = ["get", "take", "grab", "request", "obtain", "win"];

/// The action that another verb means.
pub(super) fn action_of(word: &str) -> Option<&'static str> {
    if find_keyword(word, &TAKES).is_some() {
        return Some("acquire");
    }
    let found = VERBS.iter().find(|(_, verbs)| find_keyword(word, verbs).is_some());
    found.map(|(action, _)| *action)
}

pub(super) fn repair_phrases(parsed: &Parsed, lines: &[TypedLine]) -> Vec<Repair> {
    let mut all = Vec::new();
    for line in lines {
        let Some(error) = line.error else { continue };
        let repair = action(parsed, line)
            .or_else(|| expectation(line, error))
            .or_else(|| read_from(parsed, line));
        // `A sets x=5` has two mistakes, and both are reported at once.
        all.extend(repair.into_iter().chain(value(parsed, line)));
    }
    all
}

/// `freezes`, `acquires the lock`, `GC pause`
fn action(parsed: &Parsed, line: &TypedLine) -> Option<Repair> {
    let (subject, rest) = line.words.split_first()?;
    if !subject.is_among(&parsed.timeline.cast.clients) {
        return None;
    }

    let rest = after_colon(rest);
    let is_verb = |word: &TypedWord| word.is_any(&ACTIONS) || action_of(word.text).is_some();
    let place = rest.iter().take_while(|word| word.is_plain()).position(is_verb)?;
    // In `GC pause`, both words are such verbs.
    let place =
        place + usize::from(rest[place].spells("gc") && rest.get(place + 1).is_some_and(is_verb));
    let before = &rest[..place];
    let verb = rest[place];
    let mut meant = find_keyword(verb.text, &ACTIONS).or_else(|| action_of(verb.text))?;
    let takes_object = matches!(meant, "write" | "read");
    let is_filler =
        |word: &&TypedWord| FILLERS.contains(&word.text) || word.is_any(&["lock", "lease"]);
    let after =
        rest[place + 1..].iter().take_while(|word| !takes_object && is_filler(word)).count();
    let phrase = &rest[..=place + after];
    if verb.is_any(&TAKES) && !phrase.iter().any(|word| word.is_any(&["lock", "lease"])) {
        meant = if verb.spells("get") { "read" } else { return None };
    }

    let is_cause = matches!(meant, "pause" | "crash") && !before.is_empty();
    let has_only_fillers = before.iter().all(|word| FILLERS.contains(&word.text));
    // The parser's own message for `acquire lock` is right.
    let is_known = verb.is_any(&ACTIONS) && before.is_empty() && after < 2;
    if is_known || !is_cause && !has_only_fillers {
        return None;
    }

    let span = span_of(phrase);
    let typed = span.of(parsed.text());
    let problem = Problem::UnknownAction { word: typed.into(), known: ACTIONS.join(", ").into() };
    let mut repair = Repair::replacing(problem, span, meant.to_owned());
    if !has_only_fillers && !line.words.iter().any(|word| word.spells("note")) {
        let text = format!("  note {}", in_quotes(typed));
        repair.edits.push(Edit { span: end_of(&line.words), text });
    }
    Some(repair)
}

/// `write replicas=5`, `write new price`, `write Storage "x"`
fn value(parsed: &Parsed, line: &TypedLine) -> Option<Repair> {
    let is_write = |word: &TypedWord| word.spells("write") || action_of(word.text) == Some("write");
    let rest = &line.words[2 + line.words.iter().skip(1).position(is_write)?..];
    let goes_on = |word: &&TypedWord| {
        let is_keyword = word.is_any(&WRITE_OPTIONS) || word.is_remark() || is_claim(word.text);
        word.kind != PieceKind::Arrow && !is_keyword
    };

    // `value=5` and `key=5` begin with a keyword.
    let start = if rest.get(1)?.spells("=") { 2 } else { 0 };
    let words = &rest[..start + rest[start..].iter().take_while(goes_on).count()];
    let span = span_of(words);
    let text = match words {
        [store, value] if store.is_among(&parsed.timeline.cast.stores) && !value.is_plain() => {
            let value =
                if value.is_number() { in_quotes(value.text) } else { value.text.to_owned() };
            format!("{value} to {}", store.text)
        }
        // `balance -50` may be a sum, and `x = x + 1` is one.
        [first, _, ..] if first.is_plain() && !words.iter().any(is_sum) => {
            in_quotes(&span.of(parsed.text()).replace('"', ""))
        }
        _ => return None,
    };
    Some(Repair::replacing(Problem::WrongQuotes, span, text))
}

fn is_sum(word: &TypedWord) -> bool {
    word.text.starts_with(['+', '-']) || word.text.ends_with(['+', '-']) || word.text.contains('+')
}

/// `read from S`
fn read_from(parsed: &Parsed, line: &TypedLine) -> Option<Repair> {
    let [_, read, from, store, ..] = &line.words[..] else { return None };
    let is_store = store.is_among(&parsed.timeline.cast.stores);
    let span = from.span.to(store.span);
    let problem = Problem::UnknownSetting {
        word: from.text.into(),
        known: format!("read {}", store.text).into(),
    };
    (read.spells("read") && from.spells("from") && is_store)
        .then(|| Repair::replacing(problem, span, store.text.to_owned()))
}

/// `-> ok`, `-> fails`
fn expectation(line: &TypedLine, error: &Diagnostic) -> Option<Repair> {
    let Problem::UnknownClaim { word, .. } = &error.problem else { return None };
    let is_yes = find_keyword(word, &["ok", "success", "succeed", "成功"]).is_some();
    if !is_yes && find_keyword(word, &["fail", "failed", "error", "refused", "失败"]).is_none() {
        return None;
    }

    let asks_store = line.words.iter().any(|word| word.is_any(&["write", "retry", "raise"]));
    let asks_lock = line.words.iter().any(|word| word.is_any(&["acquire", "renew"]));
    let meant = match (asks_store, is_yes) {
        (true, true) => "accepted",
        (true, false) => "rejected",
        _ if !asks_lock => return None,
        (false, true) => "granted",
        (false, false) => "denied",
    };
    Some(Repair::replacing(error.problem.clone(), error.span, meant.to_owned()))
}
