//! The link that leads on from a solved level or challenge.

use serde::Deserialize;
use yew::prelude::*;

/// A page to go on with. The build chooses it.
#[derive(Default, Deserialize)]
pub struct Onward {
    /// Below the root of a language.
    pub path: String,
    /// The link's text.
    pub label: String,
}

impl Onward {
    /// The link. A package may not know `home`, the address of the site's pages in this language.
    pub(crate) fn view(&self, home: Option<&str>, class: &'static str) -> Html {
        match home {
            Some(home) => {
                html! { <a {class} href={format!("{home}{}", self.path)}>{ &self.label }</a> }
            }
            None => html! { <span /> },
        }
    }
}
