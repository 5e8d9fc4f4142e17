//! The explorer's [`Report`] in words.

use super::{
    Lang,
    caveat::caveat,
    explored::{assumed, can_go_wrong, does_no_harm, grouped, in_every_order, violated},
    fault_kinds, headline,
    judgement::kept,
    not_proved_for, pick, property, say, verdict,
};
use crate::{
    explore::{
        Answer, Bound, Caveat, Explorer, FaultKind, Finding, OpenLine, Options, Problem, Reason,
        Report,
    },
    printable::Printable,
    run::run,
    sim::EventKind,
    timeline::{ast::Property, parse},
    verdict::{Headline, deadlock, starved},
};
use std::fmt;

/// In English: [`answer`], the first order that goes wrong, and what was and wasn't tried.
impl fmt::Display for Report {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(formatter, "{}\n", answer(self, Lang::En))?;
        if let Some(finding) = self.broken.first() {
            writeln!(formatter, "{}\n", finding.text.trim_end())?;
        }
        writeln!(formatter, "Rules: {}", assumptions(self, Lang::En).join(" "))?;
        formatter.write_str(&faults(self, Lang::En))
    }
}

/// The answer in one sentence, and another for each catch.
#[must_use]
pub fn answer(report: &Report, lang: Lang) -> String {
    answer_with(report, Some(report.states), lang)
}

/// The [`answer`] for the author of a text, who may have said more than was meant.
#[doc(hidden)]
#[must_use]
pub fn long_answer(report: &Report, lang: Lang) -> String {
    let advice = report.caveats.iter().filter(|caveat| is_for_author(caveat));
    let mut sentences = vec![answer(report, lang)];
    sentences.extend(named_task(report, lang));
    sentences.extend(advice.map(|advice| caveat(advice, &report.cast, lang)));
    sentences.join(pick!(lang, zh: "", en: " "))
}

/// The [`answer`] for a learner. A safe one has no count of states, unless a limit on faults stands beside that.
#[doc(hidden)]
#[must_use]
pub fn short_answer(report: &Report, lang: Lang) -> String {
    let has_fault_limit = faults_max(report) > 0;
    answer_with(report, has_fault_limit.then_some(report.states), lang)
}

/// Whether a caveat says what to write, which only a text's author can do.
fn is_for_author(caveat: &Caveat) -> bool {
    matches!(caveat, Caveat::GoalsHold(_) | Caveat::OnlyOverlap)
}

fn faults_max(report: &Report) -> u8 {
    if report.fault_kinds.is_empty() { 0 } else { report.options.faults }
}

fn answer_with(report: &Report, states: Option<u32>, lang: Lang) -> String {
    let mut before = Vec::new();
    let mut sentences = vec![verdict_on(report, states, lang)];
    let mut after = Vec::new();
    for one in report.caveats.iter().filter(|caveat| !is_for_author(caveat)) {
        let place = match one {
            // A lock that stays held for ever is worse than the verdict sounds.
            Caveat::StuckAfterCrash(_) => &mut before,
            // What is said of the verdict mustn't seem to be about the allowed harm.
            Caveat::Allowed(_) => &mut after,
            _ => &mut sentences,
        };
        place.push(caveat(one, &report.cast, lang));
    }
    if report.needs_long_pause {
        sentences.push(say!(lang,
            zh: "只有暂停或消息延迟超过租约时才会这样。",
            en: "That takes a pause or a slow message that outlasts a lease."));
    }
    [before, sentences, after].concat().join(pick!(lang, zh: "", en: " "))
}

/// If the first example's job ran twice only by its name, one run after the other: what a name means.
fn named_task(report: &Report, lang: Lang) -> Option<String> {
    let repeat = Problem::Property(Property::JobRanTwice);
    let first = report.broken.first().filter(|first| first.problem == repeat)?;
    let timeline = parse(&first.text).timeline;
    let mut finished = Vec::new();
    for event in run(&timeline).events {
        match event.kind {
            EventKind::JobEnded { task: Some(task), finished: true, .. } => finished.push(task),
            EventKind::JobStarted { task: Some(task), .. } if finished.contains(&task) => {
                let name = timeline.cast.task(task);
                return Some(say!(lang,
                    zh: "有名字的任务只能执行一次。本来就要反复执行的任务不需要名字：去掉`task {name}`，就只有同时执行才算出错。",
                    en: "A named task may run only once. A job that is meant to repeat needs no name: without `task {name}`, only an overlap counts."));
            }
            _ => {}
        }
    }
    None
}

