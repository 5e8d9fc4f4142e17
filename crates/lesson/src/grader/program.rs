//! Grades a repaired program: it still does the exercise's work, and it's safe in every order.

use super::{
    outcome::Outcome,
    step::{Step, What, same_clients, steps},
    terms::Terms,
    trial::Trial,
    unlocked::{keeps_lock, sent_writes},
};
use fencelab::{
    explore::{Answer, Problem, game::Stake},
    ids::StoreId,
    program::Program,
    say,
    timeline::{
        Parsed,
        ast::{Action, Property, Statement},
    },
    wording::{self, Lang},
};
use std::ops::ControlFlow;

/// The stores whose contents count. The others only coordinate the workers: gateways, and markers that no goal names.
pub fn result_stores(program: &Program) -> Vec<String> {
    let all = program.statements();
    let actions = all.timeline.lines.iter().filter_map(|line| match &line.statement {
        Statement::Do(_, action) => Some(action),
        _ => None,
    });
    let is_marker = |id: StoreId| {
        let mut actions = actions.clone();
        !all.timeline.goals.is_empty()
            && actions.clone().any(|it| matches!(it, Action::Read { store, .. } if *store == id))
            && !actions.any(
                |it| matches!(it, Action::Write(it) if it.store == id && (it.adds || it.from_read)),
            )
    };
    let stores = (0..).map(StoreId).zip(&all.timeline.stores).filter(|(id, spec)| {
        all.timeline.goals.iter().any(|it| it.store == *id)
            || spec.forwards.is_none() && !is_marker(*id)
    });
    stores.map(|(id, _)| all.timeline.cast.store(id).raw().to_owned()).collect()
}

/// The steps of all workers, whether or not a run gets there.
pub fn all_steps(program: &Program, stores: &[String]) -> Vec<Step> {
    let with_worker = |step: Step| Step { text: format!("{} {}", step.subject, step.text), ..step };
    steps(program.statements(), stores).into_iter().map(with_worker).collect()
}

/// Grades a program that has the instructor's goals. An error is the reason why it fails.
pub fn grade(
    terms: &Terms,
    given: &Program,
    (parsed, own): (&Parsed, &Program),
    lang: Lang,
) -> Result<Outcome, String> {
    let [names, own_names] =
        [given, own].map(|it| it.workers.iter().map(|it| it.name.clone()).collect::<Vec<_>>());
    same_clients(&names, &own_names, lang)?;
    let [before, after] = [given, own].map(|program| all_steps(program, &terms.stores));
    same_work(&before, &after, terms, lang)?;
    if let Err(outcome) = same_results(given, own, &terms.stores, terms.stake(), lang) {
        return Ok(outcome);
    }
    if let Some(rules) = &terms.level {
        return Ok(rules.grade(parsed.text(), lang));
    }
    let Some(report) =
        terms.explorer.for_exercise().report(parsed, &mut |_| ControlFlow::Continue(()))
    else {
        return Err(say!(lang, zh: "这个程序读不懂。", en: "This program can't be read."));
    };
    // Two workers that write `-1 from read` sell one item twice, and the row still isn't negative.
    let adds_from_read = |all: &[Step]| {
        all.iter().filter_map(Step::written).any(|it| it.from_read && it.adds.is_some())
    };
    let may_hide_loss = adds_from_read(&after) && !adds_from_read(&before);
    let spoils = |problem| match problem {
        Problem::Deadlock | Problem::Starved => true,
        Problem::Property(Property::AcknowledgedWriteLost | Property::Oversold) => may_hide_loss,
        _ => false,
    };
    let answer = wording::report::answer(&report, lang);
    match (report.answer, report.unallowed_harm().find(|it| spoils(it.problem))) {
        (Answer::Broken, _) => Err(answer),
        (_, Some(harm)) => {
            let what = wording::report::finding(harm, lang);
            Err(
                say!(lang, zh: "这样改不算数，可能出错：{what}", en: "This repair doesn't count. It can go wrong: {what}"),
            )
        }
        (Answer::Safe, None) => Ok(Outcome::Pass(answer)),
        (Answer::Stopped | Answer::NothingToBreak, None) => {
            Ok(Outcome::stopped(&report, terms.explorer, lang))
        }
    }
}

