//! Levels: code to review, break and fix. A level is a program, listings whose lines point to its steps, and patches.

mod assumptions;
#[cfg(feature = "level-files")]
mod file;
#[cfg(feature = "level-files")]
mod judge;
#[cfg(feature = "level-files")]
mod listing;
mod terms;
#[cfg(all(test, feature = "level-files"))]
mod tests;

#[cfg(feature = "level-files")]
pub use file::LevelFile;
#[cfg(feature = "level-files")]
pub use listing::whole_diff;
pub use terms::{Mistake, terms};

use crate::{
    judge::{ANSWER_STATES_MAX, Exercise, LevelGoal, Start},
    text::Words,
};
use fencelab::{
    explore::game::{Game, Stake, Terms, schedule_from_text},
    program::Document,
    say,
    wording::Lang,
};
use serde::{Deserialize, Serialize};

/// A level, with the explorer's verdict on each version of its code.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Level {
    /// Its name in addresses and in storage.
    pub id: String,
    /// What the code is for. It doesn't give the bug away.
    pub title: Words,
    /// What a pull request would say.
    pub story: Words,
    /// What's at stake, as a sentence.
    pub must: Words,
    /// What to learn from it. Shown at the end.
    pub explain: Words,
    /// The first hint: an idea, not a move. If it's empty, readers get a general one.
    pub hint: Words,
    /// The lines of the program under review at which a pause or a fault breaks it, from 0.
    pub weak_lines: Vec<u32>,
    /// The names of its two workers.
    #[serde(default)]
    pub workers: Vec<String>,
    /// What sentences and pictures call the program's stores, values and tasks.
    #[serde(default)]
    pub names: Vec<(String, Words)>,
    /// The name of the [`Stake`].
    pub property: String,
    /// No pause outlasts a lease.
    #[serde(default)]
    pub short_pauses: bool,
    /// The names of the faults that it allows.
    pub faults: Vec<String>,
    /// The code under review, and then the code with each patch.
    pub versions: Vec<Version>,
    /// The question pages that link to it.
    #[serde(skip)]
    pub questions: Vec<String>,
}

/// The code, with or without a patch.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Version {
    /// The id of the patch. Empty without one.
    pub id: String,
    /// What the patch does.
    pub title: Words,
    /// Why it works or fails.
    pub why: Words,
    /// The text of the program.
    pub program: String,
    /// One for each language of the level.
    pub listings: Vec<Listing>,
    /// What the explorer has found.
    pub verdict: Verdict,
    /// As text: the shortest break, or else the workers in turn.
    pub schedule: String,
    /// For [`Verdict::Idle`]: what is missing at the end.
    pub unmet: Words,
    /// If it's safe only because the level assumes short pauses: how a long one breaks it.
    pub pause: Option<Pause>,
}

/// A break that needs a long pause.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Pause {
    /// The name of the worker that is paused.
    pub worker: String,
    /// As text.
    pub schedule: String,
}

fencelab::words! {
    /// What comes of a version.
    #[derive(Clone, Copy, PartialEq, Eq, Debug)]
    #[derive(Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
    pub enum Verdict;

    /// No order breaks it, and it reaches the level's result.
    Safe = "safe",
    /// Some order breaks it.
    Broken = "broken",
    /// No order breaks it, but it doesn't reach the result when the workers run in turn.
    Idle = "idle",
}

fencelab::words! {
    /// The language of a listing.
    #[derive(Clone, Copy, PartialEq, Eq, Debug)]
    #[derive(Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
    pub enum Language;

    /// Python.
    Python = "python",
    /// Java.
    Java = "java",
}

/// The code in one language.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Listing {
    /// Its language.
    pub language: Language,
    /// As readers see it: without the pointers.
    pub code: String,
    /// For each line of the program that is a step: that line, and the line of the code. Both from 0.
    pub steps: Vec<[u32; 2]>,
    /// The lines that the patch changes, each behind its `+` or `-`, and a few others behind a space.
    pub diff: String,
    /// In the code under review: the lines that a passing patch changes, and those that the author blames. From 0.
    #[serde(default)]
    pub bug_lines: Vec<usize>,
    /// The helper files that it calls, one after the other, below their imports.
    pub helpers: String,
    /// What else someone who copies the right code has to know.
    pub notes: Vec<Words>,
    /// What it was checked against, if it wasn't run. Otherwise empty.
    pub source: String,
}

