//! Reads `lessons/systems.toml`: the systems that we ran, and what to do for each place of the lock and of the data.

use crate::{
    content::{
        files::Root,
        recipe::{self, Recipe},
    },
    problem::Problem,
};
use fencelab_lesson::{Words, words};
use serde::Deserialize;
use std::path::Path;

/// The id of a place for the data that is none of our systems.
pub const ELSEWHERE: &str = "other";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Guide {
    /// Markdown that every reader gets first.
    pub opening: Words,
    #[serde(rename = "system")]
    pub systems: Vec<System>,
    pub runs: Vec<PairRun>,
    #[serde(rename = "step")]
    pub steps: Vec<GuideStep>,
}

/// A system that has a page in `lessons/systems`, with its cells in the comparison.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct System {
    pub id: String,
    pub name: String,
    pub token: Words,
    pub checked: Words,
    pub restore: Words,
}

/// Two different systems that the tests run together.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PairRun {
    pub lock: String,
    pub data: String,
    /// The recording in `recipes/runs`.
    file: String,
    /// The names and versions in that recording: the lock's server, and the data's.
    #[serde(skip)]
    pub servers: [String; 2],
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GuideStep {
    pub title: Words,
    pub parts: Vec<GuidePart>,
}

/// Markdown, a recipe or both, for some pairs of systems.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GuidePart {
    /// Where the lock may be. Without a list, anywhere.
    lock: Option<Vec<String>>,
    data: Option<Vec<String>>,
    /// Whether the lock and the data have to be in one system, or in two.
    same: Option<bool>,
    pub text: Option<Words>,
    #[serde(rename = "recipe")]
    recipe_name: Option<String>,
    #[serde(skip)]
    pub recipe: Option<Recipe>,
}

/// The ids of the systems that have the lock and the data.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Pair<'a> {
    pub lock: &'a str,
    pub data: &'a str,
}

impl Guide {
    /// Everything that a reader can choose.
    pub fn pairs(&self) -> impl Iterator<Item = Pair<'_>> {
        let ids = self.systems.iter().map(|system| system.id.as_str());
        ids.clone().flat_map(move |lock| {
            ids.clone().chain([ELSEWHERE]).map(move |data| Pair { lock, data })
        })
    }
}

impl PairRun {
    pub fn pair(&self) -> Pair<'_> {
        Pair { lock: &self.lock, data: &self.data }
    }
}

impl GuidePart {
    pub fn is_for(&self, Pair { lock, data }: Pair<'_>) -> bool {
        allows(self.lock.as_deref(), lock)
            && allows(self.data.as_deref(), data)
            && self.same.is_none_or(|same| same == (lock == data))
    }
}

fn allows(list: Option<&[String]>, id: &str) -> bool {
    list.is_none_or(|list| list.iter().any(|listed| listed == id))
}

/// The guide of these lessons, if they have one.
pub fn read(lessons: &Path, root: &Root) -> Result<Option<Guide>, Problem> {
    let Some(mut guide) = root.optional::<Guide>(&lessons.join("systems.toml"))? else {
        return Ok(None);
    };
    for part in guide.steps.iter_mut().flat_map(|step| &mut step.parts) {
        part.recipe = part.recipe_name.as_ref().map(|name| recipe::read(name, root)).transpose()?;
    }
    for run in &mut guide.runs {
        let file = root.join("recipes/runs").join(&run.file);
        run.servers = servers(&root.text(&file)?).ok_or_else(|| {
            Problem::new(words!(
                zh: "缺少“# Lock: …. Store: ….”这一行",
                en: "there is no line `# Lock: …. Store: ….`",
            ))
            .at(file.display())
        })?;
    }
    Ok(Some(guide))
}

fn servers(recording: &str) -> Option<[String; 2]> {
    let line = recording.lines().find_map(|line| line.strip_prefix("# Lock: "))?;
    let (lock, store) = line.strip_suffix('.')?.split_once(". Store: ")?;
    Some([lock.to_owned(), store.to_owned()])
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab::wording::Lang;

    fn guide() -> Guide {
        let repository = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let root = Root::new(repository.clone()).expect("it is there");
        read(&repository.join("lessons"), &root).expect("it can be read").expect("there is one")
    }

    fn recipes<'a>(guide: &'a Guide, pair: Pair<'_>) -> Vec<&'a str> {
        let parts =
            guide.steps.iter().flat_map(|step| &step.parts).filter(|part| part.is_for(pair));
        parts.filter_map(|part| part.recipe_name.as_deref()).collect()
    }

    #[test]
    fn each_pair_gets_only_recipes_of_its_own_systems() {
        let guide = guide();
        for pair in guide.pairs() {
            assert!(
                guide.steps.iter().flat_map(|step| &step.parts).any(|part| part.is_for(pair)),
                "{pair:?}"
            );
            for name in recipes(&guide, pair) {
                let name = name.replace("mariadb", "mysql");
                let is_about_lock =
                    ["acquire", "release", "schema"].iter().any(|word| name.contains(word));
                assert!(
                    name.starts_with(if is_about_lock { pair.lock } else { pair.data }),
                    "{pair:?}: {name}"
                );
                // With the lock elsewhere, these would shut every client out.
                if name.contains("restore") || name.contains("as-holder") {
                    assert_eq!(pair.lock, pair.data, "{name}");
                }
            }
        }
    }

    #[test]
    fn each_part_is_shown_to_somebody_in_both_languages() {
        let guide = guide();
        for part in guide.steps.iter().flat_map(|step| &step.parts) {
            assert!(
                guide.pairs().any(|pair| part.is_for(pair)),
                "{:?}, {:?}",
                part.lock,
                part.data
            );
            let note = part.recipe.as_ref().map(|recipe| recipe.note.as_ref().expect(&recipe.name));
            assert!(part.text.iter().chain(note).all(|words| words.missing(&Lang::ALL).is_none()));
        }
    }

    #[test]
    fn a_pair_was_run_on_the_servers_that_it_names() {
        for run in guide().runs {
            let [lock, data] =
                run.servers.map(|server| server.to_lowercase().replace("mariadb", "mysql"));
            assert!(lock.starts_with(&run.lock) && data.starts_with(&run.data), "{}", run.file);
        }
    }
}
