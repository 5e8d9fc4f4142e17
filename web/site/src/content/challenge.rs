//! Reads a challenge as its author writes it, and has the SQL checker judge its script and its fixes.

mod doubts;

use crate::{content::spot, problem::Problem};
use fencelab::{explore::Answer, say, wording::Lang};
use fencelab_lesson::{
    Words, bilingual,
    sql::challenge::{ChallengeView, Fix, Request, Table},
};
use fencelab_sql::{
    Exercise, Mistake, Report, Script, Settings, Sqlite, Stuck, Worker, setup_and_script,
    starting_tables, without_unclear_comments, wording,
};
use serde::Deserialize;
use std::{collections::BTreeSet, path::Path};

/// Every challenge has these keys, so that they don't tell which of them its fixes need.
const COMMON_KEYS: [&str; 10] = ["=", "<", "<=", ">", ">=", ",", "AND", "OR", "(", ")"];

/// The contents of a challenge's file.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChallengeFile {
    #[serde(default)]
    pub chapter: Words,
    pub misconception: Option<String>,
    pub title: Words,
    pub story: Words,
    pub must: Words,
    explain: Words,
    #[serde(default)]
    hints: Vec<Words>,
    #[serde(default)]
    faults: Vec<String>,
    #[serde(default)]
    at_every_step: bool,
    sql: String,
    #[serde(default)]
    further_data: Vec<String>,
    fixes: Vec<FixFile>,
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
struct FixFile {
    title: Words,
    script: String,
}

/// A challenge whose script isn't safe, and whose fixes aren't broken.
#[derive(Clone)]
pub struct Challenge {
    pub id: String,
    pub written: ChallengeFile,
    /// The near misses of special comments, which its script no longer has.
    pub unclear_comments: Vec<Problem>,
    exercise: Exercise,
    /// The subjects of its fixes' doubts. They don't keep a reader's answer from winning.
    accepted_doubts: Vec<String>,
    setup_and_script: [String; 2],
    tables: Vec<Table>,
    /// The words of the script and its fixes.
    words: BTreeSet<String>,
    /// About the script, and then about each fix.
    reports: Vec<Report>,
}

fn problem(say: impl Fn(Lang) -> String) -> Problem {
    Words::of(say).into()
}

fn unreadable(mistake: &Mistake, text: &str) -> Problem {
    let line = text.lines().nth(mistake.line as usize - 1).unwrap_or_default().trim();
    problem(|lang| {
        let (message, help) = (mistake.message(lang), mistake.help(lang));
        say!(lang, zh: "“{line}”：{message}：{help}", en: "`{line}`: {message}: {help}")
    })
}

fn take_unclear_comments(text: &mut String) -> Vec<Problem> {
    let (rest, unclear) = without_unclear_comments(text);
    let problems = unclear.iter().map(|own| unreadable(own, text).unproved_if(true)).collect();
    *text = rest;
    problems
}

impl ChallengeFile {
    /// Tries every order of the script and of each fix.
    ///
    /// # Errors
    /// The first mistake, with its place in `file`.
    pub fn judge(mut self, id: &str, file: &Path) -> Result<Challenge, Problem> {
        let at = |path: &'static str| move |problem: Problem| problem.at(spot::of(file, path));
        let settings = self.settings().map_err(at("faults"))?;
        let mut unclear_comments: Vec<Problem> =
            take_unclear_comments(&mut self.sql).into_iter().map(at("sql")).collect();
        let in_further_data = self.further_data.iter_mut().flat_map(take_unclear_comments);
        unclear_comments.extend(in_further_data.map(at("further_data")));
        let mut exercise = Exercise::parse(&self.sql)
            .map_err(|mistake| unreadable(&mistake, &self.sql))
            .map_err(at("sql"))?;
        exercise.is_judged_at_every_step = self.at_every_step;
        let setup_and_script = self.setup_and_script().map_err(at("sql"))?;
        let mut reports = vec![self.not_safe_yet(&exercise, settings).map_err(at("sql"))?];
        let tables = tables(&exercise);
        self.add_further_data(&mut exercise, settings).map_err(at("further_data"))?;
        let mut accepted_doubts = Vec::new();
        let mut judged = self.unbroken_fixes(&exercise, settings);
        if judged.is_err() {
            // A fix may fail only because it rules out a takeover. Readers may then do as its author does.
            accepted_doubts.push(Stuck::SUBJECT.to_owned());
            exercise.accept_doubts(&accepted_doubts);
            judged = self.unbroken_fixes(&exercise, settings);
        }
        let (fixes, fix_reports) = judged.map_err(at("fixes"))?;
        reports.extend(fix_reports);
        if self.fixes.is_empty() {
            return Err(at("fixes")(Problem::new(bilingual!(
                zh: "看不出这一关能不能通过：加上[[fixes]]，写上title和script",
                en: "nothing shows that it can be won: add [[fixes]] with a title and a script",
            ))));
        }
        let scripts = fixes.iter().chain([&exercise.script]);
        let words = scripts.flat_map(Script::words).flatten().collect();
        accepted_doubts.extend(doubts::accept(&mut exercise, &fixes, &mut reports));
        Ok(Challenge {
            id: id.to_owned(),
            written: self,
            unclear_comments,
            exercise,
            accepted_doubts,
            setup_and_script,
            tables,
            words,
            reports,
        })
    }

