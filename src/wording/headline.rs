//! Sentences for headlines, with the details of missed goals, deadlocks, and clients that never get a lock.

use super::{
    Lang,
    event::target,
    outage::outage,
    outcome::{outcome, outcome_of_design, row_value},
    pick, say,
    slip::{misspelling, no_effect},
};
use crate::{
    ids::{Cast, Value},
    printable::Printable,
    timeline::ast::{Comparison, Goal},
    verdict::{Detail, Headline, Outcome, Starved, Stuck, Wait},
};
use std::cmp::Ordering::{Equal, Greater, Less};

/// The headline of a run as one sentence. If something went wrong before the run was cut short,
/// a second one says so. A long wait for a stuck lock is told first.
#[must_use]
pub fn headline(headline: &Headline, cast: &Cast, lang: Lang) -> String {
    let mut text = match &headline.detail {
        None => outcome_of_design(headline.outcome, headline.uses_lock, cast, lang),
        Some(Detail::Goal(missed)) => missed_goal(&missed.goal, missed.value, cast, lang),
        Some(Detail::Deadlock(waits)) => deadlock(waits, cast, lang),
        Some(Detail::Starved(client)) => starved(client, cast, lang),
        Some(Detail::Repeated(times)) => repeated(headline.outcome, *times, cast, lang),
        Some(Detail::Misspelt(name)) => no_verdict(&misspelling(name, lang), lang),
        Some(Detail::NoEffect(line)) => no_verdict(&no_effect(line, lang), lang),
    };
    if headline.cut && headline.outcome != Outcome::CutShort {
        text += pick!(lang, zh: "", en: " ");
        text += &outcome(Outcome::CutShort, cast, lang);
    }

    let Some(wait) = headline.outage.map(|stuck| outage(&stuck, cast, lang)) else { return text };
    if headline.outcome == Outcome::NoWrites {
        return wait;
    }
    say!(lang, zh: "{wait}{text}", en: "{wait} {text}")
}

fn no_verdict(why: &str, lang: Lang) -> String {
    say!(lang, zh: "还不能下结论：{why}", en: "No verdict yet: {why}")
}

fn repeated(doubled: Outcome, times: usize, cast: &Cast, lang: Lang) -> String {
    let Outcome::Doubled { store, .. } = doubled else { return outcome(doubled, cast, lang) };
    let store = cast.store(store);
    say!(lang, zh: "同一个操作在{store}上生效了{times}次。", en: "{store} applied the same operation {times} times.")
}

/// What a goal's row holds, and what it should hold.
#[must_use]
pub fn missed_goal(goal: &Goal, value: Option<Value>, cast: &Cast, lang: Lang) -> String {
    let row = target(goal.store, goal.row, cast, lang);
    let value = row_value(value, cast, lang);
    let wanted = wanted_by(goal, lang);
    match goal.always {
        true => say!(lang,
            zh: "{row}是{value}，本应始终{wanted}。",
            en: "{row} is {value}, but should always be {wanted}."),
        false => say!(lang,
            zh: "{row}最后是{value}，本应{wanted}。",
            en: "{row} is {value} at the end, but should be {wanted}."),
    }
}

/// What a goal's row holds in a run that meets the goal.
#[must_use]
pub fn met_goal(goal: &Goal, cast: &Cast, lang: Lang) -> String {
    let (row, wanted) = (target(goal.store, goal.row, cast, lang), wanted_by(goal, lang));
    match goal.always {
        true => {
            say!(lang, zh: "{row}始终{wanted}，符合要求。", en: "{row} is always {wanted}, as it should be.")
        }
        false => {
            say!(lang, zh: "{row}最后{wanted}，符合要求。", en: "{row} is {wanted} at the end, as it should be.")
        }
    }
}

/// The values that a goal allows, such as "at most 30".
fn wanted_by(goal: &Goal, lang: Lang) -> String {
    let (allowed, bound) = match &goal.comparison {
        Comparison::Number { allowed, number } => {
            ([Less, Equal, Greater].map(|it| allowed.contains(&it)), number.to_string())
        }
        Comparison::Text { equal, text } => {
            ([!equal, *equal, !equal], format!("“{}”", Printable(text)))
        }
    };
    let relation = match allowed {
        [true, _, true] => pick!(lang, zh: "不等于", en: "different from "),
        [true, true, _] => pick!(lang, zh: "不超过", en: "at most "),
        [true, false, _] => pick!(lang, zh: "小于", en: "less than "),
        [_, true, true] => pick!(lang, zh: "不小于", en: "at least "),
        [_, false, true] => pick!(lang, zh: "大于", en: "more than "),
        [false, _, false] => pick!(lang, zh: "等于", en: ""),
    };
    [relation, &bound].concat()
}

/// Who waits for whom.
pub(crate) fn deadlock(waits: &[Wait], cast: &Cast, lang: Lang) -> String {
    let clause = |wait: &Wait| {
        let (client, lock) = (cast.client(wait.client), cast.lock(wait.lock));
        let holder = cast.client(wait.holder);
        say!(lang, zh: "{client}在等{holder}持有的{lock}", en: "{client} waits for {lock}, which {holder} holds")
    };
    let waits: Vec<String> = waits.iter().map(clause).collect();
    let waits = waits.join(pick!(lang, zh: "，", en: "; "));
    say!(lang, zh: "死锁：{waits}。", en: "Deadlock: {waits}.")
}

/// Who never gets which lock.
pub(crate) fn starved(starved: &Starved, cast: &Cast, lang: Lang) -> String {
    let Wait { client, lock, holder, .. } = starved.wait;
    let is_own = client == holder;
    let (client, lock, holder) = (cast.client(client), cast.lock(lock), cast.client(holder));
    match starved.stuck {
        None if is_own => say!(lang,
            zh: "{client}已经持有{lock}，又去申请，被拒绝了。",
            en: "{client} asked for {lock} again while holding it, and was denied."),
        Some(Stuck::ReleaseFailed) => say!(lang,
            zh: "{client}没有拿到{lock}：{holder}的锁没能释放。",
            en: "{client} couldn't get {lock}: releasing {holder}'s lock had failed."),
        Some(Stuck::Crashed) => say!(lang,
            zh: "{client}没有拿到{lock}：{holder}持锁时崩溃了。",
            en: "{client} couldn't get {lock}: {holder} crashed while holding it."),
        None => say!(lang,
            zh: "{client}一直在等{lock}，始终没有拿到。",
            en: "{client} waited for {lock}, and never got it."),
    }
}
