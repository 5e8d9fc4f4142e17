//! What the prover needs to know about SQL scripts: their verdicts, their promises, and what their workers do in turns.

use fencelab::{explore::Answer, wording::Lang};
use fencelab_lesson::{Words, bilingual};
use fencelab_quiz::proof::{Flaw, Proof, Spot, SqlProver, TriedScript, Verdict};
use fencelab_sql::{
    Exercise, Hint, Mistake, Report, Settings, Sqlite, Statement, Table, Values, wording,
};
use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

/// Runs proofs on SQLite.
pub struct Scripts;

impl SqlProver for Scripts {
    fn try_orders(&self, proof: &Proof) -> Result<TriedScript, Flaw> {
        let Some(mut settings) = Settings::default().with_one_fault(&proof.faults) else {
            return Err(Flaw::untried(
                Spot::Field("faults".to_owned()),
                bilingual!(
                    zh: "SQL脚本的faults只能是\"crash\"和\"reply-lost\"",
                    en: "an SQL script's faults are \"crash\" and \"reply-lost\"",
                ),
            ));
        };
        settings.short_pauses = proof.short_pauses;
        let mut exercise = Exercise::read(&proof.text);
        let misspelt = exercise.excuse_misspelt_comments().map_err(|mistake| flaw(&mistake))?;
        let report = Sqlite::new()
            .and_then(|mut sqlite| fencelab_sql::check(&mut sqlite, &exercise, None, settings))
            .map_err(|mistake| flaw(&mistake))?;

        let slip = report.hints.iter().find(|hint| is_slip(hint)).map(|hint| {
            let message = Words::of(|lang| wording::hint(hint, report.lock, lang));
            Flaw::untried(Spot::Line(hint.line().unwrap_or(1)), message)
        });
        let misspelt = misspelt.first().map(|own| Flaw::unproved(Spot::Line(own.line), told(own)));
        Ok(TriedScript { verdict: verdict(&report), slip: misspelt.or(slip) })
    }

    fn has_same_promise(&self, with: &Proof, without: &Proof) -> bool {
        has_same_queries(&with.text, &without.text)
    }

    fn check_work(&self, with: &Proof, without: &Proof) -> Result<(), Words> {
        let scripts = readable(&with.text).zip(readable(&without.text));
        scripts.and_then(|(fixed, unfixed)| compare_turns(&fixed, &unfixed)).unwrap_or_else(|| {
            Err(bilingual!(zh: "没法让这些worker轮流执行。", en: "These workers can't be run in turns."))
        })
    }
}

/// A proof's script. A misspelt comment gets its own flaw, and doesn't keep the script from being read.
fn readable(text: &str) -> Option<Exercise> {
    let mut exercise = Exercise::read(text);
    exercise.excuse_misspelt_comments().ok()?;
    Some(exercise)
}

/// A script's mistakes, each in its own line.
fn flaw(mistake: &Mistake) -> Flaw {
    let one =
        |own: &Mistake| Flaw::untried(Spot::Line(own.line), Words::of(|lang| with_help(own, lang)));
    Flaw { later: mistake.all().skip(1).map(one).collect(), ..one(mistake) }
}

fn with_help(mistake: &Mistake, lang: Lang) -> String {
    format!("{}: {}", mistake.message(lang), mistake.help(lang))
}

/// A script's mistakes, and what to do about each.
pub fn told(mistake: &Mistake) -> Words {
    Words::of(|lang| {
        let all = mistake.all().map(|own| with_help(own, lang));
        all.collect::<Vec<_>>().join("\n")
    })
}

/// Whether a part of the script has no effect. Other hints say what a verdict assumes, and stand in its sentence.
fn is_slip(hint: &Hint) -> bool {
    matches!(
        hint,
        Hint::UnusedResult { .. }
            | Hint::UnmarkedGrant(_)
            | Hint::IgnoredJobEnd(_)
            | Hint::JobNeverEnded(_)
    )
}

fn verdict(report: &Report) -> Verdict {
    let answer = Words::of(|lang| wording::answer(report, lang));
    let why_empty = match report.answer {
        Answer::Broken => {
            return Verdict::Fails {
                harm: answer,
                order: Words::of(|lang| failing_order(report, lang)),
            };
        }
        Answer::Stopped | Answer::NothingToBreak => {
            let Words { zh, en } = answer;
            bilingual!(
                zh: "这段证明既没找到问题，也不能说明安全。{zh}",
                en: "this proof neither finds harm nor rules it out. {en}",
            )
        }
        Answer::Safe if report.result_never_changes => bilingual!(
            zh: "这个脚本的结果始终不变，所以什么也没证明：请让-- result查出被修改的列",
            en: "this script's result never changes, so it proves nothing: let `-- result` select the columns that are written",
        ),
        Answer::Safe => return Verdict::Holds(answer),
    };
    Verdict::Empty(Flaw::unproved(Spot::Whole, why_empty))
}

fn failing_order(report: &Report, lang: Lang) -> String {
    let events = report.example.iter().flat_map(|example| &example.events);
    events
        .map(|event| format!("{}: {}\n", event.worker, wording::event(&event.kind, lang)))
        .collect()
}

