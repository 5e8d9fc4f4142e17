//! A report as a short verdict, and a list of what the reader has to know about it.

use super::{
    cause, doubt, hint,
    phrases::{faults, limit, lines},
    server, stuck, time,
    turns::turns,
};
use crate::{
    explain::{
        hint::Hint,
        report::{RejectingLines, Report},
    },
    rule::limit::Limit,
    script::file::Lock,
};
use fencelab::{explore::Answer, printable::visible, say, wording::Lang};
use fencelab_sql_json::{Point, Topic};

/// A report in words.
pub struct Summary {
    /// One line, with the assumptions that it needs.
    pub verdict: String,
    /// The most important one comes first.
    pub points: Vec<Point>,
}

impl Summary {
    /// The list begins with the report's hints.
    fn new(verdict: &str, report: &Report, lang: Lang) -> Self {
        let mut summary = Self { verdict: visible(verdict), points: Vec::new() };
        let hints = report.hints.iter().map(|own| hint(own, report.lock, lang));
        summary.add(Topic::Warning, hints);
        summary
    }

    fn add(&mut self, topic: Topic, sentences: impl IntoIterator<Item = String>) {
        let points = sentences.into_iter().map(|says| Point { topic, says: visible(&says) });
        self.points.extend(points);
    }
}

/// The verdict, and the list below it.
#[must_use]
pub fn summary(report: &Report, lang: Lang) -> Summary {
    if report.answer == Answer::Safe {
        return good_news(report, lang);
    }
    let mut summary = bad_news(report, lang);
    summary.add(Topic::Warning, report.own_now_line.map(|line| time::stood_still(line, lang)));
    summary.add(Topic::Warning, varying_columns(report, lang));
    summary.add(Topic::Tried, report.server.as_ref().map(|run| server::tried(report, run, lang)));
    summary
}

fn bad_news(report: &Report, lang: Lang) -> Summary {
    let (verdict, reasons) = if let Some(example) = &report.example {
        // While a comment is missing, a clue would point to a line that may be right.
        let lacks_comment = report.hints.iter().any(|hint| {
            matches!(
                hint,
                Hint::UnmarkedGrant(_) | Hint::CountedAttempts { .. } | Hint::JobLeftUndone { .. }
            )
        });
        let clue = example.clue.as_ref().filter(|_| !lacks_comment);
        cause::verdict_and_reasons(example, clue, report.lock, lang)
    } else if let Some(found) = &report.stuck {
        stuck::verdict_and_reasons(found, lang)
    } else if let Some(found) = &report.doubt {
        let [why, advice] = doubt::reason_and_advice(found, lang);
        let refusal = report.server.as_ref().and_then(|run| server::last_refusal(run, lang));
        let verdict = say!(lang, zh: "不能证明安全：{why}", en: "Not proved safe: {why}");
        let marked = report.marked_report.as_ref().map(|marked| {
            let says = summary(marked, lang).verdict;
            say!(lang, zh: "加上这条注释以后的结论是：{says}", en: "With that comment, the verdict is: {says}")
        });
        (verdict, [advice].into_iter().chain(marked).chain(refusal).collect())
    } else if let Some((reached, line)) = report.limit {
        let why = limit(reached, report.settings, lang);
        let place = line.map_or_else(
            String::new,
            |line| say!(lang, zh: "（第{line}行）", en: " on line {line}"),
        );
        (
            say!(lang, zh: "提前停止{place}：{why}。这不是结论。", en: "Stopped early{place}: {why}. That's no verdict."),
            Vec::new(),
        )
    } else {
        let denied = say!(lang,
            zh: "数据最后是对的，但你写了`--deny deadlock`。让所有客户端按同样的顺序加锁。",
            en: "The rows end up right, but you asked for `--deny deadlock`. Have all workers take their locks in the same order.");
        (deadlock(report, lang).unwrap_or_default(), vec![denied])
    };
    let mut summary = Summary::new(&verdict, report, lang);
    summary.add(Topic::Cause, reasons);
    summary
}

