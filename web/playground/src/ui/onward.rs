//! The link that leads on from a solved level or challenge.

use serde::{Deserialize, Serialize};
use yew::prelude::*;

/// Where to go on. The build chooses it.
#[derive(Default, PartialEq, Serialize, Deserialize)]
pub struct Onward {
    /// Below the root of a language. Without a path, the lesson goes on below the level.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
    /// The link's text.
    pub label: String,
    /// The id of the level that it leads to, in a list of `levels`.
    #[serde(skip_serializing_if = "Option::is_none", skip_deserializing)]
    pub id: Option<String>,
    /// Levels to go to instead. web/loader/islands/level.ts takes the first unsolved one.
    #[serde(skip_serializing_if = "Option::is_none", skip_deserializing)]
    pub levels: Option<Vec<Self>>,
}

impl Onward {
    /// A link to a page of the site.
    #[must_use]
    pub fn to(path: &str, label: &str) -> Self {
        Self { path: Some(path.to_owned()), label: label.to_owned(), ..Self::default() }
    }

    /// The link. A package may not know `home`, the address of the site's pages in this language.
    pub(crate) fn view(&self, home: Option<&str>, class: &'static str) -> Html {
        let Some(path) = &self.path else {
            // The page's script scrolls. In a frame, a link to an anchor would scroll the host, too.
            return html! { <button type="button" name="read-on" {class}>{ &self.label }</button> };
        };
        match home {
            Some(home) => html! { <a {class} href={format!("{home}{path}")}>{ &self.label }</a> },
            None => html! { <span /> },
        }
    }
}
