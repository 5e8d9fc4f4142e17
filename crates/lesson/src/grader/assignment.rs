//! An exercise that is a file: its goals replace the student's, and its stores have to stay.

use super::{
    lease::{Leases, only_postpones},
    level::LevelRules,
    outcome::{Outcome, first_error},
    program,
    story::check_lines_stay,
    takeover::Stops,
    terms::Terms,
    timeline,
};
use crate::{
    level::{Level, Verdict},
    timeline::lines::{Bare, lines},
};
use fencelab::{
    explore::Explorer,
    ids::{Cast, RowId},
    program::Document,
    say,
    timeline::{
        Parsed,
        ast::{StoreSpec, Timeline},
        with_plain_line_ends,
    },
    wording::Lang,
};
use std::collections::BTreeSet;

/// A program or a timeline that students change until it meets its goals.
pub struct Assignment {
    terms: Terms,
    /// The lines that have to stay.
    kept: Vec<Bare>,
    /// `None` if answers may do with the leases as they like.
    leases: Option<Leases>,
    /// If it's a program with a lease.
    stops: Option<Stops>,
}

impl Assignment {
    /// Reads the instructor's text. Lines that begin with the words of an entry of `keep` have to stay.
    ///
    /// # Errors
    /// Why it's no exercise.
    pub fn new(
        text: &str,
        keep: &[String],
        explorer: Explorer,
        lang: Lang,
    ) -> Result<Self, String> {
        let document = Document::parse(&with_plain_line_ends(text.trim_start_matches('\u{feff}')));
        if let Some(error) = first_error(&document, lang) {
            return Err(error);
        }
        let stores = match document.program() {
            Some(code) => program::result_stores(code),
            None => timeline::result_stores(document.parsed(), lang)?,
        };
        let mut kept = lines(&Document::format(text));
        if let Some(start) = keep.iter().find(|start| !kept.iter().any(|line| line.begins(start))) {
            return Err(say!(lang,
                zh: "--keep：没有以“{start}”开头的行",
                en: "--keep: no line begins with `{start}`"));
        }
        let is_to_break = timeline::is_to_break(document.parsed());
        kept.retain(|line| {
            let is_scene =
                ["lock ", "store ", "client "].iter().any(|word| line.text.starts_with(word));
            is_to_break && is_scene || keep.iter().any(|start| line.begins(start))
        });
        let leases = Leases::of(&document.parsed().timeline).filter(|_| !is_to_break);
        let program = document.program().zip(leases.as_ref());
        let stops = program.map(|(program, leases)| Stops::of(program, &stores, leases));
        Ok(Self { terms: Terms { document, explorer, level: None, stores }, kept, leases, stops })
    }

    /// A level's program as an exercise. `result` has the `expect` lines for a run of the workers in turn.
    ///
    /// # Errors
    /// Why it's no exercise.
    pub fn of_level(
        level: Box<Level>,
        result: String,
        explorer: Explorer,
        lang: Lang,
    ) -> Result<Self, String> {
        let mut assignment = Self::new(&level.versions[0].program, &[], explorer, lang)?;
        let winners = level.versions[1..].iter().filter(|patch| patch.verdict == Verdict::Safe);
        let winners: Vec<_> = winners.map(|patch| Document::parse(&patch.program)).collect();
        assignment.terms.level = Some(LevelRules { level, result });
        // What wins on the level's page has to pass here, too.
        if winners.iter().any(|patch| assignment.check_lease(patch, lang).is_err()) {
            assignment.leases = None;
        }
        Ok(assignment)
    }

    /// Whether its explorer judges the answers. A level has its own rules, and one run shows that a design breaks.
    #[must_use]
    pub fn uses_explorer(&self) -> bool {
        let document = &self.terms.document;
        let is_to_break = !document.is_program() && timeline::is_to_break(document.parsed());
        self.terms.level.is_none() && !is_to_break
    }

    /// The text that students start with.
    #[must_use]
    pub fn text(&self) -> &str {
        self.terms.document.parsed().text()
    }

    /// Grades a text without errors.
    #[must_use]
    pub fn outcome(&self, answer: &Document, lang: Lang) -> Outcome {
        match (self.terms.document.is_program(), answer.is_program()) {
            (false, true) => return Outcome::not_a_timeline(lang),
            (true, false) => {
                return Outcome::Fail(say!(lang,
                    zh: "交上来的是时间线，题目要的是程序。",
                    en: "This is a timeline, and the exercise asks for a program."));
            }
            _ => {}
        }
        let graded = self.with_goals(answer, lang).and_then(|answer| {
            let outcome = self.grade(&answer, lang);
            if !matches!(outcome, Outcome::Fail(_)) {
                self.check_lease(&answer, lang)?;
            }
            Ok(outcome)
        });
        graded.unwrap_or_else(Outcome::Fail)
    }

