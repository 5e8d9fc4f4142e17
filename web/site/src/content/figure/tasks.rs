//! Reads `[[figures.NAME.tasks]]`: the reader's tasks on the machines, in the author's own words.

use crate::problem::Problem;
use fencelab::{
    ids::{RowId, StoreId, Value},
    store::Policy,
    timeline::{
        ast::{Action, Statement, Timeline, Write},
        parse, set_policy, spell_name,
    },
    wording::Lang,
};
use fencelab_diagram::controls::{Task, check_tasks};
use fencelab_lesson::{Words, holds};
use serde::Deserialize;

/// A [`Task`] in both languages.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FigureTask {
    /// `expect` lines or, in a folder of release 0.2.0, `lost`, `rejected` or `let-in`.
    goal: String,
    /// Whose write such a word is about.
    worker: Option<String>,
    solution: Option<String>,
    say: Words,
    hint: Words,
    finding: Option<Words>,
}

impl FigureTask {
    /// All its texts.
    pub fn words(&self) -> impl Iterator<Item = &Words> {
        [&self.say, &self.hint].into_iter().chain(&self.finding)
    }
}

/// The tasks of the timeline with this text.
///
/// # Errors
/// When a goal can't be read, or a solution doesn't pass.
pub fn read(written: &[FigureTask], text: &str, lang: Lang) -> Result<Vec<Task>, Problem> {
    let in_lang = |words: &Words| words.in_lang(lang).to_owned();
    let mut tasks = Vec::from_iter(written.iter().map(|task| Task {
        goal: task.goal.clone(),
        solution: task.solution.clone(),
        say: in_lang(&task.say),
        hint: in_lang(&task.hint),
        finding: task.finding.as_ref().map(in_lang).unwrap_or_default(),
    }));
    check_tasks(text, &tasks).map_err(Problem::new)?;

    for (task, FigureTask { worker, .. }) in tasks.iter_mut().zip(written) {
        if let Some(migrated) = migrated(task, worker.as_deref(), text) {
            *task = migrated;
        } else {
            holds(text, &task.goal).map_err(|error| Problem::new(error.message))?;
        }
    }
    Ok(tasks)
}

/// The task with `expect` lines in place of a word of release 0.2.0. `None` if its goal is no such word.
fn migrated(task: &Task, worker: Option<&str>, text: &str) -> Option<Task> {
    let parsed = parse(text);
    let timeline = &parsed.timeline;
    let mut task = task.clone();
    task.goal = match task.goal.as_str() {
        "lost" => {
            let survivor = worker.and_then(|worker| last_value_of_others(timeline, worker));
            format!("expect acknowledged-write-lost violated\n{}", survivor.unwrap_or_default())
        }
        "rejected" => {
            let last_writer = writes(timeline).last().map(|(writer, _)| writer);
            format!("expect {} rejected stale", spell_name(worker.or(last_writer).unwrap_or("A")))
        }
        "let-in" => {
            // The word asked for a store that checks tokens. Only a solution's settings matter to a reader.
            let has_fence = timeline.stores.iter().any(|store| store.policy.value.is_fence());
            let fence =
                set_policy(&parsed, StoreId(0), Policy::GreaterOrEqual).filter(|_| !has_fence);
            task.solution = Some(fence.map_or_else(|| text.to_owned(), |edit| edit.apply(text)));
            let accepted = worker.map(|worker| format!("expect {} accepted", spell_name(worker)));
            format!("expect non-holder-write-accepted violated\n{}", accepted.unwrap_or_default())
        }
        _ => return None,
    };
    Some(task)
}

/// The `expect` line which says that the last write of another worker is what the store holds.
fn last_value_of_others(timeline: &Timeline, worker: &str) -> Option<String> {
    let cast = &timeline.cast;
    let (_, write) = writes(timeline).filter(|(writer, _)| *writer != worker).last()?;
    let Value::Text(value) = write.value else { return None };
    let store = spell_name(cast.store(write.store).raw());
    (write.row == RowId::default())
        .then(|| format!("expect {store} = \"{}\"", cast.text(value).raw()))
}

/// Each write of a story, with its worker's name.
fn writes(timeline: &Timeline) -> impl Iterator<Item = (&str, &Write)> {
    timeline.lines.iter().filter_map(|line| match &line.statement {
        Statement::Do(worker, Action::Write(write)) => {
            Some((timeline.cast.client(*worker).raw(), write))
        }
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab::program::Document;

    /// The story of lesson 2 in release 0.2.0.
    const STORY: &str = "lock L  lease 10s  tokens from 41\nstore S = \"price 100\"  accepts any\n0s A acquire\n\
        1s A pause 12s\n11s B acquire\n12s B write \"price 95\"\n14s A write \"price 90\"\n";

    fn task(fields: &str) -> Result<Task, Problem> {
        let written =
            toml::from_str(&format!("say = 'Do it.'\nhint = 'So.'\n{fields}")).expect(fields);
        Ok(read(&[written], STORY, Lang::En)?.remove(0))
    }

    #[test]
    fn the_words_of_an_earlier_release_ask_for_what_they_did() {
        let fenced = STORY.replace("any", "token >= seen");
        let swapped = STORY
            .replace(" A ", " C ")
            .replace(" B ", " A ")
            .replace(" C ", " B ")
            .replace("90", "91");
        let early = fenced.replace("12s B write", "15s B write");
        for (fields, passes, fails) in [
            ("goal = 'lost'\nworker = 'B'", STORY, &*swapped),
            ("goal = 'lost'", &swapped, &fenced),
            ("goal = 'rejected'", &fenced, STORY),
            ("goal = 'let-in'", &early, STORY),
            ("goal = 'let-in'\nworker = 'A'", &early, &fenced),
        ] {
            let exercise = task(fields).expect(fields).exercise(STORY);
            let grades =
                [passes, fails].map(|text| exercise.grade(&Document::parse(text)).is_pass());
            assert_eq!(grades, [true, false], "{fields}");
        }
    }

    #[test]
    fn a_goal_has_to_be_readable_and_a_solution_to_meet_it() {
        assert!(task("goal = 'expect A accepted'").is_ok());
        assert!(task("goal = 'lose'").is_err());
        assert!(
            task(&format!("goal = 'expect A rejected'\nsolution = \'\'\'{STORY}\'\'\'")).is_err()
        );
    }
}
