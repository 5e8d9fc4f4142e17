//! A figure of connections: `[connections.NAME]` in `lesson.toml`. Reading it runs its SQL scripts in every order.

use crate::{
    content::{folder::Folder, spot, sql_prover},
    problem::Problem,
};
use fencelab_lesson::{Words, WrongStep, bilingual};
use fencelab_sql::{
    Exercise, Mistake, NoSchedules, SCHEDULE_STATES_MAX, ScheduleState, Sqlite, Transition,
    schedules, without_unclear_comments,
};
use serde::Deserialize;
use std::path::{Path, PathBuf};

const EXPIRY: &str = "lease expires";

/// The table, as written.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ConnectionsFile {
    ask: Option<Words>,
    scripts: Vec<ScriptFile>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, expecting = "{ file = \"name.sql\" }")]
struct ScriptFile {
    file: String,
    label: Option<Words>,
}

pub struct Connections {
    /// What to find out.
    pub ask: Option<Words>,
    /// There's at least one. Steps are about the first.
    pub scripts: Vec<ScheduledScript>,
}

pub struct ScheduledScript {
    pub file: PathBuf,
    pub label: Option<Words>,
    pub text: String,
    /// The near misses of special comments, which `text` no longer has.
    pub unclear_comments: Vec<Mistake>,
    pub exercise: Exercise,
    pub states: Vec<ScheduleState>,
}

/// The order that a case's steps tell.
#[derive(Default)]
pub struct Story {
    /// For each turn, its place among the transitions of the state before it.
    pub choices: Vec<usize>,
    /// For each step, the place of its last turn.
    pub last_turns: Vec<u32>,
}

/// # Errors
/// When a script can't be read or run, or has too many states.
pub fn read(
    folder: &Folder<'_>,
    name: &str,
    file: ConnectionsFile,
) -> Result<Connections, Problem> {
    let ConnectionsFile { ask, scripts } = file;
    if scripts.is_empty()
        || scripts.len() > 1 && scripts.iter().any(|script| script.label.is_none())
    {
        let problem = Problem::new(bilingual!(
            zh: "scripts里要有一个file；如果有几个，每个都要写label",
            en: "`scripts` needs one `file`, or several that each have a `label`",
        ));
        return Err(problem.at(spot::of(&folder.file(), &format!("connections.{name}"))));
    }
    let scripts = scripts.into_iter().map(|script| read_script(folder, script));
    Ok(Connections { ask, scripts: scripts.collect::<Result<_, _>>()? })
}

fn read_script(folder: &Folder<'_>, script: ScriptFile) -> Result<ScheduledScript, Problem> {
    let file = folder.path(&script.file);
    let (text, unclear_comments) = without_unclear_comments(&folder.text(&script.file)?);
    let exercise = Exercise::parse(&text).map_err(|mistake| unreadable(&mistake, &file))?;
    let mut database = Sqlite::new().map_err(|mistake| unreadable(&mistake, &file))?;
    let states = schedules(&mut database, &exercise).map_err(|why| no_figure(why, &file))?;
    Ok(ScheduledScript { file, label: script.label, text, unclear_comments, exercise, states })
}

/// A script's mistakes and what to do about them, with the line of the first.
pub fn unreadable(mistake: &Mistake, file: &Path) -> Problem {
    Problem::new(sql_prover::told(mistake)).at(format!("{}:{}", file.display(), mistake.line))
}

fn no_figure(why: NoSchedules, file: &Path) -> Problem {
    match why {
        NoSchedules::Mistake(mistake) => unreadable(&mistake, file),
        NoSchedules::TooLarge => Problem::new(bilingual!(
            zh: "这个脚本太大了，一张图最多{SCHEDULE_STATES_MAX}个状态：请减少worker、语句或数据",
            en: "this script is too large for a figure, which can have {SCHEDULE_STATES_MAX} states: use fewer workers, statements or rows",
        ))
        .at(file.display()),
        NoSchedules::NowOutsideScript(line) => Problem::new(bilingual!(
            zh: "图里只有worker的语句能用`:now`。时间从0开始，这里请直接写数字",
            en: "in a figure, only workers can use `:now`. Its time starts at 0, so write a number here",
        ))
        .at(format!("{}:{line}", file.display())),
    }
}

impl Connections {
    /// Follows the steps. In each, one worker runs on up to the statement that the step names.
    ///
    /// # Errors
    /// The first step that can't happen where it stands.
    pub fn story(&self, names: &[&str]) -> Result<Story, WrongStep> {
        let script = &self.scripts[0];
        let mut story = Story::default();
        let mut state = 0;
        for (index, name) in names.iter().enumerate() {
            let possible = script.next_steps(state);
            let Some(step) = possible.iter().find(|step| step.name.eq_ignore_ascii_case(name))
            else {
                return Err(WrongStep { index, message: impossible(name, &possible) });
            };
            story.choices.extend(&step.choices);
            story.last_turns.push(u32::try_from(story.choices.len() - 1).unwrap_or(u32::MAX));
            state = step.to;
        }
        Ok(story)
    }

    /// All its texts.
    pub fn words(&self) -> impl Iterator<Item = &Words> {
        self.ask.iter().chain(self.scripts.iter().flat_map(|script| &script.label))
    }
}

struct PossibleStep {
    name: String,
    choices: Vec<usize>,
    to: usize,
}

impl ScheduledScript {
    /// What a step could name in this state. `A UPDATE 2` is the second from here on.
    fn next_steps(&self, start: usize) -> Vec<PossibleStep> {
        let mut steps = Vec::new();
        for first in &self.states[start].transitions {
            let mut state = &self.states[start];
            let mut choices = Vec::new();
            let mut names = Vec::new();
            while let Some(choice) =
                state.transitions.iter().position(|next| next.worker == first.worker)
            {
                let transition = &state.transitions[choice];
                choices.push(choice);
                let name = self.name_of(transition);
                names.push(name.clone());
                let count = names.iter().filter(|earlier| **earlier == name).count();
                steps.push(PossibleStep {
                    name: if count == 1 { name } else { format!("{name} {count}") },
                    choices: choices.clone(),
                    to: transition.to,
                });
                state = &self.states[transition.to];
            }
        }
        steps
    }

    fn name_of(&self, transition: &Transition) -> String {
        let Some((worker, statement)) = transition.worker.zip(transition.statements.last()) else {
            return EXPIRY.to_owned();
        };
        let verb = match statement.application_check {
            _ if transition.rejects => "rejected",
            Some(_) => "check",
            None => &statement.verb,
        };
        format!("{} {verb}", self.exercise.workers[worker].name)
    }
}

fn impossible(name: &str, possible: &[PossibleStep]) -> Words {
    let names: Vec<&str> = possible.iter().map(|step| step.name.as_str()).collect();
    if names.is_empty() {
        return Words {
            zh: format!("不会再发生“{name}”：每个worker都试过一次了，或者-- never已经查到了数据"),
            en: format!(
                "`{name}` can't happen any more: each worker has had its one try, or `-- never` has found a row"
            ),
        };
    }
    let names = names.join(", ");
    Words {
        zh: format!("到了这一步，不会发生“{name}”。可能发生的是：{names}"),
        en: format!("`{name}` can't happen at this point. What can: {names}"),
    }
}
