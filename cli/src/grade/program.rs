//! Grades a repaired program: it still does the exercise's work, and it's safe in every order.

use super::{
    Grade,
    assignment::Assignment,
    unlocked::{Sent, keeps_lock, sent_writes},
    work::{Step, What, same_clients, steps},
};
use fencelab::{
    Headline, Run,
    explore::{Answer, Options, Problem, Report, game::Stake},
    ids::{RowId, StoreId, Value},
    program::Program,
    say,
    sim::{Change, EventKind},
    store::{Policy, Reason},
    timeline::{
        Parsed,
        ast::{Action, Property, Statement},
        parse,
    },
    wording::{self, Lang},
};
use std::{collections::BTreeMap, ops::ControlFlow};

/// The stores whose contents count. The others only coordinate the workers: gateways, and markers that no goal names.
pub fn result_stores(program: &Program) -> Vec<String> {
    let all = program.statements();
    let actions = all.timeline.lines.iter().filter_map(|line| match &line.statement {
        Statement::Do(_, action) => Some(action),
        _ => None,
    });
    let is_marker = |id: StoreId| {
        let mut actions = actions.clone();
        !all.goals().is_empty()
            && actions.clone().any(|it| matches!(it, Action::Read { store, .. } if *store == id))
            && !actions.any(
                |it| matches!(it, Action::Write(it) if it.store == id && (it.adds || it.from_read)),
            )
    };
    let stores = (0..).map(StoreId).zip(&all.timeline.stores).filter(|(id, spec)| {
        all.goals().iter().any(|it| it.store == *id) || spec.forwards.is_none() && !is_marker(*id)
    });
    stores.map(|(id, _)| all.timeline.cast.store(id).raw().to_owned()).collect()
}

/// The steps of all workers, whether or not a run gets there.
fn all_steps(program: &Program, stores: &[String]) -> Vec<Step> {
    let with_worker = |step: Step| Step { text: format!("{} {}", step.client, step.text), ..step };
    steps(program.statements(), stores).into_iter().map(with_worker).collect()
}

/// Grades a program that has the instructor's goals. An error is the reason why it fails.
pub fn grade(
    assignment: &Assignment,
    given: &Program,
    (parsed, own): (&Parsed, &Program),
    lang: Lang,
) -> Result<Grade, String> {
    let [names, own_names] =
        [given, own].map(|it| it.workers.iter().map(|it| it.name.clone()).collect::<Vec<_>>());
    same_clients(&names, &own_names, lang)?;
    let [before, after] = [given, own].map(|program| all_steps(program, &assignment.stores));
    same_work(&before, &after, assignment, lang)?;
    let in_turn = (2..=names.len()).map(|count| &names[..count]);
    for group in names.chunks(1).chain(in_turn) {
        let [before, after] = [given, own].map(|it| Trial::new(it, group));
        if after.run.cut {
            return Ok(super::timeline::cut(lang));
        }
        let needs_lock = match assignment.stake() {
            Some(Stake::Goals) => Vec::new(),
            // Without a lock, nobody releases another's.
            Some(Stake::ForeignRelease) => sent_writes(&after.parsed, &after.run),
            _ => after.blind_writes(&assignment.stores),
        };
        keeps_lock(&sent_writes(&before.parsed, &before.run), &needs_lock, lang)?;
        let Some(what) = before.is_missed_by(&after, &assignment.stores, lang) else { continue };
        let who = group.join(&say!(lang, zh: "、", en: ", "));
        return Err(match group.len() {
            1 => say!(lang, zh: "{who}单独运行时，{what}。", en: "When {who} runs alone, {what}."),
            _ => say!(lang, zh: "{who}依次运行时，{what}。", en: "When {who} run in turn, {what}."),
        });
    }
    if let Some(rules) = &assignment.level {
        return Ok(rules.grade(parsed.text(), lang));
    }
    let Some(report) = assignment.explorer.report(parsed, &mut |_| ControlFlow::Continue(()))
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
    match (report.answer, report.harm.iter().find(|it| spoils(it.problem))) {
        (Answer::Broken, _) => Err(answer),
        (_, Some(harm)) => {
            let what = wording::report::finding(harm, lang);
            Err(
                say!(lang, zh: "这样改不算数，可能出错：{what}", en: "This repair doesn't count. It can go wrong: {what}"),
            )
        }
        (Answer::Safe, None) => Ok(Grade::Pass(answer)),
        (Answer::Stopped | Answer::NothingToBreak, None) => {
            Ok(stopped(&report, assignment.explorer.options(), lang))
        }
    }
}