    fn settings(&self) -> Result<Settings, Problem> {
        Settings::default().with_one_fault(&self.faults).ok_or_else(|| {
            Problem::new(bilingual!(
                zh: "SQL关卡的faults只能是\"crash\"和\"reply-lost\"",
                en: "a challenge's faults are \"crash\" and \"reply-lost\"",
            ))
        })
    }

    fn setup_and_script(&self) -> Result<[String; 2], Problem> {
        setup_and_script(&self.sql).ok_or_else(|| {
            Problem::new(bilingual!(
                zh: "读者编辑的是一段脚本，所以所有worker要执行同样的语句，而且脚本不能和worker或`-- result`写在同一行：请分行写",
                en: "a reader edits one script, so all workers have to run the same statements, and those can't share a line with a worker or with `-- result`: give the script lines of its own",
            ))
        })
    }

    /// A script that is only "not proved" gets a warning, since earlier releases have called it broken.
    fn not_safe_yet(&self, exercise: &Exercise, settings: Settings) -> Result<Report, Problem> {
        let report =
            check(exercise, None, settings).map_err(|mistake| unreadable(&mistake, &self.sql))?;
        if [Answer::Broken, Answer::NothingToBreak].contains(&report.answer) {
            return Ok(report);
        }
        Err(not_broken(&report))
    }

    /// Runs the challenge's script on each, so that a mistake in it isn't blamed on a fix.
    fn add_further_data(&self, exercise: &mut Exercise, settings: Settings) -> Result<(), Problem> {
        for (number, text) in (1..).zip(&self.further_data) {
            exercise.add_further_data(text).map_err(|mistake| unreadable(&mistake, text))?;
            let further = &exercise.further[exercise.further.len() - 1];
            check(further, None, settings).map_err(|mistake| {
                problem(|lang| {
                    let (message, help) = (mistake.message(lang), mistake.help(lang));
                    say!(lang,
                        zh: "用第{number}组数据时：{message}：{help}",
                        en: "with further data {number}: {message}: {help}")
                })
            })?;
        }
        Ok(())
    }

    fn unbroken_fixes(
        &self,
        exercise: &Exercise,
        settings: Settings,
    ) -> Result<(Vec<Script>, Vec<Report>), Problem> {
        self.fixes.iter().map(|fix| self.unbroken(fix, exercise, settings)).collect()
    }

    /// A fix that isn't proved is no mistake, since earlier releases have called more scripts safe.
    fn unbroken(
        &self,
        fix: &FixFile,
        exercise: &Exercise,
        settings: Settings,
    ) -> Result<(Script, Report), Problem> {
        let explain = |mistake: Mistake| {
            unreadable(&mistake, if mistake.is_in_exercise { &self.sql } else { &fix.script })
        };
        let script = Script::parse(&fix.script).map_err(explain)?;
        let report = check(exercise, Some(&script), settings).map_err(explain)?;
        if [Answer::Safe, Answer::NothingToBreak].contains(&report.answer) {
            return Ok((script, report));
        }
        Err(not_safe(fix, &report))
    }

    /// Each text for readers, with the key that leads to it.
    pub fn texts(&self) -> Vec<(&'static str, &Words)> {
        let mut texts = vec![
            ("title", &self.title),
            ("story", &self.story),
            ("must", &self.must),
            ("explain", &self.explain),
        ];
        texts.extend(self.hints.iter().map(|hint| ("hints", hint)));
        texts.extend(self.fixes.iter().map(|fix| ("fixes", &fix.title)));
        texts
    }
}

fn not_broken(report: &Report) -> Problem {
    problem(|lang| {
        let answer = wording::answer(report, lang);
        say!(lang,
            zh: "读者要从一个会出错的脚本开始，可是没有顺序能弄坏它。{answer}",
            en: "readers have to start from a broken script, but no order breaks this one. {answer}")
    })
}

fn not_safe(fix: &FixFile, report: &Report) -> Problem {
    problem(|lang| {
        let (title, answer) = (fix.title.in_lang(lang), wording::answer(report, lang));
        say!(lang, zh: "“{title}”这个改法不安全。{answer}", en: "the fix “{title}” isn't safe. {answer}")
    })
}