    /// Grades a text that has the instructor's goals, whatever it does with the leases.
    fn grade(&self, answer: &Document, lang: Lang) -> Outcome {
        let graded = match (self.terms.document.program(), answer.program()) {
            (Some(given), Some(own)) => {
                program::grade(&self.terms, given, (answer.parsed(), own), lang)
            }
            _ => timeline::grade(&self.terms, answer.parsed().clone(), lang),
        };
        graded.unwrap_or_else(Outcome::Fail)
    }

    /// Checks that an answer also works with the exercise's lease, and that a takeover is still possible.
    fn check_lease(&self, answer: &Document, lang: Lang) -> Result<(), String> {
        let Some(leases) = &self.leases else { return Ok(()) };
        let shortened = leases.put_back(answer);
        if let Some(shortened) = &shortened
            && let Outcome::Fail(why) = self.grade(shortened, lang)
        {
            let postpones = only_postpones(lang);
            return Err(say!(lang, zh: "{postpones}{why}", en: "{postpones} {why}"));
        }
        // A run lasts a day at most, so it couldn't wait for every longer lease.
        let answer = shortened.as_ref().unwrap_or(answer);
        match self.stops.as_ref().zip(answer.program()) {
            Some((given, program)) => {
                let own = Stops::of(program, &self.terms.stores, leases);
                given.check_kept_by(&own, &self.terms, lang)
            }
            None => leases.check_expiry(answer.parsed(), lang).map_err(|why| why.message(lang)),
        }
    }

    /// The student's text with the instructor's goals and `allow` lines instead of their own.
    fn with_goals(&self, answer: &Document, lang: Lang) -> Result<Document, String> {
        let (given, own) = (self.terms.document.parsed(), answer.parsed());
        keeps_scene(&given.timeline, &own.timeline, &self.terms.stores, lang)?;
        // Lines are emptied, so that the others keep their numbers.
        let theirs = goal_lines(own);
        let text = with_plain_line_ends(own.text());
        let own_lines = (0..).zip(text.split('\n'));
        let own_lines =
            own_lines.map(|(number, line)| if theirs.contains(&number) { "" } else { line });
        let goals = goal_lines(given).into_iter().map(|number| line(given, number));
        let document = Document::parse(&own_lines.chain(goals).collect::<Vec<_>>().join("\n"));
        if let Some(error) = document.errors().next() {
            let (goal, why) = (line(document.parsed(), error.line), error.message(lang));
            return Err(say!(lang,
                zh: "没法检查“{goal}”：{why}",
                en: "`{goal}` can't be checked: {why}"));
        }
        let own_lines = lines(&Document::format(document.parsed().text()));
        check_lines_stay(self.kept.iter(), &own_lines)
            .map_err(|objection| objection.message(lang))?;
        Ok(document)
    }
}

/// Checks that these stores start as they did, and that no clock was corrected.
pub(super) fn keeps_scene(
    given: &Timeline,
    own: &Timeline,
    stores: &[String],
    lang: Lang,
) -> Result<(), String> {
    for name in stores {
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
        clients.chain(locks).filter(|(_, clock)| *clock != Default::default()).collect::<Vec<_>>()
    });
    match before.iter().find(|it| !after.contains(it)) {
        Some((name, _)) => {
            Err(say!(lang, zh: "{name}的时钟被改动了。", en: "The clock of {name} was changed."))
        }
        None => Ok(()),
    }
}

/// Each row that a store's line names, with its value at the start.
fn contents(spec: &StoreSpec, cast: &Cast) -> BTreeSet<(String, Option<String>)> {
    let name = |row: RowId| cast.row(row).raw().to_owned();
    let values = spec.data.iter().map(|(row, value)| (name(*row), Some(cast.value(*value))));
    spec.rows.iter().flatten().map(|row| (name(*row), None)).chain(values).collect()
}

/// The numbers of the `always`, `finally`, `allow` and `expect` lines.
fn goal_lines(parsed: &Parsed) -> BTreeSet<u32> {
    let expects = parsed.timeline.expects.iter().map(|it| it.number);
    parsed.timeline.goal_and_allow_lines().into_iter().chain(expects).collect()
}

fn line(parsed: &Parsed, number: u32) -> &str {
    parsed.whole_line(number).of(parsed.text()).trim()
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab::{explore::Options, timeline::ast::Harm};

    #[test]
    fn the_allow_lines_of_the_exercise_replace_those_of_the_student() {
        let job = "lock L\nworker A, B:\n  acquire\n  work 50s\n  release\n";
        for (given, wanted) in [("", &[][..]), ("allow starved", &[Harm::Starved])] {
            let explorer = Explorer::new(Options::default());
            let exercise = Assignment::new(&format!("{job}{given}"), &[], explorer, Lang::En)
                .expect("it's an exercise");
            let answer = Document::parse(&format!("allow job-ran-twice\n{job}"));
            let graded = exercise.with_goals(&answer, Lang::En).expect("the scene is kept");

            let allowed = &graded.parsed().timeline.allowed;
            assert_eq!(allowed.iter().map(|line| line.harm).collect::<Vec<_>>(), wanted);
        }
    }
}
