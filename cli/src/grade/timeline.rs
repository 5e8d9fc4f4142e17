//! Grades a changed timeline: it still tells the exercise's story, and its run meets the goals.

use super::{
    Grade,
    assignment::Assignment,
    program::stopped,
    text,
    unlocked::{newly_unlocked, sent_writes},
    work::{Step, What, same_clients, steps},
};
use fencelab::{
    Headline, Run,
    explore::Problem,
    say,
    sim::EventKind,
    timeline::{
        Parsed,
        ast::{FinalClaim, Property},
        parse,
    },
    verdict::{Checked, Expected},
    wording::{self, Lang},
};
use std::ops::ControlFlow;

/// The stores whose contents count, or why this timeline is no exercise.
pub fn result_stores(parsed: &Parsed, lang: Lang) -> Result<Vec<String>, String> {
    let timeline = &parsed.timeline;
    // Students may replace what's behind an arrow, so an unmet one would be a goal that nobody checks.
    let expectations = fencelab::run(timeline).expectations;
    if let Some(it) =
        expectations.iter().find(|it| !it.passed && matches!(it.expected, Expected::Claim(_)))
    {
        let line = it.line + 1;
        return Err(say!(lang,
            zh: "第{line}行：箭头后面的预期不算目标。改成实际发生的结果，再把目标写成expect行，例如expect A rejected",
            en: "line {line}: what's behind an arrow is no goal. Say there what happens, and write the goal as a line such as `expect A rejected`"));
    }
    if timeline.expects.is_empty() && parsed.goals().is_empty() {
        return Err(say!(lang,
            zh: "题目没有目标：加上expect、always或finally行",
            en: "the exercise has no goal: add an `expect`, `always` or `finally` line"));
    }
    let stores = timeline.cast.stores.iter().zip(&timeline.stores);
    Ok(stores.filter(|(_, spec)| spec.forwards.is_none()).map(|(name, _)| name.clone()).collect())
}

/// Whether students have to make something go wrong.
pub fn is_to_break(parsed: &Parsed) -> bool {
    let mut expects = parsed.timeline.expects.iter();
    expects.any(|it| matches!(it.kind, FinalClaim::Violated(_) | FinalClaim::ViolatedAt(..)))
}

/// Grades a timeline that has the instructor's goals. An error is the reason why it fails.
pub fn grade(assignment: &Assignment, own: &Parsed, lang: Lang) -> Result<Grade, String> {
    let (given, cast) = (&assignment.document.parsed, &own.timeline.cast);
    same_clients(&given.timeline.cast.clients, &cast.clients, lang)?;
    let run = fencelab::run(&own.timeline);
    if run.cut {
        return Ok(cut(lang));
    }
    let [before, after] = [given, own].map(|it| steps(it, &assignment.stores));
    if is_to_break(given) {
        same_design((given, &before), (own, &after, &run), lang)?;
    } else {
        same_story((given, &before), (own, &after, &run), lang)?;
    }
    if let Some(missed) = own.goals().iter().find_map(|it| Headline::of_goal(own, &run, it)) {
        return Err(wording::headline(&missed, cast, lang));
    }
    let expects: Vec<&Checked> =
        run.expectations.iter().filter(|it| matches!(it.expected, Expected::Final(_))).collect();
    if let Some(unmet) = expects.iter().find(|it| !it.passed) {
        return Err(wording::expectation(unmet, cast, lang));
    }
    if !is_to_break(given)
        && let Some(grade) = other_orders(assignment, own, lang)
    {
        return Ok(grade);
    }
    let goals = own.goals().iter().map(|it| it.span.of(own.text()).to_owned());
    let all: Vec<_> =
        expects.iter().map(|it| wording::expected(it.expected, cast, lang)).chain(goals).collect();
    Ok(Grade::Pass(met(&all.join(&say!(lang, zh: "；", en: "; ")), lang)))
}