fn check(
    exercise: &Exercise,
    answer: Option<&Script>,
    settings: Settings,
) -> Result<Report, Mistake> {
    fencelab_sql::check(&mut Sqlite::new()?, exercise, answer, settings)
}

/// The exercise has been checked, so its setup runs.
fn tables(exercise: &Exercise) -> Vec<Table> {
    let tables = Sqlite::new().ok().and_then(|mut sqlite| starting_tables(&mut sqlite, exercise));
    tables.iter().flatten().map(shown).collect()
}

fn shown(fencelab_sql::Table { name, rows }: &fencelab_sql::Table) -> Table {
    let cells = rows.rows.iter().map(|row| row.iter().map(ToString::to_string).collect());
    Table {
        name: name.clone(),
        columns: rows.columns.clone(),
        rows: cells.collect(),
        differs: Vec::new(),
    }
}

fn request(worker: &Worker) -> Request {
    Request { worker: worker.name.clone(), values: wording::request(worker) }
}

impl Challenge {
    /// What a page gets.
    pub fn view(&self, lang: Lang) -> ChallengeView {
        let written = &self.written;
        let text = |words: &Words| words.in_lang(lang).to_owned();
        let fix = |fix: &FixFile| Fix { title: text(&fix.title), script: fix.script.trim().into() };
        let [setup, script] = self.setup_and_script.clone();
        let names = self.names();
        ChallengeView {
            id: self.id.clone(),
            title: text(&written.title),
            story: text(&written.story),
            must: text(&written.must),
            explain: text(&written.explain),
            hints: written.hints.iter().map(text).collect(),
            exercise: written.sql.clone(),
            further_data: written.further_data.clone(),
            at_every_step: written.at_every_step,
            accepted_doubts: self.accepted_doubts.clone(),
            faults: written.faults.clone(),
            setup,
            tables: self.tables.clone(),
            requests: self.exercise.workers.iter().map(request).collect(),
            script,
            keywords: self.keywords(&names),
            names,
            fixes: written.fixes.iter().map(fix).collect(),
        }
    }

    /// A phone shows only the first few, so the token and the last columns, such as a fence, come first.
    fn names(&self) -> Vec<String> {
        let mut all = vec![":token".to_owned()];
        all.extend(self.tables.iter().flat_map(|table| table.columns.iter().rev()).cloned());
        let values = self.exercise.workers.iter().flat_map(|worker| worker.values.keys());
        all.extend(values.map(|name| format!(":{name}")));
        all.extend(self.words.iter().filter(|word| word.starts_with(':')).cloned());
        all.extend(self.tables.iter().map(|table| table.name.clone()));
        let mut seen = BTreeSet::new();
        all.retain(|name| seen.insert(name.clone()));
        all
    }

    /// With these and the names, each fix can be typed. They're sorted, so that their order gives nothing away.
    fn keywords(&self, names: &[String]) -> Vec<String> {
        let is_other = |word: &&str| {
            !COMMON_KEYS.contains(word) && names.iter().all(|name| name.as_str() != *word)
        };
        let others = self.words.iter().map(String::as_str).filter(is_other);
        COMMON_KEYS.into_iter().chain([";"]).chain(others).map(str::to_owned).collect()
    }

    /// Its SQL file, the same with its further data, and what its check assumes.
    pub fn exercise(&self) -> (String, Exercise, Settings) {
        (self.written.sql.clone(), self.exercise.clone(), self.reports[0].settings)
    }

    /// One for each fix that readers can't win with. `is_strict` also counts those that win only
    /// because their doubt is accepted.
    pub fn unproved_fixes(&self, is_strict: bool) -> impl Iterator<Item = Problem> {
        let fixes = self.written.fixes.iter().zip(&self.reports[1..]);
        let unproved = fixes.filter(move |(_, report)| {
            report.answer != Answer::Safe || is_strict && report.accepted_doubt.is_some()
        });
        unproved.map(|(fix, report)| not_safe(fix, report))
    }

    /// Says so if no order is known to break the script that readers start with.
    pub fn unbroken_script(&self) -> Option<Problem> {
        let report = &self.reports[0];
        (report.answer != Answer::Broken).then(|| not_broken(report))
    }

    /// A line about the script, and one about each fix, for authors.
    pub fn summaries(&self, lang: Lang) -> Vec<String> {
        let titles = self.written.fixes.iter().map(|fix| fix.title.in_lang(lang));
        let starts = titles.map(|title| say!(lang, zh: "改法“{title}”：", en: "fix “{title}”: "));
        let starts = [String::new()].into_iter().chain(starts);
        starts
            .zip(&self.reports)
            .map(|(start, report)| start + &wording::answer(report, lang))
            .collect()
    }
}
