//! What an author chooses for a figure: `[figures.NAME]` in `lesson.toml`, for the timeline with this name.

use crate::{content::memo::Memo, problem::Problem};
use fencelab::{ids::StoreId, store::Policy, timeline::parse, wording::Lang};
use fencelab_lesson::{Words, handle, has_name};
use fencelab_playground::{Fix, NOTHING, Setup, planned};
use serde::Deserialize;
use std::collections::BTreeMap;

/// The choices, as written. What is left out is found from the timeline.
#[derive(Clone, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Figure {
    /// The statement whose number can be dragged: `A pause`. `""` for none.
    handle: Option<String>,
    /// The store with the switch.
    store: Option<String>,
    /// The policies to choose from: `["any", "token >= seen"]`. `[]` for no switch.
    accepts: Option<Vec<String>>,
    /// The name of the timeline that solves the problem. A switch shows one or the other.
    fixed: Option<String>,
    /// What that switch is called.
    fix: Option<Words>,
    /// What to do. Without it, the figure says what to drag.
    say: Option<Words>,
    /// What to find out.
    ask: Option<Words>,
    /// Other names for locks, clients, stores, rows, values, tasks and keys: `{ S = { zh = "数据库", en = "the database" } }`.
    #[serde(default)]
    names: BTreeMap<String, Words>,
    /// The clients that are meant to write even if the lock is denied to them.
    #[serde(default)]
    pub writes_when_denied: Vec<String>,
}

impl Figure {
    /// What the figure asks or, if it asks nothing, what it tells the reader to do.
    pub fn asks(&self, lang: Lang) -> Option<&str> {
        self.ask.as_ref().or(self.say.as_ref()).map(|words| words.in_lang(lang))
    }

    /// Applies the choices to the timeline. `timelines` are all those of its lesson.
    ///
    /// # Errors
    /// When the timeline lacks what they name: says what, in both languages.
    pub fn setup(
        &self,
        text: &str,
        timelines: &BTreeMap<String, String>,
        lang: Lang,
    ) -> Result<Setup, Problem> {
        let cast = parse(text).timeline.cast;
        let handle_in = |text: &str| match self.handle.as_deref() {
            None => Ok(None),
            Some("") => Ok(Some(NOTHING)),
            Some(line) => match handle(text, line) {
                Ok(handle) => Ok(Some(handle.into())),
                Err(Words { zh, en }) => {
                    Err(Problem::new(format!("handle: {en}"), format!("handle：{zh}")))
                }
            },
        };
        let store = |name: &String| {
            let place = cast.stores.iter().position(|store| store == name);
            let place = place.and_then(|place| u32::try_from(place).ok());
            place.map(StoreId).ok_or_else(|| missing(name))
        };
        let policy = |text: &String| {
            let known = Policy::ALL.map(Policy::as_text).join(", ");
            text.parse().map_err(|_| {
                Problem::new(
                    format!("accepts: `{text}` is not one of {known}"),
                    format!("accepts：没有“{text}”，只能写{known}"),
                )
            })
        };
        let fixed = self.fixed.as_ref().and_then(|name| timelines.get(name));
        let fixed = fixed.map(|text| parse(text).timeline.cast).unwrap_or_default();
        let is_unknown = |name: &&String| !has_name(&cast, name) && !has_name(&fixed, name);
        if let Some(name) = self.names.keys().find(is_unknown) {
            return Err(missing(name));
        }
        let words = |words: &Option<Words>| {
            words.as_ref().map_or_else(String::new, |words| words.in_lang(lang).to_owned())
        };
        let fix = match (&self.fixed, &self.fix) {
            (None, None) => None,
            (Some(name), Some(label)) => {
                let text = timelines.get(name).ok_or_else(|| {
                    Problem::new(
                        format!("fixed: there is no timeline `{name}`: add it to [timelines]"),
                        format!("fixed：没有时间线{name}，写到[timelines]里"),
                    )
                })?;
                let (label, text) = (label.in_lang(lang).to_owned(), text.clone());
                Some(Fix { label, handle: handle_in(&text)?, text })
            }
            _ => {
                return Err(Problem::new(
                    "`fixed` names a timeline and `fix` the switch to it: write both",
                    "fixed写时间线的名字，fix写开关的名字：两个都要有",
                ));
            }
        };
        Ok(Setup {
            handle: handle_in(text)?,
            store: self.store.as_ref().map(store).transpose()?,
            accepts: self
                .accepts
                .as_ref()
                .map(|all| all.iter().map(policy).collect())
                .transpose()?,
            say: words(&self.say),
            ask: words(&self.ask),
            names: self
                .names
                .iter()
                .map(|(name, own)| (name.clone(), own.in_lang(lang).to_owned()))
                .collect(),
            fix,
            ..Setup::default()
        })
    }

    /// Names in the timeline, and what they are called here.
    pub fn names(&self) -> Vec<(String, Words)> {
        self.names.clone().into_iter().collect()
    }

    /// All its texts.
    pub fn words(&self) -> impl Iterator<Item = &Words> {
        self.say.iter().chain(&self.ask).chain(&self.fix).chain(self.names.values())
    }
}

/// The problem of a name that no timeline has.
pub fn missing(name: &str) -> Problem {
    Problem::new(format!("`{name}` is not in the timeline"), format!("时间线里没有“{name}”"))
}

/// Gives each figure the names of its lesson that it has a use for. Its own come first.
///
/// # Errors
/// When no timeline has one of the names.
pub fn share_names(
    names: &BTreeMap<String, Words>,
    timelines: &BTreeMap<String, String>,
    figures: &mut BTreeMap<String, Figure>,
) -> Result<(), Problem> {
    for (name, words) in names {
        let mut is_used = false;
        for (id, text) in timelines {
            if has_name(&parse(text).timeline.cast, name) {
                let figure = figures.entry(id.clone()).or_default();
                figure.names.entry(name.clone()).or_insert_with(|| words.clone());
                is_used = true;
            }
        }
        if !is_used {
            return Err(missing(name));
        }
    }
    Ok(())
}

/// Adds the handle and the switch that the author has left open.
pub fn complete(text: &str, chosen: Setup) -> Setup {
    // Finding them runs a timeline hundreds of times, and each language, frame and package asks again.
    static PLANNED: Memo<Setup> = Memo::new();
    let Setup { handle, store, accepts, fix, .. } = &chosen;
    let inputs = (text, handle, store, accepts, fix.is_some());
    let Setup { handle, store, accepts, .. } =
        PLANNED.get(&inputs, || planned(text, chosen.clone()));
    Setup { handle, store, accepts, ..chosen }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_of_the_lesson_goes_to_the_figures_that_have_it() {
        let timelines = [("with", "store Db\nA write \"x\" key \"p1\""), ("without", "store S")]
            .map(|(name, text)| (name.to_owned(), text.to_owned()))
            .into();
        let share = |names: &str| {
            let mut figures = BTreeMap::new();
            let names = toml::from_str(names).expect("it is a table");
            share_names(&names, &timelines, &mut figures).map(|()| figures)
        };
        let figures = share("Db = \"orders\"\np1 = \"id 1\"").expect("both are there");
        assert_eq!(figures.keys().collect::<Vec<_>>(), ["with"]);
        assert_eq!(figures["with"].names().len(), 2);
        assert!(share("Dv = \"orders\"").is_err_and(|problem| problem == missing("Dv")));
    }
}