fn good_news(report: &Report, lang: Lang) -> Summary {
    let mut verdict = good_verdict(report, lang);
    if let Some(Hint::UnusedResult { line, .. }) = report.hints.first() {
        verdict += &say!(lang,
            zh: "前提是你的代码不看第{line}行的结果。",
            en: " That's only if your code ignores the result of line {line}.");
    }
    let mut summary = Summary::new(&verdict, report, lang);
    summary.add(Topic::Warning, report.own_now_line.map(|line| time::stood_still(line, lang)));
    summary.add(
        Topic::Warning,
        report.time.as_ref().and_then(|tried| time::cap_too_short(tried, lang)),
    );
    summary.add(
        Topic::Warning,
        deadlock(report, lang).map(|sentence| {
            say!(lang,
            zh: "{sentence}重试以后数据是对的。加上`--deny deadlock`，这就算不通过。",
            en: "{sentence} Its retry puts that right. To fail on it, add `--deny deadlock`.")
        }),
    );
    summary.add(Topic::Warning, crossed_locks(report, lang));
    summary.add(Topic::Warning, report.accepted_doubt.as_ref().map(|accepted| {
        let [why, _] = doubt::reason_and_advice(accepted, lang);
        say!(lang, zh: "不能证明其他数据库也一样：{why}", en: "It's not proved for every server: {why}")
    }));
    summary.add(Topic::Warning, report.server.iter().flat_map(|run| server::warnings(run, lang)));
    summary.add(Topic::Result, report.turns.as_ref().map(|own| turns(own, lang)));
    let RejectingLines { guards, lock_calls, .. } = &report.rejecting_lines;
    summary.add(Topic::Guard, lines(lock_calls, lang).map(|lines| say!(lang,
        zh: "你的代码要检查{lines}语句返回的值，是0、false或NULL就是没拿到锁，要停止。",
        en: "Your code has to check the value from {lines}, and stop at 0, false or NULL: it didn't get the lock.")));
    summary.add(Topic::Guard, lines(&(guards - lock_calls), lang).map(|lines| say!(lang,
        zh: "你的代码要检查{lines}语句匹配到几条记录，是0就停止，否则后面的写入会照样执行。",
        en: "Your code has to check the row count of {lines}, and stop at 0. Otherwise, the writes after that still run.")));
    summary.add(Topic::YourCode, where_to_stop(report, lang));
    summary.add(Topic::Warning, unexercised(report, lang));
    summary.add(Topic::Warning, varying_columns(report, lang));
    summary.add(Topic::Tried, [workers_tried(report, lang)]);
    summary.add(Topic::Tried, report.time.as_ref().map(|tried| time::tried(report, tried, lang)));
    summary.add(Topic::Tried, polls(report, lang));
    summary.add(Topic::Tried, matched_rows(report, lang));
    summary.add(Topic::NotTried, [untried(report, lang)]);
    summary
}

fn deadlock(report: &Report, lang: Lang) -> Option<String> {
    Some(server::deadlock(report.server.as_ref()?.deadlock.as_ref()?, lang))
}

fn crossed_locks(report: &Report, lang: Lang) -> Option<String> {
    let lines = lines(&report.crossed_locks.iter().map(|place| place.line).collect(), lang)?;
    let workers: Vec<_> = report.crossed_locks.iter().map(|place| &*place.worker).collect();
    let workers = workers.join(&say!(lang, zh: "和", en: " and "));
    Some(say!(lang,
        zh: "{workers}给同一批记录加锁的顺序不一样，可能在{lines}互相等待。服务器会回滚其中一个，你的代码要重试。让所有客户端按同样的顺序加锁，就不会这样死锁。",
        en: "{workers} lock the same rows in different orders, so they can wait for each other on {lines}. A server then rolls one of them back, and your code has to retry it. To prevent that, have all workers take their locks in the same order."))
}

/// The end of a pass's verdict.
fn but_deadlock(report: &Report, lang: Lang) -> String {
    let has_met_one = report.server.as_ref().is_some_and(|run| run.deadlock.is_some());
    if !has_met_one && report.crossed_locks.is_empty() {
        return String::new();
    }
    say!(lang, zh: "，但客户端可能死锁", en: ", but the workers can deadlock")
}

fn polls(report: &Report, lang: Lang) -> Option<String> {
    let most = Limit::POLLS;
    report.has_polled.then(|| say!(lang,
        zh: "有的顺序留下了没做的任务，客户端继续轮询（最多{most}次）就做完了。",
        en: "Some orders left work, which the workers finished by polling again, up to {most} times."))
}