/// Whether two scripts are judged by the same `-- result` and `-- never`. One that can't be read gets its own error.
pub fn has_same_queries(one: &str, other: &str) -> bool {
    let texts = |queries: &[Statement]| -> Vec<String> {
        queries.iter().map(|query| query.with_values(&Values::new()).to_lowercase()).collect()
    };
    let (Some(one), Some(other)) = (readable(one), readable(other)) else { return true };
    texts(&one.result) == texts(&other.result) && texts(&one.never) == texts(&other.never)
}

/// Checks that in turns, every write takes effect with the fix. `None` if a script can't be run like that.
///
/// A worker that breaks the promise even in turns, as by repeating a job, is meant to be stopped. So the fix only has to
/// let through one of the largest groups that keep the promise.
fn compare_turns(fixed: &Exercise, unfixed: &Exercise) -> Option<Result<(), Words>> {
    let names: Vec<&String> = unfixed.workers.iter().map(|worker| &worker.name).collect();
    if let Some(name) =
        names.iter().find(|name| fixed.workers.iter().all(|worker| worker.name != ***name))
    {
        return Some(Err(bilingual!(zh: "少了worker {name}。", en: "Worker {name} is missing.")));
    }

    let mut rightful: Vec<Vec<&String>> = Vec::new();
    for group in groups(&names) {
        if rightful.first().is_some_and(|largest| group.len() < largest.len()) {
            break;
        }
        if Turns::of(unfixed, &group).is_some_and(|turns| turns.keeps_promise) {
            rightful.push(group);
        }
    }

    let mut first_loss = None;
    for group in if rightful.is_empty() { vec![names] } else { rightful } {
        let Some(loss) = Turns::of(fixed, &group)?.loss(&Turns::of(unfixed, &group)?) else {
            return Some(Ok(()));
        };
        first_loss.get_or_insert(loss);
    }
    first_loss.map(|Words { zh, en }| {
        Err(bilingual!(zh: "即使轮流执行，{zh}。", en: "Even when they take turns, {en}."))
    })
}

/// Each choice of some workers: the largest first, and among those, the one with the earliest workers.
fn groups<'n>(names: &[&'n String]) -> Vec<Vec<&'n String>> {
    let mut groups = vec![Vec::new()];
    for name in names.iter().rev() {
        let with_name = groups.iter().map(|rest| [std::slice::from_ref(name), rest].concat());
        groups = with_name.chain(groups.iter().cloned()).collect();
    }
    groups.retain(|group| !group.is_empty());
    groups.sort_by_key(|group| Reverse(group.len()));
    groups
}

/// What comes of workers that run one after the other.
struct Turns {
    keeps_promise: bool,
    /// The workers that change a row.
    writers: BTreeSet<String>,
    rejected: BTreeSet<String>,
    /// The cells of each column at the start, by its name.
    start: BTreeMap<String, String>,
    end: BTreeMap<String, String>,
}

impl Turns {
    fn of(script: &Exercise, names: &[&String]) -> Option<Self> {
        let mut script = script.clone();
        script.workers.retain(|worker| names.contains(&&worker.name));

        let run = fencelab_sql::in_turn(&mut Sqlite::new().ok()?, &script)?;
        let name = |place: usize| script.workers[place].name.clone();
        let rejected = (0..script.workers.len()).filter(|place| !run.succeeded.contains(place));
        Some(Self {
            keeps_promise: !run.is_forbidden,
            writers: run.writers.iter().copied().map(name).collect(),
            rejected: rejected.map(name).collect(),
            start: columns(&run.start),
            end: columns(&run.end),
        })
    }

    /// What doesn't take effect here, although it does `without` the fix. The fix may add a column, or do without one.
    fn loss(&self, without: &Self) -> Option<Words> {
        for (name, wanted) in &without.start {
            if let Some(value) = self.start.get(name).filter(|value| *value != wanted) {
                return Some(bilingual!(
                    zh: "{name}起初是“{value}”，而不是“{wanted}”",
                    en: "`{name}` starts as “{value}” instead of “{wanted}”",
                ));
            }
        }
        for worker in without.writers.difference(&without.rejected) {
            if self.rejected.contains(worker) {
                return Some(
                    bilingual!(zh: "{worker}有写入被拒绝", en: "a write of {worker} is rejected"),
                );
            }
            if !self.writers.contains(worker) {
                return Some(
                    bilingual!(zh: "{worker}什么也没写进去", en: "{worker} changes nothing"),
                );
            }
        }

        // A fix that lets in a write which used to be rejected ends with other values.
        if !without.keeps_promise || !without.rejected.is_subset(&self.rejected) {
            return None;
        }
        let mut written =
            without.end.iter().filter(|(name, end)| without.start.get(*name) != Some(end));
        written.find_map(|(name, wanted)| {
            let value = self.end.get(name).filter(|value| *value != wanted)?;
            Some(bilingual!(
                zh: "{name}最后是“{value}”，而不是“{wanted}”",
                en: "`{name}` ends as “{value}” instead of “{wanted}”",
            ))
        })
    }
}

/// The cells of each column, by its name.
fn columns(tables: &[Table]) -> BTreeMap<String, String> {
    let mut columns = BTreeMap::<String, Vec<String>>::new();
    for Table { name, rows } in tables {
        for (place, column) in rows.columns.iter().enumerate() {
            let name = if name.is_empty() { column.clone() } else { format!("{name}.{column}") };
            columns
                .entry(name)
                .or_default()
                .extend(rows.rows.iter().map(|row| row[place].to_string()));
        }
    }
    columns.into_iter().map(|(name, cells)| (name, cells.join(", "))).collect()
}