fn verdict_on(report: &Report, states: Option<u32>, lang: Lang) -> String {
    if let Some(slip) = &report.slip {
        return not_proved_for(slip, lang);
    }
    if let (Some(Reason::UnusedRead), Some(unused)) = (report.reason, &report.from_read) {
        let line = unused.line + 1;
        let harm = problem(unused.problem, lang);
        return say!(lang,
            zh: "不能证明安全：第{line}行读到的值没有用到。如果写入的值是用它算出来的，就可能出错（{harm}），请在写入后面写明`from read`。如果不是，就删掉这次读取。",
            en: "Not proved safe: nothing uses what is read on line {line}. If your write is computed from that, it can go wrong ({harm}), so end the write with `from read`. If it isn't, take out the read.");
    }
    match (report.answer, report.broken.first()) {
        (_, Some(Finding { problem: Problem::Property(_), .. })) => {
            can_go_wrong(&names(&in_headline(report), lang), report.complete, lang)
        }
        (_, Some(first)) => {
            let what = finding(first, lang);
            say!(lang, zh: "可能出错：{what}", en: "It can go wrong: {what}")
        }
        (Answer::Safe, _) => {
            let safe = safe(report, states, lang);
            // Only a grader's answer, which keeps to its goals, can be safe with harm that nobody has allowed.
            let harm: Vec<Finding> = report.unallowed_harm().cloned().collect();
            match names(&harm, lang) {
                harm if harm.is_empty() => safe,
                harm => {
                    say!(lang, zh: "{safe}但仍可能发生：{harm}。", en: "{safe} But this can happen: {harm}.")
                }
            }
        }
        (Answer::Stopped, _) if report.bounds.contains(&Bound::Unconfirmed) => say!(
            lang,
            zh: "提前停止：有一种顺序可能出错，但没能写成时间线来确认。这不能证明它安全。",
            en: "Stopped early: one order may do harm, but no timeline was found that shows it. That's no proof of safety."
        ),
        (Answer::Stopped, _) => {
            let states = grouped(report.states.into());
            say!(lang,
                zh: "提前停止：试到第{states}个状态，还没有出错。这不能证明它安全。",
                en: "Stopped early, at state {states}. Nothing went wrong so far, but that's no proof.")
        }
        _ => match (report.reason, report.first_example(), &report.open) {
            (Some(Reason::Deadlock | Reason::Starved), Some(waiting), _) => {
                let what = finding(waiting, lang);
                say!(lang, zh: "不能证明安全。{what}", en: "Not proved safe. {what}")
            }
            (Some(Reason::Open), _, Some(line)) => open(line, report, lang),
            (Some(Reason::FenceLost), ..) => say!(
                lang,
                zh: "不能证明安全：存储丢了栅栏，又接受了旧令牌。这次写入有没有害，时间线里看不出来。",
                en: "Not proved safe: a store forgets its fence and accepts an older token. The timeline doesn't show whether \
                     that write does harm."
            ),
            (Some(Reason::NotModelled), ..) => say!(
                lang,
                zh: "不能证明安全：有的请求自带租约，或者raise写明了令牌，这两种写法穷举不全。请改用锁的租约和客户端自己的令牌。",
                en: "Not proved safe: the explorer doesn't try every order of a request with its own lease, or of a raise \
                     with a given token. Use the lock's lease and the client's own token."
            ),
            (Some(Reason::NoLateWrite), ..) => say!(
                lang,
                zh: "没有可破坏的：哪种顺序里都没有写入迟到，所以没有考验到防护。写入还在路上时，得有另一个客户端拿到锁，才算迟到。",
                en: "Nothing to break: no write was ever late in any order, so no fence was put to the test. A write is late if \
                     another client gets the lock before it arrives."
            ),
            _ => say!(lang,
                zh: "没有可破坏的：哪种顺序都没有出错，但这条时间线不足以证明它安全。",
                en: "Nothing to break: no order goes wrong, but this timeline doesn't prove the design safe."),
        },
    }
}

/// What makes it broken, as far as the first example shows it.
fn in_headline(report: &Report) -> Vec<Finding> {
    let Some((first, others)) = report.broken.split_first() else { return Vec::new() };
    let violated = violated(&first.text);
    let is_shown = |other: &&Finding| match (first.problem, other.problem) {
        (Problem::Property(_), Problem::Property(property)) => violated.contains(&property),
        _ => false,
    };
    [first].into_iter().chain(others.iter().filter(is_shown)).cloned().collect()
}