/// To break a design, students may change times and add faults. They keep its locks, stores and writes.
fn same_design(
    (given, before): (&Parsed, &[Step]),
    (own, after, run): (&Parsed, &[Step], &Run),
    lang: Lang,
) -> Result<(), String> {
    let [names, own_names] =
        [given, own].map(|it| [&it.timeline.cast.locks[..], &it.timeline.cast.stores].concat());
    same_clients(&names, &own_names, lang)?;
    // Without its `raise` or its check, a design is easier to break, but it's another design.
    let is_design = |it: &&Step| !matches!(it.what, What::Trouble(_) | What::Retry);
    let [before, after] = [before, after].map(|it| it.iter().filter(is_design).collect());
    let pairs = pairs(before, after, Step::is_done_by, lang)?;
    let start = fencelab::run(&given.timeline);
    let moment = |step: &Step, run: &Run| (run.starts[step.line], step.line);
    for (write, own_write) in pairs.iter().filter(|(step, _)| step.written().is_some()) {
        let is_overtaken = |(acquire, own_acquire): &(&Step, &Step)| {
            acquire.what == What::Acquire
                && acquire.client == write.client
                && moment(acquire, &start) < moment(write, &start)
                && moment(own_acquire, run) > moment(own_write, run)
        };
        if pairs.iter().any(is_overtaken) {
            let write = &write.text;
            return Err(say!(lang,
                zh: "“{write}”被挪到了它自己的acquire前面，那样什么设计都会出错。",
                en: "`{write}` was moved before its own client's `acquire`. That would break any design."));
        }
    }
    match newly_unlocked(&sent_writes(given, &start), &sent_writes(own, run)) {
        Some(name) => Err(say!(lang,
            zh: "{name}明知没有锁还写入，那样什么设计都会出错。",
            en: "{name} writes although it knows that it has no lock. That would break any design.")),
        None => Ok(()),
    }
}

/// To repair a design, students may change settings and add guards. What happens to it stays, in its order.
fn same_story(
    (given, before): (&Parsed, &[Step]),
    (own, after, run): (&Parsed, &[Step], &Run),
    lang: Lang,
) -> Result<(), String> {
    let start = fencelab::run(&given.timeline);
    let is_read = |it: &&Step| matches!(it.what, What::Read(_));
    if let Some(read) =
        before.iter().filter(is_read).find(|it| !after.iter().any(|own| it.is_done_by(own)))
    {
        return Err(read.is_missing(lang));
    }
    let [before, after] = [(before, &start), (after, run)].map(|(steps, run)| {
        let mut steps: Vec<&Step> =
            steps.iter().filter(|it| !matches!(it.what, What::Read(_) | What::Guard(_))).collect();
        steps.sort_by_key(|it| run.starts[it.line]);
        steps
    });
    let pairs = pairs(before, after, |a, b| a.is_done_by(b) && a.mishaps == b.mishaps, lang)?;
    // An added line without a time delays those below it, so only the order is compared.
    let moments = |step: &Step, run: &Run| {
        let at = run.starts[step.line];
        [(at, step.line), (at.plus(step.length), step.line)]
    };
    let all: Vec<_> = (pairs.iter())
        .flat_map(|(a, b)| {
            moments(a, &start).into_iter().zip(moments(b, run)).map(move |it| (*a, it))
        })
        .collect();
    for (first, (was, is)) in &all {
        if let Some((second, _)) = all.iter().find(|(_, it)| *was < it.0 && *is > it.1) {
            let (first, second) = (&first.text, &second.text);
            return Err(say!(lang,
                zh: "“{first}”和“{second}”的先后被改动了。原来的次序仍可能发生。",
                en: "`{first}` and `{second}` were moved against each other. The old order is still possible."));
        }
    }
    let [holders, own_holders] = [(given, &start), (own, run)].map(|(parsed, run)| {
        let holders = run.events.iter().filter_map(|it| match it.kind {
            EventKind::Granted { client, .. } => Some(parsed.timeline.cast.client(client).raw()),
            _ => None,
        });
        holders.collect::<Vec<_>>()
    });
    // If the bug is that two clients hold the lock, then one of them has to be denied.
    let may_deny =
        claims(own).any(|it| matches!(it, Property::TwoBelieveTheyHold | Property::JobRanTwice));
    if let Some(name) = holders.iter().find(|it| !own_holders.contains(it))
        && (!may_deny || own_holders.is_empty())
    {
        return Err(
            say!(lang, zh: "{name}再也拿不到锁了。", en: "{name} no longer gets the lock."),
        );
    }
    let [writers, own_writers] = [&start, run].map(|run| {
        let mut writers: Vec<_> = (run.events.iter())
            .filter_map(|it| match it.kind {
                EventKind::WriteAccepted { request } => Some(request.client),
                _ => None,
            })
            .collect();
        writers.dedup();
        writers.len()
    });
    // Rejecting the only write may be the goal.
    let is_wanted = writers == 1
        && own.timeline.expects.iter().any(|it| !matches!(it.kind, FinalClaim::Holds(_)));
    if writers > 0 && own_writers == 0 && !is_wanted {
        return Err(say!(lang, zh: "没有一次写入被接受。", en: "No write is accepted any more."));
    }
    let is_done = |run: &Run| run.jobs.iter().any(|it| it.finished);
    match is_done(&start) && !is_done(run) {
        true => Err(say!(lang, zh: "没有一个任务做完。", en: "No job gets done any more.")),
        false => Ok(()),
    }
}