impl Listing {
    /// Whether this line of the code stands for a step of the program.
    #[must_use]
    pub fn is_step(&self, line: usize) -> bool {
        self.steps.iter().any(|[_, own]| *own as usize == line)
    }

    /// The line of the code that this line of the program stands for.
    #[must_use]
    pub fn line_of(&self, step: u32) -> Option<usize> {
        self.steps.iter().find(|it| it[0] == step).map(|it| it[1] as usize)
    }
}

impl Version {
    /// Its verdict in a line, without the level's assumptions.
    fn summary(&self, lang: Lang) -> String {
        let Self { id, schedule, .. } = self;
        let (steps, unmet) =
            (schedule_from_text(schedule).map_or(0, |it| it.len()), self.unmet.in_lang(lang));
        let verdict = match self.verdict {
            Verdict::Safe => say!(lang, zh: "任何顺序都安全", en: "safe in every order"),
            Verdict::Broken => {
                say!(lang, zh: "最少{steps}步就能弄坏（{schedule}）", en: "breaks in {steps} steps ({schedule})")
            }
            Verdict::Idle => {
                say!(lang, zh: "安全，但得不到result：{unmet}", en: "safe, but misses the result: {unmet}")
            }
        };
        if id.is_empty() {
            verdict
        } else {
            say!(lang, zh: "补丁{id}：{verdict}", en: "patch {id}: {verdict}")
        }
    }
}

impl Level {
    /// `None` if it names a property or a fault that doesn't exist.
    #[must_use]
    pub fn terms(&self) -> Option<Terms> {
        let faults = self.faults.iter().map(|it| it.parse().ok()).collect::<Option<_>>()?;
        Some(Terms::new(Stake::named(&self.property)?, self.short_pauses, faults))
    }

    /// Its program as homework. `result` has the `expect` lines for a run of the workers in turn. What wins on the
    /// level's page passes there, too.
    #[must_use]
    pub fn exercise(&self, result: String) -> Option<Exercise> {
        let condition = Words::of(|lang| self.condition(lang));
        let goal = LevelGoal { terms: self.terms()?, result, must: self.must.clone(), condition };
        let (code, patches) = self.versions.split_first()?;
        let winners = patches.iter().filter(|patch| patch.verdict == Verdict::Safe);
        Some(Exercise::of_file(Start {
            solutions: winners.map(|patch| Document::parse(&patch.program)).collect(),
            stake: Some(goal.terms.stake),
            level: Some(goal),
            ..Start::new(Document::parse(&code.program), self.short_pauses, ANSWER_STATES_MAX)
        }))
    }

    /// Its `names` in one language.
    #[must_use]
    pub fn names_in(&self, lang: Lang) -> Vec<(String, String)> {
        self.names.iter().map(|(old, new)| (old.clone(), new.in_lang(lang).to_owned())).collect()
    }

    /// The game of one of its versions.
    #[must_use]
    pub fn game(&self, version: &Version) -> Option<Game> {
        Game::new(&version.program, self.terms()?)
    }

    /// The same, with pauses of any length.
    #[must_use]
    pub fn game_with_long_pauses(&self, version: &Version) -> Option<Game> {
        let mut terms = self.terms()?;
        terms.short_pauses = false;
        Game::new(&version.program, terms)
    }

    /// The verdict on each version in a line, for authors.
    #[must_use]
    pub fn summaries(&self, lang: Lang) -> Vec<String> {
        let line = |version: &Version| {
            let summary = version.summary(lang);
            if version.verdict != Verdict::Safe {
                return summary;
            }
            let condition = self.condition(lang);
            say!(lang, zh: "{summary}，前提是{condition}", en: "{summary}, as long as {condition}")
        };
        self.versions.iter().map(line).collect()
    }

    /// What it's called among the questions of a page, in scores and events.
    #[must_use]
    pub fn question_id(&self) -> String {
        question_id(&self.id)
    }
}

/// What the level or challenge with this id is called among the questions of a page.
#[must_use]
pub fn question_id(id: &str) -> String {
    format!("level-{id}")
}
