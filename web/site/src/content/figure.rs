//! What an author chooses for a figure: `[figures.NAME]` in `lesson.toml`, for the timeline with this name, or a code block.

mod tasks;

use crate::{content::memo::Memo, problem::Problem};
use fencelab::{timeline::parse, wording::Lang};
use fencelab_diagram::controls::{FigureOptions, Setup, missing_name, planned};
use fencelab_lesson::{Words, bilingual, has_name};
use serde::Deserialize;
use std::collections::BTreeMap;
use tasks::FigureTask;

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
    /// What the figure says about each outcome, in the words of its story. By the outcome's word: `overwritten`.
    #[serde(default)]
    pub outcomes: BTreeMap<String, Sentence>,
    /// With tasks, it shows the three machines, and the reader tells the timeline's story by tapping.
    #[serde(default)]
    tasks: Vec<FigureTask>,
    /// What differs where another site embeds it.
    embed: Option<EmbedChoices>,
}

/// A figure that a code block describes, in one language.
#[derive(Clone)]
pub struct BlockFigure {
    pub text: String,
    pub setup: Setup,
    /// The file and line of its fence.
    pub place: String,
}

/// An entry of `[figures.NAME.outcomes]`.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sentence {
    text: Words,
    /// What the text says, as `expect` lines. The check runs them wherever the figure has this outcome.
    pub claim: String,
}

/// `[figures.NAME.embed]`: each field replaces the one of [`Figure`] with its name.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
struct EmbedChoices {
    handle: Option<String>,
    store: Option<String>,
    accepts: Option<Vec<String>>,
    say: Option<Words>,
    ask: Option<Words>,
}

impl Figure {
    /// Whether it differs where another site embeds it.
    pub fn has_own_embed(&self) -> bool {
        self.embed.is_some()
    }

    /// The choices for other sites.
    #[must_use]
    pub fn embedded(mut self) -> Self {
        let Some(embed) = self.embed.take() else { return self };
        Self {
            handle: embed.handle.or(self.handle),
            store: embed.store.or(self.store),
            accepts: embed.accepts.or(self.accepts),
            say: embed.say.or(self.say),
            ask: embed.ask.or(self.ask),
            // The sentences were checked only for the lesson's controls.
            outcomes: BTreeMap::new(),
            ..self
        }
    }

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
        let fix = match (&self.fixed, &self.fix) {
            (None, None) => None,
            (Some(name), Some(label)) => {
                let text = timelines.get(name).ok_or_else(|| {
                    Problem::new(bilingual!(
                        zh: "fixed：没有时间线{name}，写到[timelines]里",
                        en: "fixed: there is no timeline `{name}`: add it to [timelines]",
                    ))
                })?;
                Some((label.in_lang(lang).to_owned(), text.clone()))
            }
            _ => {
                return Err(Problem::new(bilingual!(
                    zh: "fixed写时间线的名字，fix写开关的名字：两个都要有",
                    en: "`fixed` names a timeline and `fix` the switch to it: write both",
                )));
            }
        };
        let in_lang = |words: &Words| words.in_lang(lang).to_owned();
        let options = FigureOptions {
            handle: self.handle.clone(),
            store: self.store.clone(),
            accepts: self.accepts.clone(),
            fix,
            say: self.say.as_ref().map(in_lang).unwrap_or_default(),
            ask: self.ask.as_ref().map(in_lang).unwrap_or_default(),
            names: self.names.iter().map(|(name, own)| (name.clone(), in_lang(own))).collect(),
        };
        let sentences = self.outcomes.iter().map(|(word, own)| (word.clone(), in_lang(&own.text)));
        Ok(Setup {
            sentences: sentences.collect(),
            has_machines: !self.tasks.is_empty(),
            tasks: tasks::read(&self.tasks, text, lang)?,
            starts_empty: !self.tasks.is_empty(),
            ..options.setup(text)?
        })
    }

    /// Names in the timeline, and what they are called here.
    pub fn names(&self) -> Vec<(String, Words)> {
        self.names.clone().into_iter().collect()
    }

    /// All its texts.
    pub fn words(&self) -> impl Iterator<Item = &Words> {
        let own = self.say.iter().chain(&self.ask).chain(&self.fix).chain(self.names.values());
        let own = own.chain(self.outcomes.values().map(|sentence| &sentence.text));
        let own = own.chain(self.tasks.iter().flat_map(FigureTask::words));
        own.chain(self.embed.iter().flat_map(|embed| embed.say.iter().chain(&embed.ask)))
    }
}

/// The problem of a name that no timeline has.
pub fn missing(name: &str) -> Problem {
    missing_name(name).into()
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
            let fixed = figures.get(id).and_then(|figure| timelines.get(figure.fixed.as_ref()?));
            if fixed
                .into_iter()
                .chain([text])
                .any(|shown| has_name(&parse(shown).timeline.cast, name))
            {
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
    let Setup { handle, limits, store, accepts, .. } =
        PLANNED.get(&inputs, || planned(text, chosen.clone()));
    Setup { handle, limits, store, accepts, ..chosen }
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