/// The grade for a search that didn't come to an end.
pub fn stopped(report: &Report, Options { states_max, .. }: Options, lang: Lang) -> Grade {
    Grade::Stopped(match report.states >= states_max {
        true => say!(lang,
            zh: "搜索到{states_max}个状态的上限就停止了，没有结论。可以用--states调高上限。",
            en: "The search stopped at its limit of {states_max} states, without an answer. Raise it with --states."),
        false => wording::report::answer(report, lang),
    })
}

/// Checks that each worker has the exercise's writes and jobs, and no other writes.
fn same_work(
    before: &[Step],
    after: &[Step],
    assignment: &Assignment,
    lang: Lang,
) -> Result<(), String> {
    let does = |given: &Step, own: &Step| given.is_done_by(own) && given.mishaps == own.mishaps;
    let is_work = |step: &&Step| match &step.what {
        What::Write(_) | What::Job(..) => true,
        // A read that only prepares a write may go, as in `write +1`.
        What::Read(target) => !(before.iter().filter(|it| it.client == step.client))
            .any(|it| it.written().is_some_and(|it| it.target == *target)),
        What::Acquire | What::Guard(_) | What::Retry | What::Trouble(_) => false,
    };
    if let Some(step) =
        before.iter().filter(is_work).find(|it| !after.iter().any(|own| does(it, own)))
    {
        return Err(step.is_missing(lang));
    }
    let scene = &assignment.document.parsed;
    let undoes = |given: &Step, own: &Step| {
        let both = given.written().zip(own.written());
        both.is_some_and(|(given, own)| {
            let mut named =
                scene.goals().iter().map(|it| scene.timeline.cast.store(it.store).raw());
            let is_named = named.any(|name| own.target.stores.iter().any(|it| it == name));
            let is_inverse =
                given.adds.is_some() && own.adds == given.adds.and_then(i64::checked_neg);
            own.undoing && given.target == own.target && (is_inverse || !is_named)
        })
    };
    let is_new = |own: &&Step| {
        own.written().is_some() && !before.iter().any(|it| does(it, own) || undoes(it, own))
    };
    after.iter().find(is_new).map_or(Ok(()), |step| Err(step.is_new(lang)))
}

/// A run of some workers, one after the other. Nothing goes wrong in it by bad luck, so a repair has to get as much done.
struct Trial {
    parsed: Parsed,
    run: Run,
    is_alone: bool,
    has_everybody: bool,
}

impl Trial {
    fn new(program: &Program, group: &[String]) -> Self {
        let mut part = program.clone();
        let worker = |name: &String| program.workers.iter().find(|it| it.name == *name).cloned();
        part.workers = group.iter().filter_map(worker).collect();
        let parsed = parse(&part.in_turn());
        let (is_alone, has_everybody) = (group.len() == 1, group.len() == program.workers.len());
        Self { run: fencelab::run(&parsed.timeline), parsed, is_alone, has_everybody }
    }

    /// Whether its result is the right one. If not, the exercise's bug shows even here.
    fn is_right(&self) -> bool {
        let is_cause = |property| {
            use Property::{
                GrantOrderBroken, NonHolderWriteAccepted, TokensRegressed, TwoBelieveTheyHold,
            };
            matches!(
                property,
                GrantOrderBroken | NonHolderWriteAccepted | TokensRegressed | TwoBelieveTheyHold
            )
        };
        // One of several workers needn't reach a `finally`.
        let mut goals = self
            .parsed
            .goals()
            .iter()
            .filter(|it| it.always || !self.is_alone || self.has_everybody);
        self.run.verdicts.iter().all(|it| it.holds() || is_cause(it.property))
            && self.run.events.iter().all(|it| !matches!(it.kind, EventKind::Denied { .. }))
            && goals.all(|it| Headline::of_goal(&self.parsed, &self.run, it).is_none())
    }

