//! What a report says about pauses on our clock.

use crate::{
    explain::{
        cause::Cause,
        example::Example,
        place::Place,
        report::{Report, TimeTried},
    },
    rule::trace::{Event, EventKind},
};
use fencelab::{say, wording::Lang};
use std::time::Duration;

/// In the largest unit that it's a whole number of: `30 s`, `5 min`, `90 s`.
pub(super) fn length(duration: Duration, lang: Lang) -> String {
    let units = [
        (86_400_000, say!(lang, zh: "天", en: " days")),
        (3_600_000, say!(lang, zh: "小时", en: " h")),
        (60_000, say!(lang, zh: "分钟", en: " min")),
        (1_000, say!(lang, zh: "秒", en: " s")),
    ];
    let milliseconds = duration.as_millis();
    if milliseconds == 0 {
        return say!(lang, zh: "0秒", en: "0 s");
    }
    // People write "60 s" and "24 h", but "1 h".
    let unit = units.iter().find(|(size, _)| {
        milliseconds.is_multiple_of(*size)
            && (milliseconds > *size || [1_000, 3_600_000].contains(size))
    });
    match unit {
        Some((size, name)) => format!("{}{name}", milliseconds / size),
        None => say!(lang, zh: "{milliseconds}毫秒", en: "{milliseconds} ms"),
    }
}

/// `A is paused for more than 30 s`, for each pause. Without one, it takes the waits before starts and retries.
pub(super) fn pauses_that_it_takes(example: &Example, lang: Lang) -> Option<String> {
    let mut clauses = Vec::new();
    for worker in example.workers.iter().map(|worker| &worker.name) {
        let own = example.events.iter().filter(|event| event.worker == *worker);
        let pauses: Vec<_> = own
            .filter_map(|event| match event.kind {
                EventKind::Paused(duration) => Some(duration),
                _ => None,
            })
            .collect();
        let time = length(pauses.iter().sum(), lang);
        match pauses.len() {
            0 => {}
            1 => clauses.push(say!(lang, zh: "{worker}暂停超过{time}", en: "{worker} is paused for more than {time}")),
            _ => clauses.push(say!(lang, zh: "{worker}的几次暂停加起来超过{time}", en: "{worker}'s pauses add up to more than {time}")),
        }
    }
    if clauses.is_empty() {
        clauses = example.events.windows(2).filter_map(|events| delay(events, lang)).collect();
    }
    (!clauses.is_empty()).then(|| clauses.join(&say!(lang, zh: "，而且", en: ", and ")))
}

/// If the first of these two events is a wait: what comes after it, and how much later.
fn delay(events: &[Event], lang: Lang) -> Option<String> {
    let EventKind::Delayed(duration) = events[0].kind else { return None };
    let worker = &events[0].worker;
    let time = length(duration, lang);
    Some(if matches!(events[1].kind, EventKind::Started { is_again: true, .. }) {
        say!(lang, zh: "{worker}过了{time}以上才重试", en: "more than {time} pass before {worker} retries")
    } else {
        say!(lang, zh: "{worker}过了{time}以上才开始", en: "more than {time} pass before {worker} starts")
    })
}

/// If all that goes wrong is that a worker waits out the lease that has rejected it. A scheduler would skip that run.
pub(super) fn assumed_retry(example: &Example, lang: Lang) -> Option<String> {
    let Cause::WrongWrite(Place { worker, .. }) = &example.cause else { return None };
    let own = example.events.iter().filter(|event| event.worker == *worker);
    let kinds: Vec<_> = own.map(|event| &event.kind).collect();
    let rejection = kinds.iter().position(|kind| matches!(kind, EventKind::Rejected { .. }))?;
    let first_try = &kinds[..rejection];
    let has_written =
        first_try.iter().any(|kind| matches!(kind, EventKind::Ran { writes: true, rows: 1.., .. }));
    let waits = matches!(kinds.get(rejection + 1), Some(EventKind::Delayed(_)));
    if has_written || !waits || example.has_long_pause() {
        return None;
    }

    let line = first_try.last()?.line()?;
    Some(say!(lang,
        zh: "我们假定{worker}在第{line}行被拒绝以后还会重试。如果你的代码会跳过这一轮，就写一个远短于租约的上限，例如`-- longest pause 1s`：这样每次开始和重试都在租约过期之前。",
        en: "We assumed that {worker} retries after line {line} has rejected it. If your code skips that run, write a limit far below the lease, such as `-- longest pause 1s`: then every start and retry comes before the lease expires."))
}

/// How the orders have let time pass.
pub(super) fn tried(report: &Report, time: &TimeTried, lang: Lang) -> String {
    let long = length(time.longest_pause, lang);
    let most = time.long_pauses;
    if report.settings.short_pauses {
        return say!(lang,
            zh: "时间：暂停期间时钟不走。没有客户端在执行时，以及每次重试之前，时钟可以前进{long}。",
            en: "Time: the clock stood still in every pause. It could move on by {long} while no worker was running, and before each retry.");
    }
    let lengths: Vec<_> = time.deadlines.long_pauses.iter().map(|own| length(*own, lang)).collect();
    let lengths = lengths.join(&say!(lang, zh: "、", en: " or "));
    say!(lang,
        zh: "时间：长暂停试了{lengths}，每种顺序里最多{most}次。",
        en: "Time: an order had up to {most} long pauses, of {lengths}.")
}

pub(super) fn cap_too_short(time: &TimeTried, lang: Lang) -> Option<String> {
    let cap = length(time.longest_pause, lang);
    time.deadlines.is_cap_too_short.then(|| say!(lang,
        zh: "单独一次{cap}的暂停不会让任何东西过期。要试租约过期，`-- longest pause`得比租约长。",
        en: "Nothing expires in a single pause of {cap}. To try a lease's expiry, `-- longest pause` has to be longer than the lease."))
}

/// What the orders haven't done with time.
pub(super) fn untried(report: &Report, time: &TimeTried, lang: Lang) -> Vec<String> {
    let mut all = Vec::new();
    let long = length(time.longest_pause, lang);
    if report.settings.short_pauses {
        all.push(say!(lang, zh: "比租约还长的暂停", en: "pauses that outlast a lease"));
    } else if time.is_capped {
        all.push(say!(lang, zh: "超过{long}的暂停", en: "pauses of more than {long}"));
    }
    if time.uses_now {
        all.push(say!(lang, zh: "各客户端的时钟不一致", en: "clients whose clocks differ"));
    }
    all
}

pub(super) fn stood_still(line: u32, lang: Lang) -> String {
    say!(lang,
        zh: "时间是静止的：第{line}行的`:now`来自worker那一行，暂停多久它都不变，所以没有试过租约过期。删掉`now = …`，`:now`就是我们的时钟。",
        en: "Time stood still: the `:now` on line {line} comes from a worker's line, so no pause made a lease expire. Remove `now = …` there, and `:now` is our clock.")
}