/// The harm of a broken text that [`answer`] doesn't name, as a list.
#[doc(hidden)]
#[must_use]
pub fn other_harm(report: &Report, lang: Lang) -> String {
    let named = in_headline(report);
    let others =
        report.broken.iter().chain(report.unallowed_harm()).filter(|other| !named.contains(other));
    names(&others.cloned().collect::<Vec<_>>(), lang)
}

fn safe(report: &Report, states: Option<u32>, lang: Lang) -> String {
    let every_kind = Explorer::new(Options { only_clients_fail: false, ..report.options });
    let has_every_kind =
        every_kind.fault_kinds(report.is_program).iter().count() == report.fault_kinds.len();
    let only = if has_every_kind { &[] } else { &report.fault_kinds[..] };
    let faults = faults_max(report);
    let safe = in_every_order(&Options { faults, ..report.options }, states, only, lang);
    if report.goals.is_empty() && !report.allowed().is_empty() {
        return say!(lang, zh: "{safe}：除了已允许的，没有别的损害。", en: "{safe}: it does no harm besides what you allow.");
    }
    if report.goals.is_empty() && report.has_foreign_release() {
        return say!(lang, zh: "{safe}：不会丢写入，也不会重复执行。", en: "{safe}: nothing is lost or done twice.");
    }
    if report.goals.is_empty() {
        return does_no_harm(&safe, lang);
    }
    let goals: Vec<_> = report.goals.iter().map(|it| format!("`{}`", Printable(it))).collect();
    let hold = if goals.len() == 1 { "holds" } else { "hold" };
    let goals = goals.join(pick!(lang, zh: "、", en: " and "));
    say!(lang, zh: "{safe}：{goals}成立。", en: "{safe}: {goals} {hold}.")
}

fn open(open: &OpenLine, report: &Report, lang: Lang) -> String {
    let (client, line) = (report.cast.client(open.client), open.line + 1);
    match open.reads {
        true => say!(
            lang,
            zh: "不能证明安全：换一种顺序，{client}在第{line}行会读到别的值，而时间线没有说{client}那时会做什么。",
            en: "Not proved safe: in another order, {client} reads something else on line {line}, and the timeline \
                 doesn't say what {client} does then."
        ),
        false => say!(
            lang,
            zh: "不能证明安全：换一种顺序，{client}在第{line}行不会被拒绝，而时间线没有说{client}那时会做什么。",
            en: "Not proved safe: in another order, {client} isn't denied on line {line}, and the timeline doesn't say \
                 what {client} does then."
        ),
    }
}

/// What is said of [`OpenLine::program`].
#[doc(hidden)]
#[must_use]
pub fn to_complete(lang: Lang) -> &'static str {
    pick!(
        lang,
        zh: "程序能写出这一点。这条时间线已经改写成程序，补全带“…”的行再试。",
        en: "A program can say that. Here is your timeline as one: complete the lines with “…” and try again."
    )
}

/// The name of a problem.
#[doc(hidden)]
#[must_use]
pub fn problem(problem: Problem, lang: Lang) -> &'static str {
    match problem {
        Problem::Property(it) => property(it, lang),
        Problem::Goal(_) => pick!(lang, zh: "违反目标", en: "goal missed"),
        Problem::Deadlock => pick!(lang, zh: "死锁", en: "deadlock"),
        Problem::Starved => {
            pick!(lang, zh: "有客户端始终拿不到锁", en: "a client never gets the lock")
        }
        Problem::ForeignRelease => {
            pick!(lang, zh: "释放了别人的锁", en: "another client's lock released")
        }
    }
}

/// A sentence that says that no order has this problem.
#[doc(hidden)]
#[must_use]
pub fn ruled_out(problem: Problem, report: &Report, lang: Lang) -> String {
    match problem {
        Problem::Property(property) => kept(property, lang).to_owned(),
        Problem::Goal(place) => {
            let goal = &report.goals[place];
            say!(lang, zh: "`{goal}`成立。", en: "`{goal}` was met.")
        }
        Problem::Deadlock => say!(lang, zh: "没有死锁。", en: "There was no deadlock."),
        Problem::Starved => {
            say!(lang, zh: "每个客户端都拿到了锁。", en: "Every client got its lock.")
        }
        Problem::ForeignRelease => {
            say!(lang, zh: "没有谁释放别人的锁。", en: "Nobody released another client's lock.")
        }
    }
}