    /// The value at the start and after each change, for each row of these stores that has any.
    fn rows(&self, stores: &[String]) -> BTreeMap<(&str, &str), Vec<Option<Value>>> {
        let (timeline, mut rows) = (&self.parsed.timeline, BTreeMap::new());
        for (store, spec) in (0..).map(StoreId).zip(&timeline.stores) {
            for (row, value) in &spec.data {
                rows.insert(self.name(store, *row), vec![Some(*value)]);
            }
        }
        for change in self.run.events.iter().flat_map(|it| &it.changes) {
            if let Change::Row { store, row, state, .. } = change {
                rows.entry(self.name(*store, *row)).or_insert_with(|| vec![None]).push(state.value);
            }
        }
        rows.retain(|(store, _), _| stores.iter().any(|it| it == store));
        rows.values_mut().for_each(Vec::dedup);
        rows
    }

    fn name(&self, store: StoreId, row: RowId) -> (&str, &str) {
        let cast = &self.parsed.timeline.cast;
        (cast.store(store).raw(), cast.row(row).raw())
    }

    /// Whether a right program would change this row, too, even if this one gets its value wrong.
    fn has_to_change(&self, name: (&str, &str), values: &[Option<Value>]) -> bool {
        let mut goals = self
            .parsed
            .goals()
            .iter()
            .filter(|it| it.always && self.name(it.store, it.row) == name);
        match values.get(1) {
            Some(first) => goals.all(|it| it.comparison.holds(*first, &self.parsed.timeline.cast)),
            None => self.run.events.iter().any(|it| {
                matches!(it.kind, EventKind::WriteRejected { request, reason }
                    if self.name(request.store, request.row) == name
                        && matches!(reason, Reason::Stale { .. } | Reason::Duplicate { .. }))
            }),
        }
    }

    /// The writes to these stores that replace a value whatever it is. Without the lock, none of them would count as lost.
    fn blind_writes(&self, stores: &[String]) -> Vec<Sent> {
        let timeline = &self.parsed.timeline;
        let mut all = sent_writes(&self.parsed, &self.run);
        all.retain(|Sent { request, .. }| {
            let spec = &timeline.stores[request.store.index()];
            let is_conditional = match spec.policy.value {
                Policy::Version | Policy::Content => request.read.is_some(),
                policy => policy == Policy::Absent,
            };
            let name = self.name(request.store, request.row).0;
            let counts = spec.forwards.is_some() || stores.iter().any(|store| store == name);
            counts && !is_conditional && !request.adds && request.based_on.is_none()
        });
        all
    }

    /// What the student's run lacks of this one's result.
    fn is_missed_by(&self, own: &Self, stores: &[String], lang: Lang) -> Option<String> {
        let (is_right, before, after) = (self.is_right(), self.rows(stores), own.rows(stores));
        for name in before.keys().chain(after.keys()) {
            let [given, changed] =
                [&before, &after].map(|it| it.get(name).map_or(&[][..], |it| it));
            let [wanted, found] = [(self, given), (own, changed)].map(|(trial, values)| {
                let last = values.last().copied().flatten();
                last.map_or(say!(lang, zh: "空", en: "nothing"), |it| {
                    format!("\"{}\"", trial.parsed.timeline.cast.value(it))
                })
            });
            let place = if name.1.is_empty() {
                name.0.to_owned()
            } else {
                format!("{} row {}", name.0, name.1)
            };
            if is_right && wanted != found {
                return Some(say!(lang,
                    zh: "{place}最后是{found}，应该是{wanted}",
                    en: "{place} ends with {found} instead of {wanted}"));
            }
            if !is_right && changed.len() < 2 && self.has_to_change(*name, given) {
                return Some(
                    say!(lang, zh: "{place}没有被写入", en: "nothing is written to {place}"),
                );
            }
        }
        let [wanted, done] =
            [self, own].map(|it| it.run.jobs.iter().filter(|it| it.finished).count());
        (done < if is_right { wanted } else { wanted.min(1) })
            .then(|| say!(lang, zh: "有任务没有做完", en: "a job doesn't get done"))
    }
}
