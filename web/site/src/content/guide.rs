//! Reads `lessons/systems.toml`: the systems that we ran, and what to do for each place of the lock and of the data.

use crate::{
    content::{
        files::Root,
        recipe::{self, Recipe},
    },
    problem::Problem,
};
use fencelab_lesson::{Words, bilingual};
use serde::Deserialize;
use std::{collections::BTreeMap, path::Path};

/// The id of a place for the data that is none of our systems.
pub const ELSEWHERE: &str = "other";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Guide {
    /// Markdown that every reader gets first.
    pub opening: Words,
    #[serde(rename = "system")]
    pub systems: Vec<System>,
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
    /// The servers that the tests run for this system, with their versions.
    #[serde(skip)]
    pub servers: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GuideStep {
    pub title: Words,
    pub parts: Vec<GuidePart>,
}

/// Markdown, a file of `recipes/` or both, for some pairs of systems.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GuidePart {
    /// Where the lock may be. Without a list, anywhere.
    lock: Option<Vec<String>>,
    data: Option<Vec<String>>,
    /// Whether the lock and the data have to be in one system, or in two.
    same: Option<bool>,
    /// The procedure that this part belongs to. Without one, it belongs to both.
    pub need: Option<Need>,
    pub code: Option<CodeLanguage>,
    pub text: Option<Words>,
    #[serde(rename = "recipe")]
    recipe_name: Option<String>,
    #[serde(skip)]
    pub recipe: Option<Recipe>,
    /// A file that is offered whole, with its comments: folded, and as a download.
    #[serde(rename = "program")]
    program_name: Option<String>,
    #[serde(skip)]
    pub program: Option<Recipe>,
    /// A text in the program. The block of lines that begins there is shown above the fold.
    from: Option<String>,
    #[serde(skip)]
    pub excerpt: Option<String>,
}

/// Which of our two procedures a reader needs.
#[derive(Clone, Copy, PartialEq, Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Need {
    SetValue,
    ReadThenWrite,
}

impl Need {
    pub fn id(self) -> &'static str {
        match self {
            Self::SetValue => "set-value",
            Self::ReadThenWrite => "read-then-write",
        }
    }
}

/// The language of a procedure's code.
#[derive(Clone, Copy, PartialEq, Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CodeLanguage {
    Python,
    Java,
}

impl CodeLanguage {
    pub fn id(self) -> &'static str {
        match self {
            Self::Python => "python",
            Self::Java => "java",
        }
    }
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

    /// The parts for a pair, of both procedures and in both languages.
    pub fn parts(&self, pair: Pair<'_>) -> impl Iterator<Item = &GuidePart> {
        self.steps.iter().flat_map(|step| &step.parts).filter(move |part| part.is_for(pair))
    }

    /// The files that readers can download.
    pub fn programs(&self) -> BTreeMap<&str, &str> {
        let parts = self.steps.iter().flat_map(|step| &step.parts);
        let programs = parts.filter_map(|part| part.program.as_ref());
        programs.map(|program| (program.name.as_str(), program.text.as_str())).collect()
    }

    pub fn has_procedures(&self, pair: Pair<'_>) -> bool {
        self.parts(pair).any(|part| part.need.is_some())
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
        part.program =
            part.program_name.as_ref().map(|name| recipe::read(name, root)).transpose()?;
        if let Some(from) = &part.from {
            part.excerpt = Some(excerpt(part.program.as_ref(), from)?);
        }
    }
    for system in &mut guide.systems {
        system.servers = recipe::servers(&system.id.replace("mysql", "mariadb"), root)?;
    }
    Ok(Some(guide))
}