/// What the pauses had to stay within, if that's more than their number.
fn pause_limit(report: &Report, lang: Lang) -> Option<String> {
    let has_lease = report.lock != Lock::None || report.time.is_some();
    if report.settings.short_pauses && has_lease {
        return Some(say!(lang, zh: "暂停不超过租约", en: "as long as no pause outlasts a lease"));
    }
    if report.own_now_line.is_some() {
        return Some(say!(lang, zh: "时间静止不动", en: "as long as time stands still"));
    }
    if let Some(time) = report.time.as_ref().filter(|time| time.is_capped) {
        let cap = time::length(time.longest_pause, lang);
        return Some(say!(lang, zh: "暂停不超过{cap}", en: "as long as no pause exceeds {cap}"));
    }
    let may_time_out = report.server.as_ref().is_some_and(|run| run.untried_timeout_line.is_some());
    may_time_out
        .then(|| say!(lang, zh: "`GET_LOCK`不超时", en: "as long as `GET_LOCK` doesn't time out"))
}

fn good_verdict(report: &Report, lang: Lang) -> String {
    let pause_limit = pause_limit(report, lang);
    let but = but_deadlock(report, lang);
    if let Some(run) = &report.server {
        let held = server::held(report, run, pause_limit, lang);
        return say!(lang, zh: "{held}{but}。", en: "{held}{but}.");
    }
    let states = report.states;
    let faults = faults(report.settings, lang);
    if report.accepted_doubt.is_some() {
        return say!(lang,
            zh: "{faults}，在SQLite上没有哪种顺序会出错（检查了{states}个状态），所以算通过{but}。",
            en: "No order breaks it on SQLite, {faults} ({states} states checked), so it wins{but}.");
    }
    let verdict = match (pause_limit, &report.time, report.lock) {
        (Some(limit), ..) => say!(lang, zh: "只在{limit}时安全", en: "Safe only {limit}"),
        (None, Some(time), _) => {
            let most = time.long_pauses;
            say!(lang, zh: "最多{most}次长暂停时安全", en: "Safe with up to {most} long pauses")
        }
        (None, None, Lock::None) => {
            say!(lang, zh: "不管怎样交错都安全", en: "Safe however the workers overlap")
        }
        (None, None, _) => say!(lang, zh: "不管暂停多久都安全", en: "Safe whatever the pauses"),
    };
    let right = if report.lock == Lock::None {
        say!(lang, zh: "大家轮流执行的", en: "they had taken turns")
    } else {
        say!(lang, zh: "锁一直有效", en: "the lock had held")
    };
    say!(lang,
        zh: "{verdict}：{faults}，每种顺序的结果都像{right}一样{but}。",
        en: "{verdict}: {faults}, every order ends as if {right}{but}.")
}

fn workers_tried(report: &Report, lang: Lang) -> String {
    let count = report.workers.len();
    let names = report.workers.join(&say!(lang, zh: "、", en: ", "));
    let engine = match &report.server {
        Some(run) => server::isolation(run, lang),
        None => {
            let states = report.states;
            say!(lang,
                zh: "在SQLite上按PostgreSQL和MySQL的默认隔离级别判断（检查了{states}个状态）",
                en: "on SQLite with the default isolation of PostgreSQL and MySQL ({states} states checked)")
        }
    };
    let RejectingLines { no_row, violation, .. } = &report.rejecting_lines;
    let retry = if no_row.is_empty() && violation.is_empty() && report.settings.faults == 0 {
        String::new()
    } else {
        say!(lang, zh: "，没成功的重试一次", en: ", with one retry each")
    };
    say!(lang,
        zh: "试过的：{count}个客户端（{names}）{retry}，{engine}。",
        en: "Tried: {count} workers ({names}){retry}, {engine}.")
}

/// By default, MySQL doesn't count a row whose values stay the same.
fn matched_rows(report: &Report, lang: Lang) -> Option<String> {
    let may_be_mysql = report.server.as_ref().is_none_or(|run| !run.name.starts_with("PostgreSQL"));
    (may_be_mysql && report.counts_matched_rows && !report.rejecting_lines.no_row.is_empty()).then(
        || {
            say!(lang,
        zh: "值没变的记录也算匹配到，MySQL的连接要加上`CLIENT_FOUND_ROWS`才这样数。",
        en: "Unchanged rows counted as matched, which needs `CLIENT_FOUND_ROWS` on MySQL.")
        },
    )
}

