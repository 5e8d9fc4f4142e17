//! An exercise that is a file: its goals replace the student's, and its stores have to stay.

use super::{
    Grade, first_error,
    level::LevelRules,
    program,
    text::{self, unix, words},
    timeline,
    work::has_to_stay,
};
use fencelab::{
    explore::{Explorer, game::Stake},
    ids::{Cast, RowId},
    program::Document,
    say,
    timeline::{Parsed, ast::StoreSpec},
    wording::Lang,
};
use std::collections::BTreeSet;

/// A program or a timeline that students change until it meets its goals.
pub struct Assignment {
    pub document: Document,
    pub explorer: Explorer,
    /// If it's a level's program. Then these decide, and not the explorer.
    pub level: Option<LevelRules>,
    /// The stores that hold the results of the work. Students may replace the others.
    pub stores: Vec<String>,
    /// The words of each line that has to stay.
    kept: Vec<Vec<String>>,
}

impl Assignment {
    /// Reads the instructor's text, or says why it's no exercise.
    pub fn new(
        text: &str,
        keep: &[String],
        explorer: Explorer,
        lang: Lang,
    ) -> Result<Self, String> {
        let document = Document::parse(&unix(text));
        if let Some(error) = first_error(&document, lang) {
            return Err(error);
        }
        let stores = match &document.program {
            Some(code) => program::result_stores(code),
            None => timeline::result_stores(&document.parsed, lang)?,
        };
        let (lines, mut kept) = (words(&Document::format(text)), Vec::new());
        for start in keep {
            let begin = words(start).concat();
            // A timeline's line may have a time in front.
            let begins = |line: &&Vec<String>| {
                let after_time = &line[usize::from(!document.is_program)..];
                !begin.is_empty() && (line.starts_with(&begin) || after_time.starts_with(&begin))
            };
            if !lines.iter().any(|line| begins(&line)) {
                return Err(say!(lang,
                    zh: "--keep：没有以“{start}”开头的行",
                    en: "--keep: no line begins with `{start}`"));
            }
            kept.extend(lines.iter().filter(begins).cloned());
        }
        if timeline::is_to_break(&document.parsed) {
            let is_scene = |line: &&Vec<String>| ["lock", "store", "client"].contains(&&*line[0]);
            kept.extend(lines.iter().filter(is_scene).cloned());
        }
        Ok(Self { document, explorer, level: None, stores, kept })
    }

    /// What a program must not break. `None` if that's any harm.
    pub fn stake(&self) -> Option<Stake> {
        match &self.level {
            Some(rules) => Stake::named(&rules.level.property),
            None => (!self.document.parsed.goals().is_empty()).then_some(Stake::Goals),
        }
    }

    /// Grades a text without errors.
    pub fn grade(&self, answer: &Document, lang: Lang) -> Grade {
        let graded = self.with_goals(answer, lang).and_then(|answer| {
            match (&self.document.program, &answer.program) {
                (Some(given), Some(own)) => {
                    program::grade(self, given, (&answer.parsed, own), lang)
                }
                _ => timeline::grade(self, &answer.parsed, lang),
            }
        });
        graded.unwrap_or_else(Grade::Fail)
    }

    /// The student's text with the instructor's goals instead of their own.
    fn with_goals(&self, answer: &Document, lang: Lang) -> Result<Document, String> {
        match (self.document.is_program, answer.is_program) {
            (false, true) => return Err(timeline::is_a_program(lang)),
            (true, false) => {
                return Err(say!(lang,
                    zh: "交上来的是时间线，题目要的是程序。",
                    en: "This is a timeline, and the exercise asks for a program."));
            }
            _ => {}
        }
        let (given, own) = (&self.document.parsed, &answer.parsed);
        self.keeps_scene(own, lang)?;
        // Lines are emptied, so that the others keep their numbers.
        let theirs = goal_lines(own);
        let lines = (0..).zip(text::lines(own));
        let lines = lines.map(|(number, line)| if theirs.contains(&number) { "" } else { line });
        let goals = goal_lines(given).into_iter().map(|number| line(given, number));
        let document = Document::parse(&lines.chain(goals).collect::<Vec<_>>().join("\n"));
        if let Some(error) = document.errors().next() {
            let (goal, why) = (line(&document.parsed, error.line), error.message(lang));
            return Err(say!(lang,
                zh: "没法检查“{goal}”：{why}",
                en: "`{goal}` can't be checked: {why}"));
        }
        let lines = words(&Document::format(document.parsed.text()));
        match self.kept.iter().find(|line| !lines.contains(line)) {
            Some(line) => Err(has_to_stay(&line.join(" "), lang)),
            None => Ok(document),
        }
    }

    /// Checks that stores start as they did, and that no clock was corrected.
    fn keeps_scene(&self, answer: &Parsed, lang: Lang) -> Result<(), String> {
        let (given, own) = (&self.document.parsed.timeline, &answer.timeline);
        for name in &self.stores {
            let [before, after] = [given, own].map(|it| {
                let spec = it.stores.get(it.cast.stores.iter().position(|it| it == name)?)?;
                Some(contents(spec, &it.cast))
            });
            if after.is_none() {
                return Err(say!(lang,
                    zh: "存储{name}被删掉或改名了。",
                    en: "The store {name} was removed or renamed."));
            }
            if before != after {
                return Err(say!(lang,
                    zh: "{name}的初始数据被改动了。",
                    en: "What {name} holds at the start was changed."));
            }
        }
        let [before, after] = [given, own].map(|it| {
            let clients = it.cast.clients.iter().zip(it.clients.iter().map(|it| it.clock));
            let locks = it.cast.locks.iter().zip(it.locks.iter().map(|it| it.clock));
            clients
                .chain(locks)
                .filter(|(_, clock)| *clock != Default::default())
                .collect::<Vec<_>>()
        });
        match before.iter().find(|it| !after.contains(it)) {
            Some((name, _)) => Err(
                say!(lang, zh: "{name}的时钟被改动了。", en: "The clock of {name} was changed."),
            ),
            None => Ok(()),
        }
    }
}

/// Each row that a store's line names, with its value at the start.
fn contents(spec: &StoreSpec, cast: &Cast) -> BTreeSet<(String, Option<String>)> {
    let name = |row: RowId| cast.row(row).raw().to_owned();
    let values = spec.data.iter().map(|(row, value)| (name(*row), Some(cast.value(*value))));
    spec.rows.iter().flatten().map(|row| (name(*row), None)).chain(values).collect()
}

/// The numbers of the `always`, `finally` and `expect` lines.
fn goal_lines(parsed: &Parsed) -> BTreeSet<u32> {
    let expects = parsed.timeline.expects.iter().map(|it| it.number);
    parsed.goals().iter().map(|it| it.line).chain(expects).collect()
}

fn line(parsed: &Parsed, number: u32) -> &str {
    text::lines(parsed).nth(number as usize).unwrap_or_default().trim()
}