/// The lines from the first one that contains `from`, up to one that's indented less.
fn excerpt(program: Option<&Recipe>, from: &str) -> Result<String, Problem> {
    let text = program.map_or("", |program| &program.text);
    let mut lines = text.lines().skip_while(|line| !line.contains(from)).peekable();
    let Some(&first) = lines.peek() else {
        return Err(Problem::new(bilingual!(
            zh: "systems.toml：程序里找不到`{from}`",
            en: "systems.toml: the program has no `{from}`",
        )));
    };

    let indent = &first[..first.len() - first.trim_start().len()];
    let block =
        lines.map_while(|line| if line.is_empty() { Some("") } else { line.strip_prefix(indent) });
    Ok(block.collect::<Vec<_>>().join("\n").trim_end().to_owned())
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
        guide.parts(pair).filter_map(|part| part.recipe_name.as_deref()).collect()
    }

    #[test]
    fn each_pair_gets_only_recipes_of_its_own_systems() {
        let guide = guide();
        for pair in guide.pairs() {
            assert!(guide.parts(pair).next().is_some(), "{pair:?}");
            for name in recipes(&guide, pair) {
                let name = name.replace("mariadb", "mysql");
                let is_about_lock = ["acquire", "release"].iter().any(|word| name.contains(word));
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

    /// The programs that a reader with these answers gets, with `mysql` for their folder `mariadb`.
    fn programs(guide: &Guide, pair: Pair<'_>, need: Need, code: CodeLanguage) -> Vec<String> {
        guide
            .parts(pair)
            .filter(|part| part.need.is_none_or(|own| own == need))
            .filter(|part| part.code.is_none_or(|own| own == code))
            .filter_map(|part| Some(part.program_name.as_ref()?.replace("mariadb", "mysql")))
            .collect()
    }

    #[test]
    fn each_store_gets_one_procedure_with_its_tables_and_its_loop() {
        let guide = guide();
        let pairs: Vec<_> = guide.pairs().filter(|pair| guide.has_procedures(*pair)).collect();
        assert_eq!(pairs.len(), 6 * 4);
        for pair in pairs {
            for need in [Need::SetValue, Need::ReadThenWrite] {
                let reads = need == Need::ReadThenWrite;
                let has_tables = pair.data != "redis";
                let python = programs(&guide, pair, need, CodeLanguage::Python);
                for (file, is_expected) in [
                    ("account.sql", has_tables),
                    ("request.sql", has_tables && reads),
                    ("set_value.py", !reads),
                    ("read_then_write.py", reads),
                ] {
                    let is_shown = python.contains(&format!("{}/{file}", pair.data));
                    assert_eq!(is_shown, is_expected, "{pair:?}, {need:?}: {file}");
                }
                assert_eq!(python.contains(&"python/retry.py".to_owned()), reads);

                let java = programs(&guide, pair, need, CodeLanguage::Java);
                let class = if reads { "java/ReadThenWrite.java" } else { "java/SetValue.java" };
                let has_jdbc = ["postgresql", "mysql"].contains(&pair.data);
                assert_eq!(java.contains(&class.to_owned()), has_jdbc, "{pair:?}");
            }
        }
    }

    #[test]
    fn a_debit_opens_with_its_caller_and_its_three_steps() {
        let guide = guide();
        for pair in guide.pairs().filter(|pair| guide.has_procedures(*pair)) {
            for code in [CodeLanguage::Python, CodeLanguage::Java] {
                let parts = guide.parts(pair).filter(|part| part.need == Some(Need::ReadThenWrite));
                let parts = parts.filter(|part| part.code == Some(code));
                let shown: Vec<_> = parts.filter_map(|part| part.excerpt.as_deref()).collect();
                if code == CodeLanguage::Java && shown.is_empty() {
                    continue;
                }

                let [caller, steps]: [&str; 2] = shown.try_into().expect("a caller and the steps");
                assert!(caller.contains("debit(") && caller.lines().count() <= 12, "{caller}");
                assert!(["1. Raise", "2. Read", "3. "].iter().all(|step| steps.contains(step)));
                assert!(!steps.contains("except") && !steps.contains("isTransient"), "{steps}");
            }
        }
    }

    #[test]
    fn the_table_of_locks_is_the_one_that_the_servers_are_tested_with() {
        let recipes = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../recipes");
        for folder in ["postgresql", "mariadb", "sqlite"] {
            let text = |file| std::fs::read_to_string(recipes.join(folder).join(file)).expect(file);
            let lease = text("lease.sql");
            let (_, table) = lease.split_once("CREATE TABLE").expect("it has a table");
            assert!(text("schema.sql").contains(table), "{folder}");
        }
    }
}