fn untried(report: &Report, lang: Lang) -> String {
    let mut all = Vec::new();
    if report.settings.faults == 0 {
        all.push(say!(lang, zh: "崩溃和响应丢失（`--faults 1`）", en: "crashes and lost answers (`--faults 1`)"));
    }
    if let Some(run) = &report.server {
        let most = run.pauses;
        all.push(say!(lang, zh: "超过{most}次暂停（`--pauses`）", en: "more pauses than {most} (`--pauses`)"));
        all.extend(run.untried_timeout_line.map(|line| {
            say!(lang, zh: "第{line}行的`GET_LOCK`等锁超时", en: "a timeout of the `GET_LOCK` on line {line}")
        }));
    }
    all.extend(report.time.iter().flat_map(|tried| time::untried(report, tried, lang)));
    if let Some(line) = report.untried_deadlock_line
        && report.crossed_locks.is_empty()
    {
        all.push(say!(lang, zh: "第{line}行可能遇到的死锁（`--on`）", en: "the deadlock that line {line} may meet (`--on`)"));
    }
    all.push(say!(lang, zh: "别的请求和数据", en: "other requests and rows"));
    let all = all.join(&say!(lang, zh: "；", en: "; "));
    say!(lang, zh: "没试过的：{all}。任务要等多久，我们不检查。", en: "Not tried: {all}. We don't check how long work waits.")
}

/// What the user's own code has to check, apart from the guards.
fn where_to_stop(report: &Report, lang: Lang) -> Vec<String> {
    let RejectingLines { no_row, violation, guards, rollbacks, lock_calls } =
        &report.rejecting_lines;
    let mut all = Vec::new();
    if let Some(lines) = lines(&(no_row - &(guards | lock_calls)), lang) {
        all.push(say!(lang,
            zh: "你的代码要检查{lines}语句匹配到几条记录，是0就停止。",
            en: "Your code has to check the row count of {lines}, and stop at 0."));
    }
    if let Some(lines) = lines(rollbacks, lang) {
        all.push(say!(lang,
            zh: "{lines}匹配到0条记录时，事务里已经有写入，所以你的代码还要回滚。",
            en: "At 0 rows on {lines}, the transaction has written already, so your code also has to roll back."));
    }
    if let Some(run) = &report.server {
        all.extend(server::where_to_roll_back(run, lang));
    } else if let Some(lines) = lines(violation, lang) {
        all.push(say!(lang,
            zh: "{lines}违反约束时，你的代码要停止。",
            en: "Your code has to stop at a violated constraint on {lines}."));
    }
    all
}

/// What may make a safe answer say less than it seems to.
fn unexercised(report: &Report, lang: Lang) -> Vec<String> {
    let successes = report.successes_max.map(|most| {
        say!(lang,
        zh: "注意：最多只有{most}个客户端能执行到最后。如果它们争的是同一件事，这很正常。",
        en: "Note that no more than {most} of the workers ever succeed, which is right if they compete for one job.")
    });
    let result = report.result_never_changes.then(|| say!(lang,
        zh: "注意：结果始终和开始时一样，请检查初始数据和结果的查询。",
        en: "Note that the result is always what it was at the start: check the setup and the result's query."));
    let idle = lines(&report.idle_lines, lang).map(|lines| say!(lang,
        zh: "注意：{lines}在任何顺序里都没有改动过记录。如果它本该有事可做，请检查它的条件。",
        en: "Note that {lines} never changed a row, in any order. If that worker should have had work, check its condition."));
    successes.into_iter().chain(result).chain(idle).collect()
}

fn varying_columns(report: &Report, lang: Lang) -> Option<String> {
    let names = report.varying_columns.iter().map(|own| format!("`{}.{}`", own.table, own.column));
    let names = names.collect::<Vec<_>>().join(&say!(lang, zh: "、", en: ", "));
    (!names.is_empty()).then(|| say!(lang,
        zh: "{names}里是时间或随机值，每次运行都不一样，所以只比较是不是NULL。",
        en: "Times and random values differ from run to run, so {names} counted only as NULL or not NULL."))
}