/// Checks that the workers get as much done as the given ones, alone and in turns. `stake` says which writes need the lock.
pub fn same_results(
    given: &Program,
    own: &Program,
    stores: &[String],
    stake: Option<Stake>,
    lang: Lang,
) -> Result<(), Outcome> {
    let names: Vec<_> = given.workers.iter().map(|worker| worker.name.clone()).collect();
    let in_turn = (2..=names.len()).map(|count| &names[..count]);
    for group in names.chunks(1).chain(in_turn) {
        let [before, after] = [given, own].map(|it| Trial::new(it, group));
        if after.run.cut {
            return Err(Outcome::cut(lang));
        }
        let needs_lock = match stake {
            Some(Stake::Goals) => Vec::new(),
            // Without a lock, nobody releases another's.
            Some(Stake::ForeignRelease) => sent_writes(&after.parsed, &after.run),
            _ => after.blind_writes(stores),
        };
        keeps_lock(&sent_writes(&before.parsed, &before.run), &needs_lock, lang)
            .map_err(Outcome::Fail)?;
        let Some(what) = before.is_missed_by(&after, stores, lang) else { continue };
        let who = group.join(&say!(lang, zh: "、", en: ", "));
        return Err(Outcome::Fail(match group.len() {
            1 => say!(lang, zh: "{who}单独运行时，{what}。", en: "When {who} runs alone, {what}."),
            _ => say!(lang, zh: "{who}依次运行时，{what}。", en: "When {who} run in turn, {what}."),
        }));
    }
    Ok(())
}

/// Checks that each worker has the exercise's writes and jobs, and no other writes.
fn same_work(before: &[Step], after: &[Step], terms: &Terms, lang: Lang) -> Result<(), String> {
    let does = |given: &Step, own: &Step| given.is_done_by(own) && given.mishaps == own.mishaps;
    if let Some(step) = missing_work(before, after, does) {
        return Err(step.is_missing(lang));
    }
    let added = added_write(before, after, terms.document.parsed(), does);
    added.map_or(Ok(()), |step| Err(step.is_new(lang)))
}

/// The first write, job or read of the given steps that none of the others `does`.
pub fn missing_work<'s>(
    before: &'s [Step],
    after: &[Step],
    does: fn(&Step, &Step) -> bool,
) -> Option<&'s Step> {
    let is_work = |step: &&Step| match &step.what {
        What::Write(_) | What::Job(..) => true,
        // A read that only prepares a write may go, as in `write +1`.
        What::Read(target) => !(before.iter().filter(|it| it.subject == step.subject))
            .any(|it| it.written().is_some_and(|it| it.target == *target)),
        What::Acquire | What::Guard(_) | What::Retry | What::Trouble(_) | What::Other(_) => false,
    };
    before.iter().filter(is_work).find(|it| !after.iter().any(|own| does(it, own)))
}

/// The first write that neither `does` nor undoes one of the given steps. `scene` has the goals.
pub fn added_write<'s>(
    before: &[Step],
    after: &'s [Step],
    scene: &Parsed,
    does: fn(&Step, &Step) -> bool,
) -> Option<&'s Step> {
    let undoes = |given: &Step, own: &Step| {
        let both = given.written().zip(own.written());
        both.is_some_and(|(given, own)| {
            let mut named =
                scene.timeline.goals.iter().map(|it| scene.timeline.cast.store(it.store).raw());
            let is_named = named.any(|name| own.target.stores.iter().any(|it| it == name));
            let is_inverse =
                given.adds.is_some() && own.adds == given.adds.and_then(i64::checked_neg);
            own.undoing && given.target == own.target && (is_inverse || !is_named)
        })
    };
    after.iter().find(|own| {
        own.written().is_some() && !before.iter().any(|it| does(it, own) || undoes(it, own))
    })
}
