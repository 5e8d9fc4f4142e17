//! Checks what an author writes about a figure against its timeline: in a lesson's settings, or in an element's attributes.

use super::{Fix, NOTHING, Setup};
use crate::story::{HandleId, Story};
use fencelab::{
    ids::{Cast, StoreId},
    store::Policy,
    timeline::parse,
};
use fencelab_lesson::{Words, handle, has_name};

/// The options, as written and in one language. What is left out is found from the timeline.
pub struct FigureOptions {
    /// How the statement begins whose number can be dragged. Empty for none.
    pub handle: Option<String>,
    /// The name of the store with the switch.
    pub store: Option<String>,
    /// The policies to choose from, as a timeline spells them.
    pub accepts: Option<Vec<String>>,
    /// What the switch to the solution is called, and the solution's timeline.
    pub fix: Option<(String, String)>,
    /// What to do.
    pub say: String,
    /// What to find out.
    pub ask: String,
    /// Names in the timeline, and what they are called here.
    pub names: Vec<(String, String)>,
}

impl FigureOptions {
    /// Applies the options to a timeline.
    ///
    /// # Errors
    /// When the timeline lacks what they name: says what, in both languages.
    pub fn setup(self, text: &str) -> Result<Setup, Words> {
        let cast = parse(text).timeline.cast;
        let fixed_cast = self.fix.as_ref().map(|(_, fixed)| parse(fixed).timeline.cast);
        let fixed_cast = fixed_cast.unwrap_or_default();
        for (name, _) in &self.names {
            if !has_name(&cast, name) && !has_name(&fixed_cast, name) {
                return Err(prefixed("names", missing_name(name)));
            }
        }
        let statement = self.handle.as_deref();
        let fix = match self.fix {
            Some((label, text)) => {
                let named = handle_in(&text, statement)?;
                let handle = named.or_else(|| Story::with_names(&text, &[]).marked_handle());
                Some(Fix { label, text, handle, has_own_slider: handle != named })
            }
            None => None,
        };
        let accepts = self.accepts.map(|all| all.iter().map(|rule| policy(rule)).collect());
        Ok(Setup {
            handle: handle_in(text, statement)?,
            store: self.store.map(|name| store(&cast, &name)).transpose()?,
            accepts: accepts.transpose()?,
            say: self.say,
            ask: self.ask,
            names: self.names,
            fix,
            ..Setup::default()
        })
    }
}

fn handle_in(text: &str, statement: Option<&str>) -> Result<Option<HandleId>, Words> {
    match statement {
        None => Ok(None),
        Some("") => Ok(Some(NOTHING)),
        Some(statement) => match handle(text, statement) {
            Ok(handle) => Ok(Some(handle.into())),
            Err(why) => Err(prefixed("handle", why)),
        },
    }
}

fn store(cast: &Cast, name: &str) -> Result<StoreId, Words> {
    let found = (0..).map(StoreId).zip(&cast.stores).find(|(_, store)| *store == name);
    found.map(|(id, _)| id).ok_or_else(|| prefixed("store", missing_name(name)))
}

fn policy(text: &str) -> Result<Policy, Words> {
    let without_spaces = text.replace(' ', "");
    let found =
        Policy::ALL.into_iter().find(|rule| rule.as_text().replace(' ', "") == without_spaces);
    text.parse().ok().or(found).ok_or_else(|| {
        let known = Policy::ALL.map(Policy::as_text).join(", ");
        Words {
            zh: format!("accepts：没有“{text}”，只能写{known}"),
            en: format!("accepts: `{text}` is not one of {known}"),
        }
    })
}

fn prefixed(option: &str, Words { zh, en }: Words) -> Words {
    Words { zh: format!("{option}：{zh}"), en: format!("{option}: {en}") }
}

/// Says that no timeline has this name.
#[must_use]
pub fn missing_name(name: &str) -> Words {
    Words {
        zh: format!("时间线里没有“{name}”"), en: format!("`{name}` is not in the timeline")
    }
}