/// Each step of the exercise with the student's. Neither may have one that's left over.
fn pairs<'s>(
    before: Vec<&'s Step>,
    mut after: Vec<&'s Step>,
    fits: impl Fn(&Step, &Step) -> bool,
    lang: Lang,
) -> Result<Vec<(&'s Step, &'s Step)>, String> {
    let mut pairs = Vec::new();
    for given in before {
        let own =
            after.iter().position(|own| fits(given, own)).ok_or_else(|| given.is_missing(lang))?;
        pairs.push((given, after.remove(own)));
    }
    after.first().map_or(Ok(pairs), |step| Err(step.is_new(lang)))
}

/// What must not happen, according to `expect … holds`.
fn claims(parsed: &Parsed) -> impl Iterator<Item = Property> + Clone {
    parsed.timeline.expects.iter().filter_map(|it| match it.kind {
        FinalClaim::Holds(property) => Some(property),
        _ => None,
    })
}

/// As in a lesson, `expect … holds` has to be true in every order. `None` if it is.
fn other_orders(assignment: &Assignment, own: &Parsed, lang: Lang) -> Option<Grade> {
    // No store knows who holds the lock, so these two are about one run.
    let mut claims = claims(own).filter(|it| {
        !matches!(it, Property::NonHolderWriteAccepted | Property::TwoBelieveTheyHold)
    });
    claims.clone().next()?;
    // A goal that's missed in another order would end the search early.
    let lines =
        (0..).zip(text::lines(own)).filter(|it| own.goals().iter().all(|goal| goal.line != it.0));
    let text = lines.map(|it| it.1).collect::<Vec<_>>().join("\n");
    let report = assignment.explorer.report(&parse(&text), &mut |_| ControlFlow::Continue(()))?;
    let found = report.broken.iter().chain(&report.harm).chain(&report.possible);
    match claims.find(|claim| found.clone().any(|it| it.problem == Problem::Property(*claim))) {
        Some(claim) => Some(Grade::Fail(in_another_order(wording::property(claim, lang), lang))),
        None => (!report.complete).then(|| stopped(&report, assignment.explorer.options(), lang)),
    }
}

/// Why an answer that meets these goals passes.
pub fn met(goals: &str, lang: Lang) -> String {
    say!(lang, zh: "达到目标：{goals}。", en: "Goals met: {goals}.")
}

/// Why an answer fails although its own run meets the goals.
pub fn in_another_order(what: &str, lang: Lang) -> String {
    say!(lang,
        zh: "这一次可以，但换个次序仍可能出现：{what}。",
        en: "It works in this run, but another order may still lead to: {what}.")
}

/// Why a program fails.
pub fn is_a_program(lang: Lang) -> String {
    say!(lang, zh: "交上来的是程序，题目要的是时间线。", en: "This is a program, and the exercise asks for a timeline.")
}

/// The grade for a run that was cut short, in which anything might still have happened.
pub fn cut(lang: Lang) -> Grade {
    Grade::Stopped(say!(lang,
        zh: "事件太多，没有运行完，所以没有结论。",
        en: "The run has too many events and was cut short, so there's no answer."))
}