/// The sentence that repeats a text's `allow` lines, if it has any.
#[doc(hidden)]
#[must_use]
pub fn allowed(report: &Report, lang: Lang) -> Option<String> {
    let allowed = report.caveats.iter().find(|caveat| matches!(caveat, Caveat::Allowed(_)))?;
    Some(caveat(allowed, &report.cast, lang))
}

/// The names of these problems, as a list.
#[doc(hidden)]
#[must_use]
pub fn names(findings: &[Finding], lang: Lang) -> String {
    let names: Vec<_> = findings.iter().map(|it| problem(it.problem, lang)).collect();
    names.join(pick!(lang, zh: "、", en: ", "))
}

/// What goes wrong in an example.
#[doc(hidden)]
#[must_use]
pub fn finding(finding: &Finding, lang: Lang) -> String {
    let parsed = parse(&finding.text);
    let (timeline, cast, run) = (&parsed.timeline, &parsed.timeline.cast, run(&parsed.timeline));
    let own = match finding.problem {
        Problem::Property(of) => {
            run.verdicts.iter().find(|it| it.property == of).map(|it| verdict(it, &run, cast, lang))
        }
        Problem::Deadlock => {
            deadlock(timeline, &run.events).map(|it| headline::deadlock(&it, cast, lang))
        }
        Problem::Starved => {
            starved(timeline, &run.events).map(|it| headline::starved(&it, cast, lang))
        }
        Problem::Goal(_) | Problem::ForeignRelease => None,
    };
    own.unwrap_or_else(|| headline(&Headline::of(&parsed, &run), cast, lang))
}

/// What the answer relies on, its bounds included.
#[doc(hidden)]
#[must_use]
pub fn assumptions(report: &Report, lang: Lang) -> Vec<&'static str> {
    let mut all = assumed(report, lang);
    if report.options.short_pauses {
        all.insert(1, pick!(lang,
            zh: "算的是租约剩下的时间：有看门狗时，暂停要短于租约减去续期间隔。没有租约的客户端可以暂停任意久",
            en: "What counts is the rest of the lease: with a watchdog, a pause has to be shorter than the lease minus the renewal interval. A client without a lease can be paused for any time."));
    }
    if report.is_program && report.fault_kinds.contains(&FaultKind::Crash) {
        all.push(pick!(lang, zh: "崩溃的worker算作已结束", en: "A worker that has crashed counts as done."));
    }
    all.extend(report.bounds.iter().map(|it| bound(*it, lang)));
    all
}

/// Which faults were tried besides those in the text, and what was not.
#[doc(hidden)]
#[must_use]
pub fn faults(report: &Report, lang: Lang) -> String {
    fault_kinds::tried(report.options.faults, &report.fault_kinds, report.is_program, lang)
}

/// Where less than everything was tried.
#[doc(hidden)]
#[must_use]
pub fn bound(bound: Bound, lang: Lang) -> &'static str {
    match bound {
        Bound::ClockValues => pick!(
            lang,
            zh: "取自时钟的令牌只试了几个值：最早的、文本里的，以及等于和大于每个已知令牌的",
            en: "Of a clock's values, only these were tried: the earliest, the text's own, and one at and one above each known token."
        ),
        Bound::Gap => pick!(
            lang,
            zh: "先检查后写入的存储，按检查的先后写入",
            en: "A store with a gap writes in the order in which it has checked."
        ),
        Bound::Lengths => pick!(
            lang,
            zh: "租约、任务、gap和节点宕机的时长以文本为准，换了时长可能有别的问题",
            en: "Leases, jobs, gaps and node outages last as long as the text says. With other lengths, more can go wrong."
        ),
        Bound::Scaled => pick!(
            lang,
            zh: "时间线的时间只能在1ms到24h之间，所以例子里的时间都按同一比例缩放过",
            en: "A timeline's times run from 1 ms to 24 h, so the example has all your times scaled by one factor."
        ),
        Bound::SkippedTime => pick!(
            lang,
            zh: "时间线最长24h，所以例子用拨快锁的时钟来代替那么长的暂停或等待",
            en: "A timeline ends after 24 h, so the example sets the lock's clock forward in place of a pause or a wait that long."
        ),
        Bound::Unconfirmed => pick!(
            lang,
            zh: "没能写成时间线的顺序没有列出",
            en: "Orders for which no timeline was found aren't listed."
        ),
    }
}
