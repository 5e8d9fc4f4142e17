//! Grades a changed timeline: it still tells the exercise's story, and its run meets the goals.

use super::{
    objection::Objection,
    orders::{self, Unproved},
    outcome::Outcome,
    step::{Step, What, same_clients},
    story::Story,
    terms::Terms,
    unlocked::breaks_with_the_lock,
};
use fencelab::{
    Run, say,
    sim::EventKind,
    timeline::{
        Parsed,
        ast::{FinalClaim, Property},
    },
    verdict::{Checked, Expected},
    wording::{self, Lang},
};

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
    if timeline.expects.is_empty() && parsed.timeline.goals.is_empty() {
        return Err(say!(lang,
            zh: "题目没有目标：加上expect、always或finally行",
            en: "the exercise has no goal: add an `expect`, `always` or `finally` line"));
    }
    let stores = timeline.cast.stores.iter().zip(&timeline.stores);
    Ok(stores.filter(|(_, spec)| spec.forwards.is_none()).map(|(name, _)| name.clone()).collect())
}

/// Whether students have to make something go wrong.
pub fn is_to_break(parsed: &Parsed) -> bool {
    parsed.timeline.expects.iter().any(|expect| orders::asks_for_harm(&expect.kind))
}

/// Grades a timeline that has the instructor's goals. An error is the reason why it fails.
pub fn grade(terms: &Terms, answer: Parsed, lang: Lang) -> Result<Outcome, String> {
    let given = Story::new(terms.document.parsed().clone(), &terms.stores);
    let own = Story::new(answer, &terms.stores);
    let Story { parsed, run, .. } = &own;
    let cast = &parsed.timeline.cast;
    same_clients(&given.parsed.timeline.cast.clients, &cast.clients, lang)?;
    if run.cut {
        return Ok(Outcome::cut(lang));
    }
    let is_to_break = is_to_break(&given.parsed);
    if is_to_break {
        same_design(&given, &own, lang)?;
    } else {
        same_story(&given, &own, lang)?;
        still_works(&given, &own, lang)?;
    }
    if let Some(missed) = run.missed_goals.first() {
        return Err(wording::missed_goal(&missed.goal, missed.value, cast, lang));
    }
    let expects: Vec<&Checked> =
        run.expectations.iter().filter(|it| matches!(it.expected, Expected::Final(_))).collect();
    if let Some(unmet) = expects.iter().find(|it| !it.passed) {
        return Err(wording::expectation(unmet, cast, lang));
    }
    if !is_to_break {
        let claims: Vec<FinalClaim> =
            parsed.timeline.expects.iter().map(|expect| expect.kind).collect();
        match orders::unproved(parsed.text(), &claims, terms.explorer) {
            Some(Unproved::Happens(property)) => {
                return Err(Objection::in_another_order(property, lang).message(lang));
            }
            Some(Unproved::Stopped(_, Some(report))) => {
                return Ok(Outcome::stopped(&report, terms.explorer, lang));
            }
            Some(Unproved::Stopped(_, None)) => return Ok(Outcome::cut(lang)),
            None => {}
        }
    }
    let goals = parsed.timeline.goals.iter().map(|goal| goal.span.of(parsed.text()).to_owned());
    let all: Vec<_> =
        expects.iter().map(|it| wording::expected(it.expected, cast, lang)).chain(goals).collect();
    Ok(Outcome::met(&all, lang))
}

/// To break a design, students may change times and add faults. They keep its locks, stores and writes.
fn same_design(given: &Story, own: &Story, lang: Lang) -> Result<(), String> {
    let [names, own_names] = [given, own].map(|story| {
        let cast = &story.parsed.timeline.cast;
        [&cast.locks[..], &cast.stores].concat()
    });
    same_clients(&names, &own_names, lang)?;
    // Without its `raise` or its check, a design is easier to break, but it's another design.
    let is_design =
        |step: &&Step| !matches!(step.what, What::Trouble(_) | What::Retry | What::Other(_));
    let [before, after] = [given, own].map(|story| story.steps.iter().filter(is_design).collect());
    pairs(before, after, Step::is_done_by, lang)?;
    breaks_with_the_lock(given, own, lang).map_err(|objection| objection.message(lang))
}

/// To repair a design, students may change settings and add guards. What happens to it stays, in its order.
fn same_story(given: &Story, own: &Story, lang: Lang) -> Result<(), String> {
    let is_read = |it: &&Step| matches!(it.what, What::Read(_));
    let is_kept = |read: &Step| own.steps.iter().any(|step| read.is_done_by(step));
    if let Some(read) = given.steps.iter().filter(is_read).find(|read| !is_kept(read)) {
        return Err(read.is_missing(lang));
    }
    let [before, after] = [given, own].map(|story| {
        let may_move =
            |step: &Step| matches!(step.what, What::Read(_) | What::Guard(_) | What::Other(_));
        let mut steps: Vec<&Step> = story.steps.iter().filter(|step| !may_move(step)).collect();
        steps.sort_by_key(|step| story.start_of(step));
        steps
    });
    let pairs = pairs(before, after, |a, b| a.is_done_by(b) && a.mishaps == b.mishaps, lang)?;
    // An added line without a time delays those below it, so only the order is compared.
    let moments = |step: &Step, story: &Story| {
        let (at, line) = story.start_of(step);
        [(at, line), (at.plus(step.length), line)]
    };
    let all: Vec<_> = (pairs.iter())
        .flat_map(|(a, b)| {
            moments(a, given).into_iter().zip(moments(b, own)).map(move |it| (*a, it))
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
    Ok(())
}

/// A repair doesn't shut clients out, unless the goals ask for that.
fn still_works(given: &Story, own: &Story, lang: Lang) -> Result<(), String> {
    let expects = &own.parsed.timeline.expects;
    let [holders, own_holders] = [given, own].map(|Story { parsed, run, .. }| {
        let holders = run.events.iter().filter_map(|it| match it.kind {
            EventKind::Granted { client, .. } => Some(parsed.timeline.cast.client(client).raw()),
            _ => None,
        });
        holders.collect::<Vec<_>>()
    });
    // If the bug is that two clients hold the lock, then one of them has to be denied.
    let may_deny = expects.iter().any(|expect| {
        matches!(
            expect.kind,
            FinalClaim::Holds(Property::TwoBelieveTheyHold | Property::JobRanTwice)
        )
    });
    if let Some(name) = holders.iter().find(|it| !own_holders.contains(it))
        && (!may_deny || own_holders.is_empty())
    {
        return Err(
            say!(lang, zh: "{name}再也拿不到锁了。", en: "{name} no longer gets the lock."),
        );
    }
    let [writers, own_writers] = [&given.run, &own.run].map(|run| {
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
    let is_wanted =
        writers == 1 && expects.iter().any(|it| !matches!(it.kind, FinalClaim::Holds(_)));
    if writers > 0 && own_writers == 0 && !is_wanted {
        return Err(say!(lang, zh: "没有一次写入被接受。", en: "No write is accepted any more."));
    }
    let is_done = |run: &Run| run.jobs.iter().any(|it| it.finished);
    match is_done(&given.run) && !is_done(&own.run) {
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
